/** The loads of the bench `fleet`, and the rows of its default run. */

export const LANES = 10
/** A handler waits for a third to five thirds of this time. */
export const MEAN_JOB_MS = 300
export const ROUND_TRIP_MS = 2
export const KEYS = 200
/**
 * At their true speed, sixteen workers and their server need more than two cores. So the bench stretches the jobs, the
 * network, the delays and the rates by these factors, and scales its times back. The code and the disk then seem quicker.
 */
export const USUAL_SLOW: Readonly<Record<StoreName, number>> = { redis: 3, postgres: 3, etcd: 4 }

export type StoreName = 'redis' | 'postgres' | 'etcd'

export interface Load {
  /** The queue has this `perKey`, and each job has one of `KEYS` keys at random. */
  readonly perKey?: { readonly concurrency?: number }
  /** Jobs a second. No rate here binds, so all that a rate takes from the share is its own cost. */
  readonly rate?: { readonly limit: number; readonly perKey?: true }
  /** A twentieth of the attempts fail and return after about a second, and a tenth of the jobs wait up to a second. */
  readonly hasRetries?: boolean
  /** Each job has a given id, reports its progress once, and stores a result. */
  readonly isTracked?: boolean
  readonly prefetch?: number
}

export const LOADS = {
  plain: {},
  retries: { hasRetries: true },
  keys: { perKey: {} },
  rate: { rate: { limit: 1_000 } },
  'key-rate': { perKey: {}, rate: { limit: 20, perKey: true } },
  prefetch: { prefetch: LANES },
  'keys-prefetch': { perKey: {}, prefetch: LANES },
  mixed: { perKey: { concurrency: 5 }, hasRetries: true, isTracked: true },
} satisfies Record<string, Load>

export type LoadName = keyof typeof LOADS

/** The other libraries of each store, and the loads that the bench has for them. */
export const PEERS: Readonly<Record<StoreName, Readonly<Record<string, readonly LoadName[]>>>> = {
  redis: { BullMQ: ['plain', 'retries'] },
  postgres: { 'pg-boss': ['plain'], 'graphile-worker': ['plain'] },
  etcd: {},
}

const FLEETS = [1, 4, 16]

/** The loads of the default run. */
export const USUAL_LOADS: Readonly<Record<StoreName, readonly LoadName[]>> = {
  redis: ['plain', 'retries'],
  postgres: ['plain', 'keys', 'rate', 'key-rate'],
  etcd: ['plain', 'keys', 'prefetch'],
}

/** Retries on Redis also get 24 workers, because one goal is about that fleet. */
export function usualFleets(store: StoreName, load: LoadName): number[] {
  return store === 'redis' && load === 'retries' ? [...FLEETS, 24] : FLEETS
}

/** One library under one load. Its fleet grows from row to row. */
export interface Entrant {
  readonly name: string
  readonly store: StoreName
  readonly load: LoadName
  /** For Millrace: the folder of the build. */
  readonly root?: string
  /** Stretches each time of the load by this factor. */
  readonly slow: number
}

/** The title of a row's results. */
export function titleOf(store: StoreName, load: LoadName, workers: number): string {
  return `${store}: ${load}, a fleet of ${workers},`
}

/** The titles of the columns. The requests and the processor times are those of one job. */
export const COLUMNS = {
  share: 'share',
  requests: 'requests',
  producerRequests: 'of the producer',
  serverMs: 'server ms',
  nodeMs: 'Node ms',
  enqueueMs: 'enqueue ms',
  slowEnqueueMs: 'p99',
  failedEnqueues: 'failed',
  machine: 'machine busy',
  loop: 'loop busy',
} as const

/** A machine or an event loop that is busy for this share of the time makes the workers wait for a core. */
const SATURATED = 0.85

/** Whether a row's share and times tell of the machine, and not of the library. Its counts may still hold. */
export function hasMeasuredMachine(figureOf: (column: string) => number): boolean {
  return Math.max(figureOf(COLUMNS.machine), figureOf(COLUMNS.loop)) >= SATURATED
}
