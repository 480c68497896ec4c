/** Helpers for values that may or may not be promises, such as the results of user functions, codecs and schemas. */

export function isThenable<A>(value: A | PromiseLike<A>): value is PromiseLike<A> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function'
}

/** Passes `value` to `next`: synchronously for a plain value, or after it resolves for a promise. */
export function andThen<A, B>(value: A | PromiseLike<A>, next: (value: A) => B | Promise<B>): B | Promise<B> {
  return isThenable(value) ? Promise.resolve(value).then(next) : next(value)
}
