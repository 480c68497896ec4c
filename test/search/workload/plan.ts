/**
 * The workload that the simulator and the campaign share. Read its files in this order:
 *
 *   plan.ts      the settings of the queue, and the choices that the programs have
 *   actor.ts     one process: its queues, its chance and its notes
 *   producer.ts  enqueues, and steers the queue
 *   workers.ts   the worker, and the finisher that drains the queues at the end
 *   consumer.ts  one consumer: its face, and its way to stop
 *   handler.ts   the work on one message
 *   runs/        the runs of a workflow
 *   history.ts   the notes that all of them write
 *   checker/     the rules that a history must keep
 *
 * Each plan leaves out most choices. A plan with few choices repeats them, and so reaches states that a mix of all would miss.
 */
import * as fc from 'fast-check'

const FACES = ['consume', 'pipe', 'batch', 'rxjs', 'loop', 'receive', 'merge', 'breaker', 'resume'] as const
export const FACES_WITH_PREFETCH: readonly Face[] = ['consume', 'pipe', 'batch', 'merge', 'breaker']
const DEEDS = ['rush', 'work', 'wait', 'throw', 'hang', 'ack', 'release', 'fail', 'forward', 'extend'] as const
const STOPS = ['signal', 'stop', 'close', 'unsubscribe'] as const
const VERBS = ['batch', 'cancel', 'retry', 'purge', 'request', 'outcome', 'publish', 'pause', 'stats'] as const
export const ACTS = [
  'chain',
  'slow',
  'parallel',
  'race',
  'flaky',
  'fragile',
  'map',
  'fragileMap',
  'child',
  'sleep',
  'receive',
  'approval',
  'undo',
  'restart',
] as const

export type Act = (typeof ACTS)[number]
export type Face = (typeof FACES)[number]
export type Deed = (typeof DEEDS)[number]
export type Verb = (typeof VERBS)[number] | 'enqueue'

/** The input of a run. `runs/script.ts` plays it. */
export interface Script {
  readonly acts: readonly Act[]
  readonly trail: readonly string[]
}

export interface Plan {
  readonly maxDeliveries: number
  readonly maxClaimed: number | null
  readonly perKey: { readonly concurrency?: number } | null
  readonly rate: { readonly limit: number; readonly perMs: number; readonly perKey: boolean } | null
  readonly ageing?: { readonly stepMs: number; readonly cap: number }
  readonly leases: readonly number[]
  /** The time limit of each handler. */
  readonly timeoutMs: number | null
  /** How long an ordinary handler works at most. */
  readonly workMs: number
  /** How long a handler with the deed `wait` works at most. It meets renewals, outages and stops. */
  readonly waitMs: number
  readonly faces: readonly Face[]
  readonly deeds: readonly Deed[]
  readonly stops: readonly (typeof STOPS)[number][]
  /** The calls that producers make beside `enqueue`. */
  readonly verbs: readonly Verb[]
  readonly hasRuns: boolean
  readonly acts: readonly Act[]
  readonly hasSchedule: boolean
}

/** A few of the choices. */
export function some<T>(choices: readonly T[], minLength = 1): fc.Arbitrary<T[]> {
  return fc.uniqueArray(fc.constantFrom(...choices), { minLength, maxLength: Math.min(5, choices.length) })
}

/** One of the choices in a quarter of all draws, and otherwise `usual`. */
function rarely<Usual, T>(usual: Usual, ...choices: T[]): fc.Arbitrary<Usual | T> {
  return fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant(usual), weight: 3 },
    { arbitrary: fc.constantFrom(...choices), weight: 1 },
  )
}

/** The producers use the priorities 0 and 5. */
export const AGEINGS: fc.Arbitrary<Plan['ageing']> = fc.constantFrom(
  undefined,
  undefined,
  { stepMs: 10, cap: 9 },
  { stepMs: 1_000, cap: 9 },
  { stepMs: 10, cap: 4 },
)

/** The first choice of each field is the simplest one, because shrinking moves towards it. */
export const PLAN_FIELDS: { readonly [Field in keyof Plan]: fc.Arbitrary<Plan[Field]> } = {
  maxDeliveries: fc.constantFrom(5, 2),
  maxClaimed: rarely(null, 2),
  perKey: rarely(null, {}, { concurrency: 1 }, { concurrency: 2 }),
  rate: rarely(null, { limit: 5, perMs: 200, perKey: false }, { limit: 2, perMs: 200, perKey: true }),
  leases: some([30_000, 3_000, 600]),
  timeoutMs: rarely(null, 50, 1_500),
  workMs: fc.constantFrom(5, 100, 2_000),
  waitMs: fc.constant(20_000),
  faces: some(FACES),
  deeds: some(DEEDS),
  stops: some(STOPS),
  verbs: some(VERBS, 0),
  hasRuns: rarely(false, true),
  acts: fc.constant(ACTS),
  hasSchedule: rarely(false, true),
}
