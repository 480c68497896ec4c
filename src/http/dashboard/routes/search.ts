/**
 * Searches the messages of a queue, one bounded step with each request. The cursor holds all state of a search.
 */
import { type ErrorFilter, fitsError } from '../../../diagnosis/matching.js'
import { mentions } from '../../../queue/mentions.js'
import type { Message, MessageState, SearchResult } from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { keyOf, MAX_ROWS, type PageQuery, STATES, shareScan, statsOf } from './messages.js'
import type { Scan, Stored } from './scan.js'
import { lastErrorOf, showListed, type View } from './show.js'

interface Position {
  /** The states that are left to read. `after` and `searchedInState` belong to the first. */
  readonly states: readonly MessageState[]
  readonly after?: string
  readonly searchedInState: number
  readonly searched: number
}

export async function search(context: RouteContext, query: ErrorFilter & PageQuery): Promise<SearchResult> {
  const { state, text, error, after } = query
  const key = keyOf(query)
  const listing = [context.name, 'search', state, key, text, error]
  const given = after === undefined ? undefined : decodeCursor<Position>(listing, after)
  return shareScan(context, [listing, after], async (scan, view) => {
    const counts = await countsOf(scan)
    // The smallest state comes first. Otherwise a long backlog would use up the scan before the few dead letters.
    const states = state ? [state] : STATES.toSorted((one, other) => counts[one] - counts[other])
    const step = new SearchStep(scan, view, query, given ?? { states, searched: 0, searchedInState: 0 })
    await step.run()
    const { messages, position } = step
    const isDone = position.states.length === 0
    const searched = position.searched + (given ? 0 : await step.addNewestDeadLetters(counts.dead))
    const all = states.reduce((sum, each) => sum + counts[each], 0)
    // No store counts the messages of one key.
    const total = isDone && key !== undefined ? searched : Math.max(all, searched)
    return { messages, searched, total, ...(!isDone && { next: encodeCursor(listing, position) }) }
  })
}

class SearchStep {
  readonly messages: Message[] = []

  constructor(
    readonly scan: Scan,
    readonly view: View,
    readonly query: ErrorFilter & PageQuery,
    public position: Position,
  ) {}

  async run(): Promise<void> {
    do await this.#takePage()
    while (this.position.states.length > 0 && this.#room > 0 && !this.scan.isSpent)
  }

  /** Searches the newest of `count` dead letters, unless the step has reached them. Fulfils with their number. */
  async addNewestDeadLetters(count: number): Promise<number> {
    const { states, searchedInState } = this.position
    if (!states.includes('dead')) return 0
    const unread = states[0] === 'dead' ? count - searchedInState : count
    const newest = await this.scan.newestDeadLetters(Math.min(unread, this.#room))
    this.#add(newest.filter((stored) => this.#fits(stored)))
    return newest.length
  }

  /** Searches one page. A driver has cursors only between pages, so this reads a page that is too full again. */
  async #takePage(limit?: number): Promise<void> {
    const { states, after, searchedInState } = this.position
    const { items, next } = await this.scan.read(states[0] as MessageState, { after, key: this.query.key, limit })
    const found = items.filter((stored) => this.#fits(stored))
    const excess = found[this.#room]
    if (excess) return this.#takePage(items.indexOf(excess))
    this.#add(found)
    const searched = this.position.searched + items.length
    this.position =
      next === undefined
        ? { states: states.slice(1), searchedInState: 0, searched }
        : { states, after: next, searchedInState: searchedInState + items.length, searched }
  }

  #fits(stored: Stored): boolean {
    const { text, error } = this.query
    return fitsError(lastErrorOf(stored), { error }) && (!text || mentions(stored, text, this.view.hidePayloads))
  }

  #add(found: readonly Stored[]): void {
    this.messages.push(...found.map((stored) => showListed(stored, this.view)))
  }

  get #room(): number {
    return MAX_ROWS - this.messages.length
  }
}

async function countsOf(scan: Scan): Promise<Readonly<Record<MessageState, number>>> {
  const [stats, { total }] = await Promise.all([
    statsOf(scan),
    scan.open.request((driver) => driver.finished({ limit: 1 })),
  ])
  return { ...stats, finished: total }
}
