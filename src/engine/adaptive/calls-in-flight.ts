/**
 * The calls of a step that have not ended. A call that takes far longer than usual is *overdue*, and gets a lane on top of the limit.
 * Otherwise four calls that hang would halt a step that may have a hundred lanes.
 *
 * If no call succeeds meanwhile, the whole service may hang. The step then adds one call at a time, and waits twice as long for each.
 */
import type { Call } from './tuner.ts'

/** A call is overdue after this many long calls. A smaller number would add lanes to a service that has only slowed down. */
const PATIENCE = 8
/** Takes the place of that time until a call has succeeded. */
const FIRST_PATIENCE_MS = 10_000
/** A pause of the garbage collector must not make calls overdue. */
const MIN_PATIENCE_MS = 100

export class CallsInFlight {
  /** The oldest comes first. */
  readonly #timely = new Set<Call>()
  readonly #odd = new Set<Call>()
  #overdue = 0
  #patienceMs = FIRST_PATIENCE_MS
  #succeededAt = Number.NEGATIVE_INFINITY
  #isStalled = false

  get timely(): number {
    return this.#timely.size
  }

  /** How many of the timely calls belong to a key that fares much worse than the others. */
  get odd(): number {
    return this.#odd.size
  }

  /** When the oldest call began that is not overdue. */
  get oldestAt(): number {
    return this.#timely.values().next().value?.beganAt ?? Number.POSITIVE_INFINITY
  }

  get nextOverdueAt(): number {
    return this.oldestAt + this.#patienceMs
  }

  /** The lanes that the step needs, so that `wanted` of them make progress. */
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
