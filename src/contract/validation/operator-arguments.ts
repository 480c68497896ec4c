/**
 * Checks how a program calls an operator: the order of the arguments, and the answers of its functions.
 */

import { isAsyncFunction, isPromise } from 'node:util/types'
import { InvalidOptionError, PipelineError } from '../errors/errors.ts'
import { isolate } from '../runtime/background.ts'
import { callable, type Rule, record } from './check-options.ts'

const AT_ONCE = 'must be synchronous, and not return a promise. Look the value up in a mapPayload before this operator'

/**
 * Checks the kind of each argument, but not the fields of `options`. An error shows the right `call`, such as `filter(predicate)`,
 * because a wrong kind mostly comes from a wrong order.
 */
export function checkArguments(call: string, functions: Readonly<Record<string, unknown>>, options?: unknown): void {
  const operator = call.slice(0, call.indexOf('('))
  for (const [name, value] of Object.entries(functions)) inCall(call, callable)(value, `${operator}.${name}`)
  if (options !== undefined) inCall(call, record)(options, operator)
}

/** Adds the right `call` to the error of a rule. */
export function inCall(call: string, rule: Rule): Rule {
  return (value, field) => {
    try {
      rule(value, field)
    } catch (error) {
      throw new InvalidOptionError(field, value, '', `${(error as Error).message}. The call is ${call}`)
    }
  }
}

/** A function whose answer the operator cannot wait for. */
export const notAsync: Rule = (value, field) => {
  callable(value, field)
  if (isAsyncFunction(value)) throw new InvalidOptionError(field, value, '', `${field} ${AT_ONCE}`)
}

/** Calls such a function, and throws if it returns a promise all the same. */
export function callSync<V, A>(field: string, call: (value: V) => A, value: V): A {
  const answer = isolate(() => call(value))
  if (!isPromise(answer)) return answer
  // Otherwise its rejection would end the process.
  answer.catch(() => {})
  throw new PipelineError(`${field} ${AT_ONCE}`)
}
