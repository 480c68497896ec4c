/**
 * Polls the database to learn whether the user's SQL transaction, in which `delivery.ackWithin()` has acked messages,
 * has committed or rolled back. No database client notifies Millrace of that. `AckWatch` uses this class.
 *
 * All acks of one transaction share one timer and one store call. With one call per ack, a batch would exhaust the
 * connection pool, and the store would appear to be down.
 */

import type { Timer } from '../../contract/runtime/clock.ts'
import { gathering } from '../../contract/runtime/gathering.ts'
import type { AnyQueue } from '../store/open-queue.ts'
import { SETTLE_BOUND_MS } from '../store/settlements.ts'
import type { AckWatch } from './ack-watch.ts'

const FIRST_POLL_MS = 20
const MAX_POLL_MS = 500

export type AckState = 'open' | 'committed' | 'rolled-back' | 'stale'

/** For each queue, the watchers of the transactions that have acked a message and are still open, by transaction id. */
const watchesOf = new WeakMap<AnyQueue, Map<string, TransactionWatch>>()

export class TransactionWatch {
  readonly queue: AnyQueue
  readonly onEmpty?: (() => void) | undefined
  readonly #open = new Set<AckWatch>()
  readonly #check = gathering((boundMs: number, acks: readonly AckWatch[]) => this.#read(acks, boundMs))
  #timer: Timer | undefined

  constructor(queue: AnyQueue, onEmpty?: () => void) {
    this.queue = queue
    this.onEmpty = onEmpty
  }

  /** Returns the shared watch of a transaction. If the transaction's id is unknown, returns a new, unshared watch. */
  static of(queue: AnyQueue, id: string | undefined): TransactionWatch {
    if (id === undefined) return new TransactionWatch(queue)
    const watches = watchesOf.get(queue) ?? new Map<string, TransactionWatch>()
    const watch = watches.get(id) ?? new TransactionWatch(queue, () => watches.delete(id))
    watchesOf.set(queue, watches.set(id, watch))
    return watch
  }

  add(ack: AckWatch): void {
    if (this.#open.add(ack).size === 1) this.#pollAfter(FIRST_POLL_MS)
  }

  delete(ack: AckWatch): void {
    if (!this.#open.delete(ack) || this.#open.size > 0) return
    this.#timer?.stop()
    this.onEmpty?.()
  }

  /** Reads the state of an ack, in one store call with all other acks that are checked in this tick. Never rejects. */
  async check(ack: AckWatch, boundMs: number): Promise<void> {
    await this.#check(boundMs, ack)
  }

  /**
   * Reads and applies the states of these acks. Returns `[]` if the call fails, or if all the acks end in another way
   * first.
   */
  async #read(acks: readonly AckWatch[], boundMs: number): Promise<readonly AckState[]> {
    const call = this.queue.send(() => Promise.all(acks.map((ack) => ack.read())), boundMs)
    void Promise.all(acks.map(({ ended }) => ended)).then(() => call.abandon([]))
    try {
      const states = await call.answer
      for (const [index, state] of states.entries()) acks[index]?.enter(state)
      return states
    } catch (error) {
      for (const reporter of new Set(acks.map(({ claim }) => claim.reporter))) reporter.onError(error)
      return []
    }
  }

  #pollAfter(ms: number): void {
    if (this.#open.size === 0) return
    this.#timer = this.queue.clock.after(ms, () => {
      void this.#read([...this.#open], SETTLE_BOUND_MS).then(() => this.#pollAfter(Math.min(2 * ms, MAX_POLL_MS)))
    })
  }
}
