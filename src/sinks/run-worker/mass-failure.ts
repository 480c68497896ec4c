/**
 * Warns when every call of a pipeline step fails, as after a bad deploy. `runWorker` checks this after each of its
 * periodic performance reports, unless the user has passed `onFailure`.
 *
 * The ordinary warning about a failed attempt is not enough: it appears at most once a minute, so it looks the same
 * whether one message fails or all of them do.
 */
import type { FlowReport } from '../../contract/monitoring/report.ts'
import { healthOf } from '../../engine/reports/health.ts'
import type { Scope } from '../../engine/source/scope.ts'

const lastReports = new WeakMap<Scope, FlowReport>()

export function warnOfMassFailure(scope: Scope, report: FlowReport): void {
  const [source] = scope.sources
  if (!source || source.reporter.onFailure) return
  const before = lastReports.get(scope)
  lastReports.set(scope, report)
  for (const [index, details] of report.details.entries()) {
    const { newFailures: count, lastError: error = 'unknown' } = details
    // Warn only if further messages have failed since the previous report. Retries of the same messages do not count.
    if (!count || count === before?.details[index]?.newFailures || healthOf(details) !== 'all-fail') continue
    source.reporter.warn('all-calls', { step: report.steps[index]?.name ?? '', count, error })
  }
}
