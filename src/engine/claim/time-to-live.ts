/**
 * Tracks how much of its time to live (`ttlMs`) a claimed message has left while it waits for a service that is down,
 * or that has asked for a pause (`RetryAfter`). Only waiting uses up the time to live. Working on the message does not.
 *
 * For example, an import with a `ttlMs` of one minute gets a 503 after 75 s of work. It may then still wait for the
 * whole minute. The store cannot distinguish work from waiting inside the worker, so `StoreClaim` measures the work
 * with this class, and sends it as `workMs` when the message returns to the queue.
 */
import type { Clock } from '../../contract/runtime/clock.ts'

export class TimeToLive {
  readonly clock: Clock
  readonly claimedAt: number
  readonly leftAtClaimMs: number
  /**
   * The claims that have a running call: the message's own claim, or the claims of the parts (such as rows) that were
   * split from it.
   */
  readonly #working = new Set<object>()
  #beganAt: number | undefined
  #countedUntil = 0
  #workMs = 0
  /** The working time (`workMs`) up to the first call that timed out. Later calls that time out add nothing to it. */
  #workBeforeHangMs: number | undefined

  constructor(clock: Clock, claimedAt: number, leftAtClaimMs: number, isInOutage: boolean) {
    this.clock = clock
    this.claimedAt = claimedAt
    this.leftAtClaimMs = leftAtClaimMs
    if (isInOutage) this.#workBeforeHangMs = 0
  }

  get workMs(): number {
    return this.#workMs + (this.#working.size > 0 ? this.clock.now() - this.#countedUntil : 0)
  }

  /** When the message expires, if no more work is done on it. */
  get endsAt(): number {
    return this.claimedAt + this.leftAtClaimMs + this.workMs
  }

  beginWork(held: object): void {
    this.#beganAt ??= this.clock.now()
    this.#count(this.workMs)
    this.#working.add(held)
  }

  endWork(held: object): void {
    this.#count(this.workMs)
    this.#working.delete(held)
  }

  /**
   * Records that a call has timed out. The first such call counts as work. Later ones have only waited for the hanging
   * service, so their time counts as waiting, and uses up the time to live.
   */
  onTimeout(): void {
    this.#workBeforeHangMs ??= this.workMs
    this.#count(this.#workBeforeHangMs)
  }

  /**
   * Counts all time since the first call began as working time, which does not use up the time to live. It is called
   * whenever the job makes progress, so that an import does not expire while its rows are finishing, even if it mostly
   * waits for a `rateLimit` or short outages.
   */
  countAllAsWork(): void {
    this.#workBeforeHangMs = undefined
    this.#count(this.clock.now() - (this.#beganAt ?? this.claimedAt))
  }

  #count(workMs: number): void {
    this.#workMs = workMs
    this.#countedUntil = this.clock.now()
  }
}
