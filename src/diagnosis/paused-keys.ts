/**
 * Finds the paused keys of a queue. No store can list them quickly, so this asks about the keys of the next ready
 * messages, and about those with the largest backlogs.
 */
import type { QueueStats, StoredMessage } from '../contract/driver.js'
import type { WholeDriver } from '../contract/whole-driver.js'

const MAX_EXPLAINED = 5

export interface PausedKeys {
  readonly confirmed: readonly string[]
  /** These keys are paused or in a cooldown. Only the explanation of a message tells the two apart. */
  readonly possible: readonly string[]
}

/** `firsts` has one ready message for each of some keys. */
export async function readPausedKeys(
  driver: WholeDriver,
  firsts: readonly Pick<StoredMessage, 'id' | 'key'>[],
  { largestKeys = [] }: QueueStats,
): Promise<PausedKeys> {
  const keys = [...new Set([...firsts, ...largestKeys].flatMap(({ key }) => key ?? []))]
  const pauses = keys.length > 0 ? await driver.findPauses?.(keys) : undefined
  const possible = new Set(keys.filter((_, index) => pauses?.areKeysPaused[index]))
  const confirmed: string[] = []
  for (const { id, key = '' } of firsts.filter(({ key = '' }) => possible.has(key)).slice(0, MAX_EXPLAINED)) {
    possible.delete(key)
    if ((await driver.explain(id)).state === 'paused') confirmed.push(key)
  }
  return { confirmed, possible: [...possible] }
}
