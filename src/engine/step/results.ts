/**
 * Interprets what a handler returns (a plain value, a promise, an Observable or an iterator), and reads a returned
 * stream until it ends or is aborted. `HandlerWork` uses it to find out when the handler's work is really finished.
 */
import { isGeneratorObject } from 'node:util/types'
import { from, isObservable, type Observable } from 'rxjs'
import type { HandlerResult } from '../../contract/api/handler.ts'
import { isThenable } from '../async/thenable.ts'
import { isError } from './returned-errors.ts'

export type AnyIterator<R> = AsyncIterator<R> | Iterator<R, unknown, undefined>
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
 * Whether the value that an async handler resolves with is a stream to read. Only Observables and generators are. Other
 * iterables, such as the body of a response, are plain results.
 */
export function isPromisedStream<R>(value: unknown): value is Stream<R> {
  return isObservable(value) || isGeneratorObject(value)
}

/**
 * Whether a handler's result needs further handling: an error, a stream, or an array that contains promises or errors.
 */
export function isUnfinished(value: unknown): boolean {
  if (typeof value !== 'object') return false
  if (Array.isArray(value)) return value.some((each) => isThenable(each) || isError(each))
  return isError(value) || isPromisedStream(value)
}

/** Whether a handler has returned an array with promises, as `rows.map(save)` does. */
export function hasPromises(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && value.some(isThenable)
}

/**
 * Like `Promise.all`, but rejects only after all promises have settled, so that the next attempt cannot overlap with
 * them.
 */
export async function allOf(promises: readonly unknown[]): Promise<unknown[]> {
  const outcomes = await Promise.allSettled(promises)
  return outcomes.map((outcome) => {
    if (outcome.status === 'rejected') throw outcome.reason
    return outcome.value
  })
}

export interface StreamTaker<R> {
  readonly signal: AbortSignal
  readonly emit: (value: R) => void
  /** Whether a generator may continue, or count as complete, after it has yielded `yields` times since the abort. */
  readonly mayGoOn: (yields: number) => boolean
}

/**
 * Emits every value of the stream that a handler has returned. Resolves with `true` at the stream's end, and rejects
 * with its error. If the signal aborts first, closes the stream and resolves with `false`. A generator continues after
 * the abort for as long as `mayGoOn` allows that.
 */
export function takeValues<R>(stream: Stream<R>, taker: StreamTaker<R>): Promise<boolean> {
  if (isObservable(stream)) return observe(stream as Observable<R>, taker)
  return isGeneratorObject(stream) ? generate(stream, taker) : iterate(stream, taker)
}

function observe<R>(observable: Observable<R>, { signal, emit }: StreamTaker<R>): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const subscription = observable.subscribe({ next: emit, error: reject, complete: () => resolve(true) })
    if (subscription.closed) return
    whenAborted(signal, () => {
      subscription.unsubscribe()
      resolve(false)
    })
  })
}

/**
 * Emits the values of a generator. A generator can be closed only at a `yield`, so this awaits each `next()`, also
 * after the abort.
 */
async function generate<R>(generator: AnyIterator<R>, { signal, emit, mayGoOn }: StreamTaker<R>): Promise<boolean> {
  let yields = 0
  const isCut = (): boolean => signal.aborted && !mayGoOn(yields)
  while (!isCut()) {
    const iteration = await generator.next()
    if (iteration.done) return !isCut()
    if (signal.aborted) yields += 1
    if (!isCut()) emit(iteration.value)
  }
  await generator.return?.()
  return false
}

/**
 * Emits the values of an iterator that is not a generator. After an abort, the pending `next()` is not awaited, because
 * some iterators, such as `events.on()`, resolve it only when `return()` is called.
 */
async function iterate<R>(iterator: AnyIterator<R>, { signal, emit }: StreamTaker<R>): Promise<boolean> {
  let isAborted = false
  let stopWaiting = () => {}
  whenAborted(signal, () => {
    isAborted = true
    stopWaiting()
  })

  while (!isAborted) {
    const iteration = await new Promise<IteratorResult<R> | undefined>((resolve, reject) => {
      stopWaiting = () => resolve(undefined)
      Promise.resolve(iterator.next()).then(resolve, reject)
    })
    if (iteration?.done) return true
    if (iteration) emit(iteration.value)
  }

  await iterator.return?.()
  return false
}

/** Runs `work` one microtask after the signal aborts, so that the handler's own listeners run first. */
function whenAborted(signal: AbortSignal, work: () => void): void {
  if (signal.aborted) queueMicrotask(work)
  else signal.addEventListener('abort', () => queueMicrotask(work), { once: true })
}
