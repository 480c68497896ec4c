/**
 * One subscription of `bulkhead`. It promises no order, so one message's release or retry changes nothing for the others.
 */

import type { BaseFlow } from '../../engine/border/flow.ts'
import { type Bounds, LookAhead } from '../../engine/lanes/shares/look-ahead.ts'
import type { Scope } from '../../engine/source/scope.ts'
import { KeyQueues, type Place, type QueuePlan } from './key-queues.ts'

export class Bulkhead extends KeyQueues {
  readonly #lookAhead: LookAhead
  /** How many deliveries in the handover have not waited for their key. */
  #newcomers = 0

  constructor(plan: QueuePlan & Bounds, flow: BaseFlow<unknown>, scope: Scope) {
    super(plan, flow, scope, scope.demand)
    this.#lookAhead = new LookAhead(plan, scope.splitTurns)
  }

  protected get excess(): number {
    return this.#lookAhead.excess
  }

  /**
   * Looks ahead also while all lanes are busy, until it has found a newcomer for each. Otherwise the waiting deliveries would take each lane
   * that becomes free, and other keys would stay upstream.
   */
  protected override get wanted(): number {
    if (this.waiting.size === 0) return super.wanted
    const { lanes, room } = this.handover
    return Math.max(super.wanted, Math.min(lanes - this.#newcomers, this.#lookAhead.room + Math.min(0, room)))
  }

  protected override onNoLane(leaving: Promise<void>): void {
    this.#newcomers += 1
    void leaving.then(() => {
      this.#newcomers -= 1
      this.onChange()
    })
  }

  /** A blocker causes only one flush, because it may also hang in a stage. */
  protected override onFlush(): void {
    this.blockers.clear()
  }

  protected onWait({ delivery }: Place): void {
    if (delivery) this.#lookAhead.add(delivery)
  }

  protected onWaitEnded({ delivery }: Place): void {
    if (delivery) this.#lookAhead.remove(delivery)
  }
}
