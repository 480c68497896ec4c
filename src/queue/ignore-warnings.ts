import { InvalidOptionError } from '../contract/errors/errors.ts'
import type { MillraceWarning } from '../contract/monitoring/events.ts'
import { callable } from '../contract/validation/check-options.ts'
import { emitWarning } from '../engine/observe/events.ts'

/**
 * Says that the warnings with these codes are intended. Returns an `onWarning` that drops them, and passes all others to `onOthers`,
 * by default `process.emitWarning`. The events of a source are still emitted.
 *
 * A code can have several causes, which the page "Warnings" of the reference lists. To drop only one cause, name the `kind` of its
 * warning, such as `'MILLRACE_ERROR:no-keys'`. `'MILLRACE_STALLED:repeated'` selects all causes of that code except `unsettled`.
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
  return (warning) => (namesOf(warning).some((name) => codes.includes(name)) ? undefined : onOthers(warning))
}

function namesOf({ code, kind = code, event }: MillraceWarning): string[] {
  if (code !== 'MILLRACE_STALLED') return [code, kind]
  return [code, kind, `${code}:${event?.type === 'stalled' ? 'unsettled' : 'repeated'}`]
}
