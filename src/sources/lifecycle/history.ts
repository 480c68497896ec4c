/**
 * Implements the `history` setting, which keeps a copy of each finished message. `QueueStore.end` adds the copies,
 * `upkeep.ts` trims them, and `StoreDriver.finished` lists them.
 *
 * The history is stored separately from the messages and their outcomes (the small records of how they ended). So it is
 * not used to detect duplicate ids, the same id can appear in it many times, and workers of older releases can ignore
 * it.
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

/** The storage for the history of one queue: copies of its finished messages, each with a sequence number. */
export interface HistoryStore {
  /** The sequence number of the newest message in the history, or 0 if the history is empty. */
  readonly lastNumber: number
  readonly oldest: Stamp | undefined
  /** Appends a finished message to the history, and gives it the next sequence number. */
  add(message: Omit<StoredFinished, 'number'>): void
  /**
   * Iterates over the messages that match the filter, newest first. `from` is the number of the message to start at.
   * The caller reads at most `filter.limit + 1` messages.
   */
  list(filter: HistoryFilter, from?: number): Iterable<StoredFinished>
  deleteOldest(): void
  /**
   * Deletes old messages until the history fits into `maxBytes`, but always keeps the newest message. One call measures
   * or deletes about `limit` messages at most. Returns whether more work is left.
   */
  trimToBytes(maxBytes: number, limit: number): boolean
}

export type Stamp = Pick<StoredFinished, 'number' | 'endedAt'>
export type HistoryFilter = Pick<HistoryPage, 'id' | 'key' | 'limit'>

/** The part of a `QueueStore` that the history functions need. */
interface Queue {
  readonly now: number
  readonly settings: SharedSettings
  readonly history: HistoryStore | undefined
  payloadOf(message: Message): Uint8Array
}

/**
 * Adds a finished message to the history. Call it before the message's payload and claim are cleared. Requests and the
 * messages of ephemeral queues are not recorded.
 */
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
  // A trim with a limit of 3 can measure the new entry and delete two old entries. So the history shrinks faster than
  // it grows.
  trimHistory(queue, 3)
}

/**
 * Deletes the entries that exceed the limits of the `history` setting: up to `limit` for their age or number, and then
 * up to `limit` more for `maxBytes`. Returns whether more work is left.
 */
export function trimHistory(queue: Queue, limit: number): boolean {
  // `undefined` means that the queue never had a history, so skip the read. A history that was turned off may still
  // have entries to delete.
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

/** Parses the page cursor into the number of the entry to start at. Returns `undefined` for the first page. */
export function cursorNumberOf({ after }: HistoryPage): number | undefined {
  if (after === undefined) return undefined
  if (/^\d{1,16}$/.test(after)) return Number(after)
  throw new InvalidOptionError('after', after, 'the cursor of a page of this listing')
}

/**
 * Whether a history entry matches the filter. The store has already filtered, but an old page cursor can point to an
 * entry with another id or key, because entry numbers restart when the history becomes empty.
 */
function fits(message: StoredFinished, { id, key = message.key }: HistoryFilter): boolean {
  return id === undefined ? message.key === key : message.id === id
}

function isKept({ settings, now }: Queue, { lastNumber }: HistoryStore, { number, endedAt }: Stamp): boolean {
  const limits = settings.history
  return !!limits && number > lastNumber - limits.maxMessages && endedAt > now - limits.keepMs
}
