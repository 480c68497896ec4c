/**
 * Renews the leases of one consumer, and gives up the claims whose leases have ended.
 *
 * A lease is renewed when a third of it has passed, or sooner to store progress. One timer serves all claims.
 */
import type { RenewResult } from '../../contract/driver.js'
import { MessageCancelledError } from '../../contract/errors.js'
import type { SourceEvent } from '../../contract/events.js'
import { Alarm } from '../async/clock.js'
import type { StoreCall } from '../store/store-call.js'
import type { AnyQueue, HeldClaim } from './held-claim.js'

/** How much sooner one request may reach the store than another that was sent at the same time. */
const LATENCY_SPREAD_MS = 100

export interface LeasesOwner {
  readonly queue: AnyQueue
  readonly held: ReadonlySet<HeldClaim>
  readonly options: { readonly leaseMs: number; readonly maxLeaseMs: number }
  emit(event: SourceEvent): void
  /** Called a few times in each lease while anything is held. */
  checkStall(now: number): void
}

export class Leases {
  readonly #alarm: Alarm
  /** The renewals on their way. Extensions are not among them, because their callers wait for the store's answer. */
  readonly #requests = new Set<StoreCall<readonly RenewResult[]>>()
  /** The last renewal has failed. */
  #isFailing = false

  constructor(readonly owner: LeasesOwner) {
    this.#alarm = new Alarm(owner.queue.clock, () => this.#onAlarm())
  }

  /** Sets the timer for a claim that is new, or whose lease has changed. */
  watch(claim: HeldClaim): void {
    this.#setAlarm(this.#dueAt(claim))
  }

  /** The consumer holds no claim any more. So a renewal that has failed must not be repeated. */
  stop(): void {
    this.#alarm.stop()
    this.#isFailing = false
    for (const request of this.#requests) request.abandon([])
  }

  async extend(claim: HeldClaim, ms: number): Promise<'extended' | 'stale' | 'capped'> {
    const until = this.#now + ms
    if (claim.loseIfOverdue() || !claim.isHeld) return 'stale'
    if (until > claim.aliveAt + this.owner.options.maxLeaseMs) return 'capped'
    claim.extendedUntil = until
    try {
      // Waits no longer than the present lease. After it, the answer cannot save the claim.
      const extending = this.#renew([claim], { boundMs: claim.deadline - this.#now, outlastsStop: true })
      // The next renewal may travel faster than this one. Without the margin it would end the lease a little earlier.
      claim.extendedUntil += LATENCY_SPREAD_MS
      const [result] = await extending
      return result?.state === 'stale' || claim.isOver ? 'stale' : 'extended'
    } catch (error) {
      claim.extendedUntil = 0
      throw error
    }
  }

  /** Renews these claims now. The answers also say which messages were cancelled, and which claims are lost. */
  async renewNow(claims: Iterable<HeldClaim>): Promise<void> {
    const held = [...claims].filter(({ isHeld }) => isHeld)
    if (held.length === 0) return
    try {
      await this.#renew(held)
      if (this.#isFailing) for (const { claim } of held) this.owner.emit({ type: 'lease-restored', id: claim.id })
      this.#isFailing = false
    } catch (error) {
      this.#isFailing = true
      this.owner.emit({ type: 'error', error })
    }
  }

  /** Finds out whether the caller has committed its own ack: after a rollback the claim can still be renewed. */
  async confirm(claim: HeldClaim): Promise<void> {
    // Waits for the end of this turn. By then a synchronous transaction has ended.
    await undefined
    if (!claim.isHeld) return
    try {
      const [result] = await this.#renew([claim])
      if (result?.state !== 'stale') claim.isAckedInTransaction = false
    } catch (error) {
      this.owner.emit({ type: 'error', error })
    }
  }

  get #now(): number {
    return this.owner.queue.clock.now()
  }

  /** When to renew a claim, or to give it up if it is not renewed any more. */
  #dueAt(claim: HeldClaim): number {
    if (claim.isStuck) return claim.deadline
    return Math.min(claim.progressDueAt, claim.leaseEndsAt - (2 / 3) * this.owner.options.leaseMs)
  }

  /** Waits at least a millisecond. Otherwise a claim whose renewals fail would keep the timer spinning. */
  #setAlarm(at: number): void {
    this.#alarm.setTo(Math.max(at, this.#now + 1))
  }

  #onAlarm(): void {
    const now = this.#now
    const due: HeldClaim[] = []
    for (const claim of [...this.owner.held]) {
      if (!claim.isHeld || claim.loseIfOverdue()) continue
      if (!claim.isStuck && now - claim.aliveAt >= this.owner.options.maxLeaseMs) {
        claim.isStuck = true
        this.owner.emit({ type: 'stuck', id: claim.claim.id })
      }
      if (claim.isStuck || this.#dueAt(claim) > now + 1) this.watch(claim)
      else due.push(claim)
    }
    // If this renewal fails, another one must follow before the lease ends.
    for (const claim of due) this.#setAlarm(Math.min(claim.deadline, now + this.owner.options.leaseMs / 6))
    void this.renewNow(due)
    this.owner.checkStall(now)
  }

  async #renew(
    claims: readonly HeldClaim[],
    { boundMs = this.owner.options.leaseMs, outlastsStop = false } = {},
  ): Promise<readonly RenewResult[]> {
    const { queue, options } = this.owner
    const sentAt = this.#now
    const renewals = claims.map(({ claim: { id, token }, extendedUntil, progress }) => ({
      id,
      token,
      leaseMs: Math.max(options.leaseMs, extendedUntil - sentAt),
      ...(progress && { progress }),
    }))
    for (const claim of claims) claim.progressDueAt = Number.POSITIVE_INFINITY
    const request = queue.send((driver) => driver.renew(renewals), boundMs)
    if (!outlastsStop) this.#requests.add(request)
    try {
      const results = await request.answer
      for (const [index, claim] of claims.entries()) this.#onRenewed(claim, results[index], sentAt)
      return results
    } finally {
      this.#requests.delete(request)
    }
  }

  #onRenewed(claim: HeldClaim, result: RenewResult | undefined, sentAt: number): void {
    if (!result || !claim.isHeld) return
    if (result.state === 'stale') return claim.onStale()
    claim.onRenewed(sentAt, result.leaseMs, result.leaseExpiresAt)
    if (result.state === 'cancelled') claim.abort(new MessageCancelledError(claim.claim.id))
    this.watch(claim)
  }
}
