/**
 * Makes RabbitMQ push messages to one channel, as many as the flow has wanted at once.
 *
 * RabbitMQ fixes the prefetch of a subscription at its start, and a cancel would wake a standby. So the prefetch grows by one more
 * subscription on the same channel. With a single active consumer, that one waits and never pushes, and the prefetch stays.
 */
import type { AmqpChannel, AmqpMessage } from './client.js'

/** The default priority changes nothing. But a stream refuses the argument, and so shows its type before it delivers a message. */
const NO_STREAM = { arguments: { 'x-priority': 0 } }
/** The prefetch grows by this share at least. Otherwise a batch that fills slowly would cause a subscription for each member. */
const MIN_GROWTH = 1 / 4

export class Pushes {
  readonly #tags: string[] = []
  #prefetch = 0
  /** The last subscription, until its first push. It is a `'standby'` if a fetch has got a message in its place. */
  #added: 'silent' | 'standby' | undefined
  #adding: Promise<void> | undefined
  /** The channel's prefetch for its next subscription. */
  #asked = 0

  /** `onMessage` gets `null` if RabbitMQ cancels a subscription. */
  constructor(
    readonly amqp: AmqpChannel,
    readonly queue: string,
    readonly onMessage: (message: AmqpMessage | null) => void,
  ) {}

  /** With so many unsettled messages, no push is to be expected. */
  get prefetch(): number {
    return this.#prefetch
  }

  /** RabbitMQ has confirmed the first subscription. */
  get isOpen(): boolean {
    return this.#tags.length > 0
  }

  open(prefetch: number): Promise<void> {
    this.#prefetch = prefetch
    return this.#subscribe(prefetch, this.onMessage)
  }

  /** Returns a promise if it adds a subscription. */
  growTo(wanted: number): Promise<void> | undefined {
    if (wanted <= this.#prefetch || this.#added || !this.isOpen) return undefined
    let uncounted = Math.max(wanted - this.#prefetch, Math.floor(MIN_GROWTH * this.#prefetch))
    this.#added = 'silent'
    this.#adding = this.#subscribe(uncounted, (message) => {
      if (uncounted > 0) this.#added = undefined
      this.#prefetch += uncounted
      uncounted = 0
      this.onMessage(message)
    })
    return this.#adding
  }

  /**
   * Runs a fetch on another channel, and fulfils after all earlier pushes. Only a silent subscription can have pushes on their way,
   * and the answer to any later call on its channel comes behind them.
   */
  async before<M>(fetch: () => PromiseLike<M | false> | undefined): Promise<M | false | undefined> {
    const mayPush = this.#added === 'silent'
    const message = await fetch()
    if (!message || !mayPush) return message
    await this.amqp.checkQueue?.(this.queue)
    if (this.#added) this.#added = 'standby'
    return message
  }

  /** Fulfils when RabbitMQ has answered a call that changes nothing. Unlike `checkQueue`, this call needs no permission. */
  async ping(): Promise<void> {
    await this.amqp.prefetch(this.#asked)
  }

  /** Cancels the newest subscription first. Otherwise it could take over from the single active one. */
  async cancel(): Promise<void> {
    if (this.#adding !== undefined) await this.#adding
    await Promise.all(
      this.#tags
        .splice(0)
        .reverse()
        .map((tag) => this.amqp.cancel(tag)),
    )
  }

  async #subscribe(prefetch: number, onMessage: Pushes['onMessage']): Promise<void> {
    this.#asked = prefetch
    await this.amqp.prefetch(prefetch)
    this.#tags.push((await this.amqp.consume(this.queue, onMessage, NO_STREAM)).consumerTag)
  }
}
