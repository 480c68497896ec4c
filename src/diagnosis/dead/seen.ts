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

/** How many letters of each home one `add` has counted. */
export type Counted = ReadonlyMap<string, number>

interface Home {
  count: number
  latest: (Failed & { readonly among: Counted })[]
  /** No letter that `latest` has had no room for is newer. */
  omittedAt: number
}

/** Counts letters by their home, in bounded memory. */
export class LetterTally {
  hasLetters = false
  #hasAllHomes = true
  readonly #homes = new Map<string, Home>()

  /** False if removals have made room for a letter or a home that it has left out before. */
  get knowsLatest(): boolean {
    const isKnown = ({ count, latest, omittedAt }: Home): boolean =>
      count === latest.length || (latest[LATEST - 1]?.at ?? -Infinity) >= omittedAt
    return this.#homes.values().every(isKnown) && (this.#hasAllHomes || this.#homes.size === MAX_HOMES)
  }

  add(seen: readonly Seen[]): Counted {
    const letters = seen.flatMap(failureOf)
    this.hasLetters ||= letters.length > 0
    const whole = letters.filter(({ part }) => part === undefined)
    const among = new Map<string, number>()
    for (const [name, added] of Map.groupBy(whole, ({ queue }) => queue)) {
      if (!this.#homes.has(name) && this.#homes.size === MAX_HOMES) {
        this.#hasAllHomes = false
        continue
      }
      const home = this.#homes.getOrInsert(name, { count: 0, latest: [], omittedAt: -Infinity })
      const sorted = [...home.latest, ...added.map((letter) => ({ ...letter, among }))]
      sorted.sort((one, other) => other.at - one.at)
      home.count += added.length
      home.latest = sorted.slice(0, LATEST)
      home.omittedAt = Math.max(home.omittedAt, sorted[LATEST]?.at ?? -Infinity)
      among.set(name, added.length)
    }
    return among
  }

  /** Undoes one `add`. */
  remove(counted: Counted): void {
    for (const [name, count] of counted) {
      const home = this.#homes.get(name) as Home
      home.count -= count
      home.latest = home.latest.filter(({ among }) => among !== counted)
      if (home.count === 0) this.#homes.delete(name)
    }
  }

  result(hasReadAll: boolean): HeldLetters {
    const homes = [...this.#homes].flatMap(([home, { count, latest }]) => {
      const failures = summarize(latest, count > latest.length)
      return failures ? [[home, { count, latest: failures }] as const] : []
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
