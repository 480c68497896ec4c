/**
 * Iterates over a queue's messages in several states, such as ready and delayed, and passes those that match a filter
 * to a callback. The iteration can be resumed from a position, which an HTTP client gets as a page token. The
 * dashboard's search and the operations on dead letters that `deadLetter({ to })` has moved use it.
 */
import type { MessageState, Scan, Stored } from './scan.ts'

export interface Position {
  /** The states that are left to read. `after` and `searchedInState` belong to the first. */
  readonly states: readonly MessageState[]
  readonly after?: string
  readonly searchedInState: number
  readonly searched: number
}

interface Plan {
  /** The maximum number of matching messages to collect. */
  readonly limit: number
  readonly key?: string | undefined
  fits(stored: Stored): boolean
  /** Receives the matching messages of each page. If it rejects, the position stays before that page. */
  take(picked: readonly Stored[]): unknown
}

export function startOf(states: readonly MessageState[]): Position {
  return { states, searchedInState: 0, searched: 0 }
}

export class Walk {
  readonly scan: Scan
  readonly plan: Plan
  public position: Position
  #picked = 0

  constructor(scan: Scan, plan: Plan, position: Position) {
    this.scan = scan
    this.plan = plan
    this.position = position
  }

  get isDone(): boolean {
    return this.position.states.length === 0
  }

  /**
   * Reads at least one page, and continues until all states are read, `limit` is reached, or the scan's budget is used
   * up.
   */
  async run(): Promise<void> {
    do await this.#takePage()
    while (!this.isDone && this.#picked < this.plan.limit && !this.scan.isSpent)
  }

  /**
   * Processes one page. If the page has more matches than `limit` allows, it is read again with a smaller size, because
   * a driver returns a position to continue from only for the end of a page.
   */
  async #takePage(limit?: number): Promise<void> {
    const { states, after, searchedInState } = this.position
    const { items, next } = await this.scan.read(states[0] as MessageState, { after, key: this.plan.key, limit })
    const picked = items.filter((stored) => this.plan.fits(stored))
    const excess = picked[this.plan.limit - this.#picked]
    if (excess) return this.#takePage(items.indexOf(excess))
    await this.plan.take(picked)
    this.#picked += picked.length
    const searched = this.position.searched + items.length
    this.position =
      next === undefined
        ? { states: states.slice(1), searchedInState: 0, searched }
        : { states, after: next, searchedInState: searchedInState + items.length, searched }
  }
}
