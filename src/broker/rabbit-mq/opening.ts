/**
 * Opens the RabbitMQ subscription for `rabbit-mq.ts`, and retries if the server does not respond. `amqplib` has no
 * timeouts, so after one lease period without a response, another try starts on a new channel.
 *
 * The first try that RabbitMQ confirms wins, and only then are the others closed. Closing one earlier could end the
 * only subscription of an auto-delete queue, and RabbitMQ would delete that queue.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import type { ReceiveTerms } from '../broker.ts'
import type { Subscription } from './subscription.ts'

export class Opening {
  readonly openChannel: () => Promise<Subscription>
  readonly #winner = Promise.withResolvers<Subscription>()
  readonly #open = new Set<Subscription>()
  #tries = 0
  #triesAgainAt = 0
  #isDecided = false

  constructor(openChannel: () => Promise<Subscription>) {
    this.openChannel = openChannel
  }

  /**
   * Starts a new attempt to subscribe if one is due. Every call resolves to the first subscription that RabbitMQ
   * confirms, or rejects if the latest attempt has failed.
   */
  subscribe({ leaseMs, signal }: ReceiveTerms): Promise<Subscription> {
    if (!this.#isDecided && clock.now() >= this.#triesAgainAt) {
      // Back off exponentially, because the client queues each try during an outage, and a connection has a limited
      // number of channels.
      this.#triesAgainAt = clock.now() + leaseMs * 2 ** this.#tries
      void this.#try(++this.#tries, signal)
    }
    return this.#winner.promise
  }

  close(): Promise<void> {
    this.#winner.reject(new Error('the adapter has closed'))
    return this.#closeAllBut(undefined)
  }

  async #try(number: number, consumer: AbortSignal): Promise<void> {
    try {
      const subscription = await this.openChannel()
      // Only the latest attempt may subscribe. After an outage, all pending attempts get their channels at once. Only
      // one channel is kept, so each message that RabbitMQ pushed to another would waste a delivery.
      if (this.#isDecided || number < this.#tries) return await subscription.close()
      this.#open.add(subscription)
      await subscription.join(consumer)
      if (this.#isDecided) return
      this.#winner.resolve(subscription)
      await this.#closeAllBut(subscription)
    } catch (error) {
      if (number === this.#tries) this.#winner.reject(error)
    }
  }

  async #closeAllBut(winner: Subscription | undefined): Promise<void> {
    this.#isDecided = true
    await Promise.all([...this.#open].filter((each) => each !== winner).map((each) => each.close()))
  }
}
