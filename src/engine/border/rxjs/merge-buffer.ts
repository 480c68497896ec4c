/**
 * Pauses a handler while its results pile up in a downstream RxJS `concatMap`, or in an RxJS `mergeMap` with a
 * concurrency limit. The messages of those results are already acked, so a shutdown would lose any result that the
 * operator cannot process in time. Each buffered result therefore blocks one of the handler's lanes (concurrency
 * slots).
 *
 * RxJS keeps that buffer in a local variable, so its size must be inferred. The operator creates one inner subscriber
 * for each value that it starts to process. The size is thus the number of values that have entered, minus the number
 * of inner subscribers created.
 */
import type { Timer } from '../../../contract/runtime/clock.ts'
import { Fifo } from '../../async/fifo.ts'
import type { ClaimContext } from '../../claim/context.ts'
import type { Scope } from '../../source/scope.ts'
import type { Input } from './box.ts'
import { hasFinalizer, type Link } from './links.ts'

/**
 * The longest time for which a handler is paused while no call in the downstream `concatMap` or `mergeMap` finishes.
 * Such a call may hang, or wait for a later message. So after this time, the handler runs without backpressure until
 * the buffer is empty.
 */
const MAX_PAUSE_MS = 30_000
/**
 * A shorter limit on the handler's pause, which applies while a `request()` to the handler's queue is pending. A
 * downstream call may be waiting for the reply, which the paused handler must produce before the request times out
 * after 10 s.
 */
const MAX_PAUSE_FOR_REQUEST_MS = 5_000

export class MergeBuffer {
  #size = 0
  /**
   * The first inner subscriber that the operator has created. It reveals whether the operator has a buffer: `concatMap`
   * and `mergeMap` give it a finalizer that starts the next buffered value, and `switchMap` does not.
   */
  #firstCall: Link | undefined
  #isOverdue = false
  readonly #pausedLanes = new Fifo<() => void>()
  /** Present while a handler or a source is paused until the buffer shrinks. */
  #pause: { readonly scope: Scope; readonly changed: PromiseWithResolvers<void>; timer?: Timer | undefined } | undefined
  #closing: Promise<void> | undefined

  /**
   * The number of values in the operator's buffer. It is 0 after a pause has timed out, so that the handler continues.
   */
  get size(): number {
    return this.#isOverdue || !hasFinalizer(this.#firstCall) ? 0 : this.#size
  }

  onValue(): void {
    this.#size += 1
  }

  /**
   * Records that the operator has taken a value from its buffer, and started a call for it. If `onValue` never counted
   * that value, such as the tick of a merged timer, the buffer only seems smaller than it is, which is harmless.
   */
  onCall(inner: Link): void {
    this.#firstCall ??= inner
    this.#size = Math.max(0, this.#size - 1)
    if (this.#size === 0) this.#isOverdue = false
    this.resume(this.#size)
  }

  /**
   * Blocks one of the handler's lanes (concurrency slots) until the buffer shrinks. Returns `undefined` if there is
   * already one blocked lane for each buffered value.
   */
  pauseLane(scope: Scope): Promise<void> | undefined {
    if (this.#pausedLanes.size >= this.size) return undefined
    void this.whenChanged(scope)
    return new Promise((resolve) => this.#pausedLanes.push(resolve))
  }

  /**
   * Resolves when the operator starts a call, or the pause ends. The pause also ends when an upstream consumer closes,
   * because a paused handler does not call `next()`, and so would never learn that its source has ended.
   */
  whenChanged(scope: Scope): Promise<void> {
    this.#closing ??= Promise.race(scope.consumers.map(({ closed }) => closed)).then(() => {
      this.#closing = undefined
      this.resume()
    })
    this.#pause ??= { scope, changed: Promise.withResolvers<void>(), timer: this.#startTimer(scope, 0) }
    return this.#pause.changed.promise
  }

  /**
   * Unblocks the handler's paused concurrency slots, except for the last `keep`, and wakes the sources that wait for
   * the buffer.
   */
  resume(keep = 0): void {
    const pause = this.#pause
    if (!pause) return
    this.#pause = undefined
    pause.timer?.stop()
    pause.changed.resolve()
    while (this.#pausedLanes.size > keep) this.#pausedLanes.shift()?.()
    if (this.#pausedLanes.size > 0) void this.whenChanged(pause.scope)
  }

  /**
   * Starts a timer that ends the pause if it has lasted too long. It checks at intervals, because the limit becomes
   * shorter as soon as a `request()` to the queue is pending.
   */
  #startTimer(scope: Scope, elapsedMs: number): Timer | undefined {
    const sources = scope.consumers.map(({ context }) => context)
    const pausedMs = elapsedMs + MAX_PAUSE_FOR_REQUEST_MS
    return sources[0]?.queue.clock.after(MAX_PAUSE_FOR_REQUEST_MS, () => {
      if (this.#pause && pausedMs < MAX_PAUSE_MS && !sources.some(hasPendingRequest)) {
        this.#pause.timer = this.#startTimer(scope, pausedMs)
        return
      }
      sources[0]?.reporter.warn('results-ahead', { pausedMs })
      this.#isOverdue = true
      this.resume()
    })
  }
}

function hasPendingRequest({ queue }: ClaimContext): boolean {
  return [...queue.hints.members].some(({ isRequester }) => isRequester)
}

/**
 * Finds the downstream RxJS `concatMap` or `mergeMap` with the most buffered values, if any has some. The search stops
 * at a `share`, because pausing the handler would also slow down the other subscribers of that `share`.
 */
export function findBusyBuffer(scope: Scope): MergeBuffer | undefined {
  let fullest: MergeBuffer | undefined
  let input: Input | undefined = scope.border.input
  while (input && input.links.at(-1) === input.box.output) {
    if (input.buffer && input.buffer.size > (fullest?.size ?? 0)) fullest = input.buffer
    input = input.box.next ?? input.box.section.outer.border.input
  }
  return fullest && scope.consumers.length > 0 ? fullest : undefined
}
