/** Starts runs of three steps, and works on them. Each contender has its own process, because a workflow turns promise hooks on. */
import assert from 'node:assert/strict'
import { documentOf, type Payload } from '../messages.ts'
import { numbers } from '../numbers.ts'
import { importPeer } from '../peers.ts'
import type { Address } from '../redis/store.ts'
import { openBuild } from '../release/open-build.ts'
import { serve } from '../remote.ts'

export interface Load {
  readonly address: Address
  /** The folder with the `dist` of a build. Without it, BullMQ does the work. */
  readonly root: string | undefined
  readonly steps: number
  readonly lanes: number
  readonly resultBytes: number
}

/** The handler of a step. It gets the result of the step before. */
type Step = (before: Payload | null) => Payload
/** Starts one run. */
type Start = () => Promise<unknown>

interface Flow {
  readonly name: string
  readonly queueName: string
  readonly children: readonly Flow[]
}

/** The part of BullMQ that the bench uses. */
interface Bullmq {
  FlowProducer: new (options: object) => { add(flow: Flow): Promise<unknown> }
  Worker: new (
    name: string,
    process: (job: { name: string; getChildrenValues(): Promise<Record<string, Payload>> }) => Promise<Payload>,
    options: object,
  ) => { on(event: 'completed', listener: (job: { parentKey?: string }) => void): void }
}

async function millrace({ address, root = '', steps, lanes }: Load, step: Step, onEnd: () => void): Promise<Start> {
  const backendArgs = [`redis://${address.host}:${address.port}`]
  const { backend, queue, load } = await openBuild({ root, store: 'redis', backendArgs }, new AbortController().signal)
  const { Task, Workflow } = await load<typeof import('millrace/workflow')>('workflow')
  const task = new Task<Payload | null, Payload>(`${queue.name}-step`, { backend })
  const workflow = new Workflow<null, void>(queue.name, { backend })
  void task.runWorker(({ payload }) => step(payload), { concurrency: lanes })
  void workflow.runWorker(
    async (run) => {
      let result: Payload | null = null
      for (const index of numbers(steps)) result = await run.step(`step ${index}`, task, result)
      onEnd()
    },
    { concurrency: lanes },
  )
  return () => workflow.start(null)
}

async function bullmq({ address, steps, lanes }: Load, step: Step, onEnd: () => void): Promise<Start> {
  const { FlowProducer, Worker } = (await importPeer<Bullmq>('bullmq')) as Bullmq
  const connection = { ...address, maxRetriesPerRequest: null }
  const flowOf = (index: number): Flow => ({
    name: String(index),
    queueName: 'steps',
    children: index > 0 ? [flowOf(index - 1)] : [],
  })
  const worker = new Worker(
    'steps',
    async (job) => step(job.name === '0' ? null : (Object.values(await job.getChildrenValues())[0] ?? null)),
    { connection, concurrency: lanes },
  )
  worker.on('completed', ({ parentKey }) => parentKey ?? onEnd())
  const producer = new FlowProducer({ connection })
  return () => producer.add(flowOf(steps - 1))
}

let load: Load
let start: Start
let onEnd: () => void
let passedOn = 0

const verbs = {
  async open(given: Load): Promise<void> {
    load = given
    const result = documentOf(load.resultBytes)
    const step: Step = (before) => {
      if (before?.text.length === result.text.length) passedOn += 1
      return result
    }
    start = await (load.root ? millrace : bullmq)(load, step, () => onEnd())
  },

  /** Starts the runs in lanes, and waits for their ends. Returns the processor time of this process, in µs. */
  async run(runs: number): Promise<number> {
    const before = process.cpuUsage()
    const allEnded = Promise.withResolvers<void>()
    let [unstarted, open] = [runs, runs]
    passedOn = 0
    onEnd = () => --open || allEnded.resolve()
    async function lane(): Promise<void> {
      while (unstarted-- > 0) await start()
    }
    await Promise.all([...numbers(load.lanes).map(lane), allEnded.promise])
    const { user, system } = process.cpuUsage(before)
    assert.equal(passedOn, runs * (load.steps - 1))
    return user + system
  },
}

export type Verbs = typeof verbs

serve(verbs)
