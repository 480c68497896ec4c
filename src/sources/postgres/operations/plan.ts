/**
 * Runs some operations in memory, on working sets of their queues. A plan stores nothing and answers no caller.
 *
 * If an operation reads a row that the process has not loaded, the plan has *missed*, and its answers are void. The executor then
 * loads the missed rows and makes a new plan.
 */
import type { Caller } from '../../../contract/driver/caller.ts'
import type { Operation, OperationKind } from '../../backend/store-driver.ts'
import { type Snapshot, type Snapshots, Wants } from '../working-set/snapshot.ts'
import { NO_STATE } from '../working-set/state.ts'
import type { SetHost, WorkingSet } from '../working-set/working-set.ts'

/** An operation that waits for its answer. */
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

/** A call takes no further operation once its change is so large. */
const FULL_BYTES = 4 * 1024 * 1024

export abstract class Plan<Working extends WorkingSet> implements SetHost {
  readonly queue: string
  readonly snapshots: Snapshots
  readonly wanted: Map<string, Wants>
  readonly now: number
  /** A working set for each queue that the operations touch. Their own queue comes first. */
  readonly sets = new Map<string, Working>()
  /** The answers of the operations that have run. The other operations must wait for the next call. */
  readonly answers: Answer[] = []
  hasMissed = false
  bytes = 0

  /** The plan adds the rows that it has missed to `wanted`, which the next load reads. */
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

  /** Makes the next load read all rows that the operations have used. Call this if they ran on cached rows, which may be stale. */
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
