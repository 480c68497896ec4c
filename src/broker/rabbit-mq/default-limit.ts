/**
 * Detects whether a queue on RabbitMQ 4 is a quorum queue, and therefore has the default `delivery-limit` of 20.
 * `rabbit-mq.ts` calls it if the user has not passed `deliveryLimit`.
 *
 * AMQP has no call that returns a queue's type. But RabbitMQ refuses a subscription with a stream-only argument before
 * it delivers any message, and its error names the queue's type. This trick needs only the read permission.
 */
import type { AmqpChannel } from './client.ts'

export const NO_LIMIT = -1
const DEFAULT_LIMIT = 20
const OF_STREAM = { arguments: { 'x-stream-offset': 'next' } }

/**
 * Returns the queue's default delivery limit, or `NO_LIMIT`. The channel is closed afterwards. Rejects if the queue is
 * missing or unreachable.
 */
export async function findDefaultLimit(channel: AmqpChannel, queue: string): Promise<number> {
  // amqplib also emits the expected refusal as an `'error'` event, which must have a listener.
  channel.on('error', () => {})
  try {
    await channel.prefetch(1)
    await channel.consume(queue, () => {}, OF_STREAM)
  } catch (error) {
    const { message } = error as Error
    if (!message.includes('x-stream-offset')) throw error
    return message.includes('rabbit_quorum_queue') ? DEFAULT_LIMIT : NO_LIMIT
  }
  await channel.close()
  return NO_LIMIT
}
