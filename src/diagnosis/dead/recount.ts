/**
 * Updates the count of the dead letters that `deadLetter({ to })` has moved into one queue, so that `census.ts` does
 * not have to reread the whole queue at each poll.
 *
 * The queue's listing is divided into pages, and each page's count is cached. Messages normally leave at the front of
 * the listing, and arrive behind the other messages of their priority. So only those positions are reread, each up to
 * the first message of a cached page. If the new total matches the queue's own counters, the cached pages are taken to
 * be unchanged.
 */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import { LETTER_STATES, type LetterState, readHeaders } from './routed.ts'
import { type Counted, LetterTally } from './seen.ts'

/** The size of the first and the last page of a list. They are small because every recount reads them. */
const SHORT_PAGE = 10
const MAX_PAGE = 500

interface CountedPage {
  readonly after: string | undefined
  readonly firstId: string
  readonly length: number
  /** The priority of the page's messages, or `NaN` if they have different priorities. */
  readonly priority: number
  readonly counted: Counted
}

export class Recount {
  readonly tally = new LetterTally()
  readonly #lists = LETTER_STATES.map((state) => new CountedList(state, this.tally))

  /**
   * Updates the count. Resolves to `false` if cached pages turned out to be stale. The caller must then start over with
   * a new `Recount`, and also after a rejection.
   */
  async update(driver: WholeDriver, stats: QueueStats, signal: AbortSignal): Promise<boolean> {
    let later: QueueStats | undefined
    for (const list of this.#lists) {
      const { state } = list
      const hasKeptPages = await list.update(driver, stats[state], signal)
      if (!hasKeptPages || list.length === stats[state]) continue
      // The count may differ from the queue's counter because messages arrived or left during the read. Tolerate such a
      // difference, because those changes trigger another count anyway. Each arrival counts twice, because in a full
      // queue it may also drop an old message.
      later ??= await driver.stats()
      const changes = 2 * (later.enqueuedTotal - stats.enqueuedTotal) + Math.abs(later[state] - stats[state])
      if (Math.abs(list.length - stats[state]) > changes) return false
    }
    return this.tally.knowsLatest
  }
}

class CountedList {
  readonly state: LetterState
  readonly tally: LetterTally
  /** The number of messages in all counted pages. */
  length = 0
  #pages: CountedPage[] = []

  constructor(state: LetterState, tally: LetterTally) {
    this.state = state
    this.tally = tally
  }

  /** Recounts this list. Resolves to `true` if it reused at least one cached page without reading it. */
  async update(driver: WholeDriver, expected: number, signal: AbortSignal): Promise<boolean> {
    const old = this.#pages
    const kept = new Map(old.flatMap(({ firstId }, at) => (this.#mayKeep(at) ? [[firstId, at]] : [])))
    const isKept = (at: number): boolean => kept.get(old[at]?.firstId ?? '') === at
    for (const page of old.filter((_, at) => !isKept(at))) this.#remove(page)
    const unmet = new Set(old.filter((_, at) => isKept(at)))
    const keptCount = unmet.size
    this.#pages = []
    for (let at = 0; expected > 0;) {
      const endsAt = (id: string): boolean => (kept.get(id) ?? -1) > at
      const endId = await this.#read(driver, at === 0 ? undefined : old[at]?.after, endsAt, expected, signal)
      if (endId === undefined) break
      for (at = kept.get(endId) as number; isKept(at); at += 1) {
        this.#pages.push(old[at] as CountedPage)
        unmet.delete(old[at] as CountedPage)
      }
    }
    // The read never met the first message of these cached pages, so that message is gone. Their remaining messages
    // have just been counted again, so drop the pages.
    for (const page of unmet) this.#remove(page)
    return unmet.size < keptCount
  }

  /**
   * Whether the cached page at this index can be reused, because no message can arrive inside it. That is only
   * predictable for ready and dead messages.
   */
  #mayKeep(at: number): boolean {
    const [page, next] = [this.#pages[at], this.#pages[at + 1]]
    if (at === 0 || !next) return false
    return this.state === 'dead' || (this.state === 'ready' && page?.priority === next.priority)
  }

  /**
   * Counts messages from the listing position `from` until `endsAt` accepts an id. Resolves to that id, or to
   * `undefined` at the end of the list.
   */
  async #read(
    driver: WholeDriver,
    from: string | undefined,
    endsAt: (id: string) => boolean,
    expected: number,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    for (let after = from, limit = SHORT_PAGE; ;) {
      signal.throwIfAborted()
      const { items, next } = await readHeaders(driver, this.state, { limit, ...(after !== undefined && { after }) })
      const end = items.find(({ id }) => endsAt(id))
      const seen = end ? items.slice(0, items.indexOf(end)) : items
      if (seen[0]) {
        const { id: firstId, priority } = seen[0]
        const isMixed = seen.some((message) => message.priority !== priority)
        const counted = this.tally.add(seen)
        this.#pages.push({ after, firstId, length: seen.length, priority: isMixed ? Number.NaN : priority, counted })
        this.length += seen.length
      }
      if (end || next === undefined) return end?.id
      after = next
      limit = Math.max(SHORT_PAGE, Math.min(MAX_PAGE, 4 * items.length, expected - this.length - SHORT_PAGE))
      // The memory and SQLite drivers never yield to the event loop, so yield here to let HTTP requests run.
      if (limit > SHORT_PAGE) await yieldToEventLoop()
    }
  }

  #remove({ counted, length }: CountedPage): void {
    this.tally.remove(counted)
    this.length -= length
  }
}
