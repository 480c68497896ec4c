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
   * Whether messages leave the operator as deliveries, or as other values, such as the results of `map`. The first
   * message that leaves decides.
   */
  leaveAs: 'deliveries' | 'values' | undefined
  /**
   * `true` if the operator has started a promise or an inner Observable for a value, as `mergeMap` does, and so is more
   * than a buffer.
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
   * Call it before a value enters. Forgets the messages that have left without being counted, as most members of an
   * array do after `map` and `bufferCount`.
   */
  beforeValue(): void {
    if (this.counts.size > 0 && this.leaveAs !== 'deliveries' && this.isEmpty) this.end(false)
  }

  /** Subtracts one message that has left the operator by another way than its output. */
  takeOne(): void {
    this.#first?.subtract()
  }

  /** Counts a value that enters the operator, and stands for at most `weight` messages. */
  add(held: HeldClaim, weight = 1): AckedBuffer {
    const count = this.counts.get(held.settledWork) ?? new AckedBuffer(this, held.settledWork, held)
    count.size += 1
    count.weight = Math.max(count.weight, weight)
    return count
  }

  /**
   * Call it when the operator emits a value. If the value stands for a counted message but is not its delivery, returns
   * that message's count.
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
   * Resets the counts. With `isCut`, the remaining messages are lost. Otherwise the operator has dropped them on
   * purpose, as `filter` does.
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
