/** Counts the acked messages that have gone into an RxJS operator and have not come out, as under `autoAck` in a `delay`. */

import { AckedBuffer } from '../../claim/acked-buffer.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import type { SettledWork } from '../../claim/settled-work.ts'
import type { Deliveries } from '../../delivery/delivery.ts'
import type { Box } from './box.ts'

export class AckedCounts {
  readonly box: Box
  /** The first message that leaves decides: as its delivery, or as another value, such as the result of `map`. */
  leaveAs: 'deliveries' | 'values' | undefined
  /** The box has begun a promise or an inner Observable for a value, as `mergeMap` does. So it is no buffer. */
  worksInside = false
  /** By the owner, because a `merge` may join several consumers. */
  readonly counts = new Map<SettledWork, AckedBuffer>()

  constructor(box: Box) {
    this.box = box
  }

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
