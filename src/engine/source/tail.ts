/**
 * A tail follows a handler: a second handler, or RxJS operators. Its values are results, whose messages are acked. So nothing
 * can go back to a queue from a tail. A stop can only wait for a tail, and warn if it must cut the tail short.
 *
 * A flow cannot know in advance whether a handler stands before it, because `handle` hides in a function. So each handler and each
 * row of RxJS operators has a tail, which becomes active when a handler before it begins.
 */

import { sleep, waitAtMost } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { refuseHandlers } from '../claim/second-handler.ts'
import type { Scope } from './scope.ts'

/** The consumer whose results a tail gets. */
export type Origin = Pick<HeldClaim, 'queue' | 'options' | 'reporter'>

export class Tail {
  readonly kind: 'handler' | 'operators'
  /** The `tail` of its border gets the values of this one. */
  readonly scope: Scope
  /** `undefined` until the tail is active. */
  origin: Origin | undefined
  /** A stop begins. The promise resolves when the sources of the flow have ended: with true, unless they were cut. */
  onStop: ((sourcesCompleted: Promise<boolean>) => void) | undefined
  /** Whether work on a result is under way. A timer is no work. */
  isAtWork: () => boolean = () => true
  /** Whether a cut would lose a result now. */
  holdsResults: () => boolean = () => true
  /** False if the handler upstream may belong to a side stream, such as the notifier of `takeUntil`. */
  surelyGetsResults: () => boolean = () => true
  /** Whether results are about to come out, even without a completion. */
  isBusy: () => boolean = () => this.holdsResults()
  readonly #ended = Promise.withResolvers<void>()
  #mustWarn = false
  #wasCut = false
  /** This tail, or one downstream, is a second handler. */
  #isRefused = false
  /** Each handler that has begun before this tail emits ends. The branches of a router can differ in that. */
  #getsOnlyEnds = true

  constructor(kind: 'handler' | 'operators', scope: Scope) {
    this.kind = kind
    this.scope = scope
    scope.tails.add(this)
  }

  /**
   * Records that a handler upstream has begun a message, so that a stop waits for this tail. A handler that emits
   * `'ends'` says how its messages have ended. Its user then knows that the ack comes first, so a second handler may follow.
   */
  onHandler(origin: Origin, emits: 'ends' | 'results'): void {
    if (!this.origin || (emits === 'results' && this.#getsOnlyEnds)) this.#activate(origin, emits)
    if (this.#isRefused) refuseHandlers(origin, 'in-a-row')
  }

  #activate(origin: Origin, emits: 'ends' | 'results'): void {
    const { queue, options, reporter } = origin
    const next = this.scope.border.tail
    this.origin ??= { queue, options, reporter }
    this.#getsOnlyEnds = emits === 'ends'
    this.#mustWarn = emits === 'results' && !options.autoAck
    next?.onHandler(origin, emits)

    const isSecondHandler = this.kind === 'handler' && this.#mustWarn
    this.#isRefused = isSecondHandler && this.surelyGetsResults()
    if (next) this.#isRefused ||= next.#isRefused
    if (isSecondHandler && !this.#isRefused) this.onSecondHandler()
  }

  onSecondHandler(): void {
    if (this.#mustWarn) this.origin?.reporter.emit({ type: 'acks-early', why: 'second-handler' })
    this.#mustWarn = false
  }

  end(): void {
    this.scope.tails.delete(this)
    this.#ended.resolve()
  }

  /** Resolves with true when the tail or `work` has ended. At `deadline` it warns, because the caller will cut the tail. */
  async awaitUntil(deadline: number, work: Promise<unknown> = this.#ended.promise): Promise<boolean> {
    if (!this.origin || !this.scope.tails.has(this)) return true
    const { clock } = this.origin.queue
    let isDone = false
    const ending = Promise.race([work, this.#ended.promise]).then(() => {
      isDone = true
    })
    await waitAtMost(clock, Math.max(0, deadline - clock.now()), ending)
    if (!isDone) this.onCut('grace')
    return isDone
  }

  onCut(why: 'grace' | 'source-signal' | 'unsubscribed'): void {
    // An unsubscribe follows each other cut.
    if (why !== 'unsubscribed') this.#wasCut = true
    else if (this.#wasCut) return
    // A program that asks for cuts gets the event, but no warning.
    const to = this.scope.options.whenStopped === 'cut' ? this.origin?.reporter.events : this.origin?.reporter
    to?.emit({ type: 'results-cut', why, wasAtWork: this.isAtWork() })
  }
}

/** Call it before these tails are cut. Warns if one of them holds results. */
export function warnOfCut(tails: Iterable<Tail | undefined>, why: 'grace' | 'source-signal'): void {
  const holder = [...tails].find((tail) => tail?.origin && tail.holdsResults())
  holder?.onCut(why)
}

/** No event says that an RxJS operator has finished its work. */
const REST_POLL_MS = 10

/** Lets tails that must not complete pass on their results, as far as they do so by themselves. */
export async function letRest(tails: ReadonlySet<Tail>, deadline: number, killSignal?: AbortSignal): Promise<void> {
  for (;;) {
    const clock = [...tails].find((tail) => tail.origin && tail.isBusy())?.origin?.queue.clock
    if (!clock || killSignal?.aborted || clock.now() >= deadline) return
    await sleep(clock, Math.min(REST_POLL_MS, deadline - clock.now()))
  }
}
