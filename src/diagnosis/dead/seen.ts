/**
 * Sums up the routed letters among the messages that a diagnosis has read.
 */
import type { Paged, QueueStats, StoredMessage } from '../../contract/driver/driver.ts'
import { type Origin, originOf } from '../../contract/reserved/origin.ts'
import { type Failed, type Failures, summarize } from '../failures.ts'
import { LETTER_STATES } from './routed.ts'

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

/** The routed letters that one queue holds. */
export interface HeldLetters {
  /** Leaves out the rows that were set aside, because their messages have not failed. */
  readonly byHome: ReadonlyMap<string, { readonly count: number; readonly latest: Failures }>
  /** All messages of the queue were read. */
  readonly isWhole: boolean
}

/** Any producer can write the headers of a letter. */
const MAX_HOMES = 1_000
/** The error and the key of a finding are those of so many letters. */
const LATEST = 25

/** Counts letters by their home, in bounded memory. */
export class LetterTally {
  hasLetters = false
  #hasAllHomes = true
  readonly #homes = new Map<string, { count: number; latest: Failed[] }>()

  add(seen: readonly Seen[]): void {
    const letters = seen.flatMap(failureOf)
    this.hasLetters ||= letters.length > 0
    const whole = letters.filter(({ part }) => part === undefined)
    for (const [home, ofHome] of Map.groupBy(whole, ({ queue }) => queue)) {
      const { count = 0, latest = [] } = this.#homes.get(home) ?? {}
      if (count === 0 && this.#homes.size === MAX_HOMES) this.#hasAllHomes = false
      else {
        const sorted = [...latest, ...ofHome].sort((one, other) => other.at - one.at)
        this.#homes.set(home, { count: count + ofHome.length, latest: sorted.slice(0, LATEST) })
      }
    }
  }

  result(hasReadAll: boolean): HeldLetters {
    const homes = [...this.#homes].map(([home, { count, latest }]) => {
      return [home, { count, latest: summarize(latest, count > latest.length) as Failures }] as const
    })
    return { byHome: new Map(homes), isWhole: hasReadAll && this.#hasAllHomes }
  }
}

/** Returns `undefined` if none of these messages is a letter. */
export function heldAmong(seen: readonly Seen[], stats: QueueStats): HeldLetters | undefined {
  const tally = new LetterTally()
  tally.add(seen)
  return tally.hasLetters ? tally.result(seen.length >= lengthOf(stats)) : undefined
}

export function lengthOf(stats: QueueStats): number {
  return LETTER_STATES.reduce((sum, state) => sum + stats[state], 0)
}

function failureOf({ headers, key, enqueuedAt, log }: Seen): (Failed & Origin) | [] {
  const origin = originOf(headers)
  return origin ? { ...origin, key, error: origin.reason, at: enqueuedAt, log } : []
}
