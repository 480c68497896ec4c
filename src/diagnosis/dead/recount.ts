/**
 * Counts the letters of one holder, and keeps that count true at the cost of a few short pages.
 *
 * Messages leave a list at its front, and arrive at the end of their priority. So a recount reads only the pages there, and keeps the
 * others. Each such read ends at the first message of a kept page. If the lengths then add up, no message has left a kept page.
 */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { QueueStats } from '../../contract/driver/driver.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import { LETTER_STATES, type LetterState, readHeaders } from './routed.ts'
import { type Counted, LetterTally } from './seen.ts'

/** The first and the last page are so short, because each recount reads them. */
const SHORT_PAGE = 10
const MAX_PAGE = 500

interface CountedPage {
  readonly after: string | undefined
  readonly firstId: string
  readonly length: number
  /** `NaN` if its messages have several. */
  readonly priority: number
  readonly counted: Counted
}

export class Recount {
  readonly tally = new LetterTally()
  readonly #lists = LETTER_STATES.map((state) => new CountedList(state, this.tally))

  /** Resolves to false if the count is wrong, because the holder has changed in another place. After a rejection it is wrong too. */
  async update(driver: WholeDriver, stats: QueueStats, signal: AbortSignal): Promise<boolean> {
    let later: QueueStats | undefined
    for (const list of this.#lists) {
      const { state } = list
      const hasKeptPages = await list.update(driver, stats[state], signal)
      if (!hasKeptPages || list.length === stats[state]) continue
      // A change during the read explains a difference, and also causes the next recount. An arrival may drop a message.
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
  /** The messages of all pages in the tally. */
  length = 0
  #pages: CountedPage[] = []

  constructor(state: LetterState, tally: LetterTally) {
    this.state = state
    this.tally = tally
  }

  /** Resolves to whether it has kept a page unread. */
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
    // The first message of each is gone, so a read has counted its others.
    for (const page of unmet) this.#remove(page)
    return unmet.size < keptCount
  }

  /** Only ready and dead messages arrive in known places. */
  #mayKeep(at: number): boolean {
    const [page, next] = [this.#pages[at], this.#pages[at + 1]]
    if (at === 0 || !next) return false
    return this.state === 'dead' || (this.state === 'ready' && page?.priority === next.priority)
  }

  /** Counts the messages behind a cursor. Resolves to the id at which it has ended, unless that was the end of the list. */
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
      // Memory and SQLite answer without a tick of the event loop, and requests need one.
      if (limit > SHORT_PAGE) await yieldToEventLoop()
    }
  }

  #remove({ counted, length }: CountedPage): void {
    this.tally.remove(counted)
    this.length -= length
  }
}
