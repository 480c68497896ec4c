/**
 * Says why a run is queued.
 */
import type { Explanation } from '../../contract/driver/driver.ts'
import type { Host } from '../stored/host.ts'
import { hasBegun, isQueued, type RunRecord } from '../stored/record.ts'

/** Why a run is waiting to start, or is waiting for a place in order to continue. */
export interface Queued {
  /**
   * - `'delay'`: its `delayMs` is not over, or its `runAt` has not come.
   * - `'perKey'`, `'maxRunning'`, `'rate'`: this limit holds it back. A listing says `'turn'` instead.
   * - `'turn'`: it waits for the runs before it, or for a worker.
   */
  readonly reason: 'delay' | 'perKey' | 'maxRunning' | 'rate' | 'turn'
  /** When the delay ends, or when the rate lets the next run begin. */
  readonly until?: number | undefined
  /** How many queued runs of its key come first. PostgreSQL counts up to 10,000. A listing leaves this out. */
  readonly ahead?: number | undefined
}

const REASONS = { perKey: 'perKey', maxClaimed: 'maxRunning', rate: 'rate', retryAfter: 'turn' } as const

/** What the record alone says. */
export function queuedOf(record: RunRecord): Queued | undefined {
  if (!isQueued(record)) return undefined
  const { delayMs, beginsAt } = record
  return !hasBegun(record) && (delayMs || beginsAt) ? { reason: 'delay', until: beginsAt } : { reason: 'turn' }
}

/** Also asks the store about the ticket of the run, or else about its delayed record. */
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
