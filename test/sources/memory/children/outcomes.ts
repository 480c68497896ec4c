/** Plays the scene that its argument names, and reports on the outcomes that are left. */
import { consume, Queue, Topic } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { VirtualTimeScheduler } from 'rxjs'

const entries = (from: number, count: number, payload = '') =>
  Array.from({ length: count }, (_, index) => ({ id: `m${from + index}`, payload }))

function used(): number {
  globalThis.gc?.()
  globalThis.gc?.()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return heapUsed + arrayBuffers
}

/** Finishes 200,000 jobs in each queue. Returns whether each still knows one of its last 5,000 ids. */
async function keepBusy(queues: Queue[], send: (batch: object[]) => Promise<unknown>): Promise<string[]> {
  for (let from = 0; from < 200_000; from += 1_000) {
    await send(entries(from, 1_000))
    for (const queue of queues) await consume(queue.source({ until: 'empty' }), () => {}, { concurrency: 64 })
  }
  return Promise.all(queues.map(async (queue) => (await queue.outcome('m195000')).state))
}

const scenes = {
  async groups() {
    const topic = new Topic('news', { backend: memoryBackend() })
    const groups = await Promise.all(['a', 'b', 'c', 'd'].map((name) => topic.group(name)))
    return keepBusy(groups, (batch) => Promise.all(batch.map(({ id, payload }) => topic.publish(payload, { id }))))
  },

  backends() {
    const queues = ['a', 'b', 'c', 'd'].map((name) => new Queue(name, { backend: memoryBackend() }))
    return keepBusy(queues, (batch) => Promise.all(queues.map((queue) => queue.enqueueAll(batch))))
  },

  /** The state of the first id, when the outcomes of one queue take 60 % of their third of the heap. */
  async roomy() {
    const queue = new Queue('q', { backend: memoryBackend() })
    const count = (0.6 * 128 * 2 ** 20) / 3 / 500
    for (let from = 0; from < count; from += 1_000) {
      await queue.enqueueAll(entries(from, 1_000))
      await consume(queue.source({ until: 'empty' }), () => {}, { concurrency: 64 })
    }
    return (await queue.outcome('m0')).state
  },

  /** The bytes of an outcome whose short result was encoded beside a payload of 3 kB. */
  async results() {
    const queue = new Queue('q', { backend: memoryBackend() })
    const before = used()
    for (let from = 0; from < 10_000; from += 1) {
      await queue.enqueueAll(entries(from, 1, 'x'.repeat(3_000)))
      await (await queue.receive()).ack('a short one')
    }
    return (used() - before) / (await queue.stats()).ackedTotal
  },

  /** The share of its memory that a closed queue still takes after an hour. */
  async closed() {
    const scheduler = new VirtualTimeScheduler()
    const backend = memoryBackend({ scheduler })
    const [closed, other] = [new Queue('closed', { backend }), new Queue('other', { backend })]
    const before = used()
    for (const entry of entries(0, 20_000)) {
      await closed.enqueueAll([entry])
      await (await closed.tryReceive()).ack('x'.repeat(900))
    }
    await closed.close()
    const taken = used() - before
    scheduler.frame += 3_600_000
    await other.enqueue('a')
    return (used() - before) / taken
  },
}

process.send?.({ found: await scenes[process.argv[2]]() })
