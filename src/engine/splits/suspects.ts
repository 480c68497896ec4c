/**
 * Tells a bad part from an outage, when the user has not said which errors mean a bad part.
 *
 * A failed call is *overtaken* when a call that began later has succeeded in the same step. That shows that the step's service was up.
 * On the last attempt of a message, a failed part becomes a *suspect*, and the split goes on:
 *
 *     fails ──▶ waits ──is overtaken──▶ runs again ──succeeds──▶ done
 *                 ▲                         │
 *                 └───────────fails─────────┴──fails for the fifth time──▶ bad
 *
 * When no other part is left, the suspects run again without that wait, but only if each of them was overtaken once.
 *
 * In an outage no call overtakes the suspects, so their message fails. A resumable split may have finished all later parts in earlier
 * attempts, so its cursor keeps the indexes of the overtaken ones.
 */
import type { PartCall, PartFailure } from '../claim/part-claim.ts'

/** If a service fails one call in ten at random, one good part in 100,000 fails so often. */
const MAX_FAILURES = 5
/** Bounds the calls that an outage costs. */
const MAX_WAITING = 100

export class Suspects {
  /** For each step, the number of its latest call that has succeeded. */
  readonly #succeeded = new Map<PartCall['step'], number>()
  /** The failures that no call has overtaken yet, by the index of their part. */
  readonly #waiting = new Map<number, PartFailure>()
  /** The unfinished parts that were overtaken, and how often each has run again in this delivery. */
  readonly #overtaken: Map<number, number>
  readonly #runAgain: (index: number) => void

  constructor(overtakenBefore: readonly number[], runAgain: (index: number) => void) {
    this.#overtaken = new Map(overtakenBefore.map((index) => [index, 0]))
    this.#runAgain = runAgain
  }

  get overtaken(): number[] {
    return [...this.#overtaken.keys()]
  }

  /** The first failure that may be an outage. */
  get unproven(): PartFailure | undefined {
    return [...this.#waiting.values()].find(({ part }) => !this.#overtaken.has(part.index))
  }

  /** `'failed'`: the message must fail, as it would without `setAside`. */
  judge(failure: PartFailure): 'bad' | 'suspect' | 'failed' {
    const { part, call, isLastAttempt, isSingledOut } = failure
    // The other parts have finished while this one waited, so none is left that could overtake it.
    if (isSingledOut && isLastAttempt) return 'bad'
    if ((this.#overtaken.get(part.index) ?? 0) + 1 >= MAX_FAILURES) return 'bad'
    if (this.#isOvertaken(call)) this.#onOvertaken(failure)
    else this.#waiting.set(part.index, failure)
    return isLastAttempt && this.#waiting.size <= MAX_WAITING ? 'suspect' : 'failed'
  }

  onSuccess({ step, number }: PartCall): void {
    this.#succeeded.set(step, Math.max(number, this.#succeeded.get(step) ?? 0))
    if (this.#waiting.size === 0) return
    for (const failure of this.#waiting.values()) if (this.#isOvertaken(failure.call)) this.#onOvertaken(failure)
  }

  /** Call it when no other part is left. */
  runLastOnes(): void {
    if (!this.unproven) for (const failure of this.#waiting.values()) this.#onOvertaken(failure)
  }

  onDone(index: number): void {
    this.#overtaken.delete(index)
  }

  #isOvertaken({ step, number }: PartCall): boolean {
    return (this.#succeeded.get(step) ?? 0) > number
  }

  #onOvertaken({ part: { index }, isLastAttempt }: PartFailure): void {
    this.#waiting.delete(index)
    this.#overtaken.set(index, (this.#overtaken.get(index) ?? 0) + 1)
    if (isLastAttempt) this.#runAgain(index)
  }
}
