/**
 * Checks what the function of a split has returned, and reads it in a way that can be ended at any time.
 */
import { isPromise } from 'node:util/types'
import { describeValue, PipelineError } from '../../contract/errors/errors.ts'

export type Items<R> = Iterable<R> | AsyncIterable<R>

/** An iterator of either kind. */
export interface ItemReader {
  readonly isAsync: boolean
  next(): IteratorResult<unknown> | PromiseLike<IteratorResult<unknown>>
  /** Frees a file or a socket, also while `next` waits. A generator ends only at its next `yield`. `undefined` for an array. */
  readonly close: (() => unknown) | undefined
}

export function readerOf(returned: unknown, operator: string | undefined): ItemReader {
  const items = checked(returned, operator)
  // The iterator of a Web Stream or a Node stream closes only after the item that it waits for.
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
  // A promise may reject before its turn, or never get one. Without a handler that would end the process.
  if (Array.isArray(items) || items instanceof Set) for (const item of items) if (isPromise(item)) item.catch(() => {})
  const iterator = items[Symbol.iterator]()
  return { isAsync: false, next: () => iterator.next(), close: iterator.return?.bind(iterator) }
}

/** A string and a `Buffer` can be iterated too, but their characters and bytes are not what a user means. */
function checked(items: unknown, operator: string | undefined): Items<unknown> {
  const refuse = (found: string): never => {
    throw new PipelineError(`the function of ${operator}() must return an iterable, but has returned ${found}`)
  }
  const isObject = typeof items === 'object' && items !== null
  if (items instanceof Uint8Array) return refuse('bytes, each of which would be a part. Return their rows or chunks')
  if (isObject && (Symbol.asyncIterator in items || Symbol.iterator in items)) return items as Items<unknown>
  if (!(isObject && 'subscribe' in items)) return refuse(describeValue(items))
  return refuse('an Observable, which has no backpressure. Return lastValueFrom(items.pipe(toArray()))')
}
