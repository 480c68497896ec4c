/** One of three workers. Reports when each call starts: long calls of the queue `lanes`, and short ones of `calls` under a rateLimit. */
import { setTimeout } from 'node:timers/promises'
import { type Delivery, mergeMap, pipe, Queue, rateLimit, runWorker } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { BACKENDS, type StoreName } from './shared-limit/backends.js'

const [store, url = ''] = process.argv.slice(2)
const backend = store === 'etcd' ? etcdBackend(url) : BACKENDS[store as StoreName](url)
const [lanes, calls] = [new Queue('lanes', { backend }), new Queue('calls', { backend })]

async function hold({ key }: Delivery<unknown>): Promise<void> {
  process.send?.({ queue: 'lanes', key, at: Date.now() })
  await setTimeout(1_000)
}

const flow = pipe(
  calls.source(),
  rateLimit({ name: 'api', backend, by: ({ key }) => key, limit: 2, perMs: 1_000, limitsFrom: calls }),
  mergeMap(({ key }) => void process.send?.({ queue: 'calls', key, at: Date.now() }), 16),
)
process.send?.({})
await Promise.all([lanes.runWorker(hold, { concurrency: 32 }), runWorker(flow)])
await backend.close()
