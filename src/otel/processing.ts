/**
 * Records the `process` spans and the consumer metrics for the `openTelemetry()` middleware. Each handler call gets one
 * span.
 *
 * A message that no handler processes, as in a `for await` loop, gets a span that lasts from its delivery until it is
 * acked, failed or released. At the time of delivery, Millrace cannot know whether a handler will be called. So that
 * span is created later, with a backdated start time: when `contextOf` needs it, or else when the span would end.
 */

import {
  type Attributes,
  type Context,
  context,
  type Link,
  propagation,
  type Span,
  SpanKind,
  trace,
} from '@opentelemetry/api'
import type { Delivery } from '../contract/api/delivery.ts'
import { cooldownMsOf } from '../contract/errors/cooldown.ts'
import { InvalidOptionError, LeaseLostError } from '../contract/errors/errors.ts'
import { claimedAtOf } from '../contract/runtime/clock.ts'
import type { HeldClaim } from '../engine/claim/held-claim.ts'
import { failedPartOf } from '../engine/claim/place.ts'
import type { DeliveryHandle } from '../engine/delivery/delivery.ts'
import {
  attributesOf,
  describeSpan,
  labelsOf,
  MESSAGE_ID,
  OUTCOME,
  placeAttributesOf,
  recordError,
  STAGE,
} from './attributes.ts'
import { instruments, lanesOf, tracer } from './instruments.ts'

/**
 * The header in which the producer records a message's delay. A claim does not say when its message became ready, so
 * the consumer needs it to compute `millrace.wait.duration`.
 */
export const DELAY_HEADER = 'millrace-delay-ms'

type Deliveries = readonly Delivery<unknown>[]

/** The tracing state of one claim, from its delivery to its settlement. */
interface Attempt {
  /** When the message was delivered, as a `performance.now()` value. */
  readonly deliveredAt: number
  leftStageAt?: number
  readonly isChild: boolean
  /** The span of the claim's latest handler call, or of the delivery itself if it has no handler. */
  processing?: Processing
}

const attempts = new WeakMap<HeldClaim, Attempt>()

/**
 * Returns the OpenTelemetry context of the span that processes a delivery. Use it in a `for await` loop or after
 * `receive()`, so that your own spans become children of that span. In a handler, the context is already active.
 *
 * If the queue has no `openTelemetry()` middleware, it returns the context in which the message was sent.
 *
 * @example
 * ```ts
 * for await (const delivery of orders.source()) {
 *   try {
 *     await context.with(contextOf(delivery), () => ship(delivery.payload))
 *     await delivery.ack()
 *   } catch (error) {
 *     await delivery.fail(error)
 *   }
 * }
 * ```
 */
export function contextOf(delivery: Delivery<unknown>): Context {
  if (typeof delivery?.headers !== 'object') throw new InvalidOptionError('contextOf.delivery', delivery, 'a delivery')
  const attempt = attemptOf(delivery)
  return attempt ? processingOf(delivery, attempt).context : creationContextOf(delivery)
}

export function onDelivered(delivery: Delivery<unknown>, isChild: boolean): Attempt {
  const held = heldOf(delivery)
  const attempt: Attempt = { deliveredAt: performance.now(), isChild }
  attempts.set(held, attempt)
  const { consumed, waitDuration } = instruments()
  consumed.add(1, labelsOf(held.queue, 'process'))
  const { deliveryCount, enqueuedAt } = held.claim
  if (deliveryCount === 1 && !Number.isNaN(enqueuedAt)) {
    // Both timestamps come from the store's clock, so clock skew between processes does not affect the result.
    const waitMs = claimedAtOf(held.claim) - enqueuedAt - (Number(delivery.headers[DELAY_HEADER]) || 0)
    waitDuration.record(Math.max(0, waitMs) / 1_000, labelsOf(held.queue))
  }
  const stored = (delivery as DeliveryHandle<unknown>).withStoredPayload()
  void held.whenOver().then(() => onSettled(stored, attempt))
  return attempt
}

/**
 * Records a failure on the delivery's span. It covers failures that `traceWork` cannot catch: a handler that calls
 * `fail()` without throwing, and a failure in an operator before the handler.
 */
export function onFailed(delivery: Delivery<unknown>, error: unknown, isChild: boolean): void {
  processingOf(delivery, attemptOf(delivery) ?? onDelivered(delivery, isChild)).fail(error)
}

/**
 * Records when messages leave an operator such as `mapPayload` (a *stage*). If a `for await` loop follows, its
 * processing time is measured from then, so that it excludes the operator's time.
 */
export function onStageEnded(deliveries: Deliveries): void {
  for (const delivery of deliveries) {
    const attempt = attemptOf(delivery)
    if (attempt) attempt.leftStageAt = performance.now()
  }
}

export async function traceWork(deliveries: Deliveries, next: () => Promise<unknown>, isChild: boolean) {
  const processing = new Processing(deliveries, isChild)
  for (const held of processing.claims) {
    // A workflow replay has no entry yet, because `onDelivered` is not called for it.
    const attempt = attempts.get(held) ?? { deliveredAt: processing.startedAt, isChild }
    attempt.processing?.end()
    attempt.processing = processing
    attempts.set(held, attempt)
  }
  try {
    return await context.with(processing.context, next)
  } catch (error) {
    if (!isRelease(processing.claims, error)) processing.fail(error)
    throw error
  } finally {
    processing.end()
  }
}

function onSettled(delivery: Delivery<unknown>, attempt: Attempt): void {
  const { queue, endedAs = 'lost', abortReason } = heldOf(delivery)
  instruments().attempts.add(1, labelsOf(queue, endedAs))
  const processing = processingOf(delivery, attempt)
  // Leave a handler's span open, because the handler may continue after its own ack. End it here only if all its claims
  // were aborted and are over, because such a handler may never return.
  if (processing.isHandler && !processing.claims.every((held) => held.isOver && held.abortReason)) return
  if (abortReason instanceof LeaseLostError) processing.fail(abortReason)
  processing.end(endedAs)
}

/**
 * Returns the tracing state of a delivery. If an operator has split a message into rows (*parts*), a row on which no
 * handler has run uses the state of its whole message.
 */
function attemptOf(delivery: Delivery<unknown>): Attempt | undefined {
  return attempts.get(heldOf(delivery)) ?? attempts.get((delivery as DeliveryHandle<unknown>).root)
}

function processingOf(delivery: Delivery<unknown>, attempt: Attempt): Processing {
  attempt.processing ??= new Processing([delivery], attempt.isChild, attempt.deliveredAt)
  return attempt.processing
}

class Processing {
  readonly claims: readonly HeldClaim[]
  readonly context: Context
  readonly isHandler: boolean
  readonly startedAt: number
  readonly #span: Span
  /** The start time in epoch milliseconds. Set only for a backdated span. */
  readonly #startTime: number | undefined
  readonly #lanes: { busy: number } | undefined
  #labels: Attributes
  #state: 'running' | 'failed' | 'ended' = 'running'

  /**
   * Starts a `process` span. Pass `deliveredAt` for a delivery without a handler, whose span is backdated to that time.
   */
  constructor(deliveries: Deliveries, isChild: boolean, deliveredAt?: number) {
    this.claims = deliveries.map(heldOf)
    const { queue, step } = this.claims[0] as HeldClaim
    const now = performance.now()
    this.isHandler = deliveredAt === undefined
    this.startedAt = deliveredAt ?? now
    this.#startTime = this.isHandler ? undefined : Date.now() - (now - this.startedAt)
    const named = this.isHandler && step?.name !== undefined ? { [STAGE]: step.name } : undefined
    this.#labels = named ? { ...labelsOf(queue, 'process'), ...named } : labelsOf(queue, 'process')
    const { name, attributes } = describeSpan(queue, 'process', queue.backend.server)
    Object.assign(attributes, attributesOf(deliveries), named)
    const { parent, links } = relativesOf(deliveries, isChild)
    const start = this.#startTime === undefined ? {} : { startTime: this.#startTime }
    this.#span = tracer().startSpan(name, { kind: SpanKind.CONSUMER, attributes, links, ...start }, parent)
    this.context = trace.setSpan(parent, this.#span)
    this.#lanes = this.isHandler ? lanesOf(queue) : undefined
    if (this.#lanes) this.#lanes.busy += 1
  }

  fail(error: unknown): void {
    if (this.#state !== 'running') return
    this.#state = 'failed'
    if (!this.isHandler) this.#span.setAttributes(placeAttributesOf(this.claims[0] as HeldClaim))
    this.#labels = recordError(this.#span, this.#labels, error)
  }

  end(outcome?: string): void {
    if (this.#state === 'ended') return
    const hasFailed = this.#state === 'failed'
    this.#state = 'ended'
    if (this.#lanes) this.#lanes.busy -= 1
    const durationMs = performance.now() - this.startedAt
    const held = this.claims[0] as HeldClaim
    let ownMs = this.isHandler ? durationMs : timeWithoutStages(held, durationMs)
    // If a message failed before it reached the handler, still record it in the duration metric, with a duration of 0.
    // Alerts count errors with this metric, and would otherwise miss the failure.
    if (hasFailed && !hasReachedHandler(failedPartOf(held))) ownMs ??= 0
    if (ownMs !== undefined) instruments().processDuration.record(ownMs / 1_000, this.#labels)
    if (outcome) this.#span.setAttribute(OUTCOME, outcome)
    this.#span.end(this.#startTime && this.#startTime + durationMs)
  }
}

function hasReachedHandler({ step }: HeldClaim): boolean {
  return step !== undefined && step.stage === undefined
}

/**
 * Returns how long a `for await` loop or a subscriber has worked on a message, excluding upstream operators such as
 * `mapPayload`. Returns `undefined` if the message ended in such an operator, or if a handler has recorded its own
 * duration.
 */
function timeWithoutStages(held: HeldClaim, durationMs: number): number | undefined {
  if (held.isSplit || held.step?.stage !== undefined) return undefined
  if (held.stagesPassed === 0) return durationMs
  const leftStageAt = held.wasHandled && !held.step ? attempts.get(held)?.leftStageAt : undefined
  return leftStageAt && performance.now() - leftStageAt
}

/**
 * Returns the parent context and the links for a consumer span. The active span is never the parent, because it may be
 * the span of the program's startup. As the semantic conventions require, the span links to the active span, and to
 * each message's creation context, even if that is also the parent.
 */
export function relativesOf(deliveries: Deliveries, isChild: boolean): { parent: Context; links: Link[] } {
  const ambient = trace.getSpanContext(context.active())
  const links: Link[] = ambient ? [{ context: ambient }] : []
  const contexts = deliveries.map(creationContextOf)
  const [only] = contexts.length === 1 ? contexts : []
  for (const [index, each] of contexts.entries()) {
    const sent = trace.getSpanContext(each)
    if (sent) links.push({ context: sent, attributes: { [MESSAGE_ID]: deliveries[index]?.id } })
  }
  if (only && isChild) return { parent: only, links }
  return { parent: only ? trace.deleteSpan(only) : contextWithoutTrace(), links }
}

export function creationContextOf({ headers }: Delivery<unknown>): Context {
  return propagation.extract(contextWithoutTrace(), headers)
}

/**
 * Returns the active context without its span and baggage. Its other values, such as the scopes of an error tracker,
 * are kept.
 */
function contextWithoutTrace(): Context {
  const active = context.active()
  const hasTrace = trace.getSpan(active) ?? propagation.getBaggage(active)
  return hasTrace ? propagation.deleteBaggage(trace.deleteSpan(active)) : active
}

/**
 * Returns whether an error only releases the messages, as after a shutdown, a cancel or a `RetryAfter`. No attempt has
 * failed then, so the span records no error.
 */
export function isRelease(claims: readonly HeldClaim[], error: unknown): boolean {
  const isCancelled = ({ abortReason }: HeldClaim) => abortReason && !(abortReason instanceof LeaseLostError)
  return cooldownMsOf(error) !== undefined || claims.every(isCancelled)
}

export function heldOf(delivery: Delivery<unknown>): HeldClaim {
  return (delivery as DeliveryHandle<unknown>).held
}
