/**
 * Holds the *cursor* of one claimed message: progress that is stored with the message, so that a later delivery can
 * resume the job. `Lease` owns it.
 *
 * A cursor holds the last value that the handler passed to `delivery.advance()`. If an operator such as
 * `flatMapPayload` with `resumable` has split the message into parts (for example, a file into rows), the cursor also
 * records which parts have finished.
 *
 * The cursor is encoded only when it is sent to the store, with a lease renewal or when the message is settled.
 * Encoding it after each part would cost more than processing the part.
 */

import type { Claim, NewCursor } from '../../contract/driver/driver.ts'
import type { FinishedParts } from '../splits/finished-parts.ts'
import { advancedIn, joinCursor, type StoredSplit, splitsIn } from '../store/stored-cursor.ts'

export class Cursor {
  readonly #advancedAtClaim: Uint8Array | undefined
  readonly #splitsAtClaim: readonly StoredSplit[]
  readonly #advanceResetsAttempts: boolean
  readonly #splits: FinishedParts[] = []
  #advanced: Uint8Array | undefined
  #hasSentAdvance = false
  #written = 0
  #encoded: NewCursor | undefined

  constructor(
    { cursor: atClaim, deliveryCount }: Pick<Claim, 'cursor' | 'deliveryCount'>,
    advanceResetsAttempts: boolean,
  ) {
    this.#advancedAtClaim = advancedIn(atClaim)
    // If a message already has finished parts (such as imported rows) at its first delivery, it must be a dead letter
    // that was requeued. Flag those entries. Below, count that as a change, so that the flag is stored even if this
    // delivery makes no progress.
    this.#splitsAtClaim = splitsIn(atClaim).map((entry) =>
      deliveryCount === 1 ? { ...entry, isRequeued: true } : entry,
    )
    if (deliveryCount === 1 && this.#splitsAtClaim.length > 0) this.#written = 1
    this.#advanceResetsAttempts = advanceResetsAttempts
  }

  /** The JSON of the last `advance()`, in this delivery or in an earlier one. */
  get advanced(): Uint8Array | undefined {
    return this.#advanced ?? this.#advancedAtClaim
  }

  /**
   * Whether `delivery.advance()` has stored a different value since the message was claimed. If the handler has since
   * gone back to the old value, the change still counts if a lease renewal has already sent it to the store.
   */
  get hasAdvanced(): boolean {
    const [now, before] = [this.#advanced, this.#advancedAtClaim]
    return this.#hasSentAdvance || (now !== undefined && (!before || Buffer.compare(now, before) !== 0))
  }

  get hasSplitAdvanced(): boolean {
    return this.#splits.some(({ hasAdvanced }) => hasAdvanced)
  }

  get resetsAttempts(): boolean {
    return this.#advanceResetsAttempts && (this.hasAdvanced || this.hasSplitAdvanced)
  }

  /**
   * The encoded cursor (the message's resumable progress) to send to the store. `undefined` if it has not changed since
   * the claim.
   */
  get toSend(): NewCursor | undefined {
    const written = this.#written
    if (written === (this.#encoded?.written ?? 0)) return this.#encoded
    const later = this.#splitsAtClaim.slice(this.#splits.length).filter((entry) => !this.#isResumed(entry))
    const splits = [...this.#splits.map((split) => split.toStored()), ...later]
    const bytes = joinCursor(splits, this.advanced)
    this.#encoded = this.resetsAttempts ? { bytes, written, resetsAttempts: true } : { bytes, written }
    return this.#encoded
  }

  /**
   * The record of finished parts for each resumable operator, such as `flatMapPayload` with `resumable`, that the
   * message has entered in this delivery.
   */
  get splits(): readonly FinishedParts[] {
    return this.#splits
  }

  /**
   * The records of finished parts (such as imported rows) that earlier deliveries have stored, and that no operator has
   * picked up in this delivery.
   */
  get unresumed(): StoredSplit[] {
    return this.#splitsAtClaim.filter((entry) => !this.#isResumed(entry))
  }

  addSplit(split: FinishedParts): void {
    this.#splits.push(split)
  }

  /**
   * Records that the progress has changed, and must be stored again. `advanced` is the new value of
   * `delivery.advance()`. It is `undefined` if a part of a split message has finished instead.
   */
  onChange(advanced: Uint8Array | undefined): void {
    this.#advanced = advanced ?? this.#advanced
    this.#written += 1
  }

  onRenewal(): void {
    this.#hasSentAdvance = this.hasAdvanced
  }

  #isResumed(entry: StoredSplit): boolean {
    return this.#splits.some(({ resumed }) => resumed === entry)
  }
}
