/**
 * Counts the unread values in a `PushedReader`, and decides when a slow loop should pause the upstream handler. Only
 * results and deliveries count. Other values, such as those of a merged `Subject` or the empty arrays of `bufferTime`,
 * arrive regardless, and would starve the handler.
 */
import { Fifo } from '../../async/fifo.ts'

type Kind = 'delivery' | 'result' | 'other'

export class Unread {
  readonly #values = new Fifo<Kind>()
  readonly #counts = { delivery: 0, result: 0, other: 0 }
  /** How many other values would be unread if there were no results. */
  #flood = 0
  /**
   * How many extra results may enter. The loop may never catch up with a flood of other values, so each read then
   * allows one more result, but no delivery.
   */
  #allowance = 0
  /**
   * The number of unread results at which all upstream handlers pause. If one had a lower limit, it would starve until
   * the others end.
   */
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
