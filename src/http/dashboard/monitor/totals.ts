/**
 * Helpers for a queue's cumulative counters, such as `ackedTotal`. These only increase, unless the queue is deleted and
 * created again. The monitor uses them to detect such a reset, and to sum up ephemeral queues.
 */
import type { QueueStats } from '../../../contract/driver/driver.ts'

/** The ways in which a message leaves its queue. */
export const OUTCOMES = ['acked', 'forwarded', 'purged', 'expired', 'cancelled', 'dropped'] as const

const TOTALS = (['enqueued', ...OUTCOMES] as const).map((name) => `${name}Total` as const)

export type Totals = Pick<QueueStats, (typeof TOTALS)[number]>

export const NO_TOTALS = Object.fromEntries(TOTALS.map((name) => [name, 0])) as Totals

export function hasRestarted(from: Totals, to: Totals): boolean {
  return TOTALS.some((name) => to[name] < from[name])
}

export function isSameTotals(from: Totals, to: Totals): boolean {
  return TOTALS.every((name) => to[name] === from[name])
}

/** Adds the increase of a queue's totals between two samples to `sum`. After a reset, the increase counts from zero. */
export function addGrowth(sum: Totals, from: Totals, to: Totals): Totals {
  const base = hasRestarted(from, to) ? NO_TOTALS : from
  return Object.fromEntries(TOTALS.map((name) => [name, sum[name] + to[name] - base[name]])) as Totals
}
