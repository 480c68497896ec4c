/** Draws a chain, with enough messages to measure its rate. */

import type { Random } from '../../../support/random.ts'
import { CIRCUIT } from '../../workload/pipelines/draw.ts'
import {
  type Batch,
  batchOf,
  type Handler,
  type Rate,
  type Step,
  type Work,
} from '../../workload/pipelines/pipeline.ts'
import { type Chain, limitOf, transitMsOf, withParts } from './chain.ts'
import type { PipelineScenario } from './scenario.ts'
import { drawStore } from './store.ts'

/** The queue holds so many times the messages that move together. */
const ROUNDS = 12
const PREFETCH = 16
const MIN_MESSAGES = 60
/** A chain with more deliveries would make a search slow. */
const MAX_DELIVERIES = 1_500
/** A chain at its limit lasts for so many reports. */
const REPORTS = 4

export function drawChain(random: Random): PipelineScenario {
  const steps = new ChainDrawing(random).steps()
  const chain: Chain = {
    seed: random.below(2 ** 30),
    pipeline: { inputs: [{ queue: 'a', steps: [] }], merge: 'merge', steps, way: 'run', stop: 'sink signal', body: {} },
    source: { drainMs: random.pick([0, 5_000]), graceMs: 10_000 },
    ...drawStore(random),
    isOrdered: random.chance(0.6),
    latencyMs: random.pick([0, 0, 4]),
    incidents: [],
    isChain: true,
  }
  const together = Math.max(
    limitOf(chain) * transitMsOf(chain),
    ...withParts(steps).map(([step, parts]) =>
      step.kind === 'keyed' ? step.lookAhead : (batchOf(step)?.size ?? 1) / parts,
    ),
    chain.settings?.rate?.limit ?? 0,
  )
  const messages = Math.max(MIN_MESSAGES, Math.ceil(ROUNDS * together))
  if (messages * withParts(steps).reduce((sum, [, parts]) => sum + parts, 0) > MAX_DELIVERIES) return drawChain(random)
  const reportEveryMs = Math.ceil(messages / limitOf(chain) / REPORTS)
  return { ...chain, messages, pipeline: { ...chain.pipeline, reportEveryMs } }
}

class ChainDrawing {
  readonly random: Random
  readonly #isSteady: true | undefined
  readonly #prefetches: boolean
  #names = 0

  constructor(random: Random) {
    this.random = random
    this.#isSteady = random.chance(0.9) || undefined
    this.#prefetches = random.chance(0.6)
  }

  steps(): Step[] {
    const { random } = this
    const policies: Step[] = random.chance(0.2) ? [{ kind: 'policy', code: CIRCUIT }] : []
    const keyCount = 1 + random.span(12)
    const keyed: Step[] = random.chance(0.1) ? [{ kind: 'keyed', name: 'keyed', keyCount, lookAhead: keyCount }] : []
    const stages = Array.from({ length: random.pick([0, 1, 1, 2, 3]) }, () => this.#stage(true))
    return [...policies, ...keyed, ...[...stages, this.#handler()].flatMap((step) => this.#limited(step))]
  }

  #limited(step: Step): Step[] {
    return this.random.chance(0.08) ? [this.#rate(), step] : [step]
  }

  #stage(mayRejoin: boolean): Step {
    const { random } = this
    const kind = random.pick(['map', 'map', 'map', 'map', 'mapBatch', 'split', mayRejoin ? 'mapParts' : 'map'])
    const isBatched = kind === 'mapBatch'
    const ordered = (kind !== 'mapParts' && random.chance(0.2)) || undefined
    const options = { concurrency: this.#lanes(isBatched), ordered, prefetch: this.#prefetch(isBatched) }
    const stage = { name: `${kind}${++this.#names}`, work: this.#work(), options }
    if (kind === 'map' || isBatched) return { kind: 'map', ...stage, batch: isBatched ? this.#batch() : undefined }
    const parts = 1 + random.span(8)
    const through = kind === 'mapParts' ? this.#limited(this.#stage(false)) : undefined
    return { kind: 'split', ...stage, minParts: parts, maxParts: parts, through }
  }

  #handler(): Handler {
    const isBatched = this.random.chance(0.6)
    return {
      kind: 'handler',
      name: 'handler',
      operator: 'mergeMap',
      work: this.#work(),
      lanes: this.#lanes(isBatched),
      batch: isBatched ? this.#batch() : undefined,
      options: { prefetch: this.#prefetch(isBatched) },
    }
  }

  #batch(): Batch {
    const { random } = this
    const rate = random.chance(0.1) ? this.#rate() : undefined
    return { size: 2 + random.span(40), withinMs: random.pick([0, 5, 50, 5_000]), rate }
  }

  /** All deliveries cost the same, because the mean of a few drawn costs would blur the limit. */
  #rate(): Rate {
    const { random } = this
    const cost = random.chance(0.5) ? { min: 2, max: 2 } : undefined
    const [limit, perMs] = [(1 + random.span(40)) * (cost?.max ?? 1), random.pick([100, 1_000])]
    return { kind: 'rate', name: `rate${++this.#names}`, limit, perMs, cost }
  }

  #lanes(isBatched: boolean): number {
    return 1 + this.random.span(isBatched ? 3 : 15)
  }

  #prefetch(isBatched: boolean): number | undefined {
    return this.#prefetches ? (isBatched ? 2 : PREFETCH) : undefined
  }

  #work(): Work {
    return { ms: this.random.pick([10, 50, 50, 200, 1_000]) + this.random.below(10), isSteady: this.#isSteady }
  }
}
