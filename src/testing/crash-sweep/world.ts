/**
 * Holds the state of one `crashSweep` case that survives worker crashes: virtual time, the store, the recorded side
 * effects, and the points that the run has passed at which a fault could be injected. It also triggers each planned
 * fault when its point is reached. `case.ts` creates one `World` per case.
 */
import type { SchedulerAction, Subscription } from 'rxjs'
import { inBackground } from '../../contract/runtime/background.ts'
import { clockOf, sleep } from '../../contract/runtime/clock.ts'
import { duration } from '../../contract/validation/check-options.ts'
import { MemoryBackend } from '../../sources/memory/backend.ts'
import { readCallSite } from '../../workflow/replay/stack.ts'
import { VirtualTime } from '../virtual-time.ts'
import type { Attempt } from './attempt.ts'
import { checkEffect, Effects } from './effects.ts'
import type { Mistake } from './findings.ts'
import type { FakeHelpers } from './options.ts'
import { type Plan, type Point, type Way, WORKER_ENDS } from './plan.ts'
import { type Scope, scopes, seededRandom } from './scope.ts'
import type { Trace } from './trace.ts'

export const DAY_MS = 86_400_000
/** The length of virtual time in a case. A timer beyond it is treated as never firing. */
export const HORIZON_MS = 20 * 365 * DAY_MS
/** A case that exceeds this number of timers and store calls is reported as endless. */
const MAX_EVENTS = 30_000
/**
 * A fault can be injected at each store call. While a step makes no progress, only the calls at this many distinct
 * instants are used. Otherwise a long step would add a test case for each renewal of its lease.
 */
const MAX_QUIET_INSTANTS = 4
/** The index of the fake's frame in the call stack. The frames of `readCallSite` and `effect` come before it. */
const FRAMES_TO_FAKE = 3

/**
 * Virtual time that runs a timer's callback in the async scope of the attempt that set it, as Node's real timers would.
 */
class ScopedTime extends VirtualTime {
  readonly onTimer: () => void
  /**
   * The global `setTimeout` is not replaced. Each simulated process has its own clock, and a global timer would keep
   * firing after its process has crashed.
   */
  protected override readonly replacesNodeTimers = false

  constructor(startAt: number, onTimer: () => void) {
    super(HORIZON_MS, startAt)
    this.onTimer = onTimer
  }

  override schedule<T>(work: (this: SchedulerAction<T>, state?: T) => void, delayMs = 0, state?: T): Subscription {
    this.onTimer()
    const scope = scopes.getStore()
    if (!scope?.attempt) return super.schedule(work, delayMs, state)
    scope.attempt.onVirtualTimer(delayMs)
    function workInScope(this: SchedulerAction<T>, present?: T): void {
      scopes.run(scope as Scope, () => work.call(this, present))
    }
    return super.schedule(workInScope, delayMs, state)
  }
}

export class World {
  readonly plan: Plan
  readonly disturb: (way: Way) => void
  readonly time: VirtualTime
  readonly store: MemoryBackend
  readonly scope: Scope
  readonly effects = new Effects()
  readonly attempts: Attempt[] = []
  /** For each run id, the trace of the latest execution of its workflow function. */
  readonly traces = new Map<string, Trace>()
  readonly undos = new Set<string>()
  /** The points at which a fault could be injected, and that the run has passed since the last injected fault. */
  points: Point[] = []
  /** The planned faults that have not been injected yet. */
  pending: Plan
  /** The step at which the last fault was injected. In the case without faults, the most recent step. */
  step: string | undefined
  isOver = false
  readonly #mistake = Promise.withResolvers<Mistake>()
  readonly #visits = new Map<string, number>()
  readonly #quietInstants = new Set<number>()
  #failing: string | undefined
  #storeCalls = 0
  #events = 0

  constructor(plan: Plan, startAt: number, disturb: (way: Way) => void) {
    this.plan = plan
    this.disturb = disturb
    this.pending = plan
    this.time = new ScopedTime(startAt, () => this.#countEvent())
    this.store = new MemoryBackend(this.time)
    this.scope = { now: this.time.now, random: seededRandom('world') }
  }

  /**
   * Resolves to the first mistake that ends the case early. Rejects if the user has misused the sweep itself, for
   * example with an invalid argument.
   */
  get mistake(): Promise<Mistake> {
    return this.#mistake.promise
  }

  report(mistake: Mistake): void {
    this.#mistake.resolve(mistake)
  }

  refuse(error: unknown): void {
    this.#mistake.reject(error)
  }

  end(): void {
    this.isOver = true
    this.time.end()
  }

  readonly effect: FakeHelpers['effect'] = async (name, options = {}, apply = undefined) => {
    this.#checkArguments(() => checkEffect(name, options, apply))
    const { attempt, isFunction } = scopes.getStore() ?? {}
    if (isFunction) {
      const message = `The function has the effect "${name}" outside a step, so each replay repeats it. Put the call into run.do.`
      this.report({ kind: 'twice', step: this.step, message })
    }
    const caller = options.undoneBy === undefined ? undefined : readCallSite()[FRAMES_TO_FAKE]?.at
    const add = (number: number): Promise<never> =>
      this.effects.add({ ...options, name, attempt, number, caller }, apply) as Promise<never>
    return attempt ? attempt.aroundEffect(add) : add(0)
  }

  readonly sleep: FakeHelpers['sleep'] = async (ms) => {
    this.#checkArguments(() => duration(0)(ms, 'sleep.ms'))
    return sleep(scopes.getStore()?.attempt?.host.clock ?? clockOf(this.time), ms)
  }

  /**
   * Records that a fault could be injected before a store call. The returned function does the same for the moment
   * after the call.
   */
  onStoreCall(): () => void {
    this.#countEvent()
    const call = `store call ${++this.#storeCalls}`
    if (this.#quietInstants.add(this.time.frame).size > MAX_QUIET_INSTANTS) return () => {}
    this.#pass(`before ${call}`, [])
    return () => this.#pass(`after ${call}`, [])
  }

  /**
   * Records that a step has reached a point at which a fault could be injected, and returns the fault that is planned
   * there, if any. Once the sweep has failed a step at a point, every later attempt fails at that point too.
   */
  onStepPoint(point: string, ways: readonly Way[], { step, id }: { step: string; id?: string }): Way | undefined {
    this.#quietInstants.clear()
    if (this.plan.length === 0 || this.pending.length > 0) this.step = step
    if (this.#failing === `${id} ${point}`) return 'fail'
    const visit = (this.#visits.get(point) ?? 0) + 1
    this.#visits.set(point, visit)
    const way = this.#pass(visit > 1 ? `${point} (${visit})` : point, ways)
    if (way === 'fail') this.#failing = `${id} ${point}`
    return way
  }

  #pass(name: string, ways: readonly Way[]): Way | undefined {
    this.points.push({ name, ways: [...WORKER_ENDS, ...ways] })
    const due = this.pending.filter(({ point }) => point === name)
    for (const { way } of due) {
      this.pending = this.pending.slice(1)
      this.points = []
      for (const attempt of this.attempts) attempt.interrupt()
      inBackground(() => this.disturb(way))
    }
    return due[0]?.way
  }

  /**
   * Runs a validation, and rejects the whole sweep if it throws. Otherwise the error would look like an ordinary step
   * failure.
   */
  #checkArguments(check: () => void): void {
    try {
      check()
    } catch (error) {
      this.refuse(error)
      throw error
    }
  }

  #countEvent(): void {
    if (++this.#events !== MAX_EVENTS) return
    const step = this.attempts.findLast(({ end }) => !end)?.step ?? this.step
    const message =
      `The run is still busy at step "${step}" after ${MAX_EVENTS} timers and store calls. ` +
      'If the run is endless by design, cancel it in the outside() callback. Otherwise, check that each fake resolves or rejects.'
    this.report({ kind: 'stuck', step, message })
  }
}
