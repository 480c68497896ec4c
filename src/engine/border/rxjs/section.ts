/**
 * Tracks a *section*: a run of consecutive RxJS operators between Millrace's flows and the code that reads the
 * operators' output (a handler, a loop, a sink or a subscriber). A shutdown asks the section whether its operators
 * still hold results.
 *
 * The section also attributes errors to messages. If an operator throws while it receives a message, that message is
 * taken as the cause. The message loses an attempt only if no downstream operator, such as `retry`, catches the error.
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

/**
 * The Millrace code that reads the output of a run of RxJS operators: a handler, another operator, a loop or a sink.
 */
export interface SectionReader {
  readonly outlet: Outlet | undefined
  /** Closes when the reader stops reading, which may be long after the last value. */
  readonly reading: Subscription
  /**
   * `true` if the values are buffered until a concurrency slot is free. Buffered values are not processed after a
   * cancel.
   */
  readonly buffersForLanes: boolean
}

/** The value that an RxJS operator (`box`) is receiving synchronously right now. */
export interface Passing {
  readonly box: Box
  readonly number: number
  /** The deliveries in the value, or the deliveries from which an operator has made the value. */
  readonly deliveries: Deliveries
  readonly isResult: boolean
  hasError: boolean
}

export class Section {
  readonly outer: Scope
  readonly exit: Link
  readonly reader?: SectionReader | undefined
  readonly tail: Tail
  /** The context in which the flows upstream of these RxJS operators are read. */
  readonly scope: Scope
  /** The trackers of the RxJS operators that have not ended, keyed by each operator's output subscriber. */
  readonly boxes = new Map<Link, Box>()
  passing: Passing | undefined
  #latestOffer: Offer | undefined
  /**
   * One callback for each error that is passing through these RxJS operators right now. Each callback is told whether
   * an operator has caught its error.
   */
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

  /** Whether the pipeline has other RxJS operators besides this run of them. */
  get hasOthers(): boolean {
    return [...this.scope.tails].some((tail) => tail.kind === 'operators' && tail !== this.tail)
  }

  pass(box: Box, to: Link, value: unknown, deliveries: Deliveries, isResult: boolean): void {
    const outer = this.passing
    const carried = deliveries.length === 0 && outer ? outer.deliveries : deliveries
    const passing = { box, number: box.latestIn, deliveries: carried, isResult, hasError: false }
    const latest = deliveries[0] ? deliveries[0].held.offer : this.#latestOffer
    this.#latestOffer = latest
    // A handler's result has reached the final subscriber, so check that its message was settled. Wait for a microtask,
    // because the handler's promise completes just after its value.
    if (!deliveries[0] && !box.next && !this.reader && latest) queueMicrotask(() => latest.offers.warnIfLost(latest))
    this.passing = passing
    try {
      to.next(value)
    } finally {
      this.passing = outer
    }
    if (passing.hasError) this.#onCaught()
  }

  /**
   * Call it before an upstream flow completes or fails these RxJS operators. Warns if an abort, a close or a shutdown
   * is about to discard handler results that the operators still hold.
   */
  beforeEnd(error: Error | undefined): void {
    const { tail, scope } = this
    if (scope.isCut || error instanceof CancelledError) warnOfCut([tail], scope.isCut ? 'grace' : 'source-signal')
    else if (error && tail.origin && tail.isAtWork()) tail.onCut('unsubscribed')
  }

  /**
   * Call it when an RxJS operator emits an error. Attributes the error to the message that the operator is receiving
   * right now, if any, and forwards the error by calling `emit`.
   */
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

  /**
   * Passes an upstream flow's error into these RxJS operators. If an earlier RxJS operator threw that error for a
   * message, the callbacks in `verdicts` are told whether it is caught.
   */
  enterError(error: unknown, input: Link, verdicts: Verdict[]): void {
    this.#crossing.push(...verdicts)
    this.#passError(input, () => input.error(error))
    this.#onCaught()
  }

  /**
   * Call it when one of these RxJS operators subscribes to a flow. That may be `retry` resubscribing after an error.
   * The message that caused the error must then be released before the next claim, or later messages would overtake it.
   */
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
