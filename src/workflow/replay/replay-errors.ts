/**
 * Recognises the errors that a replay has thrown into the function, also inside the function's own errors.
 */

/** An error may be its own cause. */
const MAX_CAUSES = 5

const replayErrors = new WeakSet<object>()

/** Marks an error that a replay throws into the function. */
export function asReplayError<E>(error: E): E {
  if (typeof error === 'object' && error !== null) replayErrors.add(error)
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
