/**
 * The figures of a step, and the measures that the judgement derives from them.
 */
import type { Bottleneck, Change, StepDetails, StepReport } from '../../contract/monitoring/report.ts'
import { describeName, stepTitle } from '../../contract/text/safe-text.ts'

/** With this load, a step cannot go much faster. */
export const SATURATED = 0.9
/** A share of the time, or of the calls, that a remedy should not ignore. */
export const NOTABLE = 0.2

export interface Reading extends StepDetails {
  readonly step: StepReport
  /** The step's position in the report. */
  readonly index: number
  /** All steps of the report that have its name and its kind, including itself. */
  readonly namesakes: readonly StepReport[]
}

export type Readings = readonly Reading[]

/** A bottleneck, with the change that it suggests. */
export interface Finding extends Pick<Bottleneck, 'kind' | 'key' | 'sentence'> {
  readonly at?: Reading | undefined
  readonly change?: Change['kind'] | undefined
  /** The steps to change. Default: `at`. */
  readonly targets?: Readings
  /** The share of its time in which a slow step waits for the store. */
  readonly storeShare?: number
  /** Default: the text for the `change`. */
  readonly remedy?: string
}

/** The share of its time that a step needs for itself. */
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

/** Under `isolateKeys`, a key waits for the calls of this step, and has held up a lane upstream for most of the time. */
export function hasKeyBacklog({ step, waitingKeys, index }: Reading, readings: Readings): boolean {
  if (!hasLanes(step) || !waitingKeys || step.working <= step.limited + step.heldUp) return false
  return readings.slice(0, index).some(({ step: { kind, heldUp, lanes } }) => kind === 'stage' && heldUp * lanes > 0.5)
}

/** Such a limit holds messages back until others have ended. So a slow step downstream makes it look busy too. */
export function waitsForLaterSteps({ limits }: Reading): boolean {
  return limits.includes('oneAtATime') || limits.includes('bulkhead')
}

/** The step whose lanes request the messages of this one. There is none across a branch or a look-ahead. */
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
