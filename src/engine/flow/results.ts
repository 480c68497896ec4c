/**
 * Reads the values from what a handler returns: a stream, a promise or a plain value.
 */
import { from, isObservable, type Observable } from 'rxjs'
import type { HandlerResult } from '../../contract/handler.js'

type AnyIterator<R> = AsyncIterator<R> | Iterator<R, unknown, undefined>
export type Stream<R> = Observable<R> | AnyIterator<R>

/** Returns the stream in the result of a handler, or `undefined` for a promise and for a plain value. */
export function streamOf<R>(result: HandlerResult<R>): Stream<R> | undefined {
  if ((typeof result !== 'object' && typeof result !== 'function') || result === null) return undefined
  if (isObservable(result)) return result as Observable<R>
  if (Symbol.asyncIterator in result) return (result as AsyncIterable<R>)[Symbol.asyncIterator]()
  // An array or a map can be iterated but has no `next`. It is a plain value, not a stream.
  if (Symbol.iterator in result && 'next' in result && typeof result.next === 'function') return result as Stream<R>
  const isObservableOfAnother = ((Symbol as { observable?: symbol }).observable ?? '@@observable') in result
  return isObservableOfAnother ? (from(result as never) as Observable<R>) : undefined
}

/**
 * Emits every value of a stream. Fulfils with true at its end. Rejects with the error of the stream. When `signal` aborts
 * before, it unsubscribes, or calls `return()` of the iterator, and fulfils with false.
 */
export function takeValues<R>(stream: Stream<R>, signal: AbortSignal, emit: (value: R) => void): Promise<boolean> {
  return isObservable(stream) ? observe(stream as Observable<R>, signal, emit) : iterate(stream, signal, emit)
}

function observe<R>(observable: Observable<R>, signal: AbortSignal, emit: (value: R) => void): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const subscription = observable.subscribe({ next: emit, error: reject, complete: () => resolve(true) })
    if (subscription.closed) return
    whenAborted(signal, () => {
      subscription.unsubscribe()
      resolve(false)
    })
  })
}

async function iterate<R>(iterator: AnyIterator<R>, signal: AbortSignal, emit: (value: R) => void): Promise<boolean> {
  let isAborted = false
  let stopWaiting = () => {}
  whenAborted(signal, () => {
    isAborted = true
    stopWaiting()
  })
  while (!isAborted) {
    const step = await new Promise<IteratorResult<R> | undefined>((resolve, reject) => {
      stopWaiting = () => resolve(undefined)
      Promise.resolve(iterator.next()).then(resolve, reject)
    })
    if (step?.done) return true
    if (step) emit(step.value)
  }
  // The generator may take long to end, and may fail. Nobody waits for that.
  Promise.resolve(iterator.return?.()).catch(() => {})
  return false
}

/** Waits one tick, so that the handler's own listeners run first. */
function whenAborted(signal: AbortSignal, work: () => void): void {
  if (signal.aborted) queueMicrotask(work)
  else signal.addEventListener('abort', () => queueMicrotask(work), { once: true })
}
