/**
 * Counts all routed letters of one holder by their home, again and again.
 *
 * A diagnosis reads only the first messages of a queue, and the letters of one home may stand behind those of all others. No store finds
 * messages by a header. So the first pass reads the whole holder, and goes on beside the polls if that takes long. `recount.ts` keeps
 * the later ones short.
 */
import type { Backend, QueueStats } from '../../contract/driver/driver.ts'
import { type Clock, clockOf } from '../../contract/runtime/clock.ts'
import { onDriver } from '../store/reader.ts'
import { Recount } from './recount.ts'
import { type HeldLetters, lengthOf } from './seen.ts'

/** The pause after a pass is so many times as long as the pass. */
export const REST_FACTOR = 4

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
  #pass: Promise<void> | undefined
  #count = new Recount()
  #stats: QueueStats | undefined
  #error: unknown
  #restsUntil = 0
  readonly #closing = new AbortController()

  constructor(backend: Backend, name: string) {
    this.backend = backend
    this.name = name
    this.#clock = clockOf(backend.scheduler)
  }

  /** `undefined` if the queue is no holder. */
  get result(): Census | undefined {
    const known = this.#known
    if (!known || !this.#stats) return undefined
    const growing = !known.held.isWhole && this.#pass && this.#count.tally.result(false)
    const held = growing && growing.byHome.size >= known.held.byHome.size ? growing : known.held
    return { ...held, isOutdated: !isSame(known.stats, this.#stats), error: this.#error }
  }

  /** Takes the present counts, and starts a pass if neither the sample nor the last pass has all letters. Never rejects. */
  update(sampled: Sampled, stats: QueueStats): Promise<void> | undefined {
    const { held } = sampled
    this.#stats = stats
    if (!held || lengthOf(stats) === 0) {
      this.#known = undefined
      if (!this.#pass) this.#count = new Recount()
      return undefined
    }
    if (!this.#known || (held.isWhole && isSame(sampled.stats, stats))) this.#known = { held, stats: sampled.stats }
    const isCurrent = this.#known.held.isWhole && isSame(this.#known.stats, stats)
    if (!isCurrent && this.#clock.now() >= this.#restsUntil) this.#pass ??= this.#run(stats)
    return this.#pass
  }

  async close(): Promise<void> {
    this.#closing.abort()
    await this.#pass
  }

  async #run(stats: QueueStats): Promise<void> {
    const beganAt = this.#clock.now()
    const { signal } = this.#closing
    try {
      await onDriver(this.backend, this.name, async (driver) => {
        if (await this.#count.update(driver, stats, signal)) return
        this.#count = new Recount()
        await this.#count.update(driver, stats, signal)
      })
      this.#known &&= { held: this.#count.tally.result(true), stats }
      this.#error = undefined
    } catch (error) {
      this.#count = new Recount()
      this.#error = error
    }
    const now = this.#clock.now()
    this.#restsUntil = now + REST_FACTOR * (now - beganAt)
    this.#pass = undefined
  }
}

function isSame(one: QueueStats, other: QueueStats): boolean {
  return one.enqueuedTotal === other.enqueuedTotal && lengthOf(one) === lengthOf(other)
}
