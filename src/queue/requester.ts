/**
 * Implements `queue.request()`: enqueues a message, and waits for its handler's reply. Each `Queue` object has one
 * `Requester`.
 *
 * A request is a message with a reserved id, and its reply is the result that is stored when that message is acked.
 * Whether the call succeeds, fails or times out, the message is afterwards cancelled in the store, unless its enqueue
 * was refused. The cancel deletes whatever is left: the waiting message, the claimed message, or the reply.
 */

import type { Outcome, RequestOptions } from '../contract/api/queue.ts'
import { isCodecOutage } from '../contract/codecs/codec-calls.ts'
import {
  BackendUnavailableError,
  CancelledError,
  describeValue,
  RequestFailedError,
  RequestTimeoutError,
} from '../contract/errors/errors.ts'
import { NOTHING_RELEASED, type Released } from '../contract/monitoring/events.ts'
import { requestId } from '../contract/reserved/names.ts'
import { waitAtMost } from '../contract/runtime/clock.ts'
import { cancelled, onAbort } from '../engine/async/signals.ts'
import type { Member } from '../engine/store/hints.ts'
import type { OpenQueue } from '../engine/store/open-queue.ts'
import { CALL_BOUND_MS } from '../engine/store/store-call.ts'
import { enqueue } from './enqueue.ts'
import { type OutcomeWatch, readOutcome, type Waiter } from './outcome-watch.ts'

const DEFAULT_TIMEOUT_MS = 10_000
/** How long a failed request, or `close()`, waits for the store to confirm that the request's message is cancelled. */
const CANCEL_BOUND_MS = 1_000
/** The store rounds its time down, so it may expire a request this much earlier than the requester's timer fires. */
const ROUNDING_MS = 1

export class Requester<T> implements Member {
  readonly servesCalls = true
  readonly isRequester = true
  readonly #queue: OpenQueue<T>
  readonly #watch: OutcomeWatch<T>
  /**
   * Each request ends with a cancel, which deletes what is left of it in the store. This set has one promise for each
   * request, which resolves when the store has responded to that cancel.
   */
  readonly #cancels = new Set<Promise<void>>()

  constructor(watch: OutcomeWatch<T>) {
    this.#queue = watch.queue
    this.#watch = watch
  }

  async request(
    payload: unknown,
    { timeoutMs = DEFAULT_TIMEOUT_MS, signal, ...options }: RequestOptions,
  ): Promise<unknown> {
    const queue = this.#queue
    queue.assertUsable()
    if (signal?.aborted) throw cancelled(signal)
    const id = requestId(timeoutMs, queue.session.nextId())
    const beganAt = queue.clock.now()
    const endsAt = beganAt + timeoutMs - ROUNDING_MS
    const { promise, resolve, reject } = Promise.withResolvers<Outcome>()
    const waiter: Waiter = { id, resolve, reject, read: (left) => this.#read(waiter, stored, left) }
    let hasFailed = false
    const tries = queue.storeWaits && new AbortController()
    const conditions = { isWithdrawn: () => hasFailed, signal: tries?.signal }
    const stored: Promise<unknown> = enqueue(queue, [{ ...options, id, payload }], conditions)
    this.#watch.add(waiter)
    const cleanedUp = this.#track(this.#cancelAtEnd(waiter, stored, promise))
    const timer = queue.clock.after(timeoutMs, () => reject(this.#timeoutError(timeoutMs)))
    const forgetSignal = onAbort(signal, () => {
      timer.stop()
      reject(cancelled(signal))
    })
    try {
      const outcome = await promise
      if (outcome.state === 'unknown' && queue.clock.now() >= endsAt) throw this.#timeoutError(timeoutMs)
      return resultOf(outcome)
    } catch (error) {
      hasFailed = true
      if (tries) this.#endTries(tries, stored, beganAt + CALL_BOUND_MS)
      // Wait for the cancel before rejecting. Otherwise a consumer could still start the request after the caller has
      // seen it fail.
      await this.#waitBriefly(cleanedUp)
      throw error
    } finally {
      this.#watch.delete(waiter)
      timer.stop()
      forgetSignal()
    }
  }

  /**
   * Called when the queue closes. It only waits until the pending requests are cancelled in the store. Rejecting those
   * calls is the job of the `OutcomeWatch`.
   */
  async stop(): Promise<Released> {
    await this.#waitBriefly(Promise.all(this.#cancels))
    this.#queue.hints.leave(this)
    return NOTHING_RELEASED
  }

  /**
   * Aborts the enqueue of a failed request at the time `at`, when an enqueue normally times out. With a long
   * `waitForStoreMs`, its retries would otherwise keep the process alive.
   */
  #endTries(tries: AbortController, stored: Promise<unknown>, at: number): void {
    const { clock } = this.#queue
    const timer = clock.after(Math.max(0, at - clock.now()), () => tries.abort())
    const stopTimer = () => timer.stop()
    stored.then(stopTimer, stopTimer)
  }

  /** Registers the cancel that will delete a finished request from the store, so that `queue.close()` waits for it. */
  #track(cancelling: Promise<void>): Promise<void> {
    const { hints } = this.#queue
    const cancel = cancelling.then(() => {
      this.#cancels.delete(cancel)
      if (this.#cancels.size === 0) hints.leave(this)
    })
    this.#cancels.add(cancel)
    hints.join(this)
    return cancel
  }

  async #cancelAtEnd({ id, reject }: Waiter, stored: Promise<unknown>, ended: Promise<unknown>): Promise<void> {
    let isRefused = false
    await stored.catch((error) => {
      isRefused = !(error instanceof BackendUnavailableError || error instanceof CancelledError)
      reject(error)
    })
    await ended.catch(() => {})
    // A failure of the cancel is ignored, because the store also deletes the request at its timeout.
    if (!isRefused)
      await this.#queue.calls
        .change((driver, token) => driver.cancel(id, token), { subjects: [{ id }] })
        .catch(() => {})
  }

  /**
   * Reads the reply. It first waits for the enqueue to be confirmed, because until then the store may report the
   * request as unknown.
   */
  async #read({ id, resolve, reject }: Waiter, stored: Promise<unknown>, left: AbortSignal): Promise<void> {
    const { clock, storeWaits } = this.#queue
    const beganAt = clock.now()
    try {
      await stored
      const outcome = await readOutcome(this.#watch, id, false, left)
      if (outcome.state !== 'pending') resolve(outcome)
    } catch (error) {
      // An outage does not fail the request: a later poll reads the reply.
      if (error instanceof BackendUnavailableError) storeWaits?.warnIfLong(clock.now() - beganAt, error)
      else if (!isCodecOutage(error)) reject(error)
    }
  }

  async #waitBriefly(cancels: Promise<unknown>): Promise<void> {
    const { hints, clock } = this.#queue
    if (!hints.outage) await waitAtMost(clock, CANCEL_BOUND_MS, cancels)
  }

  #timeoutError(timeoutMs: number): Error {
    const { name, hints } = this.#queue
    if (!hints.outage) return new RequestTimeoutError(name, timeoutMs)
    const problem = `queue ${describeValue(name)} gave no reply within ${timeoutMs} ms: ${hints.outage.message}`
    return new BackendUnavailableError(problem, { cause: hints.outage })
  }
}

function resultOf(outcome: Outcome): unknown {
  if (outcome.state === 'dead') throw new RequestFailedError(outcome.reason)
  if (outcome.state !== 'done') throw new RequestFailedError('the request was cancelled, dropped or purged')
  if (outcome.resultError !== undefined) throw new RequestFailedError(outcome.resultError)
  return outcome.result
}
