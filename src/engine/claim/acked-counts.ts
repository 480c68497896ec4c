/**
 * Counts the acked messages that have gone into RxJS operators and have not come out, as under `autoAck` in a `delay`. Their
 * owner, `settled-work.ts`, waits for them, and warns if a cancel drops some.
 */

import type { Subscription } from 'rxjs'
import type { Box } from '../border/rxjs/box.js'
import type { Deliveries } from './delivery.js'
import type { HeldClaim } from './held-claim.js'
import type { SettledWork } from './settled-work.js'

export class AckedCounts {
  /** The first message that leaves decides: as its delivery, or as another value, such as the result of `map`. */
  leaveAs: 'deliveries' | 'values' | undefined
  /** The box has begun a promise or an inner Observable for a value, as `mergeMap` does. So it is no buffer. */
  worksInside = false
  /** By the owner, because a `merge` may join several consumers. */
  readonly counts = new Map<SettledWork, AckedBuffer>()

  constructor(readonly box: Box) {}

  /** The operator has used the counted messages up, or has dropped them on purpose. */
  get isEmpty(): boolean {
    return (this.worksInside || !this.box.isSilent) && this.box.isIdle
  }

  /** Forgets the messages that have left unseen, as most members of an array do after `map` and `bufferCount`. */
  beforeValue(): void {
    if (this.counts.size > 0 && this.leaveAs !== 'deliveries' && this.isEmpty) this.end(false)
  }

  /** A message has left the box in another way than through its output. */
  takeOne(): void {
    this.#first?.subtract()
  }

  /** The value stands for at most `weight` messages. */
  add(held: HeldClaim, weight = 1): AckedBuffer {
    const count = this.counts.get(held.settledWork) ?? new AckedBuffer(this, held.settledWork, held)
    count.size += 1
    count.weight = Math.max(count.weight, weight)
    return count
  }

  /** A value has come out. If it stands for one of the messages without being its delivery, returns the count of that message. */
  onValue(deliveries: Deliveries): AckedBuffer | undefined {
    const isOwn = deliveries.some(({ held }) => held.buffer && held.buffer === this.counts.get(held.settledWork))
    const count = this.#first
    if (!count || (this.leaveAs ? this.leaveAs === 'deliveries' : isOwn)) return undefined
    this.leaveAs = 'values'
    count.subtract()
    return deliveries.length === 0 ? count : undefined
  }

  /** Unless `isCut`, the operator has dropped the missing messages on purpose, as `filter` does. */
  end(isCut: boolean): void {
    for (const count of this.counts.values())
      if (isCut) count.drop()
      else count.clear()
  }

  get #first(): AckedBuffer | undefined {
    return this.counts.values().next().value
  }
}

/** The acked messages of one consumer that one operator has got, and has not passed on. */
export class AckedBuffer {
  size = 0
  weight = 1
  /** A warning has counted its messages. */
  isDropped = false
  #awaited: Subscription | undefined
  readonly #onMoved = (): void => this.owner.onChange()

  constructor(
    readonly all: AckedCounts,
    readonly owner: SettledWork,
    readonly origin: HeldClaim,
  ) {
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
