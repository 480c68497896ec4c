/**
 * Keeps a copy of each finished message, within the limits of the setting `history`.
 *
 * The history stands apart from the messages and their outcomes. So it decides on no duplicate, an id can be in it many times, and
 * a worker of an earlier release can ignore it.
 */

import {
  ERRORS_KEPT,
  type HistoryPage,
  type PagedHistory,
  type SharedSettings,
  type StoredFinished,
} from '../../contract/driver/driver.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { isRequest } from '../../contract/reserved/names.ts'
import { sizeOf } from '../../contract/settings/ceilings.ts'
import { type Ending, type EndState, type Message, PAGE_BYTES, sizeOfLog, wholeErrors } from './message.ts'

/** The finished messages of one queue. */
export interface HistoryStore {
  /** The number of the newest message, or 0 in an empty history. */
  readonly lastNumber: number
  readonly oldest: Stamp | undefined
  /** Stores a message under the next number. */
  add(message: Omit<StoredFinished, 'number'>): void
  /**
   * The messages that fit the filter, from the newest or from the one with a number. The caller reads at most one
   * message more than `limit`.
   */
  list(filter: HistoryFilter, from?: number): Iterable<StoredFinished>
  deleteOldest(): void
  /** Counts or deletes about `limit` messages at most, to bring the history within `maxBytes`. Returns whether more work is left. */
  trimToBytes(maxBytes: number, limit: number): boolean
}

export type Stamp = Pick<StoredFinished, 'number' | 'endedAt'>
export type HistoryFilter = Pick<HistoryPage, 'id' | 'key' | 'limit'>

/** The part of a `QueueStore` that these rules need. */
interface Queue {
  readonly now: number
  readonly settings: SharedSettings
  readonly history: HistoryStore | undefined
  payloadOf(message: Message): Uint8Array
}

/** Call this before the message loses its payload and its claim. Requests and ephemeral queues leave no record. */
export function keepFinished(queue: Queue, message: Message, state: EndState, { at, reason, result }: Ending): void {
  const { id, priority, key, headers, attempt, errors, enqueuedAt, claim, log } = message
  if (queue.settings.ephemeral || isRequest(id)) return
  queue.history?.add({
    id,
    state,
    bytes: queue.payloadOf(message),
    priority,
    attempts: claim ? attempt : attempt - 1,
    errors: reason === undefined ? errors : [...errors, reason].slice(-ERRORS_KEPT),
    enqueuedAt,
    endedAt: at,
    ...(key !== undefined && { key }),
    ...(headers && { headers }),
    ...(claim && { claimedAt: claim.claimedAt, consumer: claim.consumer }),
    ...(result && { result }),
    ...(log && { log: log.lines }),
  })
  // Enough to count the new message, and to delete more than it has added.
  trimHistory(queue, 3)
}

/** Deletes up to `limit` messages that are past the setting. Returns whether more are left. */
export function trimHistory(queue: Queue, limit: number): boolean {
  // A queue that never had a history reads nothing. One that has turned its history off may have messages left.
  const history = queue.settings.history === undefined ? undefined : queue.history
  for (let left = limit; history?.oldest && !isKept(queue, history, history.oldest); left -= 1) {
    if (left <= 0) return true
    history.deleteOldest()
  }
  const maxBytes = queue.settings.history?.maxBytes
  return maxBytes && history ? history.trimToBytes(maxBytes, limit) : false
}

export function listFinished(queue: Queue, page: HistoryPage): PagedHistory {
  const { history } = queue
  const from = cursorNumberOf(page)
  if (!history?.oldest) return { items: [], total: 0 }
  const total = history.lastNumber - history.oldest.number + 1
  const items: StoredFinished[] = []
  let bytes = 0
  for (const message of history.list(page, from)) {
    if (!isKept(queue, history, message) || !fits(message, page)) break
    bytes += sizeOf(message) + (message.result?.byteLength ?? 0) + sizeOfLog(message.log)
    const isFull = items.length >= page.limit || bytes > PAGE_BYTES
    if (isFull && items.length > 0) return { items, total, next: String(message.number) }
    items.push({ ...message, errors: wholeErrors(message.errors) })
  }
  return { items, total }
}

/** The number in the cursor of a page. `undefined` for the first page. */
export function cursorNumberOf({ after }: HistoryPage): number | undefined {
  if (after === undefined) return undefined
  if (/^\d{1,16}$/.test(after)) return Number(after)
  throw new InvalidOptionError('after', after, 'the cursor of a page of this listing')
}

/** An old cursor may point to a message of another id or key, because an empty history numbers anew. */
function fits(message: StoredFinished, { id, key = message.key }: HistoryFilter): boolean {
  return id === undefined ? message.key === key : message.id === id
}

function isKept({ settings, now }: Queue, { lastNumber }: HistoryStore, { number, endedAt }: Stamp): boolean {
  const limits = settings.history
  return !!limits && number > lastNumber - limits.maxMessages && endedAt > now - limits.keepMs
}
