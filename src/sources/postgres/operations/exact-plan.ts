/**
 * Plans an exact call: applies the inbox of each queue to its snapshot, and then runs the operations.
 */

import { isGroup } from '../../../contract/reserved/names.ts'
import { limitsDeadLetters } from '../../../contract/settings/settings-checks.ts'
import { takeOver } from '../transactions/entries.ts'
import { type ExactHost, ExactSet } from '../working-set/exact-set.ts'
import type { Row } from '../working-set/rows.ts'
import type { Snapshot, Snapshots, Wants } from '../working-set/snapshot.ts'
import type { Call } from './calls.ts'
import { type Pending, Plan } from './plan.ts'

/** The operations of one call, and what the earlier plans for them have found out. */
export interface Batch {
  readonly queue: string
  readonly operations: readonly Pending[]
  /** Whether the call must not be sent any more, because callers have given up. */
  readonly isWithdrawn: () => boolean
  /** The rows to load. */
  readonly wanted: Map<string, Wants>
  /** The tokens of the claims that callers have acked in transactions that are still open. */
  readonly pinned: Set<string>
  /** The number that names this process in notices. `waiter` is the same number, if the process listens for notices. */
  readonly writer: number
  readonly waiter: number | undefined
  /** The operations run before the inbox is applied. */
  readonly isUrgent?: true
  /** No other call of this process is making a group of the queue's topic. */
  readonly mayMakeGroup?: true
  /** The call gives up if the lock is busy. */
  readonly neverWaits?: true
  /** Whether a caller in this process waits for an outcome. The reply to a `request()` does not count, because it always has a notice. */
  isWatching(): boolean
}

/**
 * After a caller has asked for an outcome, all processes notify of each ended message for so long. A caller that still waits asks
 * again before that time is over.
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

  /** The plan applies the whole inbox before it runs an operation. Otherwise the operation might miss a committed message or ack. */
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

/** Whether no upkeep could change the loaded rows: the inbox is empty, and none of the rows is due. A read may then skip the upkeep. */
function isAtRest(snapshot: Snapshot | undefined, now: number): boolean {
  if (snapshot?.inbox.length !== 0) return false
  const trims = limitsDeadLetters(snapshot.state.explicitSettings?.retention)
  const mayChange = (row: Row | undefined): boolean =>
    row !== undefined && (row.message.dueAt <= now || (trims && row.message.state === 'dead'))
  return ![...snapshot.rows.values()].some(mayChange)
}
