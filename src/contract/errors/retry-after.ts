/**
 * Reads the arguments of a `RetryAfter`. Nothing here throws: a header comes from outside, and an error would count as a failed attempt.
 */
export const DEFAULT_WAIT_MS = 1_000
const UNIT_MS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }
const YEAR_MS = 365 * UNIT_MS.d
/** As a wait, this number means 31 years. As an epoch time, it means a day in 2001. */
const FIRST_EPOCH_SECONDS = 1e9
/** One part of a duration such as `1m30s` or `2 minutes`. */
const DURATION_PART = /(\d+(?:\.\d+)?) ?(ms|s|m|h|d)(?:(?:econd|ec|inute|in|our|ay)s?)? ?/gy
/** `Headers.get` joins repeated headers with commas, but a date has commas too. So a value must end in a zone, or be one word with a digit first. */
const BETWEEN_VALUES = /,(?<=(?:GMT|\dZ|(?:^|, ?)\d[\w.]*),)(?! \d+:)/

/** A `Temporal.Duration`. A program's compiler need not know that type. */
export interface TemporalDuration {
  total(options: { unit: 'milliseconds'; relativeTo: string }): number
}

/** A `Temporal.Instant` or a `Temporal.ZonedDateTime`. */
export interface TemporalInstant {
  readonly epochMilliseconds: number
}

/** The errors without a readable wait. */
export const withGuessedWait = new WeakSet<object>()

/** Returns the longest wait if there are several, and `undefined` if none is readable. Returns an invalid number unchanged. */
export function waitMsOf(wait: unknown): number | undefined {
  // Any other large number may mean "until an operator resumes the queue".
  if (typeof wait === 'number') return isEpochMs(wait) ? Math.max(0, wait - Date.now()) : wait
  const isHeader = typeof wait === 'string' || Array.isArray(wait)
  const waits = isHeader ? String(wait).split(BETWEEN_VALUES).map(headerMsOf) : [objectMsOf(Object(wait))]
  const readable = waits.filter(Number.isFinite)
  return readable.length > 0 ? readable.reduce((longest, ms) => Math.max(longest, ms), 0) : undefined
}

/** Also reads `inplace` and `in_place`. Ignoring them would repeat the work that the caller wants to keep. */
export function inPlaceOf(options: { readonly inPlace?: boolean } | undefined): { readonly inPlace?: boolean } {
  const [, misspelt] = Object.entries(options ?? {}).find(([name]) => /^in[_-]?place$/i.test(name)) ?? []
  const given = options?.inPlace ?? misspelt
  return given === undefined ? {} : { inPlace: Boolean(given) }
}

function objectMsOf(wait: Partial<TemporalDuration & TemporalInstant>): number {
  try {
    // Weeks and months have a length only from a given day on.
    if (wait.total) return wait.total({ unit: 'milliseconds', relativeTo: new Date().toISOString().slice(0, 10) })
    return (wait.epochMilliseconds ?? Number(wait)) - Date.now()
  } catch {
    // A date of Temporal without a time zone names no instant.
    return Number.NaN
  }
}

function isEpochMs(ms: number): boolean {
  return ms >= FIRST_EPOCH_SECONDS * 1_000 && Math.abs(ms - Date.now()) < YEAR_MS
}

function headerMsOf(value: string): number {
  const header = value.trim()
  if (/^\d+(\.\d+)?$/.test(header)) return numberMsOf(Number(header))
  // `Date.parse` finds a date in nearly any text. The oldest form of an HTTP date names no zone, and means GMT.
  if (!/\d:\d\d/.test(header)) return durationMsOf(header.toLowerCase())
  return Date.parse(/:\d\d \d{4}$/.test(header) ? `${header} GMT` : header) - Date.now()
}

/** Seconds, or an epoch time in seconds or milliseconds. */
function numberMsOf(value: number): number {
  if (value < FIRST_EPOCH_SECONDS) return value * 1_000
  return (value < FIRST_EPOCH_SECONDS * 1_000 ? value * 1_000 : value) - Date.now()
}

function durationMsOf(text: string): number {
  if (text === '' || text.replace(DURATION_PART, '') !== '') return Number.NaN
  const parts = [...text.matchAll(DURATION_PART)]
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS], 0)
}
