/**
 * Plans an exact call: takes the inboxes over, and runs the steps.
 */
import { limitsDeadLetters } from '../../../contract/checks.js'
import { ExactCopy, type ExactHost } from '../copy/exact-copy.js'
import type { Row } from '../copy/rows.js'
import type { Snapshot, Snapshots, Wants } from '../copy/snapshot.js'
import { takeOver } from '../transactions/entries.js'
import { Attempt, type Pending } from './attempt.js'
import type { Call } from './calls.js'

/** The steps of one call, and what their earlier tries have found out. */
export interface Batch {
  readonly queue: string
  readonly steps: readonly Pending[]
  readonly wanted: Map<string, Wants>
  readonly pinned: Set<string>
  readonly writer: number
  readonly waiter: number | undefined
  /** The steps pass the inbox. */
  readonly isUrgent?: true
  /** The call gives up if the lock is busy. */
  readonly neverWaits?: true
  /** Whether a caller in this process waits for the outcome of a message that is no request. */
  isWatching(): boolean
}

/** For so long other processes send a hint for each end. A waiting caller reads its outcome more often, which extends the time. */
const WATCHED_MS = 120_000

export class ExactAttempt extends Attempt<ExactCopy> implements ExactHost {
  readonly claims: number
  readonly pinned: ReadonlySet<string>
  readonly skipsUpkeep: boolean
  isTakingOver = true
  readonly call: Call

  constructor({ queue, steps, wanted, pinned, waiter, isWatching }: Batch, snapshots: Snapshots) {
    super(queue, snapshots, wanted)
    this.claims = steps.reduce((sum, { kind }) => sum + (kind?.verb === 'claim' ? kind.request.max : 0), 0)
    this.pinned = pinned
    this.skipsUpkeep = steps.every(({ kind }) => kind?.verb === 'read') && isAtRest(snapshots.get(queue), this.now)
    const own = this.enter(queue)
    for (const name of wanted.keys()) takeOver(this.enter(name))
    this.isTakingOver = false
    this.runSteps(steps)
    if (own.exists && own.watchedUntil < this.now + WATCHED_MS / 2 && isWatching())
      own.watchedUntil = this.now + WATCHED_MS
    const changes = [...this.copies.values()].map((copy) => copy.toChange())
    this.call = { now: this.now, changes, ...(this.claims > 0 && { waiter }) }
  }

  /** No step runs before the whole inbox is taken over, because the step might miss a committed message or ack. */
  override get isFull(): boolean {
    return super.isFull || [...this.copies.values()].some((copy) => copy.isOutdated || copy.hasEntriesLeft)
  }

  get hasChanges(): boolean {
    return this.call.changes.some((change) => 'state' in change)
  }

  /** Whether the server will touch each message of a queue. */
  get isLong(): boolean {
    return [...this.copies.values()].some((copy) => copy.isOutdated)
  }

  protected newCopy(queue: string, snapshot: Snapshot): ExactCopy {
    return new ExactCopy(queue, this, snapshot)
  }
}

/** Whether the rows of a snapshot stay as they are, whatever the upkeep of their queue does. */
function isAtRest(snapshot: Snapshot | undefined, now: number): boolean {
  if (snapshot?.inbox.length !== 0) return false
  const trims = limitsDeadLetters(snapshot.state.explicitSettings?.retention)
  const mayChange = (row: Row | undefined): boolean =>
    row !== undefined && (row.message.dueAt <= now || (trims && row.message.state === 'dead'))
  return ![...snapshot.rows.values()].some(mayChange)
}
