/** The goals of the bench `fleet`. */
import { COLUMNS, type LoadName, type StoreName } from './loads.ts'

/** Returns a figure of one build, or NaN if the run lacks that row. */
export type Lookup = (store: StoreName, load: LoadName, workers: number, column: string) => number

interface Goal {
  readonly title: string
  readonly bound: string
  reachedIn(figure: Lookup): number
}

export const GOALS: readonly Goal[] = [
  {
    title: 'PostgreSQL with a rate: the share of 16 workers',
    bound: 'at least 0.9',
    reachedIn: (figure) => figure('postgres', 'rate', 16, COLUMNS.share),
  },
  {
    title: 'PostgreSQL with a rate for each key: the share of 16 workers',
    bound: 'at least 0.85',
    reachedIn: (figure) => figure('postgres', 'key-rate', 16, COLUMNS.share),
  },
  {
    title: 'The same: an enqueue, times that with keys alone',
    bound: 'at most 3',
    reachedIn: (figure) =>
      figure('postgres', 'key-rate', 16, COLUMNS.enqueueMs) / figure('postgres', 'keys', 16, COLUMNS.enqueueMs),
  },
  {
    title: 'Redis with retries: the requests of 24 workers, times those of 4',
    bound: 'at most 1.1',
    reachedIn: (figure) =>
      figure('redis', 'retries', 24, COLUMNS.requests) / figure('redis', 'retries', 4, COLUMNS.requests),
  },
  {
    title: 'etcd: the share of 16 workers',
    bound: 'at least 0.85',
    reachedIn: (figure) => figure('etcd', 'plain', 16, COLUMNS.share),
  },
  {
    title: 'etcd with keys: the share of 16 workers',
    bound: 'at least 0.75',
    reachedIn: (figure) => figure('etcd', 'keys', 16, COLUMNS.share),
  },
  {
    title: 'etcd with a prefetch: the share of 16 workers',
    bound: 'at least 0.85',
    reachedIn: (figure) => figure('etcd', 'prefetch', 16, COLUMNS.share),
  },
]
