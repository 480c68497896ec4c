/**
 * The routes that list the messages of a queue, count those of a key, show one message, and rerun a finished one. It
 * also has the scan helpers that other routes use.
 */

import type { Enqueued } from '../../../contract/api/queue.ts'
import type { QueueStats } from '../../../contract/driver/driver.ts'
import { describeValue } from '../../../contract/errors/errors.ts'
import { adviseOnMessage } from '../../../diagnosis/advice.ts'
import { isMovedInStore } from '../../../diagnosis/dead/routed.ts'
import { exists } from '../../../diagnosis/open.ts'
import type { OpenQueue } from '../../../engine/store/open-queue.ts'
import { rerun } from '../../../queue/history.ts'
import { Scan } from '../../../steering/scan.ts'
import { Refusal } from '../../errors.ts'
import { insideOf } from '../../queues.ts'
import type { Kept, KeyCount, Message, MessageDetail, MessagePage, MessageState } from '../answers.ts'
import type { RouteContext } from '../route.ts'
import { decodeCursor, encodeCursor } from './cursor.ts'
import { noteCounts, readsOf } from './shared-reads.ts'
import { showListed, showWhole, type View } from './show.ts'

export const STATES = ['ready', 'delayed', 'claimed', 'dead', 'finished'] as const satisfies MessageState[]
export const DEFAULT_ROWS = 50
export const MAX_ROWS = 100
/** Grouping options without a limit on groups. The scan's own budget already bounds their number. */
export const ALL_GROUPS = { maxGroups: Number.POSITIVE_INFINITY }

interface Listing {
  readonly state?: MessageState
  readonly key?: string
}

/** Identifies a message by its id. `number` selects one of several history entries with that id. */
interface MessageQuery {
  readonly id: string
  readonly number?: number
}

export interface PageQuery extends Listing {
  readonly after?: string
  readonly limit?: number
}

export async function listMessages(context: RouteContext, query: PageQuery): Promise<MessagePage> {
  const { state = 'ready', after, limit = DEFAULT_ROWS } = query
  const key = keyOf(query)
  const listing = [context.name, state, ...(key === undefined ? [] : [key])]
  let next = after === undefined ? undefined : decodeCursor<string>(listing, after)
  return shareScan(context, ['messages', state, key, after, limit], async (scan, view) => {
    const messages: Message[] = []
    do {
      const page = await scan.read(state, { after: next, key, limit: limit - messages.length })
      messages.push(...page.items.map((stored) => showListed(stored, view)))
      next = page.next
    } while (next !== undefined && messages.length < limit && !scan.isSpent)
    return { messages, ...(next !== undefined && { next: encodeCursor(listing, next) }) }
  })
}

/**
 * Counts the messages of one key in one state, by reading them, because no store has that count. Only the history has
 * an index of keys, so for any other state it reads the messages of all keys.
 */
export function countKey(context: RouteContext, { key, state = 'ready', after }: PageQuery): Promise<KeyCount> {
  const listing = [context.name, 'count-key', state, key]
  let next = after === undefined ? undefined : decodeCursor<string>(listing, after)
  return shareScan(context, [listing, after], async (scan) => {
    let [count, lastEnqueuedAt] = [0, 0]
    do {
      const page = await scan.read(state, { after: next, key, withoutPayloads: true })
      const found = page.items.filter((message) => message.key === key)
      count += found.length
      lastEnqueuedAt = Math.max(lastEnqueuedAt, ...found.map(({ enqueuedAt }) => enqueuedAt))
      next = page.next
    } while (next !== undefined && !scan.isSpent)
    return {
      count,
      ...(count > 0 && { lastEnqueuedAt }),
      ...(next !== undefined && { next: encodeCursor(listing, next) }),
    }
  })
}

export function keyOf({ state, key }: Listing): string | undefined {
  if (key === undefined || state === 'finished') return key
  throw new Refusal('INVALID_OPTION', 'key needs state=finished, because only the history has an index of keys')
}

export async function describeMessage(context: RouteContext, { id, number }: MessageQuery): Promise<MessageDetail> {
  const { backend, name, hidePayloads } = context
  const view = viewOf(insideOf(await context.queue()), context)
  const {
    explanation,
    advice,
    finished,
    isRemovedLetter,
    message = finished,
  } = await adviseOnMessage(backend, name, id, { hidesPayloads: hidePayloads, showsKey: true, number })
  const { progress: _, cursor: __, ...shown } = { progress: undefined, cursor: undefined, ...explanation }
  const whole = message && showWhole(message, view)
  const home = whole?.origin?.part === undefined ? whole?.origin?.queue : undefined
  const isHomeGone = home !== undefined && !(await exists(backend, home).catch(() => true))
  const isMoved = explanation.state === 'dead-elsewhere' && (await isMovedInStore(backend, name, id))
  return {
    explanation: shown,
    advice,
    ...(whole && { message: whole }),
    ...(isMoved && explanation.movedTo !== undefined && { holder: explanation.movedTo }),
    ...(isHomeGone && { isHomeGone }),
    ...(isRemovedLetter && { isRemovedLetter }),
    takesJson: home === undefined || isHomeGone ? view.isJson : await takesJson(context, home),
  }
}

/** Whether a queue uses the JSON codec. The name comes from a message header, so the queue may not exist. */
function takesJson(context: RouteContext, queue: string): Promise<boolean> {
  return context.queue(queue).then(
    (home) => insideOf(home).codec?.name === 'json',
    () => false,
  )
}

export async function rerunMessage(
  context: RouteContext,
  { id, number, once }: MessageQuery & { once?: boolean },
): Promise<Enqueued> {
  const copy = await rerun(insideOf(await context.queue()), id, number, once ? 'once' : undefined)
  if (!copy) throw new Refusal('NOT_FOUND', `the history has no message ${describeValue(id)}`)
  return copy
}

/**
 * Runs a bounded scan of the queue, and shares its result among requests with the same `key`. `countsOf` names the
 * counters whose change makes a cached result stale. By default, those are `enqueuedTotal` and the counts of all
 * states.
 */
export async function shareScan<R extends object>(
  context: RouteContext,
  key: unknown,
  read: (scan: Scan, view: View) => Promise<R>,
  countsOf?: (answer: R) => readonly (keyof QueueStats)[] | undefined,
): Promise<R & Kept> {
  const open = insideOf(await context.queue())
  const view = viewOf(open, context)
  return readsOf(context).follow(context, key, async (signal) => {
    const haveChanged = await noteCounts(context, open.name)
    const answer = await read(new Scan(open, signal, view.hidePayloads), view)
    return { answer, hasChanged: () => haveChanged(countsOf?.(answer)) }
  })
}

function viewOf({ name, codec }: OpenQueue<unknown>, { hidePayloads }: RouteContext): View {
  return { queue: name, isJson: codec?.name === 'json', hidePayloads }
}

export async function scanOf(context: RouteContext): Promise<Scan> {
  return new Scan(insideOf(await context.queue()), context.signal, context.hidePayloads)
}
