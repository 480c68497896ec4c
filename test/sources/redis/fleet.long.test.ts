import { Cluster } from 'ioredis'
import { afterAll, describe, it } from 'vitest'
import { pause } from '../../support/real-time.ts'
import { startCluster } from '../../support/servers/redis-cluster.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { Fleet, fleetCases } from '../../support/sources/redis/fleet.ts'
import { backendOn, Client, freshServer } from '../../support/sources/redis/harness.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'
import { until } from '../../support/wait.ts'

ignoreStalls()

const [cluster, sentinel] = await Promise.all([startCluster(), startSentinel()])
const client = new Cluster([...cluster.nodes])
afterAll(() => Promise.all([client.disconnect(), cluster.stop(), sentinel.stop()]))

describe('a cluster', () => fleetCases(client, (key) => cluster.nodeOf(key)))
describe('a master behind Sentinel', () => fleetCases(sentinel.options, async () => sentinel.master))

const [WORKERS, MESSAGES] = [30, 10]

it('wakes few of thirty workers for an enqueue, the end of a delay, and the end of a lease', async () => {
  const server = await freshServer()
  const fleet = new Fleet(server.url, async () => server)
  const holder = new Client(backendOn(server.url), fleet.producer.name)
  await fleet.producer.enqueueAll(Array.from({ length: 500 }, () => ({ payload: 'held' })))
  const held = [...(await holder.claim(500, { leaseMs: 3_600_000 }))]
  await fleet.addWorkers(WORKERS)
  const causes: Record<string, () => Promise<unknown>> = {
    enqueue: () => fleet.producer.enqueue('a'),
    delay: () => fleet.producer.enqueue('a', { delayMs: 20 }),
    lease: () => holder.driver.renew([{ ...held.pop(), leaseMs: 20 }]),
  }
  for (const [name, cause] of Object.entries(causes)) {
    // A worker that is late rightly makes the server wake all. So the test counts the messages that have woken few.
    let cheap = 0
    await until(`${MESSAGES} messages have woken few workers: ${name}`, async () => {
      fleet.claims = 0
      await Promise.all([fleet.untilHandled(fleet.handled.length + 1), cause(), pause(50)])
      if (fleet.claims < WORKERS / 3) cheap += 1
      return cheap === MESSAGES
    })
  }
})
