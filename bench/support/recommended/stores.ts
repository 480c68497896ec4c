/** The stores of the bench. A server ends with this process. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { startPostgres } from '../../../test/support/servers/postgres/server.ts'
import { cpuUsOf } from '../../../test/support/servers/redis-info.ts'
import { startTcpProxy } from '../../../test/support/servers/tcp-proxy.ts'
import { Server as EtcdServer } from '../etcd/server.ts'
import { cpuUsOfPostgres } from '../postgres/cpu.ts'
import { Server } from '../redis/server.ts'

/** The place of one contender's queue. */
export interface Place {
  /** A URL, or the path of a file. */
  readonly target: string
  /** Runs before each round, so that no contender pays for the upkeep of another. */
  tidy?(): Promise<unknown>
  remove?(): unknown
}

export interface Store {
  /** The most messages of a round. */
  readonly backlog: number
  newPlace(name: string): Promise<Place>
  serverCpuUs?(): Promise<number>
}

async function memory(): Promise<Store> {
  return { backlog: 50_000, newPlace: async () => ({ target: '' }) }
}

async function sqlite(): Promise<Store> {
  return {
    backlog: 20_000,
    async newPlace() {
      const folder = mkdtempSync(join(tmpdir(), 'millrace-bench-'))
      return { target: join(folder, 'queue.db'), remove: () => rmSync(folder, { recursive: true }) }
    },
  }
}

async function redis(): Promise<Store> {
  const server = await Server.start()
  const { host, port } = server.address
  return {
    backlog: 30_000,
    newPlace: async () => ({ target: `redis://${host}:${port}`, remove: () => server.clear() }),
    serverCpuUs: async () => cpuUsOf(await server.info()),
  }
}

/** `more` are further settings of the server. */
async function postgres(more?: Readonly<Record<string, string>>): Promise<Store> {
  const settings = { fsync: 'on', full_page_writes: 'on', max_connections: 250, autovacuum: 'off', ...more }
  const server = await startPostgres({ settings })
  return {
    backlog: 10_000,
    async newPlace(name) {
      await server.query(`CREATE DATABASE ${name}`)
      const target = Object.assign(new URL(server.url), { pathname: name }).href
      const admin = new pg.Client(target)
      await admin.connect()
      return { target, tidy: () => admin.query('VACUUM ANALYZE'), remove: () => admin.end() }
    },
    serverCpuUs: () => cpuUsOfPostgres(server),
  }
}

async function etcd(): Promise<Store> {
  const server = await EtcdServer.start()
  return {
    backlog: 5_000,
    newPlace: async () => ({ target: server.url, tidy: () => server.compact() }),
    serverCpuUs: () => server.cpuUs(),
  }
}

/** Puts a proxy before a server, which delays each reply by `ms`. */
export function atDistance(store: Store, ms: number): Store {
  return {
    ...store,
    async newPlace(name) {
      const place = await store.newPlace(name)
      const target = new URL(place.target)
      const proxy = await startTcpProxy(Number(target.port))
      proxy.delay(ms)
      return { ...place, target: Object.assign(target, { port: proxy.port }).href }
    },
  }
}

export const STORES = { memory, sqlite, redis, postgres, etcd }
export type StoreName = keyof typeof STORES
