/**
 * Cancels a message on a condition, or together with its claim.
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
    // The end of a delay is no change: the message still waits.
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
