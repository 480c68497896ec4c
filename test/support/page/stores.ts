/** Real stores for the tests of the page, and the troubles that they put there. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { type Backend, consume, type Delivery, type EnqueueOptions, Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { postgresBackend } from 'millrace/postgres'
import { redisBackend } from 'millrace/redis'
import { sqliteBackend } from 'millrace/sqlite'
import { Task, Workflow } from 'millrace/workflow'
import { onTestFinished } from 'vitest'
import { startEtcd } from '../servers/etcd-server.ts'
import { startPostgres } from '../servers/postgres/server.ts'
import { startCluster } from '../servers/redis-cluster.ts'
import { startRedis } from '../servers/redis-server.ts'
import { startTcpProxy } from '../servers/tcp-proxy.ts'

/** The application and the dashboard have a connection each, as two processes would. */
export function onSqlite() {
  const file = join(mkdtempSync(join(tmpdir(), 'page-')), 'queues.db')
  return { backend: closedAtEnd(sqliteBackend(file)), watched: closedAtEnd(sqliteBackend(file)) }
}

const SERVERS = {
  Redis: { start: startRedis, open: (host: string) => redisBackend(`redis://${host}`) },
  PostgreSQL: { start: startPostgres, open: (host: string) => postgresBackend(`postgres://postgres@${host}/postgres`) },
  etcd: { start: startEtcd, open: (hosts: string) => etcdBackend({ hosts }) },
}

/** The dashboard reaches the server through `network`, which can fail. */
export async function onServer(store: keyof typeof SERVERS) {
  const server = await SERVERS[store].start()
  onTestFinished(() => server.stop())
  const network = await startTcpProxy(server.port)
  onTestFinished(() => network.stop())
  const connect = ({ port }: { port: number }) => closedAtEnd(SERVERS[store].open(`127.0.0.1:${port}`))
  return { backend: connect(server), watched: connect(network), network, url: server.url }
}

/** All queues have one hash tag, so that a letter can move between them in one step. */
export async function onRedisCluster() {
  const cluster = await startCluster()
  onTestFinished(() => cluster.stop())
  const connect = () => {
    const client = new Cluster([...cluster.nodes])
    onTestFinished(() => client.disconnect())
    return closedAtEnd(redisBackend(client, { hashTag: 'shop' }))
  }
  return { backend: connect(), watched: connect() }
}

function closedAtEnd(backend: Backend): Backend {
  onTestFinished(async () => void (await backend.close()))
  return backend
}

export async function claim<T>(queue: Queue<T>): Promise<Delivery<T>> {
  const delivery = await queue.receive()
  if (!delivery) throw new Error(`no message came on ${queue.name}`)
  onTestFinished(async () => void (delivery.settled || (await delivery.release())))
  return delivery
}

/** Lets one message die of each error. The queue must have no ready message. The ids are `dead-0`, `dead-1`, … */
export async function addDeadLetters(queue: Queue, errors: readonly string[], options: EnqueueOptions = {}) {
  await queue.enqueueAll(errors.map((_, index) => ({ id: `dead-${index}`, payload: { index }, ...options })))
  const die = (delivery: Delivery<unknown>) =>
    delivery.deadLetter(new Error(errors[(delivery.payload as { index: number }).index]))
  await consume(queue.source({ until: 'empty' }), die)
}

export async function idsOf(messages: AsyncIterable<{ id: string }>): Promise<string[]> {
  const ids: string[] = []
  for await (const { id } of messages) ids.push(id)
  return ids
}

/** A workflow that charges during a short sleep, waits for three hours for an approval, and answers with it. The test itself handles `payments`. */
export function workOnOrders(backend: Backend, { name = 'order', step = 'charge', value = 'approval' } = {}) {
  const payments = new Task('payments', { backend })
  const orders = new Workflow<unknown, unknown>(name, { backend })
  const stop = new AbortController()
  const working = orders.work(
    async (run, input) => {
      await Promise.all([run.step(step, payments, input), run.sleep('settle', 0)])
      return await run.waitFor(value, { timeoutMs: 3 * 3_600_000 })
    },
    { signal: stop.signal },
  )
  onTestFinished(async () => {
    stop.abort()
    await working
  })
  return { orders, payments }
}

/** A queue with a message in each state: `ready-1`, `later-1`, `held-1`, and the dead letters `dead-0` and `dead-1`. */
export async function fillQueue(backend: Backend, name = 'orders') {
  const queue = new Queue(name, { backend, consumer: 'packer-1' })
  await addDeadLetters(queue, ['no stock for item 7', 'no stock for item 8'])
  await queue.enqueue({ card: 'secret-held' }, { id: 'held-1' })
  const held = await claim(queue)
  held.advance({ after: 'secret-cursor' })
  await held.progress({ step: 'secret-progress' })
  await queue.enqueue({ card: 'secret-ready' }, { id: 'ready-1', key: 'ada', headers: { token: 'secret-header' } })
  await queue.enqueue({ card: 'secret-later' }, { id: 'later-1', delayMs: 3_600_000 })
  return { queue, held }
}
