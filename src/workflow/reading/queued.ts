/**
 * Works out why a run is queued, for the `queued` field of `workflow.status()` and `workflow.list()`. To stay cheap,
 * `list()` uses only the run's stored state. `status()` also asks the store which limit is holding the run back.
 */
import type { Explanation } from '../../contract/driver/driver.ts'
import type { Host } from '../stored/host.ts'
import { hasBegun, isQueued, type RunRecord } from '../stored/record.ts'

/** Why a run is waiting to begin, or is waiting for a concurrency slot in order to continue. */
export interface Queued {
  /**
   * Why the run is waiting:
   *
   * - `'delay'`: the run's `delayMs` has not passed, or its `runAt` has not come.
   * - `'perKey'`, `'maxRunning'`, `'rate'`: this limit of the workflow is holding the run back. `workflow.list()` does
   *   not distinguish these three reasons, and reports `'turn'` instead.
   * - `'turn'`: the run is waiting behind other runs, or for a worker.
   */
  readonly reason: 'delay' | 'perKey' | 'maxRunning' | 'rate' | 'turn'
  /** When the delay ends, or when the rate limit lets the next run begin. */
  readonly until?: number | undefined
  /**
   * How many queued runs with the same key are ahead of this run. PostgreSQL counts up to 10,000. `workflow.list()`
   * leaves this out.
   */
  readonly ahead?: number | undefined
}

const REASONS = { perKey: 'perKey', maxClaimed: 'maxRunning', rate: 'rate', retryAfter: 'turn' } as const

/** Returns why a run is queued, as far as its record shows. */
export function queuedOf(record: RunRecord): Queued | undefined {
  if (!isQueued(record)) return undefined
  const { delayMs, beginsAt } = record
  return !hasBegun(record) && (delayMs || beginsAt) ? { reason: 'delay', until: beginsAt } : { reason: 'turn' }
}

/**
 * Like `queuedOf`, but also asks the store for details. It inspects the message with which the run waits for a
 * concurrency slot (its *ticket*), or the run's own delayed message if the run has no ticket.
 */
export async function explainQueued(
  { records, turns }: Host,
  run: string,
  record: RunRecord,
): Promise<Queued | undefined> {
  const known = queuedOf(record)
  const ticket = record.turn?.ticket
  if (!known || (ticket === undefined && !record.delayMs)) return known
  const queue = ticket === undefined ? records.queue : turns.queue
  const found: Explanation = await queue.request((driver) => driver.explain(ticket ?? run))
  if (found.state === 'delayed') return { reason: 'delay', until: known.until ?? found.dueAt }
  if (found.state === 'limited' && ticket !== undefined)
    return { reason: REASONS[found.limit], until: found.until, ahead: found.ahead }
  if (found.state === 'unknown') return known
  return { reason: 'turn', ahead: found.state === 'ready' && ticket !== undefined ? found.ahead : undefined }
}
