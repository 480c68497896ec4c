/**
 * Bulk operations on all messages that have one key: purging them, and making ready those that were delayed because a
 * service was down. `StoreDriver` calls these functions once per page.
 *
 * They scan the whole queue page by page, because not every store can look up delayed, claimed or dead messages by key.
 * Such an index would slow down every message for the sake of a rare request.
 */
import type { ChangedPage, Page, PurgePage } from '../../contract/driver/driver.ts'
import { promoteFollowUp } from './follow-ups.ts'
import { startOf } from './listings.ts'
import { type Message, NEVER } from './message.ts'
import { type Listed, positionIn } from './order.ts'
import { isDelayedByOutage } from './outages.ts'
import type { QueueStore } from './queue-store.ts'
import { endDelay } from './retrying.ts'

export function purgeKey(queue: QueueStore, key: string, state: Listed, page: PurgePage): ChangedPage {
  const { enqueuedUntil = NEVER } = page
  return changePage(queue, state, page, (message) => {
    if (message.key !== key || message.enqueuedAt > enqueuedUntil) return false
    queue.drop(message, 'purged')
    if (state === 'claimed') promoteFollowUp(queue, message.id)
    return true
  })
}

export function endOutageWaits(queue: QueueStore, key: string, page: Page): ChangedPage {
  if (!queue.keyQueues?.read(key)?.waiting) return { count: 0 }
  return changePage(queue, 'delayed', page, (message) => {
    if (message.key !== key || !isDelayedByOutage(message)) return false
    endDelay(queue, message)
    return true
  })
}

/**
 * Calls `change` on each message of one page, and counts the calls that return `true`. Stops early if the operation
 * reaches the store's size limit.
 */
function changePage(queue: QueueStore, state: Listed, page: Page, change: (message: Message) => boolean): ChangedPage {
  let count = 0
  for (const [index, message] of queue.list(state, page.limit, startOf(state, page), 0).entries()) {
    const position = positionIn(state, message)
    if (change(message)) count += 1
    if (queue.isFull || index + 1 === page.limit) return { count, next: position.join(':') }
  }
  return { count }
}
