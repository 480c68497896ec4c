/**
 * Judges how the calls of a step end. The warning of `runWorker`, the reports and the findings only word this answer.
 */
import type { StepDetails } from '../../contract/monitoring/report.ts'
import { NOTABLE } from './readings.ts'

/** Fewer failures may be chance. */
export const FEW_FAILURES = 3
/** A few bad messages cannot explain this many failures with hardly a success. */
const MANY_FAILURES = 10

export type Health = 'healthy' | 'some-fail' | 'all-fail' | 'outage'

export type Counts = Pick<
  StepDetails,
  'succeeded' | 'failed' | 'failedInARow' | 'newFailures' | 'outage' | 'succeededAt'
>

export function healthOf(step: Counts): Health {
  const { succeeded, failed, newFailures } = step
  // Bad messages fail again for days. So only new messages show that all calls fail.
  if (newFailures >= MANY_FAILURES && failed >= MANY_FAILURES * succeeded) return 'all-fail'
  if (isDownForAll(step)) return 'outage'
  return failsOften(step) || onlyFails(step) ? 'some-fail' : 'healthy'
}

export function failsOften({ failed, succeeded }: Counts): boolean {
  return failed >= FEW_FAILURES && failed / (failed + succeeded) >= NOTABLE
}

/** The last few calls have failed, perhaps in earlier reports, and for whatever cause. */
export function onlyFails({ succeeded, failedInARow }: Counts): boolean {
  return succeeded === 0 && failedInARow >= FEW_FAILURES
}

/** No call of the step has succeeded since its outage began. */
export function isDownForAll({ outage, succeeded, succeededAt = 0 }: Counts): boolean {
  return outage !== undefined && succeeded === 0 && outage.since >= succeededAt
}
