/**
 * Keeps the ordinary end of a watcher, a close or an abort, from ending the process. RxJS throws each error for which a subscriber has
 * no callback. Operators and callbacks still get that error, because a completion would say that the message has ended.
 */
import type { Observer } from 'rxjs'
import { CancelledError, ClosedError } from '../../contract/errors.js'

/** The same classes may come from the program's own calls downstream of a watcher, and must then be reported. */
const ordinaryEnds = new WeakSet<object>()

export function onWatcherError(error: unknown): void {
  if (error instanceof CancelledError || error instanceof ClosedError) ordinaryEnds.add(error)
}

export function ignoringWatcherEnds<T>(observer: Partial<Observer<T>>): Partial<Observer<T>> {
  if (observer.error) return observer
  const { next, complete } = observer
  return {
    ...(next && { next: next.bind(observer) }),
    ...(complete && { complete: complete.bind(observer) }),
    error(error) {
      if (!ordinaryEnds.has(error)) throw error
    },
  }
}
