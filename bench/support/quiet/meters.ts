/** Servers behind a proxy that counts. Each contender gets its own server, which ends with this process. */
import { startEtcd } from '../../../test/support/servers/etcd-server.js'
import { postgresUrl, startPostgres } from '../../../test/support/servers/postgres/server.js'
import { PARSERS, startCounting } from '../counting-proxy.js'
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

async function redis(): Promise<Meter> {
  const server = await RedisServer.start()
  const proxy = await startCounting(server.address.port, PARSERS.redis)
  return {
    url: `redis://127.0.0.1:${proxy.port}`,
    openConnections: () => proxy.connections,
    read: async () => ({ ...proxy.totals, commands: Number((await server.info()).get('total_commands_processed')) }),
  }
}

async function postgres(): Promise<Meter> {
  const server = await startPostgres()
  const proxy = await startCounting(server.port, PARSERS.postgres)
  const walBytes = async (): Promise<number> =>
    Number((await server.query(`SELECT pg_current_wal_insert_lsn() - '0/0' AS bytes`))[0]?.['bytes'])
  return {
    url: postgresUrl(proxy),
    openConnections: () => proxy.connections,
    read: async () => ({ ...proxy.totals, walBytes: await walBytes() }),
  }
}

async function etcd(): Promise<Meter> {
  const server = await startEtcd({ heartbeatMs: 100, electionTimeoutMs: 1_000 })
  const proxy = await startCounting(server.port)
  return {
    url: `http://127.0.0.1:${proxy.port}`,
    openConnections: () => proxy.connections,
    read: async () => ({
      ...proxy.totals,
      // Unlike the count of calls, this includes the messages of streams, such as the renewals of leases.
      requests: await server.gateway.metric('grpc_server_msg_received_total'),
      storedBytes: await server.gateway.metric('etcd_mvcc_db_total_size_in_use_in_bytes'),
    }),
  }
}

export const METERS = { redis, postgres, etcd }
export type StoreName = keyof typeof METERS
