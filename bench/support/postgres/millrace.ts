/** Millrace with its default settings: a queue, and a durable function. */
import assert from 'node:assert/strict'
import { type Delivery, Queue } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import { type Run, Task, Workflow } from 'millrace/workflow'
import { inBatches, PAYLOAD, type Product, repeat, STEPS } from './product.js'

const KEYS = 1_000

export interface Library {
  readonly Queue: typeof Queue
  readonly postgresBackend: typeof postgresBackend
}

async function today(): Promise<Library> {
  return { Queue, postgresBackend }
}

/** With `refills`, each handler enqueues a new message, so the queue never runs empty. */
export function millrace(
  schema: string,
  { refills = false, hasKeys = false, prefetchOf = (_lanes: number): number => 0, library = today } = {},
): Product {
  const options = { onWarning() {}, ...(hasKeys && { perKey: { concurrency: 1 } }) }
  async function open(url: string): Promise<Queue<unknown>> {
    const { Queue, postgresBackend } = await library()
    return new Queue('jobs', { backend: postgresBackend(url, { schema }), ...options })
  }
  const entryOf = (number: number) => ({ payload: PAYLOAD, ...(hasKeys && { key: `key ${number % KEYS}` }) })
  return {
    schema,
    async fill({ url }, depth) {
      await using queue = await open(url)
      await queue.purge({ state: 'delayed' })
      await inBatches(depth - (await queue.size()), (batch) => queue.enqueueAll(batch.map(entryOf)))
    },
    async produce(url) {
      const queue = await open(url)
      return { enqueue: () => queue.enqueue(PAYLOAD), close: () => queue.close() }
    },
    async work(url, concurrency, handle) {
      const [queue, stop] = [await open(url), new AbortController()]
      const refill = ({ key }: Delivery<unknown>) => queue.enqueue(PAYLOAD, key ? { key } : {}).then(handle)
      const prefetch = prefetchOf(concurrency)
      const working = queue.work(refills ? refill : handle, { concurrency, prefetch, signal: stop.signal })
      return () => {
        stop.abort()
        return working.then(() => queue.close())
      }
    },
  }
}

/** Each lane starts a run, and waits for its end. */
export function durableMillrace(kind: 'do' | 'step'): Product {
  const schema = `durable_${kind}`
  return {
    schema,
    async fill() {},
    async work(url, concurrency, handle) {
      const [backend, stop] = [postgresBackend(url, { schema }), new AbortController()]
      const [task, workflow] = [new Task('task', { backend }), new Workflow('flow', { backend })]
      async function work(run: Run): Promise<void> {
        for (const name of STEPS) await (kind === 'do' ? run.do(name, handle) : run.step(name, task, null))
      }
      const options = { concurrency, signal: stop.signal }
      const working = Promise.all([workflow.work(work, options), kind === 'step' && task.work(handle, options)])
      const runOnce = async () => assert.equal((await workflow.outcome((await workflow.start(null)).id)).state, 'done')
      return repeat(concurrency, runOnce, () => {
        stop.abort()
        return working.then(() => backend.close())
      })
    },
  }
}
