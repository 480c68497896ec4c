/**
 * Counts the running calls of `handle` on the messages of one source, as in RxJS's `mergeMap(handle(fn))`. `offers.ts`
 * uses the count to decide how many messages to push into that operator.
 *
 * It also detects an operator that cancels one call to start the next, as `switchMap` does. The cancelled message would
 * be released, be delivered again, and then cancel the other message's call, for ever. So after the first such switch,
 * the source emits only one message at a time.
 */
import type { Reporter } from '../../observe/reporter.ts'

export class HandleCalls {
  running = 0
  /**
   * How many of the running calls have finished their handler, and only wait for the store to confirm the ack or
   * failure. The source may already claim the messages that will replace them.
   */
  settling = 0
  /** `true` once an operator such as `switchMap` has cancelled one call of `handle` in order to start the next. */
  hasSwitched = false
  #wasJustCancelled = false

  /**
   * Records the start of a call. `isNewOffer` is `true` if the message is just being pushed into the operator, and
   * `false` if the operator has taken it from its buffer.
   */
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
