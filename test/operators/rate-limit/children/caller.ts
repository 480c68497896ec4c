/** A worker with a queue of its own, under a daily quota in the store. It reports each call, and stops at any message. */
import { mergeMap, pipe, Queue, rateLimit, run } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { memoryBackend } from 'millrace/memory'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'

const [store, url, limit, messages] = process.argv.slice(2)
const backend = { sqlite: sqliteBackend, redis: redisBackend, postgres: postgresBackend, etcd: etcdBackend }[store](url)
const queue = new Queue('jobs', { backend: memoryBackend() })
await queue.enqueueAll(Array.from({ length: Number(messages) }, (_, payload) => ({ payload })))

const stopping = new AbortController()
process.once('message', () => stopping.abort())
const quota = rateLimit({ name: 'api', backend, limit: Number(limit), perMs: 86_400_000, burst: Number(limit) })
const call = () => new Promise((resolve) => process.send('call', resolve))
// The program never closes the backend, and must exit all the same.
await run(pipe(queue.source(), quota, mergeMap(call, 4)), { signal: stopping.signal })
