/** How many messages a `prefetch` holds while its lanes change, and which values it cannot release. */
import { collect, mergeMap, run } from 'millrace'
import { marbles } from 'millrace/testing'
import * as rx from 'rxjs'
import { expect, it } from 'vitest'
import { numbers, stopAt, wait } from '../../support/pipelines.ts'
import { claimedAt, recorder, untilAborted } from '../../support/stages/calls.ts'

it.each([
  [1, 4, 2],
  [3, 6, 0],
  [4, 7, 0],
])(
  'when three lanes become %i, a step with a prefetch of 3 holds %i messages, and releases %i',
  (lanes, claims, released) =>
    marbles(async (helpers) => {
      const { queue } = await numbers(helpers, 9)
      const claimed = claimedAt(queue, 4, 6)
      const handler = mergeMap(untilAborted, helpers.cold('a----b', { a: 3, b: lanes }), { prefetch: 3 })
      const summary = await run(queue.source().pipe(handler), { signal: stopAt(9) })
      expect([await claimed, summary.released - claims]).toEqual([[6, claims], released])
    }),
)

it('the second claim fills the whole prefetch', () =>
  marbles(async (helpers) => {
    const { queue } = await numbers(helpers, 20, { latencies: { claim: { request: 5 } } })
    const claimed = claimedAt(queue, 6, 11)
    await run(queue.source().pipe(mergeMap(untilAborted, 1, { prefetch: 9 })), { signal: stopAt(12) })
    expect(await claimed).toEqual([1, 10])
  }))

it('values that are no deliveries outlast a pause, and the flow ends after the last call', () =>
  marbles(async ({ cold }) => {
    const lanes = cold('a-b 20ms a', { a: 2, b: 0 })
    const double = mergeMap((n: number) => wait(5 * n).then(() => 2 * n), lanes, { prefetch: 2 })
    expect(await collect(rx.of(1, 2, 3, 4).pipe(double))).toEqual([2, 4, 6, 8])
  }))

it('a message that was acked upstream outlasts a pause', () =>
  marbles(async ({ cold, testQueue }) => {
    const save = recorder()
    await run(
      testQueue('a|')
        .source({ autoAck: true })
        .pipe(rx.delay(5), mergeMap(save, cold('a-b------a', { a: 1, b: 0 }))),
    )
    expect(save.calls).toEqual(['a@9'])
  }))
