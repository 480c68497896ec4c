/**
 * Lets the open splits of a pipeline with `isolateKeys` or a `bulkhead` take turns, and pauses single splits.
 *
 * Without turns, the first split answers all requests of a `batch` in one go, and a small file gets only one row into each batch.
 */
import type { Clock } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../claim/held-claim.ts'

export class SplitTurns {
  #isEnabled = false
  #yielding: Promise<void> | undefined
  /** Several bulkheads can pause the same split. */
  readonly #pauses = new WeakMap<HeldClaim, Set<Promise<void>>>()

  get isEnabled(): boolean {
    return this.#isEnabled
  }

  enable(): void {
    this.#isEnabled = true
  }

  /** Returns the function that resumes the split of this claim. */
  pause(whole: HeldClaim): () => void {
    const { promise, resolve } = Promise.withResolvers<void>()
    const pauses = this.#pauses.get(whole) ?? new Set()
    this.#pauses.set(whole, pauses.add(promise))
    return () => {
      pauses.delete(promise)
      resolve()
    }
  }

  /** The splits come back together. Node would let the first one fill a whole batch before it wakes the second. */
  yieldToEventLoop(clock: Clock): Promise<void> {
    if (!this.#isEnabled) return clock.yieldToEventLoop()
    this.#yielding ??= clock.yieldToEventLoop().then(() => {
      this.#yielding = undefined
    })
    return this.#yielding
  }

  /** Resolves when the split may make its next part. Its last part is `leaving` the stage. */
  async awaitTurn(whole: HeldClaim, leaving: Promise<void> | undefined): Promise<void> {
    await leaving
    for (const pause of this.#pauses.get(whole) ?? []) await pause
  }
}
