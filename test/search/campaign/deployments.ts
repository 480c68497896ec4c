/**
 * The stores of a campaign, each with the faults of its servers.
 *
 * No fault here may cost a confirmed write. So each Redis server has an append-only file, and no master fails over by itself.
 * PostgreSQL fails over only to a synchronous standby.
 */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { HASH_TAG, type Target } from '../../support/campaign-target.ts'
import type { Random } from '../../support/random.ts'
import { pause } from '../../support/real-time.ts'
import { startEtcdCluster } from '../../support/servers/etcd-cluster.ts'
import { postgresUrl } from '../../support/servers/postgres/server.ts'
import { startPostgresService } from '../../support/servers/postgres/service.ts'
import { startCluster, swapRoles } from '../../support/servers/redis-cluster.ts'
import { numberInInfo, untilFollowing } from '../../support/servers/redis-replica.ts'
import { startSentinel } from '../../support/servers/redis-sentinel.ts'
import { type RedisServer, startRedis } from '../../support/servers/redis-server.ts'
import { until } from '../../support/wait.ts'
import { pooler } from './pooler.ts'
import type { ServerFaults } from './strike.ts'

const HOST = '127.0.0.1'

export interface Deployment extends ServerFaults {
  /** Each process reaches these ports through proxies of its own. */
  readonly ports: readonly number[]
  /** The backend of each process borrows the pool of an application. */
  readonly sharesPool?: boolean
  targetOf(proxyOf: (port: number) => number): Target
  stop(): Promise<unknown>
}

export const DEPLOYMENTS = { sqlite, redis, sentinel, cluster, etcd, postgres, pooler }

export type BackendName = keyof typeof DEPLOYMENTS

async function sqlite(folder: string): Promise<Deployment> {
  const path = join(folder, 'store.db')
  async function holdLock(random: Random): Promise<void> {
    const database = new Database(path, { timeout: 0 })
    const isLocked = async () => database.exec('BEGIN IMMEDIATE').inTransaction
    await until('another program has the write lock', () => isLocked().catch(() => false))
    await pause(random.below(3_000))
    database.close()
  }
  return {
    ports: [],
    targetOf: () => ({ kind: 'sqlite', path }),
    faults: { 'held lock': holdLock },
    stop: async () => {},
  }
}

async function redis(): Promise<Deployment> {
  const server = await startRedis({ appendOnly: true })
  return {
    ports: [server.port],
    targetOf: (proxyOf) => ({ kind: 'redis', options: { host: HOST, port: proxyOf(server.port) } }),
    faults: { 'server restart': (random) => restart([server], random) },
    stop: () => server.stop(),
  }
}

async function sentinel(): Promise<Deployment> {
  const group = await startSentinel({ sentinels: 3, downAfterMs: 600_000, appendOnly: true })
  const ports = [group.master.port, group.replica.port]
  const whole = () => group.rejoined().then(() => caughtUp(group.master, group.replica))
  await whole()
  return {
    ports,
    targetOf: (proxyOf) => ({ kind: 'redis', options: { ...group.options, natMap: natMapOf(ports, proxyOf) } }),
    faults: { 'server restart': (random) => restart([group.master], random).then(whole) },
    // The manual says that a process which starts during this failover, or does not hear of it in time, may lose a write.
    faultsAlone: { 'planned failover': (random) => group.switchOver(random.pick(group.sentinels)).then(whole) },
    stop: () => group.stop(),
  }
}

async function cluster(): Promise<Deployment> {
  const args = [
    '--cluster-node-timeout',
    '15000',
    '--cluster-replica-no-failover',
    'yes',
    '--repl-diskless-sync-delay',
    '0',
  ]
  const masters = await startCluster({ appendOnly: true, args })
  let master = await masters.nodeOf(HASH_TAG)
  let replica = await startRedis({ cluster: true, appendOnly: true, args })
  const servers = [...masters.servers, replica]
  const masterId = String(await master.command('CLUSTER', 'MYID'))
  const replicaId = String(await replica.command('CLUSTER', 'MYID'))
  const allSay = (text: RegExp, ...command: [string, string]) =>
    Promise.all(servers.map((server) => server.command(...command).catch(String))).then((all) =>
      all.every((each) => text.test(`${each}`)),
    )
  await Promise.all(masters.servers.map(({ port }) => replica.command('CLUSTER', 'MEET', HOST, port)))
  await until('all nodes know the replica', () =>
    allSay(new RegExp(`(?=.*${masterId})(?=.*${replicaId})`, 's'), 'CLUSTER', 'NODES'),
  )
  await replica.command('CLUSTER', 'REPLICATE', masterId)
  const whole = () =>
    until('the cluster is up', () => allSay(/cluster_state:ok/, 'CLUSTER', 'INFO')).then(() =>
      caughtUp(master, replica),
    )
  await whole()

  async function failOver(): Promise<void> {
    await swapRoles(master, replica, servers)
    ;[master, replica] = [replica, master]
    await whole()
  }

  const ports = servers.map(({ port }) => port)
  return {
    ports,
    targetOf: (proxyOf) => ({ kind: 'cluster', natMap: natMapOf(ports, proxyOf) }),
    faults: { 'server restart': (random) => restart([master], random).then(whole), 'planned failover': failOver },
    stop: () => Promise.all(servers.map((server) => server.stop())),
  }
}

async function etcd(): Promise<Deployment> {
  const members = await startEtcdCluster()
  const { servers } = members
  async function handOverLead(): Promise<void> {
    const [leader, follower] = [await members.leader(), await members.follower()]
    await until('a follower has taken the lead', async () => {
      const { header } = await follower.gateway.call('maintenance/status')
      await leader.gateway
        .call('maintenance/transfer-leadership', { targetID: header.member_id }, 2_000)
        .catch(() => {})
      return (await members.leader()) !== leader
    })
  }
  async function cutOffLeader(random: Random): Promise<void> {
    members.cutOff(await members.leader())
    await pause(1_000 + random.below(2_000))
    members.mend()
    await members.ready()
  }
  return {
    ports: servers.map(({ port }) => port),
    targetOf: (proxyOf) => ({ kind: 'etcd', hosts: servers.map(({ port }) => `http://${HOST}:${proxyOf(port)}`) }),
    faults: {
      'server restart': (random) => restart(random.chance(0.5) ? servers : [random.pick(servers)], random),
      'new leader': handOverLead,
      'leader cut off': cutOffLeader,
    },
    stop: () => members.stop(),
  }
}

async function postgres(): Promise<Deployment> {
  const service = await startPostgresService()
  async function freeze(random: Random): Promise<void> {
    service.primary.freeze()
    await pause(500 + random.below(3_000))
    service.primary.thaw()
  }
  /** Locks the table, and moves each row. The server may choose this statement as the victim of a deadlock. */
  const rewriteTable = () => service.primary.query('VACUUM FULL millrace.messages').then(Boolean, () => false)
  return {
    ports: [service.port],
    targetOf: (proxyOf) => ({ kind: 'postgres', url: postgresUrl({ port: proxyOf(service.port) }) }),
    faults: {
      'server crash': (random) => restart([service.primary], random),
      'server restart': () => service.primary.shutDown().then(() => service.primary.restart()),
      'server freeze': freeze,
      'ended sessions': () => service.primary.endSessions(),
      'rewritten table': () => until('the table is rewritten', rewriteTable),
      failover: () => service.addSynchronousStandby().then(service.failOver),
    },
    stop: () => service.stop(),
  }
}

/** Kills the servers as `kill -9` does, and starts them again on their data. */
async function restart(servers: readonly Pick<RedisServer, 'kill' | 'restart'>[], random: Random): Promise<void> {
  await Promise.all(servers.map((server) => server.kill()))
  await pause(random.span(3_000))
  await Promise.all(servers.map((server) => server.restart()))
}

/** Fulfils when the replica follows each write of the master, and both have their data in their append-only files. */
async function caughtUp(master: RedisServer, replica: RedisServer): Promise<void> {
  await untilFollowing(replica, master, HASH_TAG)
  for (const field of ['aof_rewrite_scheduled', 'aof_rewrite_in_progress'])
    await until(
      `${field} is over`,
      async () => (await numberInInfo(master, field)) + (await numberInInfo(replica, field)) === 0,
    )
}

/** Sentinels and nodes of a cluster name the real ports. The map leads a client to its proxies instead. */
function natMapOf(ports: readonly number[], proxyOf: (port: number) => number) {
  return Object.fromEntries(ports.map((port) => [`${HOST}:${port}`, { host: HOST, port: proxyOf(port) }]))
}
