/** Servers behind a proxy that counts. Each contender gets its own server, which ends with this process. */
import { startEtcd } from '../../../test/support/servers/etcd-server.js'
import { postgresUrl, startPostgres } from '../../../test/support/servers/postgres/server.js'
import type { Tap } from '../../../test/support/servers/proxied-connection.js'
import { RespFramer } from '../../../test/support/servers/resp.js'
import { startTcpProxy } from '../../../test/support/servers/tcp-proxy.js'
import { Server as RedisServer } from '../redis/server.js'

/** The totals since the start of a server. */
export interface Totals {
  readonly requests: number
  /** In both directions, without the headers of TCP. */
  readonly trafficBytes: number
  readonly newConnections: number
  /** Redis: the requests, and the commands inside their scripts. */
  readonly commands?: number
  readonly walBytes?: number
  /** etcd: the size of its data, which includes the history until a compaction. */
  readonly storedBytes?: number
}

export interface Meter {
  readonly url: string
  openConnections(): number
  read(): Promise<Totals>
}

/** PostgreSQL ends the reply to each request with this frame. */
const READY_FOR_QUERY = 'Z\0\0\0\x05'

/** Makes the observer of one connection, which calls `onRequest` for each request that it recognises. */
type Parser = (onRequest: () => void) => Partial<Record<keyof Tap, (chunk: Buffer) => unknown>>

async function startCounting(targetPort: number, parser?: Parser) {
  const totals = { requests: 0, trafficBytes: 0, newConnections: 0 }
  const proxy = await startTcpProxy(targetPort, () => {
    totals.newConnections += 1
    const observer = parser?.(() => {
      totals.requests += 1
    })
    const see = (direction: keyof Tap, chunk: Buffer): void => {
      totals.trafficBytes += chunk.length
      observer?.[direction]?.(chunk)
    }
    return {
      requests: (chunk) => see('requests', chunk),
      replies(chunk) {
        see('replies', chunk)
        return { passed: [chunk], cut: false }
      },
    }
  })
  return { port: proxy.port, totals, openConnections: () => proxy.connections }
}

async function redis(): Promise<Meter> {
  const server = await RedisServer.start()
  const { port, totals, openConnections } = await startCounting(server.address.port, (onRequest) => {
    const framer = new RespFramer()
    return { requests: (chunk) => framer.push(chunk).forEach(onRequest) }
  })
  return {
    url: `redis://127.0.0.1:${port}`,
    openConnections,
    read: async () => ({ ...totals, commands: Number((await server.info()).get('total_commands_processed')) }),
  }
}

async function postgres(): Promise<Meter> {
  const server = await startPostgres()
  const { port, totals, openConnections } = await startCounting(server.port, (onRequest) => ({
    replies: (chunk) => chunk.toString('latin1').split(READY_FOR_QUERY).slice(1).forEach(onRequest),
  }))
  const walBytes = async (): Promise<number> =>
    Number((await server.query(`SELECT pg_current_wal_insert_lsn() - '0/0' AS bytes`))[0]?.['bytes'])
  return { url: postgresUrl({ port }), openConnections, read: async () => ({ ...totals, walBytes: await walBytes() }) }
}

async function etcd(): Promise<Meter> {
  const server = await startEtcd({ heartbeatMs: 100, electionTimeoutMs: 1_000 })
  const { port, totals, openConnections } = await startCounting(server.port)
  return {
    url: `http://127.0.0.1:${port}`,
    openConnections,
    read: async () => ({
      ...totals,
      // Unlike the count of calls, this includes the messages of streams, such as the renewals of leases.
      requests: await server.gateway.metric('grpc_server_msg_received_total'),
      storedBytes: await server.gateway.metric('etcd_mvcc_db_total_size_in_use_in_bytes'),
    }),
  }
}

export const METERS = { redis, postgres, etcd }
export type StoreName = keyof typeof METERS
