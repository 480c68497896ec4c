/**
 * Deletes the dead letters that exceed `retention.deadMs` or `retention.maxDead`, oldest first. `upkeep.ts` calls it
 * during ordinary operations.
 *
 * The rule needs only the order of the dead letters and the time at which each was created. Older releases store both
 * too, so the rule also applies to their dead letters.
 */
import { type Message, NEVER } from './message.ts'
import type { QueueStore } from './queue-store.ts'

/** Dead letters are read in batches. If a whole batch had to be deleted, the next batch is this many times larger. */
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
      // Count the deletion as `purged` too. Older releases do not know `trimmed`, and their totals must still add up.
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

/**
 * Deletes the dead letters that exceed the retention, after an operation has created `count` new ones. It deletes up to
 * `count`, so deletion keeps pace however fast dead letters are created.
 */
export function onDeaths(queue: QueueStore, count: number): void {
  trimDeadLetters(queue, count)
  queue.changes.dueAt = Math.min(queue.changes.dueAt, nextTrimAt(queue))
}

/**
 * Whether any dead letter could be past its retention. It uses only counters and settings, so a queue without
 * dead-letter retention needs no extra read.
 */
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
