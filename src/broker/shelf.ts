/**
 * The messages that stay claimed at the broker while the engine does not hold them. A release would cost each of them a delivery.
 *
 *     waiting ──its delay is over──▶ due ──take──▶ the engine holds it again
 *
 * A due message also waits while its key cools down, and keeps its position meanwhile.
 *
 * The shelf extends their leases. A message leaves at a stop, when its claim has ended, and when no lane takes it for minutes.
 */
import type { Clock, Timer } from '../contract/runtime/clock.ts'
import { type Arrival, releaseInOrder } from './arrival.ts'
import { KeyCooldowns } from './keys.ts'
import { Load } from './load.ts'

/** The due messages then go back if they may, because their consumer is paused, and another one may be free. */
const MAX_DUE_MS = 300_000
/** A longer delay takes several extensions. SQS would refuse a single one of a day, and deliver the message after one lease. */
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
  /** In the order of their arrival. */
  readonly #due: Entry[] = []
  readonly #listeners = new Set<() => void>()
  /** False while cooldowns hold all due messages. Otherwise each claim would walk the backlog of a cooling key. */
  #mayHaveReady = false

  constructor(clock: Clock, mayGoBack: (arrival: Arrival) => boolean) {
    this.clock = clock
    this.mayGoBack = mayGoBack
    this.cooldowns = new KeyCooldowns(clock, () => this.#onReady())
  }

  /** Says why no other message may be received, if that is so. */
  get obstacle(): string | undefined {
    return this.#load.obstacle ?? this.cooldowns.obstacle
  }

  /** How many messages wait only for the cooldowns of their keys. 0 while any message may be ready. */
  get cooling(): number {
    return this.#mayHaveReady ? 0 : this.#due.length
  }

  get mayHaveReady(): boolean {
    return this.#mayHaveReady
  }

  /** Whether the message must wait here: its key cools down, or it would overtake a due message of its key. */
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

  /** Removes the due messages that arrived first. */
  take(max: number): Arrival[] {
    if (!this.#mayHaveReady) return []
    const entries: Entry[] = []
    for (const entry of this.#due) if (!this.cooldowns.holds(entry.arrival.key) && entries.push(entry) === max) break
    this.#mayHaveReady = entries.length === max
    return entries.map((entry) => this.#remove(entry))
  }

  /** Ignores the cooldowns. */
  takeAllDue(isWanted = (_: Arrival) => true): Arrival[] {
    return this.#due.filter(({ arrival }) => isWanted(arrival)).map((entry) => this.#remove(entry))
  }

  /** Settles as `work` does. Fulfils with `undefined` if a message becomes due first. */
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

  /** Each message keeps the rest of its delay. If a release fails, the end of the lease brings the message back. */
  async releaseAll(): Promise<void> {
    this.cooldowns.clear()
    await Promise.all([...this.#entries].map((entry) => this.#release(entry)))
  }

  #plan(entry: Entry, extendsInMs: number): void {
    const dueInMs = entry.isDue ? Number.POSITIVE_INFINITY : entry.dueAt - this.clock.now()
    const options = entry.isDue ? ({ upkeep: 'renewal' } as const) : undefined
    entry.timer = this.clock.after(Math.max(0, Math.min(extendsInMs, dueInMs)), () => void this.#extend(entry), options)
  }

  /** Also runs at the end of a delay. Otherwise a handler could get a message whose claim has ended with its connection. */
  async #extend(entry: Entry): Promise<void> {
    const { arrival, dueAt } = entry
    const leftMs = dueAt - this.clock.now()
    if (leftMs <= -MAX_DUE_MS && entry.isDue && this.mayGoBack(arrival))
      return void Promise.allSettled(releaseInOrder(this.takeAllDue(this.mayGoBack), this.clock).values())
    // The next extension then comes shortly before the end of the cooldown.
    const coolingMs = this.cooldowns.leftMs(arrival.key) - arrival.leaseMs / 2
    const extensionMs = Math.min(Math.max(0, leftMs, coolingMs), MAX_EXTENSION_MS)
    const grantedMs = await arrival.extend(extensionMs + arrival.leaseMs).catch(() => 0)
    if (!this.#entries.has(entry)) return
    const now = this.clock.now()
    if (grantedMs === undefined || now >= arrival.leaseExpiresAt) return void this.#remove(entry)
    if (grantedMs === 0) entry.timer = this.clock.after(arrival.leaseMs / 30, () => void this.#extend(entry))
    else {
      // A timer may fire a millisecond early.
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
