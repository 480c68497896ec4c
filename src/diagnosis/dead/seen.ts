/**
 * Sums up the routed letters among the messages that a diagnosis has read.
 */
import type { Paged, QueueStats, StoredMessage } from '../../contract/driver.js'
import { type Origin, originOf } from '../../contract/origin.js'
import { type Failed, type Failures, summarize } from '../failures.js'
import { LETTER_STATES } from './routed.js'

type Seen = Pick<StoredMessage, 'headers' | 'key' | 'enqueuedAt' | 'log'>

/** The first routed letters of a queue. */
export interface Letters extends Failures {
  /** The queues in which the letters have failed. */
  readonly homes: readonly string[]
  /** All are rows that a split has set aside. */
  readonly areRows: boolean
}

/** Returns `undefined` unless most messages of the page are routed letters. */
export function lettersOf({ items, next }: Paged<Seen>): Letters | undefined {
  const letters = items.flatMap(failureOf)
  const failures = 2 * letters.length > items.length ? summarize(letters, next !== undefined) : undefined
  const homes = [...new Set(letters.map(({ queue }) => queue))]
  return failures && { ...failures, homes, areRows: letters.every(({ part }) => part !== undefined) }
}

/** Leaves out the rows that were set aside, because their messages have not failed. */
export function lettersByHome(seen: readonly Seen[], stats: QueueStats): Map<string, Failures> {
  const isPartial = seen.length < LETTER_STATES.reduce((sum, state) => sum + stats[state], 0)
  const letters = seen.flatMap(failureOf).filter(({ part }) => part === undefined)
  letters.sort((one, other) => other.at - one.at)
  const byHome = new Map<string, Failures>()
  for (const home of new Set(letters.map(({ queue }) => queue))) {
    const ofHome = letters.filter(({ queue }) => queue === home)
    byHome.set(home, summarize(ofHome, isPartial) as Failures)
  }
  return byHome
}

function failureOf({ headers, key, enqueuedAt, log }: Seen): (Failed & Origin) | [] {
  const origin = originOf(headers)
  return origin ? { ...origin, key, error: origin.reason, at: enqueuedAt, log } : []
}
