/**
 * Decides from the readings of its steps what limits a pipeline.
 *
 * The *load* of a step is the share of its time that it needs for itself. The slowest step has a load near 1. The steps before it are
 * held up, and those after it wait. If no step has such a load, the messages come too slowly: the queue has none, or holds them back, or
 * the lanes wait for the store.
 */
import type { Bottleneck, StepReport } from '../../contract/report.js'
import { describeName } from '../../contract/safe-text.js'
import type { Reading } from './meter.js'

/** With this load, a step cannot go much faster. */
const SATURATED = 0.9
/** Two loads that differ by no more than this count as equal. */
const AS_BUSY = 0.02
/** With this share for itself and for the store, a step sets the pace although its queue is empty now and then. */
const NEARLY_SATURATED = 0.8
/** A share of the time that a remedy should not ignore. */
const NOTABLE = 0.2
/** A source that finds nothing for less than this share of the time has a backlog. */
const STARVED = 0.1
/** Lanes that wait for this share of the time could do more. */
const IDLE = 0.1

/** `busyShare` is that of the event loop. */
export function findBottleneck(readings: readonly Reading[], busyShare: number): Bottleneck {
  if (busyShare >= SATURATED) return busyProcess(busyShare)
  const sources = readings.filter(({ step }) => step.kind === 'source')
  const allSources = (test: (source: Reading) => boolean): boolean => sources.length > 0 && sources.every(test)
  if (allSources(({ stopped }) => stopped >= NOTABLE)) return STOPPED
  const others = readings.filter(({ step }) => step.kind !== 'source')
  const busiest = findSaturated(others)
  if (busiest) return slowStep(busiest)
  const ordered = others.find(
    (reading) => reading.ordering >= NOTABLE && loadOf(reading) + reading.ordering >= NEARLY_SATURATED,
  )
  if (ordered) return slowOrder(ordered)
  const isStarved = allSources(({ step }) => step.waiting + step.limited >= STARVED)
  // A queue that always holds messages back gives them in bursts. A burst waits even for a limit that would allow more.
  const hasBursts = allSources(({ step }) => step.limited >= SATURATED)
  const suspects = others.filter(({ step }) => !(hasBursts && step.kind === 'limit'))
  const pacing = findPacing(suspects, sources, isStarved)
  if (pacing) return pacing
  if (isStarved) return starved(sources)
  const claiming = highest(sources, ({ step }) => step.working)?.step
  return claiming && claiming.working >= 0.5 ? slowStore(claiming, claiming.working) : SLOW_READER
}

/** A quicker step works all the time too while it fills a prefetch. So of two steps that are as busy, the later one is the slower. */
function findSaturated(readings: readonly Reading[]): Reading | undefined {
  const saturated = readings.filter((reading) => loadOf(reading) >= SATURATED)
  const busiest = highest(saturated, (reading) => (reading.meter.subject.waitsForLaterSteps ? 0 : loadOf(reading)))
  if (!busiest) return undefined
  const later = saturated.slice(saturated.indexOf(busiest))
  return later.findLast(({ step, fill }) => step.working * fill >= loadOf(busiest) - AS_BUSY) ?? busiest
}

/** No step is saturated. One may still set the pace, together with the store or with its neighbour. */
function findPacing(
  readings: readonly Reading[],
  sources: readonly Reading[],
  isStarved: boolean,
): Bottleneck | undefined {
  const storeShareOf = (reading: Reading): number => reading.settling + claimShareOf(reading, sources)
  const slowest = highest(readings, (reading) => loadOf(reading) + storeShareOf(reading))
  if (!slowest) return undefined
  const storeShare = storeShareOf(slowest)
  if (loadOf(slowest) + storeShare < (isStarved ? NEARLY_SATURATED : 0.5)) return undefined
  if (loadOf(slowest) < storeShare) return slowStore(slowest.step, storeShare)
  return slowStep(slowest, storeShare, isStarved ? undefined : remedyForTurns(slowest, readings))
}

function loadOf({ step, fill }: Reading): number {
  return step.working * fill + step.limited
}

/** The share of its time in which a step waits for the claims of its own source. */
function claimShareOf({ meter, step, settling }: Reading, sources: readonly Reading[]): number {
  const claiming = sources.filter((source) => source.meter.feeds === meter).map((source) => source.step.working)
  return Math.min(step.waiting - settling, Math.max(0, ...claiming))
}

function highest(readings: readonly Reading[], scoreOf: (reading: Reading) => number): Reading | undefined {
  return readings.toSorted((one, other) => scoreOf(other) - scoreOf(one))[0]
}

function slowStep({ step, meter }: Reading, storeShare = 0, remedy?: string): Bottleneck {
  const name = describeName(step.name)
  if (step.kind === 'limit') {
    const sentence = `${name} holds messages back ${percent(step.limited)} of the time.`
    return { kind: 'limit', step, sentence, remedy: meter.subject.remedy ?? '' }
  }
  if (step.lanes === 0)
    return { kind: 'limit', step, sentence: `${name} is paused.`, remedy: 'Raise its concurrency above 0.' }
  if (step.limited >= NOTABLE) {
    const sentence = `${name} waits for a rateLimit or after a RetryAfter ${percent(step.limited)} of the time.`
    return {
      kind: 'limit',
      step,
      sentence,
      remedy: 'More lanes will not help. Make fewer calls, in larger batches, or get a higher quota.',
    }
  }
  const sentence = `${name} is the slowest step: its lanes work ${percent(step.working)} of the time.`
  const prefetch =
    storeShare >= NOTABLE ? ` A prefetch would save the ${percent(storeShare)} that it waits for the store.` : ''
  return { kind: 'step', step, sentence, remedy: remedy ?? `Give it more lanes, or make its calls quicker.${prefetch}` }
}

/** A stage and the next step take turns if each of them waits for the other. A prefetch lets work wait between them instead. */
function remedyForTurns(slowest: Reading, readings: readonly Reading[]): string | undefined {
  const pairs = readings.flatMap((stage) =>
    readings.filter(({ meter }) => meter === stage.meter.feeds).map((next) => [stage, next] as const),
  )
  const pair = pairs.find(
    ([stage, next]) =>
      (stage === slowest || next === slowest) &&
      stage.step.working >= NOTABLE &&
      Math.min(stage.step.heldUp - stage.ordering, next.step.waiting - next.settling) >= IDLE,
  )
  if (!pair) return undefined
  const [first, second] = pair.map(({ step }) => describeName(step.name))
  return `${first} and ${second} take turns, and each waits for the other. Give ${second} a prefetch, or a larger one.`
}

function slowOrder({ step, ordering }: Reading): Bottleneck {
  const sentence = `${describeName(step.name)} keeps its results in order, so they wait for a slower call ${percent(ordering)} of the time.`
  return { kind: 'step', step, sentence, remedy: 'Give it more lanes. If you need no order, set ordered: false.' }
}

function slowStore(step: StepReport, share: number): Bottleneck {
  const sentence = `${describeName(step.name)} waits for the round trip to the store ${percent(share)} of the time.`
  const remedy =
    step.kind === 'source'
      ? 'Request more messages at once, with a prefetch or more lanes.'
      : 'Give it a prefetch, or a larger one.'
  return { kind: 'round-trip', step, sentence, remedy }
}

function starved(sources: readonly Reading[]): Bottleneck {
  const { step } = highest(sources, ({ step }) => step.limited - step.waiting) as Reading
  const name = describeName(step.name)
  if (step.limited > step.waiting) {
    const sentence = `The queue ${name} holds its messages back ${percent(step.limited)} of the time.`
    return {
      kind: 'limit',
      step,
      sentence,
      remedy: 'Look for a pause, a RetryAfter, a rate, maxClaimed or perKey. queue.explain(id) names the cause.',
    }
  }
  const sentence = `The queue ${name} is empty ${percent(step.waiting)} of the time.`
  return { kind: 'no-messages', step, sentence, remedy: 'The pipeline keeps up, so change nothing.' }
}

function busyProcess(share: number): Bottleneck {
  const sentence = `This process runs code ${percent(share)} of the time.`
  return {
    kind: 'process',
    sentence,
    remedy: 'More lanes will not help. Start more processes, or move work to threads.',
  }
}

const STOPPED: Bottleneck = {
  kind: 'no-messages',
  sentence: 'The sources have stopped.',
  remedy: 'The last messages are still at work, so change nothing.',
}

const SLOW_READER: Bottleneck = {
  kind: 'step',
  sentence: 'Code outside these steps holds the pipeline up, such as a loop or an operator of RxJS.',
  remedy: 'Do that work in a stage or a handler, with more lanes.',
}

export function percent(share: number): string {
  return `${Math.round(100 * share)} %`
}
