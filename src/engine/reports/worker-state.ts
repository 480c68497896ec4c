/**
 * What a published report says about its worker. With it, a diagnosis can name a broken worker, and advises no setting that is in use.
 */
import type { StepDetails } from '../../contract/report.js'
import { MANY_FAILURES } from './readings.js'

export const WORKER_SETTINGS = ['isolateKeys', 'outlastOutages', 'timeoutMs'] as const
export type WorkerSetting = (typeof WORKER_SETTINGS)[number]

export interface WorkerState extends WorkerHealth {
  /** The option `consumer` of its queue. */
  readonly name: string
  readonly uses: Readonly<Record<WorkerSetting, boolean>>
}

/** Instants are those of reports. */
export interface WorkerHealth {
  readonly reportedAt: number
  readonly failedAt: number
  /** All recent calls of one step have failed. */
  readonly isFailing: boolean
  /** When `isFailing` last changed. */
  readonly since: number
}

export function onlyFails({ succeeded, failedInARow }: StepDetails): boolean {
  return succeeded === 0 && failedInARow >= MANY_FAILURES
}

export function nextHealth(before: WorkerHealth | undefined, steps: readonly StepDetails[], now: number): WorkerHealth {
  const isFailing = steps.some(onlyFails)
  return {
    reportedAt: now,
    failedAt: steps.some(({ failed }) => failed > 0) ? now : (before?.failedAt ?? 0),
    isFailing,
    since: before?.isFailing === isFailing ? before.since : now,
  }
}
