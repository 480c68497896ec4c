/** Reads the redrive policy of a queue. A source works without that knowledge, so no failure of the read reaches the source. */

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

  /** A read has succeeded, so a queue without a `limit` has no policy. */
  get isKnown(): boolean {
    return this.#isKnown
  }

  /** Reads the policy again before it answers `true`, because the user may have raised the limit since the start. */
  async isLastDelivery(deliveryCount: number): Promise<boolean> {
    const isLast = (): boolean => deliveryCount >= (this.#limit?.deliveries ?? Number.POSITIVE_INFINITY)
    if (isLast()) await this.#read()
    return isLast()
  }

  /** Reads once, and again only after an outage. A role without the permission would be refused each time. */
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
