/**
 * The events of a source. An observer that throws does not break the source: its error becomes a warning of the process.
 */

import { Observable, type Observer, type Subscriber } from 'rxjs'
import type { SourceEvent } from '../../contract/monitoring/events.ts'
import { isolate } from '../../contract/runtime/background.ts'
import { printingError } from '../../contract/text/printing.ts'
import { isSubscriber } from '../async/subscriber.ts'
import { isThenable } from '../async/thenable.ts'

/** Where a consumer sends its events. */
export interface EventSink {
  /** False when nobody listens. Then events that need no warning are not even made. */
  readonly isObserved: boolean
  /** Returns true if the caller of a method gets the problem instead, so that it needs no warning. */
  emit(event: SourceEvent): boolean
}

export class EventStream<E = SourceEvent> extends Observable<E> {
  readonly #observers = new Set<Subscriber<E>>()

  constructor() {
    super((subscriber) => {
      this.#observers.add(subscriber)
      return () => this.#observers.delete(subscriber)
    })
  }

  get isObserved(): boolean {
    return this.#observers.size > 0
  }

  emit(event: E): boolean {
    for (const observer of [...this.#observers]) isolate(() => observer.next(printingError(event)))
    return false
  }

  override subscribe(observerOrNext?: Partial<Observer<E>> | ((event: E) => void) | null) {
    // A subscriber of RxJS is passed on as it is. If it were wrapped, its `unsubscribe()` would not reach us.
    if (isSubscriber(observerOrNext)) return super.subscribe(observerOrNext)
    const next = typeof observerOrNext === 'function' ? observerOrNext : observerOrNext?.next?.bind(observerOrNext)
    return super.subscribe((event) => callObserver(() => next?.(event)))
  }
}

/** Node refuses an error of another realm, such as the sandbox of Jest. Then Node gets its text. */
export function emitWarning(warning: Error & { readonly code?: unknown }): void {
  try {
    process.emitWarning(warning)
  } catch {
    const { message, name, code } = warning
    process.emitWarning(String(message), { type: String(name), ...(typeof code === 'string' && { code }) })
  }
}

/** Calls user code. If it throws or rejects, the process warns, and the stream continues. */
export function callObserver(work: () => unknown): void {
  const warn = (error: unknown) =>
    error instanceof Error ? emitWarning(error) : process.emitWarning(String(error), 'MillraceObserverWarning')
  try {
    const result = isolate(work)
    // The query of an ORM is no promise, and runs only when it is awaited.
    if (isThenable(result)) Promise.resolve(result).catch(warn)
  } catch (error) {
    warn(error)
  }
}
