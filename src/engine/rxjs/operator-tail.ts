/**
 * Watches the operators of RxJS behind a handler. They hold results of messages that are already acked. So a stop lets these operators
 * finish, or warns that results are lost.
 */
import type { Subscriber } from 'rxjs'
import type { Scope } from '../consumer/scope.js'
import { type Origin, Tail } from '../consumer/tail.js'
import { chainOf, ScopedSubscriber } from './subscribers.js'
import { letComplete, mayHoldValues, noteFeed, seesErrors, watchWork } from './wiring.js'

type Link = Subscriber<unknown>

/** The open subscriptions to flows of Millrace, by their last subscriber. */
const feedsOf = new WeakMap<Link, Set<OperatorTail>>()

export class OperatorTail extends Tail {
  readonly #chain: readonly Link[]
  readonly #root: Link
  readonly #scope: Scope
  /** The index of the first subscriber that gets results. */
  #firstResults = 0

  constructor(chain: readonly Link[], scope: Scope) {
    super('operators', scope.border.tail, scope.tails)
    this.#chain = chain
    this.#root = chain.at(-1) as Link
    this.#scope = scope
    this.isAtWork = watchWork(chain.slice(1))
    this.onStop = (sourcesCompleted) => letComplete(this.#root, sourcesCompleted)
    noteFeed(chain)
    feedsOf.set(this.#root, (feedsOf.get(this.#root) ?? new Set()).add(this))
  }

  /** `handle` works on a value without a delivery, for this subscriber. That value may be the result of another handler. */
  static onPlainHandle(subscriber: Link): void {
    const behind = chainOf(subscriber)
    for (const feed of feedsOf.get(behind.at(-1) as Link) ?? [])
      if (feed.#chain.includes(behind[1] as Link)) feed.onSecondHandler()
  }

  /** `handle` works on a message, for this subscriber. So only the operators behind that one get results. */
  onHandle(subscriber: Link, origin: Origin): void {
    if (this.origin) return
    const behind = chainOf(subscriber)
    const index = this.#chain.findIndex((link) => behind.includes(link))
    this.#firstResults = index < 0 ? this.#chain.length : index
    this.isAtWork = watchWork(this.#chain.slice(this.#firstResults + 1))
    this.onHandler(origin, false)
  }

  /** The subscription has ended. `isCut`: by an unsubscribe, or by an error behind it. */
  onClosed(isCut: boolean): void {
    if (isCut && this.origin && this.isAtWork()) this.onCut('unsubscribed')
    feedsOf.get(this.#root)?.delete(this)
    this.end()
  }

  /** The running stops of the other flows in this pipeline. The error of this flow waits for them, or it would drop their last results. */
  get othersStopping(): Promise<unknown>[] {
    return this.#otherScopes.flatMap(({ stopping }) => stopping)
  }

  /**
   * The signal of a source has stopped the flow, which must end with `error`. That error would make the operators drop the results
   * that they hold. So they complete first, and only the last subscriber gets the error. Returns false if the caller must send it.
   */
  completeBefore(error: Error): boolean {
    const root = this.#root
    const operators = this.#chain.slice(0, -1)
    const isShared = this.#scope.border.tail !== undefined && !(root instanceof ScopedSubscriber)
    if (!this.origin || !(isShared || operators.slice(this.#firstResults).some(mayHoldValues))) return false
    // A program may count on the error in its `catchError`.
    if (isShared || operators.some(seesErrors)) {
      this.onCut('source-signal')
      return false
    }
    const { clock } = this.origin.queue
    const grace = clock.after(Math.max(0, this.#scope.graceEndsAt - clock.now()), () => {
      this.onCut('grace')
      root.error(error)
    })
    root.add(() => grace.stop())
    root.complete = () => root.error(error)
    // The error would have stopped the other flows that are merged in.
    const scopes = this.#otherScopes
    for (const scope of scopes) scope.stop({})
    const closing = Promise.all(scopes.map((scope) => scope.closed()))
    letComplete(root, closing.then(clock.yieldToEventLoop))
    this.#chain[0]?.complete()
    return true
  }

  get #otherScopes(): Scope[] {
    return [...(feedsOf.get(this.#root) ?? [])].filter((feed) => feed !== this).map((feed) => feed.#scope)
  }
}
