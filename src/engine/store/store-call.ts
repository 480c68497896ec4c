/**
 * One request to the store. It is repeated, with the same token, until the store answers or the time is up.
 *
 * The first answer counts, whichever try it belongs to. Without one, the store may or may not have carried out the request.
 */
import type { QueueDriver, RequestToken } from '../../contract/driver.js'
import { BackendUnavailableError } from '../../contract/errors.js'
import type { Clock, Timer } from '../async/clock.js'
import { deferred } from '../async/deferred.js'
import type { Hints } from './hints.js'
import type { Session } from './session.js'

/** How long a try waits for its answer before the next is sent. */
const SILENCE_LIMIT_MS = 5_000
const FIRST_PAUSE_MS = 50
const LONGEST_PAUSE_MS = 2_000

export type Verb<R> = (driver: QueueDriver, token: RequestToken) => Promise<R>

/** The queue, as its requests see it. */
export interface StoreCallOwner {
  readonly clock: Clock
  readonly session: Session
  readonly hints: Pick<Hints, 'onFailing' | 'onRequestEnded'>
}

export class StoreCall<T> {
  readonly #answer = deferred<T>()
  readonly answer = this.#answer.promise
  /** When the last try was sent. */
  sentAt: number
  readonly #token: RequestToken
  #isPending = true
  #failures = 0
  #lastError: unknown
  #resendAt = 0
  #deadline: number
  #timer: Timer | undefined

  constructor(
    readonly owner: StoreCallOwner,
    readonly call: (token: RequestToken) => Promise<T>,
    readonly boundMs = Number.POSITIVE_INFINITY,
  ) {
    this.#token = owner.session.begin()
    this.sentAt = owner.clock.now()
    this.#deadline = this.sentAt + boundMs
    this.#send()
  }

  /** Lets the request wait for `boundMs` more at most. */
  limit(boundMs: number): void {
    const now = this.owner.clock.now()
    if (!this.#isPending || now + boundMs >= this.#deadline) return
    this.#deadline = now + boundMs
    this.#arm(now)
  }

  /** Ends the tries, and fulfils with `answer` in place of the store's. */
  abandon(answer: T): void {
    if (!this.#isPending) return
    this.#end(false)
    this.#answer.resolve(answer)
  }

  #send(): void {
    this.#resendAt = this.sentAt + Math.min(SILENCE_LIMIT_MS, this.boundMs / 3)
    this.#arm(this.sentAt)
    this.call(this.#token).then(
      (value) => {
        if (!this.#isPending) return
        this.#end(true)
        this.#answer.resolve(value)
      },
      (error) => this.#onError(error),
    )
  }

  #onError(error: unknown): void {
    if (!this.#isPending) return
    if (!(error instanceof BackendUnavailableError)) {
      this.#end(true)
      return this.#answer.reject(error)
    }
    this.#countFailure(error)
    const pauseMs = Math.min(FIRST_PAUSE_MS * 2 ** (this.#failures - 1), LONGEST_PAUSE_MS)
    const now = this.owner.clock.now()
    this.#resendAt = now + pauseMs * (0.5 + this.owner.clock.random() / 2)
    this.#arm(now)
  }

  #countFailure(error: unknown): void {
    this.#lastError = error
    this.#failures += 1
    if (this.#failures === 1) this.owner.hints.onFailing(error)
  }

  /** Sets the timer for the next try, or for the end of the time if that is sooner. */
  #arm(now: number): void {
    this.#timer?.stop()
    this.#timer = this.owner.clock.after(Math.min(this.#resendAt, this.#deadline) - now, this.#onTime)
  }

  readonly #onTime = (): void => {
    if (this.#deadline <= this.#resendAt) return this.#giveUp()
    if (this.#failures === 0) this.#countFailure(new BackendUnavailableError('the backend does not answer'))
    this.sentAt = this.owner.clock.now()
    this.#send()
  }

  #giveUp(): void {
    const cause = this.#lastError
    const why = cause instanceof Error ? `: ${cause.message}` : ''
    this.#end(false)
    this.#answer.reject(new BackendUnavailableError(`the backend did not answer in time${why}`, { cause }))
  }

  #end(isAnswered: boolean): void {
    this.#isPending = false
    this.#timer?.stop()
    this.owner.session.end(this.#token)
    this.owner.hints.onRequestEnded(isAnswered, this.#failures > 0)
  }
}
