/**
 * Deletes the dead letters that are past `retention.deadMs` or `retention.maxDead`, the oldest first.
 *
 * The rule stores nothing but its count. So it also holds for the dead letters that a worker of an earlier release has made.
 */
import { type Message, NEVER } from './message.ts'
import type { QueueStore } from './queue-store.ts'

/** If all letters of a read were due, the next read takes so many times as many. */
const GROWTH = 8

/** Deletes up to `limit` dead letters. Returns whether more are due. */
export function trimDeadLetters(queue: QueueStore, limit: number): boolean {
  const { counters } = queue
  for (let deleted = 0; mayHaveDue(queue);) {
    const wanted = Math.min(limit - deleted, Math.max(surplusOf(queue), GROWTH * deleted))
    const letters = queue.oldestDead(Math.max(1, wanted))
    if (letters.length === 0) break
    for (const letter of letters) {
      if (dueAtOf(queue, letter) > queue.now) return false
      if (deleted >= limit || queue.isFull) return true
      // Earlier releases know only `purged`, and the sum of their totals must stay right.
      queue.drop(letter, 'purged')
      counters.trimmed += 1
      deleted += 1
    }
  }
  return false
}

/** When the next dead letter is to be deleted. */
export function nextTrimAt(queue: QueueStore): number {
  const oldest = mayHaveDue(queue) ? queue.oldestDead(1)[0] : undefined
  return oldest ? dueAtOf(queue, oldest) : NEVER
}

/** Call this after an operation has made `count` dead letters. It may delete as many, so that no flood of them outruns the upkeep. */
export function onDeaths(queue: QueueStore, count: number): void {
  trimDeadLetters(queue, count)
  queue.changes.dueAt = Math.min(queue.changes.dueAt, nextTrimAt(queue))
}

/** Reads nothing from the store, so a queue without the settings pays nothing. */
function mayHaveDue(queue: QueueStore): boolean {
  return queue.counters.dead > 0 && (Boolean(queue.settings.retention.deadMs) || surplusOf(queue) > 0)
}

function surplusOf({ counters: { dead }, settings }: QueueStore): number {
  return dead - (settings.retention.maxDead ?? dead)
}

function dueAtOf(queue: QueueStore, oldest: Message): number {
  if (surplusOf(queue) > 0) return queue.now
  const dueAt = (oldest.ending?.at ?? queue.now) + (queue.settings.retention.deadMs ?? NEVER)
  return Number.isSafeInteger(dueAt) ? dueAt : NEVER
}
