/**
 * Finds a pipeline's bottleneck from how its steps (sources, stages, handlers and limiting operators) spend their time.
 * `judgement.ts` calls it for each periodic performance report.
 *
 * A step's *load* is the share of its time in which it works or waits for a limit. The slowest step has a load near 1:
 * the steps before it are blocked by backpressure, and those after it wait for input. If no step has such a load,
 * messages arrive too slowly: the queue is empty or its limits withhold messages, or the steps wait for the store.
 */
import { describeName } from '../../contract/text/safe-text.ts'
import {
  type Finding,
  hasKeyBacklog,
  highest,
  isSource,
  loadOf,
  NOTABLE,
  nameOf,
  percent,
  type Reading,
  type Readings,
  readerOf,
  SATURATED,
  waitsForLaterSteps,
} from './readings.ts'

/** Two steps count as equally busy if their busy shares of the time (their loads) differ by no more than this. */
const AS_BUSY = 0.02
/**
 * A step counts as the bottleneck if it is busy or waiting for the store for at least this share of the time, even if
 * its queue is sometimes empty.
 */
const NEARLY_SATURATED = 0.8
/** A queue is assumed to have a backlog if its source gets no message for less than this share of the time. */
const STARVED = 0.1
/** A step whose concurrency slots wait for at least this share of the time has spare capacity. */
const IDLE = 0.1

/** Returns the bottleneck. `busyShare` is the utilisation of the event loop. */
export function findBottleneck(readings: Readings, busyShare: number): Finding {
  if (busyShare >= SATURATED) return busyProcess(busyShare)
  const sources = readings.filter(isSource)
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
  // A queue whose own limit, such as `rate`, is always active delivers its messages in bursts. A burst has to wait even
  // at a generous `rateLimit`, so limiting operators are not blamed in that case. One key's pause after a `RetryAfter`
  // looks like such a queue limit, but causes no bursts.
  const isCooling = readings.some(({ isCoolingDown }) => isCoolingDown)
  const hasBursts = allSources(
    ({ step, limits }) => step.limited >= SATURATED && !(isCooling && limits.includes('perKey')),
  )
  const suspects = others.filter(({ step }) => !(hasBursts && step.kind === 'limit'))
  const pacing = findPacing(suspects, readings, isStarved)
  if (pacing) return pacing
  if (isStarved) return findKeyBacklog(readings) ?? starved(sources, readings)
  const claiming = highest(sources, ({ step }) => step.working)
  return claiming && claiming.step.working >= 0.5 ? slowStore(claiming, claiming.step.working) : UNEXPLAINED
}

/**
 * Finds the busiest step that has no spare capacity. Of two equally busy steps it picks the one further downstream,
 * because a faster upstream step is also busy all the time while it fills a `prefetch` buffer.
 */
function findSaturated(readings: Readings): Reading | undefined {
  const saturated = readings.filter((reading) => loadOf(reading) >= SATURATED)
  const busiest = highest(saturated, (reading) => (waitsForLaterSteps(reading) ? 0 : loadOf(reading)))
  if (!busiest) return undefined
  const later = saturated.slice(saturated.indexOf(busiest))
  return later.findLast(({ step, fill }) => step.working * fill >= loadOf(busiest) - AS_BUSY) ?? busiest
}

/**
 * Used when no step is busy all the time. Looks for a step that still limits the throughput, because it spends the rest
 * of its time waiting for the store or for a neighbouring step.
 */
function findPacing(suspects: Readings, readings: Readings, isStarved: boolean): Finding | undefined {
  const sources = readings.filter(isSource)
  const storeShareOf = (reading: Reading): number => reading.settling + claimShareOf(reading, sources, readings)
  const slowest = highest(suspects, (reading) => loadOf(reading) + storeShareOf(reading))
  if (!slowest) return undefined
  const storeShare = storeShareOf(slowest)
  if (loadOf(slowest) + storeShare < (isStarved ? NEARLY_SATURATED : 0.5)) return undefined
  if (loadOf(slowest) < storeShare) return { ...slowStore(slowest, storeShare), change: 'prefetch' }
  const finding = slowStep(slowest)
  if (isStarved || finding.kind === 'limit' || slowest.step.working >= NEARLY_SATURATED) return finding
  return { ...finding, storeShare, ...remedyForTurns(slowest, readings) }
}

/** The share of its time in which a step waits for the store to answer the claim requests of its source. */
function claimShareOf(reading: Reading, sources: Readings, readings: Readings): number {
  const own = sources.filter((source) => readerOf(source, readings) === reading)
  return Math.min(reading.step.waiting - reading.settling, Math.max(0, ...own.map(({ step }) => step.working)))
}

function slowStep(at: Reading): Finding {
  const { step } = at
  const name = nameOf(at)
  if (step.kind === 'limit') {
    const sentence = `${name} holds messages back ${percent(step.limited)} of the time.`
    return { kind: 'limit', at, sentence, change: changeOfLimit(at) }
  }
  if (step.lanes === 0)
    return {
      kind: 'limit',
      at,
      sentence: `${name} is paused.`,
      change: 'resume',
      remedy: 'Raise its concurrency above 0.',
    }
  if (step.limited >= NOTABLE) {
    const cause = at.isCoolingDown ? 'out a cooldown' : at.outage ? 'out an outage or a limit' : 'for a rateLimit'
    return { kind: 'limit', at, sentence: `${name} waits ${cause} ${percent(step.limited)} of the time.` }
  }
  if (at.adaptive?.isSaturated && at.crowded <= 0.5) return saturatedService(at, at.adaptive.limit)
  const sentence = `${name} is the slowest step: its lanes work ${percent(step.working)} of the time.`
  return { kind: 'step', at, sentence, change: at.crowded > 0.5 ? 'look-ahead' : 'more-lanes' }
}

function saturatedService(at: Reading, limit: number): Finding {
  return {
    kind: 'limit',
    at,
    sentence: `The service of ${nameOf(at)} is saturated at a concurrency of about ${limit}.`,
    remedy:
      'More lanes (concurrency slots) or workers will not help. Give that service more capacity, or make its calls ' +
      'cheaper.',
  }
}

function changeOfLimit({ limits }: Reading): Finding['change'] {
  return limits.length === 1 ? LIMITS.get(limits[0] as string)?.change : undefined
}

/**
 * Suggests a prefetch if a stage and the next step alternate, each waiting for the other. A prefetch puts a buffer
 * between them.
 */
function remedyForTurns(slowest: Reading, readings: Readings): Partial<Finding> | undefined {
  for (const stage of readings.filter(({ step }) => step.kind === 'stage' && step.working >= NOTABLE)) {
    const next = readerOf(stage, readings)
    if (!next || (stage !== slowest && next !== slowest)) continue
    if (Math.min(stage.step.heldUp - stage.ordering, next.step.waiting - next.settling) < IDLE) continue
    const remedy = `${nameOf(stage)} and ${nameOf(next)} take turns, and each waits for the other. Give ${nameOf(next)} a prefetch, or a larger one.`
    return { change: 'prefetch', targets: [next], remedy }
  }
  return undefined
}

/**
 * Finds a message key that has used up its share of a step's concurrency slots. That can happen if one large message is
 * split into many parts (such as rows), while the queue is empty and other workers are idle.
 */
function findKeyBacklog(readings: Readings): Finding | undefined {
  const at = readings.findLast((reading) => hasKeyBacklog(reading, readings))
  const [first] = at?.waitingKeys ?? []
  if (!at || !first) return undefined
  const sentence = `The key ${describeName(first.key)} has used up its share of the lanes of ${nameOf(at)}.`
  return { kind: 'step', at, sentence, change: 'more-lanes' }
}

function slowOrder(at: Reading): Finding {
  const sentence =
    `${nameOf(at)} keeps its results in order, so finished results wait for a slower call ${percent(at.ordering)} ` +
    'of the time.'
  return { kind: 'step', at, sentence, change: 'more-lanes' }
}

function slowStore(at: Reading, share: number): Finding {
  const sentence = `${nameOf(at)} waits for the round trip to the store ${percent(share)} of the time.`
  return { kind: 'round-trip', at, sentence }
}

function starved(sources: Readings, readings: Readings): Finding {
  const at = highest(sources, ({ step }) => step.limited - step.waiting) as Reading
  const { limited, waiting } = at.step
  if (limited > waiting) {
    const limits = new Set(at.limits)
    const isCooling = readings.some(({ isCoolingDown }) => isCoolingDown)
    if (isCooling && !limits.has('pause')) limits.add('retryAfter')
    if (!isCooling && at.limits.join() === 'retryAfter' && readings.some(({ outage }) => outage))
      return {
        kind: 'no-messages',
        at,
        sentence: `The queue ${nameOf(at)} has only messages of failing or paused keys ${percent(limited)} of the time.`,
      }
    // The store's response to a claim does not distinguish a pause after a `RetryAfter` from a key that a user has
    // paused.
    if (!isCooling && limits.has('retryAfter')) limits.add('keyPause')
    const causes = [...limits].map((limit) => LIMITS.get(limit)?.words ?? limit).join(' or ')
    const sentence = `The queue ${nameOf(at)} holds its messages back ${percent(limited)} of the time, because of ${causes}.`
    return { kind: 'limit', at, sentence, change: changeOfLimit(at) }
  }
  const sentence = `The queue ${nameOf(at)} is empty ${percent(waiting)} of the time.`
  return { kind: 'no-messages', at, sentence, remedy: 'The pipeline keeps up, so change nothing.' }
}

function busyProcess(share: number): Finding {
  return {
    kind: 'process',
    sentence: `The event loop of this process is busy ${percent(share)} of the time.`,
    change: 'more-processes',
  }
}

const LIMITS = new Map<string, { readonly change?: Finding['change']; readonly words?: string }>([
  ['pause', { change: 'resume', words: 'a pause' }],
  ['retryAfter', { words: 'a cooldown' }],
  ['keyPause', { words: 'a paused key' }],
  ['rate', { change: 'higher-limit', words: 'its rate' }],
  ['maxClaimed', { change: 'higher-limit' }],
  ['perKey', { change: 'higher-limit', words: 'perKey.concurrency' }],
  ['rateLimit', { change: 'higher-limit' }],
  ['bulkhead', { change: 'higher-limit' }],
  ['oneAtATime', { change: 'finer-keys' }],
  ['circuitBreaker', { change: 'fix-failures' }],
])

const STOPPED: Finding = {
  kind: 'no-messages',
  sentence: 'The sources have stopped.',
  remedy: 'The last messages are still being processed, so change nothing.',
}

const UNEXPLAINED: Finding = {
  kind: 'step',
  sentence:
    'No step is at its capacity. The steps wait for each other, for batches to fill, or for other code, such as a loop or an RxJS operator.',
}
