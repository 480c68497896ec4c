/** Reads the fields of a message of RabbitMQ, and counts its deliveries. */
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
    // Not the digest, because a forward would then drop the second of two equal messages.
    id: messageId ? String(messageId) : randomUUID(),
    receipt,
    bytes: content,
    deliveryCount,
    // AMQP asks for seconds, but many producers send `Date.now()`.
    enqueuedAt: typeof timestamp === 'number' ? timestamp * (timestamp < 1e11 ? 1_000 : 1) : undefined,
    headers,
    raw,
  }
}

/** How often a quorum queue has delivered the message before. A classic queue passes the producer's header on. */
export function countInHeader({ properties }: AmqpMessage): number {
  const count = properties.headers?.['x-delivery-count']
  return typeof count === 'number' && count >= 0 && count < 2 ** 31 ? Math.floor(count) : 0
}

/**
 * A classic queue only marks a message as redelivered, and RabbitMQ 4.3 counts no consumer timeout. Without a count, no backoff would grow
 * and no limit would be reached.
 */
export class DeliveryCounts {
  /** Messages with the same id and body share an entry. */
  readonly #released = new Map<string, { count: number; inHeader: number; hasFailed: boolean }[]>()
  readonly #claimed = new WeakMap<AmqpMessage, number>()
  #hasHeaderRisen = false

  /** The message goes back to its queue. Only the first call for a delivery counts. */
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
    // A header that never rises is one that a producer has copied.
    if (last && !this.#hasHeaderRisen) return 1 + last.count
    if (last?.hasFailed && inHeader === last.inHeader) return 1 + last.count
    return 1 + (inHeader || (last?.count ?? 1))
  }
}

function digestOf({ content, properties }: AmqpMessage): string {
  return createHash('sha256').update(`${properties.messageId}\n`).update(content).digest('base64')
}
