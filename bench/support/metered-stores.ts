/** The stores with a server, for the benches that count requests on the wire. */
import type { Backend } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { startEtcd } from '../../test/support/servers/etcd-server.ts'
import { type Parser, parseEtcd, parsePostgres, parseRedis } from '../../test/support/servers/meters.ts'
import { postgresUrl, startPostgres } from '../../test/support/servers/postgres/server.ts'
import { startRedis } from '../../test/support/servers/redis-server.ts'

export interface MeteredStore {
  readonly parser: Parser
  start(): Promise<{ readonly port: number; stop(): Promise<unknown> }>
  /** Makes a backend for the server or meter on a local port. */
  readonly backendAt: (port: number) => Backend
}

export const STORE_NAMES = ['redis', 'postgres', 'etcd'] as const
export type StoreName = (typeof STORE_NAMES)[number]

export const STORES: Readonly<Record<StoreName, MeteredStore>> = {
  redis: {
    parser: parseRedis,
    start: () => startRedis(),
    backendAt: (port) => redisBackend(`redis://127.0.0.1:${port}`),
  },
  postgres: {
    parser: parsePostgres,
    start: () => startPostgres({ settings: { max_connections: '1000' } }),
    backendAt: (port) => postgresBackend(postgresUrl({ port })),
  },
  etcd: {
    parser: parseEtcd,
    start: () => startEtcd(),
    backendAt: (port) => etcdBackend({ hosts: `127.0.0.1:${port}` }),
  },
}
