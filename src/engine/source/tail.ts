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

/** The consumer whose results a tail gets. */
export type Origin = Pick<HeldClaim, 'queue' | 'options' | 'reporter'>

export class Tail {
  readonly kind: 'handler' | 'operators'
  /** The downstream scope. Its `border.tail` is the next tail, which receives the values of this one. */
  readonly scope: Scope
  /** `undefined` until the tail is active. */
  origin: Origin | undefined
  /**
   * Called when a shutdown begins. The promise resolves when the flow's sources have ended: with `true` if they
   * completed, and `false` if they were cut off.
   */
  onStop: ((sourcesCompleted: Promise<boolean>) => void) | undefined
  /** Whether work on a result is running. Waiting for a timer does not count. */
  isAtWork: () => boolean = () => true
  /** Whether cutting the tail off now would lose a result. */
  holdsResults: () => boolean = () => true
  /** False if the handler upstream may belong to a side stream, such as the notifier of `takeUntil`. */
  surelyGetsResults: () => boolean = () => true
  /** Whether the tail will emit more results by itself, even if its input does not complete. */
  isBusy: () => boolean = () => this.holdsResults()
  readonly #ended = Promise.withResolvers<void>()
  #mustWarn = false
  #wasCut = false
  /** `true` if this tail, or a tail downstream, is a second handler that must be rejected with an error. */
  #isRefused = false
  /**
   * `true` while every upstream handler emits `'ends'` (see `onHandler`). The branches of a router can differ in that.
   */
  #getsOnlyEnds = true

  constructor(kind: 'handler' | 'operators', scope: Scope) {
    this.kind = kind
    this.scope = scope
    scope.tails.add(this)
  }

  /**
   * Records that an upstream handler has started on a message, so that a shutdown waits for this tail. `emits` is
   * `'ends'` if the handler emits how each message was settled, instead of its results. The user then knows that the
   * ack comes first, so a second handler is allowed.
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
   * Resolves with `true` when the tail or `work` has ended. If `deadline` comes first, warns and resolves with `false`,
   * and the caller cuts the tail off.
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
    // Every other kind of cut is followed by an unsubscribe, which must not be reported a second time.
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

/**
 * How often `waitForIdleTails` checks the operators. It must poll, because an RxJS operator does not signal that it is
 * idle.
 */
const IDLE_POLL_MS = 10

/**
 * Waits until the tails have emitted the results that they can emit without a completion. Returns early at `deadline`,
 * or when `killSignal` aborts.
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
