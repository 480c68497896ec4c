/**
 * Makes concurrent splits take turns. A split, such as `flatMapPayload`, turns one message into many parts, for example
 * a file into its rows. With this class, the messages that are being split emit their parts round-robin, and a
 * downstream operator can pause the splitting of a single message. It is enabled by `isolateKeys` or a `bulkhead`.
 *
 * Without it, a large file would fill nearly all of each downstream `batch`, and a small file would get only one row
 * into each batch.
 */
import type { Clock } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../claim/held-claim.ts'

export class SplitTurns {
  #isEnabled = false
  #yielding: Promise<void> | undefined
  /**
   * The active pauses of each message that is being split into parts. It is a set, because several `bulkhead` operators
   * can pause the same message.
   */
  readonly #pauses = new WeakMap<HeldClaim, Set<Promise<void>>>()

  get isEnabled(): boolean {
    return this.#isEnabled
  }

  enable(): void {
    this.#isEnabled = true
  }

  /** Pauses the splitting of this message into parts. Returns the function that resumes it. */
  pause(whole: HeldClaim): () => void {
    const { promise, resolve } = Promise.withResolvers<void>()
    const pauses = this.#pauses.get(whole) ?? new Set()
    this.#pauses.set(whole, pauses.add(promise))
    return () => {
      pauses.delete(promise)
      resolve()
    }
  }

  /**
   * Yields to the event loop. All messages that are being split await the same promise, so that they resume together.
   * With separate promises, the first message would fill a whole batch with its parts before Node resumes the second.
   */
  yieldToEventLoop(clock: Clock): Promise<void> {
    if (!this.#isEnabled) return clock.yieldToEventLoop()
    this.#yielding ??= clock.yieldToEventLoop().then(() => {
      this.#yielding = undefined
    })
    return this.#yielding
  }

  /**
   * Resolves when the message `whole` may emit its next part, such as its next row: downstream has taken the previous
   * part (`leaving`), and no operator has paused this message.
   */
  async awaitTurn(whole: HeldClaim, leaving: Promise<void> | undefined): Promise<void> {
    await leaving
    for (const pause of this.#pauses.get(whole) ?? []) await pause
  }
}
