/**
 * The nesting limit for JSON values, and its error. The encoder in `codec.ts` and the parser in `exact-json.ts` share
 * them.
 */

import { PayloadError } from '../errors/errors.ts'

// For comparison, `JSON.stringify` overflows the stack at a depth of about 4,100.
/** The nesting depth of objects and arrays in a JSON value. Deeper nesting causes a `PayloadError`. @limit A message */
export const MAX_DEPTH = 5_000

export function tooDeep(field: string, value: unknown): PayloadError {
  return new PayloadError(field, value, `has more than ${MAX_DEPTH} levels of objects and arrays`)
}
