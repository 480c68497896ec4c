/** The work that a build does in a round. Only types come from `millrace` here, because the build is an argument. */
import assert from 'node:assert/strict'
import { randomInt } from 'node:crypto'
import type { Backend, Queue } from 'millrace'
import type { Run, Task } from 'millrace/workflow'
import { fill, PAYLOAD, type Payload } from '../messages.js'

export interface Build {
  readonly millrace: typeof import('millrace')
  readonly backend: Backend
  /** Stays open between the rounds, because a new connection would measure the compiler. */
  readonly queue: Queue<Payload>
  load<Module>(entry: string): Promise<Module>
}

export interface Round {
  /** Is not measured. */
  prepare?(): Promise<unknown>
  run(): Promise<unknown>
}

/** Sets up rounds of `count` operations, of which `lanes` run at once. */
export type Load = (build: Build, lanes: number, count: number) => Round | Promise<Round>

const ETCD_MAX_BATCH = 500
const STEPS_PER_RUN = 10

async function work(): Promise<void> {}

function filling(queue: Queue<Payload>, count: number): () => Promise<unknown> {
  return () => fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))), ETCD_MAX_BATCH)
}

export const draining: Load = ({ millrace: { drain, mergeMap, pipe }, queue }, lanes, count) => ({
  prepare: filling(queue, count),
  run: () => drain(pipe(queue.source(), mergeMap(work, lanes))),
})

export const working: Load = ({ queue }, concurrency, count) => ({
  prepare: filling(queue, count),
  run() {
    const stop = new AbortController()
    let left = count
    async function handle(): Promise<void> {
      if (--left === 0) stop.abort()
    }
    return queue.work(handle, { concurrency, signal: stop.signal })
  },
})

const KEYS = 50

/** A queue with `perKey`, whose messages have the keys in turn, or at random. */
export function withKeys(isRandom: boolean): Load {
  const keyOf = (index: number): string => `key ${isRandom ? randomInt(KEYS) : index % KEYS}`
  return async (build, lanes, count) => {
    const queue = new build.millrace.Queue<Payload>(`${build.queue.name}-keys`, { backend: build.backend, perKey: {} })
    const enqueue = (payloads: readonly Payload[]): Promise<unknown> =>
      queue.enqueueAll(payloads.map((payload, index) => ({ payload, key: keyOf(index) })))
    return { ...(await working({ ...build, queue }, lanes, count)), prepare: () => fill(count, enqueue) }
  }
}

export const enqueueing: Load = ({ queue }, atOnce, count) => ({
  prepare: () => queue.purge(),
  async run() {
    for (let left = count; left > 0; left -= atOnce)
      await Promise.all(Array.from({ length: Math.min(left, atOnce) }, () => queue.enqueue(PAYLOAD)))
  },
})

export const closures: Load = (...args) => chains((run, value) => run.do('add', async () => value + 1), ...args)

export const messageSteps: Load = (...args) => chains((run, value, task) => run.step('add', task, value), ...args)

/** An operation is a step. Each lane starts a run, checks its result, and starts the next. */
async function chains(
  addOne: (run: Run, value: number, task: Task<number, number>) => Promise<number>,
  { backend, queue, load }: Build,
  concurrency: number,
  count: number,
): Promise<Round> {
  const { Task, Workflow } = await load<typeof import('millrace/workflow')>('workflow')
  const task = new Task<number, number>(`${queue.name}-steps`, { backend })
  const workflow = new Workflow<number, number>(queue.name, { backend })
  async function chain(run: Run, steps: number): Promise<number> {
    let value = 0
    for (let step = 0; step < steps; step += 1) value = await addOne(run, value, task)
    return value
  }
  void task.work(async ({ payload }) => payload + 1, { concurrency })
  void workflow.work(chain, { concurrency })

  let left = 0
  async function lane(): Promise<void> {
    while (left > 0) {
      const steps = Math.min(left, STEPS_PER_RUN)
      left -= steps
      assert.deepEqual(await workflow.outcome((await workflow.start(steps)).id), { state: 'done', result: steps })
    }
  }
  return {
    run() {
      left = count
      return Promise.all(Array.from({ length: concurrency }, lane))
    },
  }
}
