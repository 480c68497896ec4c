import {
  batch,
  broadcast,
  circuitBreaker,
  drain,
  flatMapPayload,
  InvalidOptionError,
  mapBatch,
  mapPayload,
  mergeMap,
  oneAtATime,
  PipelineError,
  pipe,
  RetryAfter,
  rateLimit,
  retryInPlace,
  retryLater,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

const now = () => rx.asyncScheduler.now()
const modulo = (keys: number, options = {}) => oneAtATime<number>({ by: ({ payload }) => payload % keys, ...options })
/** Sorts by key, and keeps the order within each key. */
const byKey = (payloads: number[], keys: number) => payloads.toSorted((one, other) => (one % keys) - (other % keys))
/** Later payloads often take less time, so they would overtake. */
const uneven = (payload: number) => wait(1 + ((payload * 7) % 11)).then(() => payload)

it('lets a stage before it pass messages on as they finish, if that stage says so', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    const save = worker<number>(1)
    const stage = mapPayload(uneven, { concurrency: 3, ordered: false })
    await drain(pipe(queue.source(), stage, modulo(1), mergeMap(save, 3)))
    expect(save.done).toEqual([0, 2, 1])
  }))

describe('each key keeps its order, and the keys run side by side', () => {
  it.each([
    ['in a handler', {}, (save) => [modulo(4), mergeMap(save, 8)]],
    ['from a broker', { broker: {} }, (save) => [modulo(4), mergeMap(save, 8)]],
    [
      'with a prefetch',
      { pipelined: true, latencies: { claim: 's-r' } },
      (save) => [modulo(4), mergeMap(save, 8, { prefetch: 9 })],
    ],
    ['before a stage', {}, (save) => [modulo(4), mapPayload(uneven, { concurrency: 8 }), mergeMap(save, 8)]],
    ['behind a stage', {}, (save) => [mapPayload(uneven, { concurrency: 8 }), modulo(4), mergeMap(save, 8)]],
    [
      'behind a split, a batch and an operator of RxJS',
      {},
      (save) => [
        flatMapPayload((n: number) => [uneven(n)], { concurrency: 8 }),
        batch({ size: 2, withinMs: 1 }),
        mapBatch((all: number[]) => all.map(uneven), { concurrency: 4 }),
        rx.tap(() => {}),
        modulo(4),
        mergeMap(save, 8),
      ],
    ],
    ['before batches', {}, (save) => [modulo(4), batch({ size: 2, withinMs: 5 }), mergeMap(save, 4)]],
    ['before a rate limit', {}, (save) => [modulo(4), rateLimit({ limit: 1, perMs: 2 }), mergeMap(save, 8)]],
    [
      'in a branch',
      {},
      (save) => [broadcast([(all) => pipe(all, modulo(4), mergeMap(save, 8)), mergeMap(worker(1), 1)])],
    ],
    ['if the operator stands twice', {}, (save, order = modulo(4)) => [order, order, mergeMap(save, 8)]],
  ])('%s', (_, options, stepsOf) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 40, options)
      const save = worker<number>(10)
      const slowly = (value) => uneven([value].flat()[0].payload).then(() => save(value))
      await run(queue.source().pipe(...stepsOf(slowly)), { signal: stopAt(320) })
      expect([byKey(save.done, 4), seen.acks.length, seen.warnings]).toEqual([byKey(upTo(40), 4), 40, []])
    }),
  )

  it('for the parts of messages, also for drainMs after a stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const save = worker<number>(10)
      const steps = [
        flatMapPayload(() => upTo(30)),
        modulo(3, { lookAhead: 2 }),
        mapPayload(uneven, { concurrency: 6 }),
      ]
      const flow = queue.source().pipe(...steps, mergeMap(save, 6))
      expect(await run(flow, { signal: stopAt(5), drainMs: 1_000 })).toMatchObject({ acked: 1 })
      expect(byKey(save.done, 3)).toEqual(byKey(upTo(30), 3))
    }))

  it('by the key of the message, and a message without a key never waits', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<string>('')
      await queue.enqueueAll([
        { payload: 'a1', key: 'a' },
        { payload: 'a2', key: 'a' },
        { payload: 'x' },
        { payload: 'y' },
      ])
      const save = worker<string>(10)
      await drain(pipe(queue.source(), oneAtATime(), mergeMap(save, 4)))
      expect([save.done, save.most]).toEqual([['a1', 'x', 'y', 'a2'], 3])
    }))

  it('over all pipelines of one operator', () =>
    marbles(async (helpers) => {
      const [order, save] = [modulo(1), worker<number>(10)]
      const work = async () => drain(pipe((await numbers(helpers, 3)).queue.source(), order, mergeMap(save, 4)))
      await Promise.all([work(), work()])
      expect([save.done.length, save.most]).toEqual([6, 1])
    }))
})

describe('claims', () => {
  it.each([
    ['its lanes, while all keys differ', 99, {}, 4],
    ['its lanes and its look-ahead, for one key', 1, {}, 14],
    ['its lanes, if a crash would cost the last attempt', 1, { maxDeliveries: 1 }, 4],
  ])('it holds %s', (_, keys, options, most) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 30, options)
      const { acked } = await drain(pipe(queue.source(), modulo(keys, { lookAhead: 10 }), mergeMap(worker(10), 4)))
      expect([acked, seen.mostClaims]).toEqual([30, most])
    }),
  )

  it('a batch does not wait for members that cannot come', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 30)
      const steps = [modulo(1, { lookAhead: 2 }), batch({ size: 4, withinMs: 9_000 }), mergeMap(worker(10), 1)]
      expect((await run(queue.source().pipe(...steps), { signal: stopAt(105) })).acked).toBeGreaterThanOrEqual(10)
    }))

  it('a stop gives the waiting messages back at once, also with drainMs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const beganAt = now()
      const flow = pipe(queue.source(), modulo(1), mergeMap(worker(10), 2))
      expect(await run(flow, { signal: stopAt(5), drainMs: 1_000 })).toMatchObject({ acked: 1, released: 4 })
      expect(now() - beganAt).toBe(10)
    }))

  it('a pause of the queue reaches the waiting messages', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const save = worker<number>(5_000)
      const running = drain(pipe(queue.source(), modulo(1), mergeMap(save, 2)))
      await wait(100)
      await queue.pause()
      await wait(1_000)
      expect(await queue.stats()).toMatchObject({ ready: 3, claimed: 1 })
      await queue.resume()
      await running
      expect(save.done).toEqual(upTo(4))
    }))
})

describe('a message that does not succeed at once', () => {
  const fail = () => Promise.reject(new Error('busy'))
  const later = retryLater({ baseMs: 200 })
  const pausing = () => rx.merge(rx.of(4), rx.timer(15).pipe(rx.map(() => 0)), rx.timer(90).pipe(rx.map(() => 4)))

  it.each([
    ['keeps its turn for a retry in place', fail, () => [retryInPlace({ times: 1, baseMs: 50 })], upTo(8)],
    ['keeps its turn after a release', ({ release }) => release(), () => [], upTo(8)],
    ['keeps its turn after a RetryAfter', () => Promise.reject(new RetryAfter(50)), () => [], upTo(8)],
    ['loses its turn for a later attempt', fail, () => [later], [0, 2, 3, 4, 5, 6, 7, 1]],
    [
      'opens a circuit, and the others keep their order',
      fail,
      () => [later, circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 20 })],
      [0, 2, 3, 4, 5, 6, 7, 1],
    ],
  ])('%s', (_, trouble, policiesOf, order) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 8, { latencies: { claim: 's-r', settle: '-s-r' } })
      const save = worker<number>(5)
      let calls = 0
      const work = (delivery) => (++calls === 2 ? trouble(delivery) : save(delivery))
      const flow = queue.source().pipe(modulo(1, { lookAhead: 1 }), ...policiesOf(), mergeMap(work, 3))
      await run(flow, { ...quiet, signal: stopAt(1_000) })
      expect(save.done).toEqual(order)
    }),
  )

  it('keeps its turn through a pause of the handler, in which it is not claimed', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 8)
      const save = worker<number>(10)
      const running = drain(pipe(queue.source(), modulo(1), mergeMap(save, pausing())))
      await wait(50)
      expect(await queue.stats()).toMatchObject({ ready: 6, claimed: 0 })
      await running
      expect(save.done).toEqual(upTo(8))
    }))
})

describe('mistakes', () => {
  it.each([() => ({}), async () => 'a', () => JSON.parse('{')])('the key %s fails its delivery alone', (bad) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
      const order = oneAtATime({ by: ({ payload }) => (payload === 1 ? bad() : 'a') })
      const { deadLettered } = await drain(pipe(queue.source(), order, mergeMap(worker(1), 2)), quiet)
      expect([deadLettered, seen.acks]).toEqual([1, ['0', '2']])
    }),
  )

  it.each([null, { by: 'user' }, { lookAhead: -1 }, { concurrency: 2 }])('refuses the options %j', (options) => {
    expect(() => oneAtATime(options)).toThrow(InvalidOptionError)
  })

  it('refuses results, batches and autoAck', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      expect(() => pipe(queue.source(), mergeMap(worker(1), 1), oneAtATime())).toThrow(PipelineError)
      for (const source of [queue.source({ autoAck: true }), pipe(queue.source(), batch({ size: 1, withinMs: 1 }))])
        await expect(drain(pipe(source, oneAtATime(), mergeMap(worker(1), 1)))).rejects.toThrow(PipelineError)
    }))
})
