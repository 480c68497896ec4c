/**
 * Runs one middleware function, and records how it used `next`: whether it called it, awaited it, or swallowed its
 * error. `store/enqueue-hooks.ts` and `step/work-hooks.ts` use it to detect a middleware that misuses `next`.
 */
import { MiddlewareError } from '../../contract/errors/errors.ts'

export interface Passage<R> {
  /** The value that the middleware function resolved to. */
  readonly returned: unknown
  /** The work that `next` started, which may still be running. `undefined` if the middleware never called `next`. */
  readonly inner: Promise<R> | undefined
  /** `true` if the middleware awaited `next`, caught its error, and then resolved anyway. */
  readonly hasCaught: boolean
}

const ignore = () => {}

/**
 * Calls the middleware function `hook`, and resolves or rejects when `hook` does. The hook's first call of `next` runs
 * `inner`, which must not throw synchronously.
 *
 * A second call of `next` rejects with a `MiddlewareError`, whose message ends with `repeatAdvice`. If the first call
 * failed, that failure is its `cause`. Calling `next` after `hook` has finished rejects too. That error also goes to
 * `onLate`, because nobody may be awaiting it.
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

/**
 * A promise that records whether a rejection handler was attached to it, as `await` does. That distinguishes a caught
 * error from a forgotten `await`, which would otherwise ack a failed message.
 */
class WatchedPromise<R> extends Promise<R> {
  failure: { readonly cause: unknown } | undefined
  #isAwaited = false

  static override get [Symbol.species]() {
    return Promise
  }

  /** Returns a `WatchedPromise` that mirrors `promise`, and never causes an unhandled rejection. */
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
