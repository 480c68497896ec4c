import { isolate } from '../../contract/background.js'
import type { Timer } from '../../contract/clock.js'
import { HandlerTimeoutError } from '../../contract/errors.js'
import { deferred } from '../async/deferred.js'
import type { DeliveryHandle } from '../claims/delivery.js'

/** While a consumer runs, its own timers keep the process alive. After its stop, the limit of a hung handler must not. */
const UNREF = { unref: true }

/**
 * Limits the time of one run of a handler. When the time is up, the signals of its deliveries abort. Then the handler may take
 * `graceMs` to end by itself.
 */
export class TimeLimit {
  /** Set when the time was up. */
  error: HandlerTimeoutError | undefined
  isGraceOver = false
  readonly #graceIsOver = deferred<never>()
  readonly #controllers: AbortController[] = []
  #timer: Timer
  /** With middleware a failure passes `bound` twice. */
  #thrown: HandlerTimeoutError | undefined

  constructor(
    readonly timeoutMs: number,
    { held }: DeliveryHandle<unknown>,
  ) {
    const { clock } = held.queue
    const onTime = () => {
      const error = new HandlerTimeoutError(timeoutMs)
      this.error = error
      this.#timer = clock.after(held.options.graceMs, () => this.#endGrace(error), UNREF)
      for (const controller of this.#controllers) isolate(() => controller.abort(error))
    }
    this.#timer = clock.after(timeoutMs, onTime, UNREF)
  }

  /** Gives a delivery the signal of this run, which also aborts when the signal of the claim does. */
  apply(delivery: DeliveryHandle<unknown>): DeliveryHandle<unknown> {
    const controller = new AbortController()
    this.#controllers.push(controller)
    const { signal } = delivery.held
    signal.addEventListener('abort', () => controller.abort(signal.reason), { once: true })
    if (signal.aborted) controller.abort(signal.reason)
    return delivery.with(delivery.payload, { runSignal: controller.signal })
  }

  /** Settles as `run` does. Rejects with a `HandlerTimeoutError` if `run` fails after the time was up, or does not end. */
  async bound<R>(run: R | PromiseLike<R>): Promise<R> {
    try {
      return await Promise.race([run, this.#graceIsOver.promise])
    } catch (cause) {
      if (this.error === undefined || cause === this.error || cause === this.#thrown) throw cause
      this.#thrown = new HandlerTimeoutError(this.timeoutMs, { cause })
      throw this.#thrown
    }
  }

  stop(): void {
    this.#timer.stop()
  }

  #endGrace(error: HandlerTimeoutError): void {
    this.isGraceOver = true
    this.#graceIsOver.reject(error)
  }
}
