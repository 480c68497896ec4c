/**
 * Counts the acked messages that have gone into RxJS operators and have not come out, as under `autoAck` in a `delay`. Their
 * owner, `settled-work.ts`, waits for them, and warns if a cancel drops some.
 */
import type { Subscription } from 'rxjs'
import type { Deliveries } from './delivery.js'
import type { HeldClaim } from './held-claim.js'
import type { AckedBuffer, SettledWork } from './settled-work.js'

/** See `../rxjs/box.ts`. */
interface Holder {
  /** Closes when the box may have passed a message on. */
  readonly nextMove: Subscription | undefined
  readonly isSilent: boolean
  /** False if Millrace sees nothing leave the box. */
  readonly showsOutput: boolean
  readonly end: Subscription
  readonly section: { readonly exit: Subscription }
}

export class AckedCounts {
  /** The first message that leaves decides: as its delivery, or as another value, such as the result of `map`. */
  leaveAs: 'deliveries' | 'values' | undefined
  /** By the owner, because a `merge` may join several consumers. */
  readonly counts = new Map<SettledWork, Count>()

  constructor(readonly box: Holder) {}

  get first(): Count | undefined {
    return this.counts.values().next().value
  }

  add(held: HeldClaim): AckedBuffer {
    const count = this.counts.get(held.settledWork) ?? new Count(this, held.settledWork, held)
    count.size += 1
    return count
  }

  /** A value has come out. If it stands for one of the messages without being its delivery, returns a claim of the same consumer. */
  onValue(deliveries: Deliveries): HeldClaim | undefined {
    const isOwn = deliveries.some(({ held }) => held.buffer && held.buffer === this.counts.get(held.settledWork))
    const count = this.first
    if (!count || (this.leaveAs ? this.leaveAs === 'deliveries' : isOwn)) return undefined
    this.leaveAs = 'values'
    count.subtract()
    return deliveries.length === 0 ? count.origin : undefined
  }

  /** Unless `isCut`, the operator has dropped the missing messages on purpose, as `filter` does. */
  end(isCut: boolean): void {
    for (const count of this.counts.values())
      if (isCut) count.drop()
      else count.clear()
  }
}

class Count implements AckedBuffer {
  size = 0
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

  awaitNext(): boolean {
    return this.#await(this.all.box.nextMove)
  }

  awaitEnd(): boolean {
    return this.#await(this.all.box.isSilent ? this.all.box.end : undefined)
  }

  leave(): void {
    this.all.leaveAs ??= 'deliveries'
    if (this.all.leaveAs === 'deliveries') this.subtract()
  }

  subtract(): void {
    if (this.size > 0 && --this.size === 0) this.clear()
  }

  drop(): void {
    this.isDropped = this.#isKnown
    if (this.isDropped) this.owner.onDropped(this.size, () => this.all.box.section.exit.closed)
    this.clear()
  }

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

  #await(until: Subscription | undefined): boolean {
    if (!until || !this.#isKnown) return false
    this.#awaited?.remove(this.#onMoved)
    until.add(this.#onMoved)
    this.#awaited = until
    return true
  }
}
