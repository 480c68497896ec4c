import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type BetterSqlite from 'better-sqlite3'
import { type Backend, Queue, type QueueOptions } from 'millrace'
import { type SqliteBackendOptions, type SqliteDatabase, sqliteBackend } from 'millrace/sqlite'
import { expect, onTestFinished } from 'vitest'
import type { Claim, NewMessage, SettleCommand, SettleState } from '../../../../src/contract/driver/driver.ts'
import { installedSqlite, isOpenDatabase, packageOf } from '../../../../src/sources/sqlite/database.ts'
import { DriverClient } from '../../driver-client.ts'
import { message } from '../memory/harness.ts'

/** The package that the backend takes too. Two copies of SQLite in one process would not see each other's locks. */
export const Database = installedSqlite() as unknown as typeof BetterSqlite
export const IS_BUILT_IN = packageOf(Database.prototype) === 'node:sqlite'

/** Makes a folder. It is deleted when the test ends, after all connections are closed. */
export function freshFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-sqlite-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Returns the path of a new database. */
export function freshPath(): string {
  return join(freshFolder(), 'queues.db')
}

/** Makes a backend that does not sync each commit to the disk, and waits long for a lock. It is closed when the test ends. */
export function backendOn(database: string | SqliteDatabase, options: SqliteBackendOptions = {}): Backend {
  const backend = sqliteBackend(database, { durability: 'normal', busyTimeoutMs: 60_000, ...options })
  onTestFinished(async () => backend.close())
  return backend
}

/** Opens a connection as an application would. It is closed when the test ends. */
export function connect(path: string, { readonly = false, timeout = 5_000 } = {}): BetterSqlite.Database {
  const database = new Database(path, { [IS_BUILT_IN ? 'readOnly' : 'readonly']: readonly, timeout })
  onTestFinished(() => void (isOpenDatabase(database) && database.close()))
  return database
}

/** The first column of the first row. */
export function firstValue(database: SqliteDatabase, sql: string): unknown {
  return Object.values(database.prepare(sql).get() as object)[0]
}

/** Runs `work` in a transaction, as an application would. */
export function transact<T>(database: SqliteDatabase, work: () => T): T {
  database.exec('BEGIN')
  try {
    const value = work()
    database.exec('COMMIT')
    return value
  } catch (error) {
    database.exec('ROLLBACK')
    throw error
  }
}

/** Locks the file with another connection until the test calls `release`. */
export function lock(path: string): { release(): void } {
  const holder = connect(path, { timeout: 1_000 })
  holder.exec('BEGIN IMMEDIATE')
  return { release: () => holder.exec('ROLLBACK') }
}

/** Makes a queue. It is closed when the test ends. */
export function queueOn<T = string>(backend: Backend, options: Partial<QueueOptions<T>> = {}, name = 'q'): Queue<T> {
  const queue = new Queue<T>(name, { backend, ...options })
  onTestFinished(async () => {
    await queue.close({ graceMs: 0 })
  })
  return queue
}

/** A driver whose methods fill in tokens and defaults. */
export class Client extends DriverClient {
  constructor(backend: Backend, queue = 'q') {
    super(backend, queue)
  }

  async enqueue(...messages: (string | Partial<NewMessage>)[]) {
    return this.driver.enqueue(messages.map(message), this.token())
  }

  async settle(command: SettleCommand): Promise<SettleState | undefined> {
    return (await this.driver.settle([command], this.token()))[0]?.state
  }

  async ack({ id, token }: Claim): Promise<SettleState | undefined> {
    return this.settle({ kind: 'ack', id, token })
  }

  async requeue({ id, token }: Claim, delayMs = 0): Promise<SettleState | undefined> {
    return this.settle({ kind: 'requeue', id, token, delayMs, countAttempt: true })
  }

  async deadLetter({ id, token }: Claim, reason = 'bad'): Promise<SettleState | undefined> {
    return this.settle({ kind: 'dead-letter', id, token, reason })
  }
}

/** Makes a client with its own backend. */
export function clientOn(database: string | SqliteDatabase, options: SqliteBackendOptions = {}): Client {
  return new Client(backendOn(database, options))
}

const ROWS = `SELECT q.name, q.ready, q.delayed, q.claimed, q.dead, q.bytes, q.readyBytes,
  count(CASE state WHEN 0 THEN 1 END) AS ready_, count(CASE state WHEN 1 THEN 1 END) AS delayed_,
  count(CASE state WHEN 2 THEN 1 END) AS claimed_, count(CASE state WHEN 3 THEN 1 END) AS dead_,
  total(CASE WHEN state < 3 THEN size END) AS bytes_, total(CASE state WHEN 0 THEN size END) AS readyBytes_,
  q.ready + q.delayed + q.claimed + q.dead + acked + forwarded + purged + expired + cancelled + dropped AS enqueued_,
  enqueued FROM millrace_queues q LEFT JOIN millrace_messages m ON m.queue = q.id GROUP BY q.id`

/** Checks that the file is intact, and that the counts of every queue match its messages. */
export function expectWhole(database: SqliteDatabase): void {
  database.exec('BEGIN')
  try {
    expect(database.prepare('PRAGMA integrity_check').get()).toEqual({ integrity_check: 'ok' })
    for (const row of database.prepare(ROWS).all() as Record<string, number | string>[]) {
      for (const [name, value] of Object.entries(row).filter(([each]) => each.endsWith('_')))
        expect([row['name'], name, row[name.slice(0, -1)]]).toEqual([row['name'], name, value])
    }
  } finally {
    database.exec('COMMIT')
  }
}
