/**
 * Reads the wait of a `RetryAfter`, which may be a `Date` or the header `Retry-After`.
 */
const DEFAULT_WAIT_MS = 1_000

/** Never throws, because the header comes from outside, and an error here would count as a failed attempt. */
export function waitMsOf(wait: Date | string | null | undefined): number {
  const ms = typeof wait === 'string' ? headerMsOf(wait.trim()) : Number(wait ?? Number.NaN) - Date.now()
  return Number.isFinite(ms) ? Math.max(0, ms) : DEFAULT_WAIT_MS
}

function headerMsOf(header: string): number {
  if (/^\d+(\.\d+)?$/.test(header)) return Number(header) * 1_000
  // `Date.parse` finds a date in nearly any text. The oldest form of an HTTP date names no zone, and means GMT.
  if (!/\d:\d\d/.test(header)) return Number.NaN
  return Date.parse(/:\d\d \d{4}$/.test(header) ? `${header} GMT` : header) - Date.now()
}
