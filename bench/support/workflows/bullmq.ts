/** The flows as trees of jobs in BullMQ. It keeps nothing of finished steps. */
import { importPeer } from '../peers.js'
import { Server } from '../redis/server.js'
import { addOne, Callers, type Flow, LANES, numbers, type Product, sum } from './flows.js'

/** The part of BullMQ that the bench uses. */
interface Bullmq {
  FlowProducer: new (options: object) => { add(flow: Node): Promise<unknown>; close(): Promise<void> }
  Worker: new <D>(
    queue: string,
    process: (job: Job<D>) => Promise<number>,
    options: object,
  ) => { close(): Promise<void> }
}

interface Node {
  readonly name: string
  readonly queueName: string
  readonly data: unknown
  readonly opts: object
  readonly children?: readonly Node[]
}

interface Job<D = unknown> {
  readonly data: D
  getChildrenValues(): Promise<Record<string, number>>
}

const opts = { removeOnComplete: true }

function treeOf({ shape, size }: Flow, caller: number): Node {
  const step = { name: 'step', queueName: 'steps', opts }
  const leaf = (value: number): Node => ({ ...step, data: { value } })
  const link = (child: Node): Node => ({ ...step, data: {}, children: [child] })
  const children = shape === 'fan' ? numbers(size).map(leaf) : [numbers(size - 1).reduce(link, leaf(0))]
  return { name: 'parent', queueName: 'parents', data: caller, opts, children }
}

async function sumOfChildren(job: Job): Promise<number> {
  return sum(Object.values(await job.getChildrenValues()))
}

export async function openBullmq(): Promise<Product | undefined> {
  const library = await importPeer<Bullmq>('bullmq')
  if (!library) return undefined
  const server = await Server.start()
  const connection = { ...server.address, maxRetriesPerRequest: null }
  const callers = new Callers()
  const step = async (job: Job<{ value?: number }>) => addOne(job.data.value ?? (await sumOfChildren(job)))
  const parent = async (job: Job<number>) => callers.answer(job.data, await sumOfChildren(job))
  const producer = new library.FlowProducer({ connection })
  const workers = [
    new library.Worker('steps', step, { connection, concurrency: LANES }),
    new library.Worker('parents', parent, { connection, concurrency: LANES }),
  ]
  return {
    name: 'BullMQ',
    run: (flow) => callers.wait((caller) => producer.add(treeOf(flow, caller))),
    async close() {
      await Promise.all([producer, ...workers].map((each) => each.close()))
      await server.stop()
    },
  }
}
