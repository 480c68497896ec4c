/** Counts what a server reads for `queue.get`. `test/sources/sqlite/plans.gate.test.ts` holds the same verbs to the indexes of SQLite. */
import { Redis } from 'ioredis'
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import pg from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { DriverClient } from '../support/driver-client.ts'
import { intercepted } from '../support/intercepted.ts'
import { startEtcdProxy } from '../support/servers/etcd-proxy.ts'
import { startEtcd } from '../support/servers/etcd-server.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { keysIn } from '../support/sources/etcd/rig.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const STATES = ['done', 'dead', 'claimed', 'delayed', 'ready']

const STORES = {
  /** The commands, and each member of a set that a command reads whole. */
  async redis() {
    const server = await startRedis()
    const admin = new Redis(server.url)
    onTestFinished(() => Promise.all([admin.disconnect(), server.stop()]))
    await admin.config('SET', 'slowlog-log-slower-than', 0)
    async function costOf(work) {
      await admin.slowlog('RESET')
      await work()
      const commands = (await admin.slowlog('GET', 128)).map(([, , , words]) => words)
      const sizes = commands.map(([verb, key, , to]) => (verb === 'ZRANGE' && to === '-1' ? admin.zcard(key) : 1))
      return (await Promise.all(sizes)).reduce((sum, size) => sum + size)
    }
    return { backend: redisBackend(server.url), costOf }
  },
  /** The pages and index entries. */
  async postgres() {
    const server = await startPostgres({ settings: { autovacuum: 'off' } })
    const pool = new pg.Pool({ connectionString: server.url, max: 1, idleTimeoutMillis: 0 })
    onTestFinished(() => pool.end().then(() => server.stop()))
    async function readSoFar() {
      await pool.query('SELECT pg_stat_force_next_flush()')
      const { rows } =
        await pool.query(`SELECT sum(pg_stat_get_blocks_fetched(oid) + pg_stat_get_tuples_returned(oid))::int
        FROM pg_class WHERE relnamespace = 'millrace'::regnamespace`)
      return rows[0].sum
    }
    async function costOf(work) {
      const before = await readSoFar()
      await work()
      return (await readSoFar()) - before
    }
    return { backend: postgresBackend(pool), costOf }
  },
  /** The keys. */
  async etcd() {
    const server = await startEtcd()
    const proxy = await startEtcdProxy(server.port)
    onTestFinished(() => Promise.all([proxy.stop(), server.stop()]))
    async function costOf(work) {
      proxy.forget()
      await work()
      return keysIn(proxy)
    }
    return { backend: etcdBackend({ hosts: proxy.url }), costOf }
  },
}

/** Stores `count` messages in each state. */
async function fill(backend: Backend, count: number): Promise<Queue> {
  const queue = new Queue(`jobs${count}`, { backend, ...(backend.features.history && { history: {} }) })
  const client = new DriverClient(backend, queue.name)
  for (const state of STATES) {
    const delayMs = state === 'delayed' ? HOUR_MS : 0
    await queue.enqueueAll(Array.from({ length: count }, (_, payload) => ({ id: state + payload, payload, delayMs })))
    while (state !== 'ready' && (await queue.size()) > 0) {
      const claims = await client.claim(100, { leaseMs: HOUR_MS })
      const end = { done: { kind: 'ack' }, dead: { kind: 'dead-letter', reason: 'no' } }[state]
      if (end)
        await client.driver.settle(
          claims.map(({ id, token }) => ({ id, token, ...end })),
          client.token(),
        )
    }
  }
  return queue
}

it.for(Object.keys(STORES))('on %s, get() costs the same in a long queue', async (store) => {
  const { backend, costOf } = await STORES[store]()
  onTestFinished(() => backend.close())
  const costsWith = async (count: number) => {
    const queue = await fill(backend, count)
    const costs = {}
    // The cheapest of three counts, because a clean-up of the store may run meanwhile.
    for (const state of [...STATES, undefined])
      for (const number of [count - 1, count - 20, count - 40]) {
        const cost = await costOf(async () => expect((await queue.get(`${state}${number}`))?.state).toBe(state))
        costs[state] = Math.min(costs[state] ?? cost, cost)
      }
    return costs
  }
  const [short, long] = [await costsWith(120), await costsWith(500)]
  for (const state in short) expect.soft(long[state], state).toBeLessThan(short[state] + 100)
})

it('get() does not let the store count the messages ahead of a ready one', async () => {
  await using queue = new Queue('jobs', { backend: intercepted({ explain: () => expect.unreachable() }) })
  await queue.enqueue(1, { id: 'a' })
  expect(await queue.get('a')).toMatchObject({ state: 'ready' })
})
