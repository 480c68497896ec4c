/**
 * Deletes the old outcomes of the queues that no process uses. A queue tidies itself only during its own calls.
 *
 * So a process that settles messages now and then visits each queue of its store, one call at a time. An idle process sends no call.
 */
import { inBackground } from '../../contract/runtime/background.ts'
import { REAL_CLOCK } from '../../contract/runtime/clock.ts'

const MIN_PAUSE_MS = 600_000
const MAX_PAUSE_MS = 86_400_000
/** The pause is so many times as long as the last round. So a store with very many queues or keys gets fewer rounds. */
const PAUSE_FACTOR = 1_000

export interface TidiedDriver {
  /** Deletes some of the outcomes, finished messages and dead letters that are past their retention. Resolves to whether more may be left. */
  tidy(): Promise<boolean>
  close(): Promise<void>
}

export interface TidiedStore {
  queueNames(): Promise<readonly string[]>
  open(queue: string): TidiedDriver
  /** A round ends when the process has closed its last queue. */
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

  /** Never rejects: a user may lack the right to list the queues or to use one, and the next round tries again. */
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
