/**
 * Calls one function of a middleware, and finds out how it has used `next`.
 */
import { MiddlewareError } from '../../contract/errors/errors.ts'

export interface Passage<R> {
  /** The value with which the function has fulfilled. */
  readonly returned: unknown
  /** The work behind `next`. It may still be running. Absent if the function has not called `next`. */
  readonly inner: Promise<R> | undefined
  /** The function has waited for `next`, got its error, and fulfilled all the same. */
  readonly hasCaught: boolean
}

const ignore = () => {}

/**
 * Fulfils when `hook` has, and rejects with its error. The first call of `next` calls `inner`, which must not throw.
 *
 * `onLate` gets the error of a call that comes after the end of `hook`, because no caller may wait for that one.
 * The error of a second call ends with `repeatAdvice`, and its cause is the error of the first.
 */
export async function around<A, R>(
  name: string,
  hook: (next: (argument: A) => Promise<R>) => unknown,
  inner: (argument: A) => Promise<R>,
  onLate: (error: Error) => void,
  repeatAdvice = '',
): Promise<Passage<R>> {
  let running: Promise<R> | undefined
  let given: WatchedPromise<R> | undefined
  let isOver = false
  const next = (argument: A): Promise<R> => {
    const isRepeat = running !== undefined
    if (isOver || isRepeat) {
      const how = isRepeat ? `twice${repeatAdvice}` : 'after it had ended'
      const error = new MiddlewareError(`${name} called next() ${how}`, given?.failure)
      if (isOver) onLate(error)
      return WatchedPromise.of(Promise.reject(error))
    }
    running = inner(argument)
    given = WatchedPromise.of(running)
    return given
  }
  try {
    const returned = await hook(next)
    return { returned, inner: running, hasCaught: given?.isCaught ?? false }
  } finally {
    isOver = true
  }
}

/** Tells an error that was caught from one that was never awaited. Otherwise a forgotten `await` would ack a failed message. */
class WatchedPromise<R> extends Promise<R> {
  failure: { readonly cause: unknown } | undefined
  #isAwaited = false

  static override get [Symbol.species]() {
    return Promise
  }

  /** Settles as `promise` does. Its rejection never counts as unhandled. */
  static of<R>(promise: Promise<R>): WatchedPromise<R> {
    const watched: WatchedPromise<R> = new WatchedPromise<R>((resolve, reject) => {
      promise.then(resolve, (error) => {
        watched.failure = { cause: error }
        void Promise.prototype.then.call(watched, undefined, ignore)
        reject(error)
      })
    })
    return watched
  }

  get isCaught(): boolean {
    return this.failure !== undefined && this.#isAwaited
  }

  // biome-ignore lint/suspicious/noThenProperty: this is a promise
  override then<A = R, B = never>(
    onValue?: ((value: R) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    if (onError) this.#isAwaited = true
    return super.then(onValue, onError)
  }
}
