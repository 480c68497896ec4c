/**
 * Defines what a worker stores about itself with its performance report: whether its calls are failing, and which
 * options it uses. `report-publisher.ts` writes this state. `queue.diagnose()` reads it to identify a broken worker,
 * and to avoid recommending an option that is already in use.
 */
import { FEW_FAILURES } from './health.ts'

export const WORKER_SETTINGS = ['isolateKeys', 'outlastOutages', 'timeoutMs'] as const
export type WorkerSetting = (typeof WORKER_SETTINGS)[number]

export interface WorkerState extends WorkerHealth {
  /** The worker's name: the `consumer` option of its queue. */
  readonly name: string
  readonly uses: Readonly<Record<WorkerSetting, boolean>>
}

/**
 * Whether a worker's calls are failing. Each timestamp is that of the periodic report that first showed the change, not
 * that of an individual call.
 */
export interface WorkerHealth {
  readonly reportedAt: number
  /** How many new messages have failed in a row. `failedAt` is when that count last rose. */
  readonly failures: number
  readonly failedAt: number
  readonly isFailing: boolean
  /** When `isFailing` last changed. */
  readonly since: number
}

export function nextHealth(before: WorkerHealth | undefined, failures: number, now: number): WorkerHealth {
  const isFailing = failures >= FEW_FAILURES
  return {
    reportedAt: now,
    failures,
    failedAt: failures > (before?.failures ?? 0) ? now : (before?.failedAt ?? 0),
    isFailing,
    since: before?.isFailing === isFailing ? before.since : now,
  }
}
