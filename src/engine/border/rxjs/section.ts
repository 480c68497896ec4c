/**
 * A *section* is all RxJS operators between some flows and their next reader: a step, a loop, a sink or a subscriber. It
 * consists of boxes, and tells a stop whether they hold results.
 *
 * It also follows an error. If a box fails while it gets a delivery, the operator has thrown for that message. The throw
 * counts an attempt only if the error leaves this section and all later ones, so that no `retry` has caught it.
 */

import { isAbortError } from 'abort-controller-x'
import type { Subscription } from 'rxjs'
import { CancelledError } from '../../../contract/errors/errors.ts'
import type { Deliveries } from '../../delivery/delivery.ts'
import type { Outlet, Verdict } from '../../source/border.ts'
import type { Scope } from '../../source/scope.ts'
import { Tail, warnOfCut } from '../../source/tail.ts'
import type { Box } from './box.ts'
import type { Link } from './links.ts'
import { type Offer, offersIn } from './offer.ts'
import { adoptStrays } from './strays.ts'
import { letComplete, markWired } from './wiring.ts'

/** The steps, the loop or the sink of Millrace downstream of a section. */
export interface SectionReader {
  readonly outlet: Outlet | undefined
  /** Closes when that reader has left, which may be long after the last value. */
  readonly reading: Subscription
  /** The values wait for lanes, which leave them behind at a cancel. */
  readonly buffersForLanes: boolean
}

/** The value that a box is getting right now. */
export interface Passing {
  readonly box: Box
  readonly number: number
  /** Those in the value, or those that a box has replaced by the value. */
  readonly deliveries: Deliveries
  readonly isResult: boolean
  hasError: boolean
}

export class Section {
  readonly outer: Scope
  readonly exit: Link
  readonly reader?: SectionReader | undefined
  readonly tail: Tail
  /** The scope of the flows that feed this section. */
  readonly scope: Scope
  /** The open boxes, by their output. */
  readonly boxes = new Map<Link, Box>()
  passing: Passing | undefined
  #latestOffer: Offer | undefined
  /** The throws whose error is crossing this section right now. */
  #crossing: Verdict[] = []

  constructor(outer: Scope, exit: Link, reader?: SectionReader) {
    this.outer = outer
    this.exit = exit
    this.reader = reader
    const tail = new Tail('operators', outer)
    const some = (fact: 'isAtWork' | 'holdsResults' | 'isBusy') => () =>
      [...this.boxes.values()].some((box) => box[fact])
    this.tail = tail
    this.scope = outer.with({ border: { ...outer.border, tail, outlet: reader?.outlet, hasReader: !!reader } })
    tail.isAtWork = some('isAtWork')
    tail.holdsResults = some('holdsResults')
    tail.isBusy = some('isBusy')
    tail.onStop = (sourcesCompleted) => {
      const hidden = [...this.boxes.values()].flatMap(({ inside }) => [...(inside.hiddenRoots ?? [])])
      for (const root of [exit, ...hidden]) letComplete(root, sourcesCompleted)
    }
    exit.add(() => {
      tail.end()
      adoptStrays(outer)
    })
    markWired(exit)
  }

  /** Whether RxJS operators stand elsewhere in the flow. */
  get hasOthers(): boolean {
    return [...this.scope.tails].some((tail) => tail.kind === 'operators' && tail !== this.tail)
  }

  pass(box: Box, to: Link, value: unknown, deliveries: Deliveries, isResult: boolean): void {
    const outer = this.passing
    const carried = deliveries.length === 0 && outer ? outer.deliveries : deliveries
    const passing = { box, number: box.latestIn, deliveries: carried, isResult, hasError: false }
    const latest = deliveries[0] ? deliveries[0].held.offer : this.#latestOffer
    this.#latestOffer = latest
    // A result reaches a subscriber. The promise of a handler completes just after its value.
    if (!deliveries[0] && !box.next && !this.reader && latest) queueMicrotask(() => latest.offers.warnIfLost(latest))
    this.passing = passing
    try {
      to.next(value)
    } finally {
      this.passing = outer
    }
    if (passing.hasError) this.#onCaught()
  }

  /** A flow is about to end, with the error of a signal or of a close. Warns if that cuts results off. */
  beforeEnd(error: Error | undefined): void {
    const { tail, scope } = this
    if (scope.isCut || error instanceof CancelledError) warnOfCut([tail], scope.isCut ? 'grace' : 'source-signal')
    else if (error && tail.origin && tail.isAtWork()) tail.onCut('unsubscribed')
  }

  /** A box fails. `emit` passes its error on. */
  onError(box: Box, error: unknown, emit: () => void): void {
    const { passing } = this
    if (passing && !passing.hasError && !isAbortError(error) && box.latestOut < passing.number)
      for (const offer of new Set(offersIn(passing.deliveries))) {
        const members = passing.deliveries.filter(({ held }) => held.offer === offer)
        this.#crossing.push(offer.offers.onThrown(offer, members, error))
      }
    if (passing) passing.hasError = true
    this.#passError(box.next?.links[0], emit)
  }

  /** A flow fails with the error of these throws. */
  enterError(error: unknown, input: Link, verdicts: Verdict[]): void {
    this.#crossing.push(...verdicts)
    this.#passError(input, () => input.error(error))
    this.#onCaught()
  }

  /** A flow subscribes. If `retry` does that, the caught message must be back before the next claim, to keep its place. */
  onInputOpened(): void {
    this.#onCaught()
    for (const { offers } of offersIn(this.passing?.deliveries ?? [])) offers.onResubscribed()
  }

  #passError(to: Link | undefined, emit: () => void): void {
    const verdicts = to === this.exit && !to.closed ? this.#crossing.splice(0) : []
    emit()
    for (const verdict of verdicts) this.outer.askIfUncaught(verdict)
  }

  #onCaught(): void {
    for (const verdict of this.#crossing.splice(0)) verdict(false)
  }
}
