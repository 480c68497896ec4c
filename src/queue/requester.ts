/**
 * Sends the requests of one queue object, and waits for their replies.
 *
 * A request is a message, and its reply is the outcome of that message. The store sends a hint when a request has ended.
 * Each request ends with a cancel, which removes what is left of it: the waiting message, the claimed one, or the reply.
 */
import type { Hint } from '../contract/driver.js'
import {
  BackendUnavailableError,
  CancelledError,
  describeValue,
  RequestFailedError,
  RequestTimeoutError,
} from '../contract/errors.js'
import { NOTHING_RELEASED, type Released } from '../contract/events.js'
import { requestId } from '../contract/names.js'
import type { Outcome, RequestOptions } from '../contract/queue.js'
import { Alarm, waitAtMost } from '../engine/async/clock.js'
import { type Deferred, deferred } from '../engine/async/deferred.js'
import { onAbort } from '../engine/async/signals.js'
import type { Member } from '../engine/store/hints.js'
import type { OpenQueue } from '../engine/store/open-queue.js'
import { decodeResult } from '../engine/store/stored-result.js'
import { enqueue } from './enqueue.js'
import { POLL_MS, readOutcome } from './outcome.js'

const DEFAULT_TIMEOUT_MS = 10_000
/** How long a rejection or a close waits for the store to confirm the cancels. */
const CANCEL_BOUND_MS = 1_000
/** How many replies one poll reads. The next poll reads the next ones. */
const POLLED_AT_ONCE = 100
/** The store rounds its time down, so it may see a timeout this much before the requester does. */
const ROUNDING_MS = 1

interface Pending extends Deferred<Outcome> {
  /** Settles when the store has answered the enqueue. Before that, it may not know the request. */
  readonly stored: Promise<unknown>
}

export class Requester<T> implements Member {
  readonly #pending = new Map<string, Pending>()
  /** One promise for each request, until the store has answered its cancel. */
  readonly #cancels = new Set<Promise<void>>()
  readonly #poll: Alarm
  #wasUsedSincePoll = false
  #down: Error | undefined

  constructor(readonly queue: OpenQueue<T>) {
    this.#poll = new Alarm(queue.clock, () => this.#onPoll())
  }

  async request(payload: T, { timeoutMs = DEFAULT_TIMEOUT_MS, signal, ...options }: RequestOptions): Promise<unknown> {
    const { queue } = this
    const cancelled = () => new CancelledError('idle', { cause: signal?.reason })
    queue.assertOpen()
    if (signal?.aborted) throw cancelled()
    const id = requestId(timeoutMs, queue.session.nextId())
    const endsAt = queue.clock.now() + timeoutMs - ROUNDING_MS
    this.#listen()
    let hasFailed = false
    const stored = enqueue(queue, [{ ...options, id, payload }], { isWithdrawn: () => hasFailed })
    const pending = { ...deferred<Outcome>(), stored }
    const cleanedUp = this.#track(id, pending)
    const timer = queue.clock.after(timeoutMs, () => pending.reject(this.#timeoutError(timeoutMs)))
    const forgetSignal = onAbort(signal, () => pending.reject(cancelled()))
    try {
      const outcome = await pending.promise
      if (outcome.state === 'unknown' && queue.clock.now() >= endsAt) throw this.#timeoutError(timeoutMs)
      return resultOf(outcome)
    } catch (error) {
      hasFailed = true
      // Otherwise a consumer could start a request that has rejected.
      await this.#waitBriefly(cleanedUp)
      throw error
    } finally {
      timer.stop()
      forgetSignal()
    }
  }

  onHint(hint: Hint): void {
    if (hint.kind === 'down') this.#down = hint.error
    else if (hint.kind === 'up') {
      this.#down = undefined
      for (const id of this.#pending.keys()) void this.#read(id)
    } else if (hint.kind === 'outcome') {
      if (hint.result) this.#pending.get(hint.id)?.resolve({ state: 'done', ...decodeResult(hint.result) })
      else void this.#read(hint.id)
    }
  }

  async stop({ error }: Parameters<Member['stop']>[0]): Promise<Released> {
    for (const pending of this.#pending.values()) pending.reject(error?.())
    await this.#waitBriefly(Promise.all(this.#cancels))
    this.#leave()
    return NOTHING_RELEASED
  }

  /** Remembers a request. Fulfils when it has ended, and the store has answered its cancel. */
  #track(id: string, pending: Pending): Promise<void> {
    this.#pending.set(id, pending)
    const cancel = this.#cancelAtEnd(id, pending).then(() => {
      this.#cancels.delete(cancel)
      // Such a backend needs no connection to listen again. The others wait for `#onPoll`.
      if (this.#cancels.size === 0 && this.queue.backend.features.exactHints) this.#leave()
    })
    this.#cancels.add(cancel)
    return cancel
  }

  async #cancelAtEnd(id: string, { stored, promise, reject }: Pending): Promise<void> {
    let isRefused = false
    await stored.catch((error) => {
      isRefused = !(error instanceof BackendUnavailableError)
      reject(error)
    })
    await promise.catch(() => {})
    this.#pending.delete(id)
    // If the cancel fails, the store removes the request at its timeout.
    if (!isRefused) await this.queue.call((driver, token) => driver.cancel(id, token)).catch(() => {})
  }

  async #read(id: string): Promise<void> {
    const pending = this.#pending.get(id)
    if (!pending) return
    try {
      await pending.stored
      const outcome = await readOutcome(this.queue, id, false)
      if (outcome.state !== 'pending') pending.resolve(outcome)
    } catch (error) {
      // After an outage, the next poll reads the reply.
      if (!(error instanceof BackendUnavailableError)) pending.reject(error)
    }
  }

  #listen(): void {
    this.#wasUsedSincePoll = true
    this.queue.hints.join(this)
    this.#poll.setTo(this.queue.clock.now() + POLL_MS)
  }

  /** Makes up for lost hints. Stops listening only after a quiet second, because to listen again may take a new connection. */
  #onPoll(): void {
    if (this.#cancels.size === 0 && !this.#wasUsedSincePoll) return this.#leave()
    this.#wasUsedSincePoll = false
    this.#poll.setTo(this.queue.clock.now() + POLL_MS)
    for (const [id, pending] of [...this.#pending].slice(0, POLLED_AT_ONCE)) {
      // Moves the request to the end, so that the next poll reads others.
      this.#pending.delete(id)
      this.#pending.set(id, pending)
      void this.#read(id)
    }
  }

  #leave(): void {
    this.#down = undefined
    this.#poll.stop()
    this.queue.hints.leave(this)
  }

  async #waitBriefly(cancels: Promise<unknown>): Promise<void> {
    if (!this.#down) await waitAtMost(this.queue.clock, CANCEL_BOUND_MS, cancels)
  }

  #timeoutError(timeoutMs: number): Error {
    const { name } = this.queue
    if (!this.#down) return new RequestTimeoutError(name, timeoutMs)
    const problem = `queue ${describeValue(name)} gave no reply within ${timeoutMs} ms: ${this.#down.message}`
    return new BackendUnavailableError(problem, { cause: this.#down })
  }
}

function resultOf(outcome: Outcome): unknown {
  if (outcome.state === 'dead') throw new RequestFailedError(outcome.reason)
  if (outcome.state !== 'done') throw new RequestFailedError('the request was cancelled, dropped or purged')
  if (outcome.resultError !== undefined) throw new RequestFailedError(outcome.resultError)
  return outcome.result
}
