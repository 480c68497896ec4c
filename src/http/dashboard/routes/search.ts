/**
 * The route `search`: searches the messages of a queue, one bounded batch per request. The client continues with a page
 * token (`after`) that holds all the state, so the server keeps none.
 */
import { originOf } from '../../../contract/reserved/origin.ts'
import { LETTER_STATES } from '../../../diagnosis/dead/routed.ts'
import { type ErrorFilter, fitsError } from '../../../diagnosis/matching.ts'
import { mentions } from '../../../queue/mentions.ts'
import type { Scan, Stored } from '../../../steering/scan.ts'
import { type Position, startOf, Walk } from '../../../steering/walk.ts'
import type { Message, MessageState, SearchResult } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { decodeCursor, encodeCursor } from './cursor.ts'
import { keyOf, MAX_ROWS, type PageQuery, STATES, shareScan } from './messages.ts'
import { lastErrorOf, showListed } from './show.ts'

interface SearchQuery extends ErrorFilter, PageQuery {
  readonly origin?: string
  readonly originId?: string
}

export async function search(context: RouteContext, query: SearchQuery): Promise<SearchResult> {
  const { state, text, error, origin, originId, after } = query
  const key = keyOf(query)
  const listing = [
    context.name,
    'search',
    state,
    key,
    text,
    error,
    origin,
    ...(originId === undefined ? [] : [originId]),
  ]
  const given = after === undefined ? undefined : decodeCursor<Position>(listing, after)
  return shareScan(context, [listing, after], async (scan, view) => {
    const counts = await countsOf(scan)
    const all = (origin ?? originId) === undefined ? STATES : LETTER_STATES
    // Search the state with the fewest messages first. Otherwise a long backlog would use up the budget before the few
    // dead letters.
    const states = state ? [state] : all.toSorted((one, other) => counts[one] - counts[other])
    const messages: Message[] = []
    const fits = (stored: Stored) =>
      matchesErrorAndOrigin(stored, query) && (!text || mentions(stored, text, view.hidePayloads))
    const take = (found: readonly Stored[]) => messages.push(...found.map((stored) => showListed(stored, view)))
    const exact = (await scan.find(text)).filter((stored) => states.includes(stored.state) && fits(stored))
    if (!given) take(exact)
    const isOther = (stored: Stored) => fits(stored) && (stored.id !== exact[0]?.id || 'endedAt' in stored)
    const walk = new Walk(
      scan,
      { limit: MAX_ROWS - messages.length, key, fits: isOther, take },
      given ?? startOf(states),
    )
    await walk.run()
    const { isDone, position } = walk
    const unread = given ? 0 : unreadDeadLetters(position, counts.dead)
    const newest = await scan.newestDeadLetters(Math.min(unread, MAX_ROWS - messages.length))
    take(newest.filter(isOther))
    const searched = position.searched + newest.length
    const counted = states.reduce((sum, each) => sum + counts[each], 0)
    // The store has no count per key, so a completed search by key reports what it has read as the total.
    const total = isDone && key !== undefined ? searched : Math.max(counted, searched)
    return { messages, searched, total, ...(!isDone && { next: encodeCursor(listing, position) }) }
  })
}

/**
 * Whether a message has the error of the query. With `origin` or `originId`, the message must also be a dead letter
 * that `deadLetter({ to })` has moved here, with that original queue or that original id.
 */
function matchesErrorAndOrigin(stored: Stored, { error, origin, originId }: SearchQuery): boolean {
  if ((origin ?? originId) === undefined) return fitsError(lastErrorOf(stored), { error })
  const found = originOf(stored.headers)
  if (!found) return false
  return (
    found.queue === (origin ?? found.queue) && found.id === (originId ?? found.id) && fitsError(found.reason, { error })
  )
}

function unreadDeadLetters({ states, searchedInState }: Position, count: number): number {
  if (states[0] === 'dead') return count - searchedInState
  return states.includes('dead') ? count : 0
}

async function countsOf(scan: Scan): Promise<Readonly<Record<MessageState, number>>> {
  const [stats, { total }] = await Promise.all([
    scan.stats(),
    scan.open.request((driver) => driver.finished({ limit: 1 })),
  ])
  return { ...stats, finished: total }
}
