/**
 * A *plan* is a dry run of some queue operations, such as enqueues and acks. It runs them on in-memory copies of the
 * PostgreSQL rows, and collects their results and the changed rows. `Executor` then sends the changes to the server,
 * and passes the results on. This file has the base class of the two kinds of plan, `QuickPlan` and `ExactPlan`.
 *
 * If an operation reads a row that is not in memory, the plan records a *miss*, and its results are invalid. The
 * executor then loads the missing rows, and makes a new plan.
 */
import type { Caller } from '../../../contract/driver/caller.ts'
import type { Operation, OperationKind } from '../../backend/store-driver.ts'
import { type Snapshot, type Snapshots, Wants } from '../working-set/snapshot.ts'
import { NO_STATE } from '../working-set/state.ts'
import type { SetHost, WorkingSet } from '../working-set/working-set.ts'

/** An operation whose caller is waiting for the result. */
export interface Pending {
  readonly perform: Operation<unknown>
  readonly kind: OperationKind | undefined
  readonly caller?: Caller | undefined
  resolve(value: unknown): void
  reject(error: unknown): void
}

export type Answer = { readonly value: unknown } | { readonly error: unknown }

export const NO_SNAPSHOT: Snapshot = {
  state: NO_STATE,
  rows: new Map(),
  keyQueues: new Map(),
  keyLimits: new Map(),
  lists: new Map(),
  inbox: [],
  hasLongerInbox: false,
}

/** Once a call's changes exceed this size, the remaining operations wait for the next call. */
const FULL_BYTES = 4 * 1024 * 1024

export abstract class Plan<Working extends WorkingSet> implements SetHost {
  readonly queue: string
  readonly snapshots: Snapshots
  readonly wanted: Map<string, Wants>
  readonly now: number
  /** The working set of each queue that the operations touch. The operations' own queue is first. */
  readonly sets = new Map<string, Working>()
  /** The results of the operations that have run, in order. Any further operations must wait for the next call. */
  readonly answers: Answer[] = []
  hasMissed = false
  bytes = 0

  /**
   * `wanted` lists the rows that the next snapshot must include. The plan adds each row that an operation needs but
   * that is not loaded.
   */
  constructor(queue: string, snapshots: Snapshots, wanted: Map<string, Wants>) {
    this.queue = queue
    this.snapshots = snapshots
    this.wanted = wanted
    this.now = snapshots.now
  }

  protected abstract newSet(queue: string, snapshot: Snapshot): Working

  get isFull(): boolean {
    return this.bytes > FULL_BYTES
  }

  enter(queue: string): Working {
    let set = this.sets.get(queue)
    if (!set) {
      const snapshot = this.snapshots.get(queue)
      if (!snapshot) this.miss(queue)
      set = this.newSet(queue, snapshot ?? NO_SNAPSHOT)
      this.sets.set(queue, set)
    }
    return set
  }

  miss(queue: string): Wants {
    this.hasMissed = true
    if (!this.wanted.has(queue)) this.wanted.set(queue, new Wants())
    return this.wanted.get(queue) as Wants
  }

  grow(bytes: number): void {
    this.bytes += bytes
  }

  /**
   * Makes the next snapshot include every row that the operations have used. Call it if they ran on cached rows, which
   * may be stale.
   */
  wantAll(): void {
    for (const set of this.sets.values()) set.missAll()
  }

  protected runOperations(operations: readonly Pick<Pending, 'perform'>[]): void {
    const set = this.enter(this.queue)
    for (const { perform } of operations) {
      if (this.isFull) return
      try {
        this.answers.push({ value: perform(set) })
      } catch (error) {
        this.answers.push({ error })
      }
    }
  }
}
