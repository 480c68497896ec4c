/** Messages that wait for a lane follow one rule, wherever they wait. */
import { batch, concatMap, drain, mapPayload, merge, mergeMap, pipe, retryLater, route, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { describe, expect, it } from 'vitest'
import { crash } from '../../support/marbles/handlers.ts'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'
import { claimedAt, recorder } from '../../support/stages/calls.ts'

const clicks = (count) => (all) => pipe(all, batch({ size: 100, withinMs: 10 }), mergeMap(count, 2))
const ordersAndClicks = (order, isClick = (_: number) => false, count = worker(1)) =>
  route(({ payload }) => (isClick(payload) ? 'click' : 'order'), { order, click: clicks(count) })

describe.each([
  ['the prefetch of a handler', (work) => mergeMap(work, 2, { prefetch: 50 })],
  [
    'the prefetch of a stage',
    (work) => (all) =>
      pipe(
        all,
        mapPayload((_, delivery) => work(delivery), { concurrency: 2, prefetch: 50 }),
        concatMap(() => {}),
      ),
  ],
  ['a branch', (work) => ordersAndClicks(mergeMap(work, 2))],
  [
    'the batches of many keys',
    (work) => (all) => pipe(all, batch({ size: 25, withinMs: 1, by: ({ id }) => id }), mergeMap(work, 2)),
  ],
])('messages that wait in %s', (_, operatorOf) => {
  it('do not start a second after a pause of their queue, and go on after it', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 60)
      const save = worker<number>(1_500)
      const working = run(pipe(queue.source(), operatorOf(save)), { signal: stopAt(70_000) })
      await wait(5_000)
      await queue.pause()
      await wait(15_000)
      expect([save.done.length, queue.inspect().stats.claimed]).toEqual([8, 0])
      await queue.resume()
      await working
      expect(save.done.toSorted((one, other) => one - other)).toEqual(upTo(60))
    }))
})

describe('a branch whose messages cannot afford a crash', () => {
  it('lets no more of them wait than it has lanes', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 300, { maxDeliveries: 2 })
      const working = drain(pipe(queue.source(), ordersAndClicks(mergeMap(worker(100), 4))))
      await wait(150)
      expect(queue.inspect().stats.claimed).toBe(8)
      // Only the first claim was too large.
      expect(await working).toMatchObject({ acked: 300, released: 196 })
    }))

  it('lets as many wait as the widest branch has lanes, if no message of the queue can', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 54, { maxDeliveries: 1 })
      const [slow, fast] = [worker<number>(600), worker<number>(5)]
      const branches = { slow: concatMap(slow), fast: mergeMap(fast, 16) }
      const working = drain(
        pipe(
          queue.source(),
          route(({ payload }) => (payload < 4 ? 'slow' : 'fast'), branches),
        ),
      )
      await wait(100)
      expect(fast.done.length).toBe(50)
      expect(await working).toMatchObject({ acked: 54, released: 0 })
    }))

  it('keeps their order, and the other branch keeps its rate', () =>
    marbles(async (helpers) => {
      const latencies = { claim: { request: 2, reply: 2 }, settle: { request: 2, reply: 2 } }
      const { queue } = await numbers(helpers, 1_000, { maxDeliveries: 1, latencies })
      const isClick = (n: number) => n >= 20 && n % 100 !== 0
      const [charge, count] = [worker<number>(5), worker<number>(1)]
      const flow = pipe(queue.source(), ordersAndClicks(concatMap(charge), isClick, count))
      expect(await run(flow, { signal: stopAt(600) })).toMatchObject({ acked: 1_000 })
      expect(charge.done).toEqual(upTo(1_000).filter((n) => !isClick(n)))
    }))
})

describe('retries that cannot afford a crash', () => {
  it.each([
    [1, 1, 10],
    [2, 1, 10],
    [2, 5, 900],
  ])('in a slow branch of %i lanes, %i of them delay the other branch by less than %i ms', (lanes, failures, ms) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 60, { maxDeliveries: 3 })
      const count = worker<number>(1)
      const charge = ({ payload, attempt }) =>
        payload < failures && attempt === 1 ? Promise.reject(new Error('busy')) : wait(400)
      const branches = route(({ payload }) => (payload < 0 ? 'click' : 'order'), {
        order: mergeMap(charge, lanes),
        click: mergeMap(count, 100),
      })
      const working = drain(
        pipe(
          queue.source(),
          retryLater(() => 50),
          branches,
        ),
        quiet,
      )
      await wait(100)
      await queue.enqueue(-1)
      await wait(ms)
      expect(count.done).toEqual([-1])
      expect(await working).toMatchObject({ acked: 61 })
    }),
  )

  it('in a congested branch of one lane do not stall the other branch, and lose no attempt', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20, { maxDeliveries: 3 })
      const count = worker<number>(1)
      const charge = ({ payload, attempt }) => (payload < 5 && attempt < 3 ? Promise.reject('busy') : wait(400))
      const flow = queue.source({ until: 'idle' }).pipe(
        retryLater(() => 50),
        ordersAndClicks(concatMap(charge), (n) => n < 0, count),
      )
      const working = run(flow, quiet)
      await wait(1_250)
      await queue.enqueue(-1)
      await wait(50)
      expect(count.done).toEqual([-1])
      expect(await working).toMatchObject({ acked: 21 })
    }))

  it('keep their order in a quick branch of one lane, and keep that lane busy', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 8, { maxDeliveries: 3 })
      const save = worker<number>(10)
      const charge = (d) => (d.attempt === 1 ? wait(10).then(() => Promise.reject('busy')) : save(d))
      const flow = queue.source().pipe(
        retryLater(() => 5),
        ordersAndClicks(concatMap(charge)),
      )
      await run(flow, { signal: stopAt(200), ...quiet })
      expect(save.done).toEqual(upTo(8))
    }))

  it('wait only for the next lanes of their branch', () =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 20, { maxDeliveries: 3 })
      const save = worker<number>(400)
      const charge = (d) => (d.payload < 10 && d.attempt === 1 ? Promise.reject(new Error('busy')) : save(d))
      const working = drain(
        pipe(
          queue.source(),
          retryLater(() => 50),
          ordersAndClicks(mergeMap(charge, 2)),
        ),
        quiet,
      )
      await wait(100)
      expect(queue.inspect().stats).toMatchObject({ claimed: 12, ready: 8 })
      await working
      expect(save.done.slice(0, 6)).toEqual([10, 11, 0, 1, 2, 3])
    }))
})

it.each([
  ['drain', drain, {}],
  ['a source that runs until it is empty', run, { until: 'empty' }],
])('%s ends only after the retries of an ordered branch', (_, sink, options) =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 8, { maxDeliveries: 3 })
    const charge = ({ payload, attempt }) => (payload < 4 && attempt === 1 ? Promise.reject('busy') : wait(20))
    const flow = queue.source(options).pipe(
      retryLater(() => 5),
      ordersAndClicks(concatMap(charge)),
    )
    expect(await sink(flow, quiet)).toMatchObject({ acked: 8, requeued: 4 })
  }),
)

it('the retries of an unordered branch are not postponed', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 12, { maxDeliveries: 3 })
    const charge = ({ payload, attempt }) => (payload < 6 && attempt === 1 ? Promise.reject('busy') : wait(20))
    const flow = queue.source().pipe(
      retryLater(() => 5),
      ordersAndClicks(mergeMap(charge, 2)),
    )
    expect(await run(flow, { signal: stopAt(200), ...quiet })).toMatchObject({ acked: 12 })
  }))

it('messages that have lost a lease wait only for the lanes of their own branch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 9)
    await crash(queue, 9, 1)
    await wait(1)
    const claimed = claimedAt(queue, 5)
    const flow = queue.source().pipe(route(() => 'slow', { slow: concatMap(worker(10)), wide: mergeMap(worker(1), 8) }))
    expect(await run(flow, { signal: stopAt(200) })).toMatchObject({ acked: 9 })
    expect(await claimed).toEqual([2])
  }))

it('a pause of one merged queue releases only its own prefetched messages', () =>
  marbles(async (helpers) => {
    const queues = [helpers.testQueue('abc'), helpers.testQueue('---xy')]
    const save = recorder(1_500)
    void wait(100).then(() => queues[0].pause())
    const flow = merge(queues.map((each) => each.source())).pipe(mergeMap(save, 1, { prefetch: 9 }))
    expect(await run(flow, { signal: stopAt(5_000) })).toMatchObject({ released: 2 })
    expect(save.calls).toEqual(['a@0', 'x@1500', 'y@3000'])
  }))

it('the prefetched messages of a broker start after a long wait', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3, { broker: {} })
    expect(
      await run(queue.source().pipe(mergeMap(worker(1_500), 1, { prefetch: 2 })), { signal: stopAt(5_000) }),
    ).toMatchObject({ acked: 3, released: 0 })
  }))
