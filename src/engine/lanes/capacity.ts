/**
 * Limits how many messages an operator with a `prefetch` or a changing concurrency requests and holds. That limit, the
 * capacity, is the number of lanes (concurrency slots) plus the prefetch. `dispatcher.ts` uses it.
 *
 * The capacity can shrink while upstream `next()` calls are pending, and those calls cannot be withdrawn. So consumers
 * also consult this class before each claim, and claim nothing for the calls that exceed the capacity.
 */

import { BehaviorSubject } from 'rxjs'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { DeliveryHandle } from '../delivery/delivery.ts'
import type { Reporter } from '../observe/reporter.ts'
import { isSuspect } from '../source/quarantine.ts'
import type { Scope } from '../source/scope.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from '../source/throttles.ts'
import type { Prefetch } from './prefetch.ts'

/**
 * Whether an upstream `batch` may fill its next batch while all concurrency slots are busy, judging by one message of a
 * batch. That is useful if the messages come from a stage (such as a concurrent `mapPayload`) or a `rateLimit`, which
 * would otherwise stand idle. Under `autoAck`, a `rateLimit` alone is not enough, because a crash would lose the
 * waiting messages.
 */
export function letsBatchesFill({ held, passage }: DeliveryHandle<unknown>): boolean {
  return held.stagesPassed > 0 || (passage.charges !== undefined && !held.options.autoAck)
}

export class Capacity implements ClaimThrottle {
  readonly prefetch: Prefetch
  readonly onSuspect: (granted: readonly HeldClaim[]) => void
  readonly allowsSecondClaim = true
  readonly lanes = new BehaviorSubject(0)
  /**
   * `true` if an upstream `batch` may fill its next batch while all concurrency slots are busy. That `batch` then
   * limits the claims instead of this class.
   */
  letsBatchesFill = false
  /** Notifies an upstream `batch` that a concurrency slot has become free. */
  #onFreeLane: (() => void) | undefined
  #requested = 0
  #occupied = 0
  readonly #blocked = new BlockedClaimants()
  /**
   * The consumers that ask this object before they claim. Each is identified by its `Reporter`, which its claims carry.
   */
  readonly #consumers = new WeakSet<Reporter>()

  constructor(prefetch: Prefetch, onSuspect: (granted: readonly HeldClaim[]) => void) {
    this.prefetch = prefetch
    this.onSuspect = onSuspect
  }

  /**
   * How many more messages or batches the operator may hold. Negative if the concurrency has dropped below the number
   * that it holds.
   */
  get free(): number {
    const lanes = this.lanes.value
    return (lanes === 0 ? 0 : lanes + this.prefetch.size) - this.#occupied
  }

  get #hasFreeLane(): boolean {
    return this.#occupied < this.lanes.value
  }

  get isIdle(): boolean {
    return this.#requested + this.#occupied === 0
  }

  /**
   * Whether the operator should call `next()` on its source. Even with a concurrency of 0 it keeps one call pending, to
   * notice when the source ends.
   */
  get needsRequest(): boolean {
    return this.#requested < this.free || this.isIdle
  }

  /**
   * Returns the context in which to read the upstream flow, so that upstream consumers ask this object before they
   * claim.
   */
  attachTo(scope: Scope): Scope {
    const { demand } = scope
    const needsFullBatches = (): boolean => this.letsBatchesFill && !this.#hasFreeLane
    const onFreeLane = (listener: () => void): void => {
      this.#onFreeLane = listener
    }
    const letBatchesFill = (): void => {
      this.letsBatchesFill = true
    }
    const step = demand.step && { ...demand.step, letBatchesFill, needsFullBatches, onFreeLane }
    return scope.with({ demand: { ...demand, step } }).throttledBy(this)
  }

  onRequest(): void {
    this.#requested += 1
  }

  onResult(): void {
    this.#requested -= 1
  }

  occupy(): void {
    this.#occupied += 1
  }

  vacate(): void {
    this.#occupied -= 1
  }

  /**
   * Whether the consumer of this message asks this object before it claims. A consumer upstream of a `share()` does
   * not, so releasing its message would be useless: it would claim that message again at once.
   */
  throttles({ reporter }: HeldClaim): boolean {
    return this.#consumers.has(reporter)
  }

  resumeClaims(): void {
    if (this.letsBatchesFill && this.#hasFreeLane) this.#onFreeLane?.()
    if (!this.#blocked.isEmpty && (this.free > 0 || this.#isOpen)) this.#blocked.resume()
  }

  /**
   * Returns how many of the `wanted` messages a consumer may claim. If there is capacity for only half of the pending
   * `next()` calls, that is half of the messages. It uses a fraction because one `next()` call may stand for a whole
   * batch.
   */
  admit(claimant: Claimant, wanted: number): number {
    const { free } = this
    const share = free <= 0 ? 0 : Math.ceil((wanted * free) / Math.max(free, this.#requested))
    return this.#blocked.admit(claimant, wanted, this.#isOpen ? wanted : share)
  }

  onAnswer(_requested: number, granted: readonly HeldClaim[]): void {
    if (granted[0]) this.#consumers.add(granted[0].reporter)
    if (granted.some((held) => isSuspect(held) && !held.isStaged)) this.onSuspect(granted)
  }

  onReserve(): void {
    this.prefetch.hasReserve = true
  }

  get #isOpen(): boolean {
    return this.letsBatchesFill && this.lanes.value > 0
  }
}
