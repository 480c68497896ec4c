/**
 * The finished parts of one resumable split, which the cursor of their message keeps.
 *
 *     { "from": "page-7", "first": 700, "runs": [41, 2, 5], "sum": 123 }
 *
 * This split begins at the checkpoint `from`, with part 700. Then 41 parts are done, 2 are not, and 5 are. `sum` adds up the
 * fingerprints of those 46 items. If the skipped items have another sum, the split has changed, and all parts since the checkpoint run again.
 */
import { PipelineError, UnsupportedError } from '../../contract/errors.js'
import type { OpenSplit } from '../claims/cursor.js'
import { assertDelivery, type DeliveryHandle } from '../claims/delivery.js'
import type { StoredSplit } from '../store/stored-cursor.js'
import { decodeResult, encodeCursor, encodeJson } from '../store/stored-result.js'
import { FINGERPRINTS, fingerprintOf } from './fingerprint.js'

/** A checkpoint, or the beginning of the split. */
interface Start {
  /** JSON. The split may change its own object before the cursor is stored. */
  readonly from: Uint8Array | undefined
  readonly first: number
  /** The checksum of all items that this delivery has read before the checkpoint. */
  readonly sum: number
}

/** While one part hangs, the later checkpoints pile up. Beyond this number, each second one is dropped. */
const MAX_STARTS = 1_000

/** Releases a delivery that can have no cursor, and throws the error that ends its flow. The message has no fault. */
export function assertResumable(value: unknown, operator: string): void {
  assertDelivery(value, operator)
  const { held } = value as DeliveryHandle<unknown>
  const { name, features } = held.queue.backend
  if (!held.parent && features.cursors) return
  held.release()
  if (held.parent)
    throw new PipelineError(
      `${operator}() gets parts, which have no cursor. Make the outer split resumable instead, or store its parts with toQueue`,
    )
  throw new UnsupportedError(
    name,
    'cursors',
    `${operator}() cannot be resumable, because the ${name} backend keeps no cursors. ` +
      'Move the messages with toQueue to a queue on SQLite, PostgreSQL or Redis, and split them there',
  )
}

export class FinishedParts implements OpenSplit {
  readonly #whole: DeliveryHandle<unknown>
  readonly #name: string
  /** The unfinished parts below `#end`, in their order, with the fingerprints of those that this delivery has read. */
  readonly #open = new Map<number, number>()
  /** The last checkpoint before which all parts are done, and the later ones. */
  #starts: Start[]
  #next: number
  /** The index after the last part that an earlier delivery has finished. */
  #storedEnd: number
  /** Falls to 0 with the last skipped item, unless the items have changed. */
  #unmatchedSum: number
  #doneSum: number
  #readSum = 0
  /** The furthest that the first unfinished part was in earlier deliveries. A split that starts again must not count as advancing. */
  readonly #furthestAtClaim: number
  #furthest: number
  #setAside: number
  #suspects: readonly number[]

  /** A deploy may have put another split in this place. `name` keeps the checkpoints of one split from reaching the other. */
  constructor(whole: DeliveryHandle<unknown>, name: string) {
    const found = whole.root.lease.cursor.addSplit(this)
    const stored: Partial<StoredSplit> = found?.name === name ? found : {}
    const { from, first = 0, runs = [], sum = 0, setAside = 0, suspects = [] } = stored
    this.#whole = whole
    this.#name = name
    this.#starts = [{ from: from === undefined ? undefined : encodeJson(from, 'cursor'), first, sum: 0 }]
    this.#next = this.#storedEnd = first
    for (const [at, length] of runs.entries()) {
      if (at % 2 === 1) for (let n = 0; n < length; n += 1) this.#open.set(this.#storedEnd + n, 0)
      this.#storedEnd += length
    }
    this.#unmatchedSum = this.#doneSum = sum
    this.#furthest = this.#furthestAtClaim = found?.furthest ?? 0
    this.#setAside = setAside
    this.#suspects = suspects
  }

  /** The cursor of the checkpoint at which the split must begin. */
  get from(): unknown {
    const { from } = this.#start
    return from && decodeResult(from).result
  }

  /** The index of the next item. */
  get next(): number {
    return this.#next
  }

  /** Some items that an earlier delivery has finished have not come yet. */
  get isCatchingUp(): boolean {
    return this.#next < this.#storedEnd
  }

  /** Later parts do not count. Otherwise a message with one bad part would finish a few more in each attempt, and never fail for good. */
  get hasAdvanced(): boolean {
    return this.#furthest > this.#furthestAtClaim || this.#firstOpen > this.#furthestAtClaim
  }

  /** How many of the finished parts were set aside. */
  get setAside(): number {
    return this.#setAside
  }

  /** See `suspects.ts`. */
  get suspects(): readonly number[] {
    return this.#suspects
  }

  /** Reads the next item. Returns its index, or `undefined` if its part is done. */
  take(identity: unknown): number | undefined {
    const fingerprint = fingerprintOf(this.#next, identity)
    const isDone = this.isCatchingUp && !this.#open.has(this.#next)
    const index = this.#next++
    this.#readSum = add(this.#readSum, fingerprint)
    if (isDone) this.#unmatchedSum = subtract(this.#unmatchedSum, fingerprint)
    else this.#open.set(index, fingerprint)
    return isDone ? undefined : index
  }

  addCheckpoint(cursor: unknown): void {
    const from = encodeCursor(this.#whole.root.queue.backend, cursor)
    if (!from) return
    if (this.#starts.length >= MAX_STARTS) this.#starts = this.#starts.filter((_, at) => at % 2 === 0)
    this.#starts.push({ from, first: this.#next, sum: this.#readSum })
    this.#onChange()
  }

  onDone(index: number, isSetAside: boolean): void {
    const fingerprint = this.#open.get(index)
    if (fingerprint === undefined) return
    this.#open.delete(index)
    this.#doneSum = add(this.#doneSum, fingerprint)
    if (isSetAside) this.#setAside += 1
    this.#onChange()
  }

  keepSuspects(indexes: readonly number[]): void {
    this.#suspects = indexes
    this.#onChange()
  }

  /** Call it after the last skipped item. If the items were not the finished ones, it forgets all parts since the checkpoint. */
  forgetIfChanged(): boolean {
    if (this.#unmatchedSum === 0) return false
    const { first } = this.#start
    this.#starts.length = 1
    this.#open.clear()
    this.#next = this.#storedEnd = first
    this.#unmatchedSum = this.#doneSum = this.#readSum = 0
    this.#setAside = Math.min(this.#setAside, first)
    this.#onChange()
    return true
  }

  toStored(): StoredSplit {
    const firstOpen = this.#firstOpen
    this.#furthest = Math.max(this.#furthest, firstOpen)
    // A checkpoint must not pass skipped items before their sum is checked.
    const passed = this.#unmatchedSum === 0 ? this.#starts.findLastIndex(({ first }) => first <= firstOpen) : 0
    this.#starts.splice(0, passed)
    const { first, sum } = this.#start
    const suspects = this.#suspects.filter((index) => this.#open.has(index))
    return {
      name: this.#name,
      from: this.from,
      first,
      runs: runsOf(first, this.#open.keys(), this.#end),
      sum: subtract(this.#doneSum, sum),
      furthest: this.#furthest,
      ...(this.#setAside > 0 && { setAside: this.#setAside }),
      ...(suspects.length > 0 && { suspects }),
    }
  }

  get #start(): Start {
    return this.#starts[0] as Start
  }

  get #end(): number {
    return Math.max(this.#next, this.#storedEnd)
  }

  get #firstOpen(): number {
    return this.#open.keys().next().value ?? this.#end
  }

  #onChange(): void {
    this.#whole.renewals.advance(this.#whole.root)
  }
}

/** The lengths of the finished and the unfinished stretches, in turn. The first and the last stretch are finished ones. */
function runsOf(first: number, open: Iterable<number>, end: number): number[] {
  const runs: number[] = []
  let at = first
  for (const index of open) {
    if (index > at || runs.length === 0) runs.push(index - at, 1)
    else runs.push((runs.pop() as number) + 1)
    at = index + 1
  }
  return at < end ? [...runs, end - at] : runs.slice(0, -1)
}

function add(sum: number, other: number): number {
  return sum + other < FINGERPRINTS ? sum + other : sum + other - FINGERPRINTS
}

function subtract(sum: number, other: number): number {
  return add(sum, FINGERPRINTS - other)
}
