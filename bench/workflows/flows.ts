/** The same two flows in Millrace and in BullMQ. Each checks its result, and keeps nothing of finished steps. */
import assert from 'node:assert/strict'
import { redisBackend } from 'millrace/redis'
import { Task, Workflow } from 'millrace/workflow'
import { importPeer } from '../peers.js'
import type { Address } from '../redis/store.js'

export const LANES = 50

/** `'fan'`: each child adds 1 to its number, and the parent sums them up. `'chain'`: each step adds 1 to the last result. */
export type Shape = 'fan' | 'chain'

interface Flows extends AsyncDisposable {
  /** Fulfils when the caller knows the result. */
  run(shape: Shape, size: number): Promise<void>
}

interface Product {
  readonly name: string
  open(address: Address): Flows
}

export const numbers = (length: number): number[] => Array.from({ length }, (_, number) => number)
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const resultOf = (shape: Shape, size: number) => (shape === 'fan' ? sum(numbers(size)) + size : size)

export const millraceFlows: Product = {
  name: 'millrace',
  open(address) {
    const backend = redisBackend({ ...address })
    const addOne = new Task<number, number>('steps', { backend })
    const flow = new Workflow<{ shape: Shape; size: number }, number>('flow', { backend })
    const stop = new AbortController()
    const { signal } = stop
    const working = [
      addOne.work(({ payload }) => payload + 1, { concurrency: LANES, signal }),
      flow.work(
        async (run, { shape, size }) => {
          if (shape === 'fan') return sum(await run.map('children', addOne, numbers(size)))
          let last = 0
          for (const step of numbers(size)) last = await run.step(`step ${step}`, addOne, last)
          return last
        },
        { concurrency: LANES, signal },
      ),
    ]
    return {
      async run(shape, size) {
        const { id } = await flow.start({ shape, size })
        assert.deepEqual(await flow.outcome(id), { state: 'done', result: resultOf(shape, size) })
      },
      async [Symbol.asyncDispose]() {
        stop.abort()
        await Promise.all(working)
        await backend.close()
      },
    }
  },
}

/** The part of BullMQ that the bench uses. */
interface Bullmq {
  FlowProducer: new (options: object) => { add(flow: Node): Promise<unknown>; close(): Promise<void> }
  Worker: new (queue: string, process: (job: Job) => Promise<number>, options: object) => { close(): Promise<void> }
}

interface Node {
  readonly name: string
  readonly queueName: string
  readonly data?: number
  readonly opts: object
  readonly children?: readonly Node[]
}

interface Job {
  readonly name: string
  readonly data: number
  getChildrenValues(): Promise<Record<string, number>>
}

const opts = { removeOnComplete: true }

function treeOf(shape: Shape, size: number): Node {
  const leaf = (data: number): Node => ({ name: 'leaf', queueName: 'steps', data, opts })
  const link = (child: Node): Node => ({ name: 'link', queueName: 'steps', opts, children: [child] })
  const children = shape === 'fan' ? numbers(size).map(leaf) : [numbers(size - 1).reduce(link, leaf(0))]
  return { name: 'parent', queueName: 'parents', opts, children }
}

/** BullMQ's caller gets the result from the parent's handler, and so saves the wait for an event. */
export async function bullmqFlows(): Promise<Product | undefined> {
  const library = await importPeer<Bullmq>('bullmq')
  if (!library) return undefined
  const sumOfChildren = async (job: Job) => sum(Object.values(await job.getChildrenValues()))
  const addOne = async (job: Job) => 1 + (job.name === 'leaf' ? job.data : await sumOfChildren(job))
  return {
    name: 'BullMQ',
    open(address) {
      const connection = { ...address, maxRetriesPerRequest: null }
      const callers = new Map<number, (result: number) => void>()
      const answer = async (job: Job) => {
        const result = await sumOfChildren(job)
        callers.get(job.data)?.(result)
        return result
      }
      const producer = new library.FlowProducer({ connection })
      const workers = [
        new library.Worker('steps', addOne, { connection, concurrency: LANES }),
        new library.Worker('parents', answer, { connection, concurrency: LANES }),
      ]
      return {
        async run(shape, size) {
          const data = callers.size
          const result = new Promise((resolve) => callers.set(data, resolve))
          await producer.add({ ...treeOf(shape, size), data })
          assert.equal(await result, resultOf(shape, size))
        },
        [Symbol.asyncDispose]: async () => void (await Promise.all([producer, ...workers].map((each) => each.close()))),
      }
    },
  }
}
