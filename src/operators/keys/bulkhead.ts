/**
 * Implements one subscription of the `bulkhead` operator (`../bulkhead.ts`), which limits how many messages of each key
 * are processed at once. The base class `KeyQueues` enforces that limit. This class bounds the buffer of deliveries
 * that wait for their key.
 *
 * Unlike `oneAtATime`, `bulkhead` does not restore the order of a key, so releasing or retrying one message does not
 * affect the others.
 */

import type { BaseFlow } from '../../engine/border/flow.ts'
import { type Bounds, LookAhead } from '../../engine/lanes/shares/look-ahead.ts'
import type { Scope } from '../../engine/source/scope.ts'
import { KeyQueues, type Place, type QueuePlan } from './key-queues.ts'

export class Bulkhead extends KeyQueues {
  readonly #lookAhead: LookAhead
  /**
   * How many deliveries did not have to wait for their key, and now wait only for a free concurrency slot downstream.
   */
  #newcomers = 0

  constructor(plan: QueuePlan & Bounds, flow: BaseFlow<unknown>, scope: Scope) {
    super(plan, flow, scope, scope.demand)
    this.#lookAhead = new LookAhead(plan, scope.splitTurns)
  }

  protected get excess(): number {
    return this.#lookAhead.excess
  }

  /**
   * How many upstream requests should be pending.
   *
   * While deliveries wait for busy keys, the operator keeps reading even if all downstream concurrency slots are taken,
   * until it has one delivery of another key ready for each slot. Otherwise the waiting deliveries would take every
   * slot that becomes free, and other keys would never be read.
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

  /**
   * Called when a downstream `batch` is told to emit early, because it may hold a message that blocks its key. Forgets
   * those blocking messages, so that each causes only one early batch: it may be stuck in a slow stage, and not be in
   * the batch at all.
   */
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
