/** A pipeline, its messages, its workers, and all that happens to them. */
import type { SourceOptions } from 'millrace'
import { allStepsOf, batchOf, type Pipeline } from '../../workload/pipelines/pipeline.ts'
import type { Store } from './store.ts'

/** An incident counts beats, the instants at which a worker claims or a function begins or ends. It meets the worker of its beat. */
export interface Incident {
  readonly kind: 'stop' | 'pause' | 'queue pause' | 'outage' | 'kill' | 'freeze' | 'cut' | 'lag'
  /** The beats since the incident before, and then the time from the last beat. */
  readonly beats: number
  readonly delayMs?: number
  /** How long the worker is paused, frozen, cut off or gone, or how long the services have an outage. */
  readonly ms?: number
}

export interface PipelineScenario extends Store {
  readonly seed: number
  readonly pipeline: Pipeline
  readonly source: SourceOptions & { readonly drainMs: number; readonly graceMs: number }
  /** How many messages each queue gets. */
  readonly messages: number
  /** The longest time between two of them. Default: all are there at the start. */
  readonly gapMs?: number
  /** One more key has so many messages in the first queue at the start. The play does not wait for them. */
  readonly troubled?: { readonly messages: number; readonly isPaused?: true }
  /** Default 1. */
  readonly workers?: number
  readonly isOrdered: boolean
  readonly latencyMs?: number
  readonly incidents: readonly Incident[]
  /** The queues are full, so that the shares of their `merge` show. */
  readonly isBacklog?: true
  /** The queues have different priorities, and messages pile up in them. */
  readonly isRush?: true
  /** The pipeline has a known limit: see `chain.ts`. */
  readonly isChain?: true
}

/** A costly batch uses up many windows of its `rateLimit`, and nothing moves in the pause that follows. */
export function longestPauseMsOf(pipeline: Pipeline): number {
  const pauses = allStepsOf(pipeline).map((step) => {
    const { size = 0, rate } = batchOf(step) ?? {}
    return rate?.cost ? (size * rate.cost.max * rate.perMs) / rate.limit : 0
  })
  return Math.max(0, ...pauses)
}
