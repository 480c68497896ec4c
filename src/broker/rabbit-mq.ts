/** The adapter for RabbitMQ. It opens a channel of its own (`rabbit-channel.ts`), and another one when that channel is lost. */
import { createHash, randomUUID } from 'node:crypto'
import { checkOptions, has, name, oneOf, type Rules } from '../contract/options.js'
import { refusal } from './answers.js'
import type { Broker, BrokerMessage } from './broker.js'
import { type AmqpChannel, type AmqpMessage, RabbitChannel } from './rabbit-channel.js'

/** The part of a connection of `amqplib` that the adapter uses. */
export interface RabbitMqClient {
  createChannel(): PromiseLike<AmqpChannel>
}

export interface RabbitMqOptions {
  /** `'reject'` sends a dead letter to the queue's dead letter exchange. A queue without one deletes the message. Default: the message comes back. */
  readonly deadLetters?: 'reject'
}

/** A receipt names its channel, because the tag of the message would mean another message on a later channel. */
interface Receipt {
  readonly channel: RabbitChannel
  readonly message: AmqpMessage
  readonly deliveryCount: number
}

const RULES = { deadLetters: oneOf('reject') } satisfies Rules<RabbitMqOptions>
const REFUSED = /ACCESS.REFUSED|NOT_FOUND - no queue|RESOURCE.LOCKED|^Connection closed($| \()/
const MAX_COUNTS = 10_000

/**
 * Reads a queue of RabbitMQ. The `messageId` of a message is its `id`, and the header `amqp-routing-key` has its routing key.
 * Give each message a `messageId` of its own, so that a queue recognises a repeated forward. Connect with `recovery`, or the
 * source ends with the connection, and listen for the connection's `'error'`.
 *
 * RabbitMQ confirms no ack, and a lost channel ends all its claims. It pushes a message after each ack, which goes back if no
 * lane takes it within a second. Of a classic queue, each process counts the deliveries by itself.
 *
 * RabbitMQ keeps no delays. So the worker holds up to about 1,000 messages for their retries, and a stop ends their delays.
 * Keep a handler and its delay below the server's `consumer_timeout`.
 *
 * @example
 * ```ts
 * const orders = brokerSource('orders', rabbitMq(await connect(url, { recovery: true, noDelay: true }), 'orders'))
 * ```
 */
export function rabbitMq(client: RabbitMqClient, queue: string, options: RabbitMqOptions = {}): Broker {
  has('a connection of amqplib', 'createChannel')(client, 'rabbitMq.client')
  name(queue, 'rabbitMq.queue')
  const { deadLetters } = checkOptions(options, 'rabbitMq', RULES)
  const counts = new DeliveryCounts()
  const open = async (): Promise<RabbitChannel> => new RabbitChannel(await client.createChannel(), queue)
  let opened: Promise<RabbitChannel> | undefined

  const broker: Broker<Receipt> = {
    async receive(max, terms) {
      opened ??= open()
      const opening = opened
      try {
        const channel = await opening
        const messages = await channel.take(max, terms)
        return messages.map((message) => messageOf({ channel, message, deliveryCount: counts.take(message) }))
      } catch (error) {
        if (opened === opening) opened = undefined
        throw REFUSED.test((error as Error).message) ? refusal('RabbitMQ', error) : error
      }
    },
    ack: ({ channel, message }) => channel.settle(message, 'ack'),
    release({ channel, message, deliveryCount }, delayMs) {
      counts.keep(message, deliveryCount)
      return channel.release(message, delayMs)
    },
    extend: ({ channel, message }, leaseMs) => channel.extend(message, leaseMs),
    ...(deadLetters && { deadLetter: ({ channel, message }: Receipt) => channel.settle(message, 'reject') }),
    async close() {
      const closing = opened
      opened = undefined
      await (await closing)?.close()
    },
  }
  return broker
}

/** A classic queue only marks a message as redelivered. Without a count, no backoff would grow and no limit would be reached. */
class DeliveryCounts {
  readonly #released = new Map<string, number>()

  keep(message: AmqpMessage, count: number): void {
    this.#released.set(digestOf(message), count)
    const [oldest = ''] = this.#released.keys()
    if (this.#released.size > MAX_COUNTS) this.#released.delete(oldest)
  }

  take(message: AmqpMessage): number {
    if (!message.fields.redelivered) return 1
    const digest = digestOf(message)
    const here = this.#released.get(digest) ?? 1
    this.#released.delete(digest)
    const ofQuorum = message.properties.headers?.['x-delivery-count']
    return 1 + Math.max(here, Number.isSafeInteger(ofQuorum) ? (ofQuorum as number) : 0)
  }
}

function digestOf({ content, properties }: AmqpMessage): string {
  return properties.messageId || createHash('sha256').update(content).digest('base64')
}

function messageOf(receipt: Receipt): BrokerMessage<Receipt> {
  const { content, fields, properties } = receipt.message
  const { messageId, timestamp } = properties
  const headers: Record<string, string> = {}
  for (const [header, value] of Object.entries(properties.headers ?? {}))
    if (typeof value !== 'object') headers[header] = String(value)
  headers['amqp-routing-key'] = fields.routingKey
  return {
    // Not the digest, because a forward would then drop the second of two equal messages.
    id: messageId || randomUUID(),
    receipt,
    bytes: content,
    deliveryCount: receipt.deliveryCount,
    // AMQP asks for seconds, but many producers send `Date.now()`.
    enqueuedAt: timestamp && (timestamp < 1e11 ? timestamp * 1_000 : timestamp),
    headers,
  }
}
