/** BullMQ: removes finished jobs, and keeps its other defaults. */
import type { Payload } from '../messages.ts'
import { importPeer } from '../peers.ts'
import { type Address, LEASE_MS, type Product } from './store.ts'

/** The part of BullMQ that the bench uses. */
interface Bullmq {
  Queue: new (name: string, options: { connection: Address; defaultJobOptions: object }) => BullQueue
  Worker: new (
    name: string,
    process: (job: { data: Payload }) => Promise<void>,
    options: { connection: Address; concurrency: number; autorun: boolean; lockDuration: number },
  ) => BullWorker
}

interface BullQueue {
  waitUntilReady(): Promise<unknown>
  add(name: string, data: Payload): Promise<unknown>
  addBulk(jobs: readonly { name: string; data: Payload }[]): Promise<unknown>
  close(): Promise<void>
}

interface BullWorker {
  on(event: 'error', listener: () => void): void
  waitUntilReady(): Promise<unknown>
  run(): Promise<void>
  close(): Promise<void>
}

const JOB = 'bench'

export async function bullmq(): Promise<Product | undefined> {
  const library = await importPeer<Bullmq>('bullmq')
  return library && productOf(library)
}

function productOf({ Queue, Worker }: Bullmq): Product {
  return {
    name: 'BullMQ',
    async connect(address) {
      const connection = { ...address, maxRetriesPerRequest: null }
      const queues: BullQueue[] = []
      return {
        async open(name) {
          const queue = new Queue(name, {
            connection,
            defaultJobOptions: { removeOnComplete: true, removeOnFail: true },
          })
          queues.push(queue)
          await queue.waitUntilReady()
          return {
            enqueue: (payload) => queue.add(JOB, payload),
            enqueueAll: (payloads) => queue.addBulk(payloads.map((data) => ({ name: JOB, data }))),
            consume(concurrency, handler, signal) {
              const options = { connection, concurrency, autorun: false, lockDuration: LEASE_MS }
              return work(new Worker(name, ({ data }) => handler(data), options), signal)
            },
          }
        },
        close: () => Promise.all(queues.map((queue) => queue.close())),
      }
    },
  }
}

async function work(worker: BullWorker, signal: AbortSignal): Promise<void> {
  worker.on('error', () => {})
  await worker.waitUntilReady()
  const stopped = new Promise<void>((resolve, reject) => {
    const stop = () => {
      worker.close().then(resolve, reject)
    }
    if (signal.aborted) stop()
    else signal.addEventListener('abort', stop, { once: true })
  })
  await Promise.all([worker.run(), stopped])
}
