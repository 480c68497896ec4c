/** The adapter for Amazon SQS. The visibility timeout is the lease, and the delay of a retry too. */
import { has, name } from '../contract/options.js'
import { refusal } from './answers.js'
import { batched } from './batched.js'
import type { Broker, BrokerMessage, ReceiveTerms } from './broker.js'

/** The fields of an answer of the AWS SDK, which may all be missing. */
type Answer<Fields> = { readonly [K in keyof Fields]?: Fields[K] | undefined }

type SqsMessage = Answer<{
  MessageId: string
  ReceiptHandle: string
  Body: string
  Attributes: Answer<Record<'ApproximateReceiveCount' | 'SentTimestamp' | 'MessageGroupId', string>>
  MessageAttributes: Record<string, Answer<{ StringValue: string }>>
}>

interface BatchEntry {
  ReceiptHandle: string
  VisibilityTimeout?: number
}

type BatchCall = (input: {
  QueueUrl: string
  Entries: (BatchEntry & { Id: string })[]
}) => Promise<Answer<{ Failed: Answer<{ Id: string; Code: string; Message: string; SenderFault: boolean }>[] }>>

/** The part of the class `SQS` of `@aws-sdk/client-sqs` that the adapter uses. */
export interface SqsClient {
  receiveMessage(input: {
    QueueUrl: string
    MaxNumberOfMessages: number
    VisibilityTimeout: number
    WaitTimeSeconds: number
    MessageSystemAttributeNames: 'All'[]
    MessageAttributeNames: string[]
  }): Promise<Answer<{ Messages: SqsMessage[] }>>
  readonly deleteMessageBatch: BatchCall
  readonly changeMessageVisibilityBatch: BatchCall
}

const MAX_BATCH = 10
/** SQS hides a message for twelve hours from its receive at most. One hour is left for the handler. */
const MAX_DELAY_MS = 11 * 3_600_000
const CLAIM_ENDED = /ReceiptHandleIsInvalid|MessageNotInflight|InvalidParameterValue/
/** SQS blames the client for these errors, but a later call can succeed. */
const PASSING = /Throttl|OverLimit|RequestExpired|RequestTime/

/**
 * Reads a queue of SQS. The group of a message is its `key`, and its attributes with a text are its `headers`.
 *
 * The adapter rounds delays up to seconds. An idle source sends one request a second.
 *
 * @example
 * ```ts
 * const orders = brokerSource('orders', sqs(new SQS({ region }), queueUrl))
 * ```
 */
export function sqs(client: SqsClient, queueUrl: string): Broker<string> {
  const calls = ['receiveMessage', 'deleteMessageBatch', 'changeMessageVisibilityBatch']
  has('an object of the class SQS, which extends SQSClient', ...calls)(client, 'sqs.client')
  name(queueUrl, 'sqs.queueUrl')
  // One answer of a FIFO queue can hold several messages of a group, which would then run side by side.
  const batchSize = queueUrl.endsWith('.fifo') ? 1 : MAX_BATCH
  const remove = inBatches(queueUrl, (input) => client.deleteMessageBatch(input))
  const hide = inBatches(queueUrl, (input) => client.changeMessageVisibilityBatch(input))
  let lastCount = 0

  async function receiveBatch(max: number, { leaseMs, waitMs }: ReceiveTerms): Promise<BrokerMessage<string>[]> {
    const { Messages = [] } = await client.receiveMessage({
      QueueUrl: queueUrl,
      MaxNumberOfMessages: Math.min(max, batchSize),
      VisibilityTimeout: seconds(leaseMs),
      WaitTimeSeconds: seconds(waitMs),
      MessageSystemAttributeNames: ['All'],
      MessageAttributeNames: ['All'],
    })
    return Messages.map(messageOf)
  }

  return {
    async receive(max, terms) {
      // Each request costs money, so their number grows only while messages come.
      const length = Math.ceil(Math.min(max, 4 * lastCount + 1) / batchSize)
      const batches = Array.from({ length }, (_, index) => receiveBatch(max - index * batchSize, terms))
      const messages = (await Promise.allSettled(batches)).flatMap((batch) => ('value' in batch ? batch.value : []))
      lastCount = messages.length
      // The failure of one request must not leave the messages of another claimed.
      if (lastCount === 0) await Promise.all(batches).catch(rethrow)
      return messages
    },
    ack: (ReceiptHandle) => remove({ ReceiptHandle }),
    release: (ReceiptHandle, delayMs) =>
      hide({ ReceiptHandle, VisibilityTimeout: seconds(Math.min(delayMs, MAX_DELAY_MS)) }),
    extend: (ReceiptHandle, leaseMs) => hide({ ReceiptHandle, VisibilityTimeout: seconds(leaseMs) }),
  }
}

/** A batch succeeds although some of its entries fail, so each entry looks for its own failure. */
function inBatches(QueueUrl: string, call: BatchCall): (entry: BatchEntry) => Promise<boolean> {
  const add = batched(MAX_BATCH, (entries: readonly BatchEntry[]) =>
    call({ QueueUrl, Entries: entries.map((entry, index) => ({ ...entry, Id: String(index) })) }).catch(rethrow),
  )
  return async (entry) => {
    const [{ Failed }, index] = await add(entry)
    const failure = Failed?.find(({ Id }) => Id === String(index))
    if (!failure) return true
    const { Code = 'Error', Message, SenderFault } = failure
    if (CLAIM_ENDED.test(Code)) return false
    return rethrow(Object.assign(new Error(Message), { name: Code, $fault: SenderFault ? 'client' : 'server' }))
  }
}

function messageOf({
  MessageId,
  ReceiptHandle,
  Body = '',
  Attributes = {},
  MessageAttributes = {},
}: SqsMessage): BrokerMessage<string> {
  const { ApproximateReceiveCount = 1, SentTimestamp, MessageGroupId } = Attributes
  const attributes = Object.entries(MessageAttributes).map(([header, { StringValue }]) => [header, StringValue])
  return {
    id: MessageId as string,
    receipt: ReceiptHandle as string,
    bytes: Buffer.from(Body),
    deliveryCount: Number(ApproximateReceiveCount),
    enqueuedAt: SentTimestamp === undefined ? undefined : Number(SentTimestamp),
    key: MessageGroupId,
    headers: Object.fromEntries(attributes.filter(([, text]) => text !== undefined)),
  }
}

function rethrow(error: Error & { $fault?: string; $metadata?: { httpStatusCode?: number } }): never {
  // The SDK blames the client for each error that it does not know, also for a 503.
  const isRefused = error.$fault === 'client' && (error.$metadata?.httpStatusCode ?? 400) <= 404
  throw isRefused && !PASSING.test(error.name) ? refusal('SQS', error) : error
}

function seconds(ms: number): number {
  return Math.ceil(ms / 1_000)
}
