/**
 * Grants, renews and revokes the etcd leases that keep this process's claims in one queue alive. Each `Store` has one
 * instance.
 *
 * A lease's expiry is tracked on the local monotonic clock, counted from when its last confirmed renewal was sent.
 *
 * Several claims share one lease, so a new claim only gets the lease's remaining time. That should be close to the
 * `leaseMs` that the consumer asked for. So a lease that was not renewed recently (a *worn* lease) is renewed before it
 * gets a new claim.
 */

import type { LeaseState } from '../../contract/driver/driver.ts'
import { type Clock, every, type Timer } from '../../contract/runtime/clock.ts'
import { sharedTimeOf } from '../backend/store-clock.ts'
import type { EtcdClient } from './client/client.ts'

/**
 * A continuously renewed lease is revoked once no claim has used it for this time, or for twice the lease's length if
 * that is longer.
 */
const IDLE_MS = 60_000
const MIN_MS = 2_000
/**
 * The longest interval between two periodic checks of a lease. One interval after its last renewal, a lease must be
 * renewed again before it gets a new claim.
 */
const MAX_CHECK_MS = 1_000
/**
 * The number of checks per lease length. Once a third of the lease has elapsed, the checks try to renew it until one
 * succeeds.
 */
const CHECKS = 10
/**
 * While a lease has more than `HURRY_MS` left, attempts to renew it are `RETRY_MS` apart, which is longer than one
 * attempt can take. So if the network is down, there are gaps between the attempts, in which an idle process can exit.
 */
const HURRY_MS = 8_000
const RETRY_MS = 3_000
const RENEWAL_DEADLINE_MS = 2_000
/**
 * A lease that is granted to extend one claim gets this much extra time, so that claims which are extended a moment
 * later can share it.
 */
const EXTRA_MS = 1_000

interface KeptLease {
  readonly id: string
  readonly ttlMs: number
  readonly isKeptAlive: boolean
  /** When the lease expires, on the monotonic clock. */
  until: number
  usedAt: number
  /** When etcd last confirmed a grant or a renewal of the lease. */
  confirmedAt: number
  /** When its last renewal was sent. */
  triedAt: number
  isLent?: true
  timer?: Timer
}

/** The length of the lease that etcd grants: whole seconds, and at least two. */
export function grantable(leaseMs: number): number {
  return Math.max(MIN_MS, Math.ceil(leaseMs / 1_000) * 1_000)
}

function checkMsOf({ ttlMs }: KeptLease): number {
  return Math.min(ttlMs / CHECKS, MAX_CHECK_MS)
}

export class Leases {
  readonly client: () => EtcdClient
  readonly clock: Clock
  readonly onState: (state: LeaseState) => void
  readonly #live = new Map<string, KeptLease>()
  #hasLost = false

  constructor(client: () => EtcdClient, clock: Clock, onState: (state: LeaseState) => void) {
    this.client = client
    this.clock = clock
    this.onState = onState
  }

  isOwn(id: string): boolean {
    return this.#live.has(id)
  }

  isLive(id: string): boolean {
    const kept = this.#live.get(id)
    if (kept && kept.until <= this.clock.now()) this.lose(id)
    return this.#live.has(id)
  }

  /** Finds the continuously renewed lease that all claims of this length share. */
  findKeptAlive(ms: number): string | undefined {
    return this.#find(({ isKeptAlive, ttlMs }) => isKeptAlive && ttlMs === grantable(ms))
  }

  /**
   * Finds a lease for extending a claim by `ms`: one that expires shortly after that, and is never renewed. If the
   * lease were renewed and this process died, the message would return to the queue up to a whole extension too late.
   */
  findEndingIn(ms: number): string | undefined {
    const earliest = this.clock.now() + ms
    return this.#find(({ isKeptAlive, until }) => !isKeptAlive && until >= earliest && until <= earliest + 2 * EXTRA_MS)
  }

  /** Whether this lease keeps a claim alive for `ms` from now. */
  covers(id: string, ms: number): boolean {
    const kept = this.#live.get(id)
    if (!kept) return false
    kept.usedAt = this.clock.now()
    return ms <= (kept.isKeptAlive ? kept.ttlMs : kept.until - this.clock.now())
  }

  /** Returns when a lease expires unless it is renewed, in the time of `sharedNow`. */
  endOf(id: string): number | undefined {
    const kept = this.#live.get(id)
    return kept && Math.floor(sharedTimeOf(kept.until))
  }

  /**
   * Whether a lease was renewed too long ago to get a new claim, and must be renewed first. The time counts from etcd's
   * response. If it counted from the request, then on a slow network even a freshly renewed lease would be too old.
   */
  isWorn(id: string, at: number): boolean {
    const kept = this.#live.get(id)
    if (!kept?.isKeptAlive) return false
    return at > sharedTimeOf(kept.confirmedAt) + checkMsOf(kept)
  }

  /**
   * Renews all continuously renewed leases, in parallel. If they were renewed in sequence, the first could need another
   * renewal before the last is done.
   */
  async renewAll(): Promise<void> {
    const keptAlive = [...this.#live.values()].filter(({ isKeptAlive }) => isKeptAlive)
    await Promise.all(keptAlive.map((kept) => this.#renew(kept)))
  }

  async grant(ms: number, isKeptAlive: boolean): Promise<void> {
    const ttlMs = grantable(ms) + (isKeptAlive ? 0 : EXTRA_MS)
    const granting = this.client().grant(ttlMs / 1_000)
    const { id, sentAt } = await granting.catch((error) => {
      if (this.#hasLost) this.onState('failed')
      throw error
    })
    const times = { until: sentAt + ttlMs, usedAt: sentAt, triedAt: sentAt, confirmedAt: this.clock.now() }
    const kept: KeptLease = { id, ttlMs, isKeptAlive, ...times }
    kept.timer = every(this.clock, checkMsOf(kept), () => this.#check(kept), { unref: true })
    this.#live.set(id, kept)
    if (this.#hasLost) this.onState('restored')
    this.#hasLost = false
  }

  /** Forgets a lease that has expired, and reports the loss if it was a continuously renewed lease. */
  lose(id: string): void {
    const kept = this.#live.get(id)
    if (!kept) return
    this.#forget(kept)
    if (!kept.isKeptAlive) return
    this.#hasLost = true
    this.onState('expired')
  }

  get isEmpty(): boolean {
    return this.#live.size === 0
  }

  /**
   * Stops all renewals, and revokes the leases that no claim needs. The other leases are left to expire. This process
   * may be Millrace's HTTP server, whose remote workers may still be processing those messages.
   */
  async close(isNeeded: (id: string) => boolean): Promise<void> {
    const all = [...this.#live.values()]
    for (const kept of all) this.#forget(kept)
    await Promise.all(all.filter(({ id, isLent }) => !isLent && !isNeeded(id)).map((kept) => this.#revoke(kept)))
  }

  /** Records that another process's claim depends on this lease, so that `close` does not revoke it. */
  lend(id: string): void {
    const kept = this.#live.get(id)
    if (kept) kept.isLent = true
  }

  #find(fits: (kept: KeptLease) => boolean): string | undefined {
    const kept = [...this.#live.values()].find((each) => this.isLive(each.id) && fits(each))
    if (kept) kept.usedAt = this.clock.now()
    return kept?.id
  }

  #check(kept: KeptLease): void {
    if (!this.isLive(kept.id) || !kept.isKeptAlive) return
    const now = this.clock.now()
    if (now - kept.usedAt > Math.max(IDLE_MS, 2 * kept.ttlMs)) void this.#revoke(kept)
    // Do not wait for an earlier renewal, which may be stuck on a dead etcd server. If this renewal fails, a later
    // check retries it.
    else this.#renewIfDue(kept, now).catch(() => {})
  }

  async #renewIfDue(kept: KeptLease, now: number): Promise<void> {
    const leftMs = kept.until - now
    if (leftMs > (kept.ttlMs * 2) / 3) return
    const mayTry = leftMs <= HURRY_MS || (now - kept.triedAt >= RETRY_MS && !this.client().holdsRepeats)
    if (mayTry) await this.#renew(kept, RENEWAL_DEADLINE_MS)
  }

  async #renew(kept: KeptLease, maxDeadlineMs?: number): Promise<void> {
    kept.triedAt = this.clock.now()
    const term = await this.client().renew(kept.id, maxDeadlineMs)
    if (!term) return this.lose(kept.id)
    kept.until = Math.max(kept.until, term.sentAt + kept.ttlMs)
    kept.confirmedAt = this.clock.now()
  }

  async #revoke(kept: KeptLease): Promise<void> {
    this.#forget(kept)
    try {
      await this.client().revoke(kept.id)
    } catch {
      // Ignore the error, because the lease expires by itself.
    }
  }

  #forget(kept: KeptLease): void {
    kept.timer?.stop()
    this.#live.delete(kept.id)
  }
}
