/**
 * Which ends of a delivery count an attempt, and which do not.
 */
import assert from 'node:assert/strict'
import { deadLetter, type Failure, filter, mergeMap, pipe, retryLater, run } from '../../../index.js'
import { type Concern, scenario } from '../kit.js'
import { assertDepth, filled, nextNow, receive, stopwatch } from '../steps.js'
import { range, soon } from '../wait.js'

/** The ways to leave a loop without settling its delivery. */
const EXITS: readonly (readonly [name: string, leave: (source: AsyncIterable<unknown>) => Promise<void>])[] = [
  [
    'break',
    async (source) => {
      for await (const _ of source) break
    },
  ],
  [
    'a throw',
    async (source) => {
      const failure = new Error('in the body')
      const loop = async () => {
        for await (const _ of source) throw failure
      }
      await assert.rejects(loop, (error) => error === failure)
    },
  ],
]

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

/** A delivery that its loop leaves unsettled has failed. A message that a consumer requeues on purpose has not. */
export const whatCountsAsAFailure: Concern = {
  name: 'what counts as a failure',
  scenarios: [
    scenario('a loop that throws and restarts for a second loses no message', async (bench) => {
      const queue = await filled(bench, 50)
      const failure = new Error('the database is away')
      const clock = stopwatch()
      const loop = async () => {
        for await (const delivery of queue.source({ until: 'idle' })) {
          if (clock() < 1_000) throw failure
          await delivery.ack()
        }
        return true
      }
      const again = (error: unknown) => {
        if (error !== failure) throw error
        return false
      }
      let handled = false
      while (!handled) handled = await soon('the loop ends', loop().catch(again))
      await assertDepth(queue, { ready: 0, delayed: 0, dead: 0, ackedTotal: 50 })
    }),

    ...EXITS.flatMap(([name, leave]) => [
      scenario(`a delivery that ${name} leaves unsettled comes back later, as another attempt`, async (bench) => {
        const queue = await filled(bench, 1)
        await leave(queue.source())
        await assertDepth(queue, { ready: 0, delayed: 1, claimed: 0 })
        assert.equal((await receive(queue)).attempt, 2)
      }),

      scenario(`a delivery that ${name} leaves unsettled follows the failure policies`, async (bench) => {
        const [queue, other] = [await filled(bench, 1), await filled(bench, 1)]
        await leave(pipe(queue.source(), deadLetter({ when: () => true })))
        await assertDepth(queue, { ready: 0, delayed: 0, dead: 1 })
        await leave(
          pipe(
            other.source(),
            retryLater(() => 0),
          ),
        )
        assert.equal((await nextNow(other)).attempt, 2)
      }),

      scenario(`a delivery that ${name} leaves unsettled after a cancel has not failed`, async (bench) => {
        const queue = await filled(bench, 1)
        const stop = new AbortController()
        const source = queue.source({ signal: stop.signal })
        const cancelled = async function* () {
          for await (const delivery of source) {
            stop.abort()
            yield delivery
          }
        }
        await leave(cancelled())
        await soon('all is back', source.stop())
        assert.equal((await nextNow(queue)).attempt, 1)
      }),
    ]),

    scenario('a delivery that is unsettled at the end of its scope has failed, and comes back later', async (bench) => {
      const queue = await filled(bench, 1)
      await (await nextNow(queue))[Symbol.asyncDispose]()
      await assertDepth(queue, { ready: 0, delayed: 1, claimed: 0 })
      assert.equal((await receive(queue)).attempt, 2)
    }),

    scenario('a message that a filter requeues for another consumer keeps its attempt', async (bench) => {
      const queue = await filled(bench, 20, { maxDeliveries: 1 })
      const attempts: number[] = []
      const consumers = [0, 1].map((kind) =>
        run(
          pipe(
            queue.source({ until: 'idle' }),
            filter(({ payload }) => payload % 2 === kind, { otherwise: 'requeue' }),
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
