/** Measures the server's time to return an expired claim, when few and when many leases end at once. */
import { Queue } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { fill, type Payload } from '../messages.js'
import type { Sample, Scenario } from '../scenario.js'
import { scaled } from '../trial.js'
import { type Server, timedWith } from './server.js'

const HOUR_MS = 3_600_000
/** The most messages of one sweep. */
const SWEEP_LIMIT = 256

export function sweepScenario(server: Server): Scenario {
  return {
    title: 'sweep: expired claims return to their queue',
    baseline: '2500 claims',
    contenders: [2_500, 50_000].map((count) => ({ name: `${count} claims`, run: () => sweep(server, scaled(count)) })),
  }
}

async function sweep(server: Server, count: number): Promise<Sample> {
  await server.clear()
  const backend = redisBackend({ ...server.address })
  const queue = new Queue<Payload>('swept', { backend })
  await fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))))
  // Only a crash leaves claims behind, so the bench calls the driver itself.
  const driver = backend.open(queue.name, { close: async () => {} })
  for (let [left, seq] = [count, 1]; left > 0; seq += 1) {
    const token = { session: 'crashed', seq, floor: seq }
    left -= (await driver.claim({ token, max: 1_000, leaseMs: HOUR_MS, take: false, consumer: 'crashed' })).claims
      .length
  }
  // The score of a claim is the end of its lease.
  const claimed = `millrace:{${queue.name}}:claimed`
  await server.admin.call('ZUNIONSTORE', claimed, 1, claimed, 'WEIGHTS', 0)
  const sample = await timedWith(server, count, async () => {
    for (let left = count; left > 0; left -= SWEEP_LIMIT) await driver.sweep(SWEEP_LIMIT)
  })
  await backend.close()
  return sample
}
