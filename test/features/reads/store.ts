/** A filled store behind a proxy that counts the bytes of its replies. */
import { Redis } from 'ioredis'
import { type Backend, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { Schedules, Workflow } from 'millrace/workflow'
import { onTestFinished } from 'vitest'
import { range } from '../../../conformance/wait.ts'
import { headersOfOrigin } from '../../../src/contract/reserved/origin.ts'
import { DriverClient } from '../../support/driver-client.ts'
import { postgresUrl, startPostgres } from '../../support/servers/postgres/server.ts'
import { startRedis } from '../../support/servers/redis-server.ts'
import { startTcpProxy } from '../../support/servers/tcp-proxy.ts'
import { until } from '../../support/wait.ts'

export const PAYLOAD = 'x'.repeat(1_000)
const DAY_MS = 86_400_000

const SERVERS = {
  async redis() {
    const server = await startRedis()
    const client = new Redis(server.url)
    async function storedBytes(): Promise<number> {
      const sizes = (await client.keys('*')).map((key) => client.memory('USAGE', key, 'SAMPLES', 0))
      return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)
    }
    const urlOf = ({ port }) => `redis://127.0.0.1:${port}`
    return { server, storedBytes, urlOf, backendOf: redisBackend, stop: () => client.quit().then(() => server.stop()) }
  },
  async postgres() {
    const server = await startPostgres()
    async function storedBytes(): Promise<number> {
      const tables = await server.query(`SELECT tablename FROM pg_tables WHERE schemaname = 'millrace'`)
      const rows = tables.map(({ tablename }) => `SELECT pg_column_size(t) AS size FROM millrace.${tablename} t`)
      return Number((await server.query(`SELECT sum(size) FROM (${rows.join(' UNION ALL ')}) sizes`))[0].sum)
    }
    return { server, storedBytes, urlOf: postgresUrl, backendOf: postgresBackend, stop: () => server.stop() }
  },
}

const letterOf = (at: number) => ({
  id: `letter-${at}`,
  payload: PAYLOAD,
  headers: headersOfOrigin({ queue: 'jobs', id: `job-${at}`, reason: 'Error: the card has no funds', attempts: 3 }),
})

async function addAll(queue: Queue, count: number, entryOf: (at: number) => object): Promise<void> {
  for (let from = 0; from < count; from += 500)
    await queue.enqueueAll(range(Math.min(500, count - from)).map((at) => entryOf(from + at)) as never)
}

/** `jobs` gets a tenth of `size` in each state, and the workflow a fiftieth as runs. */
async function fill(backend: Backend, size: number): Promise<void> {
  const jobs = new Queue('jobs', { backend, perKey: {}, history: {} })
  const jobOf =
    (state: string, more = {}) =>
    (at: number) => ({ id: `${state}-${at}`, payload: PAYLOAD, key: `k${at % 2}`, ...more })
  const worker = new DriverClient(backend, 'jobs')
  const ends = {
    finished: { kind: 'ack' },
    dead: { kind: 'dead-letter', reason: 'Error: no' },
    retry: { kind: 'requeue', delayMs: DAY_MS, countAttempt: true, reason: 'Error: later' },
  }
  for (const [state, end] of Object.entries(ends)) {
    await addAll(jobs, size / 10, jobOf(state))
    for (
      let claims = await worker.claim(100, { leaseMs: DAY_MS });
      claims.length > 0;
      claims = await worker.claim(100, { leaseMs: DAY_MS })
    )
      await worker.driver.settle(claims.map(({ id, token }) => ({ ...end, id, token })) as never, worker.token())
  }
  await addAll(jobs, size / 10, jobOf('ready'))
  await addAll(jobs, size / 10, jobOf('delayed', { delayMs: 2 * DAY_MS }))
  await worker.claim(10, { leaseMs: DAY_MS })

  const [orders, stop] = [new Workflow('orders', { backend }), new AbortController()]
  const working = orders.work((run) => run.waitFor('paid'), { signal: stop.signal })
  await Promise.all(range(size / 50).map((at) => orders.start(PAYLOAD, { id: `run-${at}` })))
  const runs = new DriverClient(backend, '@workflow/orders')
  await until('all runs wait', () => runs.driver.stats().then(({ ready, claimed }) => ready + claimed === 0))
  stop.abort()
  await working
  await new Schedules('shop', { backend }).set('report', jobs, PAYLOAD, { cron: '0 0 1 1 *' })
}

/** The queue `refused` gets `size` routed letters. */
export async function filledStore(kind: keyof typeof SERVERS, size: number, only?: 'only letters') {
  const { server, storedBytes, urlOf, backendOf, stop } = await SERVERS[kind]()
  const traffic = { fetchedBytes: 0 }
  const proxy = await startTcpProxy(server.port, () => ({
    requests() {},
    replies(chunk) {
      traffic.fetchedBytes += chunk.length
      return { passed: [chunk], cut: false }
    },
  }))
  const [direct, backend] = [backendOf(server.url), backendOf(urlOf(proxy))]
  onTestFinished(async () => {
    await Promise.all([direct.close(), backend.close()])
    await Promise.all([proxy.stop(), stop()])
  })
  const [refused, jobs] = [new Queue('refused', { backend: direct }), new Queue('jobs', { backend: direct })]
  await addAll(refused, size, letterOf)
  if (!only) await fill(direct, size)
  let changes = 0
  /** One job changes, and one letter comes. */
  async function change(): Promise<void> {
    await jobs.enqueue(PAYLOAD, { id: 'delayed-1', key: 'k1', delayMs: 2 * DAY_MS, ifExists: 'replace' })
    await refused.enqueueAll([letterOf(size + changes++)])
  }
  return { backend, url: urlOf(proxy), traffic, storedBytes, change, letters: () => size + changes }
}
