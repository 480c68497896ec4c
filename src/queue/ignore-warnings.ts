import { InvalidOptionError } from '../contract/errors.js'
import type { MillraceWarning } from '../contract/events.js'
import { callable } from '../contract/options.js'
import { emitWarning } from '../engine/reporting/events.js'

/**
 * Says that the warnings with these codes are intended. Returns an `onWarning` that drops them, and passes all others to `onOthers`,
 * by default `process.emitWarning`. The events of a source still come.
 *
 * `MILLRACE_STALLED` has two meanings. To drop only one, name `'MILLRACE_STALLED:unsettled'` for a message that nobody settles, or
 * `'MILLRACE_STALLED:repeated'` for work that runs again.
 *
 * A warning about the whole store goes to the oldest open queue of the backend, so give all its queues the same function.
 *
 * @example
 * ```ts
 * const prices = new Queue('prices', { backend, ephemeral: true, onWarning: ignoreWarnings(['MILLRACE_GAP']) })
 * ```
 */
export function ignoreWarnings(
  codes: readonly MillraceWarning['code'][],
  onOthers: (warning: MillraceWarning) => unknown = emitWarning,
): (warning: MillraceWarning) => unknown {
  // An unknown code is allowed: it may be that of a driver, or of another release.
  if (!Array.isArray(codes) || !codes.every((code) => typeof code === 'string'))
    throw new InvalidOptionError('ignoreWarnings.codes', codes, "an array of codes, such as ['MILLRACE_GAP']")
  callable(onOthers, 'ignoreWarnings.onOthers')
  return (warning) =>
    codes.includes(warning.code) || codes.includes(meaningOf(warning)) ? undefined : onOthers(warning)
}

/** The code itself cannot be split, because programs filter by it. */
function meaningOf({ code, event }: Partial<MillraceWarning>): string {
  return code === 'MILLRACE_STALLED' ? `${code}:${event?.type === 'stalled' ? 'unsettled' : 'repeated'}` : String(code)
}
