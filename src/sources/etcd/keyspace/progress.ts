/**
 * The progress of claims, as the operations of a plan see it.
 *
 * Each transaction of a process writes the record of its claims. So only a short progress stands in the record. A longer one has
 * a key of its own, which hangs on the lease of the claim: a process of an earlier release ends claims without deleting it.
 */
import { createHash } from 'node:crypto'
import type { Plan } from '../plan.ts'
import type { ClaimRow, Keys } from '../records.ts'

const SHORT_BYTES = 256
/** A record of this size takes no more progress, because it needs its room for claims. */
const CROWDED_RECORD_BYTES = 64_000
/** A transaction stores about so much progress. More would delay the renewals, and the next one brings the rest again. */
const BYTES_PER_TXN = 256_000
/** The rest of a transaction is for the head and the record. */
const MAX_PLAN_BYTES = 1_000_000

type Fields = Pick<ClaimRow, 'progress' | 'progressDigest'>

export class Progress {
  readonly keys: Keys
  readonly plan: Plan
  /** The ids of claims that have lost their key in this plan. */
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

  /** Stores the progress of a row, which still has its earlier one. Returns the fields for the row. */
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

  /** `undefined` if the earlier progress stays. */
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
