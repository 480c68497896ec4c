/**
 * Compares the reports of individual workers, to find workers whose calls all fail while the others succeed.
 * `pipelines.ts` calls it.
 *
 * Only failures of new messages count. When a service is down for some keys, a fast worker may claim all new messages,
 * so that another worker only retries the messages of those keys. All calls of that second worker then fail, although
 * the worker is healthy.
 */
import type { StepDetails, StepReport } from '../contract/monitoring/report.ts'
import { onlyFails } from '../engine/reports/health.ts'
import type { WorkerState } from '../engine/reports/worker-state.ts'

/**
 * How long one worker must fail while another succeeds. Workers notice the start and the end of a shared outage at
 * slightly different times.
 */
const MIN_OVERLAP_MS = 10_000
/**
 * A worker whose calls all fail tests its service more often than this. So if its last failure is older, the worker no
 * longer counts as currently failing.
 */
const MAX_SILENCE_MS = 60_000
/**
 * A worker counts as broken only if the probability that it merely received several bad messages in a row is below
 * this.
 */
const MAX_CHANCE = 1e-6

export interface BrokenWorker {
  /** The worker's name: the `consumer` option of its queue, which defaults to its host name and process id. */
  readonly name: string
  readonly since: number
  readonly error: string
}

interface Reported {
  readonly steps: readonly StepReport[]
  readonly details: readonly StepDetails[]
  readonly worker: WorkerState
}

/** Finds the broken workers among these reports, which must all have the same steps. */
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
  // A killed worker's last report stays in the store for a while. Another worker that only began to succeed after that
  // report is probably its replacement. The two never ran at the same time, so the success does not show that the first
  // worker was broken.
  if (peer.isFailing || peer.since > reportedAt) return false
  if (failedAt - Math.max(since, peer.since) >= MIN_OVERLAP_MS && reportedAt - failedAt <= MAX_SILENCE_MS) return true
  // Outside an outage, nothing slows a broken worker down. It may fail a whole backlog within one report interval, so
  // do not require a long overlap.
  return !step.outage && (step.failed > 0 || peer.failedAt < since - MIN_OVERLAP_MS)
}

/**
 * Returns the call counts of one operator in a worker's report. If no call ended during that report, as in an idle or
 * slow worker, an earlier success is counted as one successful call.
 */
function countsOf({ steps, details }: Reported, index: number, since: number): StepDetails {
  const step = details[index] as StepDetails
  const hasSucceeded = Boolean(steps[index]?.perSecond) || (step.succeededAt ?? 0) >= since
  return step.succeeded + step.failed + step.refused === 0 && hasSucceeded ? { ...step, succeeded: 1 } : step
}

/**
 * Estimates the failure rate of healthy workers. It adds one failure, because a few successes do not prove a rate of
 * zero.
 */
function failedShareOf(steps: readonly StepDetails[]): number {
  const failed = steps.reduce((sum, step) => sum + step.failed, 1)
  return failed / steps.reduce((sum, step) => sum + step.succeeded, failed)
}
