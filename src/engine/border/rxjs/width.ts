/**
 * The *width* is how many messages an RxJS operator has shown that it takes at once: as calls of `handle` side by side, or as
 * one array of a buffer. It doubles while the operator uses all of it, and falls to what the operator has taken when that is full.
 */
export class Width {
  value = 1
  /** What has shown the width. Once an array has, calls do not count. */
  shownBy: 'calls' | 'arrays' | undefined
  #wasFull = false

  /** A reader takes an array of so many offers. `isFull`: the operator has closed the array, although it had more or could wait. */
  onArray(size: number, isFull: boolean): void {
    if (this.shownBy === 'calls') this.value = 1
    this.shownBy = 'arrays'
    if (isFull) this.value = size
    else if (size >= this.value) this.value = 2 * size
  }

  /**
   * A call has begun at once, beside `others`. After the operator has been full, the width only follows the calls.
   * Otherwise each attempt to double it would send messages back.
   */
  onCall(others: number): void {
    if (others === 0 || this.shownBy === 'arrays') return
    this.shownBy = 'calls'
    this.value = Math.max(this.value, this.#wasFull ? others + 1 : 2 * others)
  }

  /** An offer waits behind so many calls. */
  onFull(running: number): void {
    this.#wasFull = true
    this.value = Math.max(1, running)
  }
}
