/**
 * Decides whether a failing part of a split message, such as one row of a file, is itself bad, or has only met an
 * outage. The option `setAside` needs that decision if it has no `when` function.
 *
 * A failed call is *overtaken* when a later call of the same operator succeeds, which shows that the service was up. On
 * the last attempt of a message, a failed part does not fail the message, but becomes a *suspect* while the other parts
 * continue:
 *
 *     fails ──▶ waits ──is overtaken──▶ runs again ──succeeds──▶ done
 *                 ▲                         │
 *                 └───────────fails─────────┴──fails for the fifth time──▶ bad
 *
 * When no other part is left, the suspects run again without waiting, but only if each of them has been overtaken at
 * least once.
 *
 * In an outage, no call overtakes the suspects, so their message fails. With the option `resumable`, the later parts
 * may all have finished in earlier attempts, so that none is left to overtake a suspect. The indexes of the overtaken
 * parts are therefore stored with the message.
 */
import type { PartCall, PartFailure } from '../claim/part-claim.ts'

/**
 * A row is taken for bad after this many failures. If a service fails one call in ten at random, only one good row in
 * 100,000 fails that often.
 */
const MAX_FAILURES = 5
/**
 * The most failed rows of one message that may wait for a later call to succeed. Beyond that the message fails, which
 * limits how many calls are wasted during an outage.
 */
const MAX_WAITING = 100

export class Suspects {
  /** For each operator, the sequence number of the latest call that has succeeded. */
  readonly #succeeded = new Map<PartCall['step'], number>()
  /** The failed rows after whose call no later call has succeeded yet, by index. */
  readonly #waiting = new Map<number, PartFailure>()
  /**
   * The unfinished rows that failed although a later call succeeded, by index. The value is how often that has happened
   * in this delivery.
   */
  readonly #overtaken: Map<number, number>
  readonly #runAgain: (index: number) => void

  constructor(overtakenBefore: readonly number[], runAgain: (index: number) => void) {
    this.#overtaken = new Map(overtakenBefore.map((index) => [index, 0]))
    this.#runAgain = runAgain
  }

  get overtaken(): number[] {
    return [...this.#overtaken.keys()]
  }

  /** The first failed row after which no call has ever succeeded, so that an outage may be the cause. */
  get unproven(): PartFailure | undefined {
    return [...this.#waiting.values()].find(({ part }) => !this.#overtaken.has(part.index))
  }

  /**
   * Classifies a failed row: `'bad'` sets it aside, and `'suspect'` runs it again later. `'failed'` means that its
   * message must fail, as it would without `setAside`.
   */
  judge(failure: PartFailure): 'bad' | 'suspect' | 'failed' {
    const { part, call, isLastAttempt, isSingledOut } = failure
    // `outlastOutages` has already blamed this row, because the other rows succeeded while it waited. None is left to
    // give more evidence.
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

  /**
   * Runs the waiting failed rows again, if for each of them a later call has succeeded at some time. Call it when no
   * other row is left whose success could trigger that.
   */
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
