/**
 * Gathers the releases of a stop, for a broker that redelivers in the order of the releases.
 *
 * A stop releases the waiting messages first, and the older ones in flight last. So all wait on the shelf until the flow is empty,
 * and then go to the broker, oldest first. The messages that the adapter still holds are the newest, and follow.
 */
import type { Clock, Timer } from '../contract/runtime/clock.ts'
import { type Arrival, releaseInOrder } from './arrival.ts'
import type { Shelf } from './shelf.ts'

/** A release waits so long for older messages. Otherwise a long drain would keep the waiting messages from other workers. */
const GATHER_MS = 1_000

export class OrderedStop {
  readonly shelf: Shelf
  readonly clock: Clock
  /** The engine awaits these answers, and repeats a release that fails. */
  readonly #answers = new Map<Arrival, PromiseWithResolvers<unknown>>()
  #adaptersTurn = Promise.withResolvers<void>()
  #timer: Timer | undefined
  #outlastsDrain = false

  constructor(shelf: Shelf, clock: Clock) {
    this.shelf = shelf
    this.clock = clock
  }

  /** From now on the messages stay on the shelf after `GATHER_MS`, and only the engine gets its answers. */
  outlastDrains(): void {
    this.#outlastsDrain = true
  }

  /** Settles with the broker's answer. */
  release(arrival: Arrival): Promise<unknown> {
    // A consumer that has started meanwhile may have taken the message from the shelf, and may release it again.
    const answer = this.#answers.getOrInsertComputed(arrival, () => Promise.withResolvers<unknown>())
    this.shelf.add(arrival, 0)
    this.#startTimer()
    return answer.promise
  }

  /** Fulfils when the adapter may release its own messages. */
  whenReleased(): Promise<void> {
    this.#startTimer()
    return this.#adaptersTurn.promise
  }

  onFlowEmpty(): void {
    if (this.#answers.size > 0) void this.#flush()
  }

  async finish(): Promise<void> {
    this.#timer?.stop()
    this.#timer = undefined
    await this.#flush()
    this.passTurn()
  }

  /** Lets the adapter release its own messages. */
  passTurn(): void {
    this.#adaptersTurn.resolve()
    this.#adaptersTurn = Promise.withResolvers<void>()
  }

  #startTimer(): void {
    this.#timer ??= this.clock.after(GATHER_MS, () => {
      this.#timer = undefined
      if (this.#outlastsDrain) this.#answer(new Map())
      else void this.finish()
    })
  }

  async #flush(): Promise<void> {
    const releases = releaseInOrder(this.shelf.takeAllDue(), this.clock)
    this.#answer(releases)
    await Promise.allSettled(releases.values())
  }

  #answer(releases: ReadonlyMap<Arrival, Promise<unknown>>): void {
    for (const [arrival, { resolve }] of this.#answers) resolve(releases.get(arrival))
    this.#answers.clear()
  }
}
