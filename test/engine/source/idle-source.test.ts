/** A source that has been idle, or has begun no message, is a case of its own at a stop and for the watch on stalls. */
import { filter, handle, mergeMap, pipe, rateLimit, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, wait } from '../../support/pipelines.ts'

it('the time in which a source was idle does not count as a stall', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 0)
    const subscription = queue.source({ leaseMs: 3_000 }).subscribe(({ ack }) => wait(2_500).then(() => ack()))
    await wait(10_000)
    await queue.enqueue(1)
    await wait(3_000)
    subscription.unsubscribe()
    expect([seen.acks.length, seen.warnings]).toEqual([1, []])
  }))

it('the wait for a rateLimit does not count as a stall', () =>
  marbles(async (helpers) => {
    const { queue, seen } = await numbers(helpers, 2)
    const flow = pipe(queue.source({ leaseMs: 3_000, until: 'empty' }), rateLimit({ limit: 1, perMs: 9_000 }))
    await rx.lastValueFrom(flow.pipe(rx.mergeMap(({ ack }) => wait(2_500).then(() => ack()))))
    expect([seen.acks.length, seen.warnings.includes('MILLRACE_STALLED')]).toEqual([2, false])
  }))

it('the call of an async filter behind rx.merge does not count as a stall', () =>
  marbles(async (helpers) => {
    const [first, second] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const { acked } = await run(
      pipe(
        rx.merge(first.queue.source({ until: 'empty' }), second.queue.source({ until: 'empty' })),
        filter(() => wait(900).then(() => true), { otherwise: 'ack' }),
        rx.concatMap(handle(() => {})),
        rx.bufferTime(100),
      ),
    )
    expect([acked, first.seen.warnings, second.seen.warnings]).toEqual([2, [], []])
  }))

it('a message that waits for a lane behind rx.merge goes back at once when the flow is left', () =>
  marbles(async (helpers) => {
    const [first, second] = [await numbers(helpers, 1), await numbers(helpers, 1)]
    const both = rx.merge(first.queue.source(), second.queue.source())
    const { acked, released } = await run(
      pipe(
        both,
        mergeMap(() => wait(10), 1),
        rx.takeUntil(rx.timer(5)),
      ),
    )
    expect([acked + released, helpers.scheduler.now()]).toEqual([2, 10])
  }))
