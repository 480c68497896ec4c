/** An outage has one warning, which no other warning contradicts or hides. */
import { batch, type FlowReport, flatMapPayload, mapPayload, mergeMap, pipe, retryInPlace, runWorker } from 'millrace'
import { describe, expect, it } from 'vitest'
import { stopAt, upTo, wait } from '../../support/pipelines.ts'
import {
  downUntil,
  FAILURES,
  inHours,
  MINUTE,
  now,
  paidStage,
  SECOND,
  service,
  UNCLEAR,
} from '../../support/service-outages/kit.ts'

/** Runs a worker, while three keys take turns to send a message each second. */
async function play({ testQueue }, ms: number, steps, options = {}) {
  const warnings: { at: number; kind: string; message: string }[] = []
  const onWarning = ({ kind, message }) => warnings.push({ at: now(), kind, message })
  const queue = testQueue('', undefined, { perKey: {}, onWarning })
  const working = runWorker(pipe(queue.source(), ...steps), { signal: stopAt(ms), handleSignals: false, ...options })
  for (const index of upTo(ms / SECOND)) await queue.enqueue(index, { key: 'abc'[index % 3] }).then(() => wait(SECOND))
  await working
  return { warnings, kinds: [...new Set(warnings.map(({ kind }) => kind))] }
}

const batches = () => batch({ size: 100, withinMs: 2_500 })

it.each([
  ['a message in its store', () => []],
  ['a message in a lane', () => [paidStage()]],
  ['a retry in place', () => [retryInPlace({ times: 1 })]],
  ['a batch of several keys', () => [batches()]],
])('only the outage warns of %s, and onFailure gets the failures', (_, upstream) =>
  inHours(async (helpers) => {
    const [steps, failures] = [() => [...upstream(), mergeMap(downUntil(MINUTE), 8)], []]
    expect((await play(helpers, 10 * SECOND, steps())).kinds).toEqual(['MILLRACE_OUTAGE:outage'])
    await play(helpers, 4 * SECOND, steps(), { onFailure: (failure) => failures.push(failure) })
    expect(failures[0]).toMatchObject({ attempt: 1, next: 'retry' })
  }),
)

it('a batch that fails although its members succeed alone still warns', () =>
  inHours(async (helpers) => {
    const save = (rows) => rows.length > 1 && FAILURES['answers 500']()
    expect((await play(helpers, 4 * SECOND, [batches(), mergeMap(save, 2)])).kinds).toEqual(['MILLRACE_FAILED:batch'])
  }))

it('a file that returns often in an outage does not count as stalled', () =>
  inHours(async (helpers) => {
    const { kinds } = await play(helpers, MINUTE, [
      flatMapPayload(() => upTo(5), { resumable: true }),
      mapPayload(() => wait(50), { concurrency: 16 }),
      batch({ size: 100, withinMs: 500 }),
      mergeMap(downUntil(2 * MINUTE), 2),
    ])
    expect(kinds).toEqual(['MILLRACE_OUTAGE:outage'])
  }))

it.each(Object.entries(FAILURES))('a key whose service %s does not hide an outage of all keys', (_, how) =>
  inHours(async (helpers) => {
    const [ofOne, ofOthers] = [downUntil(MINUTE, how), service(() => now() >= 15 * SECOND)]
    const call = (delivery) => (delivery.key === 'a' ? ofOne : ofOthers)(delivery)
    const { warnings } = await play(helpers, 25 * SECOND, [mergeMap(call, 8, { timeoutMs: 2 * SECOND })])
    expect(warnings.map(({ message }) => message)).toEqual([
      expect.stringContaining('of key "a"'),
      expect.stringMatching(/of key "[bc]".*No call of this step has succeeded since/),
    ])
  }),
)

it('a key that fails often does not hide a key that hangs', () =>
  inHours(async (helpers) => {
    const calls = { a: downUntil(9 * MINUTE), b: downUntil(9 * MINUTE, FAILURES.hangs), c: () => {} }
    const step = mergeMap((delivery) => calls[delivery.key](delivery), 8, { timeoutMs: 30 * SECOND })
    const { warnings } = await play(helpers, 4 * MINUTE, [step])
    expect(warnings.filter(({ kind }) => kind.endsWith(':outage')).map(({ message }) => message)).toEqual([
      expect.stringMatching(/of key "a".*seems to be down for this key/),
      expect.stringContaining('of key "b"'),
    ])
  }))

it('a key that was named gets another warning for another error', () =>
  inHours(async (helpers) => {
    const how = () => FAILURES[now() < 30 * SECOND ? 'refuses connections' : 'answers 500']()
    const call = service(({ key }) => key === 'a', how)
    const { warnings } = await play(helpers, 2 * MINUTE, [mergeMap(call, 8)])
    expect(warnings.map(({ message }) => message)).toEqual([
      expect.stringContaining('ECONNREFUSED'),
      expect.stringContaining('status 500'),
    ])
  }))

describe('failures that cost attempts', () => {
  const reject = () => Promise.reject(new Error('wrong password'))
  const failedOf = ({ warnings }) => warnings.flatMap(({ kind, message }) => (kind.includes('FAILED') ? message : []))

  it('get a warning of their own if they hit all messages', () =>
    inHours(async (helpers) => {
      expect(failedOf(await play(helpers, 16 * SECOND, [mergeMap(reject, 8)]))).toEqual([
        expect.stringContaining('of key "a" failed on attempt 1'),
        expect.stringMatching(/new messages have all failed in "handler".*a deploy may have a bug.*wrong password/),
      ])
    }))

  it('get that warning only once if no further message fails', () =>
    inHours(async ({ testQueue }) => {
      const kinds: string[] = []
      const queue = testQueue('', undefined, { onWarning: ({ kind }) => kinds.push(kind) })
      await queue.enqueueAll(upTo(20).map((payload) => ({ payload })))
      await queue.runWorker(reject, { signal: stopAt(5 * MINUTE), handleSignals: false })
      expect(kinds.filter((kind) => kind.endsWith(':all-calls'))).toHaveLength(1)
    }))

  it.each([
    ['other keys succeed', ({ key }) => key === 'c' || reject(), {}],
    ['onFailure gets them', reject, { onFailure() {} }],
    ['they are an outage', FAILURES['answers 500'], {}],
  ])('get none if %s', (_, call, options) =>
    inHours(async (helpers) => {
      const { kinds } = await play(helpers, 30 * SECOND, [mergeMap(call, 8)], options)
      expect(kinds).not.toContain('MILLRACE_FAILED:all-calls')
    }),
  )
})

it('the warning and the report give a handler the same name', () =>
  inHours(async (helpers) => {
    const reports: FlowReport[] = []
    const onReport = (report) => reports.push(report)
    const { warnings } = await play(helpers, 6 * SECOND, [mergeMap(downUntil(MINUTE), 8)], { onReport })
    for (const text of [warnings.at(-1).message, reports.at(-1).bottleneck.sentence])
      expect(text).toContain('outage in "handler"')
  }))

it.each([
  ['hangs', 1, true, false],
  ['answers 500', 1, true, false],
  ['answers 500', 1, UNCLEAR, true],
  ['refuses connections', 1, true, true],
  ['hangs', 2, true, true],
  ['hangs', 2, false, false],
])(
  'a service that %s, with maxDeliveries %i and outlastOutages %o, gets more calls than that: %s',
  (how, maxDeliveries, outlastOutages, isRepeated) =>
    inHours(async ({ testQueue }) => {
      const queue = testQueue('a', undefined, { maxDeliveries, onWarning() {} })
      const send = service(() => true, FAILURES[how])
      await queue.runWorker(send, {
        timeoutMs: SECOND,
        outlastOutages,
        signal: stopAt(3 * MINUTE),
        handleSignals: false,
      })
      expect(send.failures > maxDeliveries).toBe(isRepeated)
    }),
)
