/**
 * Lets `Tuner`, which implements the `adaptive()` concurrency, distinguish overload from background failures, such as
 * bad input or a stray 429. It does not look at the errors.
 *
 * The tuner regularly lowers the concurrency for a moment, which is called a *dip*. Failures during a dip are assumed
 * not to come from overload, so they show the usual failure rate.
 *
 * That rate sets a budget of tolerated failures, which successes refill and failures drain. A failure that the budget
 * does not cover counts as overload. If calls never fail in a dip, the budget shrinks until it covers no failure.
 */

/** The usual failure rate is averaged over this many calls. A longer window would adapt more slowly. */
const MEMORY = 200
/**
 * The maximum budget of tolerated failures. About this many failures in a row can occur by chance, and so do not count
 * as overload. A larger budget would let a real overload last longer.
 */
const BURST = 8
/**
 * At the start, the budget assumes that one in this many calls fails, because a few successes do not prove that
 * failures are unusual.
 */
const ASSUMED_CALLS = 20
/**
 * The minimum amount that one failure takes from the budget of tolerated failures. Without it, failures would become
 * free when all calls fail, and an outage would never lower the concurrency.
 */
const MIN_PRICE = 0.1

export class FailureBudget {
  #usualCalls = 0
  #usualShare = 0
  #left = 3

  /**
   * Updates the usual failure rate with a call whose outcome did not depend on the load, such as a call made while the
   * concurrency was deliberately lowered.
   */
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

  /**
   * How much one failure takes from the budget of tolerated failures. It is chosen so that successes and failures
   * balance out when the ratio of failures to successes is twice its usual value.
   */
  get #price(): number {
    return Math.max(MIN_PRICE, (1 - this.#usualShare) / (1 + this.#usualShare))
  }
}
