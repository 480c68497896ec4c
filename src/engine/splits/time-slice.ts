/**
 * Keeps long messages from starving other keys in a `flatMapPayload` or `mapParts` with `resumable`. A message that has
 * been splitting for a while gives up its concurrency slot, if all slots are busy and other messages wait in the store.
 * How it does so depends on what the user's function has returned:
 *
 * - An iterator that has just yielded a checkpoint (a position from which it can resume) is closed, if
 *   `mayReleaseEarly` allows that. The rows that it has emitted finish, and the message is released without losing an
 *   attempt.
 * - An array holds no file or connection, so the message lends its slot to another key, and continues.
 * - Any other iterator keeps the slot, because the next delivery would have to read the finished rows again.
 *
 * Decision 0089 in `docs/decisions` has the reasons.
 */
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { AnyDelivery } from '../delivery/delivery.ts'
import type { KeyGate } from '../lanes/shares/key-gate.ts'
import { isFreeToRelease } from '../lanes/shares/key-line.ts'
import type { Parts } from './parts.ts'

/** A resumable split keeps its concurrency slot for at least this long, before it gives the slot to a waiting message. @limit A worker */
const TIME_SLICE_MS = 5_000
/**
 * Each delivery repeats the set-up in the user's function, such as a download. So a message keeps its concurrency slot
 * at least this many times as long as that set-up took.
 */
const SET_UP_FACTOR = 10

/**
 * Whether the message can be released halfway through its rows without repeating an upstream operator's work, and
 * without a risk that the queue drops it. Call it before the splitting begins.
 */
export function mayReleaseEarly(whole: AnyDelivery): boolean {
  // Under `dropOldest`, a full queue would drop the released message first, because it is the oldest.
  return isFreeToRelease(whole) && whole.held.queue.settings?.limits.whenFull !== 'dropOldest'
}

export class TimeSlice {
  /**
   * Set when the message has given up its concurrency slot. Resolves when its claim has ended. Until then, no other
   * message of its key starts.
   */
  ending: Promise<void> | undefined
  readonly #whole: AnyDelivery
  readonly #gate: KeyGate<unknown>
  readonly #parts: Parts
  readonly #mayRelease: boolean
  readonly #beganAt: number
  /** When the store was last asked whether other messages are waiting. */
  #lookedAt = Number.NEGATIVE_INFINITY
  /**
   * When the user's iterator was asked for the first item of a page, that is, at its start or after a checkpoint.
   * `undefined` once that item has come.
   */
  #pageAskedAt: number | undefined
  /**
   * How long the first item of the first page and of the latest page took. The difference estimates the one-time set-up
   * in the user's function.
   */
  #firstPageMs: number | undefined
  #laterPageMs = 0

  constructor(whole: AnyDelivery, gate: KeyGate<unknown>, parts: Parts, mayRelease: boolean) {
    this.#whole = whole
    this.#gate = gate
    this.#parts = parts
    this.#mayRelease = mayRelease
    this.#beganAt = this.#pageAskedAt = this.#now
  }

  /**
   * Call it after each item, if the user's function has returned an array. If this returns a promise, wait for it
   * before the next item.
   */
  onArrayItem(): Promise<void> | undefined {
    return this.#isOver(TIME_SLICE_MS) ? this.#endIfOthersWait('lend') : undefined
  }

  /** Call it after each item of an iterator or a stream. */
  onStreamItem(): void {
    if (this.#pageAskedAt === undefined) return
    const waitedMs = this.#now - this.#pageAskedAt
    if (this.#firstPageMs === undefined) this.#firstPageMs = waitedMs
    else this.#laterPageMs = waitedMs
    this.#pageAskedAt = undefined
  }

  /**
   * Call it after each checkpoint that the user's iterator or stream yields. If this returns a promise, wait for it
   * before the next item.
   */
  onCheckpoint(canResumeHere: boolean): Promise<void> | undefined {
    this.#pageAskedAt ??= this.#now
    const setUpMs = (this.#firstPageMs ?? 0) - this.#laterPageMs
    const isDue = this.#mayRelease && canResumeHere && this.#isOver(Math.max(TIME_SLICE_MS, SET_UP_FACTOR * setUpMs))
    return isDue ? this.#endIfOthersWait('release') : undefined
  }

  get #now(): number {
    return this.#whole.held.queue.clock.now()
  }

  #isOver(sliceMs: number): boolean {
    if (this.ending || !this.#gate.shares.areAllTaken) return false
    return this.#now >= Math.max(this.#beganAt + sliceMs, this.#lookedAt + TIME_SLICE_MS)
  }

  async #endIfOthersWait(way: 'release' | 'lend'): Promise<void> {
    const { held } = this.#whole
    // If the store does not answer, keep the concurrency slot. An unreachable store causes its own warning.
    const stats = await held.queue.request((driver) => driver.stats(), { signal: held.signal }).catch(() => {})
    this.#lookedAt = this.#now
    if (!stats || !this.#hasOtherKeys(stats) || this.#parts.isDecided) return
    if (way === 'lend') this.ending = this.#gate.onWait([this.#whole], held.whenOver())
    else this.#release()
  }

  /**
   * Stops reading the message's rows, and gives its concurrency slot to the next key at once. The message is released
   * when the rows already emitted have finished.
   */
  #release(): void {
    const { held, key } = this.#whole
    const released = held.whenOver().then(() => this.#gate.releaseWaiting(key))
    this.ending = this.#gate.onWait([this.#whole], released) ?? released
    this.#parts.finishOpenParts()
  }

  /**
   * Whether the store has a ready message that could use this concurrency slot. The backlog of keys that already have a
   * slot does not count.
   */
  #hasOtherKeys({ paused, ready, limited, largestKeys = [] }: QueueStats): boolean {
    const atWork = largestKeys.filter(({ key }) => this.#gate.wouldHold(key))
    const ownBacklog = atWork.reduce((sum, backlog) => sum + backlog.ready, 0)
    return !paused && ready > Math.max(limited, ownBacklog)
  }
}
