/**
 * Makes the calls of a user's function obey the `rateLimit` operators upstream of it.
 *
 * `rateLimit` paces the messages that pass through it. But they may then pile up in a `prefetch` buffer, a batch or a
 * branch, and start all at once. A failed call may also be repeated. So the actual calls could still exceed the limit.
 * Each message therefore carries a "charge": a reference to the limit, with the message's cost. Right before each call,
 * the next operator counts that cost against the limit ("pays" it), and waits if necessary.
 */

import type { Deliveries, DeliveryHandle } from '../../delivery/delivery.ts'
import type { RateCharge } from '../../delivery/passage.ts'
import { waitInLane } from '../../recovery/cooldowns/wait.ts'
import type { Step } from '../step.ts'
import { type RateGate, RatePayment } from './rate-window.ts'

/** The counters of one `rateLimit` operator, or of one key in a `rateLimit` with `by`. */
export interface Quota {
  /** Counts the messages that pass the `rateLimit` operator itself, plus any repeated calls for them downstream. */
  readonly passes: RateGate
  /** Counts the calls that the next downstream operator actually makes, including repeats. */
  readonly calls: RateGate
  /** Counts a message in both `passes` and `calls` at once. Absent if `passes` alone enforces the limit. */
  readonly passesAsCalls?: RateGate
  /**
   * When the latest known pause after a `RetryAfter` ends, whichever worker started it. Only a limit that is shared
   * between workers has this field.
   */
  readonly coolsUntil?: number
  /** Returns the earliest time at which the limit's even pacing lets the next message pass. */
  dueAt(now: number): number
  coolDown(ms: number, now: number): void
  /** Whether this quota has no state worth keeping, so that it could be replaced by a new one. */
  isIdle(now: number): boolean
}

/** Counts the calls for one message or batch against the `rateLimit` operators that it has passed. */
export class RateCharges {
  readonly #charges: ReadonlySet<RateCharge>
  #hasCalled = false

  /**
   * Collects the rate limits that these messages have passed, and makes the operator `payer` responsible for obeying
   * them. Limits that an earlier operator is already responsible for are left out. Returns `undefined` if none remain.
   */
  static take(deliveries: Deliveries, payer: Step): RateCharges | undefined {
    let charges: Set<RateCharge> | undefined
    for (const delivery of deliveries) {
      if (!delivery.passage.charges) continue
      for (const charge of delivery.passage.charges) {
        if (!charge.payer) charges = (charges ?? new Set()).add(charge)
        charge.payer ??= payer
      }
    }
    return charges && new RateCharges(charges)
  }

  /**
   * Counts a repeated call of a function such as a `filter` against the upstream rate limits, and returns a promise if
   * the call must wait. The first call of such a function is not counted. Counting the repeat makes it wait while a
   * limit is paused by a `RetryAfter`.
   */
  static payRepeat(delivery: DeliveryHandle<unknown>): Promise<void> | undefined {
    const charges = new RateCharges(new Set(delivery.passage.charges?.filter(({ payer }) => !payer)))
    charges.#hasCalled = true
    return charges.#charges.size > 0 ? charges.#pay([delivery], ['passes']) : undefined
  }

  constructor(charges: ReadonlySet<RateCharge>) {
    this.#charges = charges
  }

  /** Counts one call against the rate limits. Returns a promise if the call must wait. */
  pay(deliveries: Deliveries): Promise<void> | undefined {
    return this.#pay(deliveries, this.#hasCalled ? ['passes', 'calls'] : ['calls'])
  }

  /**
   * Call it when no more calls follow for these messages. Drops the references to the functions that compute a call's
   * cost.
   */
  end(): void {
    for (const charge of this.#charges) charge.costOf = undefined
  }

  #pay(deliveries: Deliveries, kinds: readonly ('passes' | 'calls')[]): Promise<void> | undefined {
    const turns = kinds.map((kind) => this.#turnOf(deliveries, kind))
    this.#hasCalled = true
    while (turns[0]?.tryPay()) turns.shift()
    if (turns.length === 0) return undefined
    const charges = [...this.#of(deliveries).keys()]
    return waitInLane(deliveries, (announce) => {
      announce(() => charges.reduce((last, charge) => Math.max(last, charge.coolsUntil()), Number.NEGATIVE_INFINITY))
      return waitFor(turns, deliveries)
    })
  }

  /** Maps each rate limit charge that applies to a call to the deliveries that carry it. */
  #of(deliveries: Deliveries): ReadonlyMap<RateCharge, Deliveries> {
    const members = new Map<RateCharge, DeliveryHandle<unknown>[]>()
    for (const delivery of deliveries)
      for (const charge of delivery.passage.charges ?? [])
        if (this.#charges.has(charge)) members.getOrInsert(charge, []).push(delivery)
    return members
  }

  #turnOf(deliveries: Deliveries, kind: 'passes' | 'calls'): RatePayment {
    const costs = new Map<RateGate, number>()
    for (const [charge, members] of this.#of(deliveries)) {
      const gate = charge.quota()[kind]
      if (this.#hasCalled || !charge.isPrepaid)
        costs.set(gate, (costs.get(gate) ?? 0) + (charge.costOf?.(members) ?? charge.cost))
    }
    return new RatePayment(costs, (deliveries[0] as DeliveryHandle<unknown>).held.queue.clock)
  }
}

async function waitFor(turns: readonly RatePayment[], deliveries: Deliveries): Promise<void> {
  // Stop waiting when all claims have ended, except with `autoAck`. There the claim ends at once with the ack, and the
  // call must still happen.
  const waiting = deliveries.filter(({ held }) => !held.options.autoAck)
  const allOver = waiting.length < deliveries.length ? [] : [Promise.all(waiting.map(({ held }) => held.whenOver()))]
  for (const turn of turns) {
    const paid = Promise.withResolvers<void>()
    turn.wait(paid.resolve)
    await Promise.race([paid.promise, ...allOver])
    turn.leave()
  }
}
