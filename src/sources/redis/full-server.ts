/**
 * Lets the outcomes and the indexes of listings of all queues yield when the server has refused an enqueue for lack of memory.
 *
 * A queue checks its outcomes only during its own calls. So those of a quiet queue would otherwise keep new messages out for an hour.
 */
import { inBackground } from '../../contract/runtime/background.ts'
import { type Clock, waitAtMost } from '../../contract/runtime/clock.ts'

/** The longest wait of an enqueue. The scan for the names of the queues can take longer. */
const MAX_WAIT_MS = 2_000
/** After a round that has freed nothing, the next one waits so many times as long as that round has taken, and a second at least. */
const PAUSE_FACTOR = 100
const MIN_PAUSE_MS = 1_000

export interface FullStore {
  readonly clock: Clock
  queueNames(): Promise<readonly string[]>
  /** Resolves to whether the queue has deleted anything. */
  shrink(queue: string): Promise<boolean>
}

export class FullServer {
  readonly store: FullStore
  #round: Promise<boolean> | undefined
  #pausedUntil = 0

  constructor(store: FullStore) {
    this.store = store
  }

  /** Resolves to whether the enqueue should try again. The enqueues of one moment share a round. Never rejects. */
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

  /** A user may lack the right to list the queues, or to use one. */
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
