/**
 * Periodically deletes expired data in all queues of a store: the outcomes and history of finished messages, and dead
 * letters. Each queue normally cleans up during its own operations, so a queue that no process uses would keep that
 * data forever.
 *
 * There is no timer, so that an idle process sends nothing to the store. Instead, whenever this process acks or
 * otherwise settles a message, `BaseBackend` checks whether a clean-up is due. The clean-up then visits the queues one
 * after another, in the background.
 */
import { inBackground } from '../../contract/runtime/background.ts'
import { REAL_CLOCK } from '../../contract/runtime/clock.ts'

const MIN_PAUSE_MS = 600_000
const MAX_PAUSE_MS = 86_400_000
/**
 * The pause between two clean-ups of all queues is this multiple of the last clean-up's duration. So a store with very
 * many queues or keys is cleaned less often.
 */
const PAUSE_FACTOR = 1_000

export interface TidiedDriver {
  /**
   * Deletes a batch of the outcomes, history entries and dead letters that are past their retention. Resolves to
   * whether more may be left.
   */
  tidy(): Promise<boolean>
  close(): Promise<void>
}

export interface TidiedStore {
  queueNames(): Promise<readonly string[]>
  open(queue: string): TidiedDriver
  /** Whether the process still has an open queue. A running clean-up stops when this becomes `false`. */
  isInUse(): boolean
}

export class Tidying {
  readonly store: TidiedStore
  #dueAt = REAL_CLOCK.now() + MIN_PAUSE_MS

  constructor(store: TidiedStore) {
    this.store = store
  }

  beginIfDue(): void {
    if (REAL_CLOCK.now() >= this.#dueAt) void inBackground(() => this.#round())
  }

  /**
   * Cleans up each queue of the store once. Errors are ignored, because the database user may lack the permission to
   * list or use a queue. The next clean-up tries again.
   */
  async #round(): Promise<void> {
    const beganAt = REAL_CLOCK.now()
    this.#dueAt = Number.POSITIVE_INFINITY

    for (const name of await this.store.queueNames().catch(() => [])) {
      if (this.store.isInUse()) await this.#tidy(name).catch(() => {})
    }

    const pauseMs = PAUSE_FACTOR * (REAL_CLOCK.now() - beganAt)
    this.#dueAt = REAL_CLOCK.now() + Math.min(Math.max(pauseMs, MIN_PAUSE_MS), MAX_PAUSE_MS)
  }

  async #tidy(name: string): Promise<void> {
    const driver = this.store.open(name)
    try {
      while ((await driver.tidy()) && this.store.isInUse());
    } finally {
      await driver.close()
    }
  }
}
