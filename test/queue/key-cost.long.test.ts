/** Counts the server's work for `peek({ key })`. `MILLRACE_SCALE=50` stores a million messages of other keys. */
import { Redis } from 'ioredis'
import { Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { expect, it, onTestFinished } from 'vitest'
import { range } from '../../conformance/wait.ts'
import { scaled } from '../support/scale.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const BATCH = 1_000

/** `work` resolves to a count that grows with each row or member that the server reads. */
const STORES = {
  redis: {
    start: startRedis,
    backendOf: redisBackend,
    async work({ url }): Promise<number> {
      const client = new Redis(url)
      const stats = await client.info('stats').finally(() => client.disconnect())
      return Number(/total_commands_processed:(\d+)/.exec(stats)?.[1])
    },
  },
  postgres: {
    start: startPostgres,
    backendOf: postgresBackend,
    async work(server): Promise<number> {
      // A session reports its reads when it ends.
      await expect
        .poll(() => server.query(`SELECT FROM pg_stat_activity WHERE application_name = 'millrace'`))
        .toEqual([])
      const [{ rows }] =
        await server.query(`SELECT seq_tup_read + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relid = t.relid)
        AS rows FROM pg_stat_user_tables t WHERE relname = 'messages'`)
      return Number(rows)
    },
  },
}

it.for(Object.keys(STORES))(
  'on %s, the cost of one key does not grow with the others',
  { timeout: scaled(60_000) },
  async (store) => {
    const { start, backendOf, work } = STORES[store]
    const server = await start()
    onTestFinished(() => server.stop())
    async function use(action: (queue: Queue) => Promise<unknown>): Promise<void> {
      await using backend = backendOf(server.url)
      await action(new Queue('jobs', { backend, perKey: {} }))
    }
    const add = (queue: Queue, count: number, keyOf: (at: number) => string, delayMs: number) =>
      queue.enqueueAll(range(count).map((at) => ({ payload: at, key: keyOf(at), delayMs: at % 2 ? delayMs : 0 })))
    async function look(queue: Queue): Promise<void> {
      expect(await Array.fromAsync(queue.peek({ key: 'acme' }))).toHaveLength(20)
      for (const state of ['ready', 'delayed'])
        expect(await queue.peekPage({ state, key: 'acme', limit: 5 })).toMatchObject({ total: 10 })
    }
    async function costBeside(more: number): Promise<number> {
      await use(async (queue) => {
        for (let stored = 0; stored < more; stored += BATCH)
          await add(queue, BATCH, (at) => `tenant ${at >> 2}`, HOUR_MS)
        // On Redis, the first listing builds the index.
        await look(queue)
      })
      const before = await work(server)
      await use(look)
      return (await work(server)) - before
    }

    await use((queue) => add(queue, 20, () => 'acme', 2 * HOUR_MS))
    const [few, many] = [await costBeside(1_000), await costBeside(scaled(20_000))]
    expect(few).toBeGreaterThan(20)
    expect(many).toBeLessThanOrEqual(2 * few)
  },
)
