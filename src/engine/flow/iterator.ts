import { isAbortError } from 'abort-controller-x'
import { DONE, type Reader, type Result } from '../async/reader.js'
import { type DeliveryHandle, deliveriesOf, show } from '../claims/delivery.js'
import type { Scope } from '../consumer/scope.js'

/** The iterator behind `for await`. When the loop is left, the deliveries that its body has not settled have failed. */
export class FlowIterator<T> implements AsyncIterator<T, undefined> {
  /** The deliveries that the loop has received and not settled. */
  readonly #given = new Set<DeliveryHandle<unknown>>()
  #reader: Reader<T> | undefined
  #isLeft = false
  /** `'body'`: so far, the body has settled no other deliveries than its own. So one that it leaves was probably skipped. */
  #settlesIn: 'unknown' | 'body' | 'background' = 'unknown'

  constructor(
    readonly read: (scope: Scope) => Reader<T>,
    readonly scope: Scope,
  ) {}

  async next(): Promise<Result<T>> {
    if (this.#isLeft) return DONE
    this.#forgetSettled()
    this.scope.route.loop?.onNext(this.#given.size)
    this.#reader ??= this.read(this.scope)
    for (;;) {
      const result = await this.#reader.next()
      if (result.done) return this.#onDone()
      if (this.#isLeft) return this.#release(result.value)
      const shown = show(result.value)
      if (!shown) continue
      for (const delivery of shown.deliveries) {
        delivery.held.setInLoop(true)
        this.#given.add(delivery)
      }
      return { done: false, value: shown.value }
    }
  }

  async return(): Promise<Result<T>> {
    this.#isLeft = true
    // Fails the deliveries before it stops the consumer. Otherwise the stop would release them.
    await Promise.all([...this.#given].map((delivery) => delivery[Symbol.asyncDispose]()))
    await this.#reader?.return()
    await this.scope.closed()
    return DONE
  }

  /**
   * `Readable.from` calls this when its stream is destroyed. Such a stream reads ahead, so only its oldest delivery can be at
   * fault, and none at an abort. The others go back to the queue.
   */
  async throw(error: unknown): Promise<Result<T>> {
    const unsettled = [...this.#given].filter(({ settled }) => !settled)
    const failing = isAbortError(error) ? undefined : unsettled.shift()?.fail(error)
    this.#isLeft = true
    if (failing) await failing.catch(() => {})
    // Stops before it releases. Otherwise a pending `next()` would claim the messages again.
    const returning = this.#reader?.return()
    for (const { held } of unsettled.toReversed()) held.release()
    await returning
    await this.scope.closed()
    throw error
  }

  /** A loop that ends by itself calls no `return()`. But behind `take`, say, the consumer waits for that. */
  #onDone(): Result<T> {
    void this.#reader?.return()
    return DONE
  }

  /** Releases a value that came after the loop was left. */
  #release(value: T): Result<T> {
    for (const { held } of deliveriesOf(value)) held.release()
    return DONE
  }

  #forgetSettled(): void {
    for (const delivery of this.#given) {
      // The body is done with this delivery. After a stop, nobody would settle it any more.
      if (delivery.held.isStopping) delivery.held.release()
      delivery.root.ackWatch?.finishLater()
      if (delivery.settled || delivery.root.ackWatch) this.#forget(delivery)
      else {
        delivery.held.setInLoop(false)
        this.scope.expectSettlement()
      }
    }
    const [oldest] = this.#given
    if (oldest && this.#settlesIn === 'body' && !this.#reader?.hasCredit) this.scope.expectSettlement(oldest.held)
  }

  #forget(delivery: DeliveryHandle<unknown>): void {
    this.#given.delete(delivery)
    if (this.#settlesIn === 'background') return
    this.#settlesIn = delivery.held.isInLoop ? 'body' : 'background'
  }
}
