/**
 * The span of a call that stores messages. Its context travels in their headers.
 */
import { type Context, context, propagation, ROOT_CONTEXT, SpanKind, trace } from '@opentelemetry/api'
import type { Enqueued, Entry } from '../contract/api/entry.ts'
import type { EnqueueCall } from '../contract/api/middleware.ts'
import { CEILINGS } from '../contract/settings/ceilings.ts'
import { readInstant } from '../contract/validation/instants.ts'
import { entryWith } from '../engine/store/enqueue-hooks.ts'
import { BATCH_SIZE, describeSpan, labelsOf, MESSAGE_ID, recordError } from './attributes.ts'
import { instruments, tracer } from './instruments.ts'
import { contextOf, DELAY_HEADER } from './processing.ts'

type Headers = Record<string, string>

export async function traceEnqueue(
  call: EnqueueCall,
  next: (entries: readonly Entry<unknown>[]) => Promise<Enqueued[]>,
): Promise<Enqueued[]> {
  const { entries, cause, ephemeral } = call
  const startedAt = performance.now()
  // A context that the caller has put into the headers stays. A message that moves on has only that of its last send.
  const own = entries.map(({ headers }) => (headers && !cause ? creationContextIn(headers) : undefined))
  const links = own.flatMap((each) => (each ? { context: each.spanContext } : []))
  const { name, attributes } = describeSpan({ name: call.queue, isEphemeral: ephemeral }, 'send', call.server)
  if (entries.length > 1) attributes[BATCH_SIZE] = entries.length
  const parent = parentOf(call, own.length === 1 ? own[0]?.context : undefined)
  const kind = links.length === entries.length ? SpanKind.CLIENT : SpanKind.PRODUCER
  const span = tracer().startSpan(name, { kind, attributes, links }, parent)
  const sending = trace.setSpan(parent, span)
  const carrier: Headers = {}
  propagation.inject(sending, carrier)
  const passed = entries.map((entry, index) => withHeaders(entry, own[index] ? {} : carrier))
  let failure: { readonly error: unknown } | undefined
  try {
    const enqueued = await context.with(sending, next, undefined, passed)
    if (enqueued.length === 1) span.setAttribute(MESSAGE_ID, (enqueued[0] as Enqueued).id)
    return enqueued
  } catch (error) {
    failure = { error }
    throw error
  } finally {
    // The first call of a queue object may have found that the queue is ephemeral.
    const queue = { name: call.queue, isEphemeral: call.ephemeral }
    if (queue.isEphemeral !== ephemeral) {
      const renamed = describeSpan(queue, 'send')
      span.updateName(renamed.name).setAttributes(renamed.attributes)
    }
    const labels = failure ? recordError(span, labelsOf(queue, 'send'), failure.error) : labelsOf(queue, 'send')
    const { sent, sendDuration } = instruments()
    sent.add(entries.length, labels)
    sendDuration.record((performance.now() - startedAt) / 1_000, labels)
    span.end()
  }
}

function creationContextIn(headers: Headers) {
  const found = propagation.extract(ROOT_CONTEXT, headers)
  const spanContext = trace.getSpanContext(found)
  return spanContext && { context: found, spanContext }
}

/** A loop and a failure policy settle outside of the delivery's context, so the active one may be that of the whole worker. */
function parentOf({ cause }: EnqueueCall, own: Context | undefined): Context {
  const active = context.active()
  const activeTrace = trace.getSpanContext(active)?.traceId
  if (!cause) return activeTrace === undefined && own ? own : active
  const caused = contextOf(cause)
  return trace.getSpanContext(caused)?.traceId === activeTrace ? active : caused
}

/** Leaves an entry as it is if its headers have no room, because a trace must not make an enqueue fail. */
function withHeaders(entry: Entry<unknown>, carrier: Headers): Entry<unknown> {
  const headers: Headers = Object.assign({}, entry.headers, carrier)
  const delayMs = entry.runAt ? readInstant(entry.runAt, 'runAt') - Date.now() : (entry.delayMs ?? 0)
  // A message that moves on has the delay of its last send.
  if (delayMs > 0 || DELAY_HEADER in headers) headers[DELAY_HEADER] = String(Math.max(0, delayMs))
  let bytes = 0
  for (const name in headers) bytes += Buffer.byteLength(name) + Buffer.byteLength(headers[name] as string)
  return bytes === 0 || bytes > CEILINGS.maxHeaderBytes ? entry : entryWith(entry, headers)
}
