/** The file or its log disappears under an open backend. Nothing that is confirmed afterwards may be lost. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import type BetterSqlite from 'better-sqlite3'
import { BackendError, consume } from 'millrace'
import { describe, expect, it } from 'vitest'
import {
  backendOn,
  clientOn,
  connect,
  Database,
  expectWhole,
  freshPath,
  IS_BUILT_IN,
  queueOn,
} from '../../support/sources/sqlite/rig.ts'

const KILL = `process.kill(process.pid, 'SIGKILL')`

/** Runs code on the file in another process, and returns what it prints. */
function inOtherProcess(path: string, code: string): string {
  const Sqlite = IS_BUILT_IN ? `require('node:sqlite').DatabaseSync` : `require('better-sqlite3')`
  const program = `const db = new (${Sqlite})(process.argv[1]); ${code}; db.close()`
  const { stdout, stderr } = spawnSync(process.execPath, ['--no-warnings', '-e', program, path], { encoding: 'utf8' })
  expect(stderr).toBe('')
  return stdout.trim()
}

/** The ids that would be left if this process were killed now. */
function survivors(path: string): string {
  return inOtherProcess(
    path,
    `console.log(db.prepare('SELECT id FROM millrace_messages').all().map(({ id }) => id).join())`,
  )
}

/** The copy drops the locks of this process. So the other process deletes the log when it closes the file. */
function loseLog(path: string): void {
  for (const suffix of ['', '-wal', '-shm']) copyFileSync(path + suffix, `${path}.copy${suffix}`)
  survivors(path)
  expect(existsSync(`${path}-wal`)).toBe(false)
}

async function opened(database: string | BetterSqlite.Database) {
  const warnings: string[] = []
  const queue = queueOn(backendOn(database), { onWarning: ({ code }) => void warnings.push(code) })
  await queue.enqueue('', { id: 'before' })
  return { queue, warnings }
}

describe.skipIf(process.platform === 'win32')('after a copy of the open files with fs', () => {
  it('refuses the next enqueue, names the remedy, and stores the one after it', async () => {
    const path = freshPath()
    const { queue, warnings } = await opened(path)
    loseLog(path)
    await expect(queue.enqueue('', { id: 'refused' })).rejects.toThrow('VACUUM INTO')
    await queue.enqueue('', { id: 'after' })
    expect(survivors(path)).toBe('after,before')
    expect(warnings).toEqual(['MILLRACE_SQLITE_FILE_LOST'])
  })

  it('a worker goes on, although the loss hits its claim', async () => {
    const path = freshPath()
    const { queue } = await opened(path)
    await queue.enqueue('', { id: 'second' })
    const handled: string[] = []
    await consume(queue.source({ until: 'empty' }), async ({ id, ack }) => {
      await ack()
      if (handled.push(id) === 1) loseLog(path)
    })
    expect(handled).toEqual(['before', 'second'])
  })

  it('keeps the commits of a process that went on with a new log, and was killed', async () => {
    const path = freshPath()
    const { queue } = await opened(path)
    loseLog(path)
    inOtherProcess(path, `db.exec('CREATE TABLE theirs (a); INSERT INTO theirs VALUES (1)'); ${KILL}`)
    await expect(queue.enqueue('')).rejects.toThrow(BackendError)
    await queue.enqueue('', { id: 'after' })
    expect(connect(path).prepare('SELECT a FROM theirs').all()).toEqual([{ a: 1 }])
    expectWhole(connect(path))
  })

  it('refuses all writes until the caller has closed its own connection, which has the old log too', async () => {
    const path = freshPath()
    const own = connect(path)
    const { queue } = await opened(own)
    own.exec('CREATE TABLE mine (a)')
    loseLog(path)
    inOtherProcess(path, `db.exec('INSERT INTO mine VALUES (1)'); ${KILL}`)
    expect(() => queue.enqueueIn(own, '')).toThrow('was deleted')
    expect(() => queue.enqueueIn(own, '')).toThrow('close all connections')
    await expect(queue.enqueue('')).rejects.toThrow('close all connections')
    own.close()
    await queue.enqueue('', { id: 'after' })
    expect(survivors(path)).toBe('after,before')
  })
})

describe.skipIf(process.platform === 'win32')('a file that is changed by hand', () => {
  it.each(['-wal', '-shm'])('loses no confirmed message with its %s', async (suffix) => {
    const path = freshPath()
    const { queue } = await opened(path)
    rmSync(path + suffix)
    await expect(queue.enqueue('', { id: 'refused' })).rejects.toThrow('the log of')
    await queue.enqueue('', { id: 'after' })
    expect(survivors(path)).toBe('after,before')
  })

  it('is watched beside the target of a symbolic link', async () => {
    const [path, link] = [freshPath(), freshPath()]
    symlinkSync(path, link)
    const { queue } = await opened(link)
    rmSync(`${path}-wal`)
    await expect(queue.enqueue('')).rejects.toThrow('the log of')
  })

  it('takes all confirmed messages along when it is renamed', async () => {
    const [path, moved] = [freshPath(), freshPath()]
    const { queue } = await opened(path)
    renameSync(path, moved)
    await expect(queue.enqueue('')).rejects.toThrow('was deleted or replaced')
    expect(survivors(moved)).toBe('before')
  })

  it('does not get the old log when a backup is moved over it', async () => {
    const [path, backup] = [freshPath(), freshPath()]
    const client = clientOn(path)
    await client.enqueue('saved')
    const reader = new Database(path)
    reader.prepare('VACUUM INTO ?').run(backup)
    reader.close()
    await client.enqueue('later')
    renameSync(backup, path)
    await expect(client.enqueue('refused')).rejects.toThrow('was deleted or replaced')
    expect((await client.claim(9)).map(({ id }) => id)).toEqual(['saved'])
    expectWhole(connect(path))
  })
})
