import { randomUUID } from 'node:crypto'
import { sqs } from 'millrace/broker'
import { clients } from '../../clients/index.js'
import { startFauxqs, startMoto } from '../../servers/sqs.ts'
import { gate } from '../../wait.ts'
import type { Rig, RigQueue } from './rig.ts'

type Client = InstanceType<typeof clients.SQS>

export interface SqsQueue extends RigQueue {
  readonly client: Client
  readonly url: string
}

/** A queue whose name begins with `fifo` is a FIFO queue. */
export const sqsRig: Rig = { name: 'SQS', start: startFauxqs, open: (port, name) => openSqs(port, name) }
export const motoRig: Rig = { ...sqsRig, name: 'SQS on moto', start: startMoto }
/** Each call of moto walks the whole queue, so the queue of the test of stops must be short. */
export const MOTO_STOPS = 5

/** With all of these options, the client asks no address but the emulator's. */
function sqsClient(port: number): Client {
  return new clients.SQS({
    endpoint: `http://127.0.0.1:${port}`,
    credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
    region: 'us-east-1',
    defaultsMode: 'standard',
    useQueueUrlAsEndpoint: false,
  })
}

/** The messages of a FIFO queue go to its `groups` in turn. By default, each message has a group of its own. */
export async function openSqs(port: number, name: string, groups = Number.POSITIVE_INFINITY): Promise<SqsQueue> {
  const client = sqsClient(port)
  const isFifo = name.startsWith('fifo')
  const { QueueUrl = '' } = await client.createQueue(
    isFifo ? { QueueName: `${name}.fifo`, Attributes: { FifoQueue: 'true' } } : { QueueName: name },
  )
  let sent = 0
  const entryOf = (MessageBody: string) => ({
    Id: randomUUID(),
    MessageBody,
    MessageAttributes: { from: { DataType: 'String', StringValue: 'test' } },
    ...(isFifo && { MessageGroupId: `group-${sent++ % groups}`, MessageDeduplicationId: randomUUID() }),
  })
  return {
    client,
    url: QueueUrl,
    broker: sqs(client, QueueUrl),
    missing: sqs(client, `${QueueUrl}-missing`),
    async send(bodies) {
      for (let at = 0; at < bodies.length; at += 10)
        await client.sendMessageBatch({ QueueUrl, Entries: bodies.slice(at, at + 10).map(entryOf) })
    },
    async left() {
      const { Attributes } = await client.getQueueAttributes({ QueueUrl, AttributeNames: ['All'] })
      return Number(Attributes?.ApproximateNumberOfMessages) + Number(Attributes?.ApproximateNumberOfMessagesNotVisible)
    },
    async plainLoop(count, batchSize, handle) {
      const handleMessage = (message: { Body?: string | undefined }) =>
        handle(JSON.parse(message.Body ?? '')).then(() => message)
      const options = { sqs: client, queueUrl: QueueUrl, batchSize, handleMessage, suppressFifoWarning: true }
      const consumer = clients.SqsConsumer.create(options)
      const done = gate()
      let left = count
      consumer.on('message_processed', () => --left === 0 && done.open())
      consumer.start()
      await done.promise
      consumer.stop({ abort: true })
    },
    close: async () => client.destroy(),
  }
}

export async function setRedrive({ client, url }: SqsQueue, dead: SqsQueue, maxReceiveCount: number): Promise<void> {
  const { Attributes } = await client.getQueueAttributes({ QueueUrl: dead.url, AttributeNames: ['QueueArn'] })
  const RedrivePolicy = JSON.stringify({ deadLetterTargetArn: Attributes?.QueueArn, maxReceiveCount })
  await client.setQueueAttributes({ QueueUrl: url, Attributes: { RedrivePolicy } })
}
