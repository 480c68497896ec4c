/**
 * Counts the values that a dispatcher has requested and holds. There is one place for each lane, and one for each prefetched value.
 *
 * A request cannot be taken back when its place has gone. So this throttle keeps the consumers from claiming for such requests.
 */
import { BehaviorSubject } from 'rxjs'
import type { HeldClaim } from '../claims/held-claim.js'
import { isSuspect } from '../consumer/quarantine.js'
import type { Claimant, ClaimThrottle } from '../consumer/throttles.js'
import type { Reporter } from '../reporting/reporter.js'
import type { Prefetch } from './prefetch.js'

export class Places implements ClaimThrottle {
  readonly allowsSecondClaim = true
  readonly lanes = new BehaviorSubject(0)
  #requested = 0
  #taken = 0
  readonly #waiting = new Set<Claimant>()
  /** The consumers behind this throttle, by their reporters. */
  readonly #consumers = new WeakSet<Reporter>()

  constructor(
    readonly prefetch: Prefetch,
    readonly onSuspect: (granted: readonly HeldClaim[]) => void,
  ) {}

  /** Negative while more values are held than there are places. */
  get free(): number {
    const lanes = this.lanes.value
    return (lanes === 0 ? 0 : lanes + this.prefetch.size) - this.#taken
  }

  get isIdle(): boolean {
    return this.#requested + this.#taken === 0
  }

  /** Without a lane, one request stays open all the same. Only a request can see the end of the source. */
  get needsRequest(): boolean {
    return this.#requested < this.free || this.isIdle
  }

  onRequest(): void {
    this.#requested += 1
  }

  onResult(): void {
    this.#requested -= 1
  }

  take(): void {
    this.#taken += 1
  }

  leave(): void {
    this.#taken -= 1
  }

  /** Whether a released message would stay in its queue. Behind `share` or a `Subject`, a consumer may claim it again at once. */
  throttles({ reporter }: HeldClaim): boolean {
    return this.#consumers.has(reporter)
  }

  resumeClaims(): void {
    if (this.#waiting.size > 0 && this.free > 0) for (const claimant of this.#waiting) claimant.resume()
  }

  /** Admits a share and not a count, because one request may stand for a whole batch. */
  admit(claimant: Claimant, wanted: number): number {
    const { free } = this
    if (free <= 0 && wanted > 0) this.#waiting.add(claimant)
    else this.#waiting.delete(claimant)
    return free <= 0 ? 0 : Math.ceil((wanted * free) / Math.max(free, this.#requested))
  }

  onAnswer(_requested: number, granted: readonly HeldClaim[]): void {
    if (granted[0]) this.#consumers.add(granted[0].reporter)
    if (granted.some((held) => isSuspect(held) && !held.isStaged)) this.onSuspect(granted)
  }

  onReserve(): void {
    this.prefetch.hasReserve = true
  }
}
