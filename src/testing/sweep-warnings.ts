/**
 * Filters the warnings that `cancelSweep` prints. `cancelSweep` runs the same scenario hundreds of times, and each run
 * would otherwise repeat the same warnings.
 */
import type { MillraceWarning } from '../contract/monitoring/events.ts'
import { emitWarning } from '../engine/observe/events.ts'

const OF_FAILURES: ReadonlySet<string> = new Set(['MILLRACE_FAILED', 'MILLRACE_DEAD_LETTER'])

/**
 * Returns an `onWarning` callback for all runs of one sweep, which prints each kind of warning once. It suppresses
 * warnings for failures that `mayFail` allows. It also suppresses `results-cut` warnings, because the sweep causes and
 * checks those interruptions itself.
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
