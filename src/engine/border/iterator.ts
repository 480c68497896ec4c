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
 * When a loop exits, the deliveries that its body has not settled count as failed. A stream reads ahead, so most of its
 * unsettled deliveries were never processed. When a stream ends early, only one delivery fails: the one that was passed
 * to `blame`, or else the oldest. The others are released. If the stream is aborted and `blame` was not called, all are
 * released.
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
   * Where the loop has settled its deliveries so far. `'body'` means that each iteration has settled its own delivery,
   * so a delivery that stays unsettled was probably forgotten. `'background'` means that some delivery was settled
   * after its iteration.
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
   * Called when a loop exits early, or a stream is closed. Fails or releases the unsettled deliveries, and stops the
   * flow's consumers. A Web Stream passes the reason for which it was cancelled.
   */
  async return(reason?: unknown): Promise<Result<T>> {
    if (reason instanceof Error || this.caller !== 'loop') return this.#endStream(reason)
    this.#leave()
    for (const { root } of this.#inFlight) root.holdsUp = true
    // Fail the deliveries before stopping the consumer, because the consumer's shutdown would release them without
    // counting an attempt.
    await Promise.all([...this.#inFlight].map((delivery) => delivery[Symbol.asyncDispose]()))
    await this.#reader?.return()
    await this.scope.closed()
    return DONE
  }

  /**
   * Fails one unsettled delivery, releases the others, and rethrows the error. If the error is an abort, only a
   * delivery that was passed to `blame` can fail. `Readable.from` calls this when its stream is destroyed with an
   * error.
   */
  async throw(error: unknown): Promise<Result<T>> {
    await this.#releaseInFlight(isAbortError(error) ? undefined : () => error)
    throw error
  }

  /**
   * Records which deliveries were being processed when code that reads the stream threw `error`. When the stream ends,
   * the first of them that is still unsettled counts as failed.
   */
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
    // The stream has ended normally, but the `Writable` that it is piped to may still be working on buffered
    // deliveries. Wait for them. The consumer's shutdown limits how long that takes.
    if (reason === undefined && this.#isDone) await this.scope.closed()
    else if (reason === undefined) await this.#releaseInFlight((id) => new UnsettledError(id))
    // A reason that is not an object, such as 'SIGTERM', must be the reason of an abort signal, so treat it as an
    // abort.
    else await this.#releaseInFlight(isAbortError(reason) || typeof reason !== 'object' ? undefined : () => reason)
    return DONE
  }

  /**
   * Releases the unsettled deliveries, except that one of them may fail instead: a delivery that was passed to `blame`,
   * or else the oldest if `errorOf` is given.
   */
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
   * Call it when a stream has settled a delivery. Restarts the timers that warn about a forgotten ack, because the
   * other deliveries in the stream's buffers are evidently making progress.
   */
  #onWritten(): void {
    for (const { held } of this.#inFlight) held.reporter.onMoved()
  }

  #leave(): void {
    this.#isLeft = true
    this.scope.demand.loop?.close()
  }

  /**
   * Closes the reader when the flow has ended. A `for await` loop does not call `return()` in that case, but a consumer
   * upstream of an operator such as `take` waits for that call.
   *
   * If the shutdown of `runWorker` has stopped this flow as a side effect, throws an error, so that the program does
   * not assume that the work is done. A sink throws that error itself, after its clean-up.
   */
  #onDone(): Result<T> | Promise<never> {
    const { interruption, options } = this.scope
    this.#isDone = true
    void this.#reader?.return()
    return interruption && !options.isSink ? interruption.throwLast() : DONE
  }

  /**
   * Rethrows the flow's error. If the error is an abort, first waits until the flow's other sources have released their
   * messages. It does not wait if the loop has unsettled deliveries, because the loop's `catch` block may still want to
   * settle them.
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

  /** Releases the messages of a value that arrived after the loop had exited. */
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

/**
 * Fails a delivery, and resolves when the failure policies have decided between a retry and a dead letter. If they
 * decide within this turn of the event loop, it does not wait for the store's confirmation. Never rejects.
 */
async function failUntilDecided(delivery: DeliveryHandle<unknown>, error: unknown): Promise<void> {
  const { held } = delivery
  const failed = delivery.fail(error).catch(() => {})
  if (held.isHeld) await Promise.race([failed, held.queue.clock.yieldToEventLoop()])
  if (held.isHeld) await failed
}
