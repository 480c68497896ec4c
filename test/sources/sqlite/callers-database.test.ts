/** Effects of the caller's own database, and of other users of the file, on a working backend. */
import { dirname } from 'node:path'
import { StoreVersionError } from 'millrace'
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  backendOn,
  Client,
  clientOn,
  connect,
  Database,
  firstValue,
  freshPath,
  IS_BUILT_IN,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'

it('a database that was opened by a relative path keeps its file when the process changes its directory', async () => {
  const [here, there] = [freshPath(), freshPath()]
  const before = process.cwd()
  process.chdir(dirname(here))
  const owner = connect('queues.db')
  owner.exec('CREATE TABLE mine (a)')
  const backend = backendOn(owner)
  process.chdir(dirname(there))
  connect('queues.db').exec('CREATE TABLE theirs (a)')
  try {
    await new Client(backend).enqueue('a')
    expect(firstValue(connect(there), `SELECT count(*) FROM sqlite_schema WHERE name GLOB 'millrace_*'`)).toBe(0)
    expect(firstValue(connect(here), `SELECT count(*) FROM sqlite_schema WHERE name GLOB 'millrace_*'`)).not.toBe(0)
  } finally {
    process.chdir(before)
  }
})

// `built-in.test.ts` has this option of `node:sqlite`.
it.skipIf(IS_BUILT_IN)('a shared database in memory works if its owner reads big integers', async () => {
  const owner = connect(':memory:')
  owner.defaultSafeIntegers(true)
  const client = clientOn(owner)
  expect(await client.enqueue('a')).toEqual(['enqueued'])
  expect(await client.claim()).toHaveLength(1)
})

it('a shared database in memory is unavailable while its owner iterates over rows, and then works again', async () => {
  const owner = connect(':memory:')
  const client = clientOn(owner)
  await client.enqueue('a')
  owner.exec('CREATE TABLE mine (a); INSERT INTO mine VALUES (1), (2)')
  let asked: Promise<unknown> | undefined
  for (const _ of owner.prepare('SELECT * FROM mine').iterate()) {
    asked ??= client.enqueue('b')
    await new Promise((resolve) => setImmediate(resolve))
  }
  expect(await asked).toEqual(['enqueued'])
})

describe('a huge ageing step', () => {
  it.each([1e15, 1e300])('orders messages by priority (%d ms)', async (stepMs) => {
    const queue = queueOn(backendOn(freshPath()), { ageing: { stepMs } })
    await queue.enqueue('a', { priority: 60_000 })
    await queue.enqueue('b', { priority: 1 })
    expect((await queue.tryReceive())?.payload).toBe('b')
  })
})

it('a lock during the check of the version is waited for, and not reported as a foreign table', async () => {
  let busy = 3
  class Locked extends Database {
    override prepare<B extends unknown[] | object = unknown[], R = unknown>(sql: string) {
      if (sql.includes('FROM millrace_meta') && busy-- > 0)
        throw Object.assign(new Error('database is locked'), { code: 'SQLITE_BUSY_RECOVERY' })
      return super.prepare<B, R>(sql) as never
    }
  }
  const path = freshPath()
  await clientOn(path).stats()
  const owner = new Locked(path)
  onTestFinished(() => void owner.close())
  expect(await clientOn(owner).enqueue('a')).toEqual(['enqueued'])
})

it('a working process refuses to go on when a newer version changes the tables', async () => {
  const path = freshPath()
  const client = clientOn(path)
  await client.enqueue('a')
  const other = connect(path)
  other.exec('UPDATE millrace_meta SET version = version + 1')
  await expect(client.enqueue('b')).rejects.toThrow(StoreVersionError)
  await expect(client.claim()).rejects.toThrow(StoreVersionError)
  await expect(queueOn(client.backend, {}, 'new').stats()).rejects.toThrow(StoreVersionError)
  expect(other.prepare('SELECT count(*) AS n FROM millrace_queues').get()).toEqual({ n: 1 })
  other.exec('UPDATE millrace_meta SET version = version - 1')
  expect(await client.claim()).toHaveLength(1)
})
