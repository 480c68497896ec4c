/**
 * The options of a crash sweep, and the helpers that its callbacks get.
 */
import type { Delivery } from '../../contract/api/delivery.ts'
import type { QueueOptions } from '../../contract/api/queue.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import {
  callable,
  checkOptions,
  integer,
  type Rule,
  type Rules,
  record,
} from '../../contract/validation/check-options.ts'
import type { ConsumeOptions } from '../../sinks/consume.ts'
import type { Run, RunStatus, Task, Workflow, WorkflowOptions, WorkflowWorkOptions } from '../../workflow/index.ts'
import { parsePlan } from './plan.ts'

export type SweptFunction<I, O> = (run: Run, input: I) => O | PromiseLike<O>

/** The sweep supplies the backend, and the signals that stop a worker. */
export interface SweptOptions<Options = WorkflowOptions, WorkOptions = WorkflowWorkOptions> {
  /** The options of the constructor, such as a `codec` or `middleware`. */
  readonly options?: Omit<Options, 'backend' | 'keepMs'>
  /** The options of `work`, such as `afterAbort`. */
  readonly work?: Omit<WorkOptions, 'signal' | 'killSignal'>
}

/** A sweep of a workflow with the fakes `F`, the input `I` and the result `O`. */
export interface CrashSweep<F, I, O> extends SweptOptions {
  /** Creates new fakes of your services for each case. The fakes outlive a worker, as real services do. */
  readonly fakes?: (helpers: FakeHelpers) => F
  /** Returns the function of the workflow. Each worker calls this once, so variables that you declare here die with the worker. */
  readonly workflow: (fakes: F, helpers: WorkerHelpers) => SweptFunction<I, O>
  /** The input of the run. */
  readonly input?: NoInfer<I>
  /** Simulates the rest of your application, from the start of the run. This code never crashes. */
  readonly outside?: (helpers: OutsideHelpers, fakes: F) => unknown
  /**
   * Called after each case, in real time. Throw if the result is wrong. Look at `status.state` first, because the sweep also
   * fails and cancels the run. Default: the undisturbed run must not fail.
   */
  readonly check?: (result: CaseResult<F, O>) => unknown
  /** Plays only the case with this name. Each finding names its case. */
  readonly only?: string
  /** The time at which the run starts, in epoch milliseconds. Default: 1 January 2030. */
  readonly startAt?: number
}

export interface EffectOptions {
  /** The idempotency key that the service has received. A second call with this name and this key only returns the first result. */
  readonly key?: string | undefined
  /**
   * The name of the effect that must follow if the run fails or is cancelled. The sweep also checks that no second effect with an
   * undo takes the place of this one, or shares its key. Default: the effect may stay.
   */
  readonly undoneBy?: string | undefined
  /**
   * True if the workflow uses this key again on purpose, for example to repeat a charge whose response it has not received. Default false.
   */
  readonly mayShareKey?: boolean | undefined
}

export interface FakeHelpers {
  /**
   * Call this where the real service would have a side effect. Put the arguments that matter into `name`. `apply` changes the
   * state of your fake, if the fake has any.
   *
   * Resolves to the result of `apply`. Rejects, and counts no effect, if `apply` throws. Also rejects if the sweep fails the
   * step here, before the effect or after it. Never settles in a worker that has crashed.
   *
   * @example
   * ```ts
   * const charge = (cents: number, key: string) => effect(`charge ${cents}`, { key, undoneBy: `refund ${cents}` }, () => 'p-1')
   * ```
   */
  readonly effect: <R = void>(name: string, options?: EffectOptions, apply?: () => R | PromiseLike<R>) => Promise<R>
  /** Resolves after this many milliseconds of virtual time. */
  readonly sleep: (ms: number) => Promise<void>
}

/** Helpers that create the targets of `run.step`, `run.map` and `run.undo`. Their handlers run in the worker that the sweep ends. */
export interface WorkerHelpers {
  readonly task: <I, O>(
    name: string,
    handler: (delivery: Delivery<I>) => O | PromiseLike<O>,
    options?: SweptOptions<QueueOptions<I>, ConsumeOptions>,
  ) => Task<I, O>
  readonly child: <I, O>(name: string, work: SweptFunction<I, O>, options?: SweptOptions) => Workflow<I, O>
}

/** `send`, `post` and `cancel` are the methods of `Workflow`, for the run of this case. */
export interface OutsideHelpers extends Pick<FakeHelpers, 'sleep'> {
  readonly send: (name: string, value?: unknown) => ReturnType<Workflow['send']>
  readonly post: (name: string, value?: unknown) => ReturnType<Workflow['post']>
  readonly cancel: () => ReturnType<Workflow['cancel']>
}

export interface CaseResult<F, O> {
  /** The name of the case, as `only` takes it. */
  readonly name: string
  readonly fakes: F
  /** The run, which has ended. */
  readonly status: RunStatus<O>
  /** The names of the effects, in their order. */
  readonly effects: readonly string[]
}

export type AnySweep = CrashSweep<unknown, unknown, unknown>

/** The constructor and `work` check the other fields. */
function without(...reserved: readonly string[]): Rule {
  return (value, field) => {
    record(value, field)
    for (const name of reserved) {
      const given: unknown = Reflect.get(value as object, name)
      if (given !== undefined) throw new InvalidOptionError(`${field}.${name}`, given, 'left to the sweep')
    }
  }
}

export const SWEPT_RULES = {
  options: without('backend', 'keepMs'),
  work: without('signal', 'killSignal'),
} satisfies Rules<SweptOptions>

const RULES = {
  fakes: callable,
  workflow: callable,
  input: () => {},
  outside: callable,
  check: callable,
  only: parsePlan,
  startAt: integer(0),
  ...SWEPT_RULES,
} satisfies Rules<AnySweep>

export function checkSweep(sweep: AnySweep): AnySweep {
  record(sweep, 'crashSweep')
  const checked = checkOptions(sweep, 'crashSweep', RULES)
  callable(checked.workflow, 'crashSweep.workflow')
  return checked
}
