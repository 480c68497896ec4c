/**
 * Tracks one consumer's claims and running handlers, and the phase of its shutdown:
 *
 *     open ──shutdown begins──▶ stopping ──grace period ends──▶ releasing
 *
 * A claim and its handler can end at different times, for example if the handler acks early. A claim stays in the
 * workload until both have ended, and a shutdown waits for both.
 */

import type { RetryMark } from '../../contract/driver/stored-outages.ts'
import type { CancelledError } from '../../contract/errors/errors.ts'
import { RecentMap } from '../async/recent-map.ts'
import { YoungSet } from '../async/young-set.ts'
import type { SettledWork } from '../claim/settled-work.ts'
import type { StoreClaim } from '../claim/store-claim.ts'
import { ConsumerCooldowns } from '../recovery/cooldowns/consumer-cooldowns.ts'
import type { Claimant } from './throttles.ts'

type Phase = 'open' | 'stopping' | 'releasing'

const NEXT: Readonly<Record<Phase, Phase | undefined>> = {
  open: 'stopping',
  stopping: 'releasing',
  releasing: undefined,
}

export class Workload {
  readonly onEnd: () => void
  readonly settled: SettledWork
  /** The reason with which handlers' signals abort. Set when a shutdown begins. */
  stopReason: CancelledError | undefined
  /**
   * Set in the last phase of a shutdown. Returns how long an ack or a release that begins now may wait for the store.
   */
  settleBoundMs: (() => number) | undefined
  /**
   * A source with `until` does not end before this time, because messages that it has requeued with a delay are due by
   * then.
   */
  expectsReturnsUntil = Number.NEGATIVE_INFINITY
  readonly #claims = new YoungSet<StoreClaim>()
  readonly cooldowns = new ConsumerCooldowns(this.#claims)
  /**
   * Lets a feature such as `outlastOutages` add a limit on claims to the running consumer. The feature then costs
   * nothing until it is needed.
   */
  claimant: Claimant | undefined
  /**
   * Records since when each message has been failing. Used only if the store cannot keep that itself: see
   * `claim/limits.ts`.
   */
  readonly retryMarks = new RecentMap<string, RetryMark>()
  /** When this consumer last acked a message that is subject to the worker's retry limits, by the store's clock. */
  ackedAt = Number.NEGATIVE_INFINITY
  #phase: Phase = 'open'
  #live = 0
  #handlers = 0
  #cleanUps = 0

  /** Calls `onEnd` whenever a claim or a handler has ended. */
  constructor(onEnd: () => void, settled: SettledWork) {
    this.onEnd = onEnd
    this.settled = settled
  }

  get isOpen(): boolean {
    return this.#phase === 'open'
  }

  get isReleasing(): boolean {
    return this.#phase === 'releasing'
  }

  /** `true` if the consumer has a message that is not settled yet, or whose settlement the store has not confirmed. */
  get hasClaims(): boolean {
    return this.#live > 0
  }

  get hasHandlers(): boolean {
    return this.#handlers > 0
  }

  /** `true` while the user's `cleanUp` for some operator's result has not finished. */
  get hasCleanUps(): boolean {
    return this.#cleanUps > 0
  }

  get size(): number {
    return this.#claims.size
  }

  /** A copy of the list of claims, in the order in which the store granted them. */
  get claims(): StoreClaim[] {
    return [...this.#claims]
  }

  enter(next: Phase): void {
    if (NEXT[this.#phase] !== next) throw new Error(`a consumer cannot go from ${this.#phase} to ${next}`)
    this.#phase = next
  }

  add(claim: StoreClaim): void {
    this.#claims.add(claim)
    this.#live += 1
    this.cooldowns.onGranted(claim)
  }

  onClaimEnded(claim: StoreClaim, isLast: boolean): void {
    this.#live -= 1
    this.cooldowns.onEnded(claim)
    this.#onEnd(claim, isLast)
  }

  onHandlerBegan(claim: StoreClaim, hasEnded: boolean): void {
    if (hasEnded) this.#claims.add(claim)
    this.#handlers += 1
  }

  onHandlerEnded(claim: StoreClaim, isLast: boolean): void {
    this.#handlers -= 1
    this.#onEnd(claim, isLast)
  }

  expectCleanUp(): void {
    this.#cleanUps += 1
  }

  onCleanedUp(): void {
    this.#cleanUps -= 1
    this.onEnd()
  }

  #onEnd(claim: StoreClaim, isLast: boolean): void {
    if (isLast) this.#claims.delete(claim)
    this.onEnd()
  }
}
