import { randomUUID } from 'node:crypto'
import { type RabbitMqOptions, rabbitMq } from 'millrace/broker'
import { RABBITMQ, RABBITMQ_4 } from '../../../../scripts/programs.js'
import { clients } from '../../clients/index.js'
import { startRabbitMq } from '../../servers/rabbit-mq.ts'
import { gate } from '../../wait.ts'
import type { Rig, RigQueue } from './rig.ts'

export const rabbitRig: Rig = {
  name: 'RabbitMQ',
  start: () => startRabbitMq(RABBITMQ),
  open: (port, queue) => openRabbit(port, queue),
}
export const rabbit4Rig: Rig = { ...rabbitRig, name: 'RabbitMQ 4', start: () => startRabbitMq(RABBITMQ_4) }

/** A queue whose name begins with `quorum` is a quorum queue. `declared` are further arguments of the queue. */
export async function openRabbit(
  port: number,
  queue: string,
  options: RabbitMqOptions = { deadLetters: 'reject' },
  declared: object = {},
): Promise<RigQueue> {
  const connection = await clients.connectAmqp(`amqp://127.0.0.1:${port}`, {
    recovery: { maxDelay: 300 },
    noDelay: true,
  })
  connection.on('error', () => {})
  type Channel = Awaited<ReturnType<typeof connection.createConfirmChannel>>
  async function onChannel<R>(work: (channel: Channel) => Promise<R>): Promise<R> {
    const channel = await connection.createConfirmChannel()
    return work(channel).finally(() => channel.close())
  }
  const type = queue.startsWith('quorum') ? 'quorum' : 'classic'
  await onChannel((channel) => channel.assertQueue(queue, { arguments: { 'x-queue-type': type, ...declared } }))
  return {
    broker: rabbitMq(connection, queue, options),
    missing: rabbitMq(connection, 'missing'),
    send: (bodies) =>
      onChannel((channel) => {
        for (const body of bodies)
          channel.sendToQueue(queue, Buffer.from(body), {
            persistent: true,
            messageId: randomUUID(),
            headers: { from: 'test' },
          })
        return channel.waitForConfirms()
      }),
    left: () => onChannel(async (channel) => (await channel.checkQueue(queue)).messageCount),
    plainLoop: (count, lanes, handle) =>
      onChannel(async (channel) => {
        const done = gate()
        let left = count
        async function onMessage(message: { content: Buffer } | null): Promise<void> {
          await handle(JSON.parse(String(message?.content)))
          channel.ack(message as never)
          if (--left === 0) done.open()
        }
        await channel.prefetch(lanes)
        await channel.consume(queue, onMessage)
        await done.promise
      }),
    close: () => connection.close(),
  }
}
