/**
 * Re-enqueues a dead letter as a new message, for `StoreDriver.takeBack`. There are two uses: bringing back a dead
 * letter that `deadLetter({ to })` has moved to another queue, and replacing one of this queue's dead letters with a
 * repaired payload.
 *
 * The same atomic operation deletes the dead letter, so it is re-enqueued only once. That is impossible if the dead
 * letter is in another store, so the caller has to delete it afterwards. In that case this queue stores a *receipt*, a
 * record that marks the dead letter's id as done. If the caller repeats the request, the receipt prevents a second
 * enqueue.
 */
import type { ReturningLetter, TakeBackResult } from '../../contract/driver/driver.ts'
import { LimitError, QueueFullError } from '../../contract/errors/errors.ts'
import { enqueueInFreeRoom } from './enqueueing.ts'
import { NO_BYTES, newMessage } from './message.ts'
import type { QueueStore } from './queue-store.ts'
import { doWhatIsDue } from './upkeep.ts'

type State = TakeBackResult['state']

export function takeBack(queue: QueueStore, from: string | undefined, letter: ReturningLetter): TakeBackResult {
  try {
    if (from === undefined) return { state: takeWithReceipt(queue, letter) }
    return { state: from === queue.name ? replaceOwn(queue, letter) : takeFrom(queue, queue.other(from), letter) }
  } catch (error) {
    if (error instanceof QueueFullError || error instanceof LimitError) return { state: 'refused', error }
    throw error
  }
}

function replaceOwn(queue: QueueStore, { id, enqueuedAt, message }: ReturningLetter): State {
  const letter = queue.read(id)
  if (letter?.state !== 'dead' || letter.enqueuedAt !== enqueuedAt) return 'gone'
  enqueueInFreeRoom(queue, { ...message, ifExists: 'again' })
  return 'returned'
}

function takeFrom(queue: QueueStore, from: QueueStore, { id, enqueuedAt, message }: ReturningLetter): State {
  doWhatIsDue(from)
  const letter = from.read(id)
  if (letter?.enqueuedAt !== enqueuedAt || (letter.ending && letter.state !== 'dead')) return 'gone'
  if (letter.state === 'claimed') return 'claimed'
  if (enqueueInFreeRoom(queue, message) === 'duplicate') return 'duplicate'
  from.drop(letter, 'cancelled')
  return 'returned'
}

function takeWithReceipt(queue: QueueStore, { id, message }: ReturningLetter): State {
  if (queue.find(id)) return 'gone'
  if (enqueueInFreeRoom(queue, message) === 'duplicate') return 'duplicate'
  const forgotten = queue.read(id)
  if (forgotten) queue.forget(forgotten)
  const receipt = newMessage({ id, bytes: NO_BYTES, priority: 0, delayMs: 0 }, queue.now)
  receipt.state = 'done'
  receipt.ending = { number: ++queue.counters.ends, at: queue.now }
  queue.adopt(receipt)
  return 'returned'
}
