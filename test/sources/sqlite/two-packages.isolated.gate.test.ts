/** better-sqlite3 and `node:sqlite` ignore each other's locks within one process. This program loads only `node:sqlite`. */
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { Worker } from 'node:worker_threads'
import { BackendError, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { bundled } from '../../support/bundled.ts'

const THREAD = await bundled(new URL('children/take-in-thread.ts', import.meta.url))

const newPath = () => join(mkdtempSync(join(tmpdir(), 'packages-')), 'shop.db')

function queueIn(database): Queue {
  const backend = sqliteBackend(database)
  onTestFinished(() => backend.close())
  return new Queue('orders', { backend })
}

it('refuses the path of a file that node:sqlite holds, and takes that connection instead', async () => {
  const path = newPath()
  const refused = queueIn(path)
  using db = new DatabaseSync(path)
  for (const call of [() => refused.enqueue('lost'), () => sqliteBackend(path).queues()]) {
    await expect(call()).rejects.toThrow(BackendError)
    await expect(call()).rejects.toThrow('sqliteBackend(db)')
  }
  await using queue = queueIn(db)
  await queue.enqueue('kept')
  expect(await queue.take()).toBe('kept')
})

it('refuses it also after the backend has opened and closed the file', async () => {
  const path = newPath()
  const first = queueIn(path)
  await first.enqueue('a')
  await first.close()
  using _db = new DatabaseSync(path)
  await expect(queueIn(path).enqueue('lost')).rejects.toThrow('sqliteBackend(db)')
})

it('refuses it beside another backend that has got a connection of node:sqlite', async () => {
  const path = newPath()
  using db = new DatabaseSync(path)
  await using queue = queueIn(db)
  await queue.enqueue('a')
  await expect(queueIn(path).enqueue('lost')).rejects.toThrow('sqliteBackend(db)')
})

it('takes the path beside node:sqlite on another file, after its close, and for a second backend', async () => {
  const path = newPath()
  using _other = new DatabaseSync(newPath())
  new DatabaseSync(path).close()
  await queueIn(path).enqueue('a')
  expect(await queueIn(path).take()).toBe('a')
})

it('takes the path beside a backend of another thread', async () => {
  const path = newPath()
  await queueIn(path).enqueue('a')
  const thread = new Worker(THREAD, { workerData: path })
  expect(await once(thread, 'message')).toEqual(['a'])
})

it('refuses it beside a backend for another file of its folder', async () => {
  const path = newPath()
  await queueIn(`${path}.jobs`).enqueue('a')
  using _db = new DatabaseSync(path)
  await expect(queueIn(path).enqueue('lost')).rejects.toThrow('sqliteBackend(db)')
})
