/**
 * The time to live of a claimed message that may wait for its service. It runs while the message waits, and stands still while the message works.
 *
 * Say an import with a `ttlMs` of a minute gets a 503 after 75 s. It may then still wait for that whole minute. The store cannot tell work
 * from a wait in a lane, so the worker measures the work, and sends `workMs` when the message goes back.
 */
import type { Clock } from '../../contract/runtime/clock.ts'

export class TimeToLive {
  readonly clock: Clock
  readonly claimedAt: number
  readonly leftAtClaimMs: number
  /** The claims whose calls run now: that of the message, or those of its parts. */
  readonly #working = new Set<object>()
  #beganAt: number | undefined
  #countedUntil = 0
  #workMs = 0
  /** The work before the service began to hang. */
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

  /** When the message expires, unless it works again. */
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

  /** The call that meets an outage first may have worked until its `timeoutMs`. Later calls that time out have only waited for the service. */
  onTimeout(): void {
    this.#workBeforeHangMs ??= this.workMs
    this.#count(this.#workBeforeHangMs)
  }

  /** An import spends most of its time behind a `rateLimit`, or meets a blip each minute. While its rows get done, all that is work. */
  countAllAsWork(): void {
    this.#workBeforeHangMs = undefined
    this.#count(this.clock.now() - (this.#beganAt ?? this.claimedAt))
  }

  #count(workMs: number): void {
    this.#workMs = workMs
    this.#countedUntil = this.clock.now()
  }
}
