/** `node:sqlite` is the second copy of SQLite here, beside the backend's better-sqlite3. `package/orms` has those of the ORMs. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdtempSync, openSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { Worker } from 'node:worker_threads'
import Database from 'better-sqlite3'
import { Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { SecondCopy } from '../../../src/sources/sqlite/file/second-copy.ts'
import { bundled } from '../../support/bundled.ts'
import { until } from '../../support/wait.ts'

const THREAD = await bundled(new URL('children/take-in-thread.ts', import.meta.url))
const REFUSAL = { name: 'BackendError', message: expect.stringMatching(/second copy.*file of their own/) }
const TABLE = 'CREATE TABLE IF NOT EXISTS orders (sku)'
const ORDER = `INSERT INTO orders VALUES ('A-1')`
const listsLocks = existsSync('/proc/self/fdinfo')

const newPath = () => join(mkdtempSync(join(tmpdir(), 'copies-')), 'shop.db')

function queueIn(database): Queue {
  const backend = sqliteBackend(database, { durability: 'normal' })
  onTestFinished(() => backend.close())
  return new Queue('orders', { backend })
}

/** Runs a statement in another process. Returns its first value, or its error. */
function elsewhere(path: string, sql: string): string {
  const program = `const db = new (require('node:sqlite').DatabaseSync)(process.argv[1])
    try { console.log(String(Object.values(db.prepare(process.argv[2]).get() ?? {})[0])) } catch (error) { console.log(error.message) }`
  return execFileSync(process.execPath, ['-e', program, path, sql], { encoding: 'utf8' }).trim()
}

const storedIn = (path: string) =>
  elsewhere(
    path,
    `SELECT count(*) || ' messages, ' || (SELECT count(*) FROM orders) || ' orders' FROM millrace_messages`,
  )

async function holdElsewhere(path: string): Promise<void> {
  const program = `globalThis.db = new (require('node:sqlite').DatabaseSync)(process.argv[1])
    db.exec('PRAGMA schema_version'); console.log('open'); process.stdin.resume()`
  const child = spawn(process.execPath, ['-e', program, path])
  onTestFinished(() => void child.kill('SIGKILL'))
  await once(child.stdout, 'data')
}

/** With thousands of sockets, the next regular search is seconds away. */
function withoutRegularSearch(): void {
  const spy = vi.spyOn(SecondCopy.prototype, 'checkIfDue').mockReturnValue()
  onTestFinished(() => spy.mockRestore())
}

describe('a second copy that has opened the file first', () => {
  it('gets each request refused, and keeps its log', async () => {
    const path = newPath()
    using db = new DatabaseSync(path)
    db.exec(`PRAGMA journal_mode = WAL; ${TABLE}`)
    const queue = queueIn(path)
    await expect(queue.enqueue('a')).rejects.toMatchObject(REFUSAL)
    await expect(queue.stats()).rejects.toMatchObject(REFUSAL)
    await queue.close()
    db.exec(ORDER)
    expect(elsewhere(path, 'SELECT count(*) FROM orders')).toBe('1')
    db.exec(ORDER)
    expect(elsewhere(path, 'SELECT count(*) FROM orders')).toBe('2')
  })

  it('is no obstacle once it has closed the file', async () => {
    const path = newPath()
    const queue = queueIn(path)
    const db = new DatabaseSync(path)
    db.exec(`PRAGMA journal_mode = WAL; ${TABLE}`)
    await expect(queue.enqueue('refused')).rejects.toMatchObject(REFUSAL)
    db.exec(ORDER)
    db.close()
    await holdElsewhere(path)
    await queue.enqueue('kept')
    expect(storedIn(path)).toBe('1 messages, 1 orders')
  })

  it.each([
    ['has written', `BEGIN; ${ORDER}`, 'COMMIT'],
    ...(listsLocks ? [['has only read', 'BEGIN; SELECT * FROM orders', `${ORDER}; COMMIT`]] : []),
  ])('keeps a file without a log locked, while its transaction %s', async (_, begin, end) => {
    const path = newPath()
    using db = new DatabaseSync(path)
    db.exec(`${TABLE}; ${begin}`)
    await using backend = sqliteBackend(path, { busyTimeoutMs: 0 })
    await expect(backend.open('orders', { close: async () => {} }).stats()).rejects.toThrow('is locked')
    db.exec(end)
    await new Queue('orders', { backend }).enqueue('kept')
    expect(storedIn(path)).toBe('1 messages, 1 orders')
  })
})

describe('a second copy that opens the file later', () => {
  async function inUse() {
    const path = newPath()
    const queue = queueIn(path)
    await queue.enqueue('before')
    elsewhere(path, TABLE)
    return { path, queue }
  }

  it('is found by the regular search', async () => {
    const { path, queue } = await inUse()
    await holdElsewhere(path)
    using db = new DatabaseSync(path)
    db.exec(ORDER)
    await until('a request is refused', () => queue.stats().then(() => false, Boolean))
    await expect(queue.enqueue('refused')).rejects.toMatchObject(REFUSAL)
    expect(storedIn(path)).toBe('1 messages, 1 orders')
  })

  it.runIf(listsLocks).each([
    ['alone', async () => {}],
    ['beside another process', holdElsewhere],
  ])('overwrites no confirmed message with its first transaction, %s', async (_, surround) => {
    withoutRegularSearch()
    const { path, queue } = await inUse()
    await surround(path)
    using db = new DatabaseSync(path)
    db.exec(`BEGIN; ${ORDER}`)
    await expect(queue.enqueue('refused')).rejects.toMatchObject(REFUSAL)
    await queue.close()
    expect(elsewhere(path, 'BEGIN IMMEDIATE')).toBe('database is locked')
    db.exec('COMMIT')
    expect(storedIn(path)).toBe('1 messages, 1 orders')
    expect(elsewhere(path, ORDER)).toBe('undefined')
  })

  it.runIf(listsLocks)('gets enqueueIn refused', async () => {
    const path = newPath()
    const own = new Database(path)
    own.exec(`PRAGMA journal_mode = WAL; ${TABLE}`)
    const queue = queueIn(own)
    queue.enqueueIn(own, 'before')
    withoutRegularSearch()
    using db = new DatabaseSync(path)
    db.exec(`BEGIN; ${ORDER}`)
    expect(() => queue.enqueueIn(own, 'refused')).toThrow(expect.objectContaining(REFUSAL))
    db.exec('COMMIT')
    expect(storedIn(path)).toBe('1 messages, 1 orders')
  })
})

/** In its exclusive mode, SQLite uses no index, as Turso does. */
const EXCLUSIVE = `PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; ${TABLE}`

describe.runIf(listsLocks)('a second copy without an index', () => {
  it('gets requests and listings refused if it has opened the file first, and keeps its commits', async () => {
    const path = newPath()
    const db = new DatabaseSync(path)
    db.exec(`${EXCLUSIVE}; ${ORDER}`)
    await using backend = sqliteBackend(path)
    await expect(backend.queues()).rejects.toMatchObject(REFUSAL)
    await expect(new Queue('orders', { backend }).enqueue('refused')).rejects.toMatchObject(REFUSAL)
    expect(existsSync(`${path}-wal`)).toBe(true)
    db.exec(ORDER)
    db.close()
    await new Queue('orders', { backend }).enqueue('kept')
    expect(storedIn(path)).toBe('1 messages, 2 orders')
  })

  it('gets the very next commit refused if it opens the file later', async () => {
    withoutRegularSearch()
    const path = newPath()
    const queue = queueIn(path)
    await queue.enqueue('before')
    const db = new DatabaseSync(path)
    db.exec(`${EXCLUSIVE}; ${ORDER}`)
    await expect(queue.enqueue('refused')).rejects.toMatchObject(REFUSAL)
    db.exec(ORDER)
    db.close()
    await queue.enqueue('after')
    expect(storedIn(path)).toBe('2 messages, 2 orders')
  })
})

describe('one copy', () => {
  it('may lock the file exclusively for a short migration', async () => {
    const path = newPath()
    const migration = new Database(path)
    migration.exec(`${EXCLUSIVE}; ${ORDER}`)
    using check = vi.spyOn(SecondCopy.prototype, 'isLockedWithoutIndex')
    const enqueued = queueIn(path).enqueue('a')
    await until('the backend has met the lock', () => check.mock.calls.length > 0)
    migration.close()
    await enqueued
    expect(storedIn(path)).toBe('1 messages, 1 orders')
  })

  it('may open and close the file in several threads at once', async () => {
    const path = newPath()
    await using backend = sqliteBackend(path, { durability: 'normal' })
    await new Queue('orders', { backend }).enqueueAll(range(6).map((payload) => ({ payload })))
    await backend.close()
    const taken = await Promise.all(range(6).map(() => once(new Worker(THREAD, { workerData: path }), 'message')))
    expect(taken.flat().sort()).toEqual(range(6))
  })

  it.runIf(listsLocks)('may run in a script that holds the file under flock', async () => {
    const path = newPath()
    const descriptor = openSync(path, 'a')
    onTestFinished(() => closeSync(descriptor))
    // The lock belongs to the open file, which the child shares with this process.
    execFileSync('flock', ['--exclusive', '3'], { stdio: ['ignore', 'ignore', 'ignore', descriptor] })
    // A crashed process may leave a log without an index.
    writeFileSync(`${path}-wal`, '')
    const queue = queueIn(path)
    await queue.enqueue('a')
    await queueIn(path).enqueue('b')
    expect(await queue.stats()).toMatchObject({ ready: 2 })
  })

  it.each(['DELETE', 'WAL'])('may hold the file in the mode %s, although node:sqlite is loaded', async (mode) => {
    const path = newPath()
    const db = new Database(path)
    onTestFinished(() => void db.close())
    db.exec(`PRAGMA journal_mode = ${mode}; ${TABLE}`)
    const queue = queueIn(path)
    await queue.enqueue('a')
    db.exec(ORDER)
    await queueIn(db).enqueue('b')
    expect(storedIn(path)).toBe('2 messages, 1 orders')
  })

  it('may have a reader, a backup, another thread and a watch of the index', async () => {
    const path = newPath()
    await queueIn(path).enqueue('a')
    const reader = new Database(path, { readonly: true })
    const watch = openSync(`${path}-shm`, 'r')
    onTestFinished(() => void [reader.close(), closeSync(watch)])
    await reader.backup(`${path}.backup`)
    expect(await once(new Worker(THREAD, { workerData: path }), 'message')).toEqual(['a'])
    await queueIn(path).enqueue('b')
  })

  it.runIf(listsLocks)('needs no search for a commit, also beside a second copy on another file', async () => {
    const [queue, db] = [queueIn(newPath()), new DatabaseSync(newPath())]
    db.exec(`PRAGMA journal_mode = WAL; ${TABLE}`)
    await queue.enqueue('first')
    withoutRegularSearch()
    using search = vi.spyOn(SecondCopy.prototype, 'check')
    for (const payload of range(20)) await Promise.all([queue.enqueue(payload), db.exec(ORDER)])
    expect(search).not.toHaveBeenCalled()
  })
})
