/** An ordinary service as plain data: its program, its traffic, and one trouble. Times count from the start of the play. */
import type { Symptom } from '../fleet/failures.ts'

/** Each program calls an API. Only a pipeline and an import also have a database. */
export type Target = 'api' | 'database'

export interface Trouble {
  readonly name: string
  readonly target: Target
  /** A 429 becomes a `RetryAfter`, unless it is `'plain 429'`. A target that `'slows'` fails no call. */
  readonly how: Symptom | 'plain 429' | 'slows'
  readonly fromMs: number
  readonly untilMs: number
  /** The target is down for the first `downMs` of each `everyMs`. */
  readonly outages?: { readonly downMs: number; readonly everyMs: number }
  /** This share of the calls fails at random. */
  readonly chance?: number
  /** The target bears this many calls at once. */
  readonly capacity?: number
  /** The target allows this many calls in `QUOTA_MS`. */
  readonly quota?: number
  /** From `fromMs` on, the messages of this share of the tenants never succeed. */
  readonly deadShare?: number
}

export const QUOTA_MS = 20_000

/** Messages of one kind that arrive together when the trouble begins, such as a newsletter. They all need the troubled target. */
export interface Run {
  readonly length: number
  readonly isOfOneTenant: boolean
  /** These messages never succeed. */
  readonly isBad: boolean
}

export interface Service {
  readonly seed: number
  readonly kind: string
  readonly program: 'job' | 'pipeline' | 'import' | 'cron'
  readonly hasKeys: boolean
  readonly tenants: number
  readonly workers: number
  readonly lanes: number
  /** The longest way to the store, and back. */
  readonly latencyMs: number
  /** The mean time of a call of the API. */
  readonly callMs: number
  /** How long a 500 or a 502 takes. */
  readonly errorMs: number
  readonly timeoutMs: number
  /** Only an import has more than one row in a message. */
  readonly rows: number
  readonly perSecond: number
  /** The messages of this time arrive together. */
  readonly burstMs: number | undefined
  /** The trouble meets this share of the jobs, of this share of the tenants. */
  readonly shareOfJobs: number
  readonly shareOfTenants: number
  /** This share of the calls gets a 500, beside the trouble. */
  readonly noise: number
  readonly trouble: Trouble
  readonly run: Run | undefined
  readonly deployMs: number | undefined
  /** The figures cover the messages that arrive within this time. */
  readonly ms: number
}

/** The first instant from `atMs` on at which the troubled target is up. */
export function upAt({ fromMs, untilMs, outages }: Trouble, atMs: number): number {
  if (!outages || atMs < fromMs || atMs >= untilMs) return atMs
  return Math.min(untilMs, atMs + Math.max(0, outages.downMs - ((atMs - fromMs) % outages.everyMs)))
}
