/**
 * Decides when a slow loop holds a handler back. Only results count. The values of a merged `Subject` or the empty
 * arrays of `bufferTime` would come anyway, and would starve the handler.
 */
import { Fifo } from '../async/fifo.js'

export class Unread {
  /** For each value that no reader has begun, whether it is a result. */
  readonly #values = new Fifo<boolean>()
  #results = 0
  /** How many other values would wait if there were no results. */
  #flood = 0
  /** The loop may never get through a flood, so each value that it reads then lets one more result in. */
  #allowance = 0
  /** All handlers upstream wait at the same number. With a lower one, a handler would wait until the others have ended. */
  #max = 1

  get size(): number {
    return this.#values.size
  }

  get hasResults(): boolean {
    return this.#results > 0 && this.#allowance <= 0
  }

  isBehind(lanes: number): boolean {
    this.#max = Math.max(this.#max, lanes)
    return this.#results >= this.#max && this.#allowance <= 0
  }

  add(isResult: boolean): void {
    this.#values.push(isResult)
    if (isResult) this.#results += 1
    if (isResult) this.#allowance -= 1
    else this.#flood += 1
  }

  onRead(): void {
    if (this.#values.shift()) this.#results -= 1
    this.#flood = Math.max(0, this.#flood - 1)
    this.#allowance = this.#flood > this.#max ? Math.min(this.#max, this.#allowance + 1) : 0
  }
}
