/** The operators in which deliveries wait for their key leave the backlog of that key in the store. */
import {
  batch,
  bulkhead,
  drain,
  flatMapPayload,
  mapPayload,
  mergeMap,
  oneAtATime,
  pipe,
  rateLimit,
  route,
  run,
} from 'millrace'
import { type MarbleHelpers, marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const now = () => rx.asyncScheduler.now()
/** An operator with `by` skips keys only under this option. */
const ISOLATED = { isolateKeys: true }
const paced = (limit: number, burst = 1) => rateLimit({ limit, perMs: 1_000, burst, by: ({ key }) => key })

async function backlog(helpers: MarbleHelpers, count: number, options = {}) {
  const { queue, seen } = await numbers(helpers, 0, { perKey: {}, latencies: { claim: 's 9ms r' }, ...options })
  await queue.enqueueAll(upTo(count).map((payload) => ({ payload, key: '7' })))
  return { queue, seen }
}

it.each([
  ['bulkhead', () => [bulkhead({ concurrency: 2 })]],
  ['a by that returns the key of the message', () => [bulkhead({ concurrency: 2, by: () => 7 })], ISOLATED],
  ['oneAtATime', () => [oneAtATime()]],
  ['rateLimit', () => [paced(2)], ISOLATED],
  ['rateLimit with a burst', () => [paced(2, 2)], ISOLATED],
  ['a bulkhead of parts', () => [flatMapPayload((n: number) => [n, n]), bulkhead({ concurrency: 2 })]],
])('a later worker gets its share of a backlog, with %s', (_, stepsOf, options = {}) =>
  marbles(async (helpers) => {
    const { queue } = await backlog(helpers, 40)
    const start = () => drain(pipe(queue.source(), ...stepsOf(), mergeMap(worker(1_000), 4)), options)
    const [first, later] = await Promise.all([start(), wait(900).then(start)])
    expect(first.acked + later.acked).toBe(40)
    expect(later.acked).toBeGreaterThanOrEqual(16)
  }),
)

it('another key passes a backlog that is longer than the look-ahead', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await backlog(helpers, 50)
    void wait(500).then(() => queue.enqueue(-1, { key: 'other', id: 'other' }))
    const work = mergeMap<number, unknown>(({ key }) => wait(key === 'other' ? 1 : 2_000), 4)
    await run(pipe(queue.source(), oneAtATime({ lookAhead: 10 }), work), { signal: stopAt(600), graceMs: 1 })
    expect(seen.acks).toEqual(['other'])
  }))

it.each([
  ['a slow stage upstream', {}, () => [mapPayload((n) => wait(165).then(() => n), { concurrency: 16 }), oneAtATime()]],
  ['a high rate', {}, () => [paced(300)]],
  ['batches downstream', {}, () => [paced(50), batch({ size: 20, withinMs: 900 })]],
  [
    'batches and a bound on claims',
    { limits: { maxClaimed: 500 } },
    () => [paced(50), batch({ size: 20, withinMs: 900 })],
  ],
])('with %s, each call comes as early as without skipping', async (name, options, stepsOf) => {
  async function play(perKey: object | undefined): Promise<unknown[]> {
    const calls: unknown[] = []
    await marbles(async (helpers) => {
      const { queue } = await backlog(helpers, 60, { ...options, perKey })
      const work = (value) => calls.push([now(), [value].flat().map(({ payload }) => payload)]) && wait(10)
      await run(pipe(queue.source(), ...stepsOf(), mergeMap(work, name.startsWith('batches') ? 1 : 16)), {
        signal: stopAt(3_000),
        isolateKeys: name !== 'a slow stage upstream',
      })
    })
    return calls
  }
  expect(await play({})).toEqual(await play(undefined))
})

describe('a message passes the backlog of its own key', () => {
  const isQuick = ({ payload }) => payload % 20 === 1
  const work = mergeMap((delivery) => wait(isQuick(delivery) ? 1 : 2_000), 4)
  const bounded = (by?) => (source) => pipe(source, bulkhead({ concurrency: 1, by }), work)

  it.each([
    [
      'on its way to another branch',
      route((each) => (isQuick(each) ? 'quick' : 'slow'), { quick: work, slow: bounded() }),
    ],
    ['if by gives it another key', bounded((each) => (isQuick(each) ? 'quick' : '7')), ISOLATED],
    ['if by gives it no key', bounded((each) => (isQuick(each) ? null : '7')), ISOLATED],
  ])('%s', (_, steps, options = {}) =>
    marbles(async (helpers) => {
      const { queue } = await backlog(helpers, 42)
      expect(await run(pipe(queue.source(), steps), { ...options, signal: stopAt(500), graceMs: 1 })).toMatchObject({
        acked: 3,
      })
    }),
  )

  it.each([
    ['bulkhead', (by) => bulkhead({ concurrency: 1, by })],
    ['oneAtATime', (by) => oneAtATime({ by })],
    ['rateLimit', (by) => rateLimit({ limit: 1, perMs: 2_000, by })],
  ])('if it is the first that the by of %s exempts, deep in that backlog', (_, limitOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await backlog(helpers, 30)
      await queue.enqueue(41, { key: '7', id: 'urgent' })
      const limit = limitOf(({ id, key }) => (id === 'urgent' ? null : key))
      await run(pipe(queue.source(), limit, work), { signal: stopAt(500), graceMs: 1 })
      expect(seen.acks).toEqual(['urgent'])
    }),
  )

  it('if that backlog is one large file', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await backlog(helpers, 0)
      await queue.enqueue(1_000, { key: '7' })
      void wait(50).then(() => queue.enqueue(1, { key: '7', id: 'small' }))
      const rows = flatMapPayload(upTo, { concurrency: 2 })
      await run(pipe(queue.source(), rows, bulkhead({ concurrency: 1 }), mergeMap(worker(10), 2)), {
        signal: stopAt(900),
      })
      expect(seen.acks).toEqual(['small'])
    }))
})

it.each([
  ['flushes at once for a key that waits for its batch', bulkhead({ concurrency: 4 }), { calls: 15, ms: 1_630 }],
  ['lets a batch fill while a key waits for its rate', paced(50), { calls: 7, ms: 1_400 }, ISOLATED],
])('drain %s', (_, limit, expected, options = {}) =>
  marbles(async (helpers) => {
    const { queue } = await backlog(helpers, 60)
    let calls = 0
    const save = mergeMap(() => ++calls && wait(100), 1)
    await drain(pipe(queue.source(), limit, batch({ size: 10, withinMs: 20_000 }), save), options)
    expect({ calls, ms: now() }).toEqual(expected)
  }),
)

it('drain fills the batches of a paced key also if a stage stands upstream', () =>
  marbles(async (helpers) => {
    const { queue } = await backlog(helpers, 100)
    const sizes: number[] = []
    const stage = mapPayload(() => wait(5), { concurrency: 4 })
    const save = mergeMap(({ length }) => sizes.push(length), 1)
    await drain(pipe(queue.source(), stage, paced(100), batch({ size: 20, withinMs: 500 }), save), ISOLATED)
    expect(sizes).toEqual([20, 20, 20, 20, 19, 1])
  }))

it('a worker holds few messages of a key, although several parts of each wait', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await backlog(helpers, 6)
    await drain(
      pipe(
        queue.source(),
        flatMapPayload(() => upTo(5)),
        bulkhead({ concurrency: 1 }),
        mergeMap(worker(500), 2),
      ),
    )
    expect([seen.mostClaims, seen.acks.length]).toEqual([2, 6])
  }))
