/**
 * Finds out whether a queue of RabbitMQ 4 has the default `delivery-limit`, which only a quorum queue has.
 *
 * AMQP has no call that shows the type of a queue. But a subscription with the argument of a stream is refused before it gets a message,
 * and the refusal names the type. That needs only the permission to read.
 */
import type { AmqpChannel } from './client.ts'

export const NO_LIMIT = -1
const DEFAULT_LIMIT = 20
const OF_STREAM = { arguments: { 'x-stream-offset': 'next' } }

/** Closes the channel. Rejects if the queue is missing or out of reach. */
export async function findDefaultLimit(channel: AmqpChannel, queue: string): Promise<number> {
  // The refusal also comes as an event.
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
