import type { Subscriber } from 'rxjs'

const METHODS = ['next', 'error', 'complete', 'add', 'remove', 'unsubscribe']

/** Recognises a subscriber by its shape, as RxJS does. A program may have another copy of RxJS than Millrace has. */
export function isSubscriber(value: unknown): value is Subscriber<unknown> {
  if (typeof value !== 'object' || value === null || !('closed' in value)) return false
  return METHODS.every((name) => typeof Reflect.get(value, name) === 'function')
}
