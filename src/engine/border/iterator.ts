import { isAbortError } from 'abort-controller-x'
import { PipelineError, UnsettledError } from '../../contract/errors/errors.ts'
import { DONE, type Reader, type Result, stopAndRelease } from '../async/reader.ts'
import { YoungSet } from '../async/young-set.ts'
import type { Deliveries, DeliveryHandle } from '../delivery/delivery.ts'
import { deliveriesOf, tryDeliverAll } from '../delivery/stream-values.ts'
import { releaseNewestFirst } from '../source/inbox.ts'
import type { Scope } from '../source/scope.ts'
import type { Caller } from './callers.ts'

/**
 * The async iterator of a flow, which serves `for await` loops, Node streams and Web Streams.
 *
 * When a loop exits, the deliveries that its body has not settled count as failed. A stream reads ahead, so only one of
 * its deliveries fails: the one that `blame` has named, or else the oldest. At an abort, none fails. The other
 * deliveries are released.
 */
export class FlowIterator<T> implements AsyncIterator<T, undefined> {
  readonly read: (scope: Scope) => Reader<T>
  readonly scope: Scope
  readonly caller: Caller
  /** The deliveries that the loop has received and not settled. */
  readonly #inFlight = new YoungSet<DeliveryHandle<unknown>>()
  #reader: Reader<T> | undefined
  #isLeft = false
  #isDone = false
  /**
   * Where the loop settles its deliveries. `'body'` means that each pass has settled only its own, so an unsettled
   * delivery was probably skipped.
   */
  #settlesIn: 'unknown' | 'body' | 'background' = 'unknown'
  #blamed: { readonly deliveries: Deliveries; readonly error: unknown } | undefined

  constructor(read: (scope: Scope) => Reader<T>, scope: Scope, caller: Caller = 'loop') {
    this.read = read
    this.scope = scope
    this.caller = caller
  }

  async next(): Promise<Result<T>> {
    if (this.#isLeft) return DONE

    this.#forgetSettled()
    this.scope.demand.loop?.onNext(this.#inFlight.size)
    this.#reader ??= this.#open()

    for (;;) {
      let result: Result<T>
      try {
        result = await this.#reader.next()
      } catch (error) {
        return await this.#onError(error)
      }

      if (result.done) return this.#onDone()
      if (this.#isLeft) return this.#release(result.value)
      if (this.caller === 'pipeline' && deliveriesOf(result.value).length > 0) return await this.#refuse(result.value)
      const delivered = tryDeliverAll(result.value)
      if (!delivered) continue
      for (const delivery of delivered.deliveries) this.#deliver(delivery)
      return { done: false, value: delivered.value }
    }
  }

  /**
   * Leaves the loop or the stream, gives its unsettled deliveries back, and stops the consumers. A Web Stream passes
   * the reason of its cancel.
   */
  async return(reason?: unknown): Promise<Result<T>> {
    if (reason instanceof Error || this.caller !== 'loop') return this.#endStream(reason)
    this.#leave()
    for (const { root } of this.#inFlight) root.holdsUp = true
    // Fails the deliveries before it stops the consumer. Otherwise the stop would release them.
    await Promise.all([...this.#inFlight].map((delivery) => delivery[Symbol.asyncDispose]()))
    await this.#reader?.return()
    await this.scope.closed()
    return DONE
  }

  /**
   * Gives the unsettled deliveries back, and rethrows the error. `Readable.from` calls this when its stream is
   * destroyed with an error.
   */
  async throw(error: unknown): Promise<Result<T>> {
    await this.#releaseInFlight(isAbortError(error) ? undefined : () => error)
    throw error
  }

  /** Records the deliveries at which a reader of the stream has failed. One of them fails when the stream ends. */
  blame(deliveries: Deliveries, error: unknown): void {
    this.#blamed ??= { deliveries, error }
  }

  #open(): Reader<T> {
    const { reader, subscribeInputs } = this.scope.open(this.read)
    subscribeInputs()
    return reader
  }

  #deliver(delivery: DeliveryHandle<unknown>): void {
    delivery.held.setInLoop(true)
    delivery.beginTurn()
    this.#inFlight.add(delivery)
    if (this.caller !== 'loop') void delivery.held.whenOver().then(() => this.#onWritten())
  }

  async #endStream(reason: unknown): Promise<Result<T>> {
    // After the last value, the writer may still be working on its buffer. The consumer's shutdown limits how long that
    // takes.
    if (reason === undefined && this.#isDone) await this.scope.closed()
    else if (reason === undefined) await this.#releaseInFlight((id) => new UnsettledError(id))
    // A reason that is no object, such as 'SIGTERM', can only come from a signal, so it fails no message.
    else await this.#releaseInFlight(isAbortError(reason) || typeof reason !== 'object' ? undefined : () => reason)
    return DONE
  }

  /** Releases the unsettled deliveries. With `errorOf` or after `blame`, one fails instead. */
  async #releaseInFlight(errorOf: ((id: string) => unknown) | undefined): Promise<void> {
    const unsettled = [...this.#inFlight].filter(({ settled }) => !settled)
    const blamed = this.#blamed
    const culprit = blamed ? unsettled.find((each) => blamed.deliveries.includes(each)) : errorOf && unsettled[0]
    if (culprit) culprit.root.holdsUp = true
    const deciding = culprit && failUntilDecided(culprit, blamed ? blamed.error : errorOf?.(culprit.id))
    this.#leave()
    // Wait for the failure policies to decide first, because stopping the consumer would release the message.
    if (culprit?.held.isHeld) await deciding
    const others = unsettled.filter((delivery) => delivery !== culprit).map(({ held }) => held)
    if (this.#reader) await stopAndRelease(this.#reader, () => releaseNewestFirst(others))
    await this.scope.closed()
  }

  /**
   * Restarts the stall timers after a stream has settled a delivery, because the other deliveries have moved up in its
   * buffers.
   */
  #onWritten(): void {
    for (const { held } of this.#inFlight) held.reporter.onMoved()
  }

  #leave(): void {
    this.#isLeft = true
    this.scope.demand.loop?.close()
  }

  /**
   * Closes the reader when the flow has ended. A loop calls no `return()` in that case, but a consumer upstream of an
   * operator such as `take` waits for that call. Throws the error of an interruption, except for a sink, which throws
   * it after its own clean-up.
   */
  #onDone(): Result<T> | Promise<never> {
    const { interruption, options } = this.scope
    this.#isDone = true
    void this.#reader?.return()
    return interruption && !options.isSink ? interruption.throwLast() : DONE
  }

  /**
   * Rethrows the error of the flow. After an abort, first waits until the other sources of a `merge` have released
   * their messages, unless the loop holds deliveries that its `catch` may settle.
   */
  async #onError(error: unknown): Promise<never> {
    if (isAbortError(error) && [...this.#inFlight].every(({ settled }) => settled)) {
      await this.#reader?.return()
      await this.scope.closed()
    }
    throw error
  }

  async #refuse(value: T): Promise<never> {
    this.#release(value)
    await this.#releaseInFlight(undefined)
    throw new PipelineError(
      'stream.pipeline() does not notify an idle flow when the pipeline is aborted or its writer fails, so messages would stay claimed. ' +
        'Pass toReadable(flow) instead of the flow',
    )
  }

  /** Releases a value that came after the loop was left. */
  #release(value: T): Result<T> {
    for (const { held } of deliveriesOf(value)) held.release()
    return DONE
  }

  #forgetSettled(): void {
    for (const delivery of this.#inFlight) {
      // The loop's body has moved on without settling this delivery. During a shutdown, it will never settle it, so
      // release it.
      if (delivery.held.isStopping && this.caller === 'loop') delivery.held.release()
      delivery.root.ackWatch?.finishLater()
      if (delivery.settled || delivery.root.ackWatch) this.#forget(delivery)
      else {
        delivery.held.setInLoop(false)
        if (this.caller === 'loop') this.scope.expectSettlement()
      }
    }
    const [oldest] = this.#inFlight
    if (oldest && this.caller === 'loop' && this.#settlesIn === 'body' && !this.#reader?.hasCredit)
      this.scope.expectSettlement(oldest.held)
  }

  #forget(delivery: DeliveryHandle<unknown>): void {
    this.#inFlight.delete(delivery)
    if (this.#settlesIn === 'background') return
    this.#settlesIn = delivery.held.isInLoop ? 'body' : 'background'
  }
}

/** Fails a delivery. If its policies decide within this turn, fulfils without waiting for the store. Never rejects. */
async function failUntilDecided(delivery: DeliveryHandle<unknown>, error: unknown): Promise<void> {
  const { held } = delivery
  const failed = delivery.fail(error).catch(() => {})
  if (held.isHeld) await Promise.race([failed, held.queue.clock.yieldToEventLoop()])
  if (held.isHeld) await failed
}
