/**
 * Declares the subset of the AWS SDK's SQS client that the adapter uses, so that Millrace need not depend on that
 * package. Also provides the adapter's helpers for validating the client, classifying an error as permanent or
 * transient, and timing out a call.
 */

import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { every, REAL_CLOCK, type Timer } from '../../contract/runtime/clock.ts'
import { has } from '../../contract/validation/check-options.ts'
import { refusal } from '../answers.ts'

/** Makes all fields optional, as they are in the AWS SDK's response types. */
type Answer<Fields> = { readonly [K in keyof Fields]?: Fields[K] | undefined }

export type SqsMessage = Answer<{
  MessageId: string
  ReceiptHandle: string
  Body: string
  Attributes: Answer<Record<'ApproximateReceiveCount' | 'SentTimestamp' | 'MessageGroupId', string>>
  MessageAttributes: Record<string, Answer<{ StringValue: string }>>
}>

export interface BatchEntry {
  ReceiptHandle: string
  VisibilityTimeout?: number
}

interface CallOptions {
  abortSignal: AbortSignal
}

export type BatchCall = (
  input: { QueueUrl: string; Entries: (BatchEntry & { Id: string })[] },
  options?: CallOptions,
) => Promise<Answer<{ Failed: Answer<{ Id: string; Code: string; Message: string; SenderFault: boolean }>[] }>>

/**
 * The subset of the `SQS` class from `@aws-sdk/client-sqs` that `sqs` uses. Pass `new SQS({ region })`, not an
 * `SQSClient`.
 */
export interface SqsClient {
  receiveMessage(
    input: {
      QueueUrl: string
      MaxNumberOfMessages: number
      VisibilityTimeout: number
      WaitTimeSeconds: number
      MessageSystemAttributeNames: 'All'[]
      AttributeNames?: 'All'[]
      MessageAttributeNames: string[]
    },
    options?: CallOptions,
  ): Promise<Answer<{ Messages: SqsMessage[] }>>
  readonly deleteMessageBatch: BatchCall
  readonly changeMessageVisibilityBatch: BatchCall
  getQueueAttributes?(
    input: { QueueUrl: string; AttributeNames: 'RedrivePolicy'[] },
    options?: CallOptions,
  ): Promise<Answer<{ Attributes: Answer<{ RedrivePolicy: string }> }>>
}

/** The maximum number of messages that SQS allows in one request. */
export const MAX_BATCH = 10
/** The adapter's request timeout. By default the SDK has none, so a request on a dead connection would hang forever. */
export const SILENCE_MS = 4_000
const TICK_MS = 500
/**
 * Matches the errors that SQS attributes to the client, but that are transient: a later call can succeed, for example
 * with refreshed credentials or a corrected clock.
 */
const TEMPORARY = /Throttl|OverLimit|Expired|RequestTime/
const TEMPORARY_SIGNATURE = /Signature (expired|not yet current)/

export function checkClient(client: SqsClient): void {
  const calls = ['receiveMessage', 'deleteMessageBatch', 'changeMessageVisibilityBatch']
  has('an object of the class SQS, which extends SQSClient', ...calls)(client, 'sqs.client')
  // Reject a client of AWS SDK version 2. It has the same method names, but they send nothing without a callback.
  if ('makeRequest' in client) {
    const expected = 'an object of the class SQS of @aws-sdk/client-sqs'
    const message = `sqs.client must be ${expected}, not a client of aws-sdk, which is version 2 of the AWS SDK`
    throw new InvalidOptionError('sqs.client', 'a client of aws-sdk', expected, message)
  }
}

function isRefused(error: Error & { $fault?: string; $metadata?: { httpStatusCode?: number } }): boolean {
  if (error.message === 'Region is missing') return true
  // Also check the HTTP status, because the SDK sets `$fault` to `'client'` for any error that it does not know, even a
  // 503.
  const isOurs = error.$fault === 'client' && (error.$metadata?.httpStatusCode ?? 400) <= 404
  return isOurs && !TEMPORARY.test(error.name) && !TEMPORARY_SIGNATURE.test(error.message)
}

export function judged(error: Error): Error {
  return isRefused(error) ? refusal('SQS', error) : error
}

/**
 * Calls `work` with a timeout error after `ms`. The time is counted in timer ticks, so a blocked event loop, during
 * which no response can be read, counts as only one tick.
 */
export function afterSilence(ms: number, work: (error: Error) => void): Timer {
  let leftMs = ms
  const timer = every(REAL_CLOCK, TICK_MS, () => {
    leftMs -= TICK_MS
    if (leftMs > 0) return
    timer.stop()
    work(new Error(`SQS did not answer within ${ms} ms`))
  })
  return timer
}

/**
 * Makes an SQS call with a timeout, and aborts it if SQS does not respond. Use it only for calls that claim no message
 * and are safe to retry.
 */
export function callBounded<R>(call: (options: CallOptions) => Promise<R>): Promise<R> {
  return new Promise((resolve, reject) => {
    const controller = new AbortController()
    const answer = Promise.resolve(call({ abortSignal: controller.signal }))
    const timer = afterSilence(SILENCE_MS, (error) => {
      reject(error)
      controller.abort()
    })
    void answer.then(resolve, (error) => reject(judged(error))).finally(timer.stop)
  })
}

export function seconds(ms: number): number {
  return Math.ceil(ms / 1_000)
}
