/**
 * Defines `recordReports`, the public function that exports a pipeline's periodic reports (`onReport`) as OpenTelemetry
 * metrics. It uses counters rather than gauges, because a gauge would keep its last value after the pipeline has ended.
 */

import type { FlowReport, StepCounts } from '../contract/monitoring/report.ts'
import { name as nameRule } from '../contract/validation/check-options.ts'
import { OUTCOME, STAGE } from './attributes.ts'
import { instruments } from './instruments.ts'

const PIPELINE = 'messaging.millrace.pipeline'
const STATE = 'messaging.millrace.state'
const BOTTLENECK = 'messaging.millrace.bottleneck'
const STATES = { working: 'working', waiting: 'waiting', heldUp: 'held_up', limited: 'limited' } as const

/**
 * Returns a callback for the `onReport` option, which records each report of a pipeline as OpenTelemetry metrics. The
 * argument names the pipeline in those metrics. It works without the `openTelemetry()` middleware.
 *
 * - `millrace.step.time` sums the seconds of all concurrency slots of a step. Its label `messaging.millrace.state` is
 *   `working`, `waiting`, `held_up` or `limited`.
 * - `millrace.bottleneck.time` counts seconds by the `kind` of the bottleneck, in the label
 *   `messaging.millrace.bottleneck`.
 * - `millrace.step.outcomes` counts messages by the label `messaging.millrace.outcome`: `succeeded`, `failed` or
 *   `refused`. For a source, `succeeded` counts its acks.
 *
 * The labels `messaging.millrace.pipeline` and `messaging.millrace.stage` name the pipeline and the step.
 *
 * @example
 * ```ts
 * await runWorker(flow, { onReport: recordReports('ingest') })
 * ```
 */
export function recordReports(pipeline: string): (report: FlowReport) => void {
  nameRule(pipeline, 'recordReports.pipeline')
  return ({ ms, steps, details, bottleneck }) => {
    const { stepTime, stepFinished, bottleneckTime } = instruments()
    const seconds = ms / 1_000
    for (const [index, step] of steps.entries()) {
      const labels = { [PIPELINE]: pipeline, [STAGE]: step.name }
      stepFinished.add(Math.round(step.perSecond * seconds), labels)
      if (details.length === steps.length && step.kind !== 'limit') recordCounts(details[index] as StepCounts, labels)
      for (const [share, state] of Object.entries(STATES))
        stepTime.add(step[share as keyof typeof STATES] * step.lanes * seconds, { ...labels, [STATE]: state })
    }
    const stage = bottleneck.step && { [STAGE]: bottleneck.step.name }
    bottleneckTime.add(seconds, { [PIPELINE]: pipeline, [BOTTLENECK]: bottleneck.kind, ...stage })
  }
}

function recordCounts(
  { calls, repeated, succeeded, failed, refused }: StepCounts,
  labels: Record<string, string>,
): void {
  const { stepCalls, stepRepeated, stepOutcomes } = instruments()
  stepCalls.add(calls, labels)
  stepRepeated.add(repeated, labels)
  for (const [outcome, count] of Object.entries({ succeeded, failed, refused }))
    stepOutcomes.add(count, { ...labels, [OUTCOME]: outcome })
}
