/**
 * Recognises the errors that a replay has thrown into the function, also inside the function's own errors.
 */

/** A getter may make a new cause at each call. */
const MAX_ERRORS = 10_000

const replayErrors = new WeakSet<object>()

/** Marks an error that a replay throws into the function. */
export function asReplayError<E>(error: E): E {
  if (typeof error === 'object' && error !== null) replayErrors.add(error)
  return error
}

/** Finds such errors: `error` itself, or those among its causes and its aggregated errors. */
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
