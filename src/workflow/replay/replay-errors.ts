/**
 * Recognises the errors that Millrace has thrown into a workflow function, such as a `StepError`, even if the function
 * has wrapped them in its own error. The code in `runs/` uses this to find which steps have failed a run, and so which
 * steps a retry must repeat.
 */

/** Limits the search, because a `cause` getter could return a new error each time. */
const MAX_ERRORS = 10_000

const replayErrors = new WeakSet<object>()

/** Marks an error that a replay is about to throw into the workflow function. */
export function asReplayError<E>(error: E): E {
  if (typeof error === 'object' && error !== null) replayErrors.add(error)
  return error
}

/**
 * Returns the marked errors in `error`: the error itself, or those found through its `cause` and `errors` properties.
 */
export function replayErrorsIn(error: unknown): unknown[] {
  const reached = new Set([error])
  for (const each of reached)
    if (!replayErrors.has(each as object) && reached.size < MAX_ERRORS)
      for (const inner of errorsInside(each)) reached.add(inner)
  return [...reached].filter((each) => replayErrors.has(each as object))
}

function errorsInside(error: unknown): unknown[] {
  try {
    const { cause, errors } = error as AggregateError
    return [cause, ...(Array.isArray(errors) ? errors : [])]
  } catch {
    return []
  }
}
