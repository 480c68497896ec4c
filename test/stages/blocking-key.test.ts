/** The warning and the report name a key that blocks the others. */
import { batch, bulkhead, concatMap, flatMapPayload, mapPayload, mergeMap, RetryAfter, run } from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { quiet, stopAt, upTo, wait } from './kit.js'

const TURNS = { perKey: {} }
const slow = (ms: number) => (value) => wait([value].flat()[0].key === 'anna' ? ms : 5)
const hang = slow(20_000)
const refuse = ({ key }) => (key === 'anna' ? Promise.reject(new RetryAfter(20_000)) : wait(5))
const rows = (concurrency: number) => flatMapPayload(() => upTo(100), { concurrency })

/** Anna has `count` messages. Half a second later, Ben enqueues one. */
async function play(
  { testQueue }: MarbleHelpers,
  options,
  count: number,
  steps,
  later = (queue) => queue.enqueue(0, { key: 'ben' }),
  ms = 9_000,
) {
  const warnings: string[] = []
  const bottlenecks: object[] = []
  const onWarning = ({ code, message }) => code === 'MILLRACE_BLOCKED' && warnings.push(message)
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
  return { warnings, bottleneck: bottlenecks[0] }
}

describe('a key is named', () => {
  it.each([
    [
      'if its calls hang',
      TURNS,
      50,
      [mergeMap(hang, 8)],
      /8 lanes of .?mergeMap.*bulkhead\({ concurrency: 2 }\).*perKey/,
    ],
    ['if it has no backlog', TURNS, 4, [mergeMap(hang, 4)], /4 lanes/],
    ['if the others wait in a prefetch', TURNS, 4, [mergeMap(hang, 4, { prefetch: 9 })], /4 lanes/],
    [
      'if its batches hang',
      TURNS,
      50,
      [batch({ size: 5, withinMs: 5 }), mergeMap(hang, 2)],
      /2 lanes.*concurrency: 5.*its batch/,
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
      /8 lanes.*step\.$/,
    ],
    [
      'if its file holds the lane of a split',
      { perKey: { concurrency: 1 } },
      3,
      [rows(1), mergeMap(slow(400), 4)],
      /only lane of .?flatMapPayload/,
    ],
    ['if the others queue behind its backlog', {}, 100, [mergeMap(slow(300), 4)], /4 lanes/],
    ['if its calls hang, and the others queue behind its backlog', {}, 300, [mergeMap(hang, 4)], /4 lanes/],
    ['on a broker', { broker: { key: ({ key }) => key } }, 4, [mergeMap(slow(7_000), 4)], /4 lanes.*step\.$/],
    [
      'if it fills a bulkhead',
      TURNS,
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
