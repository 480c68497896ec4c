import { until } from '../wait.ts'
import { isReplica } from './redis-replica.ts'
import { type RedisServer, startRedis } from './redis-server.ts'

const HOST = '127.0.0.1'
const SLOTS = 16_384
/** A replica gives up a planned failover after 5 s. */
const FAILOVER_AGAIN_MS = 6_000

export interface RedisClusterOptions {
  /** Whether one dead master stops all keys, as is Redis' default, or only its own keys. */
  readonly fullCoverage?: boolean
  readonly appendOnly?: boolean
  /** More arguments for each server. */
  readonly args?: readonly string[]
}

/** Three masters without replicas. Each has a third of the slots. */
export interface RedisCluster {
  readonly servers: readonly RedisServer[]
  /** For ioredis: `new Cluster(cluster.nodes)`. */
  readonly nodes: readonly { readonly host: string; readonly port: number }[]
  /** Returns the server that holds a key. */
  nodeOf(key: string): Promise<RedisServer>
  /** Waits until every running node reports that the cluster is healthy. */
  ready(): Promise<void>
  stop(): Promise<void>
}

/** Starts a cluster of three masters. Fulfils when each of them knows all slots and answers commands. */
export async function startCluster(options: RedisClusterOptions = {}): Promise<RedisCluster> {
  const { fullCoverage = true, appendOnly = false } = options
  const args = [
    ...['--cluster-require-full-coverage', fullCoverage ? 'yes' : 'no'],
    // The nodes must not take each other for dead after a stall of the machine.
    ...['--cluster-node-timeout', '20000'],
    ...(options.args ?? []),
  ]
  const servers = await Promise.all([0, 1, 2].map(() => startRedis({ cluster: true, appendOnly, args })))
  const ready = () => until('every node knows all slots', () => allWell(servers))
  const stop = async () => {
    await Promise.all(servers.map((server) => server.stop()))
  }
  try {
    await form(servers)
    await ready()
  } catch (error) {
    await stop()
    throw error
  }
  return {
    servers,
    nodes: servers.map(({ port }) => ({ host: HOST, port })),
    nodeOf: (key) => ownerOf(key, servers),
    ready,
    stop,
  }
}

/** Makes a master and its replica swap their roles. `nodes` are all nodes of the cluster. */
export async function swapRoles(
  master: RedisServer,
  replica: RedisServer,
  nodes: readonly RedisServer[],
): Promise<void> {
  await until('the replica is in touch', () => isReplica(replica))
  // A master votes only for a replica that it knows.
  const role = new RegExp(`slave\\S* ${await master.command('CLUSTER', 'MYID')}`)
  for (const node of nodes)
    await until('each node knows the replica', async () => role.test(String(await node.command('CLUSTER', 'NODES'))))
  let askedAt = 0
  await until('the old master is a replica', async () => {
    // A second command would void an election that runs, and the master would pause its clients again.
    if (Date.now() - askedAt > FAILOVER_AGAIN_MS) {
      askedAt = Date.now()
      await replica.command('CLUSTER', 'FAILOVER').catch(() => {})
    }
    return isReplica(master)
  })
}

/** The first slot of each node, and behind the last one the end. */
function boundsOf(count: number): number[] {
  return Array.from({ length: count + 1 }, (_, index) => Math.round((SLOTS * index) / count))
}

async function form(servers: readonly RedisServer[]): Promise<void> {
  const bounds = boundsOf(servers.length)
  await Promise.all(
    servers.map(async (server, index) => {
      const [first = 0, end = SLOTS] = bounds.slice(index)
      // ADDSLOTSRANGE came with Redis 7.
      await server.command('CLUSTER', 'ADDSLOTS', ...Array.from({ length: end - first }, (_, slot) => first + slot))
      // Masters with the same epoch would first have to agree on new ones.
      await server.command('CLUSTER', 'SET-CONFIG-EPOCH', index + 1)
    }),
  )
  // Each pair meets, because gossip is slow under a long timeout.
  for (const [index, server] of servers.entries())
    await Promise.all(servers.slice(index + 1).map(({ port }) => server.command('CLUSTER', 'MEET', HOST, port)))
}

async function allWell(servers: readonly RedisServer[]): Promise<boolean> {
  const running = servers.filter(({ running }) => running)
  const wells = await Promise.all(running.map((server) => isWell(server, servers.length)))
  return wells.every(Boolean)
}

async function isWell(server: RedisServer, size: number): Promise<boolean> {
  const info = String(await server.command('CLUSTER', 'INFO').catch(() => ''))
  return [`cluster_state:ok`, `cluster_slots_ok:${SLOTS}`, `cluster_known_nodes:${size}`, `cluster_size:${size}`].every(
    (line) => info.includes(`${line}\r\n`),
  )
}

async function ownerOf(key: string, servers: readonly RedisServer[]): Promise<RedisServer> {
  const running = servers.find(({ running }) => running)
  const slot = Number(await running?.command('CLUSTER', 'KEYSLOT', key))
  const owner = servers[boundsOf(servers.length).findLastIndex((first) => first <= slot)]
  if (owner === undefined) throw new Error(`no node has slot ${slot}`)
  return owner
}
