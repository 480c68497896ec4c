/**
 * Counts the calls of `handle` that work on the offers of one source, and notices an operator that cancels one call for the next.
 *
 * `switchMap` does that. The cancelled message goes back to its queue, comes again, and cancels the next message, for ever. So
 * from the first such switch on, the source offers one message at a time.
 */
import type { Reporter } from '../../observe/reporter.ts'

export class HandleCalls {
  running = 0
  /** The running calls that only await the store's confirmation. Their next messages may be claimed already. */
  settling = 0
  /** An operator has cancelled one call for the next. */
  hasSwitched = false
  #wasJustCancelled = false

  /** `isNewOffer`: the operator is receiving an offer right now. Otherwise it has taken this one from its buffer. */
  onBegan(isNewOffer: boolean, reporter: Reporter | undefined): void {
    if (this.#wasJustCancelled && (isNewOffer || this.running === 0) && !this.hasSwitched) {
      this.hasSwitched = true
      reporter?.emit({ type: 'held-back', why: isNewOffer ? 'switched' : 'cancelled', limit: 1 })
    }
    this.running += 1
  }

  onEnded(isCancelled: boolean, wasSettling: boolean): void {
    this.running -= 1
    if (wasSettling) this.settling -= 1
    if (!isCancelled) return
    this.#wasJustCancelled = true
    queueMicrotask(() => {
      this.#wasJustCancelled = false
    })
  }
}
