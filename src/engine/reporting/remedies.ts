/**
 * Turns a finding into advice. If a figure makes the remedy doubtful, the report states that figure instead, and advises nothing.
 *
 * `npm run simulate -- --advice` applies each remedy, and checks that the pipeline then acks more messages.
 */
import type { Bottleneck, Change } from '../../contract/report.js'
import {
  hasLanes,
  isSource,
  loadOf,
  nameOf,
  percent,
  type Reading,
  type Readings,
  repeatedShareOf,
  SATURATED,
  STARVED,
  waitsForLaterSteps,
} from './readings.js'

/** The quickest calls of a step are slower by this factor only if all its calls queue up somewhere. */
const SLOWED = 1.5
/** A smaller slowdown is within the noise of timers. */
const MIN_SLOWDOWN_MS = 5
/** A step with less load has caught up with its input at times. */
const NEVER_IDLE = 0.99

export interface Finding extends Pick<Bottleneck, 'kind' | 'key' | 'sentence'> {
  readonly at?: Reading | undefined
  readonly change?: Change['kind'] | undefined
  /** The steps to change. Default: `at`. */
  readonly targets?: Readings
  /** Default: the text for the `change`. */
  readonly remedy?: string
}

const REMEDIES: Record<Change['kind'], (target: string) => string> = {
  'more-lanes': (target) => `Give ${target} more lanes, or make ${target === 'it' ? 'its' : 'their'} calls quicker.`,
  'fewer-lanes': () => 'Halve its lanes until the timeouts end.',
  prefetch: (target) => `Give ${target} a prefetch, or a larger one.`,
  'look-ahead': () =>
    'Its batches are small, because many keys share their room. Give batch a lookAhead of size times the number of keys.',
  'isolate-key': () => 'Put a bulkhead upstream of it.',
  'higher-limit': () => 'More lanes will not help. Raise that limit, if the work allows it.',
  'higher-quota': () => 'More lanes will not help. Get a higher quota from the service.',
  'finer-keys': () => 'A few keys have most of the messages. Choose finer keys, if their order allows it.',
  'fix-failures': () => 'The circuit is open. Fix the cause of the failures.',
  resume: () => 'Resume it.',
  'more-processes': () => 'More lanes will not help. Start more processes, or move work to threads.',
}

/** These changes restore work that has come to a halt, so no other step can cancel their gain. */
const REPAIRS: readonly Change['kind'][] = ['fewer-lanes', 'isolate-key', 'fix-failures', 'resume']

export function advise(finding: Finding, readings: Readings): Bottleneck {
  const { kind, at, key, sentence, change, remedy } = finding
  const facts = { kind, ...(at && { step: at.step }), ...(key !== undefined && { key }), sentence }
  if (!change) return { ...facts, remedy: remedy ?? '' }
  const targets = targetsOf(finding, readings)
  const doubt = REPAIRS.includes(change) ? undefined : findDoubt(finding, targets, readings)
  if (doubt) return { ...facts, sentence: `${sentence} ${doubt}`, remedy: '' }
  const names = targets.every((each) => each === at) ? 'it' : targets.map(nameOf).join(' and ')
  const steps = targets.map(({ index }) => index)
  return { ...facts, remedy: remedy ?? REMEDIES[change](names), change: { kind: change, steps } }
}

/** More lanes for one of two saturated steps would change nothing. */
function targetsOf({ at, change, targets }: Finding, readings: Readings): Readings {
  const isTied = ({ step, fill }: Reading): boolean => hasLanes(step) && step.working * fill >= SATURATED
  return targets ?? readings.filter((each) => each === at || (change === 'more-lanes' && isTied(each)))
}

/** Returns a fact that may keep the pipeline from going faster after the change, or that makes more load a risk. */
function findDoubt(finding: Finding, targets: Readings, readings: Readings): string | undefined {
  const { at, change } = finding
  const others = readings.filter((each) => each !== at && !targets.includes(each))
  const refusing = (change === 'higher-quota' ? others : readings).find(({ isCoolingDown }) => isCoolingDown)
  if (refusing) return `${nameOf(refusing)} meets a RetryAfter at this rate already.`
  if (!at) return undefined
  // A higher quota also frees the time of the repeats.
  const rivals = others.filter(
    (each) => change !== 'higher-quota' || loadOf(each) * (1 - repeatedShareOf(each)) >= SATURATED,
  )
  return firstOf(readings, describeStrain) ?? firstOf(rivals, describeTie) ?? describeSupply(at, readings)
}

function firstOf(readings: Readings, describe: (reading: Reading) => string | undefined): string | undefined {
  return readings.map(describe).find(Boolean)
}

function describeStrain(reading: Reading): string | undefined {
  const { callMs, timedOut } = reading
  const name = nameOf(reading)
  if (timedOut > 0) return `${name} has timed out in ${timedOut} of its attempts.`
  if (!callMs) return undefined
  const { first, latest, timeout = Number.POSITIVE_INFINITY } = callMs
  const fact = `The calls of ${name} take at least ${Math.round(latest)} ms`
  if (latest >= timeout / 2) return `${fact}, and time out after ${timeout} ms.`
  if (latest < Math.max(SLOWED * first, first + MIN_SLOWDOWN_MS)) return undefined
  return `${fact}, up from ${Math.round(first)} ms, so its service may be at its capacity.`
}

function describeTie(other: Reading): string | undefined {
  if (isSource(other) || waitsForLaterSteps(other) || loadOf(other) < SATURATED) return undefined
  return `${nameOf(other)} is at ${percent(loadOf(other))} of its capacity too.`
}

/** A large message keeps a step busy while its queue is empty. So an empty queue matters only if the step runs out of work. */
function describeSupply(at: Reading, readings: Readings): string | undefined {
  const idle = readings.filter(isSource).map(({ step }) => step.waiting + step.limited)
  if (isSource(at) || idle.length === 0 || Math.min(...idle) < STARVED || loadOf(at) >= NEVER_IDLE) return undefined
  return `Its queue has no message for it ${percent(Math.min(...idle))} of the time.`
}
