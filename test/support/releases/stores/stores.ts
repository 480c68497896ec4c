/** An empty store for each test, on each backend that outlasts a process. Its content can be saved as text and loaded again. */
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, realpathSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { Etcd3 } from 'etcd3'
import { Redis } from 'ioredis'
import type { Backend } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { afterAll, onTestFinished } from 'vitest'
import { POSTGRES, pathOf } from '../../../../scripts/programs.js'
import { startEtcd } from '../../servers/etcd-server.ts'
import { type PostgresServer, startPostgres } from '../../servers/postgres/server.ts'
import { startRedis } from '../../servers/redis-server.ts'
import { readDump } from './dumps.ts'

/** The backends that all releases have. */
export const KINDS = ['sqlite', 'redis', 'etcd'] as const
export const WORKFLOW_KINDS = ['sqlite', 'redis', 'postgres'] as const
export type Kind = (typeof KINDS)[number] | 'postgres'

/** The name of the schema in a dump of PostgreSQL. */
const DUMPED_SCHEMA = 'millrace_store'

export interface Store {
  /** As the command takes it. */
  readonly url: string
  /** A new backend, which is closed when the test ends. */
  backend(): Backend
  /** All that is stored: SQL, or one line of JSON for each key. */
  dump(): Promise<string>
  load(text: string): Promise<void>
}

/** Loads a store that a release has written. */
export type Written = (name: string, kind: Kind) => Promise<Store>

/** Starts the servers for the tests of one file. */
export async function startStores({ withPostgres = false } = {}) {
  const [redis, etcd, postgres] = await Promise.all([
    startRedis({ args: ['--databases', '1000'] }),
    startEtcd(),
    withPostgres ? startPostgres() : undefined,
  ])
  afterAll(() => Promise.all([redis.stop(), etcd.stop(), postgres?.stop()]))
  let databases = 0
  const makers = {
    sqlite: () => sqliteStore(join(mkdtempSync(join(tmpdir(), 'store-')), 'queues.db')),
    redis: () => redisStore(`${redis.url}/${++databases}`),
    postgres: () => postgresStore(postgres, `${DUMPED_SCHEMA}_${++databases}`),
    etcd: () => etcdStore(new URL(etcd.url).host, `${randomUUID()}/`),
  }
  const empty = (kind: Kind): Store => makers[kind]()
  async function written(name: string, kind: Kind): Promise<Store> {
    const store = empty(kind)
    await store.load(readDump(name, kind))
    return store
  }
  return { empty, written, postgres }
}

function closedAfterTest(backend: Backend): Backend {
  onTestFinished(async () => await backend.close())
  return backend
}

function sqliteStore(path: string): Store {
  function using<T>(work: (database: Database.Database) => T): T {
    const database = new Database(path)
    try {
      return work(database)
    } finally {
      database.close()
    }
  }
  function linesOf(database: Database.Database): string[] {
    const schema = database.prepare('SELECT type, name, sql FROM sqlite_schema WHERE sql NOT NULL').all()
    return schema.flatMap(({ type, name, sql }) => {
      if (type !== 'table') return [sql]
      const columns = database.pragma(`table_info(${name})`).map((column) => `quote("${column.name}")`)
      const rows = database.prepare(`SELECT ${columns} FROM ${name}`).raw().all()
      return [sql, ...rows.map((row) => `INSERT INTO ${name} VALUES (${row})`)]
    })
  }
  return {
    url: `sqlite:${path}`,
    backend: () => closedAfterTest(sqliteBackend(path)),
    dump: async () => using((database) => `${linesOf(database).join(';\n')};\n`),
    load: async (text) => void using((database) => database.exec(`PRAGMA journal_mode = WAL; BEGIN; ${text} COMMIT`)),
  }
}

function postgresStore(server: PostgresServer, schema: string): Store {
  const program = join(realpathSync(pathOf(POSTGRES)), '../pg_dump')
  const flags = ['--inserts', '--no-owner', '--no-privileges', `--schema=${schema}`]
  return {
    url: `${server.url}?millraceSchema=${schema}`,
    backend: () => closedAfterTest(postgresBackend(server.url, { schema })),
    async dump() {
      if ((await server.query('SELECT FROM pg_namespace WHERE nspname = $1', [schema])).length === 0) return ''
      const text = execFileSync(program, [...flags, server.url], { encoding: 'utf8', maxBuffer: 2 ** 26 })
      // The comments, the commands of psql and the settings would tie the file to a version of the server.
      return text.replace(/^(--.*|\\\w*restrict .*|SET \w+ = \S+;)?\n/gm, '').replaceAll(schema, DUMPED_SCHEMA)
    },
    load: async (text) =>
      void (await server.query(`SET check_function_bodies = off; ${text.replaceAll(DUMPED_SCHEMA, schema)}`)),
  }
}

/** Bytes stand in the lines as Latin-1, so text stays readable. */
function toLines(rows: readonly (readonly (Buffer | string)[])[]): string {
  return rows.map((row) => `${JSON.stringify(row.map((each) => each.toString('latin1')))}\n`).join('')
}

function fromLines(text: string): Buffer[][] {
  const lines = text.split('\n').filter(Boolean)
  return lines.map((line) => JSON.parse(line).map((each: string) => Buffer.from(each, 'latin1')))
}

/** Each line is the command that makes the key. `DUMP` would tie the file to a version of the server. */
function redisStore(url: string): Store {
  const client = new Redis(url, { lazyConnect: true })
  onTestFinished(() => client.disconnect())
  const read = (command: string, ...args: (Buffer | string)[]) =>
    client.callBuffer(command, ...args) as Promise<Buffer[]>
  const pairs = (list: Buffer[]) => list.flatMap((each, index) => (index % 2 ? [] : [[each, list[index + 1]]]))
  const commands = {
    string: async (key) => ['SET', key, await read('GET', key)],
    list: async (key) => ['RPUSH', key, ...(await read('LRANGE', key, '0', '-1'))],
    hash: async (key) => [
      'HSET',
      key,
      ...pairs(await read('HGETALL', key))
        .sort(([a], [b]) => a.compare(b))
        .flat(),
    ],
    zset: async (key) => [
      'ZADD',
      key,
      ...pairs(await read('ZRANGE', key, '0', '-1', 'WITHSCORES')).flatMap(([a, b]) => [b, a]),
    ],
  }
  return {
    url,
    backend: () => closedAfterTest(redisBackend(url)),
    async dump() {
      const keys = (await read('KEYS', '*')).sort(Buffer.compare)
      return toLines(await Promise.all(keys.map(async (key) => commands[await client.type(key)](key))))
    },
    async load(text) {
      await Promise.all(fromLines(text).map(([command, ...args]) => client.call(String(command), ...args)))
    },
  }
}

function etcdStore(hosts: string, prefix: string): Store {
  const client = new Etcd3({ hosts })
  onTestFinished(() => client.close())
  const keys = client.namespace(prefix)
  return {
    url: `etcd://${hosts}/${prefix}`,
    backend: () => closedAfterTest(etcdBackend({ hosts, prefix })),
    async dump() {
      const { kvs } = await keys.getAll().exec()
      // A key with a lease ends with its process, unless it is the record of a shared limit.
      const lasting = kvs.filter(({ key, lease }) => lease === '0' || key.includes(encodeURIComponent('@limit/')))
      return toLines(lasting.map(({ key, value }) => [key, value]))
    },
    async load(text) {
      await Promise.all(fromLines(text).map(([key, value]) => keys.put(key).value(value).exec()))
    },
  }
}
