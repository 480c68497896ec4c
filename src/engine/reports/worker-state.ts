/**
 * The health and the settings of a worker, in its report. They let a diagnosis name a broken worker, and advise no setting that is in use.
 */
import { FEW_FAILURES } from './health.ts'

export const WORKER_SETTINGS = ['isolateKeys', 'outlastOutages', 'timeoutMs'] as const
export type WorkerSetting = (typeof WORKER_SETTINGS)[number]

export interface WorkerState extends WorkerHealth {
  /** The option `consumer` of its queue. */
  readonly name: string
  readonly uses: Readonly<Record<WorkerSetting, boolean>>
}

/** Each time here is the time of a report, and not of a call. */
export interface WorkerHealth {
  readonly reportedAt: number
  /** How many new messages have failed in a row, and when the last did. */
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
