/**
 * One channel to RabbitMQ, which pushes messages and has no leases and no delays. The channel keeps a time for each message that
 * is not acked, and gives the message back when that time is over:
 *
 *     pushed ──take──▶ claimed ──release with a delay──▶ delayed
 *
 * The prefetch follows the demand. RabbitMQ fixes the prefetch of a subscription at its start, so more demand adds a subscription.
 * A pushed message that no lane takes shows less demand, and ends all subscriptions.
 */
import { Alarm, REAL_CLOCK as clock, waitAtMost } from '../contract/clock.js'
import { type Deferred, deferred } from '../engine/async/deferred.js'
import type { ReceiveTerms } from './broker.js'

export interface AmqpMessage {
  readonly content: Uint8Array
  readonly fields: { readonly redelivered: boolean; readonly routingKey: string }
  readonly properties: {
    readonly messageId?: string
    readonly timestamp?: number
    readonly headers?: Readonly<Record<string, unknown>> | undefined
  }
}

export interface AmqpChannel {
  prefetch(count: number): PromiseLike<unknown>
  consume(queue: string, onMessage: (message: AmqpMessage | null) => void): PromiseLike<{ consumerTag: string }>
  cancel(consumerTag: string): PromiseLike<unknown>
  ack(message: AmqpMessage): void
  nack(message: AmqpMessage, allUpTo: boolean, requeue: boolean): void
  close(): PromiseLike<unknown>
  on(event: string, listener: (error?: Error) => void): unknown
}

/** How long a pushed message waits for a lane. */
const PUSHED_MS = 1_000
/** The push that follows an ack needs a moment. */
const MIN_WAIT_MS = 10
/** With more delayed messages the prefetch stops growing. Otherwise a handler that always fails would load the whole queue. */
const MAX_DELAYED = 1_000

export class RabbitChannel {
  /** The messages in each state, and when they go back. */
  readonly #pushed = new Map<AmqpMessage, number>()
  readonly #claimed = new Map<AmqpMessage, number>()
  readonly #delayed = new Map<AmqpMessage, number>()
  readonly #alarm = new Alarm(clock, () => this.#giveBackOverdue())
  readonly #signals = new WeakSet<AbortSignal>()
  /** The running subscriptions, the sum of their prefetches, and their messages that are not acked. */
  #window = emptyWindow()
  /** Changes of the subscriptions run one by one, because a prefetch applies to the next subscription. */
  #changing: Promise<unknown> = Promise.resolve()
  #arrival: Deferred<void> | undefined
  #closedBy: Error | undefined

  constructor(
    readonly channel: AmqpChannel,
    readonly queue: string,
  ) {
    channel.on('error', (error) => this.#onClosed(error))
    channel.on('close', () => this.#onClosed())
  }

  async take(max: number, { leaseMs, waitMs, signal }: ReceiveTerms): Promise<AmqpMessage[]> {
    if (signal.aborted) return []
    if (!this.#signals.has(signal)) signal.addEventListener('abort', () => this.#unsubscribe())
    this.#signals.add(signal)
    const missing = max - this.#pushed.size - (this.#window.prefetch - this.#window.unacked.size)
    if (missing > 0 && this.#delayed.size < MAX_DELAYED && !this.#closedBy) await this.#subscribe(missing)
    if (this.#pushed.size === 0 && !signal.aborted && !this.#closedBy) {
      this.#arrival ??= deferred()
      await waitAtMost(clock, Math.max(waitMs, MIN_WAIT_MS), this.#arrival.promise)
      // Otherwise the promise would gather a callback for each empty wait.
      if (this.#pushed.size === 0) this.#wake()
    }
    if (this.#closedBy) throw this.#closedBy
    const messages = [...this.#pushed.keys()].slice(0, max)
    for (const message of messages) {
      this.#pushed.delete(message)
      this.#keep(this.#claimed, message, leaseMs)
    }
    return messages
  }

  settle(message: AmqpMessage, how: 'ack' | 'reject'): boolean {
    return this.#claimed.delete(message) && this.#send(message, how)
  }

  async release(message: AmqpMessage, delayMs: number): Promise<boolean> {
    if (!this.#claimed.delete(message)) return false
    if (delayMs > 0) return this.#keep(this.#delayed, message, delayMs)
    return this.#giveBack(message)
  }

  extend(message: AmqpMessage, leaseMs: number): boolean {
    return this.#claimed.has(message) && this.#keep(this.#claimed, message, leaseMs)
  }

  /** RabbitMQ requeues all messages of a closed channel. */
  async close(): Promise<void> {
    await this.#changing
    if (!this.#closedBy) await this.channel.close()
  }

  #subscribe(prefetch: number): Promise<void> {
    const window = this.#window
    window.prefetch += prefetch
    return this.#change(async () => {
      await this.channel.prefetch(prefetch)
      const { consumerTag } = await this.channel.consume(this.queue, (message) => {
        // The server has ended the subscription, because the queue was deleted, say.
        if (!message) return this.#unsubscribe()
        window.unacked.add(message)
        this.#keep(this.#pushed, message, PUSHED_MS)
        this.#wake()
      })
      window.tags.push(consumerTag)
    })
  }

  #unsubscribe(): void {
    const { tags } = this.#window
    this.#window = emptyWindow()
    void this.#change(async () => {
      for (const tag of tags) await this.channel.cancel(tag)
    })
    this.#wake()
  }

  #change(work: () => Promise<void>): Promise<void> {
    const changed = this.#changing.then(work)
    this.#changing = changed.catch(() => {})
    return changed
  }

  #keep(state: Map<AmqpMessage, number>, message: AmqpMessage, ms: number): true {
    const dueAt = clock.now() + ms
    state.set(message, dueAt)
    this.#alarm.setTo(dueAt)
    return true
  }

  #giveBackOverdue(): void {
    const now = clock.now()
    if ([...this.#pushed.values()].some((dueAt) => dueAt <= now)) this.#unsubscribe()
    for (const state of [this.#pushed, this.#claimed, this.#delayed]) {
      for (const [message, dueAt] of state) {
        if (dueAt > now) this.#alarm.setTo(dueAt)
        else if (state.delete(message)) void this.#giveBack(message)
      }
    }
  }

  async #giveBack(message: AmqpMessage): Promise<boolean> {
    // Otherwise a subscription that is ending would get the message again.
    await this.#changing
    return this.#send(message, 'requeue')
  }

  #send(message: AmqpMessage, how: 'ack' | 'reject' | 'requeue'): boolean {
    this.#window.unacked.delete(message)
    try {
      if (how === 'ack') this.channel.ack(message)
      else this.channel.nack(message, false, how === 'requeue')
      return true
    } catch {
      // The channel is closing, which ends the claim.
      return false
    }
  }

  #onClosed(error = new Error('the channel to RabbitMQ has closed')): void {
    this.#closedBy ??= error
    for (const state of [this.#pushed, this.#claimed, this.#delayed]) state.clear()
    this.#alarm.stop()
    this.#wake()
  }

  #wake(): void {
    this.#arrival?.resolve()
    this.#arrival = undefined
  }
}

function emptyWindow(): { prefetch: number; readonly tags: string[]; readonly unacked: Set<AmqpMessage> } {
  return { prefetch: 0, tags: [], unacked: new Set() }
}
