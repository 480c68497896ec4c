/**
 * The tasks and workflows of one test, on any backend, in real or in virtual time.
 */
import type { Backend, Delivery, Failure, QueueOptions, QueueStats } from 'millrace'
import { memoryBackend } from 'millrace/memory'
import { marbles } from 'millrace/testing'
import {
  type Queued,
  type Run,
  type RunOutcome,
  type StepStatus,
  Task,
  Workflow,
  type WorkflowOptions,
  type WorkflowWorkOptions,
} from 'millrace/workflow'
import { firstValueFrom, timer } from 'rxjs'

export const DAY = 86_400_000
export const range = (length: number) => Array.from({ length }, (_, n) => n)
export const wait = (ms: number) => firstValueFrom(timer(ms))

export function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    if (signal.aborted) reject(signal.reason)
    signal.addEventListener('abort', () => reject(signal.reason))
  })
}

/** Fulfils with the first value that is not falsy. Its pauses follow virtual time too. */
export async function until<T>(find: () => T | Promise<T>): Promise<NonNullable<T>> {
  for (let tries = 0; tries < 10_000; tries += 1) {
    const found = await find()
    if (found) return found
    await wait(10)
  }
  throw new Error(`never: ${find}`)
}

export function all<T>(items: AsyncIterable<T>): Promise<T[]> {
  return Array.fromAsync(items)
}

export type Case = (world: World) => Promise<void>

export function inVirtualTime(test: Case): Promise<void> {
  return marbles(() => on(memoryBackend(), test), { maxFrames: 400 * DAY })
}

export async function on(backend: Backend, test: Case): Promise<void> {
  const world = new World(backend)
  try {
    await test(world)
  } finally {
    await world.stop()
    await backend.close()
  }
}

let names = 0

/** Its methods are fields, so that a test can name the ones that it needs. */
export class World {
  readonly backend: Backend
  /** The payloads that `noting` and `hanging` tasks have got. */
  readonly log: string[] = []
  /** The failures that the workers of workflows have reported. */
  readonly failures: Failure[] = []
  readonly #stopped = new AbortController()
  readonly #workers: Promise<unknown>[] = []
  /** The options of a worker that stops with the test. */
  readonly quiet = { onFailure: () => {}, killSignal: this.#stopped.signal }

  constructor(backend: Backend) {
    this.backend = backend
  }

  name = (base: string) => `${base}-${process.pid}-${names++}`

  /** The queue keeps no outcomes, so no run can lean on them. */
  task = <I, O>(handler?: (delivery: Delivery<I>) => O | Promise<O>, options: Partial<QueueOptions<I>> = {}) => {
    const settings = { backend: this.backend, maxDeliveries: 2, retention: { maxOutcomes: 0 }, ...options }
    const task = new Task<I, O>(this.name('task'), settings)
    if (handler) this.#workers.push(task.work(handler, { ...this.quiet, concurrency: 8, retry: { baseMs: 5 } }))
    return task
  }

  noting = () => this.task<string, string>(({ payload }) => this.#note(payload))
  /** A closure that notes a text, and returns it. */
  note = (text: string) => () => this.#note(text)
  failing = () => this.task<string, never>(({ payload }) => Promise.reject(new Error(payload)))
  twice = () => this.task<number, number>(({ payload }) => 2 * payload)
  hanging = () =>
    this.task<string, never>(({ payload, signal }) => {
      this.#note(payload)
      return aborted(signal)
    })

  flow = <I, O>(work?: (run: Run, input: I) => Promise<O>, options: Partial<WorkflowOptions> = {}) => {
    const flow = new Workflow<I, O>(this.name('flow'), { backend: this.backend, checkMs: 200, ...options })
    if (work) this.deploy(flow, work)
    return flow
  }

  /** Starts a worker. Returns the function that stops it. */
  deploy = <I, O>(flow: Workflow<I, O>, work: (run: Run, input: I) => Promise<O>, options?: WorkflowWorkOptions) => {
    const replaced = new AbortController()
    const onFailure = (failure: Failure) => void this.failures.push(failure)
    const working = flow.work(work, {
      signal: replaced.signal,
      killSignal: this.#stopped.signal,
      onFailure,
      ...options,
    })
    this.#workers.push(working)
    return () => {
      replaced.abort()
      return working
    }
  }

  /** Runs a function as the run `r`, and fulfils with its end when nothing of it is left. */
  play = async <O>(work: (run: Run) => Promise<O>, meanwhile?: (flow: Workflow<null, O>) => Promise<unknown>) => {
    const flow = this.flow<null, O>(work)
    await flow.start(null, { id: 'r' })
    await meanwhile?.(flow)
    const end = await flow.outcome('r')
    await this.forgetRuns(flow)
    return end as RunOutcome<O> & { readonly result?: O; readonly reason?: string }
  }

  /** Ends the `keepMs` of all ended runs now. Fulfils when the queue of the workflow is empty. */
  forgetRuns = async (flow: Pick<Workflow, 'name' | 'list'>) => {
    const driver = this.backend.open(`@workflow/${flow.name}`, { close: async () => {} })
    const untilNone = (...states: ('ready' | 'claimed' | 'delayed' | 'dead')[]) =>
      until(() => driver.stats().then((stats) => states.every((state) => stats[state] === 0)))
    // The activation of a value that comes after the end stores the record again, with the rest of `keepMs` as its delay.
    await untilNone('ready', 'claimed')
    for (const { id, end } of await all(flow.list()))
      if (end) await driver.retry?.(id, { session: this.name('forget'), seq: 1, floor: 1 })
    await untilNone('ready', 'claimed', 'delayed', 'dead')
    await driver.close()
  }

  statsOf = async ({ name }: { readonly name: string }): Promise<QueueStats> => {
    const driver = this.backend.open(`@workflow/${name}`, { close: async () => {} })
    return driver.stats().finally(() => driver.close())
  }

  /** How many runs are queued, and how many have a place. */
  ticketsOf = async ({ name }: { readonly name: string }) => {
    const driver = this.backend.open(`@turns/${name}`, { close: async () => {} })
    const { ready, delayed, claimed, dead } = await driver.stats().finally(() => driver.close())
    return { queued: ready + delayed + dead, placed: claimed }
  }

  async stop(): Promise<void> {
    this.#stopped.abort()
    await Promise.all(this.#workers)
  }

  #note(payload: string): string {
    this.log.push(payload)
    return payload
  }
}

/** The same store as another process sees it. `around` gets each call of a driver. Its `close` leaves the store open. */
export function viewOf(
  store: Backend,
  around: (verb: string, call: () => unknown, args: unknown[]) => unknown,
): Backend {
  const open: Backend['open'] = (queue, owner) =>
    new Proxy(store.open(queue, owner), {
      get(driver, verb: string) {
        const member = Reflect.get(driver, verb)
        if (typeof member !== 'function') return member
        if (verb === 'arrivals' || verb === 'close') return member.bind(driver)
        return (...args: unknown[]) => around(verb, () => member.apply(driver, args), args)
      },
    })
  const { name, features, scheduler } = store
  return { name, features, ...(scheduler && { scheduler }), open, queues: () => store.queues(), close: async () => {} }
}

/** A view that lists the verbs of its calls. */
export function counted(store: Backend): { readonly backend: Backend; readonly calls: string[] } {
  const calls: string[] = []
  const backend = viewOf(store, (verb, call) => {
    calls.push(verb)
    return call()
  })
  return { backend, calls }
}

/** Waits until a run is queued for this reason. */
export function untilQueued(flow: Pick<Workflow, 'status'>, id: string, reason: Queued['reason']) {
  return until(async () => {
    const status = await flow.status(id)
    return status?.queued?.reason === reason ? status : undefined
  })
}

/** Waits until a step of the run `r` has begun and fits. */
export function untilStep(flow: Pick<Workflow, 'status'>, name: string, fits = (_: StepStatus): unknown => true) {
  return until(async () => (await flow.status('r'))?.steps.find((step) => step.name === name && fits(step)))
}
