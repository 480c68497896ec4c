/**
 * Tracks the running calls of a handler or a stage for `Tuner`, which implements the `adaptive()` concurrency. A call
 * that takes far longer than usual is *overdue*, and no longer counts towards the concurrency limit. Otherwise four
 * hanging calls could fill a current limit of four for good, although `max` allows a hundred.
 *
 * If no call succeeds meanwhile, the whole service may be hanging. Only one extra call then starts at a time, and the
 * wait before each extra call doubles.
 */
import type { Call } from './tuner.ts'

/**
 * A call counts as hanging ("overdue") after this many times the duration of a typical slow call (`Sample.longMs`).
 * Each overdue call lets an extra call start, so a smaller factor would add load to a service that has only slowed
 * down.
 */
const PATIENCE = 8
/**
 * The time after which a call counts as hanging ("overdue") while no call has succeeded yet, so that the usual duration
 * is unknown.
 */
const FIRST_PATIENCE_MS = 10_000
/**
 * The minimum time before a call counts as hanging ("overdue"), so that a garbage collection pause is not mistaken for
 * a hang.
 */
const MIN_PATIENCE_MS = 100

export class CallsInFlight {
  /** The running calls that do not count as hanging ("overdue") yet, oldest first. */
  readonly #timely = new Set<Call>()
  readonly #odd = new Set<Call>()
  #overdue = 0
  #patienceMs = FIRST_PATIENCE_MS
  #succeededAt = Number.NEGATIVE_INFINITY
  #isStalled = false

  get timely(): number {
    return this.#timely.size
  }

  /**
   * How many running calls belong to a message key that is much slower, or fails much more often, than the other keys.
   * Calls that count as hanging ("overdue") are left out.
   */
  get odd(): number {
    return this.#odd.size
  }

  /** The start time of the oldest running call that does not count as hanging ("overdue") yet. */
  get oldestAt(): number {
    return this.#timely.values().next().value?.beganAt ?? Number.POSITIVE_INFINITY
  }

  get nextOverdueAt(): number {
    return this.oldestAt + this.#patienceMs
  }

  /**
   * Returns the concurrency that the step needs so that `wanted` calls can run in addition to the calls that count as
   * hanging ("overdue").
   */
  lanesFor(wanted: number): number {
    return this.#isStalled ? Math.max(wanted, this.#overdue + 1) : wanted + this.#overdue
  }

  add(call: Call, isOdd: boolean): void {
    if (isOdd) this.#odd.add(call)
    this.#timely.add(call)
  }

  delete(call: Call): void {
    this.#odd.delete(call)
    if (!this.#timely.delete(call)) this.#overdue -= 1
  }

  onSuccess(now: number, longMs: number): void {
    this.#patienceMs = Math.max(MIN_PATIENCE_MS, PATIENCE * longMs)
    this.#succeededAt = now
    this.#isStalled = false
  }

  markOverdue(now: number): void {
    for (const call of this.#timely) {
      if (now < call.beganAt + this.#patienceMs) return
      this.#timely.delete(call)
      this.#odd.delete(call)
      this.#overdue += 1
      this.#isStalled = now - this.#succeededAt > this.#patienceMs / 2
      if (this.#isStalled && this.#timely.size === 0) this.#patienceMs *= 2
    }
  }
}
