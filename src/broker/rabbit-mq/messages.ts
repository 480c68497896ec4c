/**
 * Converts an amqplib message to a `BrokerMessage` for `rabbit-mq.ts`. It also counts each message's deliveries,
 * because RabbitMQ does not always report them.
 */
import { createHash, randomUUID } from 'node:crypto'
import type { BrokerMessage } from '../broker.ts'
import { MAX_WAITING } from '../load.ts'
import type { AmqpMessage } from './client.ts'

export function messageOf<Receipt>(raw: AmqpMessage, receipt: Receipt, deliveryCount: number): BrokerMessage<Receipt> {
  const { content, fields, properties } = raw
  const { messageId, timestamp } = properties
  const headers: Record<string, string> = {}
  for (const [header, value] of Object.entries(properties.headers ?? {}))
    if (typeof value !== 'object') headers[header] = String(value)
  headers['amqp-routing-key'] = fields.routingKey
  return {
    // Without a `messageId`, use a random id rather than a hash of the body. With a hash, two identical messages would
    // have the same id. If they were forwarded to a Millrace queue, the second would be dropped as a duplicate.
    id: messageId ? String(messageId) : randomUUID(),
    receipt,
    bytes: content,
    deliveryCount,
    // AMQP specifies the timestamp in seconds, but many producers send `Date.now()` in milliseconds.
    enqueuedAt: typeof timestamp === 'number' ? timestamp * (timestamp < 1e11 ? 1_000 : 1) : undefined,
    headers,
    raw,
  }
}

/**
 * Returns the `x-delivery-count` header, which says how often a quorum queue has delivered the message before. On a
 * classic queue, the header can only come from the producer.
 */
export function countInHeader({ properties }: AmqpMessage): number {
  const count = properties.headers?.['x-delivery-count']
  return typeof count === 'number' && count >= 0 && count < 2 ** 31 ? Math.floor(count) : 0
}

/**
 * Counts the deliveries of each message in this process, where RabbitMQ does not. A classic queue only flags a message
 * as redelivered, and RabbitMQ 4.3 does not count a consumer timeout. Without a count, the backoff would never grow,
 * and no attempt limit would be reached.
 */
export class DeliveryCounts {
  /** The counts of requeued messages, by a hash of their id and body. Identical messages share one list. */
  readonly #released = new Map<string, { count: number; inHeader: number; hasFailed: boolean }[]>()
  readonly #claimed = new WeakMap<AmqpMessage, number>()
  #hasHeaderRisen = false

  /**
   * Remembers the count of a message that is going back to its queue. Further calls for the same delivery are ignored.
   */
  keep(message: AmqpMessage, hasFailed: boolean): void {
    const count = this.#claimed.get(message)
    if (count === undefined) return
    this.#claimed.delete(message)
    const digest = digestOf(message)
    const counts = this.#released.get(digest) ?? []
    if (counts.push({ count, inHeader: countInHeader(message), hasFailed }) > MAX_WAITING) counts.shift()
    this.#released.set(digest, counts)
    const [oldest = ''] = this.#released.keys()
    if (this.#released.size > 2 * MAX_WAITING) this.#released.delete(oldest)
  }

  take(message: AmqpMessage): number {
    const count = message.fields.redelivered ? this.#countRedelivery(message) : 1
    this.#claimed.set(message, count)
    return count
  }

  #countRedelivery(message: AmqpMessage): number {
    const digest = digestOf(message)
    const counts = this.#released.get(digest) ?? []
    const [last, inHeader] = [counts.shift(), countInHeader(message)]
    if (counts.length === 0) this.#released.delete(digest)
    if (last && inHeader > last.inHeader) this.#hasHeaderRisen = true
    // Trust the header only after seeing it increase. Until then, it may be a value that a producer has copied from
    // another message.
    if (last && !this.#hasHeaderRisen) return 1 + last.count
    if (last?.hasFailed && inHeader === last.inHeader) return 1 + last.count
    return 1 + (inHeader || (last?.count ?? 1))
  }
}

function digestOf({ content, properties }: AmqpMessage): string {
  return createHash('sha256').update(`${properties.messageId}\n`).update(content).digest('base64')
}
