/**
 * Defines `Reading`, the measurements of one pipeline step in a performance report, and `Finding`, a candidate
 * bottleneck. It also has the derived measures, such as the share of time for which a step is busy (its *load*), that
 * `bottleneck.ts`, `troubles.ts`, `doubts.ts` and `remedies.ts` share.
 */
import type { Bottleneck, Change, StepDetails, StepReport } from '../../contract/monitoring/report.ts'
import { describeName, stepTitle } from '../../contract/text/safe-text.ts'

/** A step that is busy for this share of the time (see `loadOf`) cannot go much faster. */
export const SATURATED = 0.9
/** The smallest share of time, or of calls, that advice should take into account. */
export const NOTABLE = 0.2

export interface Reading extends StepDetails {
  readonly step: StepReport
  /** The step's position in the report. */
  readonly index: number
  /** All steps of the report with the same name and kind as this step, including this step. */
  readonly namesakes: readonly StepReport[]
}

export type Readings = readonly Reading[]

/** A bottleneck of a pipeline, with the suggested change that would remove it. */
export interface Finding extends Pick<Bottleneck, 'kind' | 'key' | 'sentence'> {
  readonly at?: Reading | undefined
  readonly change?: Change['kind'] | undefined
  /** The steps to change. Default: `at`. */
  readonly targets?: Readings
  /** The share of its time in which a slow step waits for the store. */
  readonly storeShare?: number
  /** The advice to give. Default: the standard text for `change`. */
  readonly remedy?: string
}

/**
 * Returns a step's load: the share of its time in which it works or waits for a limit. Work on partly filled batches
 * counts in proportion.
 */
export function loadOf({ step, fill }: Reading): number {
  return step.working * fill + step.limited
}

export function repeatedShareOf({ repeated, calls, batchSize }: Reading): number {
  return repeated / (calls * batchSize || 1)
}

export function isSource({ step }: Reading): boolean {
  return step.kind === 'source'
}

export function hasLanes({ kind }: StepReport): boolean {
  return kind === 'stage' || kind === 'handler'
}

/**
 * Whether one key has used up its share of this step's concurrency under `isolateKeys`. The signs are that messages of
 * that key are waiting for the step, and that an upstream stage has been blocked for most of the time.
 */
export function hasKeyBacklog({ step, waitingKeys, index }: Reading, readings: Readings): boolean {
  if (!hasLanes(step) || !waitingKeys || step.working <= step.limited + step.heldUp) return false
  return readings.slice(0, index).some(({ step: { kind, heldUp, lanes } }) => kind === 'stage' && heldUp * lanes > 0.5)
}

/**
 * Whether the step is `oneAtATime` or `bulkhead`, which delay messages until earlier ones have finished downstream. A
 * slow step downstream therefore makes these operators look like the bottleneck too.
 */
export function waitsForLaterSteps({ limits }: Reading): boolean {
  return limits.includes('oneAtATime') || limits.includes('bulkhead')
}

/**
 * Returns the next stage or handler downstream, whose free concurrency slots pull messages from this step. Returns
 * `undefined` if the pipeline branches first, or a `oneAtATime` or `bulkhead` comes first.
 */
export function readerOf({ feeds, index }: Reading, readings: Readings): Reading | undefined {
  const next = feeds.length === 1 ? readings[feeds[0] as number] : undefined
  if (!next || next.index <= index || waitsForLaterSteps(next)) return undefined
  return hasLanes(next.step) ? next : readerOf(next, readings)
}

export function highest(readings: Readings, scoreOf: (reading: Reading) => number): Reading | undefined {
  return readings.toSorted((one, other) => scoreOf(other) - scoreOf(one))[0]
}

export function nameOf({ step, namesakes }: Reading): string {
  const number = namesakes.length > 1 ? ` (number ${namesakes.indexOf(step) + 1} of ${namesakes.length})` : ''
  return describeName(stepTitle(step.name)) + number
}

export function percent(share: number): string {
  return `${Math.round(100 * share)} %`
}
