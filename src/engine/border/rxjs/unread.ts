/**
 * Decides when a slow loop holds a handler back. Only results count. The values of a merged `Subject` or the empty
 * arrays of `bufferTime` would come anyway, and would starve the handler.
 */
import { Fifo } from '../../async/fifo.ts'

type Kind = 'delivery' | 'result' | 'other'

export class Unread {
  readonly #values = new Fifo<Kind>()
  readonly #counts = { delivery: 0, result: 0, other: 0 }
  /** How many other values would wait if there were no results. */
  #flood = 0
  /** The loop may never get through a flood, so each value that it reads then lets in one more result, but no delivery. */
  #allowance = 0
  /** All handlers upstream wait at the same number. With a lower one, a handler would wait until the others have ended. */
  #max = 1

  get size(): number {
    return this.#values.size
  }

  get hasResults(): boolean {
    return this.#counts.delivery > 0 || (this.#counts.result > 0 && this.#allowance <= 0)
  }

  isBehind(lanes: number): boolean {
    this.#max = Math.max(this.#max, lanes)
    return this.#counts.delivery + this.#counts.result >= this.#max && this.#allowance <= 0
  }

  add(kind: Kind): void {
    this.#values.push(kind)
    this.#counts[kind] += 1
    if (kind === 'other') this.#flood += 1
    else this.#allowance -= 1
  }

  onRead(): void {
    this.#counts[this.#values.shift() as Kind] -= 1
    this.#flood = Math.max(0, this.#flood - 1)
    this.#allowance = this.#flood > this.#max ? Math.min(this.#max, this.#allowance + 1) : 0
  }
}
