/** The throwaway stores of the bench of waking, and the meters of their servers. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { startEtcd } from '../../../test/support/servers/etcd-server.js'
import { postgresUrl, startPostgres } from '../../../test/support/servers/postgres/server.js'
import { startProxy } from '../../../test/support/servers/proxy.js'
import { cpuUsOf, infoOf } from '../../../test/support/servers/redis-info.js'
import { startRedis } from '../../../test/support/servers/redis-server.js'
import { startTcpProxy } from '../../../test/support/servers/tcp-proxy.js'
import { sum } from '../workflows/flows.js'
import type { ClientName } from './clients.js'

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
const US_PER_CLOCK_TICK = 10_000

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
    const pid = Number.parseInt(await readFile(join(server.dir, 'postmaster.pid'), 'utf8'), 10)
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
      read: async () => ({ calls, cpuUs: await cpuUsOfFamily(pid) }),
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

/** The processor time of a process and of its children, also of those that have ended. */
async function cpuUsOfFamily(pid: number): Promise<number> {
  const numbersIn = async (path: string): Promise<number[]> =>
    (await readFile(`/proc/${path}`, 'utf8')).trim().split(' ').map(Number)
  const living = [pid, ...(await numbersIn(`${pid}/task/${pid}/children`))]
  const times = await Promise.all(living.map((each) => numbersIn(`${each}/schedstat`).catch(() => [])))
  const ticksOfEnded = sum((await numbersIn(`${pid}/stat`)).slice(15, 17))
  return sum(times.map(([ns = 0]) => ns / 1000)) + ticksOfEnded * US_PER_CLOCK_TICK
}
