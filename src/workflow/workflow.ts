/**
 * A workflow: an async function whose steps are messages in ordinary queues. Read `runs/turn.ts` next.
 */
import type { Delivery } from '../contract/delivery.js'
import type { Backend, EnqueueStatus } from '../contract/driver.js'
import { LimitError, UnsupportedError } from '../contract/errors.js'
import type { Released, Summary } from '../contract/events.js'
import type { SinkOptions } from '../contract/flow.js'
import { WORKFLOW } from '../contract/names.js'
import { callable, checkOptions, duration, has, integer, oneOf, type Rules, record } from '../contract/options.js'
import type { ReceiveOptions } from '../contract/queue.js'
import * as rules from '../contract/rules.js'
import { passEnqueue, withHeaders } from '../engine/store/enqueue-hooks.js'
import { reportLanes } from '../engine/store/hooks.js'
import { OpenQueue } from '../engine/store/open-queue.js'
import { consume } from '../sinks/consume.js'
import { Records, type RecordsOptions, recipients } from './records.js'
import type { Run } from './run.js'
import type { Host } from './runs/draft.js'
import { copyValue, DEFAULT_KEEP_MS, isRunId, MAX_STEPS, runId, stepName, workflowName } from './runs/limits.js'
import {
  cancelMessage,
  firstRecord,
  isOver,
  type RunRecord,
  type RunState,
  sentId,
  turnMessage,
} from './runs/record.js'
import { listRuns, type RunStatus, type RunSummary, statusOf } from './runs/status.js'
import { type SentValue, takeTurn } from './runs/turn.js'
import { type RunOutcome, RunWatch } from './runs/watch.js'

/** `keepMs` and `checkMs` count only in the processes that call `work`. */
export interface WorkflowOptions extends RecordsOptions {
  /** How long a run is kept after its end, in milliseconds. Default: seven days. */
  readonly keepMs?: number
  /**
   * After so many milliseconds without a report, a run looks for steps that have ended without one. It then waits twice as
   * long each time, an hour at most. Default 60 000.
   */
  readonly checkMs?: number
}

export interface WorkflowWorkOptions extends SinkOptions {
  /** On how many runs to work at once. Default 16. */
  readonly concurrency?: number
}

/** `'duplicate'`: a run with this id and this input runs or is kept. `'conflict'`: that run has another input. */
export interface Started {
  readonly id: string
  readonly status: 'enqueued' | 'duplicate' | 'conflict'
}

const checkedByRecords = () => {}
const RULES = {
  backend: checkedByRecords,
  leaseMs: checkedByRecords,
  onWarning: checkedByRecords,
  middleware: checkedByRecords,
  keepMs: duration(0),
  checkMs: duration(1),
} satisfies Rules<WorkflowOptions>
const WORK_RULES = { ...rules.sinkOptions, concurrency: integer(1) } satisfies Rules<WorkflowWorkOptions>
const LIST_RULES = { state: oneOf('running', 'stopping', 'undoing', 'done', 'failed', 'cancelled'), limit: integer(1) }
const backendRule = has('a backend', 'open', 'queues')

/** The pauses after a turn that has failed because of the store. */
const RETRY = { baseMs: 100, maxMs: 60_000 }

/**
 * A workflow with an input `I` and a result `O`, in memory, in SQLite or on Redis.
 *
 * The constructor does no I/O. It throws `UnsupportedError` if the backend cannot have workflows. The methods refuse bad
 * arguments and reject as those of a `Queue` do. Only `work` needs the function, so any process can call the others.
 *
 * @example
 * ```ts
 * const order = new Workflow<Order, number>('order', { backend })
 * void order.work(async (run, input) => {
 *   run.undo('refund', refund, await run.step('charge', charge, input))
 *   return (await run.map('ship', ship, input.parcels)).length
 * })
 * await order.start(input, { id: 'order-7' })
 * const end = await order.outcome('order-7')
 * ```
 */
export class Workflow<I = unknown, O = unknown> implements AsyncDisposable {
  /** Only for the compiler. */
  declare readonly input?: (input: I) => void
  /** Only for the compiler. */
  declare readonly output?: O
  readonly name: string
  readonly #records: Records
  readonly #host: Host
  readonly #watch: RunWatch
  readonly #queuesOfSteps = new Map<string, OpenQueue<unknown>>()

  /** Fulfils with the names of the workflows in a store, sorted. Changes nothing there. */
  static async names(backend: Backend): Promise<string[]> {
    backendRule(backend, 'backend')
    return (await backend.queues())
      .filter((name) => name.startsWith(WORKFLOW))
      .map((name) => name.slice(WORKFLOW.length))
  }

  constructor(name: string, options: WorkflowOptions) {
    workflowName(name, 'workflow name')
    record(options, 'WorkflowOptions')
    checkOptions(options, 'WorkflowOptions', RULES)
    const { keepMs = DEFAULT_KEEP_MS, checkMs = 60_000, ...shared } = options
    checkBackend(options.backend, WORKFLOW + name)
    const records = new Records(WORKFLOW + name, { ...shared, perKey: { concurrency: 1 } }, 'WorkflowOptions')
    records.assertSupported()
    this.name = name
    this.#records = records
    this.#host = { records, keepMs, checkMs, queueNamed: (queue) => this.#queueNamed(queue) }
    this.#watch = new RunWatch(records, (id, signal) => this.#read(id, signal))
    recipients.set(this, {
      queue: records.queue,
      hooked: records,
      async messageFor({ id = '', payload }) {
        const message = turnMessage(id, id, firstRecord(payload))
        await records.queue.ready()
        return message
      },
    })
  }

  /**
   * Starts a run. Without an `id` it gets a new one. An id starts once, until `keepMs` after the end of its run.
   *
   * Fulfils when the run is stored. Rejects with `PayloadError` if the input is no JSON, and with `LimitError` if it has
   * more than 1 MiB. After a `BackendUnavailableError` the run may be stored or not: start it again with the same `id`.
   */
  async start(input: I, options: { readonly id?: string } = {}): Promise<Started> {
    checkOptions(options, 'start', { id: runId })
    const { id = this.#records.queue.session.nextId() } = options
    const first = firstRecord(input)
    for (;;) {
      const status = await this.#storeRun(id, first)
      if (status === 'enqueued') return { id, status }
      // The run may have been forgotten just now. Then the id is free.
      const present = await this.#read(id)
      if (present) return { id, status: present.digest === first.digest ? 'duplicate' : 'conflict' }
    }
  }

  /**
   * Works on the runs of this workflow. Fulfils, rejects and stops as `consume` does.
   *
   * The function runs again from its start whenever a step is over. So it must do no I/O, and read no clock and no random
   * number. `onFailure` gets the error of a run that cannot go on, but not that of a run which fails.
   */
  async work(work: (run: Run, input: I) => O | PromiseLike<O>, options?: WorkflowWorkOptions): Promise<Summary> {
    callable(work, 'work.function')
    checkOptions(options, 'work', WORK_RULES)
    const handler = (delivery: Delivery<unknown>) => takeTurn(this.#host, work, delivery)
    const concurrency = options?.concurrency ?? 16
    const working = consume(this.#records.source(), handler, { ...options, concurrency, retry: RETRY })
    // `consume` cannot report them, because the queue of the records has no middleware.
    reportLanes(this.#records, concurrency, working)
    return working
  }

  /**
   * Waits until a run has ended, in whichever process, and fulfils with how it ended.
   *
   * Fulfils with the state `'pending'` when it has not ended within `timeoutMs` (default: no limit), and with `'unknown'`
   * when there is no such run. Rejects with an `AbortError` when `signal` aborts.
   */
  async outcome(id: string, options: ReceiveOptions = {}): Promise<RunOutcome<O>> {
    checkOptions(options, 'outcome', rules.receiveOptions)
    return this.#watch.outcome(id, options) as Promise<RunOutcome<O>>
  }

  /** Fulfils with the state of a run and of its steps, or with `undefined` if there is no such run. Changes nothing. */
  async status(id: string): Promise<RunStatus<O> | undefined> {
    const found = await this.#read(id)
    return found && ((await statusOf(this.#records, id, found)) as RunStatus<O>)
  }

  /**
   * Lists the runs, or those in one state. Changes nothing. It reads page by page, so a run that begins or ends meanwhile
   * may be missing or appear twice.
   *
   * @example
   * ```ts
   * for await (const { id, end } of order.list({ state: 'failed', limit: 20 })) console.log(id, end)
   * ```
   */
  list(options: { readonly state?: RunState; readonly limit?: number } = {}): AsyncIterable<RunSummary<O>> {
    checkOptions(options, 'list', LIST_RULES)
    return { [Symbol.asyncIterator]: () => this.#list(options.state, options.limit) }
  }

  /**
   * Sends a value to the `run.waitFor(name)` of a run. The run keeps a value that comes before it waits. Fulfils with:
   *
   * - `'sent'`: the value is stored.
   * - `'duplicate'`: the run has a value of this name already. The first one counts.
   * - `'finished'`: the run has ended, or this wait has timed out or was cancelled.
   * - `'unknown'`: there is no such run.
   *
   * Refuses a value as `start` refuses an input.
   */
  async send(id: string, name: string, value?: unknown): Promise<'sent' | 'duplicate' | 'finished' | 'unknown'> {
    stepName(name, 'send.name')
    const sent: SentValue = { name, state: 'done', result: copyValue(value, 'value') }
    const found = await this.#read(id)
    if (!found || found.end) return found ? 'finished' : 'unknown'
    const { received = [], steps } = found
    if (received.includes(name)) return 'duplicate'
    const wait = steps.find((step) => step.kind === 'wait' && step.name === name)
    if (wait && isOver(wait)) return 'finished'
    if (!wait && received.length >= MAX_STEPS) throw new LimitError('maxValues', MAX_STEPS, received.length + 1)
    const [status] = await this.#records.store([turnMessage(id, sentId(id, name), sent)])
    return status === 'enqueued' ? 'sent' : 'duplicate'
  }

  /**
   * Cancels a run: a worker cancels its open steps, and then runs its undos. Fulfils with `'cancelling'` when the cancel is
   * stored, with `'finished'` if the run had ended, and with `'unknown'` if there is no such run.
   */
  async cancel(id: string): Promise<'cancelling' | 'finished' | 'unknown'> {
    const found = await this.#read(id)
    if (!found || found.end) return found ? 'finished' : 'unknown'
    await this.#records.store([cancelMessage(id)])
    return 'cancelling'
  }

  /** Stops the workers of this object and disconnects, as `queue.close()` does. The runs stay in the store. */
  async close(options: { readonly graceMs?: number } = {}): Promise<Released> {
    checkOptions(options, 'close', rules.closeOptions)
    const released = await this.#records.queue.close(options.graceMs)
    await Promise.all([...this.#queuesOfSteps.values()].map((queue) => queue.close()))
    return released
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close()
  }

  async #storeRun(id: string, first: RunRecord): Promise<EnqueueStatus | undefined> {
    const records = this.#records
    const messages = [turnMessage(id, id, first)]
    if (!records.hooks.enqueue) return (await records.store(messages))[0]
    const [stored] = await passEnqueue(records, { entries: [{ id, payload: first.input }] }, async (passed) => {
      const [status = 'enqueued'] = await records.store(withHeaders(messages, passed))
      return [{ id, status }]
    })
    return stored?.status
  }

  async *#list(
    state: RunState | undefined,
    limit = Number.POSITIVE_INFINITY,
  ): AsyncGenerator<RunSummary<O>, undefined> {
    let left = limit
    await this.#records.queue.calls.whenStarted()
    for await (const run of listRuns(this.#records)) {
      if (state !== undefined && run.state !== state) continue
      yield run as RunSummary<O>
      if (--left === 0) return
    }
  }

  /** Reads the record of a run, after the earlier calls of this object. */
  async #read(id: string, signal?: AbortSignal): Promise<RunRecord | undefined> {
    rules.name(id, 'id')
    await this.#records.queue.calls.whenStarted()
    return isRunId(id) ? (await this.#records.read<RunRecord>([id], signal))[0] : undefined
  }

  /** The queue is never made ready, so it needs no codec and stores no settings. */
  #queueNamed(name: string): OpenQueue<unknown> {
    const queue = this.#queuesOfSteps.get(name) ?? new OpenQueue(name, { backend: this.#records.queue.backend }, {})
    this.#queuesOfSteps.set(name, queue)
    return queue
  }
}

function checkBackend(backend: Backend, queue: string): void {
  backendRule(backend, 'WorkflowOptions.backend')
  const refuse = (why: string) =>
    new UnsupportedError(backend.name, 'workflows', `the ${backend.name} backend has no workflows: ${why}`)
  if (!backend.features.claimLimits) throw refuse('they need `perKey`, which memory, SQLite and Redis have')
  if (backend.canReach?.(queue, `${queue}/other`) === false)
    throw refuse('on a cluster, give it a hashTag, so that one step can change several queues')
}
