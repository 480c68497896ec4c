/** The goals for the figures of the manual. */
import { BUSY, IDLE } from '../recommended/fleet.ts'
import { formatTable } from '../report.ts'
import { KEYED, ratioOf } from './places.ts'
import type { Run } from './plan.ts'

const FAR = '2 ms away: 64 lanes'

export function goalsOf({ overview, distant, ways }: Run): string {
  const ratios = (store: 'redis' | 'postgres', ours: 'runWorker' | typeof KEYED): string =>
    [10, 64].map((lanes) => ratioOf(overview, store, ours, lanes).toFixed(2)).join(' and ')
  return formatTable([
    ['load', 'reached', 'goal'],
    [
      "RxJS's mergeMap, as a share of ours",
      ways.ratio(FAR, "RxJS's `mergeMap` with `handle`", '`mergeMap`', BUSY).toFixed(2),
      '0.8',
    ],
    ['the idle time of a lane, times that in BullMQ', ways.ratio(FAR, '`mergeMap`', 'BullMQ', IDLE).toFixed(2), '1'],
    ['Redis, no keys, 10 and 64 lanes, times BullMQ', ratios('redis', 'runWorker'), '2 and 3'],
    ['Redis, 1,000 keys, times BullMQ', ratios('redis', KEYED), '1.2 and 1.8'],
    ['PostgreSQL, no keys, times pg-boss', ratios('postgres', 'runWorker'), '1 and 0.9'],
    ['the same 1 ms away, with 10 lanes', ratioOf(distant, 'postgres', 'runWorker', 10).toFixed(2), '1.3'],
  ])
}
