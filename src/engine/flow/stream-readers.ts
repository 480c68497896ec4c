/**
 * Tells a flow why the readers of its Node stream have left.
 *
 * When a loop or a helper such as `forEach` fails, Node destroys the stream with an `AbortError`, as it does at a shutdown. No attempt
 * would count, so a poison message would never end. And the stream that `map` returns notices its own end only at the next message.
 */
import { Readable } from 'node:stream'
import { isAbortError } from 'abort-controller-x'
import { waitAtMost } from '../../contract/clock.js'
import { CancelledError, UnsettledError } from '../../contract/errors.js'
import { cancelled, onAbort } from '../async/signals.js'
import { deliveriesOf } from '../claims/delivery.js'
import type { HeldClaim } from '../claims/held-claim.js'

/** Names the value at which a reader has failed. */
type Blame = (value: unknown, error: unknown) => void
type AnyFunction = (...args: unknown[]) => unknown

const HELPERS = ['map', 'filter', 'flatMap', 'take', 'drop', 'forEach', 'some', 'every', 'find', 'reduce'] as const

type Helper = (typeof HELPERS)[number]

/** How the reader of each stream has ended. `'left'` is an end without an error, as with `find` or a `break`. */
const ends = new WeakMap<Readable, 'left' | 'failed'>()

/** The first end counts, because a helper that has failed then leaves its stream too. */
function noteEnd(stream: Readable, end: 'left' | 'failed'): void {
  if (!ends.has(stream)) ends.set(stream, end)
}

export function watchReaders(stream: Readable, blame: Blame, blamesLoops: boolean): Readable {
  for (const name of HELPERS) if (name in stream) watchHelper(stream, name, blame, blamesLoops)
  watchLoops(stream, blamesLoops ? blame : undefined)
  return stream
}

function watchHelper(stream: Readable, name: Helper, blame: Blame, blamesLoops: boolean): void {
  const helper = stream[name] as AnyFunction
  // `reduce` puts its accumulator before the value, and its initial value before the options.
  const shift = name === 'reduce' ? 1 : 0
  Reflect.set(stream, name, (first: unknown, ...rest: ({ signal?: AbortSignal } | undefined)[]) => {
    const call = new HelperCall(stream, blame, blamesLoops)
    const callback = typeof first === 'function' ? call.watch(first as AnyFunction, shift) : first
    const result = helper.call(stream, callback, ...rest)
    // The result of the helper reports the error.
    stream.on('error', () => {})
    const signal = rest[shift]?.signal
    const forgetSignal = onAbort(signal, () => call.endStream(cancelled(signal)))
    stream.once('close', forgetSignal)
    if (!(result instanceof Readable)) return call.endAfter(result as Promise<unknown>)
    const destroy = result._destroy
    result._destroy = (error, done) => {
      if (ends.get(result) === 'left') void call.onLeft()
      else call.endStream(error)
      destroy.call(result, error, done)
    }
    return watchReaders(result, blame, blamesLoops)
  })
}

/** One call of a helper. It ends the stream that the helper reads. */
class HelperCall {
  /** The claims of the deliveries that the callback has received, until they end. */
  readonly #claims = new Set<HeldClaim>()
  #inFlight = 0
  #end: Error | undefined

  constructor(
    readonly stream: Readable,
    readonly blame: Blame,
    readonly blamesLoops: boolean,
  ) {}

  watch(callback: AnyFunction, valueIndex: number): AnyFunction {
    return async (...args) => {
      this.#inFlight += 1
      for (const { held } of deliveriesOf(args[valueIndex])) {
        this.#claims.add(held)
        void held.whenOver().then(() => this.#claims.delete(held))
      }
      try {
        return await callback(...args)
      } catch (error) {
        noteEnd(this.stream, 'failed')
        if (!isAbortError(error)) this.blame(args[valueIndex], error)
        throw error
      } finally {
        this.#inFlight -= 1
        if (this.#end) this.endStream()
      }
    }
  }

  async endAfter(reading: Promise<unknown>): Promise<unknown> {
    try {
      const result = await reading
      void this.onLeft()
      return result
    } catch (error) {
      this.endStream()
      throw error
    }
  }

  /** The reader may have taken deliveries along, such as the result of `find`. It has the grace to settle them. */
  async onLeft(): Promise<void> {
    if (!this.blamesLoops) {
      noteEnd(this.stream, 'left')
      await Promise.all(
        [...this.#claims].map((held) => waitAtMost(held.queue.clock, held.options.graceMs, held.whenOver())),
      )
    }
    this.endStream()
  }

  /** Waits for the callbacks in flight. Otherwise their messages would be released before their acks. */
  endStream(error?: Error | null): void {
    noteEnd(this.stream, 'failed')
    this.#end ??= error ?? new CancelledError('idle')
    if (this.#inFlight === 0) this.stream.destroy(this.#end)
  }
}

/** A loop cannot tell its iterator whether its body has thrown. So with `blame`, a `break` fails its unsettled delivery too. */
function watchLoops(stream: Readable, blame: Blame | undefined): void {
  const iterate = stream[Symbol.asyncIterator]
  stream[Symbol.asyncIterator] = () => {
    const iterator = iterate.call(stream)
    const { next, return: leave } = iterator
    let latest: unknown
    iterator.next = async () => {
      latest = undefined
      const result = await next.call(iterator)
      latest = result.value
      return result
    }
    iterator.return = async (value) => {
      const left = deliveriesOf(latest).find(({ settled }) => !settled)
      if (!blame) noteEnd(stream, 'left')
      else if (left && !stream.destroyed) blame(latest, new UnsettledError(left.id))
      return leave?.call(iterator, value) ?? { done: true, value: undefined }
    }
    return iterator
  }
}
