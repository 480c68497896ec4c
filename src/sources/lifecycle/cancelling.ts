/**
 * Cancels a message, for `StoreDriver`. `cancel` handles the plain case. `cancelAsAsked` can also require that the
 * message is still in an expected state, and can end its claim immediately.
 */
import type { Cancel, CancelReply } from '../../contract/driver/driver.ts'
import { isRequest } from '../../contract/reserved/names.ts'
import { followUpOf, promoteFollowUp } from './follow-ups.ts'
import type { QueueStore } from './queue-store.ts'
import { hasChanged, retry } from './retrying.ts'

export function cancelAsAsked(queue: QueueStore, { id, expect, endsClaim }: Cancel): CancelReply | 'changed' {
  promoteFollowUp(queue, id)
  const message = queue.find(id)
  if (message && !message.ending && expect) {
    // A caller that expects "delayed" without a time also accepts a message that has since become ready, because it is
    // still waiting.
    const takesAnyWaiting = expect.state === 'delayed' && expect.at === undefined
    if (message.state === 'ready' ? !takesAnyWaiting : hasChanged(message, expect)) {
      const followUp = takesAnyWaiting && followUpOf(queue, id)
      if (!followUp) return 'changed'
      queue.drop(followUp, 'cancelled')
      return 'cancelled'
    }
  }
  if (endsClaim && message?.state === 'claimed') retry(queue, id)
  return cancel(queue, id)
}

/**
 * Cancels a message, and any newer version of it that is waiting (its follow-up). A ready or delayed message is
 * cancelled immediately. A claimed message is only flagged, and its consumer is notified. If the id belongs to a
 * `request()` that was already answered, the stored reply is deleted.
 */
export function cancel(queue: QueueStore, id: string): CancelReply {
  promoteFollowUp(queue, id)
  const message = queue.find(id)
  if (!message) return 'unknown'

  if (message.ending && isRequest(id)) queue.forget(message)
  if (message.ending) return 'finished'

  const followUp = followUpOf(queue, id)
  if (followUp) queue.drop(followUp, 'cancelled')
  if (message.state === 'claimed') {
    queue.updateClaim(message, { isCancelRequested: true })
    queue.changes.cancelled.push(id)
    return 'cancelling'
  }

  queue.end(message, 'cancelled', 'cancelled')
  return 'cancelled'
}
