/**
 * Estimates the *width* of an RxJS operator: how many messages it takes at once, such as 8 for
 * `mergeMap(handle(fn), 8)`, or the size of the arrays of `bufferTime`. RxJS does not reveal that number, and the
 * source needs it to claim enough messages (see `offers.ts`).
 *
 * The estimate doubles for as long as the operator takes every message at once. When a message has to wait, the
 * estimate drops to the number of messages that the operator has taken.
 */
export class Width {
  value = 1
  /**
   * Whether the estimate comes from concurrent calls of `handle`, or from the size of emitted arrays. Once an array has
   * been seen, calls are ignored.
   */
  shownBy: 'calls' | 'arrays' | undefined
  #wasFull = false

  /**
   * Records that the operator has emitted an array of `size` messages. `isFull` is `true` if the array was emitted
   * because it had reached the operator's maximum size, and not because a timer fired.
   */
  onArray(size: number, isFull: boolean): void {
    if (this.shownBy === 'calls') this.value = 1
    this.shownBy = 'arrays'
    if (isFull) this.value = size
    else if (size >= this.value) this.value = 2 * size
  }

  /**
   * Records that a call of `handle` has begun without waiting, while `others` calls were running, and raises the
   * estimate. Once the operator has been full, the estimate grows by one instead of doubling, because an estimate that
   * is too high makes the source claim messages and release them again.
   */
  onCall(others: number): void {
    if (others === 0 || this.shownBy === 'arrays') return
    this.shownBy = 'calls'
    this.value = Math.max(this.value, this.#wasFull ? others + 1 : 2 * others)
  }

  /** Records that a message has to wait while `running` calls are in progress. */
  onFull(running: number): void {
    this.#wasFull = true
    this.value = Math.max(1, running)
  }
}
