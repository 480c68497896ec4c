/** The node must be back within the 5 s that an ack may take, and Redis itself waits 2 s before a restarted node takes writes. */
import { Cluster } from 'ioredis'
import type { Queue } from 'millrace'
import { afterAll, describe, expect, it } from 'vitest'
import { expectStats } from '../../support/queues.js'
import { startCluster } from '../../support/servers/redis-cluster.js'
import { until } from '../../support/wait.js'
import { consuming, producing, queuesOnAllNodes } from './at-work.system.js'
import { Rig } from './rig.js'

describe('a cluster', async () => {
  const cluster = await startCluster({ appendOnly: true, fullCoverage: false })
  afterAll(() => cluster.stop())

  it('goes on after one node was killed and has come back, and the queues of the other nodes never stop', async ({
    onTestFinished,
  }) => {
    const rig = new Rig(onTestFinished)
    const client = new Cluster([...cluster.nodes], { lazyConnect: true })
    const queues = await queuesOnAllNodes(cluster, rig, rig.backend(client))
    const consumers = queues.map(consuming)
    const producers = queues.map((queue, index) => producing(queue, `${index}-`))
    await until('all are at work', () => consumers.every(({ acked }) => acked.size > 20))
    const [victim] = cluster.servers
    await victim?.kill()
    const sizes = consumers.map(({ acked }) => acked.size)
    const goOn = () => consumers.slice(1).every(({ acked }, index) => acked.size > (sizes[index + 1] ?? 0) + 30)
    await until('the others go on meanwhile', goOn)
    await victim?.restart()
    await cluster.ready()
    const before = consumers[0]?.acked.size ?? 0
    await until('its queue goes on', () => (consumers[0]?.acked.size ?? 0) > before + 20)
    await Promise.all(producers.map((producer) => producer.end()))
    for (const [index, { confirmed }] of producers.entries()) {
      const { acked, effects, stop } = consumers[index] as ReturnType<typeof consuming>
      await until('all is handled', () => confirmed.every((id) => acked.has(id)))
      await stop()
      expect([index, effects.doubled]).toEqual([index, []])
      const { length } = confirmed
      await expectStats(queues[index] as Queue<string>, { ackedTotal: length, enqueuedTotal: length, claimed: 0 })
    }
  })
})
