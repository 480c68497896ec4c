/**
 * The object with which the function of a workflow names its steps.
 */
import { describeValue, MillraceError } from '../contract/errors.js'
import type { EnqueueOptions, ForwardTarget } from '../contract/queue.js'
import type { End } from '../engine/claims/report.js'

/** As for `enqueue`. A step into a workflow takes only `delayMs`. */
export type StepOptions = Pick<EnqueueOptions, 'priority' | 'key' | 'headers' | 'delayMs' | 'ttlMs'>

/** A `Task`, a `Workflow`, or a plain `Queue`, whose result is `unknown`. It must be on the backend of the workflow. */
export type StepTarget<I, O> = (ForwardTarget<I> | WorkflowTarget<I>) & { readonly output?: O }

interface WorkflowTarget<in I> {
  readonly input?: (input: I) => void
  start(input: I): unknown
}

export interface WaitOptions {
  /** How long to wait, in milliseconds. Default: for ever. */
  readonly timeoutMs?: number
}

/**
 * One run of a workflow. Each step needs a name of its own. A bad name, target or option is refused with an
 * `InvalidOptionError`, and step 1,001 with a `LimitError`. After 1,000 refusals the run fails, and a refused step never
 * settles.
 */
export interface Run {
  readonly id: string
  /** Sends one message, or starts a child run. Fulfils with its result. Rejects with a `StepError` if it fails. */
  step<I, O>(name: string, to: StepTarget<I, O>, input: NoInfer<I>, options?: StepOptions): Promise<O>
  /**
   * Sends one message for each input, all at once. Fulfils with the results in the order of the inputs.
   *
   * The first failure cancels the others. When they have ended, it rejects with the `StepError` of that failure.
   */
  map<I, O>(name: string, to: StepTarget<I, O>, inputs: readonly NoInfer<I>[], options?: StepOptions): Promise<O[]>
  /** As `map`, but a failure lets the others go on. Fulfils with how each has ended. */
  mapSettled<I, O>(
    name: string,
    to: StepTarget<I, O>,
    inputs: readonly NoInfer<I>[],
    options?: StepOptions,
  ): Promise<End<O>[]>
  /** Fulfils after so many milliseconds. No process needs to live meanwhile. */
  sleep(name: string, ms: number): Promise<void>
  /**
   * Fulfils with the value of `workflow.send(run.id, name, value)`, also if that came earlier. Rejects with a `StepError`
   * of the state `'failed'` when no value has come within `timeoutMs`.
   */
  waitFor<V = unknown>(name: string, options?: WaitOptions): Promise<V>
  /** Names a step that runs if the run fails or is cancelled from here on. The undos run one by one, the last first. */
  undo<I>(name: string, to: StepTarget<I, unknown>, input: NoInfer<I>, options?: StepOptions): void
}

/** A step of a workflow has failed, or was cancelled. `index` is the place of the input in a `map`, and otherwise 0. */
export class StepError extends MillraceError {
  readonly code = 'ERR_MILLRACE_STEP'

  constructor(
    readonly step: string,
    readonly index: number,
    readonly state: 'failed' | 'cancelled',
    readonly reason: string,
  ) {
    const which = `step ${describeValue(step)}${index > 0 ? `[${index}]` : ''}`
    super(`${which} ${state === 'failed' ? 'failed' : 'was cancelled'}: ${reason}`)
  }
}
