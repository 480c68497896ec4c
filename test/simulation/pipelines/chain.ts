/**
 * A chain is a pipeline without branches or faults: a full queue, some stages, and a handler. So its lanes, its times and the limits
 * of its store say how fast it can be. This file computes that limit, and knows nothing of the engine.
 */
import { type Handler, handlersIn } from '../../workload/pipelines/pipeline.js'
import type { PipelineScenario } from './scenario.js'

export type Chain = Omit<PipelineScenario, 'messages'>

/** A step with lanes. */
interface Station {
  /** The mean time of a call. */
  readonly ms: number
  /** How many messages its lanes work on at once. Behind a split, a lane has only a share of a message. */
  readonly width: number
}

const NO_LIMIT = Number.POSITIVE_INFINITY

/** The most messages in a millisecond. */
export function limitOf(chain: Chain): number {
  const { rate } = chain.settings ?? {}
  return Math.min(
    ...stationsOf(chain).map(({ ms, width }) => width / ms),
    rate ? rate.limit / rate.perMs : NO_LIMIT,
    maxClaimsOf(chain) / transitMsOf(chain),
  )
}

/** The least time for which a message is claimed. A step with fewer lanes than parts needs several rounds for it. */
export function transitMsOf(chain: Chain): number {
  const stations = stationsOf(chain)
  const moreRoundsMs = Math.max(...stations.map(({ ms, width }) => ms * (Math.ceil(1 / width) - 1)))
  return stations.reduce((sum, { ms }) => sum + ms, moreRoundsMs)
}

/** Names the first reason why the lanes of a chain must stand idle at times. A `'plain'` chain has none. */
export function shapeOf(chain: Chain): string {
  const { pipeline, settings, latencyMs = 0 } = chain
  const stations = stationsOf(chain)
  const { batch, options, work } = handlersIn(pipeline.steps)[0] as Handler
  const hasStage = stations.length > 1
  const hasSplit = pipeline.steps.some(({ kind }) => kind === 'split')
  const limitsClaims = maxClaimsOf(chain) < NO_LIMIT
  const claimsAhead = options?.prefetch !== undefined && !limitsClaims && !settings?.rate
  const mindsRoundTrips = stations.some(({ ms }) => ms < 20 * 2 * latencyMs)

  if (!work.isSteady) return 'uneven times'
  if (limitsClaims && hasStage && (batch || hasSplit)) return 'few claims for batches or parts'
  if (mindsRoundTrips && !claimsAhead) return 'quick steps without prefetch'
  if (hasSplit && !claimsAhead) return 'a split without prefetch'
  if (settings?.rate && batch && !hasStage) return 'a rate right before a batch'
  return 'plain'
}

function stationsOf({ pipeline, settings }: Chain): Station[] {
  let parts = 1
  const first = pipeline.steps.find((step) => 'work' in step)
  return pipeline.steps.flatMap((step) => {
    if (!('work' in step)) return []
    const { ms = 0, isSteady } = step.work
    const batch = step.kind === 'handler' ? step.batch : undefined
    const rate = step === first ? settings?.rate : undefined
    // The members of a batch that filled while its lane was busy would start faster than the rate allows.
    const allowed = batch && rate ? rate.limit * (1 + Math.floor(batch.withinMs / rate.perMs)) : NO_LIMIT
    const lanes = step.kind === 'handler' ? step.lanes : (step.options?.concurrency ?? 1)
    const station = { ms: isSteady ? ms : ms / 2, width: (lanes * Math.min(batch?.size ?? 1, allowed)) / parts }
    if (step.kind === 'split') parts *= step.maxParts
    return [station]
  })
}

function maxClaimsOf({ settings, keys = 1 }: Chain): number {
  return Math.min(settings?.limits?.maxClaimed ?? NO_LIMIT, keys * (settings?.perKey?.concurrency ?? NO_LIMIT))
}
