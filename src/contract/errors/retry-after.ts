/**
 * Parses the arguments of the `RetryAfter` constructor, such as the value of a `Retry-After` header, into milliseconds.
 * Nothing here throws, because the header comes from another system, and an exception in the handler would count as a
 * failed attempt.
 */
export const DEFAULT_WAIT_MS = 1_000
const UNIT_MS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }
const YEAR_MS = 365 * UNIT_MS.d
/**
 * A numeric header value of at least this number is read as an epoch time in seconds, rather than as a duration. This
 * is safe, because such a duration would be 31 years or more, while such an epoch time is in 2001 or later.
 */
const FIRST_EPOCH_SECONDS = 1e9
/** One part of a duration such as `1m30s` or `2 minutes`. */
const DURATION_PART = /(\d+(?:\.\d+)?) ?(ms|s|m|h|d)(?:(?:econd|ec|inute|in|our|ay)s?)? ?/gy
/**
 * Matches the commas with which `Headers.get` joins repeated headers, but not the comma inside an HTTP date. The text
 * before the comma must end in a time zone, or be a single word that starts with a digit.
 */
const BETWEEN_VALUES = /,(?<=(?:GMT|\dZ|(?:^|, ?)\d[\w.]*),)(?! \d+:)/

/**
 * The part of `Temporal.Duration` that we use. It is declared here, because a user's TypeScript version may not have
 * the `Temporal` types.
 */
export interface TemporalDuration {
  total(options: { unit: 'milliseconds'; relativeTo: string }): number
}

/** A `Temporal.Instant` or a `Temporal.ZonedDateTime`. */
export interface TemporalInstant {
  readonly epochMilliseconds: number
}

/** The `RetryAfter` errors whose `wait` argument was missing or unreadable, so that their `ms` is only the default. */
export const withGuessedWait = new WeakSet<object>()

/**
 * Converts the `wait` argument of `RetryAfter` to milliseconds. For several header values, it returns the longest wait,
 * and `undefined` if none is readable. An invalid number is returned unchanged, for the constructor to reject.
 */
export function waitMsOf(wait: unknown): number | undefined {
  // A number that is within a year of the current epoch time is treated as a timestamp. Any other large number is
  // treated as a duration, because a user may pass a huge wait to mean "until somebody resumes the queue".
  if (typeof wait === 'number') return isEpochMs(wait) ? Math.max(0, wait - Date.now()) : wait
  const isHeader = typeof wait === 'string' || Array.isArray(wait)
  const waits = isHeader ? String(wait).split(BETWEEN_VALUES).map(headerMsOf) : [objectMsOf(Object(wait))]
  const readable = waits.filter(Number.isFinite)
  return readable.length > 0 ? readable.reduce((longest, ms) => Math.max(longest, ms), 0) : undefined
}

/**
 * Reads the `inPlace` option of `RetryAfter`, and also accepts the misspellings `inplace` and `in_place`. If a misspelt
 * option were ignored, the message would return to the queue, and the work that was already done on it would run again.
 */
export function inPlaceOf(options: { readonly inPlace?: boolean } | undefined): { readonly inPlace?: boolean } {
  const [, misspelt] = Object.entries(options ?? {}).find(([name]) => /^in[_-]?place$/i.test(name)) ?? []
  const given = options?.inPlace ?? misspelt
  return given === undefined ? {} : { inPlace: Boolean(given) }
}

function objectMsOf(wait: Partial<TemporalDuration & TemporalInstant>): number {
  try {
    // `relativeTo` is required for durations with weeks or months, whose length depends on the start date.
    if (wait.total) return wait.total({ unit: 'milliseconds', relativeTo: new Date().toISOString().slice(0, 10) })
    return (wait.epochMilliseconds ?? Number(wait)) - Date.now()
  } catch {
    // Converting a `Temporal` date without a time zone throws, because it is not a point in time.
    return Number.NaN
  }
}

function isEpochMs(ms: number): boolean {
  return ms >= FIRST_EPOCH_SECONDS * 1_000 && Math.abs(ms - Date.now()) < YEAR_MS
}

function headerMsOf(value: string): number {
  const header = value.trim()
  if (/^\d+(\.\d+)?$/.test(header)) return numberMsOf(Number(header))
  // Call `Date.parse` only if the text has a time of day, because it finds a date in nearly any text. The oldest HTTP
  // date format has no time zone, and means GMT.
  if (!/\d:\d\d/.test(header)) return durationMsOf(header.toLowerCase())
  return Date.parse(/:\d\d \d{4}$/.test(header) ? `${header} GMT` : header) - Date.now()
}

/**
 * Converts a numeric header value to a wait in milliseconds. The value is a duration in seconds, or an epoch time in
 * seconds or milliseconds.
 */
function numberMsOf(value: number): number {
  if (value < FIRST_EPOCH_SECONDS) return value * 1_000
  return (value < FIRST_EPOCH_SECONDS * 1_000 ? value * 1_000 : value) - Date.now()
}

function durationMsOf(text: string): number {
  if (text === '' || text.replace(DURATION_PART, '') !== '') return Number.NaN
  const parts = [...text.matchAll(DURATION_PART)]
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS], 0)
}
