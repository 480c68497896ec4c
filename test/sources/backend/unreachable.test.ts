import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import { type Backend, BackendError, BackendUnavailableError } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { filter, firstValueFrom } from 'rxjs'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { asBackendError } from '../../../src/sources/redis/errors.ts'
import { reservePort } from '../../support/servers/free-ports.ts'
import { ignoreStalls } from '../../support/steady-clock.ts'

ignoreStalls()

const { port, release } = await reservePort()
const address = `127.0.0.1:${port}`
const refused = `cannot be reached: connect ECONNREFUSED ${address}`
const password = 's3cr3t'

const folder = mkdtempSync(join(tmpdir(), 'millrace-'))
const missing = join(folder, 'missing', 'orders.db')
const locked = join(folder, 'locked.db')
const holder = new Database(locked)
holder.exec('BEGIN EXCLUSIVE')

afterAll(async () => {
  holder.close()
  rmSync(folder, { recursive: true })
  await release()
})

it.each<[string, () => Backend, typeof BackendError | typeof BackendUnavailableError, string]>([
  [
    'a URL of Redis',
    () => redisBackend(`redis://:${password}@${address}`),
    BackendUnavailableError,
    `the Redis server at ${address} ${refused}`,
  ],
  [
    'a client of Redis',
    () => redisBackend(new Redis({ host: '127.0.0.1', port, password, lazyConnect: true })),
    BackendUnavailableError,
    `the Redis server at ${address} ${refused}`,
  ],
  [
    'etcd',
    () => etcdBackend({ hosts: `http://${address}` }),
    BackendUnavailableError,
    `the etcd server at ${address} ${refused}`,
  ],
  [
    'etcd with a user',
    () => etcdBackend({ hosts: address, auth: { username: 'root', password } }),
    BackendUnavailableError,
    `the etcd server at ${address} ${refused}`,
  ],
  [
    'a URL of PostgreSQL',
    () => postgresBackend(`postgres://shop:${password}@${address}/shop`),
    BackendUnavailableError,
    `the PostgreSQL server at ${address} ${refused}`,
  ],
  [
    'a SQLite file that is locked',
    () => sqliteBackend(locked, { busyTimeoutMs: 50 }),
    BackendUnavailableError,
    `${locked} is locked by another connection`,
  ],
  [
    'a SQLite file in a missing folder',
    () => sqliteBackend(missing),
    BackendError,
    `${missing} cannot be used: Cannot open database because the directory does not exist`,
  ],
])(
  'calls and hints of a backend that cannot be reached name the cause, and no password: %s',
  async (_, open, type, message) => {
    const backend = open()
    onTestFinished(() => backend.close())
    const driver = backend.open('q', { close: () => driver.close() })
    const down = firstValueFrom(driver.arrivals().pipe(filter((hint) => hint.kind === 'down')))
    const refusal = driver.stats().catch((error: unknown) => error)
    for (const error of [await refusal, (await down).error]) {
      expect(error).toBeInstanceOf(type)
      expect(error).toHaveProperty('message', message)
      expect(inspect(error, { depth: 10, showHidden: true })).not.toContain(password)
    }
  },
)

it('the error of a Redis server whose name has several addresses gives the reason for each', () => {
  const causes = [new Error('connect ECONNREFUSED ::1:6379'), new Error('connect ECONNREFUSED 127.0.0.1:6379')]
  expect(asBackendError(new AggregateError(causes), 'the Redis server at localhost:6379').message).toBe(
    'the Redis server at localhost:6379 cannot be reached: connect ECONNREFUSED ::1:6379, connect ECONNREFUSED 127.0.0.1:6379',
  )
})
