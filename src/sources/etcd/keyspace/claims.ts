/**
 * The claims of one queue, as the operations of a plan see them.
 *
 * Each process stores its claims in one record, and keeps them alive with leases of etcd. Records outlast a crash of
 * their process, so each lease also has a marker: a key that etcd deletes when the lease ends. A claim whose marker is
 * gone has expired, and any process may return its message.
 *
 * A token is `holder.fence.secret`. A claim that 0.2.0 has stored has no secret.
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

// The record and a message of 1 MiB then fit one transaction.
/**
 * The size of the record of the claims that one process or HTTP server holds in one queue. That is about 1,300 claims, and fewer with long
 * ids. The process gets more only when it settles some.
 * @limit etcd
 */
const FULL_RECORD_BYTES = 350_000
const MAX_PROCESSES = 10_000
/** A record without claims that has not changed for this time is deleted. */
const UNUSED_MS = 24 * 3_600_000

/** A claim, with the name of the process that holds it. */
export type HeldClaim = readonly [holder: string, claim: ClaimRow]

/** The claim of a message. A new one has no row yet. */
interface EtcdClaim extends ClaimRecord {
  readonly row?: ClaimRow
}

/** The claims of one process, by id, and the size of their record before and after the plan. */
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

/** A claim without its progress, which may cost a read. */
export function claimOf([holder, row]: HeldClaim): EtcdClaim {
  const { fence, claimedAt, consumer, isAtMostOnce, isCancelRequested } = row
  const token = tokenOf(holder, fence, row.secret)
  return { token, fence, claimedAt, consumer, isAtMostOnce, isCancelRequested, progress: undefined, row }
}

/** The size of a row in its record, with its comma. */
function bytesOf(row: ClaimRow): number {
  return Buffer.byteLength(JSON.stringify(row)) + 1
}

export class Claims {
  readonly keys: Keys
  readonly plan: Plan
  readonly now: number
  /** How many claims the plan has granted. */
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

  /** Whether the plan changes claims of other processes. */
  get hasForeignChanges(): boolean {
    return [...this.#changed.keys()].some((holder) => holder !== this.plan.holder)
  }

  /** The size of the records of other processes that the plan will write. */
  get foreignBytes(): number {
    let sum = 0
    for (const [holder, { bytes }] of this.#changed) if (holder !== this.plan.holder) sum += bytes
    return sum
  }

  get isFull(): boolean {
    return this.#holdingOf(this.plan.holder).bytes >= FULL_RECORD_BYTES
  }

  /** Whether the plan makes room in a record that was full. */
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

  /** The live claim of a token, in the record of any process. */
  find(id: string, token: string): HeldClaim | undefined {
    const { holder, fence, secret } = partsOf(token)
    const claim = this.#claimsOf(holder).get(id)
    if (!claim || String(claim.fence) !== fence || (claim.secret ?? '') !== secret) return undefined
    return this.#isLive(holder, claim) ? [holder, claim] : undefined
  }

  /** Whether the plan has found expired claims, and has not ended all of them. */
  get hasExpired(): boolean {
    return this.expired.length > 0
  }

  /** An expired claim. `claimed` is the number of claims in the queue. */
  firstExpired(claimed: number): HeldClaim | undefined {
    this.#expired ??= this.#findExpired(claimed)
    return this.#expired.find((held) => this.#isStored(held))
  }

  /** The expired claims that the plan has found, and has not ended. */
  get expired(): HeldClaim[] {
    return (this.#expired ?? []).filter((held) => this.#isStored(held))
  }

  /**
   * Stores the claim of a message, with a lease for about `ms`. Returns the end of the claim, which is never after that of the
   * lease. The row keeps the fields of a later release.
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
    // No spread for a new claim: V8 may give each row a shape of its own, which makes all code that reads it slow.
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

  /** The records to store. Our own gets the number of the transaction. */
  records(txnNumber: number | undefined): (readonly [key: string, value: Buffer])[] {
    if (txnNumber !== undefined) this.#change(this.plan.holder)
    return [...this.#changed.keys()].map((name) => {
      const key = this.keys.holders + name
      const stored = name === this.plan.holder ? undefined : this.plan.get(key)
      // Another process needs its own number to learn whether its last transaction was stored.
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
    // The first record of this process is not stored yet.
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
    // Our own record may be absent, for example in a queue to which we only forward messages.
    const isOwn = holder === this.plan.holder
    const stored = this.plan.get(this.keys.holders + holder, !isOwn)
    const record = stored && decodeHolder(stored)
    const rows = record && isOwn ? ownClaimsIn(record, this.#jumpedMs) : (record?.claims ?? [])
    // Only the rows count. The rest of a record changes its size with each transaction.
    const bytes = stored ? stored.length - stored.indexOf('[', 4) - 2 : 0
    const holding = { claims: new Map(rows.map((row) => [row.id, row])), storedBytes: bytes, bytes }
    this.#byHolder.set(holder, holding)
    return holding
  }

  /** A process judges its own claims by its clock, and those of other processes by their markers. */
  #isLive(holder: string, { dueAt, lease, extender }: ClaimRow): boolean {
    if (holder !== this.plan.holder) return this.#markedLeases().has(lease)
    if (extender !== undefined) return dueAt > this.now && this.#markedLeases().has(lease)
    return dueAt > this.now && this.plan.leases.isLive(lease)
  }

  /** No process can prolong the lease of another. So a renewal moves the claim to a lease of this one. */
  #termOf(holder: string, present: string | undefined, dueAt: number, ms: number) {
    const { leases } = this.plan
    const lease = this.#chooseLease(ms, holder, present)
    const endsAt = leases.endOf(lease) ?? dueAt
    if (endsAt < dueAt && leases.isWorn(lease, this.now)) this.plan.prepareLease ??= () => leases.renewAll()
    const extender = holder === this.plan.holder ? undefined : this.plan.holder
    if (extender) leases.lend(lease)
    // A plan that waits for a lease is never stored. But its claims must not expire within it.
    return { lease, extender, dueAt: this.plan.prepareLease ? dueAt : Math.min(dueAt, endsAt) }
  }

  /**
   * The present lease of a claim, or another one if the present lease would end too early.
   *
   * Only the holder ends a claim by its clock. So the claim of another process never gets a lease that we keep alive.
   */
  #chooseLease(ms: number, holder: string, present: string | undefined): string {
    const { leases } = this.plan
    if (present !== undefined && leases.covers(present, ms)) return present
    const isNew = present === undefined
    const keptAlive = holder === this.plan.holder ? leases.findKeptAlive(ms) : undefined
    const lease = keptAlive ?? (isNew ? undefined : leases.findEndingIn(ms))
    if (lease === undefined) {
      // No lease fits. The store grants one and plans again, so it never stores this empty id.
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

  /** The leases that have not ended, by their markers. */
  #markedLeases(): ReadonlySet<string> {
    const { markers } = this.keys
    return new Set(this.plan.range(markers, endOf(markers), MAX_PROCESSES).map(({ key }) => key.slice(markers.length)))
  }

  /** Checks our own claims in each plan, and those of other processes only while recovering: that costs reads. */
  #findExpired(claimed: number): HeldClaim[] {
    const { holder, isRecovering } = this.plan
    const mayBeLost = isRecovering && claimed > this.own.size
    // One process after the other, because each transaction writes the whole record of each process that it touches.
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
