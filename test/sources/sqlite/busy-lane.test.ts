/** A busy connection saves statements and checks of its files, and still notices a loss before its next commit. */
import { renameSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { dirname } from 'node:path'
import { Queue } from 'millrace'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { Statements } from '../../../src/sources/sqlite/database.ts'
import { OpenFiles } from '../../../src/sources/sqlite/file/open-files.ts'
import { backendOn, Client, connect, freshPath } from '../../support/sources/sqlite/rig.ts'
import { until } from '../../support/wait.ts'
import { databaseInStoppedTime, stepClock } from './clocks.ts'

it('a claim writes few counters, and does not read the oldest outcome again in the same millisecond', async () => {
  const client = new Client(backendOn(databaseInStoppedTime()))
  await client.enqueue('a', 'b', 'c')
  await client.ack(await client.one())
  await client.one()
  using reads = vi.spyOn(Statements.prototype, 'row')
  using writes = vi.spyOn(Statements.prototype, 'of')
  await client.one()
  expect(reads.mock.calls.join()).not.toContain('state > 3')
  expect(writes.mock.calls.flat()).toContain(
    'UPDATE millrace_queues SET ready = ?,claimed = ?,readyBytes = ?,fence = ? WHERE id = ?',
  )
})

it('a claim does not read the backlog of a key again for each expired message', async () => {
  const client = new Client(backendOn(freshPath()))
  await client.driver.configure({ perKey: { concurrency: null, whenFailed: 'wait' } })
  await client.enqueue(...Array.from({ length: 1_100 }, (_, index) => ({ id: `m${index}`, key: 'a', ttlMs: 1 })))
  const storedAt = Date.now()
  await until('the messages have expired', () => Date.now() > storedAt + 5)
  using reads = vi.spyOn(Statements.prototype, 'rows')
  expect(await client.claim(100)).toEqual([])
  expect(reads.mock.results.flatMap(({ value }) => value).length).toBeLessThan(2_000)
})

describe('an enqueue without an id', () => {
  async function opened(): Promise<Queue<number>> {
    const queue = new Queue<number>('q', { backend: backendOn(freshPath()) })
    await queue.size()
    return queue
  }

  it('reads no message', async () => {
    const queue = await opened()
    using reads = vi.spyOn(Statements.prototype, 'row')
    await queue.enqueue(1)
    expect(reads.mock.calls.join()).not.toContain('millrace_messages')
  })

  it('lets the event loop run in a loop of awaited calls', async () => {
    const queue = await opened()
    for (const payload of [1, 2, 3]) {
      const other = vi.fn()
      setImmediate(other)
      await queue.enqueue(payload)
      expect(other).toHaveBeenCalled()
    }
  })
})

describe.skipIf(process.platform === 'win32')('files that are checked many times a millisecond', () => {
  /** Stops the clock in the end, so that only a change of the folder leads to a check of the files. */
  async function checkedOften(path: string): Promise<OpenFiles> {
    const database = connect(path)
    database.exec('PRAGMA journal_mode = WAL; CREATE TABLE own (value)')
    const files = new OpenFiles(database, path)
    const { ctimeMs } = statSync(dirname(path))
    await until('the clock of the file system has moved on', () => {
      database.exec('INSERT INTO own VALUES (1)')
      return statSync(files.logPath).ctimeMs > ctimeMs
    })
    const clock = stepClock(0.5)
    onTestFinished(() => clock[Symbol.dispose]())
    for (let checks = 0; checks < 200; checks += 1) files.findLoss()
    stepClock(0)
    expect(files.findLoss()).toBeUndefined()
    return files
  }

  it('are left alone while their folder is unchanged', async () => {
    const files = await checkedOften(freshPath())
    const { logBytes } = files
    files.database.exec('INSERT INTO own VALUES (2)')
    expect([files.findLoss(), files.logBytes]).toEqual([undefined, logBytes])
  })

  it.each<[string, (path: string) => void]>([
    ['the database is deleted', (path) => rmSync(path)],
    ['the database is renamed', (path) => renameSync(path, `${path}.moved`)],
    ['the log is deleted', (path) => rmSync(`${path}-wal`)],
    ['the index is deleted', (path) => rmSync(`${path}-shm`)],
  ])('are lost at once and for good when %s', async (_, change) => {
    const files = await checkedOften(freshPath())
    change(files.path)
    expect(files.findLoss()?.message).toContain('deleted or replaced')
    stepClock(0.5)
    for (let checks = 0; checks < 200; checks += 1) expect(files.findLoss()).toBeDefined()
  })

  it('are lost at once behind a symbolic link to another folder', async () => {
    const [path, link] = [freshPath(), freshPath()]
    symlinkSync(path, link)
    const files = await checkedOften(link)
    rmSync(`${path}-wal`)
    expect(files.findLoss()?.message).toContain('the log of')
  })
})
