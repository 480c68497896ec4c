import { InvalidOptionError } from '../contract/errors/errors.ts'
import type { MillraceWarning } from '../contract/monitoring/events.ts'
import { callable } from '../contract/validation/check-options.ts'
import { emitWarning } from '../engine/observe/events.ts'

/**
 * Returns an `onWarning` callback that silences the warnings with these codes. It passes all other warnings to
 * `onOthers`, which defaults to `process.emitWarning`. A source still emits the matching events.
 *
 * A code can have several causes, which the "Warnings" page of the reference lists. To silence only one cause, pass the
 * warning's `kind`, such as `'MILLRACE_ERROR:no-keys'`. One name stands for several causes:
 * `'MILLRACE_STALLED:repeated'` silences all causes of `MILLRACE_STALLED` except `unsettled` and `dropped`.
 *
 * A warning about the whole store goes to the backend's oldest open queue, so pass the same callback to all queues of a
 * backend.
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
  // Unknown codes are allowed, because they may come from a third-party driver or another release.
  if (!Array.isArray(codes) || !codes.every((code) => typeof code === 'string'))
    throw new InvalidOptionError('ignoreWarnings.codes', codes, "an array of codes, such as ['MILLRACE_GAP']")
  callable(onOthers, 'ignoreWarnings.onOthers')
  return (warning) => (namesOf(warning).some((name) => codes.includes(name)) ? undefined : onOthers(warning))
}

function namesOf({ code, kind = code, event }: MillraceWarning): string[] {
  if (code !== 'MILLRACE_STALLED') return [code, kind]
  return [code, kind, `${code}:${event?.type === 'stalled' ? 'unsettled' : 'repeated'}`]
}
