/**
 * Classifies a handler or a stage by its recent calls: healthy, partly failing, entirely failing, or waiting for a
 * service that is down. `runWorker`'s warning that all calls fail, the performance reports and `queue.diagnose()` all
 * use this one classification, so that they agree.
 */
import type { StepDetails } from '../../contract/monitoring/report.ts'
import { NOTABLE } from './readings.ts'

/** The fewest failures that count as a pattern rather than chance. */
export const FEW_FAILURES = 3
/** The number of failures, with hardly any success, that a few bad messages cannot explain. */
const MANY_FAILURES = 10

export type Health = 'healthy' | 'some-fail' | 'all-fail' | 'outage'

export type Counts = Pick<
  StepDetails,
  'succeeded' | 'failed' | 'failedInARow' | 'newFailures' | 'outage' | 'succeededAt'
>

export function healthOf(step: Counts): Health {
  const { succeeded, failed, newFailures } = step
  // Require failures of new messages, because the retries of a few bad messages keep failing for days.
  if (newFailures >= MANY_FAILURES && failed >= MANY_FAILURES * succeeded) return 'all-fail'
  if (isDownForAll(step)) return 'outage'
  return failsOften(step) || onlyFails(step) ? 'some-fail' : 'healthy'
}

export function failsOften({ failed, succeeded }: Counts): boolean {
  return failed >= FEW_FAILURES && failed / (failed + succeeded) >= NOTABLE
}

/**
 * Whether the last few calls have all failed, for any cause. Those calls may have happened before the period of the
 * current report.
 */
export function onlyFails({ succeeded, failedInARow }: Counts): boolean {
  return succeeded === 0 && failedInARow >= FEW_FAILURES
}

/** Whether the step is in an outage, and none of its calls has succeeded since the outage began. */
export function isDownForAll({ outage, succeeded, succeededAt = 0 }: Counts): boolean {
  return outage !== undefined && succeeded === 0 && outage.since >= succeededAt
}
