/**
 * Builds and parses the stored failure reasons that the code acts on, such as "the lease ended on attempt 1 of 5". The
 * engine, the stores and the diagnosis use it to tell a crash or an expiry from a handler's error.
 *
 * Never change these strings: data from earlier releases has only the text to go by, and Lua and SQL search for the
 * constants. Store any new fact of this kind in a field instead.
 */

import type { WhenExpired } from '../settings/expiry.ts'

/** Matches the reason of an attempt whose lease has expired. The first release wrote "lapsed" instead of "ended". */
export const LOST_LEASE = /the lease (?:ended|lapsed) on attempt (\d+) of (\d+)/
/**
 * When a lease expires, the store records a `LOST_LEASE` reason, and the message is suspected of crashing its worker.
 * This reason and the next replace that stored reason once the suspicion is cleared: the job has saved new progress, or
 * a later call has finished without a crash.
 */
export const ADVANCED_SINCE = 'a lease ended, and the job has advanced since'
export const SURVIVED_SINCE = 'a lease ended, and a worker has survived a call since'
/** The prefixes of all reasons that record an expired lease: `LOST_LEASE`, `ADVANCED_SINCE` and `SURVIVED_SINCE`. */
export const CRASH_REASONS = ['the lease ended on attempt ', 'the lease lapsed on attempt ', 'a lease ended, and ']

export const EXPIRED_IN_OUTAGE = 'it expired in an outage'
export const TTL_RAN_OUT = 'its time to live ran out'

/**
 * The kinds of failure that Millrace itself records as a reason.
 *
 * - `'crash'`: a lease expired, so the message may be crashing its worker.
 * - `'last-crash'`: the same, on the message's last attempt.
 * - `'cleared-crash'`: a lease expired, but the message is no longer suspected.
 * - `'expiry'`: the message's time to live has passed.
 * - `'freeing-expiry'`: the same, and its id can be used again, so that a producer who reuses ids is not blocked.
 */
export type Cause = 'crash' | 'last-crash' | 'cleared-crash' | 'expiry' | 'freeing-expiry'

/**
 * Classifies a stored reason. Returns `undefined` for a handler's error, even if that error quotes one of these
 * reasons.
 */
export function causeOf(reason = ''): Cause | undefined {
  if (reason.startsWith(EXPIRED_IN_OUTAGE)) return 'freeing-expiry'
  if (reason.startsWith(TTL_RAN_OUT)) return 'expiry'
  if (!CRASH_REASONS.some((start) => reason.startsWith(start))) return undefined
  const [whole, attempt, attempts] = LOST_LEASE.exec(reason) ?? []
  if (whole !== reason) return 'cleared-crash'
  return attempt === attempts ? 'last-crash' : 'crash'
}

export function isLostLease(reason: string): boolean {
  const cause = causeOf(reason)
  return cause === 'crash' || cause === 'last-crash'
}

export function isCrash(reason: string | undefined): boolean {
  return causeOf(reason)?.endsWith('crash') === true
}

export function freesId(reason: string | undefined): boolean {
  return causeOf(reason) === 'freeing-expiry'
}

/** Builds the reason for an expired lease. `end_lease` in the Redis Lua code builds the same string. */
export function reasonOfLostLease(attempt: number, attempts: number): string {
  return `the lease ended on attempt ${attempt} of ${attempts}`
}

/**
 * Builds the reason for a message that expired while it waited out an outage. `Upkeep.expire` in the Redis Lua code
 * builds the same string.
 */
export function reasonOfExpiry(whenExpired: WhenExpired, error: string | undefined): string {
  const cause = whenExpired === 'drop' ? EXPIRED_IN_OUTAGE : `${TTL_RAN_OUT} in an outage`
  return error ? `${cause}: ${error}` : cause
}
