/** How soon the work goes on after a failure. These times are those of gRPC and of etcd, which no hand clock can move. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectStats } from '../../support/queues.js'
import { timed } from '../../support/real-time.js'
import { type EtcdCluster, startEtcdCluster } from '../../support/servers/etcd-cluster.js'
import { type EtcdServer, startEtcd } from '../../support/servers/etcd-server.js'
import { startRelay } from '../../support/servers/relay.js'
import { followed, untilAcked } from '../../support/traffic.js'
import { until } from '../../support/wait.js'
import { Rig, unpolled, urlOf } from './rig.js'

const rig = new Rig(onTestFinished)

describe('a cluster of three members', () => {
  it.each<[string, (leader: EtcdServer, cluster: EtcdCluster) => unknown]>([
    ['is killed', (leader) => leader.kill()],
    ['freezes', (leader) => leader.freeze()],
    ['is cut off', (leader, cluster) => cluster.cutOff(leader)],
  ])('delivers again within five seconds when its leader %s', async (_, disturb) => {
    const cluster = await rig.use(startEtcdCluster())
    const queue = rig.queue(rig.backend(cluster.hosts))
    const waiting = followed(queue)
    await queue.enqueue('a')
    await untilAcked(queue, 1)
    await disturb(await cluster.leader(), cluster)
    const tookMs = await timed(() =>
      queue.enqueue('b').then(() => until('it has come', () => waiting.seen.length === 2)),
    )
    expect(tookMs).toBeLessThan(5_000)
  })
})

describe('a half-open connection', () => {
  it('is found and replaced within seconds, while a consumer only waits', async () => {
    const server = await rig.use(startEtcd())
    const relay = await rig.use(startRelay(server.port))
    const queue = rig.queue(unpolled(rig.backend(urlOf(relay))), { leaseMs: 120_000 })
    const producer = rig.queue(rig.backend(server.url), {}, queue.name)
    const waiting = followed(queue)
    await producer.enqueue('a', { id: 'a' })
    // Only the watch is still open.
    await until('it is acked', () => waiting.events.some(({ type }) => type === 'settled'))
    await queue.stats()
    await queue.stats()
    const made = relay.made
    expect(relay.deafen()).toBeGreaterThan(0)
    const tookMs = await timed(() =>
      producer.enqueue('b').then(() => until('it has come', () => waiting.seen.length === 2)),
    )
    // The client notices a silent connection after 9 s.
    expect(tookMs).toBeLessThan(12_000)
    expect(relay.made).toBeGreaterThan(made)
    await waiting.stop()
    await expectStats(producer, { ackedTotal: 2, ready: 0, claimed: 0 })
  })
})
