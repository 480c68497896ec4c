import {
  batch,
  circuitBreaker,
  drain,
  flatMapPayload,
  handle,
  InvalidOptionError,
  mapBatch,
  mapParts,
  mapPayload,
  merge,
  mergeMap,
  PipelineError,
  pipe,
  RetryAfter,
  rateLimit,
  retryInPlace,
  route,
  run,
} from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { describe, expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { expectUnfinished } from '../../support/unfinished.ts'

const now = () => rx.asyncScheduler.now()
const perSecond = (limit: number) => rateLimit({ limit, perMs: 1_000 })
const sizeOf = (value) => [value].flat().length

/** Remembers when each call begins, and what it costs. */
function meter(costOf: (value) => number = () => 1) {
  const beganAt = now()
  const calls: { at: number; cost: number }[] = []
  const costFrom = (from: number) =>
    calls.filter(({ at }) => at >= from && at < from + 1_000).reduce((sum, { cost }) => sum + cost, 0)
  return {
    call: (value?: unknown) => void calls.push({ at: now() - beganAt, cost: costOf(value) }),
    times: () => calls.map(({ at }) => at),
    mostInASecond: () => Math.max(...calls.map(({ at }) => costFrom(at))),
    elapsed: () => now() - beganAt,
  }
}

describe('the pace', () => {
  it('is even, leaves the other messages in the queue, and does not delay the end of a drain', () =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 5)
      const api = meter()
      await drain(pipe(queue.source(), perSecond(4), mergeMap(api.call, 8)))
      expect([api.times(), api.elapsed()]).toEqual([[0, 250, 500, 750, 1_000], 1_000])
      expect(seen.mostClaims).toBeLessThanOrEqual(2)
    }))

  it('holds no claim during a pause', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 5)
      const running = run(pipe(queue.source(), perSecond(1), mergeMap(worker(1), 8)), { signal: stopAt(1_600) })
      await wait(1_500)
      expect(await queue.stats()).toMatchObject({ ready: 3, claimed: 0 })
      await running
    }))

  it.each([
    ['a round trip takes ten gaps', 200, { latencies: { claim: { request: 25, reply: 25 } } }],
    ['a gap is shorter than a timer', 4_000, {}],
    ['the source is a broker', 200, { broker: {} }],
  ])('reaches the limit when %s', (_, limit, options) =>
    marbles(async (helpers) => {
      const { queue, seen } = await numbers(helpers, 400, options)
      const api = meter()
      const idealMs = 400_000 / limit
      await run(pipe(queue.source(), perSecond(limit), mergeMap(api.call, 32)), { signal: stopAt(idealMs * 1.1) })
      expect([api.times().length, seen.warnings]).toEqual([400, []])
      expect(api.times().at(-1)).toBeGreaterThan(idealMs * 0.99)
      expect(api.mostInASecond()).toBeLessThanOrEqual(limit)
    }),
  )

  it('counts costs, and gives a cost above the limit a window to itself', () =>
    marbles(async ({ testQueue }) => {
      const queue = testQueue<number>('(abcde)', { a: 5, b: 5, c: 30, d: 0, e: 1 })
      const api = meter()
      const limit = rateLimit({ limit: 10, perMs: 1_000, cost: ({ payload }) => payload })
      await run(pipe(queue.source(), limit, mergeMap(api.call, 2)), { signal: stopAt(5_000) })
      expect(api.times()).toEqual([0, 500, 1_500, 4_500, 4_500])
    }))

  it('counts batches of parts, which stay full', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const api = meter(sizeOf)
      const rows = flatMapPayload(() => upTo(10))
      await drain(pipe(queue.source(), rows, batch({ size: 8, withinMs: 5 }), perSecond(2), mergeMap(api.call, 2)))
      expect([api.times(), api.mostInASecond()]).toEqual([[0, 500, 1_000, 1_500, 2_000], 16])
    }))

  it('paces a mapBatch inside mapParts, whose refused calls count too', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 10)
      const api = meter()
      const embed = (all) => api.call() ?? (api.times().length % 5 === 0 ? Promise.reject(new RetryAfter(10)) : all)
      const inner = (rows) =>
        pipe(rows, batch({ size: 5, withinMs: 5 }), perSecond(10), mapBatch(embed, { concurrency: 4 }))
      const { acked } = await drain(
        pipe(
          queue.source(),
          mapParts(() => upTo(10), inner),
          mergeMap(worker(1), 2),
        ),
        quiet,
      )
      expect([acked, api.times().length, api.mostInASecond()]).toEqual([10, 24, 10])
      expect(api.elapsed()).toBeLessThan(2_400)
    }))

  it('is shared by the pipelines of one operator, and an idle one takes no share', () =>
    marbles(async (helpers) => {
      const limit = perSecond(10)
      const api = meter()
      const signal = stopAt(2_950)
      const work = async (count: number, lanes: number) =>
        run(pipe((await numbers(helpers, count)).queue.source(), limit, mergeMap(api.call, lanes)), { signal })
      const [wide, narrow] = await Promise.all([work(50, 16), work(50, 1), work(0, 16)])
      expect([wide.acked + narrow.acked, api.mostInASecond()]).toEqual([30, 10])
      expect(narrow.acked).toBeGreaterThanOrEqual(10)
    }))

  it('leaves the lanes behind a merge to the other sources', () =>
    marbles(async (helpers) => {
      const [slow, quick] = [await numbers(helpers, 20), await numbers(helpers, 200)]
      const both = merge([pipe(slow.queue.source(), perSecond(10)), quick.queue.source()])
      await run(pipe(both, mergeMap(worker(10), 4)), { signal: stopAt(590) })
      expect([slow.seen.acks.length, quick.seen.acks.length]).toEqual([6, 200])
    }))

  it('holds only in its branch, and only for the next step', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 6)
      const [api, rows] = [meter(), meter()]
      const split = flatMapPayload(() => api.call() ?? upTo(50))
      const branches = {
        0: (even) => pipe(even, perSecond(1), split, mergeMap(rows.call, 4)),
        1: mergeMap(worker(1), 4),
      }
      await drain(
        pipe(
          queue.source(),
          route(({ payload }) => `${payload % 2}`, branches),
        ),
      )
      expect([api.times(), rows.mostInASecond()]).toEqual([[0, 1_000, 2_000], 50])
    }))

  it('holds for a loop, and for an operator of RxJS', () =>
    marbles(async (helpers) => {
      const [loop, operator] = [meter(), meter()]
      for await (const delivery of pipe((await numbers(helpers, 3)).queue.source({ until: 'empty' }), perSecond(2))) {
        loop.call()
        await delivery.ack()
      }
      await drain(pipe((await numbers(helpers, 3)).queue.source(), perSecond(2), rx.mergeMap(handle(operator.call), 4)))
      expect([loop.times(), operator.mostInASecond(), operator.times().length]).toEqual([[0, 500, 1_000], 2, 3])
    }))
})

describe('no window has more than the limit', () => {
  it.each([
    ['a handler', (work) => [mergeMap(work, 2, { prefetch: 50 })]],
    ['a stage', (work) => [mapPayload(work, { concurrency: 2, prefetch: 50 }), mergeMap(worker(0), 1)]],
    ['a second limit', (work) => [perSecond(1_000), mergeMap(work, 2, { prefetch: 50 })]],
    ['batches', (work) => [batch({ size: 5, withinMs: 600 }), mergeMap(work, 2, { prefetch: 10 })]],
  ])('after a jam before %s', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 60)
      const api = meter(sizeOf)
      const jam = wait(4_000)
      const { acked } = await drain(queue.source().pipe(perSecond(10), ...stepsOf((value) => api.call(value) ?? jam)))
      expect([acked, api.mostInASecond()]).toEqual([60, 10])
    }),
  )

  it.each([
    ['in place', new Error('busy')],
    ['after a RetryAfter', new RetryAfter(10)],
  ])('when calls are repeated %s', (_, error) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const api = meter()
      const refused = new Set<string>()
      const work = ({ payload }) => {
        api.call()
        if (refused.size < refused.add(payload).size) throw error
      }
      const rows = flatMapPayload((file: number) => upTo(10).map((row) => `${file}.${row}`))
      const steps = [rows, retryInPlace({ times: 1, baseMs: 0 }), perSecond(10), mergeMap(work, 4, { timeoutMs: 5 })]
      expect(await drain(queue.source().pipe(...steps), quiet)).toMatchObject({ acked: 2, requeued: 0 })
      expect([api.times().length, api.mostInASecond()]).toEqual([40, 10])
      expect(api.elapsed()).toBeLessThan(4_100)
    }),
  )

  it('when a failed batch is searched, whose members then pay for themselves', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 8, { maxDeliveries: 1 })
      const api = meter(sizeOf)
      const insert = (rows) => {
        api.call(rows)
        if (rows.some(({ payload }) => payload === 3)) throw new Error('a bad row')
      }
      const limit = rateLimit({ limit: 8, perMs: 1_000, cost: sizeOf })
      const flow = pipe(queue.source(), batch({ size: 8, withinMs: 1 }), limit, mergeMap(insert, 1))
      expect(await drain(flow, quiet)).toMatchObject({ acked: 7, deadLettered: 1 })
      expect(api.mostInASecond()).toBe(8)
      expect(api.times().at(-1)).toBeLessThanOrEqual(2_000)
    }))
})

describe('a stop', () => {
  const perMinute = () => rateLimit({ limit: 1, perMs: 60_000 })
  const fails = () => Promise.reject(new Error('busy'))

  it.each([
    ['a source', () => [perMinute(), mergeMap(worker(1), 4)]],
    ['a stage', () => [mapPayload(String, { concurrency: 2 }), perMinute(), mergeMap(worker(1), 4)]],
    [
      'a batch',
      () => [flatMapPayload(() => upTo(9)), batch({ size: 2, withinMs: 1 }), perMinute(), mergeMap(worker(1), 2)],
    ],
    ['an operator of RxJS', () => [rx.tap(() => {}), perMinute(), perMinute(), mergeMap(worker(1), 4)]],
    ['a failed call', () => [perMinute(), retryInPlace({ times: 1, baseMs: 0 }), mergeMap(fails, 1)]],
  ])('does not wait for the pause behind %s', (_, stepsOf) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const { elapsed } = meter()
      const source = queue.source()
      const running = run(source.pipe(...stepsOf()), quiet)
      await wait(100)
      await Promise.all([source.stop(), running])
      expect([elapsed(), await queue.stats()]).toMatchObject([100, { claimed: 0, delayed: 0 }])
    }),
  )

  it('lets begun parts go on at the same pace for drainMs', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 3)
      const api = meter()
      const flow = pipe(
        queue.source(),
        flatMapPayload(() => upTo(5)),
        perSecond(10),
        mergeMap(api.call, 2),
      )
      expect(await run(flow, { signal: stopAt(50), drainMs: 5_000 })).toMatchObject({ acked: 1, released: 0 })
      expect([api.times(), api.elapsed()]).toEqual([[0, 100, 200, 300, 400], 400])
    }))
})

describe('a message that waits for its turn', () => {
  it('goes back when its queue is paused', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 2)
      const running = drain(pipe(queue.source(), rateLimit({ limit: 1, perMs: 9_000 }), mergeMap(worker(1), 2)))
      await wait(100)
      await queue.pause()
      await wait(1_000)
      expect(await queue.stats()).toMatchObject({ ready: 1, claimed: 0 })
      await queue.resume()
      expect(await running).toMatchObject({ acked: 2, released: 1 })
    }))

  it('gives up its turn when the flow ends, although autoAck has acked it', () =>
    marbles(async (helpers) => {
      const [first, second] = [await numbers(helpers, 2), await numbers(helpers, 1)]
      const [api, limit] = [meter(), perSecond(1)]
      const acked = pipe(
        first.queue.source({ autoAck: true, credit: 2 }),
        rx.tap(() => {}),
      )
      await expectUnfinished(drain(pipe(acked, limit, mergeMap(api.call, 2)), { killSignal: stopAt(100) }))
      await drain(pipe(second.queue.source(), limit, mergeMap(api.call, 1)))
      expect(api.times()).toEqual([0, 1_000])
    }))

  it('does not begin while the handler pauses', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4)
      const api = meter()
      const lanes = rx.merge(rx.of(2), rx.timer(150).pipe(rx.map(() => 0)), rx.timer(900).pipe(rx.map(() => 2)))
      await drain(pipe(queue.source(), perSecond(10), mergeMap(api.call, lanes)))
      expect(api.times()).toEqual([0, 100, 900, 1_000])
    }))

  it('does not begin while a circuit is open', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 4, { maxDeliveries: 1 })
      const api = meter()
      const work = ({ payload }) => api.call() ?? (payload === 0 && Promise.reject(new Error('down')))
      const circuit = circuitBreaker({ failures: 1, windowMs: 1, halfOpenAfterMs: 900 })
      await drain(pipe(queue.source(), circuit, perSecond(10), mergeMap(work, 2)), quiet)
      expect(api.times()).toEqual([0, 900, 1_000, 1_100])
    }))
})

describe('mistakes', () => {
  it.each([() => Number.NaN, () => -1, async () => 1, () => JSON.parse('{')])(
    'the cost %s fails its delivery alone',
    (bad) =>
      marbles(async (helpers) => {
        const { queue, seen } = await numbers(helpers, 3, { maxDeliveries: 1 })
        const limit = rateLimit({ limit: 1, perMs: 10, cost: ({ payload }) => (payload === 1 ? bad() : 1) })
        const { deadLettered } = await drain(pipe(queue.source(), limit, mergeMap(worker(1), 1)), quiet)
        expect([deadLettered, seen.acks]).toEqual([1, ['0', '2']])
      }),
  )

  it.each([
    [undefined, 'limit'],
    [{ limit: 1 }, 'perMs'],
    [{ limit: 0, perMs: 1 }, 'limit'],
    [{ limit: 1, perMs: 1, cost: 2 }, 'cost'],
    [{ limit: 1, perMs: 1, burst: 2 }, 'burst'],
  ])('refuses the options %j', (options, field) => {
    expect(() => rateLimit(options)).toThrow(InvalidOptionError)
    expect(() => rateLimit(options)).toThrow(`rateLimit.${field}`)
  })

  it('refuses to stand after a handler, or to pace other values', async () => {
    expect(() => pipe(rx.NEVER, mergeMap(worker(1), 1), perSecond(1))).toThrow(PipelineError)
    await expect(run(pipe(rx.of(1), perSecond(1)))).rejects.toThrow(PipelineError)
  })
})
