/**
 * Keeps several sources that RxJS merges from claiming more messages than the downstream step has lanes (concurrency
 * slots). Say `rx.merge(a, b)` feeds a handler with 8 lanes. Each source requests 8 messages, because the other queue
 * may be empty, so together they could claim 16.
 *
 * Each source therefore consults its own `LaneShare` before it claims, and all sources together claim only as many
 * messages as there are lanes. There is one exception, so that a busy source cannot starve the others: a source may
 * claim one more message if none of its messages is waiting for a lane.
 */
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { Outlet } from '../../source/border.ts'
import { BlockedClaimants, type Claimant, type ClaimThrottle } from '../../source/throttles.ts'

/** The combined counts of all sources that feed the same lanes. */
interface Pool {
  readonly outlet: Outlet
  readonly shares: Set<LaneShare>
  /** The sources that hold a message, or wait for the answer to a claim. */
  readonly holders: Set<LaneShare>
  /** The most values that the readers have requested at once. */
  lanes: number
  /** How many messages the unanswered claims may still grant. */
  requested: number
  unsettled: number
  /** The unsettled messages that no reader has begun. */
  notBegun: number
}

const pools = new WeakMap<Outlet, Pool>()

/** The throttle of one source. It admits every claim while no other source feeds the same lanes. */
export class LaneShare implements ClaimThrottle {
  /**
   * `true` if the RxJS operators take more messages at once than the downstream lanes request. This throttle then sets
   * no limit. `Offers` sets the flag.
   */
  isWide = false
  #pool: Pool | undefined
  #requested = 0
  #unsettled = 0
  #isAutoAck = false
  readonly #notBegun = new Set<HeldClaim>()
  readonly #blocked = new BlockedClaimants()

  /** How many sources share the lanes. */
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

  /** Resumes the claim loops if they have room now. */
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

  /** Whether this source may claim one message although no lane is free. That message waits for the next free lane. */
  #mayClaimOneMore({ outlet, holders, requested, notBegun }: Pool): boolean {
    // With `autoAck`, a message that is settled may still wait for a lane.
    if (this.#requested + this.#notBegun.size > 0 || (this.#isAutoAck && outlet.hasValues)) return false
    // Leave the free lanes to the claim requests in flight. Otherwise a fast source would take them all, one by one.
    return !holders.has(this) || requested + notBegun < outlet.demand + holders.size
  }
}
