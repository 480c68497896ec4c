/**
 * Tells the failures of an overload from those that also happen in a dip, such as bad input or a stray 429. It reads no error.
 *
 * Successes fill the budget, and failures drain it. If calls never fail in a dip, the budget stays empty.
 */

/** The usual share of failures is that of this many calls. More would learn a new share later. */
const MEMORY = 200
/** This many usual failures in a row may be chance. More would let an overload last longer. */
const BURST = 8
/** A few successes do not prove that failures are unusual. So a new step assumes that one of this many calls fails. */
const ASSUMED_CALLS = 20
/** A failure has a price even if all calls fail. Otherwise an outage would close no lane. */
const MIN_PRICE = 0.1

export class FailureBudget {
  #usualCalls = 0
  #usualShare = 0
  #left = 3

  /** A call whose outcome does not depend on the load. */
  onUsualCall(hasFailed: boolean): void {
    this.#usualCalls += 1
    this.#usualShare += (Number(hasFailed) - this.#usualShare) / Math.min(this.#usualCalls, MEMORY)
  }

  onSuccess(): void {
    const assumedShare = 1 / (this.#usualCalls + ASSUMED_CALLS)
    const most = BURST * Math.min(1, this.#usualShare * MEMORY + assumedShare * ASSUMED_CALLS)
    this.#left = Math.min(most, this.#left + 1 - this.#price + assumedShare)
  }

  /** Returns false if the budget does not cover one more failure. */
  trySpend(): boolean {
    if (this.#left < this.#price) return false
    this.#left -= this.#price
    return true
  }

  /** At this price, the budget keeps its level while failures have twice their usual odds. */
  get #price(): number {
    return Math.max(MIN_PRICE, (1 - this.#usualShare) / (1 + this.#usualShare))
  }
}
