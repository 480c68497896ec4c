/** A worker of two queues. It holds each message of `lanes` until the test says `next`, and passes those of `calls` through a rateLimit. */
import { EventEmitter, once } from 'node:events'
import { mergeMap, pipe, Queue, rateLimit, runWorker } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

const [store, url] = process.argv.slice(2)
const backend = { sqlite: sqliteBackend, redis: redisBackend, postgres: postgresBackend, etcd: etcdBackend }[store](url)
const [lanes, calls] = ['lanes', 'calls'].map((name) => new Queue(name, { backend, leaseMs: 600_000 }))
const orders = new EventEmitter().setMaxListeners(0)
process.on('message', (order) => orders.emit(order))

async function hold({ key }): Promise<void> {
  process.send({ key, lanes: 1 })
  await once(orders, 'next')
  process.send({ key, lanes: -1 })
}

const quota = rateLimit({ name: 'api', backend, by: ({ key }) => key, limit: 2, perMs: 1_000, limitsFrom: calls })
const call = ({ key }) => void process.send({ key, at: Date.now() })
await Promise.all([
  lanes.runWorker(hold, { concurrency: 8, isolateKeys: false }),
  runWorker(pipe(calls.source(), quota, mergeMap(call, 8))),
])
