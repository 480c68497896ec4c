/**
 * Lets a shutdown wait for a "tail": the RxJS operators, or the second handler, that process a handler's results. The
 * messages of those results are already acked, so a shutdown cannot return them to the queue. It can only wait for the
 * tail to finish, and warn if it has to abort the tail.
 *
 * Whether a handler is upstream is not known in advance, because `handle()` may be called inside an RxJS operator. So a
 * `Tail` is created for every handler and every run of RxJS operators. It stays inactive until an upstream handler
 * starts.
 */

import { sleep, waitAtMost } from '../../contract/runtime/clock.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { refuseHandlers } from '../claim/second-handler.ts'
import type { Scope } from './scope.ts'

/** The consumer whose messages an upstream handler has turned into the results that are tracked here. */
export type Origin = Pick<HeldClaim, 'queue' | 'options' | 'reporter'>

export class Tail {
  readonly kind: 'handler' | 'operators'
  /**
   * The context downstream of these operators. Its `border.tail` tracks the next handler or RxJS operators, which
   * receive the values of these.
   */
  readonly scope: Scope
  /** The consumer whose handler results arrive here. `undefined` until an upstream handler has started on a message. */
  origin: Origin | undefined
  /**
   * Called when a shutdown begins. The promise resolves when the flow's sources have ended: with `true` if they
   * completed, and `false` if they were unsubscribed without completing.
   */
  onStop: ((sourcesCompleted: Promise<boolean>) => void) | undefined
  /** Whether these operators are running async work on a handler's result. Waiting for a timer does not count. */
  isAtWork: () => boolean = () => true
  /** Whether unsubscribing from these operators now would lose a handler's result. */
  holdsResults: () => boolean = () => true
  /**
   * `false` if the upstream handler may belong to a side stream, such as the notifier of `takeUntil`, so that its
   * results may never arrive here.
   */
  surelyGetsResults: () => boolean = () => true
  /**
   * Whether these operators will emit more results by themselves, as `delay` does, even if their input does not
   * complete.
   */
  isBusy: () => boolean = () => this.holdsResults()
  readonly #ended = Promise.withResolvers<void>()
  #mustWarn = false
  #wasCut = false
  /**
   * `true` if this is a handler that gets another handler's results, or such a handler follows downstream. That
   * pipeline is rejected with an error, because the first handler would ack each message before the second has run.
   */
  #isRefused = false
  /**
   * `true` while every upstream handler emits the outcomes of its messages (`'ends'`) instead of its return values.
   * Several handlers can be upstream if they are in the branches of a `route`.
   */
  #getsOnlyEnds = true

  constructor(kind: 'handler' | 'operators', scope: Scope) {
    this.kind = kind
    this.scope = scope
    scope.tails.add(this)
  }

  /**
   * Records that an upstream handler has started on a message, so that a shutdown waits for the operators tracked here.
   * `emits` is `'ends'` if the handler emits how each message was settled, instead of its return values. The user then
   * knows that the ack has already happened, so a second handler is allowed.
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

  /**
   * Resolves with `true` when `work` or these operators have ended. If `deadline` comes first, warns that results are
   * lost and resolves with `false`. The caller then unsubscribes from the operators.
   */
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
    // Report lost results only once. The other two reasons are always followed by an unsubscribe, which calls this
    // method again.
    if (why !== 'unsubscribed') this.#wasCut = true
    else if (this.#wasCut) return
    // A program with `whenStopped: 'cut'` has accepted that a shutdown drops results, so it gets the event, but no
    // warning.
    const to = this.scope.options.whenStopped === 'cut' ? this.origin?.reporter.events : this.origin?.reporter
    to?.emit({ type: 'results-cut', why, wasAtWork: this.isAtWork() })
  }
}

/**
 * Call it before unsubscribing from the operators downstream of a handler (`tails`). Warns if they still hold results,
 * which will be lost.
 */
export function warnOfCut(tails: Iterable<Tail | undefined>, why: 'grace' | 'source-signal'): void {
  const holder = [...tails].find((tail) => tail?.origin && tail.holdsResults())
  holder?.onCut(why)
}

/**
 * How often `waitForIdleTails` checks the operators. It must poll, because an RxJS operator does not signal that it is
 * idle.
 */
const IDLE_POLL_MS = 10

/**
 * Waits until the operators downstream of a handler (`tails`) have finished their pending work on its results, such as
 * a `delay`. It does not wait for buffers that only a completion would flush. Returns early at `deadline`, or when
 * `killSignal` aborts.
 */
export async function waitForIdleTails(
  tails: ReadonlySet<Tail>,
  deadline: number,
  killSignal?: AbortSignal,
): Promise<void> {
  for (;;) {
    const clock = [...tails].find((tail) => tail.origin && tail.isBusy())?.origin?.queue.clock
    if (!clock || killSignal?.aborted || clock.now() >= deadline) return
    await sleep(clock, Math.min(IDLE_POLL_MS, deadline - clock.now()))
  }
}
