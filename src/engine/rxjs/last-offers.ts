/**
 * Keeps a source open for the offers that are still on their way to a handler.
 *
 * In `take(5), delay(10), mergeMap(send, 8)`, `take` unsubscribes from the source while five offers wait in `delay`. A
 * stop of the source would release them. But an offer that `filter` has dropped never arrives, so the source waits only
 * for an operator that waits itself.
 */
import type { Timer } from '../../contract/clock.js'
import type { Deliveries } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'
import type { Offer } from './offer.js'
import { type Wait, waitAt } from './waits.js'
import { isPassingDelivery } from './wiring.js'

/** The messages that `take` or `takeWhile` has let pass before it has left. Such an operator cancels no work. */
const wanted = new WeakSet<HeldClaim['claim']>()
/** The claims whose source has stopped waiting for them. */
const givenUp = new WeakSet<HeldClaim>()

export class LastOffers {
  #awaited: Wait['until'] | undefined
  #limit: Timer | undefined
  #isOverdue = false

  constructor(readonly onChange: () => void) {}

  /** The wait has used up the grace, so the stop must not give it again. */
  get isOverdue(): boolean {
    return this.#isOverdue
  }

  /** Call it during the unsubscribe, with the open offers. */
  onLeft(offers: readonly Offer[]): void {
    if (isPassingDelivery()) for (const { claim } of offers.flatMap(({ claims }) => claims)) wanted.add(claim)
  }

  /**
   * Returns whether an operator may still pass one of these offers on. If so, calls `onChange` when that wait is over.
   *
   * Unless `hasHandler`, the code in an operator may be the work itself, which acks by hand. `takeUntil` cancels that work.
   */
  awaitOperator(offers: readonly Offer[], hasHandler: boolean): boolean {
    for (const [chain, [held]] of new Map(offers.map(({ chain, claims }) => [chain, claims]))) {
      const wait = waitAt(chain)
      if (!held || !wait || (wait.isUserCode && !hasHandler && !wanted.has(held.claim))) continue
      if (wait.until !== this.#awaited) this.#begin(wait, held)
      return !this.#isOverdue
    }
    return false
  }

  /** Ends the present wait, so that the next one gets its whole time. */
  reset(): void {
    this.#limit?.stop()
    this.#awaited = undefined
    this.#isOverdue = false
  }

  /** Records that the source stops, although no handler has got these claims. */
  giveUp(claims: readonly HeldClaim[]): void {
    this.reset()
    for (const held of claims) if (held.isHeld && !held.isStopping) givenUp.add(held)
  }

  /** An inner Observable may never end. So a wait lasts as long as its timers, plus the time that a stop would give. */
  #begin({ until, expectedMs }: Wait, { queue, options }: HeldClaim): void {
    this.reset()
    this.#awaited = until
    // An operator such as `concatMap` begins its next wait just after the end of this one.
    until.add(() => queueMicrotask(this.onChange))
    if (expectedMs === Number.POSITIVE_INFINITY) return
    this.#limit = queue.clock.after(expectedMs + options.drainMs + options.graceMs, () => {
      this.#isOverdue = true
      this.onChange()
    })
  }
}

/** Call it when an RxJS operator passes deliveries to a handler, a stage or a loop. */
export function warnIfTooLate(deliveries: Deliveries): void {
  for (const { held } of deliveries) if (givenUp.has(held)) held.reporter.warn('too-late', held.claim)
}
