/**
 * Validates what the user's function of `flatMapPayload` or `mapParts` has returned, and wraps it in one interface for
 * arrays, iterators and streams. `splitter.ts` reads the elements ("items") through that interface, and can close it at
 * any time.
 */
import { isPromise } from 'node:util/types'
import { describeValue, PipelineError } from '../../contract/errors/errors.ts'

export type Items<R> = Iterable<R> | AsyncIterable<R>

/**
 * A synchronous or asynchronous iterator over the items, such as rows, that the user's function has returned for one
 * message.
 */
export interface ItemReader {
  readonly isAsync: boolean
  next(): IteratorResult<unknown> | PromiseLike<IteratorResult<unknown>>
  /**
   * Frees the underlying file or socket, even while `next` is pending. A generator stops only at its next `yield`. It
   * is `undefined` for an array, which has nothing to free.
   */
  readonly close: (() => unknown) | undefined
}

export function readerOf(returned: unknown, operator: string | undefined): ItemReader {
  const items = checked(returned, operator)
  // Close streams directly. The iterator of a Web Stream or a Node stream would close only after its pending item has
  // arrived.
  if (items instanceof ReadableStream) {
    const reader = items.getReader()
    const next = async (): Promise<IteratorResult<unknown>> => {
      const result = await reader.read()
      if (result.done) reader.releaseLock()
      return result as IteratorResult<unknown>
    }
    const close = (): unknown => items.locked && reader.cancel().finally(() => reader.releaseLock())
    return { isAsync: true, next, close }
  }
  if (Symbol.asyncIterator in items) {
    const iterator = items[Symbol.asyncIterator]()
    const close = (): unknown => {
      if ('pipe' in items && 'destroy' in items && typeof items.destroy === 'function') items.destroy()
      return iterator.return?.()
    }
    return { isAsync: true, next: () => iterator.next(), close }
  }
  // A promise among the items may reject before it is awaited, or never be awaited. That unhandled rejection would
  // crash the process.
  if (Array.isArray(items) || items instanceof Set) for (const item of items) if (isPromise(item)) item.catch(() => {})
  const iterator = items[Symbol.iterator]()
  return { isAsync: false, next: () => iterator.next(), close: iterator.return?.bind(iterator) }
}

/**
 * Throws unless `items` is an iterable object. Strings and `Buffer`s are rejected too, because a user does not want
 * each character or byte to be processed separately.
 */
function checked(items: unknown, operator: string | undefined): Items<unknown> {
  const refuse = (found: string): never => {
    throw new PipelineError(`the function of ${operator}() must return an iterable, but has returned ${found}`)
  }
  const isObject = typeof items === 'object' && items !== null
  if (items instanceof Uint8Array)
    return refuse('bytes, each of which would be a part. Return their rows or chunks instead')
  if (isObject && (Symbol.asyncIterator in items || Symbol.iterator in items)) return items as Items<unknown>
  if (!(isObject && 'subscribe' in items)) return refuse(describeValue(items))
  return refuse('an Observable, which has no backpressure. Return lastValueFrom(items.pipe(toArray()))')
}
