/**
 * Chooses the warnings that a cancel sweep prints. A sweep has hundreds of runs, and each would repeat the same warnings.
 */
import type { MillraceWarning } from '../contract/monitoring/events.ts'
import { emitWarning } from '../engine/observe/events.ts'

const OF_FAILURES: ReadonlySet<string> = new Set(['MILLRACE_FAILED', 'MILLRACE_DEAD_LETTER'])

/**
 * Returns the `onWarning` for all runs of one sweep. It prints each kind of warning once. It prints nothing for a failure that
 * `mayFail` allows, or for a cut, which the sweep causes and judges itself.
 */
export function warnOnce(mayFail: (id: string) => boolean | undefined): (warning: MillraceWarning) => void {
  const printed = new Set<string>()
  return (warning) => {
    const { code, kind = code, event } = warning
    if (event.type === 'results-cut' || printed.has(kind)) return
    if (OF_FAILURES.has(code) && 'id' in event && mayFail(event.id)) return
    printed.add(kind)
    emitWarning(warning)
  }
}
