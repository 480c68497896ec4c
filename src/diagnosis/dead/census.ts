/**
 * Counts all routed letters of one holder by their home, again and again.
 *
 * A diagnosis reads only the first messages of a queue, and the letters of one home may stand behind those of all others. No store finds
 * messages by a header. So a pass reads the whole holder, and goes on beside the polls if that takes long.
 */
import { setImmediate as yieldToEventLoop } from 'node:timers/promises'
import type { Backend, QueueStats } from '../../contract/driver/driver.ts'
import type { WholeDriver } from '../../contract/driver/whole-driver.ts'
import { type Clock, clockOf } from '../../contract/runtime/clock.ts'
import { onDriver } from '../store/reader.ts'
import { LETTER_STATES, type LetterState } from './routed.ts'
import { type HeldLetters, LetterTally, lengthOf } from './seen.ts'

/** The pause after a pass is so many times as long as the pass. */
const REST_FACTOR = 4
const FIRST_PAGE = 25
const MAX_PAGE = 500
/** etcd fetches all payloads of a page, so only small payloads get long pages. */
const PAGE_BYTES = 1_048_576

export interface Census extends HeldLetters {
  /** The holder has changed since these letters were read. */
  readonly isOutdated: boolean
  /** Why the last pass has failed. */
  readonly error?: unknown
}

/** A diagnosis's sample of a queue, and the counts of that time. */
interface Sampled {
  readonly held: HeldLetters | undefined
  readonly stats: QueueStats
}

export class LetterCensus {
  readonly backend: Backend
  readonly name: string
  readonly #clock: Clock
  /** The sample, until a pass has ended. */
  #known: (Sampled & { readonly held: HeldLetters }) | undefined
  #pass: { readonly tally: LetterTally; readonly ended: Promise<void> } | undefined
  #stats: QueueStats | undefined
  #error: unknown
  #restsUntil = 0
  #isClosed = false

  constructor(backend: Backend, name: string) {
    this.backend = backend
    this.name = name
    this.#clock = clockOf(backend.scheduler)
  }

  /** `undefined` if the queue is no holder. */
  get result(): Census | undefined {
    const known = this.#known
    if (!known || !this.#stats) return undefined
    const growing = !known.held.isWhole && this.#pass?.tally.result(false)
    const held = growing && growing.byHome.size >= known.held.byHome.size ? growing : known.held
    return { ...held, isOutdated: !isSame(known.stats, this.#stats), error: this.#error }
  }

  /** Takes the present counts, and starts a pass if neither the sample nor the last pass has all letters. Never rejects. */
  update(sampled: Sampled, stats: QueueStats): Promise<void> | undefined {
    const { held } = sampled
    this.#stats = stats
    if (!held || lengthOf(stats) === 0) {
      this.#known = undefined
      return undefined
    }
    if (!this.#known || (held.isWhole && isSame(sampled.stats, stats))) this.#known = { held, stats: sampled.stats }
    const isCurrent = this.#known.held.isWhole && isSame(this.#known.stats, stats)
    if (!isCurrent && !this.#pass && this.#clock.now() >= this.#restsUntil) {
      const tally = new LetterTally()
      this.#pass = { tally, ended: this.#run(tally, stats) }
    }
    return this.#pass?.ended
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#pass?.ended
  }

  async #run(tally: LetterTally, stats: QueueStats): Promise<void> {
    const beganAt = this.#clock.now()
    try {
      await onDriver(this.backend, this.name, async (driver) => {
        for (const state of LETTER_STATES) if (stats[state] > 0) await this.#read(driver, state, tally)
      })
      this.#known &&= { held: tally.result(true), stats }
      this.#error = undefined
    } catch (error) {
      this.#error = error
    }
    const now = this.#clock.now()
    this.#restsUntil = now + REST_FACTOR * (now - beganAt)
    this.#pass = undefined
  }

  async #read(driver: WholeDriver, state: LetterState, tally: LetterTally): Promise<void> {
    let page: { limit: number; after?: string } = { limit: FIRST_PAGE }
    for (let pages = 1; !this.#isClosed; pages += 1) {
      const { items, next } = await (state === 'dead' ? driver.deadLetters(page) : driver.list(state, page))
      tally.add(items)
      if (next === undefined) return
      const largest = Math.max(1, ...items.map(({ bytes }) => bytes.byteLength))
      page = { limit: Math.min(MAX_PAGE, Math.ceil(PAGE_BYTES / largest)), after: next }
      // Memory and SQLite answer without a tick of the event loop, and requests need one.
      if (pages > 1) await yieldToEventLoop()
    }
  }
}

function isSame(one: QueueStats, other: QueueStats): boolean {
  return one.enqueuedTotal === other.enqueuedTotal && lengthOf(one) === lengthOf(other)
}
