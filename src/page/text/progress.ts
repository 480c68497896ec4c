/**
 * Converts a message's progress JSON to a fraction from 0 to 1, for a progress bar. Only `{ percent }` and
 * `{ done, total }` are recognised, because a bare 1 could mean everything, one percent or one row.
 */
export function shareOf(json: string): number | undefined {
  const { percent, done, total } = fieldsOf(json)
  return ratioOf(percent, 100) ?? ratioOf(done, total)
}

function ratioOf(part: unknown, whole: unknown): number | undefined {
  if (typeof part !== 'number' || typeof whole !== 'number' || whole <= 0) return undefined
  return Math.min(1, Math.max(0, part / whole))
}

/** Parses the progress. Truncated JSON cannot be parsed, and counts as an empty object. */
function fieldsOf(json: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(json))
  } catch {
    return {}
  }
}
