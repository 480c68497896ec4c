/** The program of `from-bullmq.md` that keeps BullMQ's behaviour. The section on pg-boss builds on it too. */
import { type Backend, Queue } from 'millrace'
import { expect } from 'vitest'
import { schedulesUntil } from '../../../support/examples/recipes/excerpt.ts'
import { evaluate, replaced, Samples } from './samples.ts'
import { FAILING, LANES, LEASE_MS, type Service, sorted } from './service.real-time.ts'

export const fromBullMq = new Samples('from-bullmq')
const PRINTED = fromBullMq.block('await jobs.runWorker(perform')
/** The same program, in a form to which a test can add statements while the worker runs. */
const PROGRAM = `${replaced(replaced(PRINTED, 'await using', 'const'), 'await jobs.runWorker', 'const worker = jobs.runWorker')}
await worker
await backend.close()`
const PROCESSES = LANES / Number(/concurrency: (\d+)/.exec(PROGRAM)?.[1])
/** Each process runs the whole program, which enqueues one mail with an id, and one PDF without. */
export const PRINTED_JOBS = 1 + PROCESSES

export interface Changes {
  /** Edits the text of the program. */
  readonly edit?: (program: string) => string
  /** More names that the program sees, or other values for its own. */
  readonly names?: object
  /** Options that join or replace those of the program. */
  readonly queue?: object
  readonly worker?: object
}

/** Three copies of the program, each with its own connections, as three processes would run it. */
export class Application {
  readonly service: Service
  readonly connect: () => Backend
  /** The rows that `markFailed` has got. */
  readonly marked: number[] = []
  /** The queue of the first copy. */
  jobs: Queue
  /** `runWorker` listens to the real process, which a test cannot signal. */
  readonly #stop = new AbortController()
  readonly #ends: Promise<unknown>[] = []

  constructor(service: Service, connect: () => Backend) {
    this.service = service
    this.connect = connect
  }

  async start({ edit = (program) => program, names, queue, worker }: Changes = {}): Promise<this> {
    const { service } = this
    const stop = this.#stop
    service.cleanUps.unshift(() => stop.abort())
    class ChangedQueue extends Queue {
      constructor(_: string, options) {
        super(service.name, { ...options, leaseMs: LEASE_MS, ...queue })
      }
      override runWorker(handler, options) {
        const retry = { ...options.retry, ...worker?.retry, attempts: options.retry.attempts }
        return super.runWorker(handler, { ...options, signal: stop.signal, ...worker, retry })
      }
    }
    const all = {
      Queue: ChangedQueue,
      redisBackend: () => this.backend(),
      Schedules: schedulesUntil(stop.signal),
      perform: ({ payload }) => 'at' in payload && service.perform(payload),
      markFailed: async (row) => this.marked.push(row),
      ...names,
    }
    const program = `${replaced(edit(PROGRAM), 'await worker', 'return { jobs, end: async () => { await worker')} } }`
    for (let count = 0; count < PROCESSES; count += 1) {
      const { jobs, end } = await evaluate(program, all)
      this.jobs ??= jobs
      this.#ends.push(end())
    }
    Promise.all(this.#ends).catch(() => {})
    return this
  }

  /** Returns one more backend, as of another process. */
  backend(): Backend {
    const backend = this.connect()
    this.service.cleanUps.push(() => backend.close())
    return backend
  }

  /** Sends all jobs, and waits until they have ended. */
  async run(send = (job) => this.jobs.enqueue({ kind: 'pdf', ...job }, { id: `job-${job.row}` })): Promise<void> {
    await this.service.produce(send)
    await this.service.untilIdle(this.jobs)
  }

  /** Stops the program. Each job must have had its calls, and the hook must have marked each failing job once. */
  async stop({ attempts = 1 } = {}): Promise<void> {
    this.#stop.abort()
    await Promise.all(this.#ends)
    this.service.expectCalls(attempts)
    expect(sorted(this.marked)).toEqual(FAILING)
  }
}
