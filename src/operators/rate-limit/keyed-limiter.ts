/**
 * Paces one subscription of a `rateLimit` with `by`. The values of each key wait in a queue of their own, whose head takes a turn.
 *
 * After a value has passed, its key takes no turn until the lanes have emptied the handover. Otherwise a key could pile up values
 * there, which would all start at once, and wait for the limit in their lanes.
 */
import type { AnyDelivery } from '../../engine/claims/delivery.js'
import type { Scope } from '../../engine/consumer/scope.js'
import type { BaseFlow } from '../../engine/flow/flow.js'
import type { Wait } from '../../engine/lanes/waiting-room.js'
import { Turn } from '../../engine/work/rate-window.js'
import { KeyedWaits, type KeyPlan } from '../keys/keyed-waits.js'
import { type Bounds, LookAhead } from '../keys/look-ahead.js'
import type { Charged, Limit } from './limit.js'

interface Plan extends KeyPlan, Bounds {
  readonly limit: Limit<AnyDelivery>
}

interface Waiter extends Charged<AnyDelivery> {
  readonly wait: Wait<AnyDelivery>
  /** Only the head of a queue has one. */
  turn?: Turn
}

export class KeyedLimiter extends KeyedWaits<Plan> {
  readonly #scope: Scope
  readonly #lookAhead: LookAhead
  readonly #queues = new Map<string, Set<Waiter>>()
  /** The keys whose head has left, and whose next value has no turn yet. */
  readonly #resting: string[] = []

  constructor(plan: Plan, flow: BaseFlow<unknown>, scope: Scope) {
    super(plan, flow, scope, scope.demand)
    this.#scope = scope
    this.#lookAhead = new LookAhead(plan, scope.splitTurns)
  }

  protected get excess(): number {
    return this.#lookAhead.excess
  }

  override onChange(): void {
    if (this.handover.isEmpty) for (const key of this.#resting.splice(0)) queueMicrotask(() => this.#takeTurn(key))
    super.onChange()
  }

  protected enter(given: unknown, delivery: AnyDelivery): void {
    const key = String(given)
    try {
      this.#enqueue(key, this.plan.limit.charge(delivery, [delivery], this.#scope, key))
    } catch (error) {
      this.passOn(delivery.with(delivery.payload, { failure: { error } }))
    }
  }

  #enqueue(key: string, charged: Charged<AnyDelivery>): void {
    const { value } = charged
    const waiter = { ...charged, wait: this.waiting.add(value, [value.held]) }
    const queue = this.#queues.get(key)
    this.#lookAhead.add(value)
    this.#queues.set(key, (queue ?? new Set<Waiter>()).add(waiter))
    void value.held.whenOver().then(() => this.#leave(key, waiter) && this.onChange())
    if (!queue) this.#takeTurn(key)
  }

  #takeTurn(key: string): void {
    const [head] = this.#queues.get(key) ?? []
    if (!head) return void this.#queues.delete(key)
    head.turn = new Turn([[head.gate(), head.cost]], this.clock)
    head.turn.wait(() => {
      this.#leave(key, head)
      this.passOn(head.value)
      this.onChange()
    })
  }

  /** Returns false if the waiter has left before. */
  #leave(key: string, waiter: Waiter): boolean {
    if (!this.#queues.get(key)?.delete(waiter)) return false
    this.waiting.remove(waiter.wait)
    this.#lookAhead.remove(waiter.value)
    waiter.turn?.leave()
    if (waiter.turn) this.#resting.push(key)
    return true
  }
}
