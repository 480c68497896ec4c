/** The work that a build does in a round. Only types come from `millrace` here, because the build is an argument. */
import assert from 'node:assert/strict'
import { randomInt } from 'node:crypto'
import type { Backend, Delivery, HandlerOptions, PartOptions, Queue, QueueOptions } from 'millrace'
import type { Run, Task } from 'millrace/workflow'
import type { Client } from 'pg'
import * as rx from 'rxjs'
import { fill, PAYLOAD, type Payload } from '../messages.js'
import type { Amounts } from '../scenario.js'
import { numbers, sum } from '../workflows/flows.js'

export interface Build {
  readonly millrace: typeof import('millrace')
  readonly backend: Backend
  /** Stays open between the rounds, because a new connection would measure the compiler. */
  readonly queue: Queue<Payload>
  /** Aborts after the last round. */
  readonly signal: AbortSignal
  load<Module>(entry: string): Promise<Module>
  importPeer<Module>(name: string): Promise<Module>
  /** Opens a connection of the program's own, if the store is PostgreSQL. */
  connect(): Promise<Client>
}

export interface Round {
  /** Is not measured. */
  prepare?(): Promise<unknown>
  run(): Promise<unknown>
  amounts?(): Amounts
}

export type Sink = 'run' | 'runWorker'

/** Sets up rounds of `count` operations, of which `lanes` run at once. */
export type Load = (build: Build, lanes: number, count: number) => Round | Promise<Round>

const ETCD_MAX_BATCH = 500
const STEPS_PER_RUN = 10
const EVENTS_PER_TRANSACTION = 500

export async function work(): Promise<void> {}

export function filling(queue: Queue<Payload>, count: number): () => Promise<unknown> {
  return () => fill(count, (payloads) => queue.enqueueAll(payloads.map((payload) => ({ payload }))), ETCD_MAX_BATCH)
}

function drainingWith(options: HandlerOptions): Load {
  return ({ millrace: { drain, mergeMap, pipe }, queue }, lanes, count) => ({
    prepare: filling(queue, count),
    run: () => drain(pipe(queue.source(), mergeMap(work, lanes, options))),
  })
}

export const draining = drainingWith({})
export const withTimeout = drainingWith({ timeoutMs: 30_000 })

export const threeStages: Load = ({ millrace: { drain, mapPayload, mergeMap, pipe }, queue }, concurrency, count) => {
  const stage = mapPayload(async (payload: Payload) => payload, { concurrency })
  return {
    prepare: filling(queue, count),
    run: () => drain(pipe(queue.source(), stage, stage, stage, mergeMap(work, concurrency))),
  }
}

export const threeRxjsOperators: Load = ({ millrace: { drain, mergeMap, pipe }, queue }, lanes, count) => ({
  prepare: filling(queue, count),
  run: () =>
    drain(pipe(queue.source(), rx.tap(rx.noop), rx.takeWhile(Boolean), rx.finalize(rx.noop), mergeMap(work, lanes))),
})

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

/** One transaction stores a batch of events and acks them: all at once, or each after the answer to the last. */
export function ackingWithin(isInTurn: boolean): Load {
  return async ({ millrace: { batch, drain, mergeMap, pipe }, queue, connect }, lanes, count) => {
    const idle = await Promise.all(Array.from({ length: lanes }, connect))
    const table = `"events ${queue.name}"`
    await idle[0]?.query(`CREATE TABLE ${table} (text text)`)
    async function save(events: Delivery<Payload>[]): Promise<void> {
      const client = idle.pop() as Client
      const ack = async ({ ackWithin }: Delivery<Payload>) => assert.equal(await ackWithin(client), 'settled')
      await client.query('BEGIN')
      if (isInTurn) for (const event of events) await ack(event)
      else await Promise.all(events.map(ack))
      await client.query(`INSERT INTO ${table} SELECT unnest($1::text[])`, [events.map(({ payload }) => payload.text)])
      await client.query('COMMIT')
      idle.push(client)
    }
    const batches = batch({ size: EVENTS_PER_TRANSACTION, withinMs: 100 })
    return {
      prepare: filling(queue, count),
      run: async () => assert.equal((await drain(pipe(queue.source(), batches, mergeMap(save, lanes)))).acked, count),
    }
  }
}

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

type KeySettings = Pick<QueueOptions<Payload>, 'perKey'>

/** A queue, by default with `perKey`, whose messages have the keys in turn, or at random. */
export function withKeys(isRandom: boolean, settings: KeySettings = { perKey: {} }): Load {
  const keyOf = (index: number): string => `key ${isRandom ? randomInt(KEYS) : index % KEYS}`
  return async (build, lanes, count) => {
    const queue = new build.millrace.Queue<Payload>(`${build.queue.name}-keys`, { backend: build.backend, ...settings })
    const enqueue = (payloads: readonly Payload[]): Promise<unknown> =>
      queue.enqueueAll(payloads.map((payload, index) => ({ payload, key: keyOf(index) })))
    return { ...(await working({ ...build, queue }, lanes, count)), prepare: () => fill(count, enqueue) }
  }
}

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

/** One operator between a queue with keys and the handler. The bulkhead has room for all lanes, so it blocks nothing. */
export function through(operator: 'stage' | 'bulkhead'): Load {
  return ({ millrace: { bulkhead, drain, mapPayload, mergeMap, pipe }, queue }, concurrency, count) => {
    const step =
      operator === 'stage'
        ? mapPayload(async (payload: Payload) => payload, { concurrency })
        : bulkhead<Payload>({ concurrency })
    const enqueue = (payloads: readonly Payload[]): Promise<unknown> =>
      queue.enqueueAll(payloads.map((payload, index) => ({ payload, key: `key ${index % KEYS}` })))
    return {
      prepare: () => fill(count, enqueue),
      run: () => drain(pipe(queue.source(), step, mergeMap(work, concurrency))),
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

/** One call after the other, each with as many messages as the job has lanes. */
export function enqueueingKeys(settings: KeySettings): Load {
  return ({ millrace, backend, queue: { name } }, size, count) => {
    const queue = new millrace.Queue<Payload>(`${name}-keys`, { backend, ...settings })
    const entries = Array.from({ length: count }, (_, index) => ({ payload: PAYLOAD, key: `key ${index % KEYS}` }))
    return {
      prepare: () => queue.purge(),
      async run() {
        for (let from = 0; from < count; from += size) await queue.enqueueAll(entries.slice(from, from + size))
      },
    }
  }
}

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
