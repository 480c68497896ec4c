/** Uses a backend, waits until the test has disturbed the connection, does one more thing, and ends. */
import assert from 'node:assert'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Backend, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { keepSteadyTime } from '../../../support/steady-time.ts'

keepSteadyTime()

/** Most programs need no ioredis, which takes long to load. */
const require = createRequire(import.meta.url)

/** With these options a client of ioredis holds its process. */
const BUSY_CLUSTER = { slotsRefreshInterval: 100, shardedSubscribers: true, retryDelayOnFailover: 600_000 }

const BACKENDS: Readonly<Record<string, (target: string) => Backend>> = {
  sqlite: sqliteBackend,
  redis: redisBackend,
  cluster: (nodes) =>
    redisBackend(new (require('ioredis').Cluster)(JSON.parse(nodes), { ...BUSY_CLUSTER, lazyConnect: true })),
  sentinel: (options) => redisBackend({ ...JSON.parse(options), failoverDetector: true }),
  etcd: (hosts) => etcdBackend({ hosts }),
  postgres: postgresBackend,
}

async function disturbed(): Promise<void> {
  process.send?.('connected')
  await once(process, 'message')
}

async function tryToAck(queue: Queue<string>): Promise<void> {
  await queue.enqueue('b')
  const delivery = await queue.receive()
  await disturbed()
  await delivery?.ack().catch(() => {})
}

/** The acks are apart, so that one of them is always on its way. */
async function tryToAckInSeveral({ name }: Queue<string>): Promise<void> {
  const queues = [0, 1, 2, 3].map((index) => new Queue<string>(`${name}-${index}`, { backend }))
  const deliveries = await Promise.all(queues.map((queue) => queue.enqueue('b').then(() => queue.receive())))
  await disturbed()
  await Promise.allSettled(deliveries.map((delivery, index) => sleep(300 * index).then(() => delivery?.ack())))
}

const DEEDS: Readonly<Record<string, (queue: Queue<string>) => Promise<unknown>>> = {
  'does nothing more': disturbed,
  'waits for a message': (queue) => disturbed().then(() => queue.receive({ timeoutMs: 300 }).catch(() => {})),
  'tries to ack': tryToAck,
  'tries to ack in several queues': tryToAckInSeveral,
  'tries to ack, and closes': (queue) => tryToAck(queue).then(() => queue.close()),
}

const [name = '', target = '', deed = ''] = process.argv.slice(2)
const backend = BACKENDS[name]?.(target) ?? assert.fail(`no backend ${name}`)
// The engine waits for an unanswered claim as long as its lease lasts.
const leaseMs = deed === 'waits for a message' ? 1_000 : 30_000
const queue = new Queue<string>(`late-${process.pid}`, { backend, leaseMs })
await queue.enqueue('a')
await (await queue.receive())?.ack()
await DEEDS[deed]?.(queue)
process.send?.('done')
process.disconnect()
