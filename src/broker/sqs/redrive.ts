/**
 * Reads an SQS queue's redrive policy, to learn after how many deliveries SQS moves a message to its dead-letter queue.
 * `sqs.ts` reports that as the adapter's `deliveryLimit`. A source also works without it, so a failed read never fails
 * the source.
 */

import { BackendError } from '../../contract/errors/errors.ts'
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import type { DeliveryLimit } from '../broker.ts'
import { callBounded, type SqsClient } from './client.ts'

const RETRY_MS = 60_000

export class Redrive {
  readonly client: SqsClient
  readonly url: string
  #limit: DeliveryLimit | undefined
  #isKnown = false
  #readsAt = 0

  constructor(client: SqsClient, url: string) {
    this.client = client
    this.url = url
  }

  get limit(): DeliveryLimit | undefined {
    return this.#limit
  }

  /** True once a read has succeeded. Only then does a missing `limit` mean that the queue has no redrive policy. */
  get isKnown(): boolean {
    return this.#isKnown
  }

  /**
   * Returns whether this is the message's last delivery. It re-reads the policy before returning true, because the user
   * may have raised the limit since the start.
   */
  async isLastDelivery(deliveryCount: number): Promise<boolean> {
    const isLast = (): boolean => deliveryCount >= (this.#limit?.deliveries ?? Number.POSITIVE_INFINITY)
    if (isLast()) await this.#read()
    return isLast()
  }

  /**
   * Reads the policy on the first call, and later only if that read failed with an outage. A refusal, such as a missing
   * IAM permission, is not retried.
   */
  readIfDue(): Promise<void> {
    return clock.now() < this.#readsAt ? Promise.resolve() : this.#read()
  }

  async #read(): Promise<void> {
    this.#readsAt = Number.POSITIVE_INFINITY
    try {
      const answer = await callBounded(async (options) =>
        this.client.getQueueAttributes?.({ QueueUrl: this.url, AttributeNames: ['RedrivePolicy'] }, options),
      )
      const deliveries = Number(JSON.parse(answer?.Attributes?.RedrivePolicy || '{}').maxReceiveCount)
      this.#limit = deliveries >= 1 ? { deliveries, keepsMessage: true } : undefined
      this.#isKnown = true
    } catch (error) {
      if (!(error instanceof BackendError)) this.#readsAt = clock.now() + RETRY_MS
    }
  }
}
