/**
 * Counts the already acked messages that are still inside one RxJS operator. For example, `autoAck` acks a message when
 * it is claimed, and the message may then wait in a `delay`. A shutdown cannot return an acked message to its queue, so
 * it uses these counts to wait until the messages have come out. The `Box` that tracks the operator owns the counts.
 */

import { AckedBuffer } from '../../claim/acked-buffer.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { SettledWork } from '../../claim/settled-work.ts'
import type { Deliveries } from '../../delivery/delivery.ts'
import type { Box } from './box.ts'

export class AckedCounts {
  readonly box: Box
  /**
   * Whether the acked messages leave the operator unchanged (`'deliveries'`), or converted to other values, as by
   * `map`. It is set from the first message that leaves.
   */
  leaveAs: 'deliveries' | 'values' | undefined
  /**
   * `true` if the operator has started a promise or an inner Observable for a value, as `mergeMap` does. `false` if it
   * only buffers values.
   */
  worksInside = false
  /** One count for each consumer, because a `merge` may join several. */
  readonly counts = new Map<SettledWork, AckedBuffer>()

  constructor(box: Box) {
    this.box = box
  }

  /** `true` if the operator holds no counted message any more: it has consumed them, or dropped them on purpose. */
  get isEmpty(): boolean {
    return (this.worksInside || !this.box.isSilent) && this.box.isIdle
  }

  /**
   * Call it before a value enters the operator. Resets the counts if the operator is evidently empty. They can be too
   * high, because one emitted value, such as an array from `bufferCount`, subtracts only one message.
   */
  beforeValue(): void {
    if (this.counts.size > 0 && this.leaveAs !== 'deliveries' && this.isEmpty) this.end(false)
  }

  /** Subtracts one message that was consumed, although the operator has emitted nothing for it. */
  takeOne(): void {
    this.#first?.subtract()
  }

  /**
   * Counts a value that enters the operator. `weight` is the most acked messages that the value may represent, such as
   * the length of an array.
   */
  add(held: HeldClaim, weight = 1): AckedBuffer {
    const count = this.counts.get(held.settledWork) ?? new AckedBuffer(this, held.settledWork, held)
    count.size += 1
    count.weight = Math.max(count.weight, weight)
    return count
  }

  /**
   * Call it when the operator emits a value. If the operator converts its messages, as `map` does, subtracts one
   * message. Returns the count from which it subtracted if the value contains no delivery, so that the next operator
   * can go on counting that message.
   */
  onValue(deliveries: Deliveries): AckedBuffer | undefined {
    const isOwn = deliveries.some(({ held }) => held.buffer && held.buffer === this.counts.get(held.settledWork))
    const count = this.#first
    if (!count || (this.leaveAs ? this.leaveAs === 'deliveries' : isOwn)) return undefined
    this.leaveAs = 'values'
    count.subtract()
    return deliveries.length === 0 ? count : undefined
  }

  /**
   * Resets the counts. `isCut` means that the operator was stopped early, so the messages still in it are lost.
   * Otherwise the operator has dropped them on purpose, as `filter` does.
   */
  end(isCut: boolean): void {
    for (const count of this.counts.values())
      if (isCut) count.drop()
      else count.clear()
  }

  get #first(): AckedBuffer | undefined {
    return this.counts.values().next().value
  }
}
