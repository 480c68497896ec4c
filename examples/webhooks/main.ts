/** A webhook service: a web server that takes events, a worker that sends them, and a worker that checks failing endpoints. */
import type { Server } from 'node:http'
import { serve } from '@hono/node-server'
import { Redis } from 'ioredis'
import { type Delivery, type Failure, Queue, RetryAfter } from 'millrace'
import { redisBackend } from 'millrace/redis'
import { Endpoints, post } from './endpoints.ts'
import { GiveUp } from './give-up.ts'
import { Liveness } from './liveness.ts'
import { routes } from './routes.ts'

const { REDIS_URL = 'redis://127.0.0.1:6379', PORT = 3000 } = process.env
const { GIVE_UP_MS = 6 * 3_600_000, REPORT_MS = 5_000 } = process.env

const backend = redisBackend(REDIS_URL)
const hooks = new Queue<string>('hooks', { backend, perKey: {} })
const checks = new Queue<string>('checks', { backend, perKey: { concurrency: 1 } })
const database = new Redis(REDIS_URL).on('error', () => {}) // Millrace already warns while Redis is down.
const endpoints = new Endpoints(database)
const giveUp = new GiveUp(hooks, checks, endpoints, Number(GIVE_UP_MS))
const liveness = new Liveness(6 * Number(REPORT_MS))

async function send({ id, key = '', payload, signal }: Delivery<string>): Promise<void> {
  const endpoint = await endpoints.find(key)
  if (!endpoint) return // We have given up, and the purge has missed this event.
  const response = await post(endpoint, id, payload, signal)
  if (response.status === 429) throw new RetryAfter(response.headers.get('retry-after'))
  if (!response.ok) throw new Error(`${key} has answered ${response.status}`, { cause: response })
}

function onFailure(failure: Failure): void {
  console.error(`event ${failure.id} for ${failure.key}: ${failure.error}. Next: ${failure.next}`)
  giveUp.onFailure(failure)
}

const options = { fetch: routes(hooks, endpoints, liveness).fetch, hostname: '127.0.0.1', port: Number(PORT) }
const server = serve(options, ({ port }) => console.log(`http://127.0.0.1:${port}`)) as Server

// Both workers end at SIGTERM or Ctrl-C.
await Promise.all([
  hooks.runWorker(send, {
    concurrency: 32,
    timeoutMs: 10_000,
    afterAbort: 'keep',
    onFailure,
    onReport: liveness.onReport,
    reportEveryMs: Number(REPORT_MS),
  }),
  checks.runWorker((delivery) => giveUp.check(delivery), { concurrency: 8, timeoutMs: 30_000 }),
])

// The server closes first, because its last requests still enqueue. They get one second.
setTimeout(() => server.closeAllConnections(), 1_000).unref()
await new Promise((resolve) => server.close(resolve))
await backend.close()
database.disconnect()
