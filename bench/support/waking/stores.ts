/** The throwaway stores of the bench of waking, and the meters of their servers. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { startEtcd } from '../../../test/support/servers/etcd-server.ts'
import { postgresUrl, startPostgres } from '../../../test/support/servers/postgres/server.ts'
import { startProxy } from '../../../test/support/servers/proxy.ts'
import { cpuUsOf, infoOf } from '../../../test/support/servers/redis-info.ts'
import { startRedis } from '../../../test/support/servers/redis-server.ts'
import { startTcpProxy } from '../../../test/support/servers/tcp-proxy.ts'
import { cpuUsOfPostgres } from '../postgres/cpu.ts'
import type { ClientName } from './clients.ts'

export interface Started {
  readonly url: string
  stop(): Promise<unknown>
}

export interface Store {
  /** Millrace comes first. */
  readonly clients: readonly [ClientName, ...ClientName[]]
  start(): Promise<Started>
}

export interface Metered extends Started {
  read(): Promise<{ readonly calls: number; readonly cpuUs: number }>
}

export interface MeteredStore extends Store {
  startMetered(): Promise<Metered>
}

/** PostgreSQL ends the reply to each call with this frame. */
const READY_FOR_QUERY = 'Z\0\0\0\x05'

export const redis: MeteredStore = {
  clients: ['millrace/redis', 'BullMQ', 'bee-queue'],
  start: startRedis,
  async startMetered() {
    const server = await startRedis()
    const [proxy, admin] = [await startProxy(server.port), new Redis(server.url)]
    return {
      url: `redis://127.0.0.1:${proxy.port}`,
      read: async () => ({ calls: proxy.count(), cpuUs: cpuUsOf(infoOf(await admin.info('cpu'))) }),
      stop: () => Promise.all([admin.disconnect(), proxy.stop(), server.stop()]),
    }
  },
}

export const postgres: MeteredStore = {
  clients: ['millrace/postgres', 'graphile-worker'],
  start: startPostgres,
  async startMetered() {
    const server = await startPostgres({ settings: { max_connections: '300' } })
    let calls = 0
    const proxy = await startTcpProxy(server.port, () => ({
      requests() {},
      replies(chunk) {
        calls += chunk.toString('latin1').split(READY_FOR_QUERY).length - 1
        return { passed: [chunk], cut: false }
      },
    }))
    return {
      url: postgresUrl(proxy),
      read: async () => ({ calls, cpuUs: await cpuUsOfPostgres(server) }),
      stop: () => Promise.all([proxy.stop(), server.stop()]),
    }
  },
}

export const sqlite: Store = {
  clients: ['millrace/sqlite', 'plainjob'],
  async start() {
    const folder = await mkdtemp(join(tmpdir(), 'millrace-bench-'))
    return { url: join(folder, 'queue.db'), stop: () => rm(folder, { recursive: true }) }
  },
}

export const etcd: Store = { clients: ['millrace/etcd', 'etcd by hand'], start: startEtcd }
