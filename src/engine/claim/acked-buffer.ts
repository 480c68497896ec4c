/**
 * Counts the messages that are already acked (for example by `autoAck`), but still wait inside an RxJS operator. The
 * store will not redeliver them, so they are lost if they never reach their handler.
 *
 * `border/rxjs/acked-counts.ts` creates the counters. When the consumer stops, `SettledWork` waits for the counted
 * messages, and warns if a shutdown drops any.
 */

import type { Subscription } from 'rxjs'
import type { AckedCounts } from '../border/rxjs/acked-counts.ts'
import type { HeldClaim } from './held-claim.ts'
import type { SettledWork } from './settled-work.ts'

/** Counts the acked messages of one consumer that one RxJS operator has received, but not yet emitted. */
export class AckedBuffer {
  readonly all: AckedCounts
  readonly owner: SettledWork
  readonly origin: HeldClaim
  size = 0
  weight = 1
  /** Whether the messages have been reported as dropped, so that they are not counted twice. */
  isDropped = false
  #awaited: Subscription | undefined
  readonly #onMoved = (): void => this.owner.onChange()

  constructor(all: AckedCounts, owner: SettledWork, origin: HeldClaim) {
    this.all = all
    this.owner = owner
    this.origin = origin
    all.counts.set(owner, this)
    owner.buffers.add(this)
  }

  /**
   * Returns whether the RxJS operator is about to emit one of the acked messages that it holds. If so,
   * `owner.onChange()` is called when that wait is over. With `mayTakeLong`, an operator that may emit only much later,
   * such as `bufferCount`, counts too.
   */
  awaitMove(mayTakeLong: boolean): boolean {
    const { nextMove, isSilent, end } = this.all.box
    const until = nextMove ?? (mayTakeLong && isSilent ? end : undefined)
    if (!until || !this.#isKnown) return false
    this.#awaited?.remove(this.#onMoved)
    until.add(this.#onMoved)
    this.#awaited = until
    return true
  }

  /** Records that the operator has passed one message downstream. */
  leave(): void {
    this.all.leaveAs ??= 'deliveries'
    if (this.all.leaveAs === 'deliveries') this.subtract()
  }

  subtract(): void {
    if (this.size > 0 && --this.size === 0) this.clear()
  }

  /** Reports the acked messages that the RxJS operator still holds as lost, and resets the count. */
  drop(): void {
    this.isDropped = this.#isKnown && !this.all.isEmpty
    if (this.isDropped) this.owner.onDropped(this.size * this.weight, () => this.all.box.section.exit.closed)
    this.clear()
  }

  /** Resets the count without a warning, and unregisters this buffer from its owner. */
  clear(): void {
    this.size = 0
    this.#awaited?.remove(this.#onMoved)
    this.all.counts.delete(this.owner)
    this.owner.buffers.delete(this)
    this.owner.onChange()
  }

  get #isKnown(): boolean {
    return this.all.box.showsOutput || this.all.leaveAs === 'deliveries'
  }
}
