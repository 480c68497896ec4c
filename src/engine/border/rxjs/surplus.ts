/**
 * Buffers the messages that a source has claimed speculatively for an RxJS operator whose concurrency is unknown, such
 * as `mergeMap(handle(fn), 8)`. `width.ts` estimates that concurrency. If the operator turns out to be full,
 * `offers.ts` releases the buffered messages.
 *
 * The source would claim a released message again at once, because its pending `next()` calls cannot be withdrawn. So
 * this class also acts as a throttle, which the source consults before each claim.
 */
import { Fifo } from '../../async/fifo.ts'
import type { ClaimContext } from '../../claim/context.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import { releaseNewestFirst } from '../../source/inbox.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from '../../source/throttles.ts'

export class Surplus<T> implements ClaimThrottle {
  readonly workload: ClaimContext['workload']
  readonly room: () => number
  readonly values = new Fifo<T>()
  readonly #blocked = new BlockedClaimants()
  /**
   * The number of unconfirmed releases. No claim is sent until they are confirmed, or later messages would overtake the
   * released ones.
   */
  #releases = 0
  /**
   * `true` if a claim request may have been in flight while messages were released. The messages in its reply are
   * released too, because they would overtake the released ones.
   */
  #isClaimOutdated = false

  /** `room` returns how many messages the operator may get now. */
  constructor(workload: ClaimContext['workload'], room: () => number) {
    this.workload = workload
    this.room = room
    workload.claimant?.add(this)
  }

  admit(claimant: Claimant, wanted: number): number {
    return this.#blocked.admit(claimant, wanted, this.#room)
  }

  onClaim(): void {
    this.#isClaimOutdated = false
  }

  onAnswer(_requested: number, granted: readonly HeldClaim[]): void {
    if (this.#isClaimOutdated) this.#release(granted)
  }

  /** Wakes the source's claim loop if it was blocked, and may now claim. */
  update(): void {
    if (!this.#blocked.isEmpty && this.#room > 0) this.#blocked.resume()
  }

  /**
   * Releases all claimed messages that were not pushed into the RxJS operator yet, including those that are still being
   * decoded.
   */
  giveBack(): void {
    while (this.values.size > 0) this.values.shift()
    this.#isClaimOutdated = true
    this.#release(this.workload.claims.filter(({ isHeld, offer }) => isHeld && !offer))
  }

  get #room(): number {
    return this.#releases > 0 ? 0 : this.room()
  }

  #release(claims: readonly HeldClaim[]): void {
    this.#releases += 1
    releaseNewestFirst(claims)
    void Promise.all(claims.map((held) => held.whenOver())).then(() => {
      this.#releases -= 1
      this.update()
    })
  }
}
