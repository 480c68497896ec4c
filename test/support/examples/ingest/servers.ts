/** Starts each server from which the ingest reads. */
import { startNats } from '../../servers/nats.ts'
import { startPostgres } from '../../servers/postgres/server.ts'
import { startRedis } from '../../servers/redis-server.ts'
import type { Address } from './inbox.ts'

export interface Started {
  readonly server: Address['server']
  stop(): Promise<unknown>
}

export const SERVERS: Readonly<Record<string, () => Promise<Started>>> = {
  async PostgreSQL() {
    const postgres = await startPostgres()
    return { server: { kind: 'postgres', url: postgres.url }, stop: () => postgres.stop() }
  },
  async Redis() {
    const redis = await startRedis()
    return { server: { kind: 'redis', options: { host: '127.0.0.1', port: redis.port } }, stop: () => redis.stop() }
  },
  async NATS() {
    const nats = await startNats()
    return { server: { kind: 'nats', port: nats.port }, stop: () => nats.stop() }
  },
}
