/**
 * The spans and the metrics of consumers. Each run of a handler has a span.
 *
 * A delivery without a handler has one from its delivery to its settlement. No code knows in advance whether a handler follows.
 * So that span begins when `contextOf` needs it, or at the settlement, and is dated back.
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

/** A claim does not say when its message became ready. So the producer writes the delay into this header. */
export const DELAY_HEADER = 'millrace-delay-ms'

type Deliveries = readonly Delivery<unknown>[]

/** One claim, from its delivery on. */
interface Attempt {
  /** An instant of `performance.now()`. */
  readonly deliveredAt: number
  leftStageAt?: number
  readonly isChild: boolean
  /** The span of its last run, or its own. */
  processing?: Processing
}

const attempts = new WeakMap<HeldClaim, Attempt>()

/**
 * Returns the context of the span that processes a delivery. In a handler that context is active already. In a loop and after
 * `receive`, enter it yourself. If the queue has no `openTelemetry()`, returns the context in which the message was sent.
 *
 * @example
 * ```ts
 * for await (const delivery of orders.source()) {
 *   await context.with(contextOf(delivery), () => ship(delivery.payload))
 *   await delivery.ack()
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
    // Both instants are by the store's clock.
    const waitMs = claimedAtOf(held.claim) - enqueuedAt - (Number(delivery.headers[DELAY_HEADER]) || 0)
    waitDuration.record(Math.max(0, waitMs) / 1_000, labelsOf(held.queue))
  }
  const stored = (delivery as DeliveryHandle<unknown>).withStoredPayload()
  void held.whenOver().then(() => onSettled(stored, attempt))
  return attempt
}

/** A handler may fail its delivery without throwing. A delivery may also fail in an operator, before user code gets it. */
export function onFailed(delivery: Delivery<unknown>, error: unknown, isChild: boolean): void {
  processingOf(delivery, attemptOf(delivery) ?? onDelivered(delivery, isChild)).fail(error)
}

/** A loop may follow the stage, and its time begins now at the earliest. */
export function onStageEnded(deliveries: Deliveries): void {
  for (const delivery of deliveries) {
    const attempt = attemptOf(delivery)
    if (attempt) attempt.leftStageAt = performance.now()
  }
}

export async function traceWork(deliveries: Deliveries, next: () => Promise<unknown>, isChild: boolean) {
  const processing = new Processing(deliveries, isChild)
  for (const held of processing.claims) {
    // The replay of a workflow has had no `onDelivered`.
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
  // A handler may go on after its own ack. But one that has lost its messages may never end.
  if (processing.isHandler && !processing.claims.every((held) => held.isOver && held.abortReason)) return
  if (abortReason instanceof LeaseLostError) processing.fail(abortReason)
  processing.end(endedAs)
}

/** A part that no handler has run belongs to the span of its message. */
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
  /** Epoch milliseconds, for a span that is dated back. */
  readonly #startTime: number | undefined
  readonly #lanes: { busy: number } | undefined
  #labels: Attributes
  #state: 'running' | 'failed' | 'ended' = 'running'

  /** With `deliveredAt` it is the span of a delivery without a handler. */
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
    // Alerts count the errors of this metric. So a failure before the handler counts too, with no time.
    if (hasFailed && !hasReachedHandler(failedPartOf(held))) ownMs ??= 0
    if (ownMs !== undefined) instruments().processDuration.record(ownMs / 1_000, this.#labels)
    if (outcome) this.#span.setAttribute(OUTCOME, outcome)
    this.#span.end(this.#startTime && this.#startTime + durationMs)
  }
}

function hasReachedHandler({ step }: HeldClaim): boolean {
  return step !== undefined && step.stage === undefined
}

/** The time of a message in a loop or with a subscriber. `undefined` if it has ended in a stage, or a handler has its own time. */
function timeWithoutStages(held: HeldClaim, durationMs: number): number | undefined {
  if (held.isSplit || held.step?.stage !== undefined) return undefined
  if (held.stagesPassed === 0) return durationMs
  const leftStageAt = held.wasHandled && !held.step ? attempts.get(held)?.leftStageAt : undefined
  return leftStageAt && performance.now() - leftStageAt
}

/**
 * The active span is no parent, because it may be that of the program's start. The conventions ask for a link to it, and for one to
 * the creation context of each message, also if that is the parent.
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

/** Drops the span and the baggage of the active context. Keeps its other values, such as the scopes of an error tracker. */
function contextWithoutTrace(): Context {
  const active = context.active()
  const hasTrace = trace.getSpan(active) ?? propagation.getBaggage(active)
  return hasTrace ? propagation.deleteBaggage(trace.deleteSpan(active)) : active
}

/** After a cancel or a `RetryAfter` the messages go back, and no attempt has failed. */
export function isRelease(claims: readonly HeldClaim[], error: unknown): boolean {
  const isCancelled = ({ abortReason }: HeldClaim) => abortReason && !(abortReason instanceof LeaseLostError)
  return cooldownMsOf(error) !== undefined || claims.every(isCancelled)
}

export function heldOf(delivery: Delivery<unknown>): HeldClaim {
  return (delivery as DeliveryHandle<unknown>).held
}
