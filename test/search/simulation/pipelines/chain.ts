/**
 * A chain is a pipeline without branches or faults: a full queue, some stages, and a handler. So its lanes, its times and the limits
 * of its store say how fast it can be. This file computes that limit, and knows nothing of the engine.
 */
import { batchOf, type Handler, handlersIn, lanesOf, type Steps, stepsIn } from '../../workload/pipelines/pipeline.ts'
import type { PipelineScenario } from './scenario.ts'

export type Chain = Omit<PipelineScenario, 'messages'>

/** A step with lanes. */
interface Station {
  readonly name: string
  /** The mean time of a call. */
  readonly ms: number
  /** How many messages its lanes work on at once. Behind a split, a lane has only a share of a message. */
  readonly width: number
}

/** One cause that limits a chain, as a report would name it. */
interface Bound {
  /** A `rateLimit` may also show in the step whose calls wait for it. */
  readonly names: readonly string[]
  readonly kind: 'step' | 'limit'
  /** The most messages in a millisecond. */
  readonly rate: number
}

const NO_LIMIT = Number.POSITIVE_INFINITY
/** A bottleneck is clear if each other bound allows so many times its rate. */
const CLEAR = 1.5

/** The most messages in a millisecond. */
export function limitOf(chain: Chain): number {
  return Math.min(...boundsOf(chain).map(({ rate }) => rate))
}

/** `undefined` unless the bottleneck is clear. */
export function bottleneckOf(chain: Chain): Bound | undefined {
  const [lowest, next] = boundsOf(chain).sort((one, other) => one.rate - other.rate) as [Bound, Bound]
  return next.rate >= CLEAR * lowest.rate ? lowest : undefined
}

/** The least time for which a message is claimed. */
export function transitMsOf({ pipeline }: Chain): number {
  return msThrough(stationsOf(pipeline.steps))
}

/** Names the first reason why the lanes of a chain must stand idle at times. A `'plain'` chain has none. */
export function shapeOf(chain: Chain): string {
  const { pipeline, settings, latencyMs = 0 } = chain
  const steps = stepsIn(pipeline.steps)
  const stations = stationsOf(pipeline.steps)
  const { options, work } = handlersIn(pipeline.steps)[0] as Handler
  const hasStage = stations.length > 1
  const hasBatch = steps.some(batchOf)
  const hasSplit = steps.some(({ kind }) => kind === 'split')
  const limitsClaims = maxClaimsOf(chain) < NO_LIMIT
  const hasKeys = steps.some(({ kind }) => kind === 'keyed')
  const claimsAhead = options?.prefetch !== undefined && !limitsClaims && !settings?.rate
  const splitsClaims = hasStage || options?.prefetch !== undefined || steps.some(({ kind }) => kind === 'rate')
  const mindsRoundTrips = stations.some(({ ms }) => ms < 20 * 2 * latencyMs)

  if (!work.isSteady) return 'uneven times'
  if ((limitsClaims || hasKeys) && splitsClaims && (hasBatch || hasSplit)) return 'few claims for batches or parts'
  if (mindsRoundTrips && (!claimsAhead || hasKeys)) return 'quick steps without prefetch'
  if (hasSplit && !claimsAhead) return 'a split without prefetch'
  if (ratedBatchOf(chain)) return 'a rate right before a batch'
  if (ratesOf(chain).some(({ countsMembers }) => countsMembers)) return 'a rateLimit on the members of batches'
  return 'plain'
}

function boundsOf(chain: Chain): Bound[] {
  const { pipeline, settings } = chain
  const { rate } = settings ?? {}
  const ofQueue = [
    rate ? rate.limit / rate.perMs : NO_LIMIT,
    maxClaimsOf(chain) / transitMsOf(chain),
    ratedBatchOf(chain) ?? NO_LIMIT,
  ]
  return [
    { names: ['a'], kind: 'limit', rate: Math.min(...ofQueue) },
    ...stationsOf(pipeline.steps).map(
      ({ name, ms, width }): Bound => ({ names: [name], kind: 'step', rate: width / ms }),
    ),
    ...operatorBoundsOf(chain),
  ]
}

/** The bounds that `rateLimit` and `oneAtATime` set. */
function operatorBoundsOf(chain: Chain): Bound[] {
  const { steps } = chain.pipeline
  const ofRates = ratesOf(chain).map(({ rate, caller, parts, costOfPart }): Bound => {
    return { names: [rate.name, caller.name], kind: 'limit', rate: rate.limit / rate.perMs / costOfPart / parts }
  })
  const ofKeys = steps.flatMap((step, index): Bound[] => {
    if (step.kind !== 'keyed') return []
    return [{ names: ['oneAtATime'], kind: 'limit', rate: step.keyCount / msThrough(stationsOf(steps.slice(index))) }]
  })
  return [...ofRates, ...ofKeys]
}

/** Each `rateLimit`, with the step whose calls it paces. */
function ratesOf(chain: Chain) {
  return withParts(chain.pipeline.steps).flatMap(([caller, parts], index, all) => {
    if (!('work' in caller)) return []
    const [before, batch] = [all[index - 1]?.[0], batchOf(caller)]
    return [before, batch?.rate].flatMap((rate) => {
      if (rate?.kind !== 'rate') return []
      const size = batch?.size ?? 1
      // A batch has no more members than may be claimed, and one for each key of a `oneAtATime` before it.
      const keys = all
        .slice(0, index)
        .map(([step, ofKeyed]) => (step.kind === 'keyed' ? step.keyCount / ofKeyed : NO_LIMIT))
      const members = Math.min(size, parts * Math.min(maxClaimsOf(chain), ...keys))
      const costOfPart = rate.cost?.max ?? (rate === before ? 1 : 1 / members)
      return { rate, caller, parts, costOfPart, countsMembers: size > 1 && costOfPart >= 1 }
    })
  })
}

/**
 * The bound for a batch that is the first step behind a queue with a `rate`. It gets only the messages that the rate allows in its
 * `withinMs`. If it filled while its lane is busy, its members would start faster than the rate allows.
 */
function ratedBatchOf({ pipeline, settings }: Chain): number | undefined {
  const first = pipeline.steps.find((step) => step.kind === 'rate' || lanesOf(step))
  const [batch, rate] = [first && batchOf(first), settings?.rate]
  if (!batch || !rate) return undefined
  const [{ ms, width }] = stationsOf(pipeline.steps) as [Station]
  const allowed = rate.limit * (1 + Math.floor(batch.withinMs / rate.perMs))
  return allowed < batch.size ? (width / ms) * (allowed / batch.size) : NO_LIMIT
}

/** A step with fewer lanes than parts needs several rounds for a message. */
function msThrough(stations: readonly Station[]): number {
  const moreRoundsMs = Math.max(...stations.map(({ ms, width }) => ms * (Math.ceil(1 / width) - 1)))
  return stations.reduce((sum, { ms }) => sum + ms, moreRoundsMs)
}

function stationsOf(steps: Steps): Station[] {
  return withParts(steps).flatMap(([step, parts]) => {
    if (!('work' in step)) return []
    const { ms = 0, isSteady } = step.work
    const places = (lanesOf(step) ?? 1) * (batchOf(step)?.size ?? 1)
    return { name: step.name, ms: isSteady ? ms : ms / 2, width: places / parts }
  })
}

/** Each step, and how many deliveries it gets for one message. */
export function withParts(steps: Steps, parts = 1): [Steps[number], number][] {
  const [step, ...rest] = steps
  if (!step) return []
  if (step.kind !== 'split') return [[step, parts], ...withParts(rest, parts)]
  const [inside, behind] = step.through ? [step.through, rest] : [rest, []]
  return [[step, parts], ...withParts(inside, parts * step.maxParts), ...withParts(behind, parts)]
}

function maxClaimsOf({ settings, keys = 1 }: Chain): number {
  return Math.min(settings?.limits?.maxClaimed ?? NO_LIMIT, keys * (settings?.perKey?.concurrency ?? NO_LIMIT))
}
