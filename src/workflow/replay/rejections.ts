/**
 * Keeps the failure of a step from ending the process as an unhandled rejection.
 *
 * A function may start two branches, and await the second only after the first. If the second fails meanwhile, its promise has no
 * handler, perhaps for days. The function has made that promise, so Millrace cannot give it one.
 *
 * A listener for `unhandledRejection` would not do: it would turn off Node's default for all other errors, and the
 * application's own listener would still exit. So this file takes the event out of `process.emit`, only for the errors that a
 * replay has thrown.
 */

/** An error may be its own cause. */
const MAX_CAUSES = 5

const replayErrors = new WeakSet<object>()
const ignoredPromises = new WeakSet<object>()
let isFiltering = false

/** Marks an error that a replay throws into the function. */
export function asReplayError<E>(error: E): E {
  if (typeof error === 'object' && error !== null) replayErrors.add(error)
  if (!isFiltering) filterEvents()
  return error
}

/** Finds such an error: `error` itself, or one of its causes. */
export function replayErrorIn(error: unknown, causes = MAX_CAUSES): unknown {
  if (replayErrors.has(error as object)) return error
  try {
    return causes > 0
      ? replayErrorIn((error as Error).cause ?? (error as AggregateError).errors[0], causes - 1)
      : undefined
  } catch {
    return undefined
  }
}

function filterEvents(): void {
  isFiltering = true
  const emitter: { emit(event: string, ...args: object[]): boolean } = process
  const { emit } = emitter
  emitter.emit = function (event, ...args) {
    const [first, promise] = args as [object, object]
    if (event === 'rejectionHandled' && ignoredPromises.has(first)) return true
    if (event !== 'unhandledRejection' || !replayErrorIn(first)) return emit.call(this, event, ...args)
    ignoredPromises.add(promise)
    return true
  }
}
