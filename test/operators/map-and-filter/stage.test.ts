import {
  batch,
  circuitBreaker,
  collect,
  concatMap,
  consume,
  type Delivery,
  deadLetter,
  drain,
  handle,
  mapPayload,
  mergeMap,
  pipe,
  retryInPlace,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, wait, worker } from '../../support/pipelines.ts'

describe('mapPayload with lanes', () => {
  it('has its own lanes, adds them to the bound on claims, and acks only what was saved', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 100)
      const [enrich, save] = [worker<number>(10), worker<number>(30)]
      const stage = mapPayload((n: number, delivery) => enrich(delivery).then(() => n), { concurrency: 8 })
      const summary = await run(pipe(queue.source(), stage, mergeMap(save, 2)), { signal: stopAt(200) })
      expect([enrich.most, save.most, seen.mostClaims, seen.warnings]).toEqual([8, 2, 10, []])
      expect(summary).toMatchObject({ acked: save.done.length, released: 8 })
      expect(queue.inspect().messages.every(({ attempt, state }) => attempt === 1 && state === 'ready')).toBe(true)
    }))

  it('fills whole batches, and the last one does not wait', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 450)
      const enrich = worker<number>(10)
      const sizes = await collect(
        pipe(
          queue.source({ until: 'empty' }),
          mapPayload((_, delivery) => enrich(delivery), { concurrency: 8 }),
          batch({ size: 100, withinMs: 60_000 }),
          mergeMap((rows) => wait(20).then(() => rows.length), 2),
        ),
      )
      expect([sizes, enrich.most]).toEqual([[100, 100, 100, 100, 50], 8])
      expect(seen.mostClaims).toBeLessThanOrEqual(208)
      expect(helpers.scheduler.now()).toBeLessThan(700)
    }))

  it.each([
    [true, [0, 1, 2, 3]],
    [false, [3, 2, 1, 0]],
  ])('with ordered: %s', (ordered, order) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const save = worker<number>(1)
      const stage = mapPayload((n: number) => wait(40 - 10 * n).then(() => n), { concurrency: 4, ordered })
      await drain(pipe(queue.source(), stage, concatMap(save)))
      expect(save.done).toEqual(order)
    }),
  )

  it('fails the attempt at its time limit, by a policy that stands behind it', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const errors: string[] = []
      const endsQuietly = (n: number, { signal }: Delivery<number>) =>
        n === 1 ? rx.firstValueFrom(rx.fromEvent(signal, 'abort')).then(() => -1) : n
      const save = worker<number>(1)
      const stage = mapPayload(endsQuietly, { concurrency: 2, timeoutMs: 50 })
      const flow = pipe(queue.source(), stage, deadLetter({ when: () => true }), mergeMap(save, 1))
      const summary = await drain(flow, { onFailure: ({ error }) => errors.push((error as Error).name) })
      expect([summary.deadLettered, save.done, errors]).toEqual([1, [0, 2], ['HandlerTimeoutError']])
    }))

  it('brings the messages that it has begun to their end during drainMs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 100)
      const stage = mapPayload((n: number) => wait(10).then(() => n), { concurrency: 4 })
      const flow = pipe(queue.source(), stage, batch({ size: 50, withinMs: 60_000 }), mergeMap(worker(5), 1))
      expect(await run(flow, { signal: stopAt(25), drainMs: 1_000 })).toMatchObject({ acked: 12, released: 0 })
      expect(helpers.scheduler.now()).toBe(35)
    }))

  it('gives up a call that hangs when the grace ends', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const stage = mapPayload(() => new Promise(() => {}), { concurrency: 2 })
      const summary = await run(pipe(queue.source(), stage, mergeMap(worker(1), 1)), { signal: stopAt(5), graceMs: 20 })
      expect([summary.released, helpers.scheduler.now()]).toEqual([2, 25])
    }))

  it.each(['before', 'behind'])('runs again in place by a policy %s it, and counts no attempt', (where) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      let calls = 0
      const flaky = (_: number, { attempt }: Delivery<number>) =>
        ++calls < 3 ? Promise.reject(new Error('busy')) : attempt
      const [stage, policy] = [mapPayload(flaky, { concurrency: 1 }), retryInPlace({ times: 2, baseMs: 10, jitter: 0 })]
      const staged = where === 'before' ? pipe(queue.source(), policy, stage) : pipe(queue.source(), stage, policy)
      const save = worker<number>(0)
      await drain(pipe(staged, mergeMap(save, 1)), quiet)
      expect([save.done, helpers.scheduler.now()]).toEqual([[1], 30])
    }),
  )

  it('follows the options retry and deadLetter of consume', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1, { maxDeliveries: 2 })
      const to = helpers.testQueue<number>('')
      const stage = mapPayload(() => Promise.reject(new Error('down')), { concurrency: 1 })
      await consume(pipe(queue.source({ until: 'idle' }), stage), () => {}, {
        retry: () => 7,
        deadLetter: { to },
        ...quiet,
      })
      expect([await to.size(), helpers.scheduler.now()]).toEqual([1, 7])
    }))

  it('passes on no message that its function has settled', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const save = worker<number>(1)
      const settle = (n: number, delivery: Delivery<number>) => {
        if (n === 0) void delivery.ack()
        if (n === 1) void delivery.deadLetter('refused')
        return n
      }
      const summary = await drain(pipe(queue.source(), mapPayload(settle, { concurrency: 3 }), mergeMap(save, 1)))
      expect([save.done, summary.acked, summary.deadLettered]).toEqual([[2], 2, 1])
    }))

  it('passes on a result that can be iterated as it is', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 1)
      const stream = [1, 2].values()
      const flow = pipe(
        queue.source({ until: 'empty' }),
        mapPayload(() => stream, { concurrency: 1 }),
        concatMap(({ payload }) => [payload]),
      )
      expect((await collect(flow))[0][0]).toBe(stream)
    }))

  it('does not count a result that an abort may have cut short', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const save = worker<string>(1)
      const half = (_: number, { signal }: Delivery<number>) =>
        rx.firstValueFrom(rx.fromEvent(signal, 'abort')).then(() => 'the wh')
      const summary = await run(pipe(queue.source(), mapPayload(half, { concurrency: 1 }), mergeMap(save, 1)), {
        signal: stopAt(5),
      })
      expect([save.done, summary.released, seen.warnings]).toEqual([[], 1, []])
    }))

  it('gives its messages back while the lanes behind it pause, and claims none', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 50)
      const lanes = new rx.BehaviorSubject(1)
      const stage = () => mapPayload((n: number) => wait(10).then(() => n), { concurrency: 4 })
      const save = worker<number>(7)
      const flow = pipe(queue.source(), stage(), stage(), batch({ size: 3, withinMs: 50 }), mergeMap(save, lanes))
      const working = drain(flow)
      await wait(35)
      lanes.next(0)
      await wait(100)
      const { claimed, ackedTotal: acked } = queue.inspect().stats
      const deliveries = () => queue.inspect().messages.map(({ id }) => queue.claimsOf(id).length)
      const before = deliveries()
      await wait(5_000)
      expect([claimed, acked, deliveries()]).toEqual([0, save.done.length, before])
      lanes.next(2)
      expect(await working).toMatchObject({ acked: 50, requeued: 0 })
    }))

  it('ends with its source while its messages wait in the prefetch of paused lanes', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20)
      const [source, lanes] = [queue.source(), new rx.BehaviorSubject(1)]
      const stage = mapPayload((n: number) => n, { concurrency: 2 })
      const working = run(pipe(source, stage, mergeMap(worker(10), lanes, { prefetch: 4 })))
      await wait(25)
      lanes.next(0)
      await source.stop()
      expect(await working).toMatchObject({ acked: 3 })
    }))

  it('takes the last value of an Observable, and unsubscribes at a stop', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const save = worker<string>(1)
      const lookUps = [rx.of('first', 'last'), rx.EMPTY, rx.NEVER]
      const stage = mapPayload((n: number) => lookUps[n], { concurrency: 3 })
      const summary = await run(pipe(queue.source(), stage, mergeMap(save, 1)), { signal: stopAt(5), ...quiet })
      expect([save.done, helpers.scheduler.now()]).toEqual([['last'], 5])
      expect(summary).toMatchObject({ acked: 1, requeued: 1, released: 1 })
    }))

  it('claims nothing while a circuit behind it is open, and then one message', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20)
      const began: number[] = []
      const stage = mapPayload(() => void began.push(helpers.scheduler.now()), { concurrency: 4 })
      const circuit = circuitBreaker({ failures: 1, windowMs: 10, halfOpenAfterMs: 100 })
      const down = () => wait(1).then(() => Promise.reject(new Error('down')))
      const working = run(pipe(queue.source(), stage, circuit, mergeMap(down, 1)), { signal: stopAt(250), ...quiet })
      await wait(50)
      expect(queue.inspect().stats.claimed).toBe(0)
      await working
      expect(began.filter((at) => at > 1)).toEqual([101, 202])
    }))

  it('passes the credit of its source on to an operator of RxJS', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const stage = mapPayload((n: number) => n, { concurrency: 2 })
      const flow = pipe(queue.source({ credit: 3 }), stage, rx.bufferCount(3), rx.concatMap(handle(worker(1))))
      expect(await drain(flow)).toMatchObject({ acked: 6 })
    }))

  it('refuses a source with autoAck before any claim, and a place behind the handler', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 1)
      const stage = mapPayload((n: number) => n, { concurrency: 2 })
      await expect(
        drain(
          pipe(
            queue.source({ autoAck: true }),
            stage,
            concatMap(() => {}),
          ),
        ),
      ).rejects.toThrow(/mapPayload\(\).*autoAck/)
      expect(() =>
        pipe(
          queue.source(),
          concatMap((delivery) => delivery),
          stage,
        ),
      ).toThrow(/comes after a handler/)
      expect(seen.mostClaims).toBe(0)
    }))

  it.each([
    [8, 'mapPayload'],
    [{ concurrency: '8' }, 'mapPayload.concurrency'],
    [{ concurrency: 0 }, 'mapPayload.concurrency'],
  ])('refuses the options %j', (options, field) => {
    expect(() => mapPayload(String, options)).toThrow(expect.objectContaining({ field }))
  })
})
