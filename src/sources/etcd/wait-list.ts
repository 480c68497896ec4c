/**
 * The wait list in which processes wait for their turn to write to one queue.
 *
 * Each transaction compares the head of the queue. If several processes write at once, one commits and the others have
 * a conflict. The wait list saves them from more conflicts:
 *
 *   after a conflict  the process enters the wait list, if it has a watch
 *   in the wait list  it sends its transaction when all processes ahead of it have written
 *   after a commit    it goes to the end of the wait list, or leaves if it is the only one there
 *
 * Only a watch shows when the others have written. A process without consumers has none, so it tries again at
 * once. If that does not help, or if it needs a second try again and again, it starts a watch.
 *
 * A process that has waited too long writes out of turn, and removes the first of the wait list. That is safe, because the
 * head decides. A process far from etcd needs longer than the others, so each entry says how long to wait for it.
 */
import type { Clock, Timer } from '../../contract/runtime/clock.ts'
import type { Get, KeyValue, Op } from './client/client.ts'
import { endOf, type Keys } from './records.ts'

/** How long a process waits for those ahead of it, in transactions. With `MAX_TXN_MS` that is a second at most. */
const WAIT_TXNS = 20
const MIN_WAIT_MS = 20
const MIN_TURN_MS = 3
/** A slower transaction was held up by an outage. It must not make the processes wait longer for each other. */
const MAX_TXN_MS = 50
/** After so many conflicts, each soon after the one before, a watch costs less than the second tries. */
const FREQUENT = { conflicts: 3, apartMs: 250 }

export class WaitList {
  readonly clock: Clock
  /** Whether a watch shows when other processes write. Without it a process cannot wait for the one ahead. */
  isWatched = false
  readonly #prefix: string
  /** The name of our key in the wait list. */
  readonly #own: string
  /** The key that is our entry in the wait list. */
  #entry: KeyValue | undefined
  /** The entries ahead of ours, the first of the wait list first. */
  #ahead: readonly KeyValue[] = []
  /** The revisions of entries that have changed since our last wait. The watch may be faster than an answer. */
  readonly #changed = new Map<string, number>()
  /** How many other processes are in the wait list. */
  others = 0
  /** The entry of a process that did not write in time. Most likely it is gone. */
  #overdue: string | undefined
  /** How long a transaction takes, on average. */
  #txnMs = 1
  /** How many transactions in a row had a conflict. */
  #conflicts = 0
  /** The conflicts that came soon after each other, with or without commits between them. */
  #streak = { conflicts: 0, endsAt: 0 }
  /** The running wait for our turn. */
  #wait: { readonly end: () => void; readonly ms: number; timer: Timer } | undefined
  #turn: Promise<void> | undefined

  constructor(keys: Keys, holder: string, clock: Clock) {
    this.clock = clock
    this.#prefix = keys.waitList
    this.#own = keys.waitList + holder
  }

  get isInWaitList(): boolean {
    return this.#entry !== undefined
  }

  /** Whether others stand in the wait list, or our last two transactions had conflicts. The process then needs a watch. */
  get hasRivals(): boolean {
    return this.others > 0 || this.#conflicts > 1
  }

  /** Whether the head is mostly out of date, as for a steady producer whose messages a worker takes at once. */
  get conflictsOften(): boolean {
    return this.#streak.conflicts >= FREQUENT.conflicts && this.clock.now() < this.#streak.endsAt
  }

  /** Reads the wait list. Must be the last `Op` of a transaction, because the store passes the last result to `update`. */
  get readOp(): Get {
    return { get: this.#prefix, end: endOf(this.#prefix) }
  }

  /** Moves to the end of the wait list, or leaves it if no other process is there. */
  get opsOnCommit(): Op[] {
    const removals = this.#overdue === undefined ? [] : [{ delete: this.#overdue }]
    if (!this.isInWaitList) return removals
    return [...removals, this.others > 0 ? this.#enterOp : this.leaveOp]
  }

  get opsOnConflict(): Op[] {
    return this.isInWaitList || !this.isWatched ? [] : [this.#enterOp]
  }

  get leaveOp(): Op {
    return { delete: this.#own }
  }

  /** Entries are in the order of their revisions, so a new put is an entry at the end. */
  get #enterOp(): Op {
    return { put: this.#own, value: Buffer.from(this.#waitMs.toFixed()) }
  }

  /** How long to wait for a process that is as fast as this one. */
  get #waitMs(): number {
    return Math.max(MIN_WAIT_MS, WAIT_TXNS * this.#txnMs)
  }

  /** How long a process needs to write, and all others to see it. */
  get turnMs(): number {
    return MIN_TURN_MS + 2 * this.#txnMs
  }

  recordDuration(txnMs: number): void {
    this.#txnMs = (this.#txnMs + Math.min(txnMs, MAX_TXN_MS)) / 2
  }

  /** Takes over the entries that a transaction has read. */
  update(entries: readonly KeyValue[], hasCommitted: boolean): void {
    this.#conflicts = hasCommitted ? 0 : this.#conflicts + 1
    if (!hasCommitted) this.#extendStreak()
    this.#overdue = undefined
    this.#entry = entries.find(({ key }) => key === this.#own)
    const others = entries.filter(({ key }) => key !== this.#own)
    this.others = others.length
    const { revision: ours = Number.POSITIVE_INFINITY } = this.#entry ?? {}
    this.#ahead = others
      .filter((entry) => entry.revision < ours && !this.#hasChanged(entry))
      .sort((a, b) => a.revision - b.revision)
  }

  /** This process leaves the wait list. */
  forgetEntries(): void {
    this.update([], true)
    this.#wait?.timer.stop()
    this.#wait?.end()
  }

  /** The watch shows that a process has changed its entry, so it has written. */
  onChange(key: string, revision: number): void {
    this.#changed.set(key, revision)
    const ahead = this.#ahead.filter((entry) => !this.#hasChanged(entry))
    if (ahead.length === this.#ahead.length) return
    this.#ahead = ahead
    const wait = this.#wait
    if (!wait) return
    wait.timer.stop()
    if (ahead.length === 0) wait.end()
    else wait.timer = this.clock.after(wait.ms, wait.end)
  }

  /**
   * Fulfils when all processes ahead have written, or when the wait list has stood still for longer than any of them needs.
   * The value says whether this process had to wait.
   */
  async awaitTurn(): Promise<boolean> {
    this.#changed.clear()
    if (this.#ahead.length === 0 || !this.isWatched) return false
    this.#turn ??= this.#waitForOthers()
    await this.#turn
    return true
  }

  async #waitForOthers(): Promise<void> {
    const ms = Math.max(this.#waitMs, ...this.#ahead.map(({ value }) => Number(value)))
    await new Promise<void>((end) => {
      this.#wait = { end, ms, timer: this.clock.after(ms, end) }
    })
    this.#wait = undefined
    this.#turn = undefined
    this.#overdue = this.#ahead[0]?.key
    this.#ahead = []
  }

  #extendStreak(): void {
    const [now, { conflicts, endsAt }] = [this.clock.now(), this.#streak]
    this.#streak = { conflicts: now < endsAt ? conflicts + 1 : 1, endsAt: now + FREQUENT.apartMs }
  }

  #hasChanged({ key, revision }: KeyValue): boolean {
    return (this.#changed.get(key) ?? 0) > revision
  }
}
