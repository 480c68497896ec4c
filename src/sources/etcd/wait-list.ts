/**
 * A list in etcd through which competing processes take turns to write to one queue. `Store` waits for its turn before
 * each transaction.
 *
 * Every change to a queue checks and rewrites the same etcd key, its *head*. So if several processes write at once,
 * one commits and the others get a conflict. The wait list prevents repeated conflicts:
 *
 *   after a conflict  the process joins the list, if it has an etcd watch on the queue
 *   in the list       it sends its transaction once all processes ahead of it have written
 *   after a commit    it moves to the end of the list, or leaves if it is the only entry
 *
 * Only a watch shows a process when the others have written. A process without consumers normally has no watch, so
 * after a conflict it retries immediately. If that retry fails too, or if conflicts are frequent, it starts a watch.
 *
 * A process that has waited too long writes out of turn, and removes the first entry, whose process has probably
 * exited. That is safe, because correctness only depends on the comparison of the head. A process that is far from etcd
 * needs more time, so each entry states how long to wait for it.
 */
import type { Clock, Timer } from '../../contract/runtime/clock.ts'
import type { Get, KeyValue, Op } from './client/client.ts'
import { endOf, type Keys } from './records.ts'

/**
 * How long a process waits for the processes ahead of it to write, as a multiple of its average transaction time. That
 * time is capped by `MAX_TXN_MS`, so the wait is at most one second.
 */
const WAIT_TXNS = 20
const MIN_WAIT_MS = 20
const MIN_TURN_MS = 3
/**
 * The cap on a measured transaction time. A slower transaction was delayed by an outage, and must not inflate the
 * waits.
 */
const MAX_TXN_MS = 50
/**
 * After this many conflicts, each within `apartMs` of the previous one, the process starts an etcd watch. Keeping its
 * cache current that way is cheaper than the retries.
 */
const FREQUENT = { conflicts: 3, apartMs: 250 }

export class WaitList {
  readonly clock: Clock
  /**
   * Whether this process has a watch on the queue. Without one, it cannot see when the processes ahead have written.
   */
  isWatched = false
  readonly #prefix: string
  /** The etcd key of this process's entry. */
  readonly #own: string
  /** This process's entry as last read, or `undefined` if it is not in the list. */
  #entry: KeyValue | undefined
  /** The entries of the processes that may write before this one, in the order of their turns. */
  #ahead: readonly KeyValue[] = []
  /**
   * For each entry that the watch has reported as changed, its latest revision. A watch event can arrive before a
   * response that still lists the entry's older revision, and this map shows that the response is outdated.
   */
  readonly #changed = new Map<string, number>()
  /** How many other processes are in the wait list. */
  others = 0
  /** The entry of a process that missed its turn, and has probably exited. The next commit deletes it. */
  #overdue: string | undefined
  /** How long a transaction takes, on average. */
  #txnMs = 1
  /** How many transactions in a row had a conflict. */
  #conflicts = 0
  /** The current run of conflicts in quick succession, even if there were commits between them. */
  #streak = { conflicts: 0, endsAt: 0 }
  /** The wait for our turn that is in progress, if any. */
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

  /**
   * Whether other processes are competing to write: some are in the wait list, or our last two transactions both had
   * conflicts. This process then needs an etcd watch, to see when it is its turn.
   */
  get hasRivals(): boolean {
    return this.others > 0 || this.#conflicts > 1
  }

  /**
   * Whether our transactions often conflict, because the cached state of the queue is stale. That is typical for a
   * steady producer whose messages a worker claims immediately.
   */
  get conflictsOften(): boolean {
    return this.#streak.conflicts >= FREQUENT.conflicts && this.clock.now() < this.#streak.endsAt
  }

  /** Reads the wait list. Must be the last `Op` of a transaction, because the store passes the last result to `update`. */
  get readOp(): Get {
    return { get: this.#prefix, end: endOf(this.#prefix) }
  }

  /**
   * The etcd operations to add to a successful write. They move this process to the end of the wait list, or remove it
   * if no other process is waiting.
   */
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

  /** Writes our entry. Entries are ordered by revision, so every put moves it to the end of the list. */
  get #enterOp(): Op {
    return { put: this.#own, value: Buffer.from(this.#waitMs.toFixed()) }
  }

  /** How long others should wait for this process, given its average transaction time. */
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

  /** Updates the state from the entries that a transaction has read. */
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

  /** Clears the local state when this process leaves the list, and ends any wait in progress. */
  forgetEntries(): void {
    this.update([], true)
    this.#wait?.timer.stop()
    this.#wait?.end()
  }

  /** Called when the watch reports a changed entry, which means that its process has written or left. */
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
   * Resolves when all processes ahead have written, or when the list has not moved for longer than any of them should
   * need. The result says whether this process had to wait.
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
