/** Sends a message with those odd fields that each broker has. Answers `false` if the broker or its client refuses the message. */
import { isUtf8 } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import type { OddMessage } from 'millrace/testing'
import type { NatsQueue } from '../../support/broker/rigs/nats.ts'
import type { RigQueue } from '../../support/broker/rigs/rig.ts'
import type { SqsQueue } from '../../support/broker/rigs/sqs.ts'
import { clients } from '../../support/clients/index.js'

export function sendOdd(queue: RigQueue, port: number, name: string, message: OddMessage): Promise<boolean> {
  if ('url' in queue) return toSqs(queue as SqsQueue, message)
  return 'connection' in queue && 'jetstream' in Object((queue as NatsQueue).connection.info)
    ? toNats(queue as NatsQueue, name, message)
    : toRabbit(port, name, message)
}

/** SQS takes only text that is not empty, and a group of 128 characters at most. */
async function toSqs({ client, url }: SqsQueue, { bytes, key = 'group', headers = {} }: OddMessage): Promise<boolean> {
  if (bytes.length === 0 || !isUtf8(bytes)) return false
  const attributes = Object.entries(headers).map(([name, StringValue]) => [name, { DataType: 'String', StringValue }])
  await client.sendMessage({
    QueueUrl: url,
    MessageBody: Buffer.from(bytes).toString(),
    MessageAttributes: Object.fromEntries(attributes.filter(([name]) => name !== '__proto__')),
    ...(url.endsWith('.fifo') && { MessageGroupId: key.slice(0, 128), MessageDeduplicationId: randomUUID() }),
  })
  return true
}

async function toNats({ connection }: NatsQueue, stream: string, message: OddMessage): Promise<boolean> {
  const headers = clients.natsHeaders()
  for (const [name, value] of Object.entries(message.headers ?? {})) headers.set(name, value)
  await clients.jetstream(connection).publish(stream, message.bytes, { headers })
  return true
}

/** An id of AMQP has 255 bytes at most. */
async function toRabbit(
  port: number,
  queue: string,
  { bytes, id = randomUUID(), headers }: OddMessage,
): Promise<boolean> {
  if (Buffer.byteLength(id) > 255) return false
  const connection = await clients.connectAmqp(`amqp://127.0.0.1:${port}`, { noDelay: true })
  try {
    const channel = await connection.createConfirmChannel()
    channel.sendToQueue(queue, Buffer.from(bytes), { messageId: id, headers })
    await channel.waitForConfirms()
    return true
  } finally {
    await connection.close()
  }
}
