/**
 * The input of each rule, and the measures that rules share.
 */
import type { QueueStats } from '../../contract/driver.js'
import type { Details } from '../evidence.js'
import type { Trend } from '../trend.js'
import { amount, duration } from '../words.js'

/** A consumer with a free lane takes a message sooner than this. */
export const WAIT_MS = 1_000
/** Fewer events than this may be chance. */
export const FEW = 3

export interface Facts extends Details {
  readonly queue: string
  readonly now: number
  readonly stats: QueueStats
  readonly trend: Trend | undefined
}

export function waiting({ ready, oldestReadyAgeMs }: QueueStats): string {
  const wait = duration(oldestReadyAgeMs)
  return ready === 1 ? `1 message has waited for ${wait}.` : `${amount(ready)} messages wait, the oldest for ${wait}.`
}

/** `configure` is both the method and the subcommand. */
export function raise(limit: 'maxClaimed' | 'maxLength' | 'maxBytes'): string {
  return `raise limits.${limit} with configure`
}
