/** How soon a waiting consumer gets a message again after a failure. These times are those of gRPC and of etcd. */
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { type EtcdCluster, startEtcdCluster } from '../../../test/support/servers/etcd-cluster.js'
import type { EtcdServer } from '../../../test/support/servers/etcd-server.js'
import { startRelay } from '../../../test/support/servers/relay.js'
import type { Contender, Sample, Scenario } from '../scenario.js'

export function recoveryScenario(): Scenario {
  const killed = leaderThat('is killed', (leader) => leader.kill())
  return {
    title: 'recovery: the next message after a failure, on a cluster of three in memory',
    baseline: killed.name,
    isCold: true,
    contenders: [
      killed,
      leaderThat('freezes', (leader) => leader.freeze()),
      leaderThat('is cut off', (leader, cluster) => cluster.cutOff(leader)),
      { name: 'the connection of the consumer is half-open', run: () => onCluster(afterHalfOpen) },
    ],
  }
}

function leaderThat(fails: string, disturb: (leader: EtcdServer, cluster: EtcdCluster) => unknown): Contender {
  const play = (cluster: EtcdCluster): Promise<Sample> => {
    const backend = etcdBackend({ hosts: cluster.hosts })
    return nextMessage(backend, backend, async () => disturb(await cluster.leader(), cluster))
  }
  return { name: `the leader ${fails}`, run: () => onCluster(play) }
}

async function afterHalfOpen(cluster: EtcdCluster): Promise<Sample> {
  const relay = await startRelay((await cluster.leader()).port)
  const relayed = etcdBackend({ hosts: `http://127.0.0.1:${relay.port}` })
  return nextMessage(etcdBackend({ hosts: cluster.hosts }), relayed, () => relay.deafen()).finally(relay.stop)
}

async function onCluster(play: (cluster: EtcdCluster) => Promise<Sample>): Promise<Sample> {
  const cluster = await startEtcdCluster()
  return play(cluster).finally(cluster.stop)
}

async function nextMessage(ofProducer: Backend, ofConsumer: Backend, disturb: () => unknown): Promise<Sample> {
  const producer = new Queue<string>('bench', { backend: ofProducer })
  const consumer = new Queue<string>('bench', { backend: ofConsumer, onWarning: () => {} })
  await Promise.all([consumer.take(), producer.enqueue('first')])
  const receiving = consumer.receive()
  await consumer.size()
  await disturb()
  const began = performance.now()
  await Promise.all([producer.enqueue('next'), receiving])
  const tookMs = performance.now() - began
  await Promise.all([producer.close(), consumer.close({ graceMs: 0 })])
  return { amounts: { 'ms until the delivery': tookMs } }
}
