/**
 * Reads one page of a state and its total, for a web server that remembers nothing between two requests.
 */

import type { MessagePage, PageOptions, PageState } from '../contract/api/message-page.ts'
import type { DeadLetter, QueuedMessage } from '../contract/api/queue.ts'
import type { Page, Paged } from '../contract/driver/driver.ts'
import { InvalidOptionError } from '../contract/errors/errors.ts'
import { requireFeature } from '../contract/settings/settings-checks.ts'
import { checkOptions, integer, name, oneOf, type Rules } from '../contract/validation/check-options.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { toFinishedMessage } from './history.ts'
import { pageOfKey } from './key-listing.ts'
import { toDeadLetter, toQueuedMessage } from './listing.ts'
import { PAGE_SIZE } from './paging.ts'

const RULES: Rules<PageOptions> = {
  state: oneOf('ready', 'delayed', 'claimed', 'dead', 'finished'),
  key: name,
  limit: integer(1, PAGE_SIZE),
  // `decodeCursor` checks this option.
  after: () => {},
}

export async function peekPage<T>(queue: OpenQueue<T>, options: PageOptions): Promise<MessagePage<T>> {
  const checked = checkOptions(options, 'peekPage', RULES, { required: ['state'] })
  const { state, key, limit = PAGE_SIZE, after = null } = checked
  if ('key' in checked) name(key, 'peekPage.key')
  const list = key === undefined ? `${state} ${queue.name}` : JSON.stringify([state, queue.name, key])
  const page = { limit, ...(after !== null && { after: decodeCursor(list, after) }) }
  const { items, total, next } = await (key === undefined
    ? readPage(queue, state, page)
    : readOfKey(queue, key, state, page))
  return { items, total, ...(next !== undefined && { next: encodeCursor(list, next) }) }
}

async function readPage<T>(queue: OpenQueue<T>, state: PageState, page: Page): Promise<MessagePage<T>> {
  if (state === 'finished') {
    requireFeature(queue.backend, 'history')
    const found = await queue.call((driver) => driver.finished(page))
    return { ...found, items: await Promise.all(found.items.map((stored) => toFinishedMessage(queue, stored))) }
  }
  const [found, stats] = await Promise.all([
    state === 'dead' ? readDead(queue, page) : readQueued(queue, state, page),
    queue.call((driver) => driver.stats()),
  ])
  return { ...found, items: [...found.items], total: stats[state] }
}

async function readOfKey<T>(queue: OpenQueue<T>, key: string, state: PageState, page: Page): Promise<MessagePage<T>> {
  if (state === 'dead' || state === 'finished')
    throw new InvalidOptionError('peekPage.key', key, `left out beside the state '${state}'`)
  const { total = 0, ...found } = await pageOfKey(queue, key, state, { ...page, withTotal: true })
  return { ...found, total, items: await Promise.all(found.items.map((stored) => toQueuedMessage(queue, stored))) }
}

async function readDead<T>(queue: OpenQueue<T>, page: Page): Promise<Paged<DeadLetter<T>>> {
  const found = await queue.call((driver) => driver.newestDeadLetters(page))
  return { ...found, items: await Promise.all(found.items.map((stored) => toDeadLetter(queue, stored))) }
}

async function readQueued<T>(
  queue: OpenQueue<T>,
  state: QueuedMessage<T>['state'],
  page: Page,
): Promise<Paged<QueuedMessage<T>>> {
  const found = await queue.call((driver) => driver.list(state, page))
  return { ...found, items: await Promise.all(found.items.map((stored) => toQueuedMessage(queue, stored))) }
}

/** Wraps a driver's position for a URL. The cursor names its list, because another list would misread the position. */
function encodeCursor(list: string, position: string): string {
  return Buffer.from(JSON.stringify({ list, position })).toString('base64url')
}

function decodeCursor(list: string, cursor: string): string {
  try {
    const position = String(JSON.parse(Buffer.from(cursor, 'base64url').toString()).position)
    if (encodeCursor(list, position) === cursor) return position
  } catch {
    // The error below says more than that of the parser.
  }
  throw new InvalidOptionError('peekPage.after', cursor, 'the `next` of a page of this queue, state and key')
}
