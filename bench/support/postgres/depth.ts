/** The cost of a claim, of `stats()` and of the page's reads, with a thousand and with a million messages. No proxy delays them. */
import assert from 'node:assert/strict'
import { type Backend, type Delivery, type Entry, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import type { PostgresServer } from '../../../test/support/servers/postgres/server.js'
import type { Amounts, Contender, Scenario } from '../scenario.js'
import { quantile } from '../statistics.js'
import { scaled } from '../trial.js'
import { numbers } from '../workflows/flows.js'
import { startDashboard } from './dashboard.js'
import { inBatches, PAYLOAD } from './product.js'
import { vacuum } from './workers.js'

const CALLS = scaled(30)
const READS = {
  overview: 'queues',
  queue: 'queues/jobs/history',
  'ready messages': 'queues/jobs/messages?state=ready',
  'delayed messages': 'queues/jobs/messages?state=delayed',
  'last message': 'queues/jobs/message?id=last',
  'dead letters': 'queues/jobs/dead-groups',
}

export function depthScenarios(server: PostgresServer): Scenario[] {
  return (['plain', 'keys'] as const).map((kind) => ({
    title: `depth, ${kind}: a tenth of the messages is delayed`,
    baseline: '1000 messages',
    rounds: 7,
    contenders: [1_000, Math.max(2_000, scaled(1_000_000))].map((depth) => atDepth(server, kind, depth)),
  }))
}

/** Each contender has its own tables. With keys, each key has ten messages. */
function atDepth(server: PostgresServer, kind: 'plain' | 'keys', depth: number): Contender {
  const schema = `${kind}_${depth}`
  const backend = postgresBackend(server.url, { schema })
  const queue = new Queue('jobs', { backend, onWarning() {}, ...(kind === 'keys' && { perKey: { concurrency: 1 } }) })
  const entryOf = (number: number): Entry<unknown> => ({
    payload: PAYLOAD,
    delayMs: number % 10 === 9 ? 86_400_000 : 0,
    ...(kind === 'keys' && { key: `key ${Math.floor(number / 10)}` }),
  })
  const claim = async (): Promise<Delivery<unknown>> => (await queue.tryReceive()) ?? assert.fail('the queue is empty')
  return {
    name: `${depth} messages`,
    async setUp() {
      await inBatches(depth, (batch) => queue.enqueueAll(batch.map(entryOf)))
      await queue.enqueue(PAYLOAD, { id: 'last', priority: 1 })
      for (const _ of numbers(CALLS)) await (await claim()).deadLetter('broken')
      await vacuum(server, schema)
    },
    async run() {
      await queue.enqueueAll(numbers(CALLS).map((number) => entryOf(10 * number)))
      const claimMs = await medianMs(async () => (await claim()).ack())
      const statsMs = await medianMs(() => queue.stats())
      return { amounts: { 'claim and ack, ms': claimMs, 'stats(), ms': statsMs, ...(await readPage(backend)) } }
    },
    tearDown: () => backend.close(),
  }
}

async function medianMs(call: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (const _ of numbers(CALLS)) {
    const beganAt = performance.now()
    await call()
    times.push(performance.now() - beganAt)
  }
  return quantile(times, 0.5)
}

/** Starts a new dashboard, which has no cached answers. */
async function readPage(backend: Backend): Promise<Amounts> {
  await using page = await startDashboard(backend)
  const times: Record<string, number> = {}
  for (const [name, path] of Object.entries(READS)) times[`page: ${name}, ms`] = await page.get(path)
  return times
}
