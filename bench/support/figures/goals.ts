/** The goals for the figures of the manual. */
import { formatTable } from '../report.ts'
import { KEYED, ratioOf } from './places.ts'
import type { Run } from './plan.ts'

export function goalsOf({ overview, distant, steps }: Run): string {
  const ofDbos = (load: string): string =>
    steps.ratio(`postgres: ${load}`, 'DBOS', 'run.do', 'CPU µs per operation').toFixed(2)
  const ratios = (store: 'redis' | 'postgres', ours: 'runWorker' | typeof KEYED): string =>
    [10, 64].map((lanes) => ratioOf(overview, store, ours, lanes).toFixed(2)).join(' and ')
  return formatTable([
    ['load', 'reached', 'goal'],
    ['Redis, no keys, 10 and 64 lanes, times BullMQ', ratios('redis', 'runWorker'), '2 and 3'],
    ['Redis, 1,000 keys, times BullMQ', ratios('redis', KEYED), '1.2 and 1.8'],
    ['PostgreSQL, no keys, times pg-boss', ratios('postgres', 'runWorker'), '1 and 0.9'],
    ['the same 1 ms away, with 10 lanes', ratioOf(distant, 'postgres', 'runWorker', 10).toFixed(2), '1.3'],
    ['PostgreSQL, 1,000 keys, times pg-boss with groups', ratios('postgres', KEYED), '1 and 1'],
    ['the CPU time of DBOS by that of run.do, alone and busy', `${ofDbos('alone')} and ${ofDbos('busy')}`, '1 and 2'],
  ])
}
