/** Reads the redrive policy of a queue. A source works without that knowledge, so no failure of the read reaches the source. */
import { REAL_CLOCK as clock } from '../../contract/clock.js'
import { BackendError } from '../../contract/errors.js'
import type { DeliveryLimit } from '../broker.js'
import { callBounded, type SqsClient } from './client.js'

const RETRY_MS = 60_000

export class Redrive {
  #limit: DeliveryLimit | undefined
  #readsAt = 0

  constructor(
    readonly client: SqsClient,
    readonly url: string,
  ) {}

  get limit(): DeliveryLimit | undefined {
    return this.#limit
  }

  /** Reads once, and again only after an outage. A role without the permission would be refused each time. */
  async readIfDue(): Promise<void> {
    if (clock.now() < this.#readsAt) return
    this.#readsAt = Number.POSITIVE_INFINITY
    try {
      const answer = await callBounded(async (options) =>
        this.client.getQueueAttributes?.({ QueueUrl: this.url, AttributeNames: ['RedrivePolicy'] }, options),
      )
      const deliveries = Number(JSON.parse(answer?.Attributes?.RedrivePolicy || '{}').maxReceiveCount)
      if (deliveries >= 1) this.#limit = { deliveries, keepsMessage: true }
    } catch (error) {
      if (!(error instanceof BackendError)) this.#readsAt = clock.now() + RETRY_MS
    }
  }
}
