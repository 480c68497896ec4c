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
   * The functions that start the subscribed flow. A flow must know its sink when it starts. So these calls are deferred
   * until it is known whether this subscription is an operator's input or an independent pipeline.
   */
  readonly starts: (() => void)[]
}

/** The innermost subscription to an RxJS Observable whose `subscribe` call is on the stack right now. */
export const current = new Ambient<BoxSubscription>()
/** Set while user code subscribes to a flow, and it is not yet known whether that code is a hand-written operator. */
const undecided = new Ambient<Candidate>()

/**
 * One subscription to a plain RxJS Observable, such as the output of an operator. It watches which flows are subscribed
 * to meanwhile, to find the operator's input. `source` is the flow that `pipe` gave to that operator.
 */
export class BoxSubscription {
  readonly source?: BaseFlow<unknown> | undefined
  /** The flows that user code has built during the subscribe. */
  readonly built = new Set<BaseFlow<unknown>>()
  readonly #output: Output<unknown>
  readonly #candidates: Candidate[] = []
  /** The subscribers that are known to get their values from a Millrace flow. */
  readonly #fed = new Set<Link>()
  /** The latest subscription that user code has made to `source` with callbacks, as a hand-written operator does. */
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
      // If a hand-written operator has no teardown that unsubscribes from its input, add one. Otherwise the input's
      // consumer would keep running after a downstream `take` has unsubscribed, and the sink would wait for it for
      // ever.
      const latest = this.#latest
      if (latest && !this.#hasTeardown(latest.input, this.#linksFrom(latest.output), before))
        this.#output.add(latest.input)

      // If the operator already reads the flow that `pipe` gave it, any other flow that it subscribes to is a side
      // stream, as in `withLatestFrom`, and not its input.
      const hasInput = this.source !== undefined && this.#fed.size > 0
      // If the operator has subscribed to several flows, its input is most likely the last one that has no handler, so
      // try that first.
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
   * Whether user code has added a teardown to one of the `outputs` that could unsubscribe `input`. The first `before`
   * teardowns of this subscription's own output were added by Millrace, and do not count.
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

/**
 * Subscribes the user's callbacks to a flow. The subscription is treated as the input of a hand-written operator if
 * that is certain, as a possible input if it is not known yet, and otherwise as an independent pipeline.
 */
export function subscribeObserver<T>(
  flow: BaseFlow<unknown>,
  observer: Partial<Observer<T>>,
  subscribe: (input: Subscriber<T>) => Subscription,
): Subscription {
  const operator = observer.next && operatorOn(flow, observer)
  // A Subject is never treated as a hand-written operator. Its other subscribers may outlive the sink, so the sink's
  // shutdown must not stop the flow that feeds the Subject.
  const mayBeOperator = observer.next && observer.complete && !isObservable(observer)
  return new Observable<T>((input) => {
    if (operator) return operator.addInput(input, () => subscribe(input))
    return subscribeApart(mayBeOperator ? current.value?.addCandidate(flow, input) : undefined, () => subscribe(input))
  }).subscribe(observer)
}

/**
 * Finds the running operator that got this flow from `pipe`, if any. That operator may subscribe to the flow late, for
 * example after a delay or an error.
 */
function operatorOn(flow: BaseFlow<unknown>, { complete }: Partial<Observer<never>>): BoxSubscription | undefined {
  // If the flow comes from a handler, accept the observer as an operator only if it has a `complete` callback. A
  // shutdown waits for the operators after a handler to complete, and would spend its whole grace period on one that
  // never does.
  if (current.value?.source === flow) return complete || !flow.isHandled ? current.value : undefined
  return complete && [...(flow.takers ?? [])].find(({ lacksInput }) => lacksInput)
}

/**
 * Calls `start` at once, or, if the current subscription may be the input of a hand-written operator, as soon as that
 * is decided. In both cases `start` runs within this tick.
 */
export function whenSinkIsKnown(flow: BaseFlow<unknown> | undefined, start: () => void): void {
  if (!undecided.value) return start()
  const { within, starts } = undecided.value
  // If the enclosing Observable has built this flow itself, it cannot be an operator that received the flow, so start
  // at once. An operator in `pipe` is an exception, because it may have built the flow from its own input.
  if (flow && within.built.has(flow) && !within.source) return start()
  const [inContext, output] = [captureContext(), subscribing.value]
  starts.push(() => inContext(() => subscribing.during(output, () => whenSinkIsKnown(flow, start))))
}

/**
 * Runs `subscribe` as if no other subscription were in progress, so that the new subscription is not attached to the
 * enclosing sink.
 */
function subscribeApart<R>(candidate: Candidate | undefined, subscribe: () => R): R {
  return current.during(undefined, () => undecided.during(candidate, () => subscribing.during(undefined, subscribe)))
}
