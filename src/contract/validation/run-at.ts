/**
 * The option `runAt`. Stores know only delays, so a call turns the instant into one.
 */
import { isDate } from 'node:util/types'
import type { EnqueueOptions } from '../api/entry.ts'
import { InvalidOptionError } from '../errors/errors.ts'
import { type Clock, REAL_CLOCK } from '../runtime/clock.ts'
import type { Rule } from './check-options.ts'

type Timed = Pick<EnqueueOptions, 'delayMs' | 'runAt'>

export const runAt: Rule = (value, field, beside) => {
  if (!Number.isFinite(epochMsOf(value))) throw new InvalidOptionError(field, value, 'a valid Date or Temporal.Instant')
  if ((beside as Timed | undefined)?.delayMs !== undefined)
    throw new InvalidOptionError(field, value, 'left out beside delayMs')
}

/** The time that a date is compared with. The real clock ignores corrections of the system's time, but a date must follow them. */
export function dateNow(clock: Clock): number {
  return clock === REAL_CLOCK ? Date.now() : clock.now()
}

/** Returns the options with the `delayMs` from `now` until their `runAt`, in place of that. */
export function withDelay<O extends Timed>(options: O, now: number): O {
  const { runAt, ...rest } = options
  return runAt === undefined ? options : ({ ...rest, delayMs: Math.max(0, epochMsOf(runAt) - now) } as O)
}

function epochMsOf(instant: unknown): number {
  return isDate(instant) ? instant.getTime() : Object(instant).epochMilliseconds
}

/** Reads a time such as `2027-03-01T09:00:00+01:00`. Returns `undefined` for one without an offset, which could mean any zone. */
export function parseInstant(text: string): Date | undefined {
  try {
    return new Date(Temporal.Instant.from(text).epochMilliseconds)
  } catch {
    return undefined
  }
}
