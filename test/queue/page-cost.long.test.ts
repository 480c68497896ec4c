/** Counts the requests and bytes of `queue.peekPage` on the wire. `MILLRACE_SCALE=10` stores ten times as many jobs. */
import { type Backend, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { expect, it, onTestFinished } from 'vitest'
import { DriverClient } from '../support/driver-client.ts'
import { scaled } from '../support/scale.ts'
import { startPostgres } from '../support/servers/postgres/server.ts'
import { startRedis } from '../support/servers/redis-server.ts'
import { startTcpProxy } from '../support/servers/tcp-proxy.ts'
import { ignoreStalls } from '../support/steady-clock.ts'

ignoreStalls()

const HOUR_MS = 3_600_000
const BATCH = 500
const COUNTS = { finished: 5_000, dead: 1_000, claimed: 500, delayed: 500, ready: 10_000 }
const ENDS = { finished: { kind: 'ack' }, dead: { kind: 'dead-letter', reason: 'Error: no such user' } }
const OPTIONS = { history: { maxMessages: scaled(COUNTS.finished) } }

/**
 * `mark` occurs once for each request: the head of a command of Redis, and the ReadyForQuery of PostgreSQL, except the
 * one that ends a login.
 */
const STORES = {
  redis: { start: startRedis, backendOf: redisBackend, side: 'requests', mark: /\*\d+\r\n\$/g },
  postgres: {
    start: startPostgres,
    backendOf: postgresBackend,
    side: 'replies',
    mark: /(?<!K\0\0\0\f.{8})Z\0\0\0.[ITE]/gs,
  },
}

async function fill(backend: Backend): Promise<void> {
  const queue = new Queue('jobs', { backend, ...OPTIONS })
  const client = new DriverClient(backend, 'jobs')
  for (const [state, count] of Object.entries(COUNTS)) {
    const entry = { payload: 'x'.repeat(1_000), delayMs: state === 'delayed' ? HOUR_MS : 0 }
    for (let stored = 0; stored < scaled(count); stored += BATCH)
      await queue.enqueueAll([{ ...entry, key: 'rare' }, ...Array(BATCH - 1).fill(entry)])
    while (state !== 'ready' && (await queue.size()) > 0) {
      const claims = await client.claim(BATCH, { leaseMs: HOUR_MS })
      const commands = claims.map(({ id, token }) => ({ id, token, ...ENDS[state] }))
      if (state in ENDS) await client.driver.settle(commands, client.token())
    }
  }
  await backend.close()
}

it.for(Object.keys(STORES))('on %s, ten jobs and their total take three requests and 50 kB at most', async (store) => {
  const { start, backendOf, side, mark } = STORES[store]
  const server = await start()
  onTestFinished(() => server.stop())
  await fill(backendOf(server.url))
  let wire = { requests: '', replies: '' }
  const proxy = await startTcpProxy(server.port, () => ({
    requests(chunk) {
      wire.requests += chunk.toString('latin1')
    },
    replies(chunk) {
      wire.replies += chunk.toString('latin1')
      return { passed: [chunk], cut: false }
    },
  }))
  onTestFinished(() => proxy.stop())
  const backend = backendOf(server.url.replace(`:${server.port}`, `:${proxy.port}`))
  await using queue = new Queue('jobs', { backend, ...OPTIONS })
  // The first call connects, and reads the settings.
  await queue.get('no job')

  for (const [state, count] of Object.entries(COUNTS)) {
    let after: string | undefined
    for (const page of ['first', 'second']) {
      wire = { requests: '', replies: '' }
      const { items, total, next } = await queue.peekPage({ state, limit: 10, after })
      after = next
      const [requests, bytes] = [wire[side].match(mark).length, wire.requests.length + wire.replies.length]
      expect([items.length, total]).toEqual([10, scaled(count)])
      expect.soft(requests, `the requests of the ${page} page of ${state}`).toBeLessThanOrEqual(3)
      expect.soft(bytes, `the bytes of the ${page} page of ${state}`).toBeLessThanOrEqual(50_000)
    }
  }

  wire = { requests: '', replies: '' }
  const { total } = await queue.peekPage({ state: 'dead', key: 'rare', limit: 10 })
  expect(total).toBe(scaled(COUNTS.dead) / BATCH)
  expect(wire.replies.length, 'the bytes of the dead letters of one key').toBeLessThanOrEqual(scaled(50_000))
})
