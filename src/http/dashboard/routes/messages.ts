/**
 * Shows the messages of a queue: a page of them, those that a search finds, the dead ones by their error, and one by its id.
 */
import type { QueueStats } from '../../../contract/driver.js'
import { adviseOnMessage } from '../../../diagnosis/advice.js'
import { groupOf } from '../../../diagnosis/errors.js'
import type { OpenQueue } from '../../../engine/store/open-queue.js'
import { insideOf } from '../../queues.js'
import type {
  DeadGroup,
  DeadGroups,
  Message,
  MessageDetail,
  MessagePage,
  MessageState,
  SearchResult,
} from '../answers.js'
import type { RouteContext } from '../route.js'
import { decodeCursor, encodeCursor } from './cursor.js'
import { type ErrorFilter, fitsError, mentions } from './matching.js'
import { Scan } from './scan.js'
import { readsOf } from './shared-reads.js'
import { lastErrorOf, showListed, showWhole, type View } from './show.js'

export const STATES = ['ready', 'delayed', 'claimed', 'dead'] as const satisfies MessageState[]
export const DEFAULT_ROWS = 50
export const MAX_ROWS = 100

interface PageQuery {
  readonly state?: MessageState
  readonly after?: string
  readonly limit?: number
}

export function listMessages(context: RouteContext, query: PageQuery): Promise<MessagePage> {
  const { state = 'ready', after, limit = DEFAULT_ROWS } = query
  const listing = [context.name, state]
  let next = after === undefined ? undefined : decodeCursor<string>(listing, after)
  return shareScan(context, ['messages', state, after, limit], async (scan, view) => {
    const messages: Message[] = []
    do {
      const page = await scan.read(state, { after: next, limit: limit - messages.length })
      messages.push(...page.items.map((stored) => showListed(stored, view)))
      next = page.next
    } while (next !== undefined && messages.length < limit && !scan.isSpent)
    return { messages, ...(next !== undefined && { next: encodeCursor(listing, next) }) }
  })
}

/** Reads the smallest state first. Otherwise a long backlog would use up the scan before the few dead letters. */
export function search(context: RouteContext, query: ErrorFilter & { state?: MessageState }): Promise<SearchResult> {
  const { state, text } = query
  // An empty field of a form filters nothing.
  const error = query.error || undefined
  return shareScan(context, ['search', state, text, error], async (scan, view) => {
    const stats = await statsOf(scan)
    const states = state ? [state] : STATES.toSorted((one, other) => stats[one] - stats[other])
    const total = states.reduce((sum, each) => sum + stats[each], 0)
    const messages: Message[] = []
    let searched = 0
    for await (const stored of messagesIn(scan, states, stats)) {
      searched += 1
      const fits = fitsError(lastErrorOf(stored), { error }) && (!text || mentions(stored, text, view.hidePayloads))
      if (fits && messages.push(showListed(stored, view)) === MAX_ROWS) break
    }
    return { messages, searched, total: Math.max(total, searched) }
  })
}

async function* messagesIn(scan: Scan, states: readonly MessageState[], stats: QueueStats) {
  for (const state of states) yield* scan.messagesIn(state, stats[state])
}

export function groupDeadLetters(context: RouteContext, { text }: ErrorFilter): Promise<DeadGroups> {
  return shareScan(context, ['dead-groups', text], async (scan, view) => {
    const { dead } = await statsOf(scan)
    const groups = new Map<string, DeadGroup>()
    let searched = 0
    for await (const stored of scan.messagesIn('dead', dead)) {
      searched += 1
      if (!('deadAt' in stored) || !fitsError(stored.reason, { text })) continue
      const [error, { deadAt }] = [groupOf(stored.reason), stored]
      const { count = 0, firstDeadAt = deadAt, lastDeadAt = deadAt } = groups.get(error) ?? {}
      const times = { firstDeadAt: Math.min(firstDeadAt, deadAt), lastDeadAt: Math.max(lastDeadAt, deadAt) }
      groups.set(error, { error, count: count + 1, ...times, newest: showListed(stored, view) })
    }
    const sorted = [...groups.values()].sort(
      (one, other) => other.count - one.count || other.lastDeadAt - one.lastDeadAt,
    )
    const ungrouped = sorted.slice(MAX_ROWS).reduce((sum, { count }) => sum + count, 0)
    const total = Math.max(dead, searched)
    return { groups: sorted.slice(0, MAX_ROWS), ...(ungrouped > 0 && { ungrouped }), searched, total }
  })
}

export async function describeMessage(context: RouteContext, { id }: { id: string }): Promise<MessageDetail> {
  const { backend, name, hidePayloads } = context
  const view = viewOf(insideOf(await context.queue()), context)
  const { explanation, advice, message } = await adviseOnMessage(backend, name, id, { hidesPayloads: hidePayloads })
  const { progress: _, ...shown } = { progress: undefined, ...explanation }
  return {
    explanation: shown,
    advice,
    ...(message && { message: showWhole(message, view) }),
  }
}

async function shareScan<R>(context: RouteContext, key: unknown, read: (scan: Scan, view: View) => Promise<R>) {
  const open = insideOf(await context.queue())
  const view = viewOf(open, context)
  return readsOf(context).share(context, key, (signal) => read(new Scan(open, signal, view.hidePayloads), view))
}

function viewOf({ codec }: OpenQueue<unknown>, { hidePayloads }: RouteContext): View {
  return { isJson: codec?.name === 'json', hidePayloads }
}

function statsOf({ open }: Scan): Promise<QueueStats> {
  return open.request((driver) => driver.stats())
}
