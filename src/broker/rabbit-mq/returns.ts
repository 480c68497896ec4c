/**
 * Requeues many messages so that a quorum queue keeps their order. `subscription.ts` uses it during a shutdown, and
 * when a paused pipeline returns its prefetched messages.
 *
 * When about 32 acks or requeues from one channel are in transit to a quorum queue, RabbitMQ groups any further ones by
 * subscription, which reorders them. A message that was fetched with `basic.get` counts as a subscription of its own.
 * AMQP does not confirm a requeue. So the messages are sent in small groups, and the queue's length is polled to see
 * when each group has arrived.
 */
import { REAL_CLOCK as clock, sleep, waitAtMost } from '../../contract/runtime/clock.ts'
import type { Arrived } from './channel.ts'
import { type AmqpChannel, openChannel, type RabbitMqClient } from './client.ts'

const GROUP_SIZE = 15
/** How long messages are sent in groups. The rest is then sent at once, because a shutdown has a deadline. */
const MAX_PACING_MS = 3_000
/**
 * How often to poll for a group's arrival, about half a second in total. If the queue has not grown by then, another
 * consumer has taken the messages, so there is no order left to keep.
 */
const MAX_POLLS = 30

export class Returns {
  readonly client: RabbitMqClient
  readonly queue: string
  readonly cancelled: Promise<unknown>
  readonly #waiting: Arrived[] = []
  /** The distinct subscriptions from which the messages came. Each fetched message counts as a separate one. */
  readonly #origins = new Set<unknown>()
  #count = 0
  #hasOtherConsumers = false
  #sending: Promise<void> | undefined

  /**
   * `cancelled` resolves when the worker's subscriptions are cancelled. Until then, RabbitMQ would push a requeued
   * message straight back to this worker.
   */
  constructor(client: RabbitMqClient, queue: string, cancelled: Promise<unknown>) {
    this.client = client
    this.queue = queue
    this.cancelled = cancelled
  }

  /** Set while messages are being requeued. Resolves when all have been sent, and never rejects. */
  get sending(): Promise<void> | undefined {
    return this.#sending
  }

  add(arrived: Arrived): void {
    this.#waiting.push(arrived)
    this.#origins.add(arrived.channel.windowOf(arrived.message) ?? arrived)
    this.#count += 1
    this.#sending ??= this.#sendAll()
  }

  async #sendAll(): Promise<void> {
    await waitAtMost(clock, MAX_PACING_MS, this.#pace())
    this.#send(this.#waiting.length)
    this.#sending = undefined
  }

  /**
   * Sends the messages in groups, if their order is at risk. It reads the queue's length on a separate channel, because
   * RabbitMQ closes the channel if the user lacks that permission.
   */
  async #pace(): Promise<void> {
    await this.cancelled
    const isPlain = this.#origins.size === 1 && this.#count <= GROUP_SIZE
    const channel = this.#waiting[0]?.channel
    if (isPlain || this.#hasOtherConsumers || !channel?.amqp.checkQueue || channel.closedBy) return
    const observer = await openChannel(this.client)
    observer.on('error', () => {})
    try {
      await this.#sendGroups(observer)
    } finally {
      // Do not await the close, because a message that was added meanwhile would miss the grouped sending.
      observer.close().then(undefined, () => {})
    }
  }

  async #sendGroups(observer: AmqpChannel): Promise<void> {
    const sending = this.#sending
    const readLength = async (): Promise<number> => (await observer.checkQueue?.(this.queue))?.messageCount ?? 0
    let length = await readLength()
    // Send the first message alone, because many acks may still be in transit.
    for (let size = 1; size > 0 && this.#sending === sending; size = this.#nextGroupSize) {
      const [before, expected] = [length, length + this.#send(size)]
      for (let polls = 0; length < expected; polls += 1) {
        this.#hasOtherConsumers = length < before || polls === MAX_POLLS
        if (this.#hasOtherConsumers) return
        await sleep(clock, polls)
        length = await readLength()
      }
    }
  }

  /** The size of the next group. A group never spans two channels, because there is no order between channels. */
  get #nextGroupSize(): number {
    const group = this.#waiting.slice(0, GROUP_SIZE)
    const end = group.findIndex(({ channel }) => channel !== group[0]?.channel)
    return end < 0 ? group.length : end
  }

  /** Requeues the next `count` messages. Returns how many of them their channel still held. */
  #send(count: number): number {
    return this.#waiting.splice(0, count).filter(({ channel, message }) => channel.send(message, 'release')).length
  }
}
