/**
 * Records the health of one downstream *service*, as one worker sees it, for `outlastOutages`. Millrace does not know
 * what a user's function calls. So it treats all calls that one operator makes for one message key as calls to one
 * service. The option `by` can name the service instead of the key.
 *
 *     up ──a call fails──▶ failing ──five messages fail──▶ down
 *      ▲                      │                             │
 *      └───a call succeeds────┴─────────────────────────────┘
 */

/** This many successes or failures in a row count as evidence. */
export const STREAK = 5
const LONG_AGO = Number.NEGATIVE_INFINITY

export class Service {
  /**
   * The time of the first failure since the last success. `failures` counts the messages that have failed since then.
   */
  failingSince: number | undefined
  failures = 0
  failedAt = LONG_AGO
  /** The text of the latest error. The error object is not kept, because it may hold a response, and so a socket. */
  error = ''
  /** `true` if a bad payload could have caused the latest error, so that the service may be up. */
  mayBeUp = true
  /**
   * `true` if the failures have been counted as ordinary attempts, so that the store has not recorded an outage for
   * this key. The absence of that record then does not mean that the service has recovered.
   */
  lacksRecord = false
  probeAt = LONG_AGO
  /** When the latest successful call began. */
  provenAt = LONG_AGO
  /**
   * The evidence for telling a bad message from an outage (see `FailureHistory`): how many messages succeeded at their
   * first call (`successes`), how many succeeded after failing (`recoveries`), and how often the service went down
   * (`collapses`).
   */
  readonly counts = { successes: 0, recoveries: 0, collapses: 0 }
  /**
   * One callback for each call that waits in its concurrency slot for this service. They are called when the service is
   * back.
   */
  readonly sleepers = new Set<() => void>()
  #newestCall = { order: Number.NEGATIVE_INFINITY, hasSucceeded: false }

  get isDown(): boolean {
    return this.failures >= STREAK
  }

  /** The time from the first to the latest failure of the current outage. */
  get failingMs(): number {
    return this.failingSince === undefined ? 0 : Math.max(0, this.failedAt - this.failingSince)
  }

  /**
   * Whether the service was still accepting calls after the time `failedAt`. A service that is shutting down rejects
   * new calls, but finishes its open ones. So a success counts only if its call began after that time, or was the most
   * recent call to begin.
   */
  wasUpAfter(failedAt: number): boolean {
    return this.provenAt > failedAt || this.#newestCall.hasSucceeded
  }

  /** Notes a success, or the first failure of a message. A call that began later has a higher `order`. */
  noteCall(order: number, hasSucceeded: boolean): void {
    if (order > this.#newestCall.order) this.#newestCall = { order, hasSucceeded }
  }

  /**
   * Records a failure. Only a message's first failure (`isNew`) is counted, or one bad message would soon look like an
   * outage.
   */
  onFailure(now: number, isNew: boolean): void {
    this.failingSince ??= now
    this.failedAt = now
    if (isNew && ++this.failures === STREAK) this.counts.collapses += 1
  }

  onSuccess(beganAt: number): void {
    this.provenAt = Math.max(this.provenAt, beganAt)
    this.restart(undefined, 0)
    this.wake()
  }

  wake(): void {
    for (const wake of this.sleepers) wake()
  }

  /** Overwrites this worker's view of the outage, for example with the store's record. */
  restart(failingSince: number | undefined, failures: number): void {
    this.failingSince = failingSince
    this.failures = failures
    this.lacksRecord = false
    this.probeAt = LONG_AGO
  }
}
