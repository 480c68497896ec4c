/**
 * Keeps the expected errors of a shutdown from crashing the process. A queue's source, or a watcher of a message's
 * status, ends with such an error when it is aborted or closed.
 *
 * RxJS rethrows an error as uncaught if the subscriber has no `error` callback. So `asOrdinaryEnd` flags an error as
 * expected, and `ignoringOrdinaryEnds` adds an `error` callback that swallows flagged errors.
 *
 * The Observable still ends with an error, because completing would tell operators and callbacks that the work is done.
 */
import type { Observer } from 'rxjs'

/**
 * The errors that `asOrdinaryEnd` has flagged as expected. This holds instances rather than classes, because user code
 * downstream can throw errors of the same classes, and those must be reported.
 */
const ordinaryEnds = new WeakSet<object>()

export function asOrdinaryEnd<E extends Error>(error: E): E {
  ordinaryEnds.add(error)
  return error
}

export function ignoringOrdinaryEnds<T>(observer: Partial<Observer<T>>): Partial<Observer<T>> {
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
