/** Messages that go back from `oneAtATime` to their queue. */
import { filter, flatMapPayload, mergeMap, oneAtATime, pipe, RetryAfter, run } from 'millrace'
import { marbles } from 'millrace/testing'
import { expect, it } from 'vitest'
import { numbers, quiet, stopAt, upTo, wait, worker } from '../stages/kit.js'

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
