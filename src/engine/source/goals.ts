/**
 * The queues that a flow was asked to finish, by `until` or by `drain`. A signal that comes before their end leaves the flow unfinished.
 */

import type { SourceOptions } from '../../contract/api/queue.ts'
import { CancelledError } from '../../contract/errors/errors.ts'
import type { Consumer } from './consumer.ts'

/** Ends the operators at a cut. It does not say that a signal has come, because `source.stop()` may cause a cut too. */
export class CutError extends CancelledError {}

export class Goals {
  readonly #byQueue = new Map<string, { isReached: boolean }>()

  get areReached(): boolean {
    return this.#byQueue.values().every(({ isReached }) => isReached)
  }

  /** A flow that empties a queue again and again is a service that polls. So only its first round counts. */
  add(queue: string, until: SourceOptions['until']): void {
    if (until === 'idle' || (until && !this.#byQueue.has(queue))) this.#byQueue.set(queue, { isReached: false })
  }

  /** A consumer reaches only the goal of its start. After a `switchMap`, its queue may have a later one by its end. */
  follow(queue: string, consumer: Pick<Consumer<unknown>, 'closed' | 'wasStopped'>): void {
    const goal = this.#byQueue.get(queue)
    void consumer.closed.then(() => {
      if (goal && !consumer.wasStopped) goal.isReached = true
    })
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
