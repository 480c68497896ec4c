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
  /** How many deliveries found their key free on arrival, and now wait only for a free downstream lane. */
  #newcomers = 0

  constructor(plan: QueuePlan & Bounds, flow: BaseFlow<unknown>, scope: Scope) {
    super(plan, flow, scope, scope.demand)
    this.#lookAhead = new LookAhead(plan, scope.splitTurns)
  }

  protected get excess(): number {
    return this.#lookAhead.excess
  }

  /**
   * How many upstream requests should be pending. While deliveries wait for their key, the operator keeps reading even
   * if all lanes are busy, until it has one delivery of a non-busy key ready for each lane. Otherwise the buffered
   * deliveries would take every lane that becomes free, and other keys would never be read.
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
   * Forgets the in-flight claims that have triggered a flush of a downstream `batch`. Each triggers only one flush,
   * because it may be stuck in a stage rather than waiting in the batch.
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
