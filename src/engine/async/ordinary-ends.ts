/**
 * Keeps the ordinary end of a flow from ending the process: the abort of a source, and the abort or the close of a watcher. RxJS throws
 * each error for which a subscriber has no callback. Operators and callbacks still get that error, because a completion would say that
 * the work is done.
 */
import type { Observer } from 'rxjs'

/** The same classes may come from the program's own calls downstream, and must then be reported. */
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
