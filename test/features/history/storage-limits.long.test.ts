/** What the bounds on dead letters and on the bytes of a history leave in each store. */
import Database from 'better-sqlite3'
import { Redis } from 'ioredis'
import { type Backend, consume, type Queue } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { openDriver } from '../../../src/contract/driver/whole-driver.ts'
import { readDetails } from '../../../src/diagnosis/evidence.ts'
import { findingsOf } from '../../../src/diagnosis/findings.ts'
import { bury, millrace, openStore } from '../../support/cli/in-process.ts'
import { operatorOf } from '../../support/http/routes/operator.ts'
import { expectStats, queueOn } from '../../support/queues.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { gate, until } from '../../support/wait.ts'

/** More messages than two steps delete. */
const MANY = 2_100

const [server, postgres] = await Promise.all([startRedis(), startPostgres()])
const [redis, onRedis, onPostgres] = [new Redis(server.url), redisBackend(server.url), postgresBackend(postgres.url)]
afterAll(async () => {
  redis.disconnect()
  await Promise.all([onRedis.close(), onPostgres.close()])
  await Promise.all([server.stop(), postgres.stop()])
})

/** Counts without a call of Millrace, because each call deletes. */
interface Store {
  readonly backend: Backend
  dead(queue: string): Promise<number>
  finished(queue: string): Promise<number>
  /** A waiting worker cleans up at its next poll. */
  hurry?(): Promise<unknown>
}

const rowsOf = async (table: string, condition: string) =>
  (await postgres.query(`SELECT FROM millrace.${table} WHERE ${condition}`)).length

const STORES: Record<string, () => Promise<Store>> = {
  async sqlite() {
    const { folder, backend } = await openStore({}, 'other')
    const database = new Database(`${folder}/x.db`)
    onTestFinished(() => void database.close())
    const count = async (from: string) => database.prepare(`SELECT count(*) FROM millrace_${from}`).pluck().get()
    return { backend, dead: () => count('messages WHERE state = 3'), finished: () => count('history') }
  },
  postgres: async () => ({
    backend: onPostgres,
    dead: (queue) => rowsOf('messages', `queue = '${queue}' AND state = 'dead'`),
    finished: (queue) => rowsOf('history', `queue = '${queue}'`),
    hurry: () => postgres.query('UPDATE millrace.queue_states SET cleaned_at = cleaned_at - 60000'),
  }),
  redis: async () => ({
    backend: onRedis,
    dead: (queue) => redis.hlen(`millrace:{${queue}}:messages`),
    finished: async (queue) => (await redis.hkeys(`millrace:{${queue}}:history`)).filter(Number).length,
  }),
}

async function endMany(queue: Queue, as: 'ack' | 'deadLetter', payload = '', length = MANY): Promise<void> {
  await queue.enqueueAll(Array.from({ length }, () => ({ payload })))
  await consume(queue.source({ until: 'empty' }), async (delivery) => void (await delivery[as]('no')), {
    concurrency: 300,
  })
}

describe.each(Object.entries(STORES))('on %s', (_, open) => {
  it('a lower maxDead deletes in bounded steps, configure awaits the last, and workers keep the bound', async () => {
    const { backend, dead } = await open()
    const queue = queueOn(backend, {}, 'lowered')
    await endMany(queue, 'deadLetter')
    const driver = backend.open('lowered', { close: () => driver.close() })
    await driver.configure({ retention: { outcomesMs: 0, maxOutcomes: 0, maxDead: 5 } })
    expect(await dead('lowered')).toBeGreaterThanOrEqual(MANY - 1_000)
    await queue.configure({ retention: { maxDead: 5 } })
    expect(await dead('lowered')).toBe(5)
    await bury(queue, ['a', 'b', 'c'])
    expect(await dead('lowered')).toBe(5)
    await expectStats(queue, { dead: 5, trimmedTotal: MANY - 2, purgedTotal: MANY - 2 })
  })

  it('a waiting worker deletes the dead letters of a quiet queue', async () => {
    const { backend, dead, hurry } = await open()
    const queue = queueOn(backend, { retention: { deadMs: 200 } }, 'quiet')
    const died = gate()
    const stop = new AbortController()
    const source = queue.source({ signal: stop.signal })
    const working = consume(source, ({ deadLetter }) => deadLetter('no').then(() => died.open())).catch(() => {})
    await queue.enqueue('a')
    await died.promise
    await until('the dead letter is deleted', async () => {
      await hurry?.()
      return (await dead('quiet')) === 0
    })
    stop.abort()
    await working
    await expectStats(queue, { trimmedTotal: 1 })
  })

  it('maxBytes counts and deletes a long history in bounded steps, and workers keep the bound', async () => {
    const { backend, finished } = await open()
    const queue = queueOn(backend, { history: {} }, 'long')
    await endMany(queue, 'ack', 'x'.repeat(1_000))
    const driver = backend.open('long', { close: () => driver.close() })
    await driver.configure({ history: { keepMs: 1e9, maxMessages: 1e9, maxBytes: 100_000 } })
    expect(await finished('long')).toBeGreaterThanOrEqual(MANY - 1_000)
    await queue.configure({ history: { maxBytes: 100_000 } })
    const kept = await finished('long')
    expect(kept).toSatisfy((count: number) => count > 65 && count < 85)
    await endMany(queue, 'ack', 'x'.repeat(1_000), 100)
    expect(Math.abs((await finished('long')) - kept)).toBeLessThanOrEqual(1)
  })
})

it('the command sets the bounds, and says how many dead letters they have deleted', async () => {
  const { url, queue } = await openStore()
  await bury(queue, ['a', 'b', 'c'])
  const flags = ['--max-dead', '1', '--keep-dead', '14d', '--max-history-bytes', '5000000']
  expect((await millrace('configure', url, 'q', '--max-dead', '1')).err).toContain(
    '--yes to delete 2 of the 3 dead letters',
  )
  expect(await queue.stats()).toMatchObject({ dead: 3 })
  const { settings } = JSON.parse((await millrace('configure', url, 'q', ...flags, '--yes', '--json')).out)
  expect(settings).toMatchObject({ retention: { maxDead: 1, deadMs: 14 * 86_400_000 }, history: { maxBytes: 5e6 } })
  expect((await millrace('status', url)).out).toMatch(/^q .* retention has deleted 2 dead letters$/m)
  expect((await millrace('configure', url, 'q', '--max-dead', 'none')).out).toMatch(/retention.maxDead +none +was 1/)
})

it.each([0, 1])('the diagnosis sees the deaths in a queue that stays at maxDead %i', async (maxDead) => {
  const backend = memoryBackend()
  const queue = queueOn(backend, { retention: { maxDead } }, 'q')
  const driver = openDriver(backend, 'q')
  await bury(queue, ['a'])
  const before = { at: Date.now() - 2_000, stats: await queue.stats() }
  await bury(queue, ['b', 'c', 'd'])
  const after = { at: Date.now(), stats: await queue.stats() }
  const findings = findingsOf('q', [before, after], await readDetails(driver, after))
  expect(findings).toMatchObject([{ code: 'failing', severity: maxDead ? 'alarm' : 'warning' }])
})

it('the metrics count the deleted dead letters', async () => {
  const backend = memoryBackend()
  await bury(queueOn(backend, { retention: { maxDead: 1 } }, 'q'), ['a', 'b', 'c'])
  const text = await (await operatorOf(backend).send('/metrics')).text()
  expect(text).toContain('millrace_queue_trimmed_total{queue="q"} 2')
  expect(text).toContain('millrace_queue_ended_total{queue="q",outcome="purged"} 2')
})
