/**
 * `toQueue` with a list of queues: each gets a copy.
 */

import assert from 'node:assert/strict'
import { toQueue } from '../../src/sinks/to-queue.ts'
import { type Concern, scenario } from '../kit.ts'
import { assertDepths, drainPayloads, filled } from '../steps.ts'
import { soon } from '../wait.ts'

export const fanOut: Concern = {
  name: 'moving messages to several queues',
  scenarios: [
    scenario('the ack and all copies are one step, also when its answer is lost', async (bench) => {
      const from = await filled(bench, 1)
      const targets = [bench.queue<number>(), bench.queue<number>()]
      const held = bench.backend.inject({ verb: 'settle', kind: 'hold-request' })
      const moved = toQueue(from.source({ until: 'empty' }), targets)
      await soon('the settlement', held.reached)
      for (const target of targets) await assertDepths(target, {})
      held.release()
      await moved
      await from.enqueue(1)
      bench.backend.inject({ verb: 'settle', kind: 'fail-reply' })
      await toQueue(from.source({ until: 'empty' }), targets)
      await assertDepths(from, { forwardedTotal: 2 })
      for (const target of targets) assert.deepEqual(await drainPayloads(target), [0, 1])
    }),

    ...[false, true].map((autoAck) =>
      scenario(`a full queue holds up no other (autoAck: ${autoAck})`, async (bench) => {
        const rejecting = bench.queue<number>({ limits: { maxLength: 1 } })
        const dropping = bench.queue<number>({ limits: { maxLength: 1, whenFull: 'dropOldest' } })
        const elsewhere = bench.queue<number>({ backend: await bench.client() })
        await toQueue((await filled(bench, 3)).source({ until: 'empty', autoAck }), [rejecting, dropping, elsewhere])
        await assertDepths(rejecting, { ready: 1, dead: 2 })
        assert.deepEqual(await drainPayloads(dropping), [2])
        assert.deepEqual(await drainPayloads(elsewhere), [0, 1, 2])
      }),
    ),
  ],
}
