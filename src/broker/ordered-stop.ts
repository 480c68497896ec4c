/**
 * Preserves message order across a shutdown, for a broker that redelivers messages in the order in which they were
 * released. `driver.ts` routes its releases through this class while all consumers are shutting down.
 *
 * The engine releases the buffered messages first, and the older in-flight ones last, which would reorder them. So the
 * releases are collected in memory (`shelf.ts`) until the pipeline is empty, and are then sent to the broker oldest
 * first. The messages that the adapter has prefetched are the newest, so the adapter releases them last.
 */
import type { Clock, Timer } from '../contract/runtime/clock.ts'
import { type Arrival, releaseInOrder } from './arrival.ts'
import type { Shelf } from './shelf.ts'

/**
 * How long a release waits for older messages that are still in flight. Without this limit, a long drain would keep the
 * buffered messages from other workers.
 */
const GATHER_MS = 1_000

export class OrderedStop {
  readonly shelf: Shelf
  readonly clock: Clock
  /** The pending result of each collected release. The engine awaits it, and retries the release if it fails. */
  readonly #answers = new Map<Arrival, PromiseWithResolvers<unknown>>()
  #adaptersTurn = Promise.withResolvers<void>()
  #timer: Timer | undefined
  #outlastsDrain = false

  constructor(shelf: Shelf, clock: Clock) {
    this.shelf = shelf
    this.clock = clock
  }

  /**
   * Makes releases keep their order even if the shutdown takes longer than `GATHER_MS`. After that time, the engine is
   * told that its releases have succeeded, but the messages really stay in memory until the running handlers have
   * finished.
   */
  outlastDrains(): void {
    this.#outlastsDrain = true
  }

  /**
   * Collects the release of one message. The promise normally settles with the broker's response, once the release has
   * been sent.
   */
  release(arrival: Arrival): Promise<unknown> {
    // Reuse a pending result. A newly started consumer may have taken the message from the in-memory buffer, and may
    // now release it a second time.
    const answer = this.#answers.getOrInsertComputed(arrival, () => Promise.withResolvers<unknown>())
    this.shelf.add(arrival, 0)
    this.#startTimer()
    return answer.promise
  }

  /** Resolves when the adapter may release its prefetched messages. */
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

  /** Resolves the `whenReleased()` promise, so that the adapter releases its prefetched messages. */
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
