/**
 * Requeues the messages of a stop, so that a quorum queue keeps their order.
 *
 * When about 32 settlements of a channel are on their way to such a queue, RabbitMQ groups the further ones by subscription, and
 * each fetch counts as a subscription. AMQP confirms no requeue. So they go in small groups, and the queue's length shows their arrival.
 */
import { REAL_CLOCK as clock, sleep, waitAtMost } from '../../contract/runtime/clock.ts'
import type { Arrived } from './channel.ts'
import { type AmqpChannel, openChannel, type RabbitMqClient } from './client.ts'

const GROUP_SIZE = 15
/** The rest then goes at once, because a stop has a deadline. */
const MAX_PACING_MS = 3_000
/** About half a second. A group that does not show by then has gone to another consumer, so no order is left to keep. */
const MAX_POLLS = 30

export class Returns {
  readonly client: RabbitMqClient
  readonly queue: string
  readonly cancelled: Promise<unknown>
  readonly #waiting: Arrived[] = []
  /** The subscriptions of all messages so far. A fetched message stands for its own. */
  readonly #origins = new Set<unknown>()
  #count = 0
  #hasOtherConsumers = false
  #sending: Promise<void> | undefined

  /** Before `cancelled` has fulfilled, RabbitMQ would push a requeued message to this worker again. */
  constructor(client: RabbitMqClient, queue: string, cancelled: Promise<unknown>) {
    this.client = client
    this.queue = queue
    this.cancelled = cancelled
  }

  /** Fulfils when no message waits. Never rejects. */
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

  /** Reads the length on a channel of its own, because RabbitMQ closes that channel if the user lacks the permission. */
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
      // Not awaited, because a message that came meanwhile would miss its group.
      observer.close().then(undefined, () => {})
    }
  }

  async #sendGroups(observer: AmqpChannel): Promise<void> {
    const sending = this.#sending
    const readLength = async (): Promise<number> => (await observer.checkQueue?.(this.queue))?.messageCount ?? 0
    let length = await readLength()
    // The first message goes alone, because many acks may still be on their way.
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

  /** Two channels keep no order. */
  get #nextGroupSize(): number {
    const group = this.#waiting.slice(0, GROUP_SIZE)
    const end = group.findIndex(({ channel }) => channel !== group[0]?.channel)
    return end < 0 ? group.length : end
  }

  /** Returns how many messages it has requeued. */
  #send(count: number): number {
    return this.#waiting.splice(0, count).filter(({ channel, message }) => channel.send(message, 'release')).length
  }
}
