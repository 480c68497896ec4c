/**
 * Computes the changes for an *exact call*: a write that is based on a snapshot of the queues, and that the server
 * stores only if those queues are unchanged since the snapshot. `Executor` loads the snapshot and sends the result.
 *
 * Everything here runs in memory. First it applies each queue's inbox (the enqueues, acks and cancels that were
 * committed without the queue's lock). Then it runs the requested operations.
 */

import { isGroup } from '../../../contract/reserved/names.ts'
import { limitsDeadLetters } from '../../../contract/settings/settings-checks.ts'
import { takeOver } from '../transactions/entries.ts'
import { type ExactHost, ExactSet } from '../working-set/exact-set.ts'
import type { Row } from '../working-set/rows.ts'
import type { Snapshot, Snapshots, Wants } from '../working-set/snapshot.ts'
import type { Call } from './calls.ts'
import { type Pending, Plan } from './plan.ts'

/**
 * The operations to send in one database call, plus what earlier attempts have learnt, such as the rows that they need.
 */
export interface Batch {
  readonly queue: string
  readonly operations: readonly Pending[]
  /** Whether callers have given up, so that the call must no longer be sent. */
  readonly isWithdrawn: () => boolean
  /** For each queue, the rows that the next snapshot must include. */
  readonly wanted: Map<string, Wants>
  /** The tokens of the claims that were acked in a user's transaction that is still open. */
  readonly pinned: Set<string>
  /**
   * This process's id in notifications. `waiter` is the same id, but is set only while `LISTEN` works, so that the
   * process can be woken.
   */
  readonly writer: number
  readonly waiter: number | undefined
  /**
   * Runs the operations without first applying the pending entries of the table `inbox`. Used for renewals and acks
   * that cannot wait for a long inbox.
   */
  readonly isUrgent?: true
  /**
   * Set once these operations may create a group of a topic. They then hold the topic's semaphore, so this process
   * creates no other group of that topic at the same time.
   */
  readonly mayMakeGroup?: true
  /** Makes the call fail with the conflict `'busy'` instead of waiting for the lock. */
  readonly neverWaits?: true
  /**
   * Whether code in this process is waiting for the result of a message. `request()` does not count, because other
   * processes always send a notification for its reply.
   */
  isWatching(): boolean
}

/**
 * When some code waits for a message's result, the queue is marked as watched for this long. Meanwhile, all processes
 * send a notification for each message that ends. Code that is still waiting asks again, which renews the mark.
 */
const WATCHED_MS = 120_000

export class ExactPlan extends Plan<ExactSet> implements ExactHost {
  readonly claims: number
  readonly pinned: ReadonlySet<string>
  readonly skipsUpkeep: boolean
  isTakingOver = true
  readonly call: Call

  constructor({ queue, operations, wanted, pinned, waiter, isWatching }: Batch, snapshots: Snapshots) {
    super(queue, snapshots, wanted)
    this.claims = operations.reduce((sum, { kind }) => sum + (kind?.verb === 'claim' ? kind.request.max : 0), 0)
    this.pinned = pinned
    this.skipsUpkeep = operations.every(({ kind }) => kind?.verb === 'read') && isAtRest(snapshots.get(queue), this.now)
    const own = this.enter(queue)
    for (const name of wanted.keys()) takeOver(this.enter(name))
    this.isTakingOver = false
    this.runOperations(operations)
    if (own.exists && own.watchedUntil < this.now + WATCHED_MS / 2 && isWatching())
      own.watchedUntil = this.now + WATCHED_MS
    const changes = [...this.sets.values()].map((set) => set.toChange())
    this.call = { now: this.now, changes, ...(this.claims > 0 && { waiter }) }
  }

  /**
   * Whether no more operations may run in this plan. That is also the case until all entries of the table `inbox` are
   * applied. An operation could otherwise miss an enqueue or an ack that a user has already committed.
   */
  override get isFull(): boolean {
    return super.isFull || [...this.sets.values()].some((set) => set.isOutdated || set.hasEntriesLeft)
  }

  get hasChanges(): boolean {
    return this.call.changes.some((change) => 'state' in change)
  }

  get makesGroup(): boolean {
    const { exists, snapshot } = this.enter(this.queue)
    return isGroup(this.queue) && exists && snapshot.state.explicitSettings?.codec === undefined
  }

  /** Whether the call may take minutes, because the server will rewrite or delete each message of a queue. */
  get isLong(): boolean {
    return [...this.sets.values()].some((set) => set.isOutdated)
  }

  protected newSet(queue: string, snapshot: Snapshot): ExactSet {
    return new ExactSet(queue, this, snapshot)
  }
}

/**
 * Whether a read can skip the upkeep (the processing of due delays, leases and retention). That is the case if the
 * table `inbox` has no entries for the queue, and none of the loaded rows is due for a change.
 */
function isAtRest(snapshot: Snapshot | undefined, now: number): boolean {
  if (snapshot?.inbox.length !== 0) return false
  const trims = limitsDeadLetters(snapshot.state.explicitSettings?.retention)
  const mayChange = (row: Row | undefined): boolean =>
    row !== undefined && (row.message.dueAt <= now || (trims && row.message.state === 'dead'))
  return ![...snapshot.rows.values()].some(mayChange)
}
