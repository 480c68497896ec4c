/** The client of the AWS SDK, as the adapter sees it: its calls, its errors, and its silence. */

import { InvalidOptionError } from '../../contract/errors/errors.ts'
import { every, REAL_CLOCK, type Timer } from '../../contract/runtime/clock.ts'
import { has } from '../../contract/validation/check-options.ts'
import { refusal } from '../answers.ts'

/** The fields of a response of the AWS SDK, which may all be missing. */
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

/** The part of the class `SQS` of `@aws-sdk/client-sqs` that the adapter uses. */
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

/** The most messages in one call. */
export const MAX_BATCH = 10
/** By default the SDK has no time limit, so a request on a dead connection would hang for good. */
export const SILENCE_MS = 4_000
const TICK_MS = 500
/** SQS blames the client for these errors, but a later call can succeed: with new credentials, say, or a corrected clock. */
const PASSING = /Throttl|OverLimit|Expired|RequestTime/
const PASSING_SIGNATURE = /Signature (expired|not yet current)/

export function checkClient(client: SqsClient): void {
  const calls = ['receiveMessage', 'deleteMessageBatch', 'changeMessageVisibilityBatch']
  has('an object of the class SQS, which extends SQSClient', ...calls)(client, 'sqs.client')
  // Version 2 has the same methods, but they send nothing without a callback.
  if ('makeRequest' in client) {
    const expected = 'an object of the class SQS of @aws-sdk/client-sqs'
    const message = `sqs.client must be ${expected}, not a client of aws-sdk, which is version 2 of the AWS SDK`
    throw new InvalidOptionError('sqs.client', 'a client of aws-sdk', expected, message)
  }
}

function isRefused(error: Error & { $fault?: string; $metadata?: { httpStatusCode?: number } }): boolean {
  if (error.message === 'Region is missing') return true
  // The SDK blames the client for each error that it does not know, also for a 503.
  const isOurs = error.$fault === 'client' && (error.$metadata?.httpStatusCode ?? 400) <= 404
  return isOurs && !PASSING.test(error.name) && !PASSING_SIGNATURE.test(error.message)
}

export function judged(error: Error): Error {
  return isRefused(error) ? refusal('SQS', error) : error
}

/** Calls `work` after `ms` in which an answer could have come. The time counts in ticks, so a blocked event loop costs only one. */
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

/** Makes a call that claims no message, and that can be repeated. Rejects when SQS is silent. */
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
