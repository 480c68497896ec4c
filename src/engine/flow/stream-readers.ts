/**
 * Tells a flow why the readers of its Node stream have left.
 *
 * When a loop or a helper such as `forEach` fails, Node destroys the stream with an `AbortError`, as it does at a shutdown. No attempt
 * would count, so a poison message would never end. And the stream that `map` returns notices its own end only at the next message.
 */
import { Readable } from 'node:stream'
import { isAbortError } from 'abort-controller-x'
import { waitAtMost } from '../../contract/clock.js'
import { UnsettledError } from '../../contract/errors.js'
import { cancelled, onAbort } from '../async/signals.js'
import { type AnyDelivery, type Deliveries, deliveriesOf } from '../claims/delivery.js'

/** Names the deliveries at which a reader has failed. */
type Blame = (deliveries: Deliveries, error: unknown) => void
type AnyFunction = (...args: unknown[]) => unknown

const HELPERS = ['map', 'filter', 'flatMap', 'take', 'drop', 'forEach', 'some', 'every', 'find', 'reduce'] as const

/** Watches the stream of a flow, which is the *root*, and all streams that helpers derive from the root. */
export class StreamReaders {
  /** The deliveries from which a callback has made an object, such as `{ delivery, row }`. */
  readonly #origins = new WeakMap<object, Deliveries>()
  /** The deliveries that callbacks have received. */
  readonly #received = new Set<AnyDelivery>()
  #inFlight = 0
  /** `'left'`: a reader has left without an error, as with `find` or a `break`. */
  #state: 'reading' | 'left' | 'ending' = 'reading'
  #aborted: AbortSignal | undefined

  constructor(
    readonly root: Readable,
    readonly blame: Blame,
    readonly blamesLoops: boolean,
  ) {}

  watch(stream: Readable = this.root): Readable {
    for (const name of HELPERS) if (name in stream) this.#watchHelper(stream, name)
    this.#watchLoops(stream)
    return stream
  }

  #watchHelper(stream: Readable, name: (typeof HELPERS)[number]): void {
    const helper = stream[name] as AnyFunction
    // `reduce` puts its accumulator before the value, and its initial value before the options.
    const shift = name === 'reduce' ? 1 : 0
    Reflect.set(stream, name, (first: unknown, ...rest: ({ signal?: AbortSignal } | undefined)[]) => {
      const callback = typeof first === 'function' ? this.#watchCallback(first as AnyFunction, shift) : first
      const result = helper.call(stream, callback, ...rest)
      // The result of the helper reports the error.
      stream.on('error', () => {})
      const signal = rest[shift]?.signal
      const forgetSignal = onAbort(signal, () => this.#end(signal))
      stream.once('close', forgetSignal)
      return result instanceof Readable ? this.#watchDerived(result) : this.#endAfter(result as Promise<unknown>)
    })
  }

  #watchCallback(callback: AnyFunction, valueIndex: number): AnyFunction {
    return async (...args) => {
      const deliveries = this.#trace(args[valueIndex])
      addUntilOver(this.#received, deliveries)
      this.#inFlight += 1
      try {
        const result = await callback(...args)
        if (typeof result === 'object' && result !== null) this.#origins.set(result, deliveries)
        return result
      } catch (error) {
        this.#onError(deliveries, error)
        throw error
      } finally {
        this.#inFlight -= 1
        if (this.#state === 'ending') this.#end()
      }
    }
  }

  /** A writer that fails destroys this stream. It has worked on the oldest unsettled delivery that the stream has emitted. */
  #watchDerived(stream: Readable): Readable {
    const emitted = new Set<AnyDelivery>()
    const { push, _destroy: destroy } = stream
    stream.push = (value) => {
      addUntilOver(emitted, this.#trace(value))
      return push.call(stream, value)
    }
    stream._destroy = (error: NodeJS.ErrnoException | null, done) => {
      if (error && error.code !== 'ERR_STREAM_PREMATURE_CLOSE') this.#onError([...emitted], error)
      if (this.#state !== 'left' || (error && !isAbortError(error))) this.#end()
      destroy.call(stream, error, done)
    }
    return this.watch(stream)
  }

  /** A loop cannot tell its iterator whether its body has thrown. So with `blamesLoops`, a `break` fails its unsettled delivery too. */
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

  #trace(value: unknown): Deliveries {
    const deliveries = deliveriesOf(value)
    return deliveries.length > 0 ? deliveries : (this.#origins.get(value as object) ?? [])
  }

  /** After an abort, the error may be the reason of the signal, which can be any value. */
  #onError(deliveries: Deliveries, error: unknown): void {
    if (this.#state !== 'ending' && !isAbortError(error)) this.blame(deliveries, error)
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

  /** The reader may have taken deliveries along, such as the result of `find`. It has the grace to settle them. */
  async #onLeft(): Promise<void> {
    if (this.#state !== 'reading') return
    this.#state = 'left'
    const claims = this.blamesLoops ? [] : [...this.#received].map(({ held }) => held)
    await Promise.all(claims.map((held) => waitAtMost(held.queue.clock, held.options.graceMs, held.whenOver())))
    this.#end()
  }

  /** Waits for the callbacks in flight, so that they can still ack. Node itself may destroy the root sooner, if another message comes. */
  #end(signal?: AbortSignal): void {
    this.#state = 'ending'
    this.#aborted ??= signal
    if (this.#inFlight === 0) this.root.destroy(cancelled(this.#aborted))
  }
}

function addUntilOver(set: Set<AnyDelivery>, deliveries: Deliveries): void {
  for (const delivery of deliveries) {
    set.add(delivery)
    void delivery.held.whenOver().then(() => set.delete(delivery))
  }
}
