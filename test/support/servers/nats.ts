/** Starts NATS with JetStream on loopback: one server, or a cluster of three. */
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { NATS, pathOf } from '../../../scripts/programs.js'
import { type BrokerServer, start } from './brokers.ts'
import { reservePort } from './free-ports.ts'

export interface NatsCluster extends BrokerServer {
  /** The node at index 0 has the name `node-0`, and the `port` of the cluster. `restart` of the cluster takes the nodes in turn. */
  readonly nodes: readonly BrokerServer[]
}

/** `config` is the text of a configuration file. */
export async function startNats(config = ''): Promise<BrokerServer> {
  return startNode((await reservePort()).port, [], config)
}

/** The nodes elect a leader after this has fulfilled. They tell a client no other address, so a proxy sees all of its traffic. */
export async function startNatsCluster(): Promise<NatsCluster> {
  const { port } = await reservePort([1, 2, 3, 4, 5])
  const routes = [3, 4, 5].map((offset) => `nats://127.0.0.1:${port + offset}`)
  const cluster = ['--cluster_name', 'test', '--no_advertise', '--routes', routes.join()]
  const nodes = await Promise.all(
    routes.map((route, index) => startNode(port + index, ['-n', `node-${index}`, '--cluster', route, ...cluster])),
  )
  let restarts = 0
  return {
    port,
    nodes,
    restart: async () => nodes[restarts++ % nodes.length]?.restart(),
    stop: async () => void (await Promise.all(nodes.map((node) => node.stop()))),
  }
}

function startNode(port: number, flags: readonly string[], config = ''): Promise<BrokerServer> {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-nats-'))
  const file = join(folder, 'nats.conf')
  writeFileSync(file, `host: 127.0.0.1\n${config}`)
  const command = [pathOf(NATS), '-c', file, '-a', '127.0.0.1', '-p', `${port}`, '-js', '-sd', folder, ...flags]
  return start(port, folder, command, 'Server is ready')
}
