/**
 * Leases of different lengths in one process.
 */

import assert from 'node:assert/strict'
import type { Delivery, Queue, QueueSource } from '../../src/index.ts'
import { type Concern, steadyScenario, type WaitingBench } from '../kit.ts'
import { assertDepth, filled, nextNow } from '../steps.ts'
import { soon } from '../wait.ts'

/** Each lease is renewed in time, and each ends in time, whatever the other leases are. */
export const leasesSideBySide: Concern = {
  name: 'leases side by side',
  scenarios: [
    steadyScenario('a lease that was extended by a minute delays no renewal of later claims', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 3)
      const next = taker(queue.source())
      const extended = await next()
      assert.equal(await extended.extend(60_000), 'extended')
      // The extended lease needs no renewal for a long time, but the next claims do.
      await bench.pass(leaseMs / 2)
      await staysClaimed(bench, queue, leaseMs, [extended, await next(), await next()])
    }),

    steadyScenario('an extension by a minute delays no renewal of earlier claims', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 3)
      const next = taker(queue.source())
      const held = [await next(), await next(), await next()]
      assert.equal(await held[1]?.extend(60_000), 'extended')
      await staysClaimed(bench, queue, leaseMs, held)
    }),

    steadyScenario('an extension that is shorter than the lease loses no message', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 1, 30_000)
      const delivery = await nextNow(queue)
      assert.equal(await delivery.extend(leaseMs), 'extended')
      await staysClaimed(bench, queue, leaseMs, [delivery])
    }),

    steadyScenario('a source with short leases renews them in time beside a source with long ones', async (bench) => {
      const { queue, leaseMs } = await leased(bench, 2, 60_000)
      const sources = [queue.source(), queue.source({ leaseMs })]
      const held: Delivery<number>[] = []
      for (const source of sources) held.push(await taker(source)())
      await staysClaimed(bench, queue, leaseMs, held)
    }),
  ],
}

/** Makes a queue with `count` messages. Its leases are short unless the test gives others. */
export async function leased(bench: WaitingBench, count: number, ownLeaseMs?: number) {
  const leaseMs = bench.shortLeaseMs
  return { queue: await filled(bench, count, { leaseMs: ownLeaseMs ?? leaseMs }), leaseMs }
}

async function staysClaimed(
  bench: WaitingBench,
  queue: Queue<number>,
  leaseMs: number,
  deliveries: readonly Delivery<number>[],
): Promise<void> {
  await bench.pass(1.5 * leaseMs)
  for (const delivery of deliveries) assert.equal(await delivery.ack(), 'settled', `message ${delivery.payload}`)
  await assertDepth(queue, { ready: 0, claimed: 0, ackedTotal: deliveries.length })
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
