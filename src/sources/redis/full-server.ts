/**
 * Frees memory after Redis has rejected an enqueue as out of memory. `Batcher` then retries the enqueue.
 *
 * It asks every queue to delete what it can spare: surplus *outcomes* (the records of how messages ended), and an
 * optional index that only speeds up listings. A queue normally deletes old outcomes only while it is in use. Without
 * this file, the outcomes of an idle queue could keep the server full for an hour.
 */
import { inBackground } from '../../contract/runtime/background.ts'
import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'

/**
 * The longest time that a rejected enqueue waits for other queues to free memory. Scanning for the queue names can take
 * longer than this.
 */
const MAX_WAIT_MS = 2_000
/**
 * After an attempt to free memory has freed nothing, the next attempt waits this many times as long as that attempt
 * took, and at least `MIN_PAUSE_MS`.
 */
const PAUSE_FACTOR = 100
const MIN_PAUSE_MS = 1_000

export interface FullStore {
  readonly clock: Clock
  queueNames(): Promise<readonly string[]>
  /** Asks a queue to free memory. Resolves to whether it deleted anything. */
  shrink(queue: string): Promise<boolean>
}

export class FullServer {
  readonly store: FullStore
  #round: Promise<boolean> | undefined
  #pausedUntil = 0

  constructor(store: FullStore) {
    this.store = store
  }

  /**
   * Asks all queues to free memory, or waits for the attempt that is already running. Resolves to whether the rejected
   * enqueue should be retried. Resolves to `false` immediately if a recent attempt has freed nothing. Never rejects.
   */
  async makeRoom(refused: string): Promise<boolean> {
    const { clock } = this.store
    if (clock.now() < this.#pausedUntil) return false
    this.#round ??= inBackground(() => this.#shrinkAll(refused))
    let hasFreed = false
    await waitAtMost(
      clock,
      MAX_WAIT_MS,
      this.#round.then((result) => (hasFreed = result)),
    )
    return hasFreed
  }

  /**
   * Asks every queue to free memory. Errors are ignored, because the Redis user may lack the permission to list the
   * queues, or to use one of them.
   */
  async #shrinkAll(refused: string): Promise<boolean> {
    const { store } = this
    const beganAt = store.clock.now()
    const names = await store.queueNames().catch(() => [refused])
    const hasFreed = (await Promise.all(names.map((name) => store.shrink(name).catch(() => false)))).includes(true)
    const now = store.clock.now()
    if (!hasFreed) this.#pausedUntil = now + Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (now - beganAt))
    this.#round = undefined
    return hasFreed
  }
}
