import type { Subscriber } from 'rxjs'

const METHODS = ['next', 'error', 'complete', 'add', 'remove', 'unsubscribe']

/**
 * Recognises an RxJS `Subscriber` by its methods. `instanceof` would fail if the application has its own copy of RxJS.
 */
export function isSubscriber(value: unknown): value is Subscriber<unknown> {
  if (typeof value !== 'object' || value === null || !('closed' in value)) return false
  return METHODS.every((name) => typeof Reflect.get(value, name) === 'function')
}
