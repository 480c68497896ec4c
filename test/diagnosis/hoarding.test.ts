/** One worker holds a backlog that its claims cannot skip. Each remedy is tried. */
import { batch, bulkhead, drawReport, type FlowReport, mergeMap, pipe, Queue, rateLimit, route, run } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../support/pipelines.ts'

const slow = mergeMap(worker(2_000), 2)
const clicks = (source) => pipe(source, batch({ size: 50, withinMs: 100 }), mergeMap(worker(1), 1))
const routed = (order) => route(() => 'order', { order, clicks })
const bounded =
  (options = {}) =>
  (source) =>
    pipe(source, bulkhead({ concurrency: 1, ...options }), slow)
const paced = (source) => pipe(source, rateLimit({ limit: 1, perMs: 2_000, by: () => 'host' }), slow)

/** The workers start one after another. Returns the finding, and the acks of the last worker. */
async function play({ steps, perKey = undefined, key = 'anna', workers = 2, handsOn = false, isolateKeys = false }) {
  let outcome: unknown
  await marbles(async () => {
    const backend = memoryBackend()
    const [queue, orders] = ['jobs', 'orders'].map((name) => new Queue(name, { backend, perKey }))
    await queue.enqueueAll(upTo(40).map((payload) => ({ payload, key })))
    const options = { signal: stopAt(20_000), publishReports: true, isolateKeys }
    const handing =
      handsOn &&
      run(pipe(queue.source(), routed(mergeMap(({ forward, payload }) => forward(orders, payload), 8))), options)
    const start = () => run(pipe((handsOn ? orders : queue).source(), steps()), options)
    const running = upTo(workers).map((index) => wait(100 * index).then(start))
    await wait(12_000)
    const finding = (await queue.diagnose()).find(({ code }) => code === 'limited')
    const { acked } = (await Promise.all([handing, ...running])).at(-1)
    outcome = { advice: finding && `${finding.sentence} ${finding.remedy.text}`, lastWorks: acked > 5 }
  })
  return outcome
}

it.each([
  ['no perKey', { steps: bounded }, /2 workers holds 3\d messages.*in bulkhead.*perKey: \{\}/, { perKey: {} }],
  [
    'another key',
    { steps: () => paced, perKey: {} },
    /in rateLimit.*key that the operator's "by" function returns.*isolateKeys/,
    { key: 'host', isolateKeys: true },
  ],
  ['an idle branch', { steps: () => routed(slow) }, /in a branch.*forward/, { steps: () => slow, handsOn: true }],
  [
    'a bulkhead in a branch',
    { steps: () => routed(bounded()), perKey: {} },
    /in bulkhead.*separate queue/,
    { steps: bounded },
  ],
])('with %s, a finding names a remedy that gives the other worker its share', async (_, scene, advice, remedy) => {
  expect(await play(scene)).toEqual({ advice: expect.stringMatching(advice), lastWorks: false })
  expect(await play({ ...scene, ...remedy })).toEqual({ advice: undefined, lastWorks: true })
})

it('a single worker may hold the backlog', async () => {
  expect(await play({ steps: bounded, workers: 1 })).toEqual({ advice: undefined, lastWorks: true })
})

it.each([
  [{}, true],
  [{ lookAhead: 10 }, false],
])('on a broker, the report of a bulkhead with %o advises a lower lookAhead: %s', (options, isAdvised) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 40, { broker: {} })
    const reports: FlowReport[] = []
    const flow = pipe(queue.source(), bounded({ by: () => 'anna', ...options }))
    await run(flow, { signal: stopAt(11_000), onReport: (report) => reports.push(report) })
    expect(drawReport(reports[0]).includes('lookAhead: 10')).toBe(isAdvised)
  }),
)
