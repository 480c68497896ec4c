/**
 * Classifies why an open run is not progressing, as a `HeldBy` value such as `'retry'` or `'no-worker'`. The diagnosis
 * counts runs by these values, and the `heldBy` filter of a listing selects runs by them. Both use this file, so that
 * they agree.
 */

import type { HeldBy } from '../../contract/monitoring/run-choice.ts'
import { looksLikeBug } from '../../engine/recovery/symptoms/stored-errors.ts'
import type { ListedRun } from '../listing/list-reader.ts'
import type { RunFilter } from '../listing/run-index.ts'
import type { Records } from '../records.ts'
import { cancelIds, GENERATIONS } from '../stored/record.ts'
import { isOver, outageOfClosures, postponementOf, type Step } from '../stored/step.ts'
import { withPendingValue } from './pending-values.ts'
import type { StepTrouble } from './step-troubles.ts'

/**
 * Returns the first `run.do` step of a run that is waiting out an outage, and each `run.do` step that is being retried.
 * It does not read the run's history, and returns nothing for a run that has ended or is blocked. In each result,
 * `queue` is the workflow's own queue. The `error` of a retry is empty, because only the history has it.
 */
export function troublesOfClosures({ name: queue }: Records, { record }: ListedRun): StepTrouble[] {
  if (record.end || record.error !== undefined) return []
  const outage = outageOfClosures(record)
  const retries = record.steps.flatMap((step): StepTrouble | [] => {
    const failures = failuresOf(step)
    return failures > 0 ? { kind: 'retry', queue, step: step.name, failures, error: '' } : []
  })
  return outage ? [{ ...outage, kind: 'outage', queue }, ...retries] : retries
}

/**
 * The number of failed attempts of a `run.do` step. It is 0 while the step waits out an outage or a `RetryAfter`,
 * because that is not a retry.
 */
function failuresOf(step: Step): number {
  if (step.kind !== 'do' || step.end || postponementOf(step)) return 0
  return (step.attempt ?? 0) - (step.running ? 1 : 0)
}

const NAMES = {
  retry: 'retry',
  blocked: 'blocked-child',
  paused: 'pause',
  quiet: 'long-call',
  untaken: 'no-worker',
  unreadable: undefined,
} as const

export function heldByOf(trouble: StepTrouble): HeldBy | undefined {
  if (trouble.kind !== 'outage') return NAMES[trouble.kind]
  return looksLikeBug(trouble.error) ? 'bug' : 'outage'
}

/** Defaults `heldBy` to `'any'` if the filter has `heldIn`. */
export function withHeldBy<Filter extends RunFilter>(filter: Filter): Filter {
  return filter.heldIn === undefined ? filter : { ...filter, heldBy: filter.heldBy ?? 'any' }
}

export function fitsHoldUp(trouble: StepTrouble, { heldBy, heldIn = trouble.queue }: RunFilter): boolean {
  const by = heldByOf(trouble)
  return by !== undefined && (heldBy === 'any' || heldBy === by) && trouble.queue === heldIn
}

/**
 * Resolves to the runs that are waiting for a `send` or a `post`, each with the waiting step. Leaves out a run whose
 * value or cancel is already stored, because that run is waiting for a worker.
 */
export async function waitingForValue(
  records: Records,
  runs: readonly ListedRun[],
): Promise<(ListedRun & { readonly step: Step })[]> {
  const waits = runs.flatMap((run) => {
    const { end, error, steps } = run.record
    const step = steps.find((each) => (each.kind === 'wait' || each.kind === 'receive') && !isOver(each))
    return step && !end && error === undefined ? { ...run, step } : []
  })
  const answered = await withPendingValue(records, waits)
  const ids = waits.map(({ id }) => [...cancelIds(id), GENERATIONS + id])
  const cancels = await records.read(ids.flat())
  const isCancelled = ids.map(({ length }) => cancels.splice(0, length).some((cancel) => cancel !== undefined))
  return waits.filter(({ step }, at) => !answered.has(step) && !isCancelled[at])
}
