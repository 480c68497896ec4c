/**
 * Cancels a message with extra options: only if it is still in the state that the caller expects (`expect`), or after
 * revoking its claim (`endsClaim`).
 *
 * `StoreDriver.cancelIfUnchanged` uses it, and so do cancels inside a user's own SQLite or PostgreSQL transaction.
 */
import type { Cancel, CancelReply } from '../../contract/driver/driver.ts'
import { cancel } from './administration.ts'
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
