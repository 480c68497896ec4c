/** The warning and the report name a key that blocks the others. */
import { batch, bulkhead, concatMap, flatMapPayload, mapPayload, mergeMap, RetryAfter, retryLater, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from '../../../support/pipelines.ts'

const TURNS = { perKey: {} }
const slow = (ms: number) => (value) => wait([value].flat()[0].key === 'anna' ? ms : 5)
const hang = slow(20_000)
const refuse = ({ key }) => (key === 'anna' ? Promise.reject(new RetryAfter(20_000)) : wait(5))
const rows = (concurrency: number) => flatMapPayload(() => upTo(100), { concurrency })

/** Anna has `count` messages. Half a second later, Ben enqueues one. */
async function play(
  { testQueue, scheduler }: MarbleHelpers,
  options,
  count: number,
  steps,
  later = (queue) => queue.enqueue(0, { key: 'ben' }),
  ms = 9_000,
) {
  const warnings: string[] = []
  const startedAt = scheduler.now()
  const warnedAt: number[] = []
  const bottlenecks: object[] = []
  const onWarning = ({ code, message }) =>
    code === 'MILLRACE_BLOCKED' && warnings.push(message) && warnedAt.push(scheduler.now() - startedAt)
  const queue = testQueue<number>('', undefined, {
    ...options,
    onWarning,
    broker: options.broker && { ...options.broker, onWarning },
  })
  await queue.enqueueAll(upTo(count).map((payload) => ({ payload, key: 'anna' })))
  void wait(500).then(() => later(queue))
  const onReport = ({ bottleneck }) => bottlenecks.push(bottleneck)
  await run(queue.source().pipe(...steps), {
    signal: stopAt(ms),
    graceMs: 0,
    onReport,
    reportEveryMs: 8_900,
    ...quiet,
  })
  return { warnings, warnedAt, bottleneck: bottlenecks[0], queue }
}

describe('a key is named', () => {
  it.each([
    ['if its calls hang', TURNS, 50, [mergeMap(hang, 8)], /8 lanes of .?handler.*Use runWorker or isolateKeys\.$/],
    ['if it has no backlog', TURNS, 4, [mergeMap(hang, 4)], /4 lanes/],
    ['if the others wait in a prefetch', TURNS, 4, [mergeMap(hang, 4, { prefetch: 9 })], /4 lanes/],
    ['if its batches hang', TURNS, 50, [batch({ size: 5, withinMs: 5 }), mergeMap(hang, 2)], /2 lanes.*Batch by key/],
    [
      'in an ordered stage',
      TURNS,
      50,
      [mapPayload((_, d) => hang(d), { concurrency: 4, ordered: true }), mergeMap(slow(1), 2)],
      /ordered: false/,
    ],
    [
      'in a stage',
      TURNS,
      50,
      [mapPayload((_, d) => hang(d), { concurrency: 4, name: 'call' }), mergeMap(slow(1), 2)],
      /lanes of .?call/,
    ],
    [
      'if its parts wait after a 429',
      TURNS,
      1,
      [rows(4), mergeMap((d) => (d.payload < 9 ? wait(1) : refuse(d)), 8)],
      /8 lanes.*isolateKeys\.$/,
    ],
    [
      'if its file holds the lane of a split',
      { perKey: { concurrency: 1 } },
      3,
      [rows(1), mergeMap(slow(400), 4)],
      /only lane of .?flatMapPayload/,
    ],
    ['if the others queue behind its backlog', {}, 100, [mergeMap(slow(300), 4)], /4 lanes.*perKey/],
    ['if its calls hang, and the others queue behind its backlog', {}, 300, [mergeMap(hang, 4)], /4 lanes/],
    ['on a broker', { broker: { key: ({ key }) => key } }, 4, [mergeMap(slow(7_000), 4)], /4 lanes.*isolateKeys\.$/],
    [
      'if it fills a bulkhead',
      {},
      50,
      [bulkhead({ concurrency: 2, lookAhead: 9 }), mergeMap(hang, 8)],
      /look-ahead of bulkhead/,
    ],
  ])('%s', (_, options, count, steps, text) =>
    marbles(async (helpers) => {
      const { warnings, bottleneck } = await play(helpers, options, count, steps)
      expect(warnings).toEqual([expect.stringMatching(text)])
      expect(warnings[0]).toContain('anna')
      expect(bottleneck).toMatchObject({ key: 'anna' })
    }),
  )
})

it.each([
  ['with', { key: ({ key }) => key }, [expect.stringMatching(/anna.*other keys may wait/)]],
  ['without', {}, []],
])('a standstill on a broker names its key only with a function for the key: %s', (_, broker, expected) =>
  marbles(async (helpers) => {
    expect((await play(helpers, { broker }, 9, [mergeMap(hang, 4)], undefined, 18_000)).warnings).toEqual(expected)
  }),
)

describe('no key is named', () => {
  const inPairs = (queue) =>
    queue.enqueueAll(upTo(60).map((payload) => ({ payload, key: payload % 4 < 2 ? 'anna' : 'ben' })))
  const nobody = () => {}
  const pausedBen = (queue) => queue.pause({ key: 'ben' }).then(() => queue.enqueue(0, { key: 'ben' }))
  it.each([
    ['for a lone tenant', TURNS, 50, [mergeMap(hang, 4)], nobody],
    ['for a lone tenant with one ready message', TURNS, 5, [mergeMap(hang, 4)], nobody],
    ['for a lone tenant whose parts wait', {}, 50, [rows(2), mergeMap(hang, 4)], nobody],
    ['for a lone tenant without turns', {}, 300, [mergeMap(hang, 4)], nobody],
    ['beyond the first thousand messages of a backlog', {}, 1_004, [mergeMap(hang, 4)], undefined],
    ['if the other key is paused', TURNS, 50, [mergeMap(hang, 4)], pausedBen],
    [
      'if the other message was delayed',
      TURNS,
      200,
      [mergeMap(slow(300), 4)],
      (queue) => queue.enqueue(0, { key: 'ben', delayMs: 6_000 }),
    ],
    ['if the keys get their turns', TURNS, 200, [mergeMap(slow(300), 4)], undefined],
    ['if two keys alternate', {}, 0, [mergeMap(() => wait(500), 2)], inPairs],
    ['for one long call in a single lane', TURNS, 1, [concatMap(hang)], undefined],
    ['with a bulkhead', TURNS, 50, [bulkhead({ concurrency: 4 }), mergeMap(hang, 5)], undefined],
  ])('%s', (_, options, count, steps, later) =>
    marbles(async (helpers) => {
      const { warnings, bottleneck } = await play(helpers, options, count, steps, later)
      expect([warnings, bottleneck.key]).toEqual([[], undefined])
    }),
  )
})

const KEYED_BROKER = { broker: { key: ({ key }) => key } }

it.each([
  [
    'if the queue is paused',
    TURNS,
    9,
    [mergeMap(hang, 4)],
    (queue) => queue.pause().then(() => queue.enqueue(0, { key: 'ben' })),
    9_000,
  ],
  [
    'if the store cannot count',
    TURNS,
    9,
    [mergeMap(hang, 4)],
    (queue) => queue.backend.inject({ verb: 'stats', kind: 'fail-request', times: 99, error: new Error('no') }),
    9_000,
  ],
  ['for a short standstill on a broker', KEYED_BROKER, 9, [mergeMap(hang, 4)], undefined, 14_000],
  ['on a broker while a lane is free', KEYED_BROKER, 4, [mergeMap(hang, 5)], () => {}, 18_000],
  ['on a broker whose calls keep ending', KEYED_BROKER, 40, [mergeMap(slow(2_500), 4)], () => {}, 18_000],
  [
    'if the other message has arrived only just now',
    {},
    4,
    [mergeMap(slow(7_000), 4)],
    (queue) => wait(6_000).then(() => queue.enqueue(0, { key: 'ben' })),
    9_000,
  ],
  ['if the other key is in flight', TURNS, 4, [mergeMap(() => wait(20_000), 5)], undefined, 9_000],
  [
    'if the other message comes back for a retry',
    {},
    4,
    [retryLater(() => 6_000), mergeMap((each) => (each.key === 'ben' ? Promise.reject('down') : hang(each)), 5)],
    undefined,
    9_000,
  ],
])('no key is named %s', (_, options, count, steps, later, ms) =>
  marbles(async (helpers) => {
    // A clock that starts at 0 would hide a mix-up of instants and durations.
    await wait(20_000)
    expect((await play(helpers, options, count, steps, later, ms)).warnings).toEqual([])
  }),
)

it.each([
  [
    'if it has four of five lanes',
    TURNS,
    4,
    [mergeMap(() => wait(20_000), 5)],
    (queue) => queue.enqueueAll(['ben', 'cleo'].map((key) => ({ payload: 0, key }))),
    /5 lanes/,
  ],
  ['if its part holds a single lane', TURNS, 1, [rows(2), concatMap(hang)], undefined, /only lane of .?concatMap/],
  ['if it is at its own limit', { perKey: { concurrency: 4 } }, 9, [mergeMap(hang, 4)], undefined, /4 lanes/],
  [
    'if another key has the larger backlog',
    TURNS,
    5,
    [mergeMap(hang, 4)],
    (queue) => queue.enqueueAll(upTo(9).map((payload) => ({ payload, key: 'ben' }))),
    /4 lanes/,
  ],
])('a key is named %s', (_, options, count, steps, later, text) =>
  marbles(async (helpers) => {
    expect((await play(helpers, options, count, steps, later)).warnings).toEqual([expect.stringMatching(text)])
  }),
)

const benAt = (ms: number) => (queue) => wait(ms - 500).then(() => queue.enqueue(0, { key: 'ben' }))
const benLeaves = (queue) =>
  queue
    .enqueue(0, { key: 'ben', id: 'b' })
    .then(() => wait(4_000))
    .then(() => queue.cancel('b'))

// A sample is taken each second. The second sample shows that the calls are slow, and causes the first look into the store.
it.each([
  ['3 s after a look has found another key', TURNS, 9, hang, benAt(500), [5_000]],
  ['5 s later if the first look has missed that key', TURNS, 9, hang, benAt(2_500), [10_000]],
  ['never if that key leaves in time', TURNS, 9, hang, benLeaves, []],
  ['after a standstill of 15 s on a broker', KEYED_BROKER, 9, hang, benAt(500), [16_000]],
  ['when a message arrives that has waited for 3 s', {}, 20, slow(900), benAt(500), [4_500]],
  ['never if that message has waited less', {}, 20, slow(900), benAt(501), []],
])('the warning comes %s', (_, options, count, work, later, expected) =>
  marbles(async (helpers) => {
    await wait(20_000)
    expect((await play(helpers, options, count, [mergeMap(work, 4)], later, 18_000)).warnedAt).toEqual(expected)
  }),
)

it.each([
  ['whose calls are quick', {}, 50, mergeMap(slow(900), 4), 0, 0],
  ['who leaves a lane free', {}, 4, mergeMap(hang, 5), 0, 0],
  ['without a backlog', {}, 4, mergeMap(hang, 4), 2, 0],
  ['at the limit of the key', { perKey: { concurrency: 4 } }, 9, mergeMap(hang, 4), 2, 0],
  ['with a backlog of one page', {}, 9, mergeMap(hang, 4), 2, 2],
  ['with three pages, of which the second is read only once,', {}, 54, mergeMap(hang, 4), 2, 5],
  ['whose backlog still moves', {}, 70, mergeMap(({ payload }) => wait(payload ? 900 : 20_000), 4), 2, 2],
])('a lone tenant %s causes few reads of the store', (_, options, count, handler, counts, listings) =>
  marbles(async (helpers) => {
    const { queue, warnings } = await play(helpers, options, count, [handler], () => {}, 7_500)
    const reads = ['stats', 'list'].map((read) => queue.backend.calls.filter((verb) => verb === read).length)
    expect([reads, warnings]).toEqual([[counts, listings], []])
  }),
)
