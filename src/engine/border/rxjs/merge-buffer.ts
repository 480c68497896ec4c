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
 * How long a handler pauses while no call of the operator finishes. A call may hang, or wait for a later message. So the handler
 * then continues without backpressure, until the buffer is empty.
 */
const MAX_PAUSE_MS = 30_000
/** The limit while a `request()` to the handler's queue is pending. A call may be waiting for that reply, which times out after 10 s. */
const MAX_PAUSE_FOR_REQUEST_MS = 5_000

export class MergeBuffer {
  #size = 0
  /** Only an operator with a buffer gives its inner subscribers a finalizer, which starts the next call. `switchMap` does not. */
  #firstCall: Link | undefined
  #isOverdue = false
  readonly #pausedLanes = new Fifo<() => void>()
  /** Present while a lane or a source waits for the buffer to shrink. */
  #pause: { readonly scope: Scope; readonly changed: PromiseWithResolvers<void>; timer?: Timer | undefined } | undefined
  #closing: Promise<void> | undefined

  /** The number of values that hold the handler back. */
  get size(): number {
    return this.#isOverdue || !hasFinalizer(this.#firstCall) ? 0 : this.#size
  }

  onValue(): void {
    this.#size += 1
  }

  /** A call for a value that `onValue` has not counted, such as a tick of a merged timer, can only make the buffer seem smaller. */
  onCall(inner: Link): void {
    this.#firstCall ??= inner
    this.#size = Math.max(0, this.#size - 1)
    if (this.#size === 0) this.#isOverdue = false
    this.resume(this.#size)
  }

  /** Pauses a lane, unless each buffered value already occupies another lane. */
  pauseLane(scope: Scope): Promise<void> | undefined {
    if (this.#pausedLanes.size >= this.size) return undefined
    void this.whenChanged(scope)
    return new Promise((resolve) => this.#pausedLanes.push(resolve))
  }

  /** Fulfils when a call starts or the pause ends. A consumer that closes ends the pause, because only a read reports its end. */
  whenChanged(scope: Scope): Promise<void> {
    this.#closing ??= Promise.race(scope.consumers.map(({ closed }) => closed)).then(() => {
      this.#closing = undefined
      this.resume()
    })
    this.#pause ??= { scope, changed: Promise.withResolvers<void>(), timer: this.#startTimer(scope, 0) }
    return this.#pause.changed.promise
  }

  /** Resumes all paused lanes except the last `keep`, and wakes the waiting sources. */
  resume(keep = 0): void {
    const pause = this.#pause
    if (!pause) return
    this.#pause = undefined
    pause.timer?.stop()
    pause.changed.resolve()
    while (this.#pausedLanes.size > keep) this.#pausedLanes.shift()?.()
    if (this.#pausedLanes.size > 0) void this.whenChanged(pause.scope)
  }

  /** Checks at intervals whether the pause has lasted too long, because a `request()` may begin at any time. */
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

/** Finds the fullest buffer downstream that holds the handler back. The search ends at a `share`, whose other subscribers keep their rate. */
export function findBusyBuffer(scope: Scope): MergeBuffer | undefined {
  let fullest: MergeBuffer | undefined
  let input: Input | undefined = scope.border.input
  while (input && input.links.at(-1) === input.box.output) {
    if (input.buffer && input.buffer.size > (fullest?.size ?? 0)) fullest = input.buffer
    input = input.box.next ?? input.box.section.outer.border.input
  }
  return fullest && scope.consumers.length > 0 ? fullest : undefined
}
