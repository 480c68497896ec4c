/** A long error that each attempt repeats is stored once. The conformance suite checks that readers get all repeats. */
import Database from 'better-sqlite3'
import type { Backend } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { expect, it, onTestFinished } from 'vitest'
import { queueOn } from '../support/queues.ts'
import { backendOn, freshServer } from '../support/sources/redis/harness.ts'

const ERROR = 'x'.repeat(2_000)

async function failTenTimes(backend: Backend): Promise<void> {
  const queue = queueOn(backend, { maxDeliveries: 25 }, 'q')
  await queue.enqueue('a', { id: 'a' })
  for (let count = 0; count < 10; count += 1) await (await queue.receive()).requeue({ reason: ERROR, delayMs: 0 })
}

it('on SQLite, whose rules memory, PostgreSQL and etcd share', async () => {
  const database = new Database(':memory:')
  const backend = sqliteBackend(database)
  onTestFinished(() => backend.close())
  await failTenTimes(backend)
  expect(database.prepare('SELECT length(errors) FROM millrace_messages').pluck().get()).toBeLessThan(2 * ERROR.length)
})

it('on Redis', async () => {
  const server = await freshServer()
  await failTenTimes(backendOn(server.url))
  expect(Number(await server.command('HSTRLEN', 'millrace:{q}:messages', 'a'))).toSatisfy(
    (bytes) => ERROR.length < bytes && bytes < 2 * ERROR.length,
  )
})
