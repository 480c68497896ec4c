/** The goals for the figures of the manual. */
import { formatTable } from '../report.js'
import { KEYED, ratioOf, requestMsOf, shareOf } from './places.js'
import type { Run } from './plan.js'

export function goalsOf(run: Run): string {
  const ratios = (store: 'redis' | 'postgres', contender: string): string =>
    [10, 64].map((lanes) => ratioOf(run, store, contender, lanes).toFixed(2)).join(' and ')
  const shares = `${shareOf(run, 'etcd', 'plain')} and ${shareOf(run, 'etcd', 'keys')}`
  return formatTable([
    ['load', 'reached', 'goal'],
    ['Redis, no keys, 10 and 64 lanes, times BullMQ', ratios('redis', 'runWorker'), '2 and 3'],
    ['Redis, 1,000 keys, times BullMQ', ratios('redis', KEYED), '1.3 and 2'],
    ['PostgreSQL, no keys, times pg-boss with groups', ratios('postgres', 'runWorker'), '1.5 and 1.2'],
    ['PostgreSQL, 1,000 keys, times the same', ratios('postgres', KEYED), '1.1 and 0.8'],
    ['etcd, 16 workers, share of the ideal, without and with keys', shares, '0.85 and 0.75'],
    ['a request on PostgreSQL, one at a time, in ms', requestMsOf(run, 'postgres'), '7'],
  ])
}
