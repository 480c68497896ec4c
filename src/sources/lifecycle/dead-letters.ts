/**
 * Deletes or requeues dead letters by id, for the driver methods `purgeDead` and `requeueDead`. With `diedUntil`, both
 * skip a message that became a dead letter after that time.
 */

import { type Ending, type Message, NEVER } from './message.ts'
import type { QueueStore } from './queue-store.ts'
import { planRoom } from './room.ts'

/** Deletes dead letters. Returns for each id whether a dead letter was deleted. */
export function purgeDead(queue: QueueStore, ids: readonly string[], diedUntil = NEVER): boolean[] {
  return ids.map((id) => {
    const letter = deadLetterOf(queue, id, diedUntil)
    if (letter) queue.drop(letter, 'purged')
    return letter !== undefined
  })
}

/**
 * Makes these dead letters ready again. If they do not all fit into the queue, it throws `QueueFullError` and changes
 * nothing. Returns for each id whether a dead letter was requeued.
 */
export function requeueDead(queue: QueueStore, ids: readonly string[], diedUntil = NEVER): boolean[] {
  const dead = [...new Set(ids)].flatMap((id) => deadLetterOf(queue, id, diedUntil) ?? [])
  planRoom(queue, { coming: dead, replaced: [], dropsNone: true })
  for (const message of dead) queue.reviveDeadLetter(message)
  const requeued = new Set(dead.map(({ id }) => id))
  return ids.map((id) => requeued.delete(id))
}

function deadLetterOf(queue: QueueStore, id: string, diedUntil: number): Message | undefined {
  const message = queue.read(id)
  return message?.state === 'dead' && (message.ending as Ending).at <= diedUntil ? message : undefined
}
