import type { StoredDeadLetter } from '../contract/driver.js'
import { LimitError } from '../contract/errors.js'
import { callable, name } from '../contract/options.js'
import type { DeadLetter, DeadLetterFilter } from '../contract/queue.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { tryDecode } from './listing.js'
import { pages } from './paging.js'

/** @internal */
export type DeadLetterVerb = 'requeueDead' | 'purgeDead'

/**
 * The messages that could not be handled, oldest first. Each `for await` reads them anew, page by page.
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
    for await (const page of this.#pages()) for (const stored of page) yield await this.#letter(stored)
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
   * that has no room; the earlier ones stay ready. With `whenFull: 'dropOldest'`, a page may push out earlier ones.
   */
  requeueAll(filter?: DeadLetterFilter<T>): Promise<number> {
    return this.#applyToAll('requeueDead', filter)
  }

  /** Deletes the present dead letters for which `filter` returns true. Default: all. Fulfils with their number. */
  purgeAll(filter?: DeadLetterFilter<T>): Promise<number> {
    return this.#applyToAll('purgeDead', filter)
  }

  /**
   * Works page by page. The cursor stands behind the page, so removing letters from the page does not move the next one. New
   * dead letters come last. To leave them alone, this reads only as many letters as there were at the start.
   */
  async #applyToAll(verb: DeadLetterVerb, filter: DeadLetterFilter<T> = () => true): Promise<number> {
    callable(filter, 'filter')
    const { dead } = await this.#queue.call((driver) => driver.stats())
    let count = 0
    for await (const page of this.#pages(dead)) {
      const ids: string[] = []
      for (const stored of page) if (await filter(await this.#letter(stored))) ids.push(stored.id)
      if (ids.length > 0) count += await changeLetters(this.#queue, verb, ids)
    }
    return count
  }

  #pages(limit?: number) {
    return pages((page) => this.#queue.call((driver) => driver.deadLetters(page)), limit)
  }

  async #letter(stored: StoredDeadLetter): Promise<DeadLetter<T>> {
    const { key, headers = {}, ...rest } = stored
    return { ...rest, payload: await tryDecode(this.#queue, stored.bytes), key, headers }
  }
}

/**
 * Requeues or purges dead letters. Fulfils with how many of the ids were dead letters.
 *
 * @internal
 */
export async function changeLetters<T>(
  queue: OpenQueue<T>,
  verb: DeadLetterVerb,
  ids: readonly string[],
): Promise<number> {
  try {
    const changed = await queue.calls.change((driver, token) => driver[verb](ids, token))
    return changed.filter(Boolean).length
  } catch (error) {
    if (!(error instanceof LimitError) || ids.length === 1) throw error
    // The store cannot change so many large letters in one step, and has changed none.
    const half = Math.ceil(ids.length / 2)
    return (await changeLetters(queue, verb, ids.slice(0, half))) + (await changeLetters(queue, verb, ids.slice(half)))
  }
}
