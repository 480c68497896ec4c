import assert from 'node:assert/strict'
import type { Delivery } from '../../../contract/delivery.js'
import { LeaseLostError } from '../../../contract/errors.js'
import type { QueueSource } from '../../../contract/source.js'
import { type Bench, type Concern, scenario, waitingScenario } from '../kit.js'
import { assertDepth, nextNow, receive, recorded, stopwatch, throughout } from '../steps.js'
import { all, EARLY_MS, SLACK_MS, shortLeaseMs, soon, until } from '../wait.js'

/** A lease ends when its consumer cannot renew it, and after `maxLeaseMs`. */
export const leaseLimits: Concern = {
  name: 'limits of a lease',
  scenarios: [
    scenario('after the event loop was blocked for longer than the lease, the claim is lost at once', async (bench) => {
      const { queue, delivery, leaseMs } = await claimed(bench, 500)
      block(2 * leaseMs)
      assert.equal(delivery.signal.aborted, true)
      assert.ok(delivery.signal.reason instanceof LeaseLostError)
      assert.equal(delivery.settled, true)
      assert.equal(await delivery.ack(), 'stale')
      // The lease of a peer is long, so a busy machine cannot end it too.
      assert.equal((await receive(await bench.peer(queue))).attempt, 2)
    }),

    scenario('a store that compares the fence refuses the late effect of a blocked handler', async (bench) => {
      const leaseMs = shortLeaseMs(bench, 100)
      const queue = bench.queue({ leaseMs })
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      const effects: string[] = []
      let highest = 0
      const write = ({ fence, attempt }: Delivery<string>) => {
        if (fence < highest) return
        highest = fence
        effects.push(`by attempt ${attempt}`)
      }
      const blocked = await nextNow(queue)
      block(2 * leaseMs)
      const again = await receive(peer)
      write(again)
      write(blocked)
      assert.equal(await again.ack(), 'settled')
      assert.equal(await blocked.ack(), 'stale')
      assert.deepEqual(effects, ['by attempt 2'])
      await assertDepth(peer, { ackedTotal: 1, ready: 0, claimed: 0 })
    }),

    waitingScenario('a handler that never ends keeps its message for maxLeaseMs, and no longer', async (bench) => {
      const leaseMs = shortLeaseMs(bench, 300)
      const maxLeaseMs = 2 * leaseMs
      const queue = bench.queue({ leaseMs })
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      const source = queue.source({ maxLeaseMs })
      const events = recorded(source)
      const clock = stopwatch()
      const first = await firstOf(source)
      const second = await soon('the message moves on', receive(peer))
      assert.ok(clock() >= maxLeaseMs - EARLY_MS, `it moved on after ${clock()} ms of ${maxLeaseMs}`)
      assert.ok(clock() <= maxLeaseMs + leaseMs + SLACK_MS, `it moved on after ${clock()} ms of ${maxLeaseMs}`)
      assert.deepEqual([second.attempt, second.deliveryCount], [2, 2])
      assert.ok(first.signal.aborted, 'the signal aborts')
      assert.ok(first.signal.reason instanceof LeaseLostError)
      assert.equal(first.signal.reason.why, 'capped')
      assert.equal(events.filter(({ type }) => type === 'stuck').length, 1)
      assert.equal(await first.ack(), 'stale')
      assert.equal(await second.ack(), 'settled')
    }),

    scenario('extend() extends the lease from now, and the delivery shows its end', async (bench) => {
      const { delivery } = await claimed(bench, 500)
      const before = delivery.leaseExpiresAt
      assert.equal(await delivery.extend(60_000), 'extended')
      assert.ok(delivery.leaseExpiresAt >= before + 50_000, `${delivery.leaseExpiresAt - before} ms more`)
      assert.equal(await delivery.ack(), 'settled')
    }),

    scenario('later renewals do not shorten an extended lease', async (bench) => {
      const { delivery, leaseMs } = await claimed(bench, 200)
      assert.equal(await delivery.extend(10 * leaseMs), 'extended')
      const expiresAt = delivery.leaseExpiresAt
      await throughout(1.5 * leaseMs, () => delivery.leaseExpiresAt >= expiresAt, 'the lease is as long as granted')
      // An extension is for work that blocks the event loop for longer than a lease.
      block(2 * leaseMs)
      assert.equal(delivery.signal.aborted, false)
      assert.equal(await delivery.ack(), 'settled')
    }),

    scenario('the lease of a settled, lost or purged message cannot be extended', async (bench) => {
      const queue = bench.queue()
      await queue.enqueueAll([{ payload: 'settled' }, { payload: 'purged' }])
      const settled = await nextNow(queue)
      await settled.ack()
      assert.equal(await settled.extend(1_000), 'stale')
      const purged = await nextNow(queue)
      await queue.purge({ state: 'claimed' })
      assert.equal(await purged.extend(1_000), 'stale')
      const { delivery, leaseMs } = await claimed(bench, 100)
      block(1.5 * leaseMs)
      assert.equal(await delivery.extend(1_000), 'stale')
    }),

    scenario('a listing in another process shows progress within a second, and events at once', async (bench) => {
      const queue = bench.queue()
      const peer = await bench.peer(queue)
      await queue.enqueue('a')
      const source = queue.source()
      const events = recorded(source)
      const delivery = await firstOf(source)
      delivery.progress({ done: 1, of: 3 })
      delivery.progress({ done: 2, of: 3 })
      await until(
        'it is shown',
        async () => {
          const [shown] = await all(peer.peek({ state: 'claimed' }))
          return JSON.stringify(shown?.progress) === '{"done":2,"of":3}'
        },
        SLACK_MS,
      )
      const reported = events.flatMap((event) => (event.type === 'progress' ? [event.value] : []))
      assert.deepEqual(reported, [
        { done: 1, of: 3 },
        { done: 2, of: 3 },
      ])
      await delivery.ack()
    }),
  ],
}

/** Blocks the event loop. */
export function block(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
}

export async function claimed(bench: Bench, lease: number) {
  const leaseMs = shortLeaseMs(bench, lease)
  const queue = bench.queue({ leaseMs })
  await queue.enqueue('a')
  return { queue, leaseMs, delivery: await nextNow(queue) }
}

/** Returns the first delivery of a source, and requests no other. */
export async function firstOf<T>(source: QueueSource<T>): Promise<Delivery<T>> {
  const { value } = await soon('a delivery', source[Symbol.asyncIterator]().next())
  assert.ok(value)
  return value
}
