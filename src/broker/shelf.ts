/**
 * The *shelf* is an in-memory buffer for messages that must wait, for example after a `RetryAfter`, but stay claimed at
 * the broker. Releasing them to the broker would use up one of their deliveries. `driver.ts` adds messages, and
 * `receiver.ts` takes them for the engine's next claim.
 *
 *     waiting ──its delay elapses──▶ due ──take──▶ claimed by the engine again
 *
 * A due message also waits while its key is paused by a `RetryAfter`, and keeps its position meanwhile.
 *
 * The shelf extends the leases of its messages. It stops holding a message at a shutdown, when its lease is lost, and
 * when it has been due for minutes without being taken, if `mayGoBack` allows that.
 */
import type { Clock, Timer } from '../contract/runtime/clock.ts'
import { type Arrival, releaseInOrder } from './arrival.ts'
import { KeyCooldowns } from './keys.ts'
import { Load } from './load.ts'

/**
 * How long a message may stay in this buffer after its delay has elapsed. If the engine has not claimed it by then, the
 * consumer is probably paused, so the due messages are released for other consumers, if `mayGoBack` allows it.
 */
const MAX_DUE_MS = 300_000
/**
 * The longest single lease extension. A longer delay uses several. SQS would refuse an extension of a day, and
 * redeliver the message after one lease period.
 */
const MAX_EXTENSION_MS = 3_600_000

interface Entry {
  readonly arrival: Arrival
  readonly dueAt: number
  isDue?: boolean
  timer?: Timer
}

export class Shelf {
  readonly clock: Clock
  readonly mayGoBack: (arrival: Arrival) => boolean
  readonly cooldowns: KeyCooldowns
  readonly #load = new Load()
  readonly #entries = new Set<Entry>()
  /** The due messages, in the order in which they were received from the broker. */
  readonly #due: Entry[] = []
  readonly #listeners = new Set<() => void>()
  /**
   * False while all due messages belong to keys that a `RetryAfter` has paused. It saves each claim from scanning the
   * backlog of a paused key.
   */
  #mayHaveReady = false

  constructor(clock: Clock, mayGoBack: (arrival: Arrival) => boolean) {
    this.clock = clock
    this.mayGoBack = mayGoBack
    this.cooldowns = new KeyCooldowns(clock, () => this.#onReady())
  }

  /**
   * The text for a warning, if the source must not receive more messages because this buffer of waiting messages is
   * full or all keys are paused. Otherwise `undefined`.
   */
  get obstacle(): string | undefined {
    return this.#load.obstacle ?? this.cooldowns.obstacle
  }

  /**
   * How many due messages wait only because a `RetryAfter` has paused their key. Returns 0 while any message may be
   * ready.
   */
  get cooling(): number {
    return this.#mayHaveReady ? 0 : this.#due.length
  }

  get mayHaveReady(): boolean {
    return this.#mayHaveReady
  }

  /**
   * Returns whether a message must wait in this buffer, because a `RetryAfter` has paused its key, or because it would
   * overtake a due message of its key.
   */
  blocks({ key, order }: Arrival): boolean {
    if (this.cooldowns.holds(key)) return true
    const first = this.#mayHaveReady && this.#due.find(({ arrival }) => arrival.key === key || arrival.order > order)
    return first ? first.arrival.order < order : false
  }

  add(arrival: Arrival, delayMs: number): void {
    const now = this.clock.now()
    const entry = { arrival, dueAt: now + delayMs }
    this.#entries.add(entry)
    this.#load.add(arrival.message.bytes)
    if (delayMs <= 0) this.#offer(entry)
    this.#plan(entry, arrival.leaseExpiresAt - (2 / 3) * arrival.leaseMs - now)
  }

  /** Removes and returns up to `max` of the oldest due messages, skipping keys that a `RetryAfter` has paused. */
  take(max: number): Arrival[] {
    if (!this.#mayHaveReady) return []
    const entries: Entry[] = []
    for (const entry of this.#due) {
      if (this.cooldowns.holds(entry.arrival.key)) continue
      entries.push(entry)
      if (entries.length === max) break
    }
    this.#mayHaveReady = entries.length === max
    return entries.map((entry) => this.#remove(entry))
  }

  /** Removes and returns all due messages that match `isWanted`, even if a `RetryAfter` has paused their key. */
  takeAllDue(isWanted = (_: Arrival) => true): Arrival[] {
    return this.#due.filter(({ arrival }) => isWanted(arrival)).map((entry) => this.#remove(entry))
  }

  /** Waits for `work`, but resolves to `undefined` early if a message in this buffer becomes due. */
  async unlessDue<R>(work: Promise<R>): Promise<R | undefined> {
    const { promise: due, resolve } = Promise.withResolvers<undefined>()
    const onDue = (): void => resolve(undefined)
    this.#listeners.add(onDue)
    try {
      return await Promise.race([work, due])
    } finally {
      this.#listeners.delete(onDue)
    }
  }

  /**
   * Releases all messages to the broker, each with the remainder of its delay. A failed release is ignored, because the
   * message returns when its lease expires.
   */
  async releaseAll(): Promise<void> {
    this.cooldowns.clear()
    await Promise.all([...this.#entries].map((entry) => this.#release(entry)))
  }

  #plan(entry: Entry, extendsInMs: number): void {
    const dueInMs = entry.isDue ? Number.POSITIVE_INFINITY : entry.dueAt - this.clock.now()
    const options = entry.isDue ? ({ upkeep: 'renewal' } as const) : undefined
    entry.timer = this.clock.after(Math.max(0, Math.min(extendsInMs, dueInMs)), () => void this.#extend(entry), options)
  }

  /**
   * Extends the lease of a message that is waiting in this buffer, and marks the message as due if its delay has
   * elapsed. Extending at that moment verifies the claim, so that no handler gets a message whose claim was lost with
   * its connection.
   */
  async #extend(entry: Entry): Promise<void> {
    const { arrival, dueAt } = entry
    const leftMs = dueAt - this.clock.now()
    if (leftMs <= -MAX_DUE_MS && entry.isDue && this.mayGoBack(arrival))
      return void Promise.allSettled(releaseInOrder(this.takeAllDue(this.mayGoBack), this.clock).values())
    // If a `RetryAfter` has paused the key, extend the lease to cover that pause. The next extension then comes shortly
    // before the pause ends.
    const coolingMs = this.cooldowns.leftMs(arrival.key) - arrival.leaseMs / 2
    const extensionMs = Math.min(Math.max(0, leftMs, coolingMs), MAX_EXTENSION_MS)
    const grantedMs = await arrival.extend(extensionMs + arrival.leaseMs).catch(() => 0)
    if (!this.#entries.has(entry)) return
    const now = this.clock.now()
    if (grantedMs === undefined || now >= arrival.leaseExpiresAt) return void this.#remove(entry)
    if (grantedMs === 0) entry.timer = this.clock.after(arrival.leaseMs / 30, () => void this.#extend(entry))
    else {
      // Allow 1 ms of tolerance, because a timer may fire slightly early.
      if (leftMs <= 1 && !entry.isDue) this.#offer(entry)
      this.#plan(entry, grantedMs - (2 / 3) * arrival.leaseMs)
    }
  }

  #offer(entry: Entry): void {
    const { key, order } = entry.arrival
    entry.isDue = true
    this.#due.splice(this.#due.findLastIndex(({ arrival }) => arrival.order < order) + 1, 0, entry)
    if (!this.cooldowns.holds(key)) this.#onReady()
  }

  #onReady(): void {
    this.#mayHaveReady = true
    for (const onDue of this.#listeners) onDue()
  }

  async #release(entry: Entry): Promise<void> {
    this.#remove(entry)
    await entry.arrival.release(entry.dueAt - this.clock.now()).catch(() => {})
  }

  #remove(entry: Entry): Arrival {
    entry.timer?.stop()
    this.#entries.delete(entry)
    if (entry.isDue) this.#due.splice(this.#due.indexOf(entry), 1)
    this.#load.remove(entry.arrival.message.bytes)
    return entry.arrival
  }
}
