/** A count of acked messages in an RxJS operator. Its owner, `settled-work.ts`, waits for them, and warns if a cancel drops some. */

import type { Subscription } from 'rxjs'
import type { AckedCounts } from '../border/rxjs/acked-counts.ts'
import type { HeldClaim } from './held-claim.ts'
import type { SettledWork } from './settled-work.ts'

/** The acked messages of one consumer that one operator has got, and has not passed on. */
export class AckedBuffer {
  readonly all: AckedCounts
  readonly owner: SettledWork
  readonly origin: HeldClaim
  size = 0
  weight = 1
  /** A warning has counted its messages. */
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
   * Returns whether the operator is about to pass a message on, or with `mayTakeLong`, may do so some time, as `bufferCount`
   * may. If so, calls the owner's `onChange` after that wait.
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

  /** One message has moved downstream. */
  leave(): void {
    this.all.leaveAs ??= 'deliveries'
    if (this.all.leaveAs === 'deliveries') this.subtract()
  }

  subtract(): void {
    if (this.size > 0 && --this.size === 0) this.clear()
  }

  /** Counts the messages as dropped, if the operator still holds some. */
  drop(): void {
    this.isDropped = this.#isKnown && !this.all.isEmpty
    if (this.isDropped) this.owner.onDropped(this.size * this.weight, () => this.all.box.section.exit.closed)
    this.clear()
  }

  /** Forgets the messages, which the operator has dropped by itself. */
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
