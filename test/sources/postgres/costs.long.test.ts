/** Counts the pages and index entries that the server reads for a piece of work. */
import { postgresBackend } from 'millrace/postgres'
import pg from 'pg'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { DEFAULT_SETTINGS } from '../../../src/contract/driver/driver.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { ignorePostgresStalls } from '../../support/servers/postgres/stalls.ts'
import { inTransactionOf } from '../../support/sources/postgres/operating/rig.ts'

ignorePostgresStalls()

const HOUR_MS = 3_600_000
const server = await startPostgres({ settings: { autovacuum: 'off' } })
afterAll(() => server.stop())
let schemas = 0

/** The one connection makes its plans while the tables are empty. */
async function open(settings, fieldsOf) {
  const schema = `s${schemas++}`
  const pool = new pg.Pool({ connectionString: server.url, max: 1, idleTimeoutMillis: 0 })
  const client = new DriverClient(postgresBackend(pool, { schema }), 'q')
  const { driver } = client
  onTestFinished(() => client.backend.close().finally(() => pool.end()))
  await driver.settings({ ...DEFAULT_SETTINGS, history: { keepMs: HOUR_MS, maxMessages: 5_000 }, ...settings })
  let count = 0
  const messages = (length, fields = {}) =>
    Array.from({ length }, () => ({
      id: `m${++count}`,
      bytes: Buffer.from('1'),
      priority: 0,
      delayMs: 0,
      ...fieldsOf(count),
      ...fields,
    }))
  const enqueue = (length, fields?) => driver.enqueue(messages(length, fields), client.token())
  const work = async (max, end = { kind: 'ack' }) => {
    const claims = await client.claim(max, { leaseMs: HOUR_MS })
    expect(claims).toHaveLength(max)
    await driver.settle(
      claims.map(({ id, token }) => ({ id, token, ...end })),
      client.token(),
    )
  }
  const readSoFar = async () => {
    await pool.query('SELECT pg_stat_force_next_flush()')
    const { rows } = await pool.query(
      `SELECT sum(pg_stat_get_blocks_fetched(oid) + pg_stat_get_tuples_returned(oid))::int AS read FROM pg_class WHERE relnamespace = $1::regnamespace`,
      [schema],
    )
    return rows[0].read
  }
  /** The cheapest of three, because a clean-up comes once a second. */
  const costOf = async (action) => {
    const costs: number[] = []
    while (costs.length < 3) {
      const before = await readSoFar()
      await action()
      costs.push((await readSoFar()) - before)
    }
    return Math.min(...costs)
  }
  const enqueueWithin = (length) =>
    inTransactionOf(pool, (tx) => driver.asyncTransactions.enqueue(tx, messages(length), {}))
  return { schema, client, driver, enqueue, enqueueWithin, work, costOf }
}

async function holdSnapshot() {
  const old = new pg.Client(server.url)
  await old.connect()
  onTestFinished(() => old.end())
  await old.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_current_xact_id()')
}

const rate = { limit: 10_000, perMs: 1, perKey: false }
const perKey = { concurrency: null, whenFailed: 'wait' }

describe.for([
  ['plain messages', {}, () => ({})],
  ['priorities', {}, (number) => ({ priority: number % 3 })],
  ['a rate', { rate }, () => ({})],
  ['a rate for each key', { rate: { ...rate, perKey: true } }, (number) => ({ key: `k${number % 2}` })],
  ['few keys', { perKey }, (number) => ({ key: `k${number % 2}` })],
  ['a limit for each key', { perKey: { ...perKey, maxLength: 100 } }, (number) => ({ key: `k${number >> 2}` })],
  ['a key for each message', { perKey }, (number) => ({ key: `k${number}` })],
] as const)('a queue with %s', ([, settings, fieldsOf]) => {
  it('does each piece of work at the same cost when it is long', async () => {
    const { client, driver, enqueue, work, costOf } = await open(settings, fieldsOf)
    let maxDeliveries = 5
    const actions = {
      work: () => enqueue(2).then(() => work(2)),
      stats: () => driver.stats(),
      ready: () => driver.list('ready', { limit: 5 }),
      delayed: () => driver.list('delayed', { limit: 5 }),
      heads: () =>
        Promise.all(['ready', 'delayed'].map((state) => driver.findHeads(state, { limit: 5, without: 'x' }))),
      dead: () => Promise.all([driver.deadLetters({ limit: 5 }), driver.lastDeadLetters(5)]),
      finished: () => Promise.all([driver.finished({ limit: 5 }), driver.finished({ limit: 5, id: 'none' })]),
      purge: () => driver.purge(['ready'], 2, client.token()),
      configure: () => driver.configure({ maxDeliveries: ++maxDeliveries }),
    }
    const costsWith = async (count) => {
      await enqueue(3 * count)
      await enqueue(count, { delayMs: HOUR_MS })
      await work(count)
      await work(count, { kind: 'dead-letter', reason: 'no' })
      const costs = {}
      for (const [name, action] of Object.entries(actions)) costs[name] = await costOf(action)
      return costs
    }
    const [short, long] = [await costsWith(110), await costsWith(1_000)]
    for (const name in actions) expect.soft(long[name], name).toBeLessThan(2 * short[name] + 100)
  })

  it('enqueues, claims and acks at the same cost under an old snapshot', async () => {
    const { enqueue, enqueueWithin, work, costOf } = await open(settings, fieldsOf)
    await holdSnapshot()
    const pass = async (count) => {
      await enqueueWithin(1)
      await enqueue(count - 1)
      await work(count)
    }
    await pass(500)
    const early = await costOf(() => pass(3))
    for (let round = 0; round < 60; round += 1) await pass(30)
    expect(await costOf(() => pass(3))).toBeLessThan(1.5 * early)
  })
})

it('a claim does not read the keys of the next priority for each message', async () => {
  const { client, enqueue, costOf } = await open({ perKey }, (number) => ({ key: `k${number}`, priority: 101 }))
  await enqueue(600, { key: 'urgent', priority: 100 })
  const alone = await costOf(() => client.claim(100))
  await enqueue(100)
  expect(await costOf(() => client.claim(100))).toBeLessThan(2 * alone)
})

it('ordered keys are claimed and acked at the same cost under an old snapshot', async () => {
  const { enqueue, work, costOf } = await open({ perKey: { ...perKey, concurrency: 1 } }, (number) => ({
    key: `k${number % 10}`,
  }))
  await enqueue(1_500)
  await holdSnapshot()
  const costAfter = async (rounds) => {
    for (let round = 0; round < rounds; round += 1) await work(10)
    return costOf(() => work(10))
  }
  const early = await costAfter(20)
  expect(await costAfter(100)).toBeLessThan(1.5 * early)
})

it('with 100,000 stored limits, claims and listings pay only for the deeper index', async () => {
  const { schema, driver, enqueue, work, costOf } = await open({ perKey: { ...perKey, concurrency: 1 } }, (number) => ({
    key: `k${number % 10}`,
  }))
  await enqueue(500)
  for (let key = 0; key < 10; key += 1) await driver.setKeyLimits(`k${key}`, { concurrency: 2 })
  const actions = [
    () => work(20),
    () => driver.setKeyLimits('k1', { concurrency: 2 }),
    () => driver.listKeyLimits({ after: 'k3', limit: 5 }),
  ]
  const costs = async () => [await costOf(actions[0]), await costOf(actions[1]), await costOf(actions[2])]
  for (let round = 0; round < 10; round += 1) await work(20)
  const few = await costs()
  await server.query(`INSERT INTO ${schema}.key_limits (queue, key, key_utf8, concurrency, limits)
    SELECT 'q', 'k' || n, ('k' || n)::bytea, 2, '{"concurrency":2}' FROM generate_series(10, 99999) n`)
  for (const [index, cost] of (await costs()).entries())
    expect.soft(cost, `${actions[index]}`).toBeLessThan(1.2 * few[index] + 20)
})
