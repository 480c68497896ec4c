/**
 * The etcd leases that keep the claims of one open queue alive.
 *
 * This class measures with its own monotonic clock when a lease ends, from the moment when its last confirmed renewal
 * was sent. Claims share a lease, so a new one gets only the rest of its term. A worn lease is renewed first, which keeps
 * that rest long.
 */

import type { LeaseState } from '../../contract/driver/driver.ts'
import { type Clock, every, type Timer } from '../../contract/runtime/clock.ts'
import { sharedTimeOf } from '../backend/store-clock.ts'
import type { EtcdClient } from './client/client.ts'

/** A lease that no claim has used for this time is revoked. */
const IDLE_MS = 60_000
const MIN_MS = 2_000
/** A lease is worn after one check, or after this time. */
const MAX_CHECK_MS = 1_000
/** How often a lease is checked before it ends. From a third of its time on, each check renews it until one is confirmed. */
const CHECKS = 10
/**
 * Until a lease has only `HURRY_MS` left, its renewals are `RETRY_MS` apart, which is more than their deadline.
 * Calls that overlap would keep an idle process alive for the whole lease when the network is silent.
 */
const HURRY_MS = 8_000
const RETRY_MS = 3_000
const RENEWAL_DEADLINE_MS = 2_000
/** A lease for an extension gets this much more time, so that other extensions can share it. */
const EXTRA_MS = 1_000

interface KeptLease {
  readonly id: string
  readonly ttlMs: number
  readonly isKeptAlive: boolean
  /** When the lease ends, by the monotonic clock. */
  until: number
  usedAt: number
  /** When etcd last confirmed it. */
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

  /** The lease that all claims of this length share. This class keeps it alive. */
  findKeptAlive(ms: number): string | undefined {
    return this.#find(({ isKeptAlive, ttlMs }) => isKeptAlive && ttlMs === grantable(ms))
  }

  /** A lease for an extension, which ends by itself. Otherwise the message of a dead process would come back too late. */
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

  /** The instant at which a lease ends unless it is renewed, by the clock of the plans. */
  endOf(id: string): number | undefined {
    const kept = this.#live.get(id)
    return kept && Math.floor(sharedTimeOf(kept.until))
  }

  /** Counts from the answer of etcd. From the request, a lease would always be worn on a slow network. */
  isWorn(id: string, at: number): boolean {
    const kept = this.#live.get(id)
    if (!kept?.isKeptAlive) return false
    return at > sharedTimeOf(kept.confirmedAt) + checkMsOf(kept)
  }

  /** Renews all leases. One by one, each could wear out while etcd renews the next. */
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

  /** Drops a lease that has ended. */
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

  /** Revokes the leases that no claim needs. The others end by themselves: a client of the HTTP server may still be at work. */
  async close(isNeeded: (id: string) => boolean): Promise<void> {
    const all = [...this.#live.values()]
    for (const kept of all) this.#forget(kept)
    await Promise.all(all.filter(({ id, isLent }) => !isLent && !isNeeded(id)).map((kept) => this.#revoke(kept)))
  }

  /** The claim of another process hangs on this lease. */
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
    // Does not wait for an earlier renewal, which may have gone to a member that is down. The next check repeats a failed one.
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
      // The lease ends by itself.
    }
  }

  #forget(kept: KeptLease): void {
    kept.timer?.stop()
    this.#live.delete(kept.id)
  }
}
