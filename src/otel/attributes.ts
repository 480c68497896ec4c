/**
 * The attributes of queues and errors. Labels are the attributes of metrics, so they have few values.
 */
import { type Attributes, type Span, SpanStatusCode } from '@opentelemetry/api'
import { isTopic, partsOfGroup, topicOf } from '../contract/names.js'
import { describeReason } from '../engine/reporting/describe.js'

export const DESTINATION = 'messaging.destination.name'
export const GROUP = 'messaging.consumer.group.name'
export const MESSAGE_ID = 'messaging.message.id'
export const BATCH_SIZE = 'messaging.batch.message_count'
/** Programs make ephemeral queues for each tab or connection, so all of them have this name in labels and span names. */
const EPHEMERAL = '(ephemeral)'

export interface Destination {
  /** The store's name of the queue. */
  readonly name: string
  readonly isEphemeral: boolean
}

type Operation = 'send' | 'process'

export function labelsOf({ name, isEphemeral }: Destination, operation?: Operation): Attributes {
  const labels = isEphemeral ? { [DESTINATION]: EPHEMERAL } : namesOf(name)
  labels['messaging.system'] = 'millrace'
  if (operation) {
    labels['messaging.operation.name'] = operation
    labels['messaging.operation.type'] = operation
  }
  return labels
}

/** The name and the attributes of a span. Only they show the real name of an ephemeral queue. */
export function describeSpan(queue: Destination, operation: Operation): { name: string; attributes: Attributes } {
  const attributes = labelsOf(queue, operation)
  const name = `${operation} ${attributes[DESTINATION]}`
  if (!queue.isEphemeral) return { name, attributes }
  const ephemeral = { 'messaging.destination.template': EPHEMERAL, 'messaging.destination.temporary': true }
  return { name, attributes: { ...attributes, ...namesOf(queue.name), ...ephemeral } }
}

/** Marks a span as failed, and returns the labels with the type of the error. */
export function recordError(span: Span, labels: Attributes, error: unknown): Attributes {
  const { type, stack } = classOf(error)
  const message = describeReason(error)
  span.setAttribute('error.type', type)
  span.setStatus({ code: SpanStatusCode.ERROR, message })
  span.recordException({ name: type, message, ...(typeof stack === 'string' && { stack }) })
  return { ...labels, 'error.type': type }
}

function namesOf(queue: string): Attributes {
  if (!topicOf(queue)) return { [DESTINATION]: queue }
  if (isTopic(queue)) return { [DESTINATION]: partsOfGroup(`${queue}/`).topic }
  const { topic, group } = partsOfGroup(queue)
  return { [DESTINATION]: topic, [GROUP]: group }
}

/** A handler can throw any value. The name of a class is a label, and free text is none. */
function classOf(error: unknown): { type: string; stack?: unknown } {
  try {
    const { name, stack } = error as Error
    const type = name === 'Error' ? (error as Error).constructor.name : name
    return { type: typeof stack === 'string' && /^[A-Za-z]\w{0,63}$/.test(type ?? '') ? type : '_OTHER', stack }
  } catch {
    return { type: '_OTHER' }
  }
}
