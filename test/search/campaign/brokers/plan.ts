/** The brokers of a campaign, and the pipeline and the queues that a seed draws for one. */
import { bytes, Queue } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { natsClusterRig } from '../../../support/broker/rigs/nats.ts'
import { rabbit4Rig } from '../../../support/broker/rigs/rabbit.ts'
import { motoRig } from '../../../support/broker/rigs/sqs.ts'
import type { Random } from '../../../support/random.ts'
import { CIRCUIT, drawPipeline } from '../../workload/pipelines/draw.ts'
import { allStepsOf, lanesOf, type Pipeline, type Step } from '../../workload/pipelines/pipeline.ts'

/** A rig chooses the kind of a queue by the first word of its name. */
export const BROKERS = {
  rabbitmq: { rig: rabbit4Rig, kinds: ['classic', 'quorum'], keepsOrder: true },
  nats: { rig: natsClusterRig, kinds: ['stream'], keepsOrder: false },
  sqs: { rig: motoRig, kinds: ['fifo', 'standard'], keepsOrder: false },
}

export type BrokerName = keyof typeof BROKERS

/** Long enough that a busy machine ends no lease. */
export const LEASE_MS = 4_000
export const MAX_DELIVERIES = 8

export interface Plan {
  readonly broker: BrokerName
  readonly pipeline: Pipeline
  /** The name of each input of the pipeline at the broker. */
  readonly queues: Readonly<Record<string, string>>
  /** The file of the place that the user has named for dead letters. */
  readonly refusedPath: string
}

const POLICIES: Step[] = [
  { kind: 'policy', code: 'retryLater({ baseMs: 50, maxMs: 500 })' },
  { kind: 'policy', code: 'deadLetter({ to: app.refused, all: true })' },
]

export function drawPlan(broker: BrokerName, seed: number, random: Random, refusedPath: string): Plan {
  const { inputs, ...rest } = drawFitPipeline(random, seed % 4 !== 0)
  const { kinds } = BROKERS[broker]
  return {
    broker,
    pipeline: { ...rest, inputs: inputs.map((input) => ({ ...input, steps: [...POLICIES, ...input.steps] })) },
    queues: Object.fromEntries(
      inputs.map(({ queue }, index) => [queue, `${kinds[(seed + index) % kinds.length]}-${queue}`]),
    ),
    refusedPath,
  }
}

/**
 * A campaign has few rounds, so each pipeline has several steps. Behind slow calls, messages wait for their lanes for seconds. With
 * parts as well, a round would take too long.
 */
function drawFitPipeline(random: Random, mustInterrupt: boolean): Pipeline {
  for (;;) {
    const maxMs = random.pick([30, 300, 3_000])
    const failures = { fails: random.chance(0.6), poison: random.chance(0.6), hangs: false }
    const pipeline = drawPipeline(random, { maxMs, ...failures, pauses: true, prefetches: true, maxWindowMs: 100 })
    const steps = allStepsOf(pipeline)
    const isTooSlow = maxMs > 1_000 && steps.some(({ kind }) => kind === 'split')
    if (!isTooSlow && steps.length >= 3 && (!mustInterrupt || interruptsStage(steps))) return pipeline
  }
}

/** Whether pauses and an open circuit both meet the messages of a stage. */
function interruptsStage(steps: readonly Step[]): boolean {
  return (
    steps.some((step) => step.kind !== 'handler' && lanesOf(step)) &&
    steps.some((step) => step.kind === 'handler' && step.canPause && step.work.fails) &&
    steps.some((step) => step.kind === 'policy' && step.code === CIRCUIT)
  )
}

export function openRefused({ refusedPath }: Plan): Queue<Uint8Array> {
  return new Queue('refused', { backend: sqliteBackend(refusedPath), codec: bytes() })
}
