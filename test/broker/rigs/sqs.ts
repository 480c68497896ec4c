import { randomUUID } from 'node:crypto'
import { sqs } from 'millrace/broker'
import { startSqs } from '../../support/servers/brokers.js'
import { gate } from '../../support/wait.js'
import { clients } from '../clients/index.js'
import type { Rig } from './rig.js'

export const sqsRig: Rig = {
  name: 'SQS',
  start: startSqs,
  async open(port, QueueName) {
    const endpoint = `http://127.0.0.1:${port}`
    // With all of these, the client asks no other address.
    const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
    const client = new clients.SQS({
      endpoint,
      credentials,
      region: 'us-east-1',
      defaultsMode: 'standard',
      useQueueUrlAsEndpoint: false,
    })
    const isFifo = QueueName.endsWith('.fifo')
    const { QueueUrl = '' } = await client.createQueue({ QueueName, Attributes: isFifo ? { FifoQueue: 'true' } : {} })
    const entryOf = (MessageBody: string) => ({
      Id: randomUUID(),
      MessageBody,
      MessageAttributes: { from: { DataType: 'String', StringValue: 'test' } },
      ...(isFifo && { MessageGroupId: `group-${Number(MessageBody) % 2}`, MessageDeduplicationId: MessageBody }),
    })
    return {
      broker: sqs(client, QueueUrl),
      missing: sqs(client, `${QueueUrl}-missing`),
      async send(bodies) {
        for (let at = 0; at < bodies.length; at += 10)
          await client.sendMessageBatch({ QueueUrl, Entries: bodies.slice(at, at + 10).map(entryOf) })
      },
      async left() {
        const { Attributes } = await client.getQueueAttributes({ QueueUrl, AttributeNames: ['All'] })
        return (
          Number(Attributes?.ApproximateNumberOfMessages) + Number(Attributes?.ApproximateNumberOfMessagesNotVisible)
        )
      },
      async plainLoop(count, batchSize, handle) {
        const handleMessage = (message: { Body?: string | undefined }) =>
          handle(JSON.parse(message.Body ?? '')).then(() => message)
        const consumer = clients.SqsConsumer.create({ sqs: client, queueUrl: QueueUrl, batchSize, handleMessage })
        const done = gate()
        let left = count
        consumer.on('message_processed', () => --left === 0 && done.open())
        consumer.start()
        await done.promise
        consumer.stop({ abort: true })
      },
      close: async () => client.destroy(),
    }
  },
}
