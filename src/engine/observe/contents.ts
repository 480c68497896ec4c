/** Looks into errors and payloads, which may be huge or contain themselves. */

export type Fields = Readonly<Record<string, unknown>>

const MAX_ERRORS = 16
const MAX_VALUES = 1_000

/** The error and those inside it, the outermost first. Skips a payload that the error carries. */
export function errorsIn(error: unknown, payload?: unknown): Fields[] {
  const found = new Set([error].filter(isObject))
  for (const each of found) {
    const { cause, response, errors, previousErrors, meta } = each
    // Supabase returns its error in a result, whose status is 0 if no server has answered.
    const unanswered = each['status'] === 0 && each['error']
    const usual = [cause, response, errors, previousErrors, unanswered].flat().filter(isObject)
    // Each ORM has a field of its own for the error of its driver. Prisma's is inside `meta`.
    const others = isError(each) ? [each, meta].flatMap(membersOf).filter(isError) : []
    for (const inner of [...usual, ...others]) if (inner !== payload && found.size < MAX_ERRORS) found.add(inner)
  }
  return [...found]
}

/** The strings, numbers and URLs of a payload as texts, the outermost first. */
export function textsIn(payload: unknown): string[] {
  const values = new Set([payload])
  for (const value of values) {
    if (values.size === MAX_VALUES) break
    for (const member of membersOf(value).slice(0, MAX_VALUES - values.size)) values.add(member)
  }
  return [...values].filter((value) => isScalar(value) || value instanceof URL).map(String)
}

export function isScalar(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number'
}

/** Calls no getter, because a getter may throw. */
function membersOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value
  if (!isObject(value) || ArrayBuffer.isView(value)) return []
  return Object.values(Object.getOwnPropertyDescriptors(value)).map((field) => field.value)
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}

/** An error of another realm fails `instanceof`. */
function isError(value: unknown): value is Fields {
  return value instanceof Error || Object.prototype.toString.call(value) === '[object Error]'
}
