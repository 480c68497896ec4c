/**
 * Limits the number and the total size of the deliveries that an operator buffers while their keys are busy. That
 * buffer is the "look-ahead", because it lets the operator read past busy keys to reach other keys.
 *
 * A full look-ahead blocks all keys. When one message is split into many parts, such as a file into rows, those parts
 * would fill it at once. So each split message has its own flow-control window, like a stream in HTTP/2: its splitting
 * pauses while too many of its parts wait, and the splitting of other messages continues.
 */

import type { HeldClaim } from '../../claim/held-claim.ts'
import type { AnyDelivery } from '../../delivery/delivery.ts'
import { hasFewAttempts } from '../../source/prefetch-obstacle.ts'
import type { SplitTurns } from '../../source/split-turns.ts'

export const DEFAULT_BOUNDS = { lookAhead: 1_000, lookAheadBytes: 32 * 2 ** 20 }

/**
 * The number of parts that may wait for their keys in one step. Above that number, the step requests nothing until some
 * of them have started.
 * @limit A worker
 */
export const MAX_WAITING_PARTS = 10_000
/**
 * How many parts of one split message, such as rows of a file, may wait before its splitting pauses. That is enough to
 * keep its key's concurrency slots busy until the next parts arrive.
 */
const WINDOW_PARTS = 64
const WINDOW_SHARE_OF_BYTES = 1 / 64
/** The size estimate visits at most this many objects, because a payload may refer to much of the heap. */
const MAX_OBJECTS = 10_000

export interface Bounds {
  readonly concurrency: number
  readonly lookAhead: number
  readonly lookAheadBytes: number
}

/** Counts the waiting parts of one split message, such as the rows of a file, including the parts of those parts. */
interface Window {
  parts: number
  bytes: number
  /** Set while the splitting of the message is paused. */
  resume?: (() => void) | undefined
}

export class LookAhead {
  readonly bounds: Bounds
  readonly turns: SplitTurns
  readonly #weights = new Map<AnyDelivery, { readonly bytes: number; readonly isAtRisk: boolean }>()
  readonly #windows = new Map<HeldClaim, Window>()
  /** The number of messages that wait here. A message that was split counts once, however many of its parts wait. */
  #messages = 0
  #atRisk = 0
  #parts = 0
  #bytes = 0

  constructor(bounds: Bounds, turns: SplitTurns) {
    this.bounds = bounds
    this.turns = turns
    turns.enable()
  }

  /** By how many deliveries the buffer exceeds its limits. Infinite if it exceeds the limit in bytes. */
  get excess(): number {
    const { lookAhead, lookAheadBytes } = this.bounds
    if (this.#bytes > lookAheadBytes) return Number.POSITIVE_INFINITY
    return Math.max(this.#atRisk, this.#messages - lookAhead, this.#parts - MAX_WAITING_PARTS)
  }

  /** How many more deliveries fit. */
  get room(): number {
    return this.excess > 0 ? 0 : Math.min(this.bounds.lookAhead - this.#messages, MAX_WAITING_PARTS - this.#parts)
  }

  add(delivery: AnyDelivery): void {
    this.#weights.set(delivery, { bytes: bytesOf(delivery), isAtRisk: isAtRisk(delivery.held) })
    this.#count(delivery, 1)
  }

  remove(delivery: AnyDelivery): void {
    if (!this.#weights.has(delivery)) return
    this.#count(delivery, -1)
    this.#weights.delete(delivery)
  }

  #count(delivery: AnyDelivery, change: 1 | -1): void {
    const { bytes = 0, isAtRisk = false } = this.#weights.get(delivery) ?? {}
    const { parent } = delivery.held
    this.#bytes += change * bytes
    if (isAtRisk) this.#atRisk += change
    if (parent) this.#parts += change
    else this.#messages += change
    for (let whole = parent; whole; whole = whole.parent) this.#moveWindow(whole, change, bytes)
  }

  #moveWindow(whole: HeldClaim, change: 1 | -1, bytes: number): void {
    const window = this.#windows.get(whole) ?? { parts: 0, bytes: 0 }
    const wasEmpty = window.parts === 0
    window.parts += change
    window.bytes += change * bytes
    if (wasEmpty) this.#windows.set(whole, window)
    if (window.parts === 0) this.#windows.delete(whole)
    if (!whole.parent && (wasEmpty || window.parts === 0)) this.#messages += change
    if (this.#isFull(window)) window.resume ??= this.turns.pause(whole)
    else {
      window.resume?.()
      window.resume = undefined
    }
  }

  #isFull({ parts, bytes }: Window): boolean {
    const { concurrency, lookAheadBytes } = this.bounds
    return parts >= Math.max(WINDOW_PARTS, concurrency) || bytes > lookAheadBytes * WINDOW_SHARE_OF_BYTES
  }
}

/**
 * Whether worker crashes alone could turn this message into a dead letter, so that it should not wait in a buffer. A
 * message that is merely short of attempts after its own failures does not count. Otherwise the retries of one failing
 * key would stop the buffer from filling, and block all other keys.
 */
function isAtRisk(held: HeldClaim): boolean {
  return !held.parent && (Boolean(held.claim.lostLeases) || hasFewAttempts(held))
}

function bytesOf({ held, payload }: AnyDelivery): number {
  const stored = held.claim.bytes.length
  if (payload === held.payload) return stored
  return estimateBytes(payload) + (held.parent ? 0 : stored)
}

/**
 * Estimates the memory of a payload by walking it. `JSON.stringify` is slow for a large `Buffer`, and ignores a `Map`.
 */
function estimateBytes(payload: unknown): number {
  const objects = new Set<object>()
  let bytes = 0
  const count = (value: unknown): void => {
    if (typeof value === 'string') bytes += value.length
    else if (ArrayBuffer.isView(value) || value instanceof ArrayBuffer) bytes += value.byteLength
    else bytes += 8
    if (objects.size < MAX_OBJECTS && isData(value)) objects.add(value)
  }
  try {
    count(payload)
    for (const object of objects)
      for (const member of object instanceof Map || object instanceof Set ? object.values() : Object.values(object))
        count(member)
  } catch {
    // A getter of the payload has thrown. This is only a size estimate, so ignore the error.
  }
  return bytes
}

function isData(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)
}
