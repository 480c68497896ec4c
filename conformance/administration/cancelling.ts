import assert from 'node:assert/strict'
import { type Bench, type Concern, having, havingVerb, scenario } from '../kit.ts'
import { aborted, assertDepths, nextNow } from '../steps.ts'

const HOUR_MS = 3_600_000
const WAITING = { expect: { state: 'delayed' } } as const

export const cancellingWithExpect: Concern = {
  name: 'cancelling with expect',
  needs: havingVerb('cancelIfUnchanged'),
  scenarios: [
    scenario('a cancel that expects a delay takes a delayed message, and a ready one', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([0, HOUR_MS].map((delayMs) => ({ id: `${delayMs}`, payload: 'a', delayMs })))
      for (const id of ['0', `${HOUR_MS}`]) {
        assert.equal(await queue.cancel(id, { expect: { state: 'claimed' } }), 'changed')
        assert.equal(await queue.cancel(id, WAITING), 'cancelled')
        assert.equal(await queue.cancel(id, WAITING), 'finished')
      }
      assert.equal(await queue.cancel('other', WAITING), 'unknown')
    }),

    scenario('a cancel that expects a delay spares a running job, which keeps its retry', async (bench) => {
      const { queue, delivery } = await withClaim(bench)
      assert.equal(await queue.cancel('a', WAITING), 'changed')
      await delivery.requeue({ delayMs: HOUR_MS })
      await assertDepths(queue, { delayed: 1 })
    }),

    scenario(
      'a cancel that expects a delay takes the follow-up of a running job',
      async (bench) => {
        const { queue, delivery } = await withClaim(bench)
        await queue.enqueue('newer', { id: 'a', ifExists: 'again' })
        assert.equal(await queue.cancel('a', WAITING), 'cancelled')
        await delivery.release()
        assert.equal(await queue.take(), 'first')
        await assertDepths(queue, {})
      },
      having('followUps'),
    ),

    scenario('a cancel that expects a claim takes only the claim of that instant', async (bench) => {
      const { queue, delivery } = await withClaim(bench)
      const { claimedAt: at } = (await queue.explain('a')) as { claimedAt: number }
      assert.equal(await queue.cancel('a', { expect: { state: 'claimed', at: at - 1 } }), 'changed')
      assert.equal(await queue.cancel('a', { expect: { state: 'claimed', at } }), 'cancelling')
      await aborted(delivery.signal)
    }),

    scenario('a cancel that expects a due time leaves a message alone that has another, or none', async (bench) => {
      const queue = bench.queue()
      await queue.enqueue('a', { id: 'a', delayMs: HOUR_MS })
      await queue.enqueue('ready', { id: 'ready' })
      const { dueAt: at } = (await queue.explain('a')) as { dueAt: number }
      assert.equal(await queue.cancel('ready', { expect: { state: 'delayed', at } }), 'changed')
      assert.equal(await queue.cancel('a', { expect: { state: 'delayed', at: at - 1 } }), 'changed')
      assert.equal(await queue.cancel('a', { expect: { state: 'delayed', at } }), 'cancelled')
    }),
  ],
}

async function withClaim(bench: Bench) {
  const queue = bench.queue({ leaseMs: HOUR_MS })
  await queue.enqueue('first', { id: 'a' })
  return { queue, delivery: await nextNow(queue) }
}
