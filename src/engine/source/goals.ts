/**
 * The queues that a flow was asked to finish, by `until` or by `drain`. A signal that comes before their end leaves the flow unfinished.
 */
import { CancelledError } from '../../contract/errors.js'
import type { SourceOptions } from '../../contract/queue.js'

/** Ends the operators at a cut. It does not say that a signal has come, because `source.stop()` may cause a cut too. */
export class CutError extends CancelledError {}

export class Goals {
  readonly #isReached = new Map<string, boolean>()

  get areReached(): boolean {
    return [...this.#isReached.values()].every(Boolean)
  }

  /** A flow that empties a queue again and again is a service that polls. So only its first round counts. */
  add(queue: string, until: SourceOptions['until']): void {
    if (until === 'idle' || (until && !this.#isReached.has(queue))) this.#isReached.set(queue, false)
  }

  onReached(queue: string): void {
    this.#isReached.set(queue, true)
  }
}

/** Lets a sink whose signal has already aborted know of an `until`, without starting its flow. */
const flowsWithGoal = new WeakSet<object>()

export function markGoal<F extends object>(flow: F, hasGoal: boolean): F {
  if (hasGoal) flowsWithGoal.add(flow)
  return flow
}

export function hasGoal(flow: object): boolean {
  return flowsWithGoal.has(flow)
}
