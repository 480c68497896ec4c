import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Backend } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { startEtcd } from '../servers/etcd-server.ts'
import { startPostgres } from '../servers/postgres/server.ts'
import { startRedis } from '../servers/redis-server.ts'

/** Makes a new store. Each client of it is a backend, as another process would have one. */
export interface Store {
  client(): Backend
  stop(): unknown
}

/** The backends that can take part. Each is loaded only if it does. */
export const STORES = {
  memory: async (): Promise<Store> => {
    const backend = memoryBackend()
    return { client: () => backend, stop: () => {} }
  },
  sqlite: async (): Promise<Store> => {
    const { sqliteBackend } = await import('millrace/sqlite')
    const folder = mkdtempSync(join(tmpdir(), 'millrace-sequence-'))
    const client = () => sqliteBackend(join(folder, 'queues.db'), { durability: 'normal' })
    return { client, stop: () => rmSync(folder, { recursive: true, force: true }) }
  },
  redis: async (): Promise<Store> => {
    const { redisBackend } = await import('millrace/redis')
    const server = await startRedis()
    return { client: () => redisBackend(server.url), stop: () => server.stop() }
  },
  postgres: async (): Promise<Store> => {
    const { postgresBackend } = await import('millrace/postgres')
    const server = await startPostgres()
    return { client: () => postgresBackend(server.url), stop: () => server.stop() }
  },
  etcd: async (): Promise<Store> => {
    const { etcdBackend } = await import('millrace/etcd')
    const server = await startEtcd()
    return { client: () => etcdBackend({ hosts: server.url }), stop: () => server.stop() }
  },
}

export type StoreName = keyof typeof STORES
