/** What a history leaves in the file and in the server. */
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import { consume, type Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { all } from '../../../conformance/wait.ts'
import { openStore } from '../../support/cli/in-process.ts'
import { queueOn } from '../../support/queues.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'

const DAY_MS = 86_400_000
/** More messages than two steps delete. */
const KEPT = 2_100

const [server, postgres] = await Promise.all([startRedis(), startPostgres()])
const onPostgres = postgresBackend(postgres.url)
const [redis, onRedis] = [new Redis(server.url), redisBackend(server.url)]
afterAll(async () => {
  redis.disconnect()
  await Promise.all([onRedis.close(), onPostgres.close()])
  await Promise.all([server.stop(), postgres.stop()])
})

async function finish(queue: Queue, length: number, result?: string): Promise<void> {
  const entries = Array.from({ length }, (_, at) => ({ payload: at, id: `m${at}`, key: `k${at}` }))
  while (entries.length > 0) await queue.enqueueAll(entries.splice(0, 1_000))
  await consume(queue.source({ until: 'empty' }), async () => result, { concurrency: 100 })
}

async function onSqlite() {
  const { folder, queue } = await openStore({ history: { maxMessages: KEPT } })
  const database = new Database(`${folder}/x.db`)
  onTestFinished(() => void database.close())
  return {
    queue,
    database,
    stored: async () => database.prepare('SELECT count(*) FROM millrace_history').pluck().get(),
  }
}

const STORES = {
  sqlite: onSqlite,
  postgres: async () => ({
    queue: queueOn(onPostgres, { history: { maxMessages: KEPT } }, 'bounded'),
    stored: async () => (await postgres.query(`SELECT FROM millrace.history WHERE queue = 'bounded'`)).length,
  }),
  redis: async () => ({
    queue: queueOn(onRedis, { history: { maxMessages: KEPT } }, 'bounded'),
    // The hash has its range, and three fields for each message.
    stored: async () => Math.max(0, (await redis.hlen('millrace:{bounded}:history')) - 1) / 3,
  }),
}

it.each(Object.entries(STORES))('%s stores no more than the setting allows, also after a change', async (_, open) => {
  const { queue, stored } = await open()
  await finish(queue, KEPT + 50)
  expect(await stored()).toBe(KEPT)
  await queue.configure({ history: { maxMessages: 5 } })
  expect(await stored()).toBe(5)
  await queue.configure({ history: null })
  expect(await stored()).toBe(0)
})

it.each([
  ['memory', memoryBackend()],
  ['postgres', onPostgres],
  ['redis', onRedis],
])('large results end a page on %s', async (_, backend) => {
  await finish(queueOn(backend, { history: {} }, 'large'), 2, 'x'.repeat(4_200_000))
  const driver = backend.open('large', { close: () => driver.close() })
  const { items, next } = await driver.finished({ limit: 9 })
  expect([items.length, next]).toEqual([1, '1'])
})

it("an ack in the caller's transaction keeps its message and its log only with the commit", async () => {
  const { queue, database, stored } = await onSqlite()
  await queue.enqueue('a')
  const delivery = await queue.receive()
  delivery?.log('booked')
  for (const end of ['ROLLBACK', 'COMMIT']) {
    database.exec('BEGIN')
    delivery?.ackIn(database)
    database.exec(end)
  }
  expect(await stored()).toBe(1)
  expect(await all(queue.peek({ state: 'finished' }))).toMatchObject([{ log: [{ text: 'booked' }] }])
})

it('Redis keeps the history of an idle queue for keepMs, and its settings for ever', async () => {
  const queue = queueOn(onRedis, { history: { keepMs: DAY_MS } }, 'idle')
  const daysOf = async (suffix: string) => Math.round((await redis.pttl(`millrace:{idle}:${suffix}`)) / DAY_MS)
  await finish(queue, 1)
  expect(await daysOf('history')).toBe(1)
  await queue.configure({ history: { keepMs: 90 * DAY_MS } })
  await queue.close()
  expect([await daysOf('history'), await redis.pttl('millrace:{idle}:queue')]).toEqual([90, -1])
})

it('Redis refuses a history whose key holds another value', async () => {
  await redis.set('millrace:{taken}:history', 'other')
  await expect(queueOn(onRedis, {}, 'taken').configure({ history: {} })).rejects.toThrow('{taken}:history')
})
