/**
 * Compares the reports of single workers, to find those whose calls all fail while the others succeed.
 *
 * Only new messages count. A quicker worker may win all of those, and leave only the probes of failing keys to a healthy one.
 */
import type { StepDetails, StepReport } from '../contract/report.js'
import { onlyFails, type WorkerState } from '../engine/reports/worker-state.js'

/** Workers notice the start and the end of an outage at different reports. */
const MIN_OVERLAP_MS = 10_000
/** A worker that only fails probes more often than this. */
const MAX_SILENCE_MS = 60_000
/** A healthy worker may get several bad messages in a row. Such bad luck must be less likely than this. */
const MAX_CHANCE = 1e-6

export interface BrokenWorker {
  /** The option `consumer` of its queue. By default, its host and its process id. */
  readonly name: string
  readonly since: number
  readonly error: string
}

interface Reported {
  readonly steps: readonly StepReport[]
  readonly details: readonly StepDetails[]
  readonly worker?: WorkerState
}

/** All reports must have the same steps. */
export function findBrokenWorkers(reports: readonly Reported[]): BrokenWorker[] {
  const healthy = reports.flatMap((report) =>
    report.worker && !report.worker.isFailing ? { ...report.worker, details: countsOf(report) } : [],
  )
  return reports.flatMap(({ worker, details }) => {
    const index = details.findLastIndex(onlyFails)
    const step = details[index]
    if (!worker?.isFailing || !step) return []
    const { name, since, failures, failedAt, reportedAt } = worker
    const peers = healthy.filter((peer) => failedAt - Math.max(since, peer.since) >= MIN_OVERLAP_MS)
    const chance = failedShareOf(peers.flatMap((peer) => peer.details[index] ?? [])) ** failures
    const isBroken = chance < MAX_CHANCE && reportedAt - failedAt <= MAX_SILENCE_MS
    return isBroken ? { name, since, error: step.lastError ?? '' } : []
  })
}

/** The counts of a quiet worker cover only the end of its rest. Its rates also show the successes before that. */
function countsOf({ steps, details }: Reported): StepDetails[] {
  return details.map((step, index) =>
    step.succeeded + step.failed + step.refused === 0 && steps[index]?.perSecond ? { ...step, succeeded: 1 } : step,
  )
}

/** Adds one failure, because a few successes do not prove that no call fails. */
function failedShareOf(steps: readonly StepDetails[]): number {
  const failed = steps.reduce((sum, step) => sum + step.failed, 1)
  return failed / steps.reduce((sum, step) => sum + step.succeeded, failed)
}
