/**
 * Leases of different lengths in one process.
 */
import assert from 'node:assert/strict'
import { type Delivery, LeaseLostError, type Queue, type QueueSource, type SourceOptions } from '../../../index.js'
import { type Bench, type Concern, waitingScenario } from '../kit.js'
import { assertDepth, filled, nextNow } from '../steps.js'
import { pass, shortLeaseMs, soon, until } from '../wait.js'

/** Each lease is renewed in time, and each ends in time, whatever the other leases are. */
export const leasesSideBySide: Concern = {
  name: 'leases side by side',
  scenarios: [
    waitingScenario('a lease that was extended by a minute delays no renewal of later claims', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 3)
      const next = taker(queue.source())
      const extended = await next()
      assert.equal(await extended.extend(60_000), 'extended')
      // The extended lease needs no renewal for a long time, but the next claims do.
      await pass(leaseMs / 2)
      await staysClaimed(queue, leaseMs, [extended, await next(), await next()])
    }),

    waitingScenario('an extension by a minute delays no renewal of earlier claims', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 3)
      const next = taker(queue.source())
      const held = [await next(), await next(), await next()]
      assert.equal(await held[1]?.extend(60_000), 'extended')
      await staysClaimed(queue, leaseMs, held)
    }),

    waitingScenario('an extension that is shorter than the lease loses no message', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 1, 30_000)
      const delivery = await nextNow(queue)
      assert.equal(await delivery.extend(leaseMs), 'extended')
      await staysClaimed(queue, leaseMs, [delivery])
    }),

    waitingScenario('a source with short leases renews them in time beside a source with long ones', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 2, 60_000)
      const sources = [queue.source(), queue.source({ leaseMs })]
      const held: Delivery<number>[] = []
      for (const source of sources) held.push(await taker(source)())
      await staysClaimed(queue, leaseMs, held)
    }),

    waitingScenario('progress() after maxLeaseMs renews a claim that is still live', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 1)
      const { delivery, stuck } = await heldUpTo(queue, { maxLeaseMs: leaseMs / 2 })
      await until('the cap is reached', () => stuck() === 1)
      const { leaseExpiresAt } = delivery
      delivery.progress()
      await until('the lease is renewed', () => delivery.leaseExpiresAt > leaseExpiresAt || delivery.signal.aborted)
      assert.equal(delivery.signal.aborted, false)
      assert.equal(await delivery.ack(), 'settled')
    }),

    waitingScenario('progress() after maxLeaseMs starts it anew, once', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 1)
      const { delivery, stuck } = await heldUpTo(queue, { maxLeaseMs: leaseMs / 2 })
      await until('the cap is reached', () => stuck() === 1)
      delivery.progress()
      await until('the cap is reached again', () => stuck() === 2)
      await until('the claim is lost', () => delivery.signal.aborted)
      assert.ok(delivery.signal.reason instanceof LeaseLostError)
      assert.equal(await delivery.ack(), 'stale')
    }),
  ],
}

/** Makes a queue with `count` messages. Its leases are short unless the test gives others. */
export async function leased(bench: Bench, count: number, ownLeaseMs?: number) {
  const leaseMs = shortLeaseMs(bench, 500)
  return { queue: await filled(bench, count, { leaseMs: ownLeaseMs ?? leaseMs }), leaseMs }
}

async function staysClaimed(
  queue: Queue<number>,
  leaseMs: number,
  deliveries: readonly Delivery<number>[],
): Promise<void> {
  await pass(1.5 * leaseMs)
  for (const delivery of deliveries) assert.equal(await delivery.ack(), 'settled', `message ${delivery.payload}`)
  await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: deliveries.length })
}

/** Returns a delivery, and the number of `stuck` events of its source. */
async function heldUpTo(queue: Queue<number>, options: SourceOptions) {
  const source = queue.source(options)
  let stuck = 0
  source.events.subscribe(({ type }) => {
    if (type === 'stuck') stuck += 1
  })
  return { delivery: await taker(source)(), stuck: () => stuck }
}

/** Returns one delivery after the other from one iterator of the source. */
function taker(source: QueueSource<number>): () => Promise<Delivery<number>> {
  const iterator = source[Symbol.asyncIterator]()
  return async () => {
    const { value } = await soon('a delivery', iterator.next())
    assert.ok(value)
    return value
  }
}
