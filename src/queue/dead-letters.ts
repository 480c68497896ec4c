import type { StoredDeadLetter } from '../contract/driver.js'
import { callable, name } from '../contract/options.js'
import type { DeadLetter, DeadLetterFilter } from '../contract/queue.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { changeLetters, type DeadLetterVerb, scanOfAll } from './dead-scan.js'
import { toDeadLetter } from './listing.js'
import { pages } from './paging.js'

/**
 * The messages that could not be handled, oldest first. Each `for await` reads them anew, page by page. Dead letters do not
 * count towards the queue's `limits`. `queue.peekPage({ state: 'dead' })` reads the newest first.
 *
 * A dead letter keeps each error as a text of up to 2,000 characters, and the store keeps the top five frames of the last
 * stack. No field of an error is stored but those below, because other fields may hold credentials.
 *
 * | the handler throws | the stored text |
 * |---|---|
 * | an error with a `code`, an HTTP status or a `signal` | `Error: declined (code card_declined, status 402)` |
 * | an error with a `cause` | `TypeError: fetch failed, because of Error: socket hang up (code ECONNRESET)` |
 * | an `AggregateError`, a `SuppressedError` or a `ZodError` | Up to three inner errors or issues |
 * | a `Response` | `Response (status 503)` |
 * | an object without a `message` | The object as JSON |
 *
 * @example
 * ```ts
 * for await (const { id, reason } of orders.deadLetters) console.log(id, reason)
 * await orders.deadLetters.requeueAll((letter) => letter.reason.includes('timeout'))
 * ```
 */
export class DeadLetters<T> implements AsyncIterable<DeadLetter<T>> {
  readonly #queue: OpenQueue<T>

  /** @internal */
  constructor(queue: OpenQueue<T>) {
    this.#queue = queue
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<DeadLetter<T>, undefined> {
    for await (const page of pages((page) => this.#queue.call((driver) => driver.deadLetters(page))))
      for (const stored of page) yield await toDeadLetter(this.#queue, stored)
  }

  /** Makes a dead letter ready again, as a new arrival with attempt 1. Fulfils with false when none has this id. */
  async requeue(id: string): Promise<boolean> {
    name(id, 'id')
    return (await changeLetters(this.#queue, 'requeueDead', [id])) === 1
  }

  /** Deletes a dead letter and frees its id. Fulfils with false when none has this id. */
  async purge(id: string): Promise<boolean> {
    name(id, 'id')
    return (await changeLetters(this.#queue, 'purgeDead', [id])) === 1
  }

  /**
   * Requeues the present dead letters for which `filter` returns true. Default: all. Fulfils with their number.
   *
   * Works in pages of up to a hundred, and each arrives as an `enqueueAll` would. Rejects with `QueueFullError` at the first page
   * that has no room; the earlier ones stay ready. With `whenFull: 'dropOldest'`, a page pushes out ready messages.
   */
  requeueAll(filter?: DeadLetterFilter<T>): Promise<number> {
    return this.#applyToAll('requeueDead', filter)
  }

  /** Deletes the present dead letters for which `filter` returns true. Default: all. Fulfils with their number. */
  purgeAll(filter?: DeadLetterFilter<T>): Promise<number> {
    return this.#applyToAll('purgeDead', filter)
  }

  async #applyToAll(verb: DeadLetterVerb, filter: DeadLetterFilter<T> = () => true): Promise<number> {
    callable(filter, 'filter')
    const isChosen = async (stored: StoredDeadLetter) => filter(await toDeadLetter(this.#queue, stored))
    return (await scanOfAll(this.#queue, { verb, isChosen, fillsFreeRoom: false })).run()
  }
}
