/**
 * Summarises the dead letters that `deadLetter({ to })` has moved into a queue. Given some messages of that queue, it
 * counts how many came from each original queue (their "home"), and keeps their latest errors. `evidence.ts` uses it
 * for a sample, and `recount.ts` for a whole queue.
 */
import type { Paged, QueueStats, StoredMessage } from '../../contract/driver/driver.ts'
import { type Origin, originOf } from '../../contract/reserved/origin.ts'
import { type Failed, type Failures, summarize } from '../failures.ts'
import { LETTER_STATES } from './routed.ts'

type Seen = Pick<StoredMessage, 'headers' | 'key' | 'enqueuedAt' | 'log'>

/** A summary of the first messages of a queue, when they are dead letters that `deadLetter({ to })` has moved there. */
export interface Letters extends Failures {
  /** The queues in which the dead letters failed. */
  readonly homes: readonly string[]
  /**
   * `true` if all of these dead letters are failed rows of a message that an operator such as `flatMapPayload` has
   * split, and none is a whole message.
   */
  readonly areRows: boolean
}

/**
 * Summarises the messages of a page that are dead letters that `deadLetter({ to })` has moved here. Returns `undefined`
 * unless they make up most of the page.
 */
export function lettersOf({ items, next }: Paged<Seen>): Letters | undefined {
  const letters = items.flatMap(failureOf)
  const failures = 2 * letters.length > items.length ? summarize(letters, next !== undefined) : undefined
  const homes = [...new Set(letters.map(({ queue }) => queue))]
  return failures && { ...failures, homes, areRows: letters.every(({ part }) => part !== undefined) }
}

/** The dead letters that `deadLetter({ to })` has moved into one queue. */
export interface HeldLetters {
  /**
   * The dead letters by the queue in which they failed. The failed rows of a message that an operator such as
   * `flatMapPayload` has split are omitted, because the message itself has not failed.
   */
  readonly byHome: ReadonlyMap<string, { readonly count: number; readonly latest: Failures }>
  /** `true` if the count covers all messages of the queue. */
  readonly isWhole: boolean
}

/**
 * The maximum number of original queues whose dead letters are counted separately. Their names come from headers, which
 * any producer can write.
 */
const MAX_HOMES = 1_000
/** A finding takes its error and its key from this many of the latest dead letters. */
const LATEST = 25

/** The result of one `LetterTally.add()` call: the number of dead letters for each queue in which they failed. */
export type Counted = ReadonlyMap<string, number>

interface Home {
  count: number
  latest: (Failed & { readonly among: Counted })[]
  /** The time of the newest dead letter that was dropped from `latest` for lack of space. */
  omittedAt: number
}

/**
 * Counts dead letters that `deadLetter({ to })` has moved, grouped by the queue in which they failed, in bounded
 * memory.
 */
export class LetterTally {
  hasLetters = false
  #hasAllHomes = true
  readonly #homes = new Map<string, Home>()

  /**
   * `false` if the count must be rebuilt from scratch. To bound its memory, it drops older dead letters and surplus
   * queue names. If `remove()` later frees space, the dropped entries should take that space, but they are no longer
   * known.
   */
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

/**
 * Counts how many of these messages are dead letters that `deadLetter({ to })` has moved here. Returns `undefined` if
 * there are none.
 */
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
