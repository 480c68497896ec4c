/**
 * Warns when all calls of a step fail. The warning of a single attempt comes once a minute, and looks the same for one bad message.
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
    // Retries alone are no news.
    if (!count || count === before?.details[index]?.newFailures || healthOf(details) !== 'all-fail') continue
    source.reporter.warn('all-calls', { step: report.steps[index]?.name ?? '', count, error })
  }
}
