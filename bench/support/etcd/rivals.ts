/** Counts the requests of consumers that race for the messages of one queue. Each consumer has a connection of its own. */
import { Queue } from 'millrace'
import { etcdBackend } from 'millrace/etcd'
import { fill, PAYLOAD, type Payload } from '../messages.js'
import { type Sample, type Scenario, timed } from '../scenario.js'
import { scaled } from '../trial.js'
import type { Server } from './server.js'
import { BATCH } from './store.js'

const MESSAGES = scaled(400)

interface Load {
  readonly lanes: number
  /** Otherwise the consumers wait, and one producer enqueues the messages one by one. */
  readonly isFull: boolean
}

export function rivalsScenarios(server: Server): Scenario[] {
  const loads: Load[] = [...[1, 10, 100].map((lanes) => ({ lanes, isFull: true })), { lanes: 1, isFull: false }]
  return loads.map((load) => ({
    title: `rivals: ${MESSAGES} messages ${load.isFull ? 'of a full queue' : 'that arrive one by one'}, n = ${load.lanes}`,
    baseline: 'one consumer',
    contenders: [
      { name: 'one consumer', run: () => race(server, 1, load) },
      { name: 'eight consumers', run: () => race(server, 8, load) },
    ],
  }))
}

async function race(server: Server, consumers: number, { lanes, isFull }: Load): Promise<Sample> {
  await server.clear()
  const open = (): Queue<Payload> => new Queue('bench', { backend: etcdBackend(server.url) })
  const [producer, queues] = [open(), Array.from({ length: consumers }, open)]
  if (isFull) await fill(MESSAGES, (payloads) => producer.enqueueAll(payloads.map((payload) => ({ payload }))), BATCH)
  await Promise.all(queues.map((queue) => queue.size()))

  const stop = new AbortController()
  let left = MESSAGES
  function handle(): void {
    left -= 1
    if (left === 0) stop.abort()
  }
  const before = await server.requests()
  const sample = await timed(MESSAGES, async () => {
    const working = queues.map((queue) => queue.work(handle, { concurrency: lanes, signal: stop.signal }))
    await Promise.all([...working, isFull || fill(MESSAGES, () => producer.enqueue(PAYLOAD), 1)])
  })
  const amounts = { 'requests per message': ((await server.requests()) - before) / MESSAGES }
  await Promise.all([producer, ...queues].map((queue) => queue.close()))
  return { ...sample, amounts }
}
