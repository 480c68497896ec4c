/**
 * Compares the reports of single workers, to find those whose calls all fail while the others succeed.
 *
 * Only new messages count. A quicker worker may win all of those, and leave only the probes of failing keys to a healthy one.
 */
import type { StepDetails, StepReport } from '../contract/monitoring/report.ts'
import { onlyFails } from '../engine/reports/health.ts'
import type { WorkerState } from '../engine/reports/worker-state.ts'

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
  readonly worker: WorkerState
}

/** All reports must have the same steps. */
export function findBrokenWorkers(reports: readonly Reported[]): BrokenWorker[] {
  return reports.flatMap(({ worker, details }) => {
    const index = details.findLastIndex(onlyFails)
    const step = details[index]
    if (!worker.isFailing || !step) return []

    const { name, since, failures } = worker
    const peers = reports.filter((peer) => wasHealthyMeanwhile(peer.worker, worker, step))
    const chance = failedShareOf(peers.map((peer) => countsOf(peer, index, since))) ** failures
    return chance < MAX_CHANCE ? { name, since, error: step.lastError ?? '' } : []
  })
}

function wasHealthyMeanwhile(peer: WorkerState, worker: WorkerState, step: StepDetails): boolean {
  const { since, failedAt, reportedAt } = worker
  // The report of a killed worker stays for a while. A peer that has begun to succeed since then has replaced that worker.
  if (peer.isFailing || peer.since > reportedAt) return false
  if (failedAt - Math.max(since, peer.since) >= MIN_OVERLAP_MS && reportedAt - failedAt <= MAX_SILENCE_MS) return true
  // Without an outage, nothing slows the worker. It may fail a whole backlog within one report, and then get only retries.
  return !step.outage && (step.failed > 0 || peer.failedAt < since - MIN_OVERLAP_MS)
}

/** A quiet worker, or one with long calls, may have ended no call in its last report. An earlier success then counts. */
function countsOf({ steps, details }: Reported, index: number, since: number): StepDetails {
  const step = details[index] as StepDetails
  const hasSucceeded = Boolean(steps[index]?.perSecond) || (step.succeededAt ?? 0) >= since
  return step.succeeded + step.failed + step.refused === 0 && hasSucceeded ? { ...step, succeeded: 1 } : step
}

/** Adds one failure, because a few successes do not prove that no call fails. */
function failedShareOf(steps: readonly StepDetails[]): number {
  const failed = steps.reduce((sum, step) => sum + step.failed, 1)
  return failed / steps.reduce((sum, step) => sum + step.succeeded, failed)
}
