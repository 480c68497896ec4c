/**
 * The cursor of one claim: the last value of `advance()`, and the state of each resumable split that the message has passed.
 *
 * The cursor is encoded only when a renewal or a settlement sends it. To encode it after each part would cost more than the part.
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
    // A first delivery with progress is a requeued dead letter. It may end before it reaches a split, so the store gets the mark.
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

  /** The store has got a value of `advance()` other than that of the claim, or gets one with the settlement. */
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

  /** `undefined` until the cursor changes. */
  get toSend(): NewCursor | undefined {
    const written = this.#written
    if (written === (this.#encoded?.written ?? 0)) return this.#encoded
    const later = this.#splitsAtClaim.slice(this.#splits.length).filter((entry) => !this.#isResumed(entry))
    const splits = [...this.#splits.map((split) => split.toStored()), ...later]
    const bytes = joinCursor(splits, this.advanced)
    this.#encoded = this.resetsAttempts ? { bytes, written, resetsAttempts: true } : { bytes, written }
    return this.#encoded
  }

  /** The resumable splits that the message has entered in this delivery. */
  get splits(): readonly FinishedParts[] {
    return this.#splits
  }

  /** The entries of earlier deliveries that none of those splits has taken. */
  get unresumed(): StoredSplit[] {
    return this.#splitsAtClaim.filter((entry) => !this.#isResumed(entry))
  }

  addSplit(split: FinishedParts): void {
    this.#splits.push(split)
  }

  /** Without `advanced`, a split has changed. */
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
