import type { Step, StepKind } from '../../backend/store-driver.js'
import type { CopyHost, QueueCopy } from '../copy/queue-copy.js'
import { type Snapshot, type Snapshots, Wants } from '../copy/snapshot.js'
import { NO_STATE } from '../copy/state.js'

/** A step that waits for its answer. */
export interface Pending {
  readonly step: Step<unknown>
  readonly kind: StepKind | undefined
  readonly signal?: AbortSignal | undefined
  resolve(value: unknown): void
  reject(error: unknown): void
}

export type Answer = { readonly value: unknown } | { readonly error: unknown }

export const NO_SNAPSHOT: Snapshot = {
  state: NO_STATE,
  rows: new Map(),
  keyQueues: new Map(),
  lists: new Map(),
  inbox: [],
  hasLongerInbox: false,
}

/** A call takes no further step once its change is so large. */
const FULL_BYTES = 4 * 1024 * 1024

/** One try of some steps, on new copies of the queues that they use. It stores nothing and answers no caller. */
export abstract class Attempt<Copy extends QueueCopy> implements CopyHost {
  readonly now: number
  /** The first copy is that of the steps' own queue. */
  readonly copies = new Map<string, Copy>()
  /** The answers of the steps that have run. The other steps must wait for the next call. */
  readonly answers: Answer[] = []
  hasMissed = false
  bytes = 0

  /** The attempt adds its misses to `wanted`. */
  constructor(
    readonly queue: string,
    readonly snapshots: Snapshots,
    readonly wanted: Map<string, Wants>,
  ) {
    this.now = snapshots.now
  }

  protected abstract newCopy(queue: string, snapshot: Snapshot): Copy

  get isFull(): boolean {
    return this.bytes > FULL_BYTES
  }

  enter(queue: string): Copy {
    let copy = this.copies.get(queue)
    if (!copy) {
      const snapshot = this.snapshots.get(queue)
      if (!snapshot) this.miss(queue)
      copy = this.newCopy(queue, snapshot ?? NO_SNAPSHOT)
      this.copies.set(queue, copy)
    }
    return copy
  }

  miss(queue: string): Wants {
    this.hasMissed = true
    if (!this.wanted.has(queue)) this.wanted.set(queue, new Wants())
    return this.wanted.get(queue) as Wants
  }

  grow(bytes: number): void {
    this.bytes += bytes
  }

  /** Lets the next snapshot have all rows that the steps have used. Call this if the steps ran on remembered rows. */
  wantAll(): void {
    for (const copy of this.copies.values()) copy.missAll()
  }

  protected runSteps(steps: readonly Pick<Pending, 'step'>[]): void {
    const copy = this.enter(this.queue)
    for (const { step } of steps) {
      if (this.isFull) return
      try {
        this.answers.push({ value: step(copy) })
      } catch (error) {
        this.answers.push({ error })
      }
    }
  }
}
