/**
 * Reads the counts of all queues of a store, a few at a time, and within a bound of time.
 */

import { clockOf, waitAtMost } from '../contract/clock.js'
import type { Backend, QueueDriver, QueueStats } from '../contract/driver.js'
import { BackendUnavailableError } from '../contract/errors.js'
import { holdsRecords, isTopic } from '../contract/names.js'
import type { Destination } from './attributes.js'

const AT_ONCE = 16
/** The SDK waits 10 s for an export by default, and Prometheus as long for a scrape. */
const READ_BOUND_MS = 5_000
/** Redis walks all its keys for the names. A listing that takes longer than this serves for `SLOW_LISTING_KEPT_MS`. */
const SLOW_LISTING_MS = 250
const SLOW_LISTING_KEPT_MS = 60_000

export interface QueueReading extends Destination {
  readonly stats: QueueStats
}

interface Reading {
  /** The queues that have answered. All ephemeral ones are one entry. */
  readonly queues: readonly QueueReading[]
  readonly errors: readonly unknown[]
}

/** The answers so far. */
interface Round {
  readonly queues: QueueReading[]
  readonly errors: unknown[]
  isOver: boolean
}

export class StoreReader {
  readonly #clock
  /** A queue is ephemeral from its start or never, so its settings are read once. */
  #isEphemeral = new Map<string, boolean | undefined>()
  #listedUntil = 0
  #reading: Promise<Reading> | undefined
  /** The place in the list at which the next round begins. Otherwise a slow store would never show its last queues. */
  #next = 0
  #hasHadEphemeral = false

  constructor(readonly backend: Backend) {
    this.#clock = clockOf(backend.scheduler)
  }

  /** Never rejects. Calls at the same time share one round. */
  read(): Promise<Reading> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined
    })
    return this.#reading
  }

  async #read(): Promise<Reading> {
    const round: Round = { queues: [], errors: [], isOver: false }
    // An open driver keeps the connection for the whole round.
    const reading = this.#onDriver('', () => this.#readAll(round))
      .catch((error) => round.errors.push(error))
      .then(() => {
        round.isOver = true
      })
    await waitAtMost(this.#clock, READ_BOUND_MS, reading)
    if (!round.isOver) round.errors.push(new BackendUnavailableError(`no answer within ${READ_BOUND_MS} ms`))
    round.isOver = true
    const queues = round.queues.filter(({ isEphemeral }) => !isEphemeral)
    const ephemeral = round.queues.filter(({ isEphemeral }) => isEphemeral)
    this.#hasHadEphemeral ||= ephemeral.length > 0
    // A part of the sum would be a wrong number.
    if (this.#hasHadEphemeral && round.errors.length === 0) queues.push(sumOf(ephemeral))
    return { queues, errors: round.errors }
  }

  async #readAll(round: Round): Promise<void> {
    const names = await this.#names()
    let left = names.length
    const readSome = async () => {
      while (!round.isOver && left-- > 0) {
        const name = names[this.#next++ % names.length] as string
        await this.#readOne(name).then(
          (queue) => round.queues.push(queue),
          (error) => round.errors.push(error),
        )
      }
    }
    await Promise.all(Array.from({ length: AT_ONCE }, readSome))
  }

  #readOne(name: string): Promise<QueueReading> {
    return this.#onDriver(name, async (driver) => {
      // `{}` reads the settings, and stores none.
      const isEphemeral = this.#isEphemeral.get(name) ?? Boolean((await driver.settings({})).ephemeral)
      this.#isEphemeral.set(name, isEphemeral)
      return { name, isEphemeral, stats: await driver.stats() }
    })
  }

  async #names(): Promise<string[]> {
    const startedAt = this.#clock.now()
    if (startedAt >= this.#listedUntil) {
      const names = (await this.backend.queues()).filter((name) => !isTopic(name) && !holdsRecords(name))
      const now = this.#clock.now()
      if (now - startedAt > SLOW_LISTING_MS) this.#listedUntil = now + SLOW_LISTING_KEPT_MS
      this.#isEphemeral = new Map(names.map((name) => [name, this.#isEphemeral.get(name)]))
    }
    return [...this.#isEphemeral.keys()]
  }

  async #onDriver<R>(name: string, read: (driver: QueueDriver) => Promise<R>): Promise<R> {
    const driver: QueueDriver = this.backend.open(name, { close: () => driver.close() })
    try {
      return await read(driver)
    } finally {
      await driver.close()
    }
  }
}

function sumOf(queues: readonly QueueReading[]): QueueReading {
  const stats = { ready: 0, delayed: 0, claimed: 0, dead: 0, limited: 0, oldestReadyAgeMs: 0, paused: false }
  for (const { stats: each } of queues) {
    for (const state of ['ready', 'delayed', 'claimed', 'limited'] as const) stats[state] += each[state]
    stats.oldestReadyAgeMs = Math.max(stats.oldestReadyAgeMs, each.oldestReadyAgeMs)
    stats.paused ||= each.paused
  }
  return { name: '', isEphemeral: true, stats: stats as QueueStats }
}
