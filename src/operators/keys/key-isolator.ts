/**
 * One subscription of `bulkhead`. It promises no order, so one message's release or retry changes nothing for the others.
 */
import type { Scope } from '../../engine/consumer/scope.js'
import type { BaseFlow } from '../../engine/flow/flow.js'
import { KeyQueues, type Place, type QueuePlan } from './key-queues.js'
import { type Bounds, LookAhead } from './look-ahead.js'

export class KeyIsolator extends KeyQueues {
  readonly #lookAhead: LookAhead

  constructor(plan: QueuePlan & Bounds, flow: BaseFlow<unknown>, scope: Scope) {
    super(plan, flow, scope, scope.demand)
    this.#lookAhead = new LookAhead(plan, scope.splitTurns)
  }

  protected get excess(): number {
    return this.#lookAhead.excess
  }

  /** A blocker causes only one flush, because it may also hang in a stage. */
  protected override onFlush(): void {
    this.blockers.clear()
  }

  protected onWait({ delivery }: Place): void {
    this.#lookAhead.add(delivery)
  }

  protected onWaitEnded({ delivery }: Place): void {
    this.#lookAhead.remove(delivery)
  }
}
