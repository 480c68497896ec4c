// Publishes to ten groups, and a million inboxes that are made and left: in memory and on Redis.
import { setTimeout as sleep, setImmediate as tick } from 'node:timers/promises'
import { type Backend, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { redisBackend } from 'millrace/redis'
import { PAYLOAD } from './messages.js'
import { installServers } from './peers.js'
import { Server } from './redis/server.js'
import { runBench } from './runner.js'
import { type Sample, type Scenario, timed } from './scenario.js'
import { chosen, scaled } from './trial.js'

/** Memory needs many messages. Otherwise a run is over before its code is compiled, which flatters the publish. */
const MESSAGES: Readonly<Record<string, number>> = { memory: scaled(100_000), Redis: scaled(5_000) }
const GROUPS = 10
const INBOXES = scaled(1_000_000)
const AT_ONCE = 100
const IDLE_MS = 1_000

installServers()
const server = await Server.start()
const BACKENDS = { memory: () => memoryBackend(), Redis: () => redisBackend({ ...server.address }) }

function contender(name: string, open: () => Backend, work: (backend: Backend) => Promise<Sample>) {
  const run = async () => {
    await server.clear()
    const backend = open()
    return work(backend).finally(() => backend.close())
  }
  return { name, run }
}

async function oneByOne(count: number, send: () => Promise<unknown>): Promise<Sample> {
  await send()
  return timed(count, async () => {
    for (let sent = 0; sent < count; sent += 1) await send()
  })
}

function fanOut(store: string, open: () => Backend, ephemeral: boolean): Scenario {
  const count = MESSAGES[store] ?? 0
  const options = ephemeral ? { ephemeral, limits: { maxLength: count + 1, maxBytes: 2 ** 30 } } : {}
  const enqueue = contender('enqueue', open, (backend) => {
    const queue = new Queue('bench', { backend, ...options })
    return oneByOne(count, () => queue.enqueue(PAYLOAD))
  })
  const publish = contender('publish', open, async (backend) => {
    const topic = new Topic('bench', { backend, ...options })
    for (let index = 0; index < GROUPS; index += 1) await topic.group(`group ${index}`)
    return oneByOne(count, () => topic.publish(PAYLOAD))
  })
  return {
    title: `${store}: publish to ${GROUPS} ${ephemeral ? 'ephemeral' : 'lasting'} groups, each awaited`,
    baseline: enqueue.name,
    goal: { contender: publish.name, ratio: 0.34 },
    contenders: [enqueue, publish],
  }
}

/** An object is collected in one round, and what its finalizer frees in the next. */
async function memoryMiB(): Promise<{ heap: number; server: number }> {
  for (let round = 0; round < 3; round += 1) {
    globalThis.gc?.()
    await sleep(IDLE_MS)
  }
  return {
    heap: process.memoryUsage().heapUsed / 2 ** 20,
    server: Number((await server.info()).get('used_memory')) / 2 ** 20,
  }
}

/** Each inbox keeps an unread message, and none is closed. */
async function leaveInboxes(backend: Backend): Promise<Sample> {
  const leave = (index: number) =>
    new Queue(`inbox ${index}`, { backend, ephemeral: { idleMs: IDLE_MS } }).enqueue(PAYLOAD)
  const before = await memoryMiB()
  const sample = await timed(INBOXES, async () => {
    for (let made = 0; made < INBOXES; made += AT_ONCE) {
      await Promise.all(Array.from({ length: AT_ONCE }, (_, index) => leave(made + index)))
      await tick()
    }
  })
  while ((await server.admin.dbsize()) > 0) await sleep(IDLE_MS)
  const after = await memoryMiB()
  return {
    ...sample,
    amounts: { 'heap, MiB more': after.heap - before.heap, 'server, MiB more': after.server - before.server },
  }
}

await runBench({
  title: 'topics and ephemeral queues',
  payload: '200 bytes of JSON',
  durability: 'none',
  packages: ['millrace', 'ioredis'],
  scenarios: chosen(
    Object.entries(BACKENDS).flatMap(([store, open]) => [
      fanOut(store, open, false),
      fanOut(store, open, true),
      {
        title: `${store}: ${INBOXES} inboxes made and left`,
        baseline: 'millrace',
        rounds: 1,
        isCold: true,
        contenders: [contender('millrace', open, leaveInboxes)],
      },
    ]),
  ),
})
await server.stop()
