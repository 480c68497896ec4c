/**
 * The messages and parts of one consumer that wait out a `RetryAfter` in their lanes. A stop gives up the waits that would outlast
 * its drain, instead of waiting for them in vain.
 */
interface LaneWait {
  readonly until: number
  readonly giveUp: () => void
}

export class LaneWaits {
  readonly #waits = new Map<object, LaneWait>()
  #drainEndsAt = Number.POSITIVE_INFINITY

  set(held: object, wait: LaneWait): void {
    if (wait.until >= this.#drainEndsAt) wait.giveUp()
    else this.#waits.set(held, wait)
  }

  delete(held: object): void {
    this.#waits.delete(held)
  }

  onDrain(endsAt: number): void {
    this.#drainEndsAt = endsAt
    for (const [held, wait] of this.#waits) this.set(held, wait)
  }
}
