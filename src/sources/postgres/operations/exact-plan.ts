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

/** The operations of one call, together with what earlier plans for them have learnt. */
export interface Batch {
  readonly queue: string
  readonly operations: readonly Pending[]
  /** Whether callers have given up, so that the call must no longer be sent. */
  readonly isWithdrawn: () => boolean
  /** The rows that the next load must read, by queue. */
  readonly wanted: Map<string, Wants>
  /** The tokens of the claims that were acked in a user's transaction that is still open. */
  readonly pinned: Set<string>
  /** This process's id in notifications. `waiter` is the same id, but is set only while the process is listening. */
  readonly writer: number
  readonly waiter: number | undefined
  /** Runs the operations without applying the inbox first. */
  readonly isUrgent?: true
  /**
   * Set once the call holds its topic's semaphore, so no other call of this process is creating a group of that topic.
   */
  readonly mayMakeGroup?: true
  /** Makes the call fail with the conflict `'busy'` instead of waiting for the lock. */
  readonly neverWaits?: true
  /**
   * Whether a caller in this process waits for an outcome. The reply to a `request()` does not count, because it is
   * always announced.
   */
  isWatching(): boolean
}

/**
 * After a caller has asked for an outcome, all processes announce each ended message of the queue for this long. A
 * caller that is still waiting asks again before the time is up.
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
   * Also true while inbox entries are left, so no operation runs before the whole inbox is applied. It could otherwise
   * miss a committed message or ack.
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
 * Whether upkeep could not change the loaded rows: the inbox is empty, and none of the rows is due. A read can then
 * skip the upkeep.
 */
function isAtRest(snapshot: Snapshot | undefined, now: number): boolean {
  if (snapshot?.inbox.length !== 0) return false
  const trims = limitsDeadLetters(snapshot.state.explicitSettings?.retention)
  const mayChange = (row: Row | undefined): boolean =>
    row !== undefined && (row.message.dueAt <= now || (trims && row.message.state === 'dead'))
  return ![...snapshot.rows.values()].some(mayChange)
}
