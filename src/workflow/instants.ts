/**
 * Checks the instants that workflows and schedules take.
 */
import { InvalidOptionError } from '../contract/errors/errors.ts'

/** As seconds this is the year 2286, and as milliseconds April 1970. */
const MAX_SECONDS = 1e10
/** An earlier clock shows virtual time, which begins in 1970. */
const MIN_REAL_NOW = Date.UTC(2001, 0)

/** Refuses an instant that has long passed, but that would lie ahead if it counted seconds. */
export function refuseSeconds(at: number, field: string, now: number): void {
  if (at < MAX_SECONDS && 1_000 * at > now && now >= MIN_REAL_NOW)
    throw new InvalidOptionError(field, at, 'in epoch milliseconds (multiply seconds by 1000)')
}
