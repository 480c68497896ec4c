/**
 * Validates the arguments of operators and sinks, with errors that show the correct call. It also rejects an async
 * function where an operator needs a synchronous one.
 */

import { isAsyncFunction, isPromise } from 'node:util/types'
import { InvalidOptionError, PipelineError } from '../errors/errors.ts'
import { isolate } from '../runtime/background.ts'
import { callable, type Rule, record } from './check-options.ts'

const AT_ONCE = 'must be synchronous, and not return a promise. Look the value up in a mapPayload before this operator'

/**
 * Checks that each of `functions` is a function, and that `options` is an object, but not its fields. The error shows
 * the correct `call`, such as `filter(predicate)`, because a wrong type usually means that the arguments are in the
 * wrong order.
 */
export function checkArguments(call: string, functions: Readonly<Record<string, unknown>>, options?: unknown): void {
  const operator = call.slice(0, call.indexOf('('))
  for (const [name, value] of Object.entries(functions)) inCall(call, callable)(value, `${operator}.${name}`)
  if (options !== undefined) inCall(call, record)(options, operator)
}

/** Wraps a rule so that its error message also shows the correct `call`. */
export function inCall(call: string, rule: Rule): Rule {
  return (value, field) => {
    try {
      rule(value, field)
    } catch (error) {
      throw new InvalidOptionError(field, value, '', `${(error as Error).message}. The call is ${call}`)
    }
  }
}

/** Requires a function that is not declared `async`, for a callback whose result the operator cannot await. */
export const notAsync: Rule = (value, field) => {
  callable(value, field)
  if (isAsyncFunction(value)) throw new InvalidOptionError(field, value, '', `${field} ${AT_ONCE}`)
}

/** Calls a user's function that must be synchronous, and throws a `PipelineError` if it returns a promise. */
export function callSync<V, A>(field: string, call: (value: V) => A, value: V): A {
  const answer = isolate(() => call(value))
  if (!isPromise(answer)) return answer
  // Prevent an unhandled rejection, which would crash the process.
  answer.catch(() => {})
  throw new PipelineError(`${field} ${AT_ONCE}`)
}
