/** A load describes a large service as plain data: its traffic, its workers, and what goes wrong. Times count from the start of the play. */

import { LANES, type ProgramName, ROWS, ROWS_PER_SECOND } from '../../workload/readme-programs.ts'
import type { Symptom } from '../fleet/failures.ts'
import { SECOND } from '../units.ts'

export const CALL_MS = 200

export interface Traffic {
  /** The number of keys. The backlog has equal shares. Later, a few of the tenants send most messages. */
  readonly tenants?: number
  readonly backlog?: number
  readonly perSecond?: number
}

export interface Trouble extends Traffic {
  /**
   * - `'tenants'`: further tenants send this traffic, and all their calls fail.
   * - `'messages'`: the healthy tenants also send this traffic, and one row of each such message fails.
   * - `'worker'`: all calls of the first worker fail, also after a deploy.
   * - `'all'`: the calls of all tenants fail.
   */
  readonly of: 'tenants' | 'messages' | 'worker' | 'all'
  readonly how: Symptom
  readonly fromMs?: number
  readonly untilMs?: number
}

/** Its own traffic is that of the healthy tenants. */
export interface Load extends Traffic {
  readonly seed: number
  readonly program: ProgramName
  readonly workers: number
  readonly ms: number
  readonly troubles: readonly Trouble[]
  /** At these times, new workers replace all old ones. */
  readonly deploys?: readonly number[]
  readonly kills?: readonly number[]
  /** So many further healthy messages come in the minute after each deploy. A quiet service would hide what a deploy does. */
  readonly afterDeploy?: number
  /** The mean time of a call. Default `CALL_MS`. */
  readonly callMs?: number
  /** With more calls in flight, the service falls over for some seconds. */
  readonly bears?: number
  readonly isPlain?: boolean
  readonly isKeyless?: boolean
  readonly setsAside?: boolean
  readonly ttlMs?: number
  readonly maxMs?: number
  /** At their default interval, reports would take most of the processor time of a long play. */
  readonly reportEveryMs?: number
  /** Earlier messages may be late, because only a call shows a worker which messages of a backlog hang. */
  readonly warmUpMs?: number
  /** Also plays ten times the backlog of the troubles, and compares the costs. */
  readonly isTenfoldToo?: boolean
  /** Bounds for the figures of the last period. */
  readonly atMost?: Partial<Figures>
}

/** One period of a play. */
export interface Figures {
  /** The healthy messages that have finished, and their seconds from the enqueue to the last effect. */
  done: number
  p50: number
  p99: number
  /** The healthy messages that are unfinished at the end of the period. */
  open: number
  /** The failed calls, and the percentage of the lanes that these calls have taken. */
  failed: number
  lanes: number
  /** Each claim, renewal and settlement of a message is one write. */
  writes: number
  warnings: number
  /** All messages in the queue at the end of the period. */
  queued: number
  dead: number
  /** Includes the store. */
  heapMb: number
}

export function isActive({ fromMs = 0, untilMs = Infinity }: Trouble, atMs: number): boolean {
  return atMs >= fromMs && atMs < untilMs
}

/** The endpoint may have done its work before such a failure. */
export function mayHaveEffect(how: Symptom): boolean {
  return how === 'hangs' || how === 500 || how === 502
}

/** The messages that all workers can finish in a second. */
export function capacityOf({
  program,
  workers,
  callMs = CALL_MS,
}: Pick<Load, 'program' | 'workers' | 'callMs'>): number {
  const calls = (workers * LANES[program] * SECOND) / callMs
  return program === 'import' ? Math.min(calls, ROWS_PER_SECOND) / ROWS.import : calls
}
