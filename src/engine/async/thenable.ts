export function isThenable<A>(value: A | PromiseLike<A>): value is PromiseLike<A> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function'
}

/** Calls `next` in this tick, unless the value is a promise. */
export function andThen<A, B>(value: A | PromiseLike<A>, next: (value: A) => B | Promise<B>): B | Promise<B> {
  return isThenable(value) ? Promise.resolve(value).then(next) : next(value)
}
