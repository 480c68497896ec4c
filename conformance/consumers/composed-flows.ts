/**
 * Flows that are put together from several queues.
 */

import assert from 'node:assert/strict'
import { merge } from 'rxjs'
import { type Delivery, drain, mergeMap, merge as mergeQueues, pipe, type Queue, run } from '../../src/index.ts'
import { memoryBackend } from '../../src/sources/memory/index.ts'
import { type Concern, scenario } from '../kit.ts'
import { assertDepth, filled, gate } from '../steps.ts'
import { roundTrips, soon, until } from '../wait.ts'

/** A flow of several sources claims, stops and ends like a flow of one source. */
export const composedFlows: Concern = {
  name: 'composed flows',
  scenarios: [
    scenario('a drain of two queues that feed each other ends when both are empty', async (bench) => {
      const [queue, other] = [await filled(bench, 3), bench.queue<number>()]
      const passOn =
        (to: Queue<number>) =>
        async ({ payload }: Delivery<number>) => {
          if (payload < 9) await to.enqueue(payload + 3)
        }
      const flow = merge(
        pipe(queue.source(), mergeMap(passOn(other), 2)),
        pipe(other.source(), mergeMap(passOn(queue), 2)),
      )
      const { acked } = await soon('it ends', drain(flow))
      assert.equal(acked, 12)
      await assertDepth(queue, { ready: 0, claimed: 0 })
      await assertDepth(other, { ready: 0, claimed: 0, ackedTotal: 6 })
    }),

    scenario('a merge with a queue of another backend claims as many messages as it has lanes', async (bench) => {
      const [queue, other] = [await filled(bench, 20), await filled(bench, 20, { backend: memoryBackend() })]
      const go = gate()
      let begun = 0
      const handler = async () => {
        begun += 1
        await go.opened
      }
      const flow = pipe(mergeQueues([[queue.source()], [other.source()]]), mergeMap(handler, 4))
      const stop = new AbortController()
      const running = run(flow, { signal: stop.signal, graceMs: 20 })
      await until('all lanes are busy', () => begun === 4)
      await roundTrips(queue)
      assert.equal((await queue.stats()).claimed + (await other.stats()).claimed, 4)
      stop.abort()
      assert.equal((await soon('it ends', running)).released, 4)
      for (const each of [queue, other]) await assertDepth(each, { ready: 20, delayed: 0, claimed: 0, dead: 0 })
      go.open()
      assert.equal((await soon('both are drained', drain(flow))).acked, 40)
    }),
  ],
}
