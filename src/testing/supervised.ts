/**
 * Makes a test fail although its `await` was forgotten.
 *
 * An unhandled rejection is not enough: Vitest ends its worker after the last test, before the rejection comes. Virtual time
 * is also global, so it would run on into the next test. Therefore the runner's current test waits for the run in a hook.
 */
import { executionAsyncResource } from 'node:async_hooks'

type Hook = () => Promise<void>

/** A promise that knows whether the caller has used it. `await` calls `then` only on a subclass of `Promise`. */
class WatchedPromise<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise
  isUsed = false

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isUsed = true
    return super.then(onValue, onError)
  }
}

/**
 * Settles as `run` does. If the caller ignores a rejection, the current test of Vitest or `node:test` fails with it.
 * Anywhere else it is an unhandled rejection.
 */
export function supervised<T>(run: Promise<T>): Promise<T> {
  const result = new WatchedPromise<T>((resolve) => resolve(run))
  const waitForRun: Hook = async () => {
    await run.catch((error) => {
      if (!result.isUsed) throw error
    })
  }
  // The hook reports the error, so Node must not report it a second time.
  if (addHookToTest(waitForRun)) void Promise.prototype.then.call(result, undefined, () => {})
  return result
}

/** Lets the current test run a hook at its end. False if there is no test of a known runner. */
function addHookToTest(hook: Hook): boolean {
  // Outside of its tests, a hook of `node:test` would start the runner, which then prints a report.
  if (executionAsyncResource().constructor?.name === 'Test') {
    process.getBuiltinModule('node:test').after(hook)
    return true
  }
  const vitest = (globalThis as { __vitest_index__?: { onTestFinished(hook: Hook): void } }).__vitest_index__
  try {
    vitest?.onTestFinished(hook)
    return vitest !== undefined
  } catch {
    // Vitest runs no test now, but `beforeAll`, say.
    return false
  }
}
