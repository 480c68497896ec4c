/** What the successes of calls mean to a circuit: its share of failures, its warning, and the end of a probe. */
import {
  BatchError,
  batch,
  broadcast,
  circuitBreaker,
  flatMapPayload,
  mapPayload,
  mergeMap,
  retryLater,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, upTo, wait } from '../../support/pipelines.ts'

const OPTIONS = { failures: 5, failureShare: 0.5, windowMs: 60_000, halfOpenAfterMs: 30_000 }
const noRetry = retryLater(() => 900_000)
const pass = async (n) => n
const failIf = (isBad) => async (n) => (isBad(n) ? Promise.reject('down') : n)
const handler = (work) => mergeMap(({ payload }) => work(payload), 1)
const stage = (work) => mapPayload(work, { concurrency: 1 })
const end = mergeMap(() => {}, 1)

/** Fulfils with the events of the circuit, and the codes of the warnings. Without `steps`, a loop runs `work`. */
async function play(count: number, options: object, steps: unknown[] | ((n: number) => unknown), ms = 1_000) {
  const [events, result] = [[], { warnings: [] }]
  await marbles(async (helpers) => {
    const { queue } = await numbers(helpers, count)
    const source = queue.source()
    void wait(ms).then(() => source.stop())
    source.events.subscribe((event) => {
      if (event.type.startsWith('circuit-')) events.push(`${event.type.slice(8)}@${helpers.scheduler.now()}`)
      if (event.type === 'backend-warning') result.warnings.push(event.message)
    })
    const flow = source.pipe(circuitBreaker({ ...OPTIONS, ...options }), noRetry)
    if (Array.isArray(steps)) await run(flow.pipe(...steps), quiet)
    else for await (const each of flow) await steps(each.payload).then(() => each.ack(), each.fail)
  })
  return { events, ...result }
}

describe.each([
  ['a handler', (work) => [handler(work)]],
  ['a handler that acks', (work) => [mergeMap((each) => work(each.payload).then(() => each.ack(), each.fail), 1)]],
  ['a stage between two healthy ones', (work) => [stage(pass), stage(work), stage(pass), end]],
  ['a function without lanes', (work) => [mapPayload(work), end]],
  ['a loop', (work) => work],
])('with failureShare, the circuit of %s', (_, stepsOf) => {
  it.each([
    ['stays closed if a third of the calls fail', (n) => n % 3 === 0, []],
    ['opens if two thirds fail', (n) => n % 3 > 0, ['opened@0']],
    ['opens at an outage after many successes', (n) => n === 0 || n > 22, ['opened@0']],
  ])('%s', async (_, isBad, events) => {
    expect((await play(30, {}, stepsOf(failIf(isBad)))).events).toEqual(events)
  })
})

it('without failureShare, successes do not keep a circuit closed', async () => {
  const { events } = await play(30, { failureShare: undefined }, [handler(failIf((n) => n % 3 === 0))])
  expect(events).toEqual(['opened@0'])
})

it('a batch that succeeds counts as one call, as a batch that fails does', async () => {
  let calls = 0
  const save = (members) => (calls++ % 3 > 0 ? Promise.reject(new BatchError('down', { failed: members })) : undefined)
  expect((await play(80, {}, [batch({ size: 8, withinMs: 1 }), mergeMap(save, 1)])).events).toEqual(['opened@0'])
})

it.each([-0.1, 50, '0.5'])('failureShare must not be %j', (failureShare) => {
  expect(() => circuitBreaker({ ...OPTIONS, failureShare })).toThrow('circuitBreaker.failureShare')
})

describe('if a service hangs', () => {
  const timesOut = (isBad) => [handler((n) => wait(5_000).then(() => failIf(isBad)(n)))]

  it('the circuit of the manual opens', async () => {
    expect(await play(9, {}, timesOut(Boolean), 40_000)).toEqual({ events: ['opened@30000'], warnings: [] })
  })

  it('a circuit whose window is too short warns', async () => {
    expect(await play(6, { windowMs: 10_000 }, timesOut(Boolean), 40_000)).toEqual({
      events: [],
      warnings: [expect.stringMatching(/cannot open, .* 5 calls .* spread over 20000 ms, .* its windowMs of 10000/)],
    })
  })

  it('for some calls only, a circuit does not warn', async () => {
    const steps = timesOut((n) => n % 3 > 0)
    expect(await play(12, { windowMs: 10_000 }, steps, 70_000)).toEqual({ events: [], warnings: [] })
  })

  it('for one message only, a circuit does not warn', async () => {
    const steps = [retryLater(() => 0), ...timesOut(() => true)]
    expect(await play(1, { windowMs: 10_000 }, steps, 70_000)).toEqual({ events: [], warnings: [] })
  })
})

describe('a probe of ten rows, which take 10 ms each,', () => {
  const options = { failures: 1, halfOpenAfterMs: 100 }
  const split = flatMapPayload((file) => upTo(10).map((row) => 10 * file + row))
  const slow = (isBad) => (n) => wait(10).then(() => failIf(isBad)(n))
  const inFirstFile = slow((n) => n < 10)

  it.each([
    ['a handler', [handler(inFirstFile)]],
    ['a stage', [stage(pass), stage(inFirstFile), end]],
    ['a function without lanes', [mapPayload(inFirstFile), end]],
  ])('closes the circuit when its first row has passed %s', async (_, steps) => {
    expect((await play(3, options, [split, ...steps])).events).toEqual(['opened@10', 'closed@120'])
  })

  it('does not close the circuit in a healthy branch', async () => {
    const branches = [handler(pass), handler(slow(() => true))].map((step) => (copies) => copies.pipe(step))
    const { events } = await play(3, options, [split, broadcast(branches)], 150)
    expect(events).toEqual(['opened@10', 'opened@120'])
  })

  it('opens the circuit once more if a later row fails', async () => {
    const { events } = await play(2, options, [split, handler(slow((n) => n === 0 || n === 13))])
    expect(events).toEqual(['opened@10', 'closed@120', 'opened@150'])
  })
})
