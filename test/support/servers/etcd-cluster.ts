import { randomUUID } from 'node:crypto'
import { until } from '../wait.ts'
import { EtcdPeerNetwork } from './etcd-peer-network.ts'
import { asksForUser, EtcdServer, peerPortOf, reserveEtcdPorts } from './etcd-server.ts'

/** The smallest cluster that goes on without one member. */
const SIZE = 3

/** Longer than those of a single server. Otherwise a busy machine would cause needless elections. */
const PACE = { heartbeatMs: 30, electionTimeoutMs: 300 }

/** The members of one cluster, each in its own process. They reach each other through a network that a test can cut. */
export interface EtcdCluster {
  readonly servers: readonly EtcdServer[]
  /** For clients: `etcdBackend({ hosts: cluster.hosts })`. */
  readonly hosts: string[]
  /** Returns the present leader. Waits for one if there is none. */
  leader(): Promise<EtcdServer>
  /** Returns a running member that is not the leader. */
  follower(): Promise<EtcdServer>
  /** Silently cuts this member off from the others. Clients still reach it. */
  cutOff(server: EtcdServer): void
  /** Ends all cuts. */
  mend(): void
  /** Waits until every running member answers with the consent of a majority. */
  ready(): Promise<void>
  stop(): Promise<void>
}

/**
 * Starts a cluster of three. Fulfils when each member answers requests.
 *
 * @param electionTimeoutMs The network of the members runs in this process. So a longer stall of it causes an election.
 */
export async function startEtcdCluster(electionTimeoutMs = PACE.electionTimeoutMs): Promise<EtcdCluster> {
  const network = new EtcdPeerNetwork()
  const servers = await members(network, electionTimeoutMs)
  const stop = async () => {
    await Promise.all(servers.map((server) => server.stop()))
    await network.stop()
  }
  try {
    await Promise.all(servers.map((server) => server.restart()))
    await introduceAll(servers, network)
  } catch (error) {
    await stop()
    throw error
  }
  return {
    servers,
    hosts: servers.map(({ url }) => url),
    leader: () => found('a leader', () => leaderAmong(servers)),
    follower: () => found('a follower', () => followerAmong(servers)),
    cutOff: ({ name }) => network.cut(name),
    mend: () => network.mend(),
    ready: () => until('every member takes requests', () => allServe(servers)),
    stop,
  }
}

async function members(network: EtcdPeerNetwork, electionTimeoutMs: number): Promise<EtcdServer[]> {
  const reservations = await Promise.all(Array.from({ length: SIZE }, reserveEtcdPorts))
  const named = await Promise.all(
    reservations.map(async (reservation, index) => {
      const name = `m${index}-${reservation.port}`
      const door = await network.doorTo(name, peerPortOf(reservation.port))
      return { reservation, name, peerUrl: `http://127.0.0.1:${door}` }
    }),
  )
  const initialCluster = named.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')
  const token = randomUUID()
  return named.map(
    ({ reservation, name, peerUrl }) =>
      new EtcdServer({ ...PACE, electionTimeoutMs, membership: { token, name, peerUrl, initialCluster } }, reservation),
  )
}

async function introduceAll(servers: readonly EtcdServer[], network: EtcdPeerNetwork): Promise<void> {
  const { members = [] } = (await servers[0]?.gateway.call('cluster/member/list')) ?? {}
  for (const { ID, name } of members) network.introduce(name, BigInt(ID).toString(16))
}

async function found(what: string, look: () => Promise<EtcdServer | undefined>): Promise<EtcdServer> {
  let server: EtcdServer | undefined
  const isFound = async () => {
    server = await look()
    return server !== undefined
  }
  await until(what, isFound)
  return server as unknown as EtcdServer
}

/** Returns the leader by the word of most members. A leader that is cut off may still think that it leads. */
async function leaderAmong(servers: readonly EtcdServer[]): Promise<EtcdServer | undefined> {
  const statuses = await statusesOf(servers)
  const votes = statuses.map(({ leader }) => leader).filter((leader) => leader !== undefined && leader !== '0')
  const leading = statuses.find(({ id }) => votes.filter((vote) => vote === id).length > servers.length / 2)
  return leading?.server
}

async function followerAmong(servers: readonly EtcdServer[]): Promise<EtcdServer | undefined> {
  const leader = await leaderAmong(servers)
  if (leader === undefined) return undefined
  return (await statusesOf(servers)).find(({ server }) => server !== leader)?.server
}

async function statusesOf(servers: readonly EtcdServer[]) {
  const statuses = await Promise.all(
    servers.map(async (server) => {
      const status = await server.gateway.call('maintenance/status', {}, 500).catch(() => undefined)
      return {
        server,
        id: status?.header?.member_id as string | undefined,
        leader: status?.leader as string | undefined,
      }
    }),
  )
  return statuses.filter(({ id }) => id !== undefined)
}

async function allServe(servers: readonly EtcdServer[]): Promise<boolean> {
  const serving = servers
    .filter(({ running }) => running)
    .map(({ gateway }) => gateway.count('?').then(() => true, asksForUser))
  return (await Promise.all(serving)).every(Boolean)
}
