/**
 * Holds the calls of a stage or a handler to the `rateLimit` operators before it.
 *
 * The operator paces the values that pass it. But a value may then wait in a `prefetch`, a batch or a branch, and a call may be
 * repeated. So each value carries a toll, which the next step pays right before each call.
 */
import { deferred } from '../async/deferred.js'
import type { Deliveries, DeliveryHandle } from '../claims/delivery.js'
import { type RateWindow, Turn } from './rate-window.js'

/** The cost that one delivery or batch owes to one limit. */
export class Toll {
  /** A step pays this toll, so later steps do not. */
  isTaken = false

  constructor(
    /** Counts the values that pass the operator, and the repeated calls. */
    readonly passes: RateWindow,
    /** Counts all calls. */
    readonly calls: RateWindow,
    /** The cost of a call with these members of the value. */
    readonly costOf: (members: Deliveries) => number,
  ) {}
}

/** The tolls of the work on one value. */
export class Tolls {
  readonly #tolls: ReadonlySet<Toll>
  #hasCalled = false

  /** Takes the tolls that no earlier step has taken. Returns `undefined` if there is none. */
  static take(deliveries: Deliveries): Tolls | undefined {
    let tolls: Set<Toll> | undefined
    for (const delivery of deliveries) {
      if (!delivery.passage.tolls) continue
      for (const toll of tollsOf(delivery)) {
        if (!toll.isTaken) tolls = (tolls ?? new Set()).add(toll)
        toll.isTaken = true
      }
    }
    return tolls && new Tolls(tolls)
  }

  constructor(tolls: ReadonlySet<Toll>) {
    this.#tolls = tolls
  }

  /**
   * Pays for one call. Returns a promise if the call must wait. The deliveries are parked meanwhile, so a stop or the failure of
   * another part releases them, and ends the wait.
   */
  pay(deliveries: Deliveries): Promise<void> | undefined {
    const kinds = this.#hasCalled ? (['passes', 'calls'] as const) : (['calls'] as const)
    this.#hasCalled = true
    const turns = kinds.map((kind) => this.#turnOf(deliveries, kind))
    while (turns[0]?.tryPay()) turns.shift()
    return turns.length === 0 ? undefined : waitFor(turns, deliveries)
  }

  #turnOf(deliveries: Deliveries, kind: 'passes' | 'calls'): Turn {
    const members = new Map<Toll, DeliveryHandle<unknown>[]>()
    for (const delivery of deliveries)
      for (const toll of tollsOf(delivery))
        if (this.#tolls.has(toll)) (members.get(toll) ?? members.set(toll, []).get(toll))?.push(delivery)
    const costs = new Map<RateWindow, number>()
    for (const [toll, some] of members) costs.set(toll[kind], (costs.get(toll[kind]) ?? 0) + toll.costOf(some))
    return new Turn(costs, (deliveries[0] as DeliveryHandle<unknown>).held.queue.clock)
  }
}

function tollsOf({ passage }: DeliveryHandle<unknown>): readonly Toll[] {
  return (passage.tolls ?? []) as readonly Toll[]
}

async function waitFor(turns: readonly Turn[], deliveries: Deliveries): Promise<void> {
  // With `autoAck` a message is acked by now, so its call must happen.
  const waiting = deliveries.filter(({ held }) => !held.options.autoAck)
  for (const { held } of waiting) held.park()
  const allOver = waiting.length < deliveries.length ? [] : [Promise.all(waiting.map(({ held }) => held.whenOver()))]
  for (const turn of turns) {
    const paid = deferred()
    turn.wait(paid.resolve)
    await Promise.race([paid.promise, ...allOver])
    turn.leave()
  }
}
