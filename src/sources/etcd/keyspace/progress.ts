/**
 * Stores the progress that handlers report for their claimed messages on etcd. `Claims` uses it.
 *
 * A short progress value is stored inside the etcd value that lists all claims of the process. Every transaction of the
 * process rewrites that list, so a longer value gets its own etcd key. Older releases do not delete that key when they
 * end a claim. So it is attached to the claim's lease, and etcd deletes it when the lease expires.
 */
import { createHash } from 'node:crypto'
import type { Plan } from '../plan.ts'
import type { ClaimRow, Keys } from '../records.ts'

const SHORT_BYTES = 256
/**
 * Once a process's stored list of claims has reached this size, no more progress values are stored inside it, because
 * the list needs its space for claims.
 */
const CROWDED_RECORD_BYTES = 64_000
/**
 * The approximate amount of progress that one transaction writes. More would delay the lease renewals. Skipped values
 * are sent again with the next renewal.
 */
const BYTES_PER_TXN = 256_000
/**
 * No progress is added to a transaction beyond this size, to leave space for the queue's counters and the process's
 * list of claims.
 */
const MAX_PLAN_BYTES = 1_000_000

type Fields = Pick<ClaimRow, 'progress' | 'progressDigest'>

export class Progress {
  readonly keys: Keys
  readonly plan: Plan
  /** The ids of the claims whose separate progress key is to be deleted by `finish`. */
  readonly #unused = new Set<string>()
  #written = 0

  constructor(keys: Keys, plan: Plan) {
    this.keys = keys
    this.plan = plan
  }

  read({ id, progress, progressDigest }: ClaimRow): Uint8Array | undefined {
    if (progressDigest !== undefined) return this.plan.get(this.keys.progress(id))
    return progress === undefined ? undefined : Buffer.from(progress, 'base64')
  }

  /**
   * Stores a new progress value for a claim, and returns the progress fields to store with that claim. `row` is the
   * claim with its previous fields, which are returned if nothing changes.
   */
  put(row: ClaimRow, value: Uint8Array | undefined, recordBytes: number): Fields {
    const fields = (value && this.#replace(row, Buffer.from(value), recordBytes)) ?? row
    if (fields.progressDigest !== undefined) this.#unused.delete(row.id)
    return { progress: fields.progress, progressDigest: fields.progressDigest }
  }

  delete({ id, progressDigest }: ClaimRow): void {
    if (progressDigest !== undefined) this.#unused.add(id)
  }

  finish(): void {
    for (const id of this.#unused) this.plan.delete(this.keys.progress(id))
  }

  /**
   * Stores `value` inside the claim, or under its own etcd key. Returns `undefined` if it stores nothing, so that the
   * claim keeps its previous progress.
   */
  #replace({ id, lease, progressDigest: before }: ClaimRow, value: Buffer, recordBytes: number): Fields | undefined {
    const { plan } = this
    if (value.length <= SHORT_BYTES && recordBytes < CROWDED_RECORD_BYTES) return { progress: value.toString('base64') }
    const fits = this.#written < BYTES_PER_TXN && plan.bytes + value.length <= MAX_PLAN_BYTES
    if (!fits || !plan.leases.isOwn(lease)) return undefined
    const progressDigest = createHash('sha256').update(lease).update(value).digest('base64').slice(0, 12)
    if (progressDigest === before) return undefined
    const bytesBefore = plan.bytes
    plan.put(this.keys.progress(id), value, lease)
    this.#written += plan.bytes - bytesBefore
    return { progressDigest }
  }
}
