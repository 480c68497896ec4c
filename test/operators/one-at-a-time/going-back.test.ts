/** Messages that go back from `oneAtATime` to their queue. */
import { drain, filter, flatMapPayload, mapParts, mergeMap, oneAtATime, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../../support/pipelines.ts'

it('they do not keep alive the parts that they wait for, if a filter hangs on those', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 3)
    void wait(500).then(() => queue.enqueue(3))
    let calls = 0
    const flow = pipe(
      queue.source({ leaseMs: 300, maxLeaseMs: 1_000 }),
      oneAtATime({ by: ({ payload }) => payload % 2 }),
      flatMapPayload((n) => wait(200).then(() => [n]), { concurrency: 4 }),
      filter(() => (++calls <= 2 ? new Promise<boolean>(() => {}) : true), { otherwise: 'ack' }),
      mergeMap(worker(1), 2),
    )
    expect(await run(flow, { signal: stopAt(5_000) })).toMatchObject({ acked: 4 })
  }))

it('a message whose claim was on its way does not overtake them', () =>
  marbles(async (helpers) => {
    // The second claim is granted before the first message is back, and its answer comes afterwards.
    const claim = upTo(20).map((n) => ({ request: 1, reply: n === 1 ? 30 : 1 }))
    const { queue } = await numbers(helpers, 4, { latencies: { claim } })
    const done: unknown[] = []
    let calls = 0
    const save = async ({ payload }) => {
      await wait(5)
      if (++calls === 1) throw new RetryAfter(10)
      done.push(payload)
    }
    await run(pipe(queue.source(), oneAtATime({ by: () => 'a', lookAhead: 2 }), mergeMap(save, 2)), {
      signal: stopAt(500),
      ...quiet,
    })
    expect(done).toEqual(upTo(4))
  }))

it('a release takes only the later messages of its own key along', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 6, {
      latencies: { claim: { request: 1, reply: 1 }, settle: { request: 2, reply: 2 } },
    })
    const released: string[] = []
    queue.released.subscribe((id) => released.push(id))
    const save = (each) => (each.id === '0' && each.deliveryCount === 1 ? each.release() : wait(50))
    await drain(queue.source().pipe(oneAtATime({ by: ({ payload }) => payload % 2 }), mergeMap(save, 3)))
    expect(new Set(released)).toEqual(new Set(['0', '2', '4']))
  }))

it('a release leaves the waiting messages of another pipeline claimed', () =>
  marbles(async (helpers) => {
    const guard = oneAtATime({ by: () => 'a' })
    const save = (each) => wait(5).then(() => each.id === 'a' && each.deliveryCount === 1 && each.release())
    const work = (arrivals) => run(helpers.testQueue(arrivals).source().pipe(guard, mergeMap(save, 1)))
    expect(await Promise.all([work('a|'), work('-b|')])).toMatchObject([{ released: 1 }, { released: 0 }])
  }))

it('a release leaves a later message claimed whose parts are done', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 2)
    const inner = worker(1)
    const save = (each) => wait(9).then(() => each.id === '0' && each.deliveryCount === 1 && each.release())
    await drain(
      queue.source().pipe(
        mapParts((n) => [n], mergeMap(inner, 1)),
        oneAtATime({ by: () => 'a' }),
        mergeMap(save, 2),
      ),
    )
    expect(inner.done).toEqual([0, 1, 0])
  }))
