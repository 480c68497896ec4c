/**
 * Records the span and the duration of one call of a *stage* (an operator such as `mapPayload`, which transforms a
 * message without acking it), for the `openTelemetry()` middleware. The message continues downstream afterwards, so the
 * call is not counted in the per-message metrics.
 */
import { type Attributes, context, trace } from '@opentelemetry/api'
import type { Delivery } from '../contract/api/delivery.ts'
import { attributesOf, labelsOf, recordError, STAGE } from './attributes.ts'
import { instruments, tracer } from './instruments.ts'
import { heldOf, isRelease, onStageEnded, relativesOf } from './processing.ts'

export async function traceStage(
  stage: string,
  deliveries: readonly Delivery<unknown>[],
  next: () => Promise<unknown>,
  isChild: boolean,
): Promise<unknown> {
  const { queue } = heldOf(deliveries[0] as Delivery<unknown>)
  const { parent, links } = relativesOf(deliveries, isChild)
  const attributes = { ...attributesOf(deliveries), [STAGE]: stage }
  const span = tracer().startSpan(`stage ${stage}`, { attributes, links }, parent)
  const startedAt = performance.now()
  let labels: Attributes = { ...labelsOf(queue), [STAGE]: stage }
  try {
    return await context.with(trace.setSpan(parent, span), next)
  } catch (error) {
    if (!isRelease(deliveries.map(heldOf), error)) labels = recordError(span, labels, error)
    throw error
  } finally {
    instruments().stageDuration.record((performance.now() - startedAt) / 1_000, labels)
    span.end()
    onStageEnded(deliveries)
  }
}
