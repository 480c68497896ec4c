/**
 * Words the stored reasons that the code acts on, and is their only reader. The stores of earlier releases keep only these words, so never
 * change them. Store the next such fact as a field. Lua and SQL search for the constants.
 */

import type { WhenExpired } from '../settings/expiry.ts'

/** The reason of an attempt whose lease has ended. The first release wrote "lapsed". */
export const LOST_LEASE = /the lease (?:ended|lapsed) on attempt (\d+) of (\d+)/
/** These replace a `LOST_LEASE` once its message is no suspect. */
export const ADVANCED_SINCE = 'a lease ended, and the job has advanced since'
export const SURVIVED_SINCE = 'a lease ended, and a worker has survived a call since'
/** How each of the three begins. */
export const CRASH_REASONS = ['the lease ended on attempt ', 'the lease lapsed on attempt ', 'a lease ended, and ']

export const EXPIRED_IN_OUTAGE = 'it expired in an outage'
export const TTL_RAN_OUT = 'its time to live ran out'

/**
 * - `'crash'`: a lease has ended, so the message may kill its worker. `'last-crash'` if that was in its last attempt.
 * - `'cleared-crash'`: a lease has ended, but the message is no suspect any more.
 * - `'expiry'`: its time to live has ended. With `'freeing-expiry'`, its id is free, so that a feed which reuses the id goes on.
 */
export type Cause = 'crash' | 'last-crash' | 'cleared-crash' | 'expiry' | 'freeing-expiry'

/** `undefined` for the error of a handler, also if that quotes one of these reasons. */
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

/** `end_lease` repeats this in Lua. */
export function reasonOfLostLease(attempt: number, attempts: number): string {
  return `the lease ended on attempt ${attempt} of ${attempts}`
}

/** The reason of a message that has expired while it waited for its service. `Upkeep.expire` repeats this in Lua. */
export function reasonOfExpiry(whenExpired: WhenExpired, error: string | undefined): string {
  const cause = whenExpired === 'drop' ? EXPIRED_IN_OUTAGE : `${TTL_RAN_OUT} in an outage`
  return error ? `${cause}: ${error}` : cause
}
