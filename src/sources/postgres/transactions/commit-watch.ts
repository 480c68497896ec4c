/**
 * Waits for the transactions in which this process has enqueued, and has their entries taken over after the commit.
 *
 * A `NOTIFY` in each transaction would do the same. But such a commit holds a lock of the whole server while it waits for the disk.
 */
import { inBackground } from '../../../contract/background.js'
import { REAL_CLOCK, sleep } from '../../../contract/clock.js'
import type { Database } from '../connection/database.js'

const MIN_WAIT_MS = 10
const MAX_WAIT_MS = 250

export class CommitWatch {
  /** The ids of the transactions that may still be open. */
  readonly #open = new Set<string>()
  #waitMs = MIN_WAIT_MS
  #isWatching = false

  constructor(
    readonly database: Database,
    readonly onEnd: () => void,
  ) {}

  get hasOpenTransactions(): boolean {
    return this.#open.size > 0
  }

  add(transaction: string): void {
    this.#open.add(transaction)
    this.#waitMs = MIN_WAIT_MS
    if (!this.#isWatching) void inBackground(() => this.#watch())
  }

  stop(): void {
    this.#open.clear()
  }

  async #watch(): Promise<void> {
    this.#isWatching = true
    while (this.#open.size > 0) {
      await sleep(REAL_CLOCK, this.#waitMs, { unref: true })
      this.#waitMs = Math.min(2 * this.#waitMs, MAX_WAIT_MS)
      // After an error, the slow poll of the consumers finds the entries.
      if (this.#open.size > 0) await this.#check().catch(() => this.stop())
    }
    this.#isWatching = false
  }

  async #check(): Promise<void> {
    const ended = await this.database.select('ended_among($1)', [`{${[...this.#open]}}`])
    if (ended.filter((transaction) => this.#open.delete(transaction)).length > 0) this.onEnd()
  }
}
