/**
 * Watches the code that consumes a flow as a Node stream, and tells the flow whether that code has failed or has just
 * stopped. To do so, it wraps the stream's helpers, such as `map` and `forEach`, and its async iterator. That solves
 * two problems:
 *
 * - When a loop or a helper throws, Node destroys the stream with an `AbortError`, just as at a shutdown. The message
 *   would be released without counting an attempt, so a poison message would repeat for ever.
 * - When a derived stream, such as the result of `map`, is destroyed, Node stops the original stream only when the next
 *   message arrives.
 */
import { Readable } from 'node:stream'
import { isAbortError } from 'abort-controller-x'
import { UnsettledError } from '../../contract/errors/errors.ts'
import { waitAtMost } from '../../contract/runtime/clock.ts'
import { cancelled, onAbort } from '../async/signals.ts'
import { hasReturnedOften } from '../claim/repeats.ts'
import type { AnyDelivery, Deliveries } from '../delivery/delivery.ts'
import { deliveriesOf } from '../delivery/stream-values.ts'

/** A callback that is told which deliveries were being processed when code that reads the stream threw `error`. */
type Blame = (deliveries: Deliveries, error: unknown) => void
type HelperOptions = { readonly signal?: AbortSignal; readonly concurrency?: number } | undefined
type Helper = (typeof HELPERS)[number]
type AnyFunction = (...args: unknown[]) => unknown

const HELPERS = [
  'map',
  'filter',
  'flatMap',
  'take',
  'drop',
  'compose',
  'forEach',
  'some',
  'every',
  'find',
  'reduce',
] as const

/** Watches the stream of a flow, which is the *root*, and all streams that helpers derive from the root. */
export class StreamReaders {
  readonly root: Readable
  readonly blame: Blame
  readonly blamesLoops: boolean
  readonly request: (count: number) => void
  /**
   * Maps an object that a callback has returned, such as `{ delivery, row }`, to the deliveries from which it was made.
   */
  readonly #origins = new WeakMap<object, Deliveries>()
  /** The deliveries that callbacks have received. */
  readonly #received = new Set<AnyDelivery>()
  #inFlight = 0
  /**
   * `'left'` means that the code that reads the stream has stopped early without an error, as with `find` or a `break`.
   */
  #state: 'reading' | 'left' | 'ending' = 'reading'
  #aborted: AbortSignal | undefined

  constructor(root: Readable, blame: Blame, blamesLoops: boolean, request: (count: number) => void) {
    this.root = root
    this.blame = blame
    this.blamesLoops = blamesLoops
    this.request = request
  }

  watch(stream: Readable = this.root): Readable {
    for (const name of HELPERS) if (name in stream) this.#watchHelper(stream, name)
    this.#watchLoops(stream)
    return stream
  }

  #watchHelper(stream: Readable, name: Helper): void {
    const helper = stream[name] as AnyFunction
    // `reduce` puts its accumulator before the value, and its initial value before the options.
    const shift = name === 'reduce' ? 1 : 0
    Reflect.set(stream, name, (first: unknown, ...rest: HelperOptions[]) => {
      // The function of `compose` gets the whole stream.
      const isCallback = typeof first === 'function' && name !== 'compose'
      const lanes = (stream === this.root && name !== 'reduce' && rest[0]?.concurrency) || 1
      const callback = isCallback ? this.#watchCallback(first as AnyFunction, name, shift, lanes) : first
      const result = helper.call(stream, callback, ...rest)
      // Prevent an unhandled `error` event. The user still gets the error, through the promise or the stream that the
      // helper returns.
      stream.on('error', () => {})
      const signal = rest[shift]?.signal
      const forgetSignal = onAbort(signal, () => this.#end(signal))
      stream.once('close', forgetSignal)
      return result instanceof Readable ? this.#watchDerived(result, name) : this.#endAfter(result as Promise<unknown>)
    })
  }

  #watchCallback(callback: AnyFunction, name: Helper, valueIndex: number, lanes: number): AnyFunction {
    return async (...args) => {
      const deliveries = this.#trace(args[valueIndex])
      addUntilOver(this.#received, deliveries)
      this.#inFlight += 1
      // Read ahead for the helper's concurrency only if messages arrive unsettled. If they are already acked, an abort
      // would lose the values that were read ahead.
      const moreLanes = deliveries[0]?.held.isHeld ? lanes - 1 : 0
      try {
        this.request(moreLanes - this.#inFlight)
        const result = await callback(...args)
        this.request(moreLanes - this.#inFlight + 1)
        if (name === 'flatMap') return this.#watchItems(result as AsyncIterable<unknown>, deliveries)
        this.#setOrigin(result, deliveries)
        return result
      } catch (error) {
        this.#onThrown(deliveries, error)
        throw error
      } finally {
        this.#inFlight -= 1
        if (this.#state === 'ending') this.#end()
      }
    }
  }

  /**
   * Watches the items that a `flatMap` callback returns. A generator does its work, and may throw, after that callback
   * has returned.
   */
  #watchItems(items: AsyncIterable<unknown>, deliveries: Deliveries): AsyncGenerator<unknown> {
    const iterator = passOn(items)
    const { next } = iterator
    iterator.next = async () => {
      try {
        const result = await next.call(iterator)
        this.#setOrigin(result.value, deliveries)
        return result
      } catch (error) {
        this.#onThrown(deliveries, error)
        throw error
      }
    }
    return iterator
  }

  /**
   * Watches a stream that a helper such as `map` has returned. If a `Writable` that it is piped to fails, this stream
   * is destroyed with that error. The error is attributed to the oldest unsettled delivery that this stream has
   * emitted.
   */
  #watchDerived(stream: Readable, name: Helper): Readable {
    const emitted = new Set<AnyDelivery>()
    const { push, _destroy: destroy } = stream
    stream.push = (value) => {
      if (name === 'compose' && this.#trace(value).length === 0) this.#setOrigin(value, deliveriesIn(value))
      addUntilOver(emitted, this.#trace(value))
      return push.call(stream, value)
    }
    stream._destroy = (error: NodeJS.ErrnoException | null, done) => {
      if (error && error.code !== 'ERR_STREAM_PREMATURE_CLOSE') {
        // The values that `compose` emits may not be traceable to their deliveries. In that case destroy the flow's own
        // stream with the error, which fails its oldest unsettled delivery.
        if (name === 'compose' && emitted.size === 0 && !isAbortError(error)) this.root.destroy(error)
        this.#onError([...emitted], error)
      }
      if (this.#state !== 'left' || (error && !isAbortError(error))) this.#end()
      destroy.call(stream, error, done)
    }
    return this.watch(stream)
  }

  /**
   * Wraps the stream's async iterator, to notice when a `for await` loop exits. An iterator cannot tell a `break` from
   * a throw in the loop's body. So with `whenLeft: 'fail'` (`blamesLoops`), both fail the loop's current delivery if it
   * is unsettled.
   */
  #watchLoops(stream: Readable): void {
    const iterate = stream[Symbol.asyncIterator]
    stream[Symbol.asyncIterator] = () => {
      const iterator = iterate.call(stream)
      const { next, return: leave } = iterator
      let latest: unknown
      if (this.blamesLoops)
        iterator.next = async () => {
          latest = undefined
          const result = await next.call(iterator)
          latest = result.value
          return result
        }
      iterator.return = async (value) => {
        const left = this.#trace(latest).find(({ settled }) => !settled)
        if (left && !stream.destroyed) this.#onError([left], new UnsettledError(left.id))
        if (stream !== this.root) void this.#onLeft()
        return leave?.call(iterator, value) ?? { done: true, value: undefined }
      }
      return iterator
    }
  }

  #setOrigin(value: unknown, deliveries: Deliveries): void {
    if (typeof value === 'object' && value !== null) this.#origins.set(value, deliveries)
  }

  #trace(value: unknown): Deliveries {
    const deliveries = deliveriesOf(value)
    return deliveries.length > 0 ? deliveries : (this.#origins.get(value as object) ?? [])
  }

  /**
   * Attributes an error to these deliveries, unless the stream is already ending. After an abort, the error may be the
   * signal's reason, which can be any value.
   */
  #onError(deliveries: Deliveries, error: unknown): void {
    if (this.#state !== 'ending' && !isAbortError(error)) this.blame(deliveries, error)
  }

  /**
   * Handles an error that a helper's callback has thrown. An `AbortError` usually counts no failed attempt, because the
   * callback may be obeying a shutdown signal that the stream does not know. It does count in two cases:
   *
   * - It was caused by a timeout, and the message has come back many times, so that it would probably time out for
   *   ever.
   * - The user has set `whenLeft: 'fail'` (`blamesLoops`). The program must then pass its shutdown signal to the
   *   stream, so any other abort is a failure.
   */
  #onThrown(deliveries: Deliveries, error: unknown): void {
    if (!isAbortError(error)) return this.#onError(deliveries, error)
    const isShutdown = this.#state === 'ending' || deliveries.some(({ held }) => held.abortReason)
    const isTimeout = (error.cause as Error | undefined)?.name === 'TimeoutError'
    const isPoison = isTimeout && deliveries.some(({ held }) => hasReturnedOften(held))
    if (!isShutdown && (isPoison || this.blamesLoops)) this.blame(deliveries, error)
  }

  async #endAfter(reading: Promise<unknown>): Promise<unknown> {
    try {
      const result = await reading
      void this.#onLeft()
      return result
    } catch (error) {
      this.#end()
      throw error
    }
  }

  /**
   * Ends the stream after the code that reads it has stopped without an error. That code may still hold unsettled
   * deliveries, such as the result of `find`, so it first gets `graceMs` to settle them. With `whenLeft: 'fail'`
   * (`blamesLoops`), the stream ends without that wait.
   */
  async #onLeft(): Promise<void> {
    if (this.#state !== 'reading') return
    this.#state = 'left'
    const claims = this.blamesLoops ? [] : [...this.#received].map(({ held }) => held)
    await Promise.all(claims.map((held) => waitAtMost(held.queue.clock, held.options.graceMs, held.whenOver())))
    this.#end()
  }

  /**
   * Destroys the flow's own stream once the helpers' running callbacks have ended, so that they can still ack. Node
   * itself may destroy the stream sooner, if another message arrives.
   */
  #end(signal?: AbortSignal): void {
    this.#state = 'ending'
    this.#aborted ??= signal
    if (this.#inFlight === 0) this.root.destroy(cancelled(this.#aborted))
  }
}

async function* passOn(items: AsyncIterable<unknown>): AsyncGenerator<unknown> {
  yield* items
}

/** The deliveries among the fields of a plain object, such as `{ delivery, row }`. Calls no getter. */
function deliveriesIn(value: unknown): Deliveries {
  if (value?.constructor !== Object) return []
  return Object.values(Object.getOwnPropertyDescriptors(value)).flatMap((field) => deliveriesOf(field.value))
}

function addUntilOver(set: Set<AnyDelivery>, deliveries: Deliveries): void {
  for (const delivery of deliveries) {
    set.add(delivery)
    void delivery.held.whenOver().then(() => set.delete(delivery))
  }
}
