/**
 * Which ends of a delivery count an attempt, and which do not.
 */

import assert from 'node:assert/strict'
import { type Failure, filter, mergeMap, pipe, retryLater, run } from '../../src/index.ts'
import { type Concern, scenario } from '../kit.ts'
import { assertDepth, filled } from '../steps.ts'
import { range, soon } from '../wait.ts'

/** Results of handlers that cannot be stored. */
const UNSTORABLE: readonly (readonly [name: string, result: () => unknown])[] = [
  ['a date', () => ({ at: new Date() })],
  ['a big integer', () => ({ at: 1n })],
  [
    'a circle',
    () => {
      const result: Record<string, unknown> = {}
      result['at'] = result
      return result
    },
  ],
  [
    'a getter that throws',
    () => ({
      get at(): never {
        throw new Error('at: no')
      },
    }),
  ],
]

/** A message that a consumer requeues on purpose has not failed, nor has one whose result cannot be stored. */
export const whatCountsAsAFailure: Concern = {
  name: 'what counts as a failure',
  scenarios: [
    scenario('a message that a filter requeues for another consumer keeps its attempt', async (bench) => {
      const queue = await filled(bench, 20, { maxDeliveries: 1 })
      const attempts: number[] = []
      const consumers = [0, 1].map((kind) =>
        run(
          pipe(
            queue.source({ until: 'idle' }),
            // Chance decides which consumer gets a message. Without the last clause, the wrong one may get it for ever.
            filter(({ payload, deliveryCount }) => payload % 2 === kind || deliveryCount > 3, { otherwise: 'requeue' }),
            mergeMap(({ attempt }) => void attempts.push(attempt), 2),
          ),
        ),
      )
      await soon('both end', Promise.all(consumers))
      assert.deepEqual(
        attempts,
        range(20).map(() => 1),
      )
      await assertDepth(queue, { dead: 0, ackedTotal: 20 })
    }),

    ...UNSTORABLE.map(([name, result]) =>
      scenario(`a handler does not run again because its result cannot be stored (${name})`, async (bench) => {
        const queue = bench.queue()
        await queue.enqueue('a', { id: 'a' })
        const failures: Failure[] = []
        let runs = 0
        const handler = () => {
          runs += 1
          return result()
        }
        const flow = pipe(
          queue.source({ until: 'idle' }),
          retryLater(() => 0),
          mergeMap(handler, 1, { storeResult: true }),
        )
        const { acked } = await soon('it ends', run(flow, { onFailure: (failure) => failures.push(failure) }))
        assert.deepEqual([runs, acked], [1, 1])
        const outcome: { readonly state: string; readonly resultError?: unknown } = await queue.outcome('a')
        assert.equal(outcome.state, 'done')
        assert.match(outcome.resultError as string, /\w/)
        assert.deepEqual(
          failures.map(({ id, attempt, next: then }) => [id, attempt, then]),
          [['a', 1, 'none']],
        )
      }),
    ),
  ],
}
