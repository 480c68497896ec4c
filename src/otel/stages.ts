/**
 * The span of one call of a stage. The message goes on after it, so the call counts in no metric.
 */
import { context, trace } from '@opentelemetry/api'
import type { Delivery } from '../contract/delivery.js'
import { ATTEMPT, MESSAGE_ID, recordError } from './attributes.js'
import { tracer } from './instruments.js'
import { heldOf, isRelease, relativesOf } from './processing.js'

export async function traceStage(
  stage: string,
  deliveries: readonly Delivery<unknown>[],
  next: () => Promise<unknown>,
  isChild: boolean,
): Promise<unknown> {
  const { id, attempt } = deliveries[0] as Delivery<unknown>
  const { parent, links } = relativesOf(deliveries, isChild)
  const attributes = { [MESSAGE_ID]: id, [ATTEMPT]: attempt }
  const span = tracer().startSpan(`stage ${stage}`, { attributes, links }, parent)
  try {
    return await context.with(trace.setSpan(parent, span), next)
  } catch (error) {
    if (!isRelease(deliveries.map(heldOf), error)) recordError(span, {}, error)
    throw error
  } finally {
    span.end()
  }
}
