/**
 * Reads and writes the claims of one queue on etcd, and finds expired claims. `EtcdQueue` uses one instance per planned
 * transaction.
 *
 * Each process (a *holder*) stores all its claims in one etcd value, its *record*, and keeps them alive with etcd
 * leases. The record is not attached to a lease, because after a crash other processes need it to find the claimed
 * messages. Instead, each lease has a *marker*: a key that etcd deletes when the lease expires. A claim whose marker is
 * gone has expired, and any process may return its message to the queue.
 *
 * A claim's token is `holder.fence.secret`, where the fence is a number that increases with each claim. Claims stored
 * by version 0.2.0 have no secret.
 */
import { jumpedMs } from '../../backend/store-clock.ts'
import type { ClaimRecord, Message } from '../../lifecycle/message.ts'
import type { Plan } from '../plan.ts'
import {
  type ClaimRow,
  decodeHolder,
  encode,
  encodeHolder,
  endOf,
  type HolderRecord,
  type Keys,
  ownClaimsIn,
} from '../records.ts'
import { Progress } from './progress.ts'

// The size is chosen so that a full list of claims and a message of 1 MiB fit into one transaction.
/**
 * The maximum size of the record that lists the claims of one process or HTTP server in one queue. That is about 1,300
 * claims, or fewer with long ids. At this limit, the process gets no more messages until it settles some.
 * @limit etcd
 */
const FULL_RECORD_BYTES = 350_000
const MAX_PROCESSES = 10_000
/** A process's stored list of claims is deleted once it has been empty and unchanged for this long. */
const UNUSED_MS = 24 * 3_600_000

/** A claim, with the name of the process that holds it. */
export type HeldClaim = readonly [holder: string, claim: ClaimRow]

/** A claim together with its stored form. A new claim has no `row` yet. */
interface EtcdClaim extends ClaimRecord {
  readonly row?: ClaimRow
}

/**
 * The claims of one process, by message id. `storedBytes` and `bytes` are the size of its stored list before and after
 * the planned transaction.
 */
interface Holding {
  readonly claims: Map<string, ClaimRow>
  readonly storedBytes: number
  bytes: number
}

export function tokenOf(holder: string, fence: number, secret: string | undefined): string {
  return secret === undefined ? `${holder}.${fence}` : `${holder}.${fence}.${secret}`
}

function partsOf(token: string): Record<'holder' | 'fence' | 'secret', string> {
  const parts = /^([^.]*)\.?([^.]*)\.?(.*)$/s.exec(token)
  return { holder: parts?.[1] ?? '', fence: parts?.[2] ?? '', secret: parts?.[3] ?? '' }
}

/** Converts a stored claim to a `ClaimRecord`. The progress is left out, because loading it may cost a read. */
export function claimOf([holder, row]: HeldClaim): EtcdClaim {
  const { fence, claimedAt, consumer, isAtMostOnce, isCancelRequested } = row
  const token = tokenOf(holder, fence, row.secret)
  return { token, fence, claimedAt, consumer, isAtMostOnce, isCancelRequested, progress: undefined, row }
}

/** The bytes that one claim adds to its process's stored JSON list of claims, including the comma. */
function bytesOf(row: ClaimRow): number {
  return Buffer.byteLength(JSON.stringify(row)) + 1
}

export class Claims {
  readonly keys: Keys
  readonly plan: Plan
  readonly now: number
  /** How many new claims the planned transaction contains. */
  granted = 0
  readonly progress: Progress
  readonly #byHolder = new Map<string, Holding>()
  readonly #changed = new Map<string, Holding>()
  readonly #jumpedMs = jumpedMs()
  #expired: readonly HeldClaim[] | undefined

  constructor(keys: Keys, plan: Plan, now: number) {
    this.keys = keys
    this.plan = plan
    this.now = now
    this.progress = new Progress(keys, plan)
  }

  get isChanged(): boolean {
    return this.#changed.size > 0
  }

  /** Whether the planned transaction changes claims of other processes. */
  get hasForeignChanges(): boolean {
    return [...this.#changed.keys()].some((holder) => holder !== this.plan.holder)
  }

  /** The total size of the other processes' lists of claims that the planned transaction rewrites. */
  get foreignBytes(): number {
    let sum = 0
    for (const [holder, { bytes }] of this.#changed) if (holder !== this.plan.holder) sum += bytes
    return sum
  }

  get isFull(): boolean {
    return this.#holdingOf(this.plan.holder).bytes >= FULL_RECORD_BYTES
  }

  /**
   * Whether the planned transaction shrinks some process's full list of claims below `FULL_RECORD_BYTES`, so that the
   * owner of that list can claim again.
   */
  get makesRoom(): boolean {
    const records = [...this.#changed.values()]
    return records.some(({ storedBytes, bytes }) => storedBytes >= FULL_RECORD_BYTES && bytes < FULL_RECORD_BYTES)
  }

  /** The claims of this process, by id. */
  get own(): ReadonlyMap<string, ClaimRow> {
    return this.#claimsOf(this.plan.holder)
  }

  /** The claims of all processes, in the order in which they were granted. */
  all(): HeldClaim[] {
    return this.#byProcess().sort(([, a], [, b]) => a.fence - b.fence)
  }

  /**
   * Finds the claim that a token refers to, whichever process holds it. Returns `undefined` if the claim has expired or
   * does not exist.
   */
  find(id: string, token: string): HeldClaim | undefined {
    const { holder, fence, secret } = partsOf(token)
    const claim = this.#claimsOf(holder).get(id)
    if (!claim || String(claim.fence) !== fence || (claim.secret ?? '') !== secret) return undefined
    return this.#isLive(holder, claim) ? [holder, claim] : undefined
  }

  /**
   * Whether some of the expired claims that were found are still stored, because their messages have not been returned
   * to the queue yet.
   */
  get hasExpired(): boolean {
    return this.expired.length > 0
  }

  /** Returns the next expired claim, if any. `claimed` is the total number of claims in the queue. */
  firstExpired(claimed: number): HeldClaim | undefined {
    this.#expired ??= this.#findExpired(claimed)
    return this.#expired.find((held) => this.#isStored(held))
  }

  /** The expired claims that were found, and whose messages have not been returned to the queue yet. */
  get expired(): HeldClaim[] {
    return (this.#expired ?? []).filter((held) => this.#isStored(held))
  }

  /**
   * Stores the claim of a message, under an etcd lease that lasts about `ms`. Returns when the claim expires, which is
   * never later than the lease. Fields that a newer release has added to the claim are preserved.
   */
  put({ id, dueAt, claim }: Message, ms: number): number {
    const { token, progress, row: before } = claim as EtcdClaim
    const { holder, secret } = partsOf(token)
    if (!before) this.granted += 1
    const term = before?.dueAt === dueAt ? before : this.#termOf(holder, before?.lease, dueAt, ms)
    const { fence, claimedAt, consumer, isAtMostOnce, isCancelRequested } = claim as EtcdClaim
    const { lease, extender } = term
    const fields = {
      id,
      fence,
      claimedAt,
      consumer,
      isAtMostOnce,
      isCancelRequested,
      dueAt: term.dueAt,
      lease,
      extender,
    }
    // Avoid a spread for a new claim. V8 may give each spread object its own hidden class, which slows down all code
    // that reads the rows.
    const row: ClaimRow = before ? { ...before, ...fields } : Object.assign(fields, { secret })
    const holding = this.#change(holder)
    Object.assign(row, this.progress.put(row, progress, holding.bytes))
    holding.claims.set(id, row)
    holding.bytes += bytesOf(row)
    return row.dueAt
  }

  delete({ id, claim }: Message): void {
    const { token, row } = claim as Required<EtcdClaim>
    const holding = this.#change(partsOf(token).holder)
    holding.claims.delete(id)
    holding.bytes -= bytesOf(row)
    this.progress.delete(row)
  }

  /**
   * Returns the changed lists of claims, one per process, as etcd keys and values to write. This process's own list
   * also gets `txnNumber`, the number of this transaction.
   */
  records(txnNumber: number | undefined): (readonly [key: string, value: Buffer])[] {
    if (txnNumber !== undefined) this.#change(this.plan.holder)
    return [...this.#changed.keys()].map((name) => {
      const key = this.keys.holders + name
      const stored = name === this.plan.holder ? undefined : this.plan.get(key)
      // When rewriting another process's list of claims, keep its `txnNumber`. That process needs the number to find
      // out whether its last transaction was applied.
      const record: HolderRecord = {
        ...(stored
          ? decodeHolder(stored)
          : { txnNumber: txnNumber ?? 0, ...(this.#jumpedMs !== 0 && { sleptMs: this.#jumpedMs }) }),
        at: this.now,
        claims: [...this.#claimsOf(name).values()],
      }
      return [key, encodeHolder(record)] as const
    })
  }

  #byProcess(): HeldClaim[] {
    // Always include this process, because its claims may not be stored in etcd yet.
    const holders = new Set([this.plan.holder])
    for (const { key, value } of this.#storedRecords()) {
      this.plan.addKnown(key, value)
      holders.add(key.slice(this.keys.holders.length))
    }
    return [...holders].flatMap((holder) => this.#heldBy(holder))
  }

  #isStored([holder, claim]: HeldClaim): boolean {
    return this.#claimsOf(holder).get(claim.id) === claim
  }

  #heldBy(holder: string): HeldClaim[] {
    return [...this.#claimsOf(holder).values()].map((claim) => [holder, claim])
  }

  #change(holder: string): Holding {
    const holding = this.#holdingOf(holder)
    this.#changed.set(holder, holding)
    return holding
  }

  #claimsOf(holder: string): ReadonlyMap<string, ClaimRow> {
    return this.#holdingOf(holder).claims
  }

  #holdingOf(holder: string): Holding {
    const known = this.#byHolder.get(holder)
    if (known) return known
    // If our own list of claims is not cached, assume that it does not exist, which saves a read. That is typical for a
    // queue to which we only forward messages. The transaction verifies the assumption.
    const isOwn = holder === this.plan.holder
    const stored = this.plan.get(this.keys.holders + holder, !isOwn)
    const record = stored && decodeHolder(stored)
    const rows = record && isOwn ? ownClaimsIn(record, this.#jumpedMs) : (record?.claims ?? [])
    // Measure only the array of claims, because the size of the other fields varies with each transaction.
    const bytes = stored ? stored.length - stored.indexOf('[', 4) - 2 : 0
    const holding = { claims: new Map(rows.map((row) => [row.id, row])), storedBytes: bytes, bytes }
    this.#byHolder.set(holder, holding)
    return holding
  }

  /**
   * Whether a claim is still valid. For its own claims, this process compares the expiry with its clock, and checks
   * that the lease is alive. For another process's claim, it only checks that the lease's *marker* still exists: a key
   * that etcd deletes when the lease expires.
   */
  #isLive(holder: string, { dueAt, lease, extender }: ClaimRow): boolean {
    if (holder !== this.plan.holder) return this.#markedLeases().has(lease)
    if (extender !== undefined) return dueAt > this.now && this.#markedLeases().has(lease)
    return dueAt > this.now && this.plan.leases.isLive(lease)
  }

  /**
   * Chooses the etcd lease and the expiry time for a new or renewed claim. A process only keeps its own etcd leases
   * alive. So when it renews another process's claim, it moves that claim to one of its own leases.
   */
  #termOf(holder: string, present: string | undefined, dueAt: number, ms: number) {
    const { leases } = this.plan
    const lease = this.#chooseLease(ms, holder, present)
    const endsAt = leases.endOf(lease) ?? dueAt
    if (endsAt < dueAt && leases.isWorn(lease, this.now)) this.plan.prepareLease ??= () => leases.renewAll()
    const extender = holder === this.plan.holder ? undefined : this.plan.holder
    if (extender) leases.lend(lease)
    // If a lease must first be granted or renewed, this run is discarded, and the operations run again afterwards. In
    // that case keep the full `dueAt`, so that the claim does not seem to expire during the discarded run.
    return { lease, extender, dueAt: this.plan.prepareLease ? dueAt : Math.min(dueAt, endsAt) }
  }

  /**
   * Returns the claim's current etcd lease if that lasts for `ms`, and otherwise another lease.
   *
   * Another process's claim never gets one of the leases that we renew continuously. Only the process that holds a
   * claim checks its expiry time. If that process crashed, our renewals would keep its claim alive forever.
   */
  #chooseLease(ms: number, holder: string, present: string | undefined): string {
    const { leases } = this.plan
    if (present !== undefined && leases.covers(present, ms)) return present
    const isNew = present === undefined
    const keptAlive = holder === this.plan.holder ? leases.findKeptAlive(ms) : undefined
    const lease = keptAlive ?? (isNew ? undefined : leases.findEndingIn(ms))
    if (lease === undefined) {
      // No existing lease fits. `Store` will grant one and rerun the operations, so this empty lease id is never
      // stored.
      this.plan.prepareLease ??= () => leases.grant(ms, isNew)
      return ''
    }
    const marker = this.keys.markers + lease
    if (!this.plan.writes.has(marker) && !this.#usesLease(lease)) this.plan.put(marker, encode({}), lease)
    return lease
  }

  #usesLease(lease: string): boolean {
    for (const claim of this.own.values()) if (claim.lease === lease) return true
    return false
  }

  #storedRecords() {
    const { holders } = this.keys
    return this.plan.range(holders, endOf(holders), MAX_PROCESSES)
  }

  /**
   * The ids of the etcd leases that are still alive. Each has a marker key, which etcd deletes when the lease expires.
   */
  #markedLeases(): ReadonlySet<string> {
    const { markers } = this.keys
    return new Set(this.plan.range(markers, endOf(markers), MAX_PROCESSES).map(({ key }) => key.slice(markers.length)))
  }

  /**
   * Finds the expired claims. Our own claims are checked for every transaction. Checking the claims of other processes
   * costs reads, so that only happens from time to time, when `isRecovering` is set.
   */
  #findExpired(claimed: number): HeldClaim[] {
    const { holder, isRecovering } = this.plan
    const mayBeLost = isRecovering && claimed > this.own.size
    // Keep the claims grouped by process. A transaction rewrites the whole list of each process that it touches, so it
    // should touch as few as possible.
    const held = mayBeLost ? this.#byProcess() : this.#heldBy(holder)
    if (mayBeLost) this.#deleteUnusedRecords()
    return held.filter(([name, claim]) => !this.#isLive(name, claim))
  }

  #deleteUnusedRecords(): void {
    for (const { key, value } of this.#storedRecords()) {
      const { claims, at } = decodeHolder(value)
      if (claims.length === 0 && at < this.now - UNUSED_MS) this.plan.delete(key)
    }
  }
}
