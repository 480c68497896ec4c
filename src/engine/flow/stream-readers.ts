/**
 * Tells a flow why the readers of its Node stream have left.
 *
 * When a loop or a helper such as `forEach` fails, Node destroys the stream with an `AbortError`, as it does at a shutdown. No attempt
 * would count, so a poison message would never end. And the stream that `map` returns notices its own end only at the next message.
 */
import { Readable } from 'node:stream'
import { isAbortError } from 'abort-controller-x'
import { CancelledError, UnsettledError } from '../../contract/errors.js'
import { cancelled, onAbort } from '../async/signals.js'
import { deliveriesOf } from '../claims/delivery.js'

/** Names the value at which a reader has failed. */
type Blame = (value: unknown, error: unknown) => void
type AnyFunction = (...args: unknown[]) => unknown

const HELPERS = ['map', 'filter', 'flatMap', 'take', 'drop', 'forEach', 'some', 'every', 'find', 'reduce'] as const

export function watchReaders(stream: Readable, blame: Blame, blamesLoops: boolean): Readable {
  for (const name of HELPERS) if (name in stream) watchHelper(stream, name, blame, blamesLoops)
  if (blamesLoops) watchLoops(stream, blame)
  return stream
}

function watchHelper(stream: Readable, name: (typeof HELPERS)[number], blame: Blame, blamesLoops: boolean): void {
  const helper = stream[name] as AnyFunction
  // `reduce` puts its accumulator before the value, and its initial value before the options.
  const shift = name === 'reduce' ? 1 : 0
  let inFlight = 0
  let end: Error | undefined
  /** Waits for the callbacks in flight. Otherwise their messages would be released before their acks. */
  const endStream = (error?: Error | null): void => {
    end ??= error ?? new CancelledError('idle')
    if (inFlight === 0) stream.destroy(end)
  }
  const watched =
    (call: AnyFunction): AnyFunction =>
    async (...args) => {
      inFlight += 1
      try {
        return await call(...args)
      } catch (error) {
        if (!isAbortError(error)) blame(args[shift], error)
        throw error
      } finally {
        inFlight -= 1
        if (end) endStream()
      }
    }
  Reflect.set(stream, name, (first: unknown, ...rest: ({ signal?: AbortSignal } | undefined)[]) => {
    const result = helper.call(stream, typeof first === 'function' ? watched(first as AnyFunction) : first, ...rest)
    // The result of the helper reports the error.
    stream.on('error', () => {})
    const signal = rest[shift]?.signal
    if (signal)
      stream.once(
        'close',
        onAbort(signal, () => endStream(cancelled(signal))),
      )
    if (!(result instanceof Readable)) return (result as Promise<unknown>).finally(endStream)
    const destroy = result._destroy
    result._destroy = (error, done) => {
      endStream(error)
      destroy.call(result, error, done)
    }
    return watchReaders(result, blame, blamesLoops)
  })
}

/** A loop cannot tell its iterator whether its body has thrown. So a `break` fails its unsettled delivery too. */
function watchLoops(stream: Readable, blame: Blame): void {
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
      if (left && !stream.destroyed) blame(latest, new UnsettledError(left.id))
      return leave?.call(iterator, value) ?? { done: true, value: undefined }
    }
    return iterator
  }
}
