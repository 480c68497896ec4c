/**
 * Lists the messages and dead letters of a queue, page by page. A page is limited by a count and by `PAGE_BYTES`, and its
 * cursor is the position of its last message. `StoreDriver` calls the listings. Backends that have queries of their own
 * reuse the paging helpers, such as `startOf` and `cutPage`.
 */

import type {
  DeadPage,
  FoundHeads,
  HeadSearch,
  Page,
  Paged,
  StoredDeadLetter,
  StoredMessage,
} from '../../contract/driver/driver.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { cursorNumberOf } from './history.ts'
import { type Message, NO_BYTES, PAGE_BYTES, sizeOfLog } from './message.ts'
import { storedDeadLetter, storedMessage } from './message-views.ts'
import { type Listed, positionIn } from './order.ts'
import type { QueueStore } from './queue-store.ts'

/**
 * How many dead letters one page scans when the listing is filtered by key, unless the page's `limit` is larger. On
 * etcd, the scan also reads their payloads.
 */
const LETTERS_SEARCHED = 100

export function listMessages(queue: QueueStore, state: StoredMessage['state'], page: Page): Paged<StoredMessage> {
  if (!page.withoutPayloads) return pageOf(queue, state, page, storedMessage)
  return cutPage(state, messagesOf(queue, state, page, 0), page.limit, (message) => storedMessage(message, NO_BYTES))
}

export function findHeads(queue: QueueStore, state: StoredMessage['state'], search: HeadSearch): FoundHeads {
  const { limit, without } = search
  const isLive = (message: Message | undefined): boolean => message !== undefined && !message.ending
  const messages = messagesOf(queue, state, search, 0)
  const heads = messages.slice(0, limit).filter(({ id, key }) => id === key && !isLive(queue.read(without + id)))
  const last = messages.length > limit && messages[limit - 1]
  return { items: heads.map(({ id }) => id), ...(last && { next: positionIn(state, last).join(':'), lastId: last.id }) }
}

export function listDeadLetters(queue: QueueStore, page: Page): Paged<StoredDeadLetter> {
  if (!page.withoutPayloads) return pageOf(queue, 'dead', page, storedDeadLetter)
  return cutPage('dead', messagesOf(queue, 'dead', page, 0), page.limit, (letter) => storedDeadLetter(letter, NO_BYTES))
}

export function newestDeadLetters(queue: QueueStore, page: DeadPage): Paged<StoredDeadLetter> {
  const { key, limit } = page
  const count = key === undefined ? limit : Math.max(limit, LETTERS_SEARCHED)
  const letters = queue.lastDead(count + 1, cursorNumberOf(page))
  const last = letters.length > count && letters[count - 1]
  const own = letters.slice(0, count).filter((letter) => key === undefined || letter.key === key)
  return { ...(last && { next: positionIn('dead', last).join(':') }), ...pageOfDeadLetters(queue, own, page) }
}

/** Builds one page from the given dead letters. Payloads are read only for the dead letters that fit into the page. */
export function pageOfDeadLetters(
  queue: QueueStore,
  letters: readonly Message[],
  { limit, withoutPayloads }: Page,
): Paged<StoredDeadLetter> {
  return cutPage('dead', letters, limit, (letter) =>
    storedDeadLetter(letter, withoutPayloads ? NO_BYTES : queue.payloadOf(letter)),
  )
}

/** Reads the messages of a page, plus one extra message that shows whether another page follows. */
function messagesOf(queue: QueueStore, state: Listed, page: Page, maxBytes: number): readonly Message[] {
  const { limit, dueBefore } = page
  const messages = queue.list(state, limit + 1, startOf(state, page), maxBytes)
  return state === 'delayed' && dueBefore !== undefined ? messages.filter(({ dueAt }) => dueAt < dueBefore) : messages
}

/** Returns the sort position after which a page starts, or `undefined` to start at the beginning. */
export function startOf(state: Listed, { after, dueFrom }: Page): number[] | undefined {
  if (after !== undefined) return positionOf(after)
  return state === 'delayed' && dueFrom !== undefined ? [dueFrom, 0] : undefined
}

function pageOf<T>(queue: QueueStore, state: Listed, page: Page, show: (message: Message) => T): Paged<T> {
  return cutPage(state, messagesOf(queue, state, page, PAGE_BYTES + 1), page.limit, show)
}

/**
 * Builds a page from the messages that fit within `limit` and `PAGE_BYTES`. If messages are left over, the page gets a
 * `next` cursor.
 */
export function cutPage<T>(
  state: Listed,
  messages: readonly Message[],
  limit: number,
  show: (message: Message) => T,
  positionOf = (message: Message) => positionIn(state, message),
): Paged<T> {
  const items = firstPage(messages, limit)
  const last = items.length < messages.length && items.at(-1)
  return { items: items.map((item) => show(item)), ...(last && { next: positionOf(last).join(':') }) }
}

function firstPage(messages: readonly Message[], limit: number): readonly Message[] {
  let bytes = 0
  const tooMuch = messages.findIndex((message, index) => {
    bytes += message.size + sizeOfLog(message.log?.lines) + (message.cursor?.json.length ?? 0)
    return index === limit || (index > 0 && bytes > PAGE_BYTES)
  })
  return tooMuch === -1 ? messages : messages.slice(0, tooMuch)
}

function positionOf(cursor: string): number[] {
  const position = cursor.split(':').map(Number)
  if (position.every(Number.isFinite)) return position
  throw new InvalidOptionError('after', cursor, 'the cursor of a page of this listing')
}
