/** The work that a build does in a round. Only types come from `millrace` here, because the build is an argument. */
import assert from 'node:assert/strict'
import type { Backend, PartOptions, Queue } from 'millrace'
import type { Run, Task } from 'millrace/workflow'
import { fill, PAYLOAD, type Payload } from '../messages.ts'
import { numbers, sum } from '../numbers.ts'

export interface Build {
  readonly millrace: typeof import('millrace')
  readonly backend: Backend
  /** Stays open between the rounds, because a new connection would measure the compiler. */
  readonly queue: Queue<Payload>
  /** Aborts after the last round. */
  readonly signal: AbortSignal
  load<Module>(entry: string): Promise<Module>
}

export interface Round {
  /** Is not measured. */
  prepare?(): Promise<unknown>
  run(): Promise<unknown>
}

export type Sink = 'run' | 'runWorker'

/** Sets up rounds of `count` operations, of which `lanes` run at once. */
export type Load = (build: Build, lanes: number, count: number) => Round | Promise<Round>

const ETCD_MAX_BATCH = 500
const STEPS_PER_RUN = 10

export async function work(): Promise<void> {}

function filling(queue: Queue<Payload>, count: number): () => Promise<unknown> {
  return () => fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))), ETCD_MAX_BATCH)
}

export const threeStages: Load = ({ millrace: { drain, mapPayload, mergeMap, pipe }, queue }, concurrency, count) => {
  const stage = mapPayload(async (payload: Payload) => payload, { concurrency })
  return {
    prepare: filling(queue, count),
    run: () => drain(pipe(queue.source(), stage, stage, stage, mergeMap(work, concurrency))),
  }
}

const ROWS_PER_FILE = 10_000

/** An operation is a row with four fields. */
export function splittingWith(options: PartOptions<unknown>): Load {
  return ({ millrace: { drain, flatMapPayload, mergeMap, pipe }, queue }, lanes, count) => {
    const files = Math.ceil(count / ROWS_PER_FILE)
    function* rowsOf(): Generator<object> {
      for (let id = 0; id < count / files; id += 1)
        yield { id, name: `City ${id}`, region: 'North Holland', people: 7 * id }
    }
    return {
      prepare: filling(queue, files),
      run: () => drain(pipe(queue.source(), flatMapPayload(rowsOf, options), mergeMap(work, lanes))),
    }
  }
}

const KEYS = 50

export function messages(sink: Sink, hasKeys: boolean): Load {
  return ({ millrace, backend }, lanes, count) => {
    const queue = new millrace.Queue<Payload>('messages', { backend, ...(hasKeys && { perKey: {} }) })
    const entryOf = (payload: Payload, index: number) => ({ payload, ...(hasKeys && { key: `key ${index % KEYS}` }) })
    const flow = queue.source({ until: 'empty' }).pipe(millrace.mergeMap(work, lanes))
    return {
      prepare: () => fill(count, (payloads) => queue.enqueueAll(payloads.map(entryOf))),
      run: async () => assert.equal((await millrace[sink](flow)).acked, count),
    }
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

const FAN_OUT_LANES = 100

/** One run awaits all its steps at once: with a `run.step` for each, or with one `run.map`. An operation is a step. */
export function fanningOut(verb: 'step' | 'map'): Load {
  return async ({ backend, queue, signal, load }, _, count) => {
    const { Task, Workflow } = await load<typeof import('millrace/workflow')>('workflow')
    const task = new Task<number, number>(`${queue.name}-steps`, { backend })
    const workflow = new Workflow<null, number>(queue.name, { backend })
    const inputs = numbers(count)
    const stepsOf = (run: Run): Promise<number[]> =>
      verb === 'map'
        ? run.map('add', task, inputs)
        : Promise.all(inputs.map((input) => run.step(`add ${input}`, task, input)))
    void task.work(async ({ payload }) => payload + 1, { concurrency: FAN_OUT_LANES, signal })
    void workflow.work(async (run) => sum(await stepsOf(run)), { signal })
    return {
      async run() {
        const outcome = await workflow.outcome((await workflow.start(null)).id)
        assert.deepEqual(outcome, { state: 'done', result: sum(inputs) + count })
      },
    }
  }
}

/** An operation is a step. Each lane starts a run, checks its result, and starts the next. */
async function chains(
  addOne: (run: Run, value: number, task: Task<number, number>) => Promise<number>,
  { backend, queue, signal, load }: Build,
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
  void task.work(async ({ payload }) => payload + 1, { concurrency, signal })
  void workflow.work(chain, { concurrency, signal })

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
