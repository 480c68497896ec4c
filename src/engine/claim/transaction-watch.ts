/**
 * Reads the states of the acks in one transaction of a caller. No client reports the end of a transaction, so the watch polls.
 *
 * The acks share one timer and one store call. With a call for each, a batch would fill the pool, and the store would seem down.
 */

import type { Timer } from '../../contract/runtime/clock.ts'
import { gathering } from '../../contract/runtime/gathering.ts'
import type { AnyQueue } from '../store/open-queue.ts'
import { SETTLE_BOUND_MS } from '../store/settlements.ts'
import type { AckWatch } from './ack-watch.ts'

const FIRST_POLL_MS = 20
const MAX_POLL_MS = 500

export type AckState = 'open' | 'committed' | 'rolled-back' | 'stale'

/** The watches that have acks, by the ids of their transactions. */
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

  /** An ack without the id of its transaction gets a watch of its own. */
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

  /** Reads the state of an ack, together with those that others check in this tick. Never rejects. */
  async check(ack: AckWatch, boundMs: number): Promise<void> {
    await this.#check(boundMs, ack)
  }

  /** Resolves to no states during an outage, and when all the acks have ended in another way. */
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
