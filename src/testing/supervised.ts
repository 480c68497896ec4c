/**
 * Makes a test fail even if its author forgot to `await` the result of `marbles`, `cancelSweep` or `crashSweep`. Those
 * functions wrap their promise with `supervised`, which registers a hook in the test runner that waits for it.
 *
 * An unhandled rejection would not be enough, because a runner may terminate its worker after the last test, before the
 * rejection happens. Virtual time is also global, so it would keep running during the next test.
 */
import { executionAsyncResource } from 'node:async_hooks'

type Hook = () => Promise<void>

/** The globals by which each test runner is detected and hooked into. */
interface Runners {
  readonly __vitest_index__?: { onTestFinished(hook: Hook): void }
  readonly [JEST_HANDLERS]?: JestHandler[]
  /** `specify` reveals Mocha's BDD interface, and `suiteTeardown` its TDD interface. */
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

/** The key of a global list of event handlers, which Jest 30 awaits at each event of a test run. */
const JEST_HANDLERS: unique symbol = Symbol.for('EVENT_HANDLERS')
const JEST_ENDS = ['test_fn_success', 'test_fn_failure', 'run_finish']

/**
 * A promise that records whether the caller has awaited it or called `then`. It must be a subclass, because `await`
 * does not call `then` on a native `Promise`.
 */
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
 * Returns a promise that settles like `run`. If the caller ignores it and it rejects, the current test in Vitest, Jest,
 * Mocha or `node:test` fails with that error. In other environments, it is an unhandled rejection.
 */
export function supervised<T>(run: Promise<T>): Promise<T> {
  const result = new WatchedPromise<T>((resolve) => resolve(run))
  // Marks the promise as handled without setting `isUsed`. A hook reports the error, so Node must not also report an
  // unhandled rejection.
  const silence = (): void => void Promise.prototype.then.call(result, undefined, () => {})
  const waitForRun: Hook = async () => {
    silence()
    await run.catch((error) => {
      if (!result.isUsed) throw error
    })
  }
  // In Jest and Mocha, a hook stays registered for all later tests. So add one only if the promise has not been
  // awaited.
  const addLateHook = (): void => {
    if (result.isUsed) return
    if (addHookToJest(waitForRun)) silence()
    else addHookToMocha(waitForRun)
  }

  if (addHookToTest(waitForRun)) silence()
  else void afterAwait().then(addLateHook)
  return result
}

/** Resolves late enough for an `await` in the caller to have called `then`, which happens one microtask later. */
function afterAwait(): Promise<void> {
  return Promise.resolve().then()
}

/** Registers a hook at the end of the current `node:test` or Vitest test. Returns false if no such test is running. */
function addHookToTest(hook: Hook): boolean {
  // Check that a `node:test` test is running. Otherwise registering a hook would start that runner, which then prints a
  // report.
  if (executionAsyncResource().constructor?.name === 'Test') {
    process.getBuiltinModule('node:test').after(hook)
    return true
  }
  const vitest = (globalThis as Runners).__vitest_index__
  try {
    vitest?.onTestFinished(hook)
    return vitest !== undefined
  } catch {
    // Vitest throws if no test is running, for example inside `beforeAll`.
    return false
  }
}

/**
 * Makes Jest run a hook once, when the next test function or the whole file finishes. Returns false if the runner is
 * not Jest.
 */
function addHookToJest(hook: Hook): boolean {
  const hooks = [hook]
  const handlers = (globalThis as Runners)[JEST_HANDLERS]
  handlers?.push(async ({ name, test }, { unhandledErrors }) => {
    const due = JEST_ENDS.includes(name) ? hooks.pop() : undefined
    await due?.().catch((error) => (test?.errors ?? unhandledErrors).push(error))
  })
  return handlers !== undefined
}

/**
 * Makes Mocha run a hook once, after the next test that finishes. The hook never runs if no test follows, as when
 * called from `after`.
 */
function addHookToMocha(hook: Hook): void {
  const hooks = [hook]
  const { specify, afterEach, suiteTeardown, teardown } = globalThis as Runners
  const add = specify ? afterEach : suiteTeardown ? teardown : undefined
  add?.(function () {
    this.timeout(0)
    const due = hooks.pop()
    // Fail the test instead of the hook, because Mocha skips all later tests after a failed hook.
    return due?.().catch((error) => this.test.error(error))
  })
}
