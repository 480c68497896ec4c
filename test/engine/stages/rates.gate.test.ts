/** A pipeline runs at the rate of its slowest step. */
import {
  batch,
  drain,
  flatMapPayload,
  handle,
  mapBatch,
  mapPayload,
  merge,
  mergeMap,
  oneAtATime,
  pipe,
  rateLimit,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const ROUND_TRIP = { request: 5, reply: 5 }
const enrich = (options = {}) => mapPayload((n: number) => wait(50).then(() => n), { concurrency: 8, ...options })

describe('a batch behind a stage', () => {
  // The stage can do 160 rows a second, and the two lanes 200.
  it.each([
    ['two lanes', (save) => mergeMap(save, 2), 8 + 400],
    ['two lanes with a prefetch', (save) => mergeMap(save, 2, { prefetch: 1 }), 8 + 500],
    ['a concurrency that can change', (save) => mergeMap(save, new rx.BehaviorSubject(2)), 8 + 400],
    ['the mergeMap of RxJS', (save) => rx.mergeMap(handle(save), 2), 8 + 600],
  ])('fills while %s save, within a bound on claims', (_, handlerOf, maxClaims) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1_100)
      const save = worker<number>(1_000)
      const flow = pipe(queue.source(), enrich(), batch({ size: 100, withinMs: 50 }), handlerOf(save))
      const working = run(flow, { signal: stopAt(6_001), graceMs: 0 })
      await wait(2_500)
      const before = save.done.length
      await wait(3_000)
      expect(save.done.length - before).toBeGreaterThanOrEqual(0.95 * 3 * 160)
      await working
      expect(seen.mostClaims).toBeLessThanOrEqual(maxClaims)
    }),
  )

  it.each([
    ['a handler', (save) => [mergeMap(save, 1, { prefetch: 2 })]],
    ['a mapBatch', (save) => [mapBatch(save, { concurrency: 1, prefetch: 2 }), mergeMap(worker(0), 10)]],
  ])('takes members until a lane is free, and does not wait half empty in the prefetch of %s', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 8)
      const sizes: number[] = []
      const save = (all: unknown[]) => wait(1_000).then(() => sizes.push(all.length) && all)
      await drain(pipe(queue.source(), enrich({ concurrency: 1 }), batch({ size: 10, withinMs: 5 }), ...stepsOf(save)))
      expect(sizes).toEqual([1, 7])
    }),
  )

  it('claims nothing ahead without a stage', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      await drain(pipe(queue.source(), batch({ size: 10, withinMs: 50 }), mergeMap(worker(100), 2)))
      expect(seen.mostClaims).toBe(20)
    }))
})

it.each([
  ['one lane', 1],
  ['a concurrency that can change', new rx.BehaviorSubject(1)],
])('a batch behind a rateLimit fills while %s is busy', (_, lanes) =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 100)
    const sizes: number[] = []
    const save = mergeMap((all: unknown[]) => wait(600).then(() => sizes.push(all.length)), lanes)
    const flow = pipe(queue.source(), rateLimit({ limit: 20, perMs: 500 }), batch({ size: 20, withinMs: 30 }), save)
    await run(flow, { signal: stopAt(1_500) })
    expect(sizes).toEqual([2, 20, 20])
    expect(seen.mostClaims).toBeLessThanOrEqual(2 * 20)
  }),
)

describe('a batch behind the rate of a queue', () => {
  const rate = { limit: 5, perMs: 100 }

  it.each([
    ['gathers only for withinMs, because its members would else start faster than the rate allows', 5, [], 5],
    ['gets larger with a longer withinMs', 450, [], 25],
    ['fills while its lane is busy if a stage starts the messages', 5, [enrich()], 28],
  ])('%s', (_, withinMs, stages, largest) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 200, { rate })
      const sizes: number[] = []
      const save = mergeMap((all: unknown[]) => wait(1_000).then(() => sizes.push(all.length)), 1)
      await run(pipe(queue.source(), ...stages, batch({ size: 28, withinMs }), save), { signal: stopAt(4_000) })
      expect(Math.max(...sizes)).toBe(largest)
    }),
  )
})

describe('the prefetch of a stage', () => {
  it.each([
    ['a split', (options) => flatMapPayload((n: number) => [n], options)],
    ['a split into nothing', (options) => flatMapPayload(() => [], options)],
    ['a mapPayload', (options) => mapPayload((n: number) => n, { concurrency: 1, ...options })],
  ])('lets %s take many messages in each round trip', (_, stageOf) =>
    marbles(async (helpers) => {
      const latencies = { claim: ROUND_TRIP, settle: ROUND_TRIP }
      const { queue, seen } = await numbers(helpers, 200, { latencies })
      const flow = pipe(queue.source(), stageOf({ prefetch: 20 }), mergeMap(worker(0), 50))
      const { acked } = await run(flow, { signal: stopAt(300) })
      expect([acked, seen.warnings]).toEqual([200, []])
      expect(seen.mostClaims).toBeLessThanOrEqual(1 + 20 + 50)
    }),
  )

  it('keeps the order of one lane, also where claims can overtake each other', () =>
    marbles(async (helpers) => {
      const claim = upTo(40).map((n) => ({ request: 1, reply: n % 2 ? 1 : 9 }))
      const { queue } = await numbers(helpers, 100, { latencies: { claim }, pipelined: true })
      const save = worker<number>(0)
      await drain(pipe(queue.source(), enrich({ concurrency: 1, prefetch: 20 }), mergeMap(save, 1)))
      expect(save.done).toEqual(upTo(100))
    }))

  it('does not end a batch early while messages wait for the stage', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const sizes: number[] = []
      const stage = enrich({ concurrency: 1, prefetch: 20 })
      const count = mergeMap((all: unknown[]) => sizes.push(all.length), 1)
      await drain(pipe(queue.source(), stage, batch({ size: 100, withinMs: 60_000 }), count))
      expect([sizes, queue.inspect().stats.ackedTotal]).toEqual([[10], 10])
    }))

  it('gives its messages back unseen at a stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 30)
      const flow = pipe(queue.source(), enrich({ concurrency: 2, prefetch: 10 }), mergeMap(worker(1), 2))
      expect(await run(flow, { signal: stopAt(10), drainMs: 1_000 })).toMatchObject({ acked: 2, released: 10 })
      expect(queue.inspect().messages.every(({ deliveryCount }) => deliveryCount === 0)).toBe(true)
    }))

  it('is off, with a warning, where a handler has none either', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 30, { maxDeliveries: 1 })
      await drain(pipe(queue.source(), enrich({ concurrency: 2, prefetch: 10 }), mergeMap(worker(1), 1)))
      expect([seen.mostClaims, seen.warnings]).toEqual([3, ['MILLRACE_PREFETCH_OFF']])
    }))
})

describe('a batch whose members hold the next messages back', () => {
  const LIMITS = [
    ['perKey', { perKey: { concurrency: 1 } }],
    ['maxClaimed', { limits: { maxClaimed: 5 } }],
    ['perKey beside a rate', { perKey: { concurrency: 1 }, rate: { limit: 1_000, perMs: 1_000 } }],
  ] as const

  describe.each(LIMITS)('by %s', (_, settings) => {
    it.each([
      ['alone', (source) => source],
      ['behind a stage', (source) => pipe(source, enrich())],
      ['beside an empty queue', (source, empty) => merge([source, empty])],
    ])('goes at once, %s', (_, before) =>
      marbles(async ({ testQueue }) => {
        const queue = testQueue<number>('', undefined, settings)
        await queue.enqueueAll(upTo(55).map((payload) => ({ payload, key: `k${payload % 5}` })))
        const sizes: number[] = []
        const save = mergeMap((all: unknown[]) => wait(10).then(() => sizes.push(all.length)), 1)
        const source = before(queue.source(), testQueue('').source())
        await run(pipe(source, batch({ size: 100, withinMs: 5_000 }), save), { signal: stopAt(1_000) })
        // Nothing waits behind the last five, so they wait for more.
        expect(sizes).toEqual(upTo(10).map(() => 5))
      }),
    )
  })

  it.each([
    ['alone', []],
    ['behind a stage', [enrich()]],
  ])('in oneAtATime goes although the queue is empty, %s', (_, stages) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 55)
      const sizes: number[] = []
      const save = mergeMap((all: unknown[]) => wait(10).then(() => sizes.push(all.length)), 1)
      const byKey = oneAtATime<number>({ by: ({ payload }) => payload % 5 })
      const flow = pipe(queue.source(), ...stages, byKey, batch({ size: 100, withinMs: 5_000 }), save)
      await run(flow, { signal: stopAt(1_000) })
      expect(sizes).toEqual(upTo(10).map(() => 5))
    }),
  )

  describe.each([
    ['alone', []],
    ['behind a stage', [enrich()]],
    ['behind oneAtATime', [oneAtATime({ by: ({ id }) => id })]],
  ])("with whenHeldBack: 'wait', %s,", (_, stages) => {
    async function setUp(helpers) {
      const { queue } = await numbers(helpers, 0, { perKey: { concurrency: 1 } })
      await queue.enqueueAll(upTo(3).map((payload) => ({ payload, key: 'busy' })))
      const sizes: number[] = []
      const gather = batch({ size: 100, withinMs: 5_000, whenHeldBack: 'wait' })
      const count = mergeMap((all: unknown[]) => sizes.push(all.length), 1)
      return { queue, sizes, flow: pipe(queue.source(), ...stages, gather, count) }
    }

    it('waits for the messages of other keys', () =>
      marbles(async (helpers) => {
        const { queue, sizes, flow } = await setUp(helpers)
        const working = run(flow, { signal: stopAt(6_000) })
        for (const n of upTo(9)) await wait(500).then(() => queue.enqueue(n, { key: `k${n}` }))
        await working
        expect(sizes).toEqual([10])
      }))

    it('still goes at once under drain', () =>
      marbles(async (helpers) => {
        const { sizes, flow } = await setUp(helpers)
        await drain(flow, { signal: stopAt(1_000) })
        expect(sizes).toEqual([1, 1, 1])
      }))
  })

  it('is not one that a rate holds back', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100, { rate: { limit: 5, perMs: 100 }, limits: { maxClaimed: 50 } })
      const sizes: number[] = []
      const count = mergeMap((all: unknown[]) => sizes.push(all.length), 1)
      await run(pipe(queue.source(), batch({ size: 20, withinMs: 5_000 }), count), { signal: stopAt(800) })
      expect(sizes).toEqual([20, 20])
    }))
})

it('batches of many keys do not go back to the queue again and again while their lane is busy', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 60)
    const byKey = batch<number>({ size: 20, withinMs: 10, by: ({ payload }) => payload % 30 })
    const { acked, released } = await drain(
      pipe(queue.source({ maxLeaseMs: 60_000 }), byKey, mergeMap(worker(1_500), 1)),
    )
    expect([acked, released]).toEqual([60, 19])
  }))
