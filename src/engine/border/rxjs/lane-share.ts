/**
 * Keeps several sources that RxJS merges from claiming more messages than the downstream step has lanes (concurrency
 * slots). Say `rx.merge(a, b)` feeds a handler with 8 lanes. Each source requests 8 messages, because the other queue
 * may be empty, so together they could claim 16.
 *
 * Each source therefore consults its own `LaneShare` before it claims, and all sources together claim only as many
 * messages as there are lanes. There are two exceptions:
 *
 * - A source may claim one more message if none of its messages is waiting for a lane, so that a busy source cannot
 *   starve the others.
 * - A source is not limited if it feeds an RxJS operator that takes several messages at once (see `isWide`).
 */
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { Outlet } from '../../source/border.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from '../../source/throttles.ts'

/** The combined counts of all sources that feed the same lanes (concurrency slots). */
interface Pool {
  readonly outlet: Outlet
  readonly shares: Set<LaneShare>
  /** The sources that hold a message, or wait for the store's reply to a claim request. */
  readonly holders: Set<LaneShare>
  /** The downstream concurrency, estimated as the most values that were ever requested at once. */
  lanes: number
  /** The total number of messages that the claim requests in flight have asked for. */
  requested: number
  unsettled: number
  /** The number of claimed messages on which no downstream work has begun yet. */
  notBegun: number
}

const pools = new WeakMap<Outlet, Pool>()

/**
 * Limits the claims of one source to its share of the downstream concurrency. It sets no limit while no other source
 * feeds the same operators.
 */
export class LaneShare implements ClaimThrottle {
  /**
   * `true` if the RxJS operator takes several messages at once, as `bufferTime` does, so that the downstream
   * concurrency understates the demand. This throttle then sets no limit. `Offers` sets the flag.
   */
  isWide = false
  #pool: Pool | undefined
  #requested = 0
  #unsettled = 0
  #isAutoAck = false
  readonly #notBegun = new Set<HeldClaim>()
  readonly #blocked = new BlockedClaimants()

  /** How many sources feed the same downstream operators, including this one. */
  get sources(): number {
    return this.#pool?.outlet.isOpen ? this.#pool.shares.size : 1
  }

  join(outlet: Outlet): void {
    const counts = { lanes: 1, requested: 0, unsettled: 0, notBegun: 0 }
    this.#pool = pools.get(outlet) ?? { outlet, shares: new Set(), holders: new Set(), ...counts }
    this.#pool.shares.add(this)
    pools.set(outlet, this.#pool)
  }

  leave(): void {
    this.#pool?.shares.delete(this)
    this.#updateAll()
  }

  admit(claimant: Claimant, wanted: number): number {
    return this.#blocked.admit(claimant, wanted, this.#room)
  }

  onClaim(requested: number): void {
    if (!this.#pool) return
    this.#requested += requested
    this.#pool.requested += requested
    this.#pool.holders.add(this)
  }

  onAnswer(requested: number, granted: readonly HeldClaim[]): void {
    const pool = this.#pool
    if (!pool) return
    this.#requested -= requested
    pool.requested -= requested
    this.#unsettled += granted.length
    pool.unsettled += granted.length
    pool.notBegun += granted.length
    for (const held of granted) {
      this.#isAutoAck ||= held.options.autoAck
      this.#notBegun.add(held)
      void held.whenOver().then(() => {
        if (this.#notBegun.delete(held)) pool.notBegun -= 1
        this.#unsettled -= 1
        pool.unsettled -= 1
        this.#updateAll()
      })
    }
    this.#updateAll()
  }

  onBegan(claims: readonly HeldClaim[]): void {
    if (!this.#pool) return
    for (const held of claims) if (this.#notBegun.delete(held)) this.#pool.notBegun -= 1
    this.#updateAll()
  }

  /** Wakes this source's claim loop if it was blocked, and may now claim. */
  update(): void {
    if (this.#pool) this.#pool.lanes = Math.max(this.#pool.lanes, this.#pool.outlet.demand)
    if (!this.#blocked.isEmpty && this.#room > 0) this.#blocked.resume()
  }

  #updateAll(): void {
    if (this.#requested + this.#unsettled === 0) this.#pool?.holders.delete(this)
    for (const share of this.#pool?.shares ?? []) share.update()
  }

  get #room(): number {
    if (!this.#pool || this.sources === 1 || this.isWide) return Number.POSITIVE_INFINITY
    const { outlet, lanes, requested, unsettled } = this.#pool
    const freeLanes = Math.min(outlet.demand, lanes - unsettled) - requested
    return Math.max(freeLanes, this.#mayClaimOneMore(this.#pool) ? 1 : 0)
  }

  /**
   * Whether this source may claim one message although no lane (concurrency slot) is free. That message waits for the
   * next free lane.
   */
  #mayClaimOneMore({ outlet, holders, requested, notBegun }: Pool): boolean {
    // Refuse if this source already has a message that is requested or waiting. With `autoAck`, a waiting message is
    // already acked and no longer counted, so check the downstream buffer too.
    if (this.#requested + this.#notBegun.size > 0 || (this.#isAutoAck && outlet.hasValues)) return false
    // A source that already holds a message must leave the free concurrency slots to the other sources' pending claim
    // requests. Otherwise a fast source would take all slots, one by one.
    return !holders.has(this) || requested + notBegun < outlet.demand + holders.size
  }
}
