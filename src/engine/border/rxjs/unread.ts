/**
 * Counts the values that RxJS operators have emitted and a `for await` loop has not read yet. From that, it decides
 * when a handler upstream of those operators must pause. `PushedReader` owns the buffer itself.
 *
 * Only messages and the handler's results count. Other values, such as those of a merged `Subject` or the empty arrays
 * of `bufferTime`, keep arriving while the handler is paused. If they counted, the handler might never resume.
 */
import { Fifo } from '../../async/fifo.ts'

type Kind = 'delivery' | 'result' | 'other'

export class Unread {
  readonly #values = new Fifo<Kind>()
  readonly #counts = { delivery: 0, result: 0, other: 0 }
  /**
   * The backlog of values that are neither deliveries nor a handler's results, such as timer ticks. Every read lowers
   * it, so it shows whether the loop could keep up with those values alone.
   */
  #flood = 0
  /**
   * How many results the handler may emit beyond the usual limit. If other values, such as timer ticks, arrive faster
   * than the loop reads, the buffer never empties, and the handler would starve. So each read then allows one more
   * result.
   */
  #allowance = 0
  /**
   * The number of unread results at which all upstream handlers pause: the highest concurrency among them. A handler
   * with a lower limit would stay paused while the others keep the buffer filled.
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
