/**
 * Detects the commit of a user's own transaction in which this process has enqueued or cancelled messages. It polls the
 * status of those transactions. When one ends, `within.ts` applies the committed operations to the queue, which wakes
 * the consumers.
 *
 * A `NOTIFY` in each transaction would be simpler, but such a commit holds a server-wide lock while it waits for the
 * disk.
 *
 * This process may exit right after the commit, before its next poll. So while a transaction is open, it sends a
 * heartbeat to the other processes. When the heartbeats stop, their consumers check the queue.
 */
import { inBackground } from '../../../contract/runtime/background.ts'
import { REAL_CLOCK, sleep } from '../../../contract/runtime/clock.ts'
import type { PostgresHints } from '../hints.ts'

const MIN_WAIT_MS = 10
const MAX_WAIT_MS = 250
const ANNOUNCE_EVERY_MS = 100
const SILENCE_MS = 400
/**
 * If no heartbeat was sent to other processes for this long, the pool may have to connect before it can send one.
 * `add()` then waits for the heartbeat, but only for `CONNECT_WAIT_MS`, because the user's transaction may be holding
 * the pool's last connection.
 */
const COLD_AFTER_MS = 5_000
const CONNECT_WAIT_MS = 100

export class CommitWatch {
  readonly queue: string
  readonly hints: PostgresHints
  readonly onEnd: () => void
  /** The ids of the transactions that may still be open. */
  readonly #open = new Set<string>()
  #waitMs = MIN_WAIT_MS
  #isWatching = false
  #announcedAt = Number.NEGATIVE_INFINITY
  #announcing: Promise<void> | undefined

  constructor(queue: string, hints: PostgresHints, onEnd: () => void) {
    this.queue = queue
    this.hints = hints
    this.onEnd = onEnd
  }

  get hasOpenTransactions(): boolean {
    return this.#open.size > 0
  }

  async add(transaction: string): Promise<void> {
    this.#open.add(transaction)
    this.#waitMs = MIN_WAIT_MS
    if (!this.#isWatching) void inBackground(() => this.#watch())
    const isCold = REAL_CLOCK.now() > this.#announcedAt + COLD_AFTER_MS
    this.#announce()
    if (isCold) await Promise.race([this.#announcing, sleep(REAL_CLOCK, CONNECT_WAIT_MS, { unref: true })])
  }

  stop(): void {
    this.#open.clear()
  }

  #announce(): void {
    if (REAL_CLOCK.now() < this.#announcedAt + ANNOUNCE_EVERY_MS) return
    this.#announcedAt = REAL_CLOCK.now()
    this.#announcing ??= inBackground(() => this.hints.announceCommit(this.queue, SILENCE_MS)).then(() => {
      this.#announcing = undefined
    })
  }

  async #watch(): Promise<void> {
    this.#isWatching = true
    while (this.#open.size > 0) {
      await sleep(REAL_CLOCK, this.#waitMs, { unref: true })
      this.#waitMs = Math.min(2 * this.#waitMs, MAX_WAIT_MS)
      // Stop watching after an error. The consumers then find the committed messages at their next periodic poll.
      if (this.#open.size > 0) await this.#check().catch(() => this.stop())
    }
    this.#isWatching = false
  }

  async #check(): Promise<void> {
    const ended = await this.hints.database.select('ended_among($1)', [`{${[...this.#open]}}`])
    if (ended.filter((transaction) => this.#open.delete(transaction)).length > 0) this.onEnd()
    if (this.hasOpenTransactions) this.#announce()
  }
}
