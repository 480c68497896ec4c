/**
 * Recognises an operator that a user has written with `new Observable`, and links its input subscriber to its output
 * subscriber. Without that link, a source could not find its sink, and the sink's shutdown would not reach it.
 *
 *     new Observable((output) => source.subscribe({ next, error, complete }))      the observer becomes the *input*
 *
 * RxJS does not link the two subscribers, and an unrelated pipeline that starts inside `new Observable` subscribes in
 * the same way. There are two cases:
 *
 * - The operator was applied with `flow.pipe(operator)`. A subscription to that flow is then certainly its input.
 * - The operator was called directly, as in `operator(flow)`. The subscription is then only a *candidate*, and the flow
 *   does not start until the enclosing `subscribe` has returned. The candidate is accepted as the input if the new
 *   Observable has a teardown by then, and no other flow feeds that Observable.
 */

import { isObservable, Observable, type Observer, type Subscriber, type Subscription } from 'rxjs'
import { captureContext } from '../../../contract/runtime/background.ts'
import type { BaseFlow } from '../flow.ts'
import { Ambient } from './ambient.ts'
import { chainOf, finalizersOf, joined, type Link, newestLeafOf } from './links.ts'
import { Output, subscribing } from './subscribing.ts'

interface Candidate {
  readonly flow: BaseFlow<unknown>
  readonly input: Link
  readonly output: Link
  readonly within: BoxSubscription
  /**
   * The functions that start the waiting flows. A flow needs its sink's scope, so it waits until the candidate is
   * decided.
   */
  readonly starts: (() => void)[]
}

/** The innermost `BoxSubscription` whose `subscribe` is on the call stack. */
export const current = new Ambient<BoxSubscription>()
/** The candidate that is subscribing now. */
const undecided = new Ambient<Candidate>()

/** One subscription to an Observable that is not a flow. `source` is the flow from which `pipe` has made that Observable. */
export class BoxSubscription {
  readonly source?: BaseFlow<unknown> | undefined
  /** The flows that user code has built during the subscribe. */
  readonly built = new Set<BaseFlow<unknown>>()
  readonly #output: Output<unknown>
  readonly #candidates: Candidate[] = []
  /** The subscribers that a flow feeds. */
  readonly #fed = new Set<Link>()
  /** The latest subscription of a plain observer to `source`. */
  #latest: Pick<Candidate, 'input' | 'output'> | undefined

  constructor(subscriber: Link, source?: BaseFlow<unknown>) {
    this.source = source
    this.#output = new Output(subscriber)
    whenSinkIsKnown(undefined, () => this.#output.open())
    source?.takers?.add(this)
    this.#output.add(() => source?.takers?.delete(this))
  }

  get lacksInput(): boolean {
    return this.#latest?.input.closed !== false
  }

  subscribe(observable: Observable<unknown>): Subscription {
    const before = finalizersOf(this.#output).length
    try {
      return current.during(this, () => subscribing.during(this.#output, () => observable.subscribe(this.#output)))
    } finally {
      // If the operator has no teardown for its input, add one. Otherwise the sink would wait for ever for a consumer
      // after a `take` has unsubscribed.
      const latest = this.#latest
      if (latest && !this.#hasTeardown(latest.input, this.#linksFrom(latest.output), before))
        this.#output.add(latest.input)

      // If the source of `pipe` feeds the operator, a candidate is a side stream, as in `withLatestFrom`.
      const hasInput = this.source !== undefined && this.#fed.size > 0
      // The last candidate without a handler is most likely the source.
      const ranked = this.#candidates.splice(0).reverse()
      for (const candidate of ranked.sort((a, b) => Number(a.flow.isHandled) - Number(b.flow.isHandled))) {
        const unfed = this.#linksFrom(candidate.output).filter((link) => !this.#fed.has(link))
        this.#start(candidate, !hasInput && this.#hasTeardown(candidate.input, unfed, before))
      }
      this.built.clear()
    }
  }

  /** Records that a flow feeds this subscriber. */
  onFed(output: Link = newestLeafOf(this.#output)): void {
    for (const link of this.#linksFrom(output)) this.#fed.add(link)
  }

  addInput(input: Link, subscribe: () => Subscription): Subscription {
    const output = newestLeafOf(this.#output)
    this.#latest = { input, output }
    this.onFed(output)
    joined.set(input, output)
    return subscribing.during(this.#output, subscribe)
  }

  addCandidate(flow: BaseFlow<unknown>, input: Link): Candidate {
    const candidate = { flow, input, output: newestLeafOf(this.#output), within: this, starts: [] }
    this.#candidates.push(candidate)
    return candidate
  }

  #linksFrom(output: Link): Link[] {
    return chainOf(output, (link) => link === this.#output)
  }

  /**
   * Whether user code has added a teardown by which one of these outputs can close the input. The first `before`
   * finalizers of the box's own output are Millrace's, and do not count.
   */
  #hasTeardown(input: Link, outputs: readonly Link[], before: number): boolean {
    // Use a set to avoid an endless loop, because two subscriptions may contain each other.
    const reached = new Set(outputs.flatMap((each) => finalizersOf(each).slice(each === this.#output ? before : 0)))
    for (const each of reached) {
      if (each === input || !('closed' in each)) return true
      if (!this.#fed.has(each as Link)) for (const finalizer of finalizersOf(each as Link)) reached.add(finalizer)
    }
    return false
  }

  #start({ input, output, starts }: Candidate, isInput: boolean): void {
    const startAll = (): void => {
      for (const start of starts) start()
    }
    if (starts.length === 0 || !isInput) return subscribeApart(undefined, startAll)
    this.onFed(output)
    joined.set(input, output)
    startAll()
  }
}

/** Subscribes a plain observer to a flow: as the input of an operator, as a candidate, or as a sink of its own. */
export function subscribeObserver<T>(
  flow: BaseFlow<unknown>,
  observer: Partial<Observer<T>>,
  subscribe: (input: Subscriber<T>) => Subscription,
): Subscription {
  const operator = observer.next && operatorOn(flow, observer)
  // A Subject does not count as an operator, because its other subscribers may outlive the sink.
  const mayBeOperator = observer.next && observer.complete && !isObservable(observer)
  return new Observable<T>((input) => {
    if (operator) return operator.addInput(input, () => subscribe(input))
    return subscribeApart(mayBeOperator ? current.value?.addCandidate(flow, input) : undefined, () => subscribe(input))
  }).subscribe(observer)
}

/** Finds the operator to which `pipe` has handed this flow. It may subscribe late, after a delay or an error. */
function operatorOn(flow: BaseFlow<unknown>, { complete }: Partial<Observer<never>>): BoxSubscription | undefined {
  // Downstream of a handler, require a `complete` callback. Otherwise a shutdown would spend its whole grace period
  // waiting for an operator that never completes.
  if (current.value?.source === flow) return complete || !flow.isHandled ? current.value : undefined
  return complete && [...(flow.takers ?? [])].find(({ lacksInput }) => lacksInput)
}

/** Calls `start` as soon as the sink of the present subscription is known, and always within this tick. */
export function whenSinkIsKnown(flow: BaseFlow<unknown> | undefined, start: () => void): void {
  if (!undecided.value) return start()
  const { within, starts } = undecided.value
  // An Observable that creates a flow is not an operator on that flow, so there is nothing to wait for. An operator of
  // `pipe` is an exception, because it may build the flow from its source.
  if (flow && within.built.has(flow) && !within.source) return start()
  const [inContext, output] = [captureContext(), subscribing.value]
  starts.push(() => inContext(() => subscribing.during(output, () => whenSinkIsKnown(flow, start))))
}

/** Hides the enclosing subscription and its sink from `subscribe`. */
function subscribeApart<R>(candidate: Candidate | undefined, subscribe: () => R): R {
  return current.during(undefined, () => undecided.during(candidate, () => subscribing.during(undefined, subscribe)))
}
