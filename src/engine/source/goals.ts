/**
 * Tracks which queues a flow was asked to work off completely, by the option `until` or the sink `drain`, and whether
 * it has done so. If a signal stops the flow before that, the sink rejects, so that the caller does not assume that the
 * work is done. `Scope.isUnfinished` makes that check.
 */

import type { SourceOptions } from '../../contract/api/queue.ts'
import { CancelledError } from '../../contract/errors/errors.ts'
import type { Consumer } from './consumer.ts'

/**
 * The error that ends RxJS operators when a shutdown stops them without letting them complete. It does not imply that a
 * signal has aborted, because `source.stop()` can cause it too.
 */
export class CutError extends CancelledError {}

export class Goals {
  readonly #byQueue = new Map<string, { isReached: boolean }>()

  get areReached(): boolean {
    return this.#byQueue.values().every(({ isReached }) => isReached)
  }

  /**
   * Records that a source with `until` must work off this queue. A flow that restarts such a source, for example with
   * `repeat`, is a polling service that is never done. So only its first round must finish, unless `until` is `'idle'`.
   */
  add(queue: string, until: SourceOptions['until']): void {
    if (until === 'idle' || (until && !this.#byQueue.has(queue))) this.#byQueue.set(queue, { isReached: false })
  }

  /**
   * Marks the queue as worked off when this consumer ends by itself, and not by a shutdown. The queue's entry is looked
   * up now, because a `switchMap` may replace it with a newer one before this consumer closes.
   */
  follow(queue: string, consumer: Pick<Consumer<unknown>, 'closed' | 'wasStopped'>): void {
    const goal = this.#byQueue.get(queue)
    void consumer.closed.then(() => {
      if (goal && !consumer.wasStopped) goal.isReached = true
    })
  }
}

/**
 * The flows with a source that has the option `until`. A sink whose signal has already aborted never starts its flow,
 * and looks here to learn whether that leaves work unfinished.
 */
const flowsWithGoal = new WeakSet<object>()

export function markGoal<F extends object>(flow: F, hasGoal: boolean): F {
  if (hasGoal) flowsWithGoal.add(flow)
  return flow
}

export function hasGoal(flow: object): boolean {
  return flowsWithGoal.has(flow)
}
