/**
 * Makes a test fail although its `await` was forgotten.
 *
 * An unhandled rejection is not enough: a runner may end its worker after the last test, before the rejection comes. Virtual time
 * is also global, so it would run on into the next test. Therefore the runner's current test waits for the run in a hook.
 */
import { executionAsyncResource } from 'node:async_hooks'

type Hook = () => Promise<void>

/** What the runners put on `globalThis`. */
interface Runners {
  readonly __vitest_index__?: { onTestFinished(hook: Hook): void }
  readonly [JEST_HANDLERS]?: JestHandler[]
  /** These two show Mocha, in its styles BDD and TDD. */
  readonly specify?: unknown
  readonly suiteTeardown?: unknown
  readonly afterEach?: AddMochaHook
  readonly teardown?: AddMochaHook
}

type JestHandler = (
  event: { name: string; test?: { errors: unknown[] } },
  state: { unhandledErrors: unknown[] },
) => unknown
type AddMochaHook = (
  hook: (this: { timeout(ms: number): void; test: { error(error: unknown): void } }) => unknown,
) => void

/** Jest 30 awaits each function of this list at each event of its run. */
const JEST_HANDLERS: unique symbol = Symbol.for('EVENT_HANDLERS')
const JEST_ENDS = ['test_fn_success', 'test_fn_failure', 'run_finish']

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
 * Settles as `run` does. If the caller ignores a rejection, the current test of Vitest, Jest, Mocha or `node:test` fails with it.
 * Anywhere else it is an unhandled rejection.
 */
export function supervised<T>(run: Promise<T>): Promise<T> {
  const result = new WatchedPromise<T>((resolve) => resolve(run))
  // A hook reports the error, so Node must not report it a second time.
  const silence = (): void => void Promise.prototype.then.call(result, undefined, () => {})
  const waitForRun: Hook = async () => {
    silence()
    await run.catch((error) => {
      if (!result.isUsed) throw error
    })
  }
  // The hooks of Jest and Mocha stay for all later tests. So only a promise that no `await` has used gets one.
  const addLateHook = (): void => {
    if (result.isUsed) return
    if (addHookToJest(waitForRun)) silence()
    else addHookToMocha(waitForRun)
  }

  if (addHookToTest(waitForRun)) silence()
  else void afterAwait().then(addLateHook)
  return result
}

/** Resolves after an `await` in the caller has called `then`, which takes one microtask. */
function afterAwait(): Promise<void> {
  return Promise.resolve().then()
}

/** Lets the current test of `node:test` or Vitest run a hook at its end. False if there is no such test. */
function addHookToTest(hook: Hook): boolean {
  // Outside of its tests, a hook of `node:test` would start the runner, which then prints a report.
  if (executionAsyncResource().constructor?.name === 'Test') {
    process.getBuiltinModule('node:test').after(hook)
    return true
  }
  const vitest = (globalThis as Runners).__vitest_index__
  try {
    vitest?.onTestFinished(hook)
    return vitest !== undefined
  } catch {
    // Vitest runs no test now, but `beforeAll`, say.
    return false
  }
}

/** Lets Jest run a hook once, when the next test function or the whole file has ended. False in another runner. */
function addHookToJest(hook: Hook): boolean {
  const hooks = [hook]
  const handlers = (globalThis as Runners)[JEST_HANDLERS]
  handlers?.push(async ({ name, test }, { unhandledErrors }) => {
    const due = JEST_ENDS.includes(name) ? hooks.pop() : undefined
    await due?.().catch((error) => (test?.errors ?? unhandledErrors).push(error))
  })
  return handlers !== undefined
}

/** Lets Mocha run a hook once, after the next test that ends. There may be none, as in an `after`. */
function addHookToMocha(hook: Hook): void {
  const hooks = [hook]
  const { specify, afterEach, suiteTeardown, teardown } = globalThis as Runners
  const add = specify ? afterEach : suiteTeardown ? teardown : undefined
  add?.(function () {
    this.timeout(0)
    const due = hooks.pop()
    // If the hook itself failed, Mocha would skip all later tests.
    return due?.().catch((error) => this.test.error(error))
  })
}
