/**
 * Recognises an operator that a user has written with `new Observable`, and joins its two subscribers into one chain.
 *
 *     new Observable((output) => source.subscribe({ next, error, complete }))      the observer becomes the *input*
 *
 * RxJS does not chain that input to the output, and an independent pipeline subscribes in the same way. If `pipe` has
 * handed the flow to the operator, there is no doubt. After a direct call, the subscription is a *candidate*, which
 * starts when the enclosing subscribe has returned. It is the input if the Observable then has a teardown, and no other
 * flow feeds that Observable.
 */
import { isObservable, Observable, type Observer, type Subscriber, type Subscription } from 'rxjs'
import { captureContext } from '../../contract/background.js'
import { chainOf, join, type Link, scopeOf, subscribeIn } from './subscribers.js'
import { userSubscribers } from './uncaught.js'
import { isOpen, newestLeafOf, watchTeardowns } from './wiring.js'

type AnyFlow = { readonly isHandled: boolean }

interface Candidate {
  readonly flow: AnyFlow
  readonly input: Link
  readonly output: Link
  readonly within: ForeignSubscription
  /** The functions that start the waiting flows. A flow needs its scope, so it waits until the candidate is judged. */
  readonly starts: (() => void)[]
}

/** The innermost subscribe of a foreign Observable on the stack. */
let current: ForeignSubscription | undefined
/** The candidate that is subscribing now. */
let undecided: Candidate | undefined
/** The operators that may subscribe to their source later, after a delay or an error. */
const lateOperators = new WeakMap<AnyFlow, Set<ForeignSubscription>>()

/**
 * One subscription to an Observable that is not a flow. `source` is the flow from which `pipe` has made that
 * Observable.
 */
export class ForeignSubscription<T = unknown> {
  /** The flows that user code has built during the subscribe. */
  readonly built = new WeakSet<AnyFlow>()
  readonly #candidates: Candidate[] = []
  /** The subscribers that a flow feeds. */
  readonly #fed = new Set<Link>()
  /** The latest subscription of a plain observer to `source`. */
  #latest: Pick<Candidate, 'input' | 'output'> | undefined

  constructor(
    readonly observable: Observable<T>,
    readonly subscriber: Subscriber<T>,
    readonly source?: AnyFlow,
  ) {}

  subscribe(): Subscription {
    const hasTeardown = watchTeardowns(this.subscriber)
    const outer = current
    current = this
    try {
      return this.observable.subscribe(this.subscriber)
    } finally {
      current = outer

      // Without a teardown, the sink would wait for ever for a consumer that a `take` has left.
      const latest = this.#latest
      if (latest && !hasTeardown(latest.input, this.#linksFrom(latest.output))) this.subscriber.add(latest.input)

      // If the source of `pipe` feeds the operator, a candidate is a side stream, as in `withLatestFrom`.
      const hasInput = this.source !== undefined && this.#fed.size > 0
      // The last candidate without a handler is most likely the source.
      const ranked = this.#candidates.toReversed().sort((a, b) => Number(a.flow.isHandled) - Number(b.flow.isHandled))
      for (const candidate of ranked) {
        const unfed = this.#linksFrom(candidate.output).filter((link) => !this.#fed.has(link))
        this.#start(candidate, !hasInput && unfed.length > 0 && hasTeardown(candidate.input, unfed))
      }

      this.#awaitLateInput()
    }
  }

  get lacksInput(): boolean {
    return !isOpen(this.#latest?.input)
  }

  /** Whether the Observable is one of RxJS's own operators, which RxJS builds with `lift`. */
  get isLifted(): boolean {
    return this.observable.operator !== undefined
  }

  onFed(output: Link = newestLeafOf(this.subscriber)): void {
    for (const link of chainOf(output)) this.#fed.add(link)
  }

  addInput(input: Link, subscribe: () => Subscription): Subscription {
    const output = newestLeafOf(this.subscriber)
    this.#latest = { input, output }
    this.onFed(output)
    join(input, output)
    return subscribeIn(scopeOf(chainOf(output)), subscribe)
  }

  addCandidate(flow: AnyFlow, input: Link): Candidate {
    const candidate = { flow, input, output: newestLeafOf(this.subscriber), within: this, starts: [] }
    this.#candidates.push(candidate)
    return candidate
  }

  #linksFrom(output: Link): Link[] {
    const chain = chainOf(output)
    return chain.slice(0, chain.indexOf(this.subscriber) + 1)
  }

  #start({ input, output, starts }: Candidate, isInput: boolean): void {
    const startAll = (): void => {
      for (const start of starts) start()
    }
    if (starts.length === 0 || !isInput) return subscribeApart(undefined, startAll)
    this.onFed(output)
    join(input, output)
    subscribeIn(scopeOf(chainOf(output)), startAll)
  }

  #awaitLateInput(): void {
    if (!this.source || this.isLifted || (this.#fed.size > 0 && !this.#latest)) return
    const operators = (lateOperators.get(this.source) ?? new Set()).add(this)
    lateOperators.set(this.source, operators)
    this.subscriber.add(() => operators.delete(this))
  }
}

export function onFlowBuilt(flow: AnyFlow): void {
  current?.built.add(flow)
}

/** Records that a flow feeds the Observable that is subscribing now, through an RxJS operator. */
export function onChainedSubscriber(subscriber: Link): void {
  if (current) current.onFed()
  // `forEach` brings a subscriber of its own.
  else userSubscribers.add(subscriber)
}

/** Subscribes a plain observer to a flow: as the input of an operator, as a candidate, or as a sink of its own. */
export function subscribeObserver<T>(
  flow: AnyFlow,
  observer: Partial<Observer<T>>,
  subscribe: (input: Subscriber<T>) => Subscription,
): Subscription {
  // A Subject may have other subscribers, which outlive the sink. In the `connect` of RxJS it has none.
  const passesValues = isObservable(observer) ? current?.source === flow && current.isLifted : observer.next
  const operator = passesValues ? operatorOn(flow, observer) : undefined
  return new Observable<T>((input) => {
    if (operator) return operator.addInput(input, () => subscribe(input))
    userSubscribers.add(input)
    const candidate = passesValues && observer.complete ? current?.addCandidate(flow, input) : undefined
    return subscribeApart(candidate, () => subscribe(input))
  }).subscribe(observer)
}

/** Finds the operator to which `pipe` has handed this flow. */
function operatorOn(flow: AnyFlow, { complete }: Partial<Observer<never>>): ForeignSubscription | undefined {
  // Downstream of a handler, a stop would spend its whole grace on an operator that never completes.
  if (current?.source === flow) return complete || !flow.isHandled ? current : undefined
  return complete && [...(lateOperators.get(flow) ?? [])].find(({ lacksInput }) => lacksInput)
}

/** Calls `start` as soon as the sink of the present subscription is known, and always within this tick. */
export function whenSinkIsKnown(flow: AnyFlow, start: () => void): void {
  if (!undecided) return start()
  const { within, starts } = undecided
  // An Observable that builds a flow is not an operator on it. But an operator of `pipe` may build on its source.
  if (within.built.has(flow) && !within.source) return start()
  const inContext = captureContext()
  starts.push(() => inContext(() => whenSinkIsKnown(flow, start)))
}

/** Hides the enclosing subscription and its sink from `subscribe`. */
function subscribeApart<R>(candidate: Candidate | undefined, subscribe: () => R): R {
  const outer = { current, undecided }
  current = undefined
  undecided = candidate
  try {
    return subscribeIn(undefined, subscribe)
  } finally {
    current = outer.current
    undecided = outer.undecided
  }
}
