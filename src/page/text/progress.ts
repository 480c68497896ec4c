/**
 * Returns how much of its work a progress reports as done, from 0 to 1. Only `{ percent }` and `{ done, total }` say so.
 * A bare 1 could mean all, one percent or one row.
 */
export function shareOf(json: string): number | undefined {
  const { percent, done, total } = fieldsOf(json)
  return ratioOf(percent, 100) ?? ratioOf(done, total)
}

function ratioOf(part: unknown, whole: unknown): number | undefined {
  if (typeof part !== 'number' || typeof whole !== 'number' || whole <= 0) return undefined
  return Math.min(1, Math.max(0, part / whole))
}

/** A text that was cut is no JSON, and has no fields. */
function fieldsOf(json: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(json))
  } catch {
    return {}
  }
}
