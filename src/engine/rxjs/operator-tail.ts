/**
 * Watches the RxJS operators behind a handler. They hold results of messages that are already acked. So a stop lets these operators
 * finish, or warns that results are lost.
 */
import { deliveriesOf } from '../claims/delivery.js'
import type { Scope } from '../consumer/scope.js'
import { type Origin, Tail, warnOfCut } from '../consumer/tail.js'
import { chainOf, type Link, ScopedSubscriber } from './subscribers.js'
import { holdsValues, letComplete, noteWiring, watchWork } from './wiring.js'

/** The open subscriptions to flows of Millrace, by their last subscriber. */
const feedsOf = new WeakMap<Link, Set<OperatorTail>>()

export class OperatorTail extends Tail {
  declare isAtWork: ReturnType<typeof watchWork>
  /** Called when a result has reached a plain `subscribe()`, and the operators on its way have no work left. */
  readonly idleListeners = new Set<() => void>()
  /** The open subscriptions of this pipeline, which include this one. */
  readonly #feeds: Set<OperatorTail>
  /** The index of the first subscriber that gets results. */
  #firstResults = 0

  constructor(
    readonly chain: readonly Link[],
    readonly scope: Scope,
  ) {
    super('operators', scope)
    const root = chain.at(-1) as Link
    this.isAtWork = watchWork(chain.slice(1))
    this.holdsResults = () => holdsValues(chain.slice(this.#firstResults), 1)
    this.onStop = (sourcesCompleted) => letComplete(root, sourcesCompleted)
    if (!feedsOf.has(root) && !(root instanceof ScopedSubscriber)) watchResults(root)
    this.#feeds = (feedsOf.get(root) ?? new Set()).add(this)
    feedsOf.set(root, this.#feeds)
    noteWiring(chain)
  }

  /** `handle` works on a value without a delivery, for this subscriber. Behind another handler, that value is a result. */
  static onPlainHandle(subscriber: Link): void {
    const behind = chainOf(subscriber)
    for (const feed of feedsOf.get(behind.at(-1) as Link) ?? [])
      if (feed.chain.indexOf(behind[1] as Link) > feed.#firstResults) feed.onSecondHandler()
  }

  /** The next operators downstream of this tail. */
  static after({ place }: Tail): OperatorTail | undefined {
    const { tail } = place.border
    return tail instanceof OperatorTail ? tail : tail && OperatorTail.after(tail)
  }

  /** `handle` works on a message, for this subscriber. So only the operators behind that one get results. */
  onHandle(subscriber: Link, origin: Origin): void {
    if (this.origin) return
    const behind = chainOf(subscriber)
    const index = this.chain.findIndex((link) => behind.includes(link))
    this.#firstResults = index < 0 ? this.chain.length : index
    this.isAtWork = watchWork(this.chain.slice(this.#firstResults + 1))
    // A step of Millrace may stand between this flow and `handle`. Then the operators after that step have their own tail.
    if (index < 0) OperatorTail.after(this)?.onHandle(subscriber, origin)
    this.onHandler(origin, false)
  }

  /** The chain leads to a step, a loop or a sink of Millrace, and no `share` breaks it. */
  get reachesReader(): boolean {
    return this.chain.at(-1) instanceof ScopedSubscriber
  }

  /** The subscription has ended. `isCut`: by an unsubscribe, or by an error behind it. */
  onClosed(isCut: boolean): void {
    // If `take` ends only the input of `handle`, the operators downstream go on with their work.
    if (isCut && this.origin && this.isAtWork(({ closed }) => closed)) this.onCut('unsubscribed')
    this.#feeds.delete(this)
    this.end()
  }

  /** The running stops of the other flows in this pipeline. The error of this flow waits for them, or it would drop their last results. */
  get othersStopping(): Promise<unknown>[] {
    return [...this.#feeds].flatMap((feed) => (feed === this ? [] : feed.scope.stopping))
  }

  /** The source is about to end. Warns if a signal or a cut thus ends operators that hold results. */
  beforeEnd(isAborted: boolean): void {
    const { isCut, border } = this.scope
    // A `share` hides the operators behind it from this chain, but not from the reader at their end.
    const seesAll = this.origin && this.reachesReader
    if (isCut || isAborted)
      warnOfCut([...this.#feeds, seesAll ? undefined : border.tail], isCut ? 'grace' : 'source-signal')
  }
}

function watchResults(root: Link): void {
  const { next } = root
  root.next = (value) => {
    next.call(root, value)
    for (const feed of feedsOf.get(root) ?? []) {
      if (feed.origin || feed.idleListeners.size === 0 || deliveriesOf(value).length > 0) continue
      // The promise of a handler completes just after its value.
      queueMicrotask(() => {
        if (!feed.holdsResults()) for (const listener of feed.idleListeners) listener()
      })
    }
  }
}
