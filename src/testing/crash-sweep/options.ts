/**
 * Declares the public types of `crashSweep`: its options, and the helpers that it passes to the user's callbacks. Also
 * validates those options for `crash-sweep.ts`.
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

/**
 * Options for a workflow or task that `crashSweep` creates. `crashSweep` supplies the backend and the worker's abort
 * signals itself.
 */
export interface SweptOptions<Options = WorkflowOptions, WorkOptions = WorkflowWorkOptions> {
  /** Options for the `Workflow` or `Task` constructor, such as `codec` or `middleware`. */
  readonly options?: Omit<Options, 'backend' | 'keepMs'>
  /** Options for the worker's `work()` call, such as `afterAbort`. */
  readonly work?: Omit<WorkOptions, 'signal' | 'killSignal'>
}

/** The options of `crashSweep`. `F` is the type of your fakes, `I` is the workflow's input, and `O` is its result. */
export interface CrashSweep<F, I, O> extends SweptOptions {
  /**
   * Creates the fakes of your external services, once for each test case that `crashSweep` generates. The fakes keep
   * their state when a worker crashes, as real services do.
   */
  readonly fakes?: (helpers: FakeHelpers) => F
  /**
   * Returns the workflow function to test. It is called once for each simulated worker, so variables that you declare
   * in it are lost when that worker crashes.
   */
  readonly workflow: (fakes: F, helpers: WorkerHelpers) => SweptFunction<I, O>
  /** The input of the run. */
  readonly input?: NoInfer<I>
  /**
   * Simulates the rest of your application, for example by sending a value that the workflow waits for. It is called
   * when the run starts, and `crashSweep` never crashes it.
   */
  readonly outside?: (helpers: OutsideHelpers, fakes: F) => unknown
  /**
   * Your own assertions, called in real time after each test case in which `crashSweep` has found no mistake itself.
   * Throw if the result is wrong. Check `status.state` first, because some cases fail or cancel the run on purpose.
   *
   * Without `check`, `crashSweep` requires that the run does not fail when no fault is injected.
   */
  readonly check?: (result: CaseResult<F, O>) => unknown
  /**
   * Runs only the case with this name, which is useful for debugging. Each finding gives the name of its case in
   * `only`.
   */
  readonly only?: string
  /** The time at which the run starts, in epoch milliseconds. Default: 1 January 2030. */
  readonly startAt?: number
}

export interface EffectOptions {
  /**
   * The idempotency key that your fake service has received. A later `effect()` with the same name and key causes no
   * new effect, and returns the first call's result.
   */
  readonly key?: string | undefined
  /**
   * The name of the effect that compensates this one, such as `'refund'` for a charge. If the run fails or is
   * cancelled, that effect must follow. By default, an effect needs no undo.
   *
   * `crashSweep` also reports two mistakes that involve a second effect with `undoneBy`. The workflow causes the second
   * effect as a fallback, although this effect has already happened. Or both effects have the same idempotency key.
   */
  readonly undoneBy?: string | undefined
  /**
   * Set it to true if the workflow reuses this idempotency key on purpose, for example to repeat a charge whose
   * response it has not received. Default false.
   */
  readonly mayShareKey?: boolean | undefined
}

export interface FakeHelpers {
  /**
   * Records a side effect. Call it in your fake wherever the real service would change something. Include the relevant
   * arguments in `name`, as in `'charge 10'`. If your fake has state, change that state in the `apply` callback.
   *
   * Resolves to the result of `apply`. If `apply` throws, the call rejects, and no effect is recorded. It also rejects
   * if `crashSweep` injects a failure here, before or after the effect. It never settles in a worker that has crashed.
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

/**
 * Helpers for creating the tasks and child workflows that your workflow passes to `run.step`, `run.map` and `run.undo`.
 * Their handlers run in the same simulated worker, so `crashSweep` crashes them too.
 */
export interface WorkerHelpers {
  readonly task: <I, O>(
    name: string,
    handler: (delivery: Delivery<I>) => O | PromiseLike<O>,
    options?: SweptOptions<QueueOptions<I>, ConsumeOptions>,
  ) => Task<I, O>
  readonly child: <I, O>(name: string, work: SweptFunction<I, O>, options?: SweptOptions) => Workflow<I, O>
}

/**
 * The helpers that the `outside` callback receives. `send`, `post` and `cancel` call the `Workflow` methods with the
 * same names on the run under test.
 */
export interface OutsideHelpers extends Pick<FakeHelpers, 'sleep'> {
  readonly send: (name: string, value?: unknown) => ReturnType<Workflow['send']>
  readonly post: (name: string, value?: unknown) => ReturnType<Workflow['post']>
  readonly cancel: () => ReturnType<Workflow['cancel']>
}

export interface CaseResult<F, O> {
  /** The name of the case. Pass it as the `only` option to run just this case. */
  readonly name: string
  readonly fakes: F
  /** The final status of the run. */
  readonly status: RunStatus<O>
  /** The names of the effects that happened, in order. */
  readonly effects: readonly string[]
}

export type AnySweep = CrashSweep<unknown, unknown, unknown>

/**
 * Returns a rule that rejects the options which the sweep sets itself. The other options are validated later, by the
 * constructor or by `work()`.
 */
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
