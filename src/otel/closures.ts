/**
 * Creates the OpenTelemetry span for one attempt of a workflow's `run.do` callback. The `openTelemetry()` middleware
 * calls it. Such an attempt is not a claimed message, so it is not counted in the message metrics.
 */
import { context, trace } from '@opentelemetry/api'
import type { Delivery } from '../contract/api/delivery.ts'
import { cooldownMsOf } from '../contract/errors/cooldown.ts'
import { HandlerTimeoutError } from '../contract/errors/errors.ts'
import { ATTEMPT, MESSAGE_ID, recordError } from './attributes.ts'
import { tracer } from './instruments.ts'
import { creationContextOf } from './processing.ts'

/**
 * Runs a `run.do` callback inside a `step` span. Its parent is the span that started the run, because a slow callback
 * can outlive the span of the workflow execution that called it.
 */
export async function traceClosure(
  step: string,
  deliveries: readonly Delivery<unknown>[],
  next: () => Promise<unknown>,
): Promise<unknown> {
  const delivery = deliveries[0] as Delivery<unknown>
  const { id, attempt, signal } = delivery
  const parent = creationContextOf(delivery)
  const attributes = { [MESSAGE_ID]: id, [ATTEMPT]: attempt, 'messaging.millrace.step': step }
  const span = tracer().startSpan(`step ${step.replace(/#\d+$/, '')}`, { attributes }, parent)
  try {
    return await context.with(trace.setSpan(parent, span), next)
  } catch (error) {
    if (signal.reason instanceof HandlerTimeoutError) recordError(span, {}, signal.reason)
    else if (!signal.aborted && cooldownMsOf(error) === undefined) recordError(span, {}, error)
    throw error
  } finally {
    span.end()
  }
}
