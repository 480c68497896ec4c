import assert from 'node:assert/strict'
import { type Concern, scenario, steadyScenario, waitingScenario } from '../kit.ts'
import { filled, firstOf, nextNow, recorded } from '../steps.ts'
import { all, until } from '../wait.ts'

/** A consumer can extend a live lease, and report its progress with it. */
export const leaseLimits: Concern = {
  name: 'limits of a lease',
  scenarios: [
    scenario('extend() extends the lease from now, and the delivery shows its end', async (bench) => {
      const delivery = await nextNow(await filled(bench, 1))
      const before = delivery.leaseExpiresAt
      assert.equal(await delivery.extend(600_000), 'extended')
      assert.ok(delivery.leaseExpiresAt >= before + 500_000, `${delivery.leaseExpiresAt - before} ms more`)
      assert.equal(await delivery.ack(), 'settled')
    }),

    steadyScenario('later renewals do not shorten an extended lease', async (bench) => {
      const leaseMs = bench.shortLeaseMs
      const delivery = await nextNow(await filled(bench, 1, { leaseMs }))
      assert.equal(await delivery.extend(10 * leaseMs), 'extended')
      const expiresAt = delivery.leaseExpiresAt
      await bench.throughout(
        1.5 * leaseMs,
        () => delivery.leaseExpiresAt >= expiresAt,
        'the lease is as long as granted',
      )

      assert.equal(delivery.signal.aborted, false)
      assert.equal(await delivery.ack(), 'settled')
    }),

    scenario('the lease of a settled or purged message cannot be extended', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'settled' }, { payload: 'purged' }])
      const settled = await nextNow(queue)
      await settled.ack()
      assert.equal(await settled.extend(1_000), 'stale')
      const purged = await nextNow(queue)
      await queue.purge({ state: 'claimed' })
      assert.equal(await purged.extend(1_000), 'stale')
    }),

    waitingScenario(
      'a listing in another process shows progress within a second, and events at once',
      async (bench) => {
        const queue = bench.queue()
        const peer = await bench.peer(queue)
        await queue.enqueue('a')
        const source = queue.source()
        const events = recorded(source)
        const delivery = await firstOf(source)
        delivery.progress({ done: 1, of: 3 })
        delivery.progress({ done: 2, of: 3 })
        const isShown = async () => {
          const [shown] = await all(peer.peek({ state: 'claimed' }))
          return JSON.stringify(shown?.progress) === '{"done":2,"of":3}'
        }
        await bench.within(1_000, 'the progress', until('it is shown', isShown))
        const reported = events.flatMap((event) => (event.type === 'progress' ? [event.value] : []))
        assert.deepEqual(reported, [
          { done: 1, of: 3 },
          { done: 2, of: 3 },
        ])
        await delivery.ack()
      },
    ),
  ],
}
