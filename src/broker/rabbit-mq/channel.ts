/**
 * Wraps one AMQP channel, and adds the leases and delayed retries that RabbitMQ lacks by using local timers.
 * `subscription.ts` creates it. The channel tracks each message until it has acked or requeued it:
 *
 *     arrived ──claim──▶ claimed ──release with a delay──▶ delayed
 *
 * A message is requeued when its lease expires or its delay elapses. A message that has arrived but is not claimed yet
 * has no time limit.
 */
import { Alarm, REAL_CLOCK as clock, type Timer } from '../../contract/runtime/clock.ts'
import type { Load } from '../load.ts'
import type { AmqpChannel, AmqpMessage } from './client.ts'

/**
 * The two ways to requeue a message. From RabbitMQ 4.3 on, only `'retry'` counts towards the delivery limit of a quorum
 * queue.
 */
type Requeue = 'release' | 'retry'
type Settlement = Requeue | 'ack' | 'dead-letter'

/**
 * A message together with the channel that delivered it. A delivery tag is valid only on that channel, and would
 * identify a different message on another.
 */
export interface Arrived {
  readonly channel: RabbitChannel
  readonly message: AmqpMessage
}

/** The prefetch window of one AMQP subscription: its prefetch count, and how many of its messages are unsettled. */
export interface Window {
  readonly size: number
  unsettled: number
}

export class RabbitChannel {
  readonly amqp: AmqpChannel
  readonly delayed: Load
  readonly onClosed: () => void
  /**
   * Called for each claimed message that returns to the queue without an ack or a requeue by this process, because its
   * lease has expired or the channel has closed.
   */
  readonly onLost: (message: AmqpMessage) => void
  readonly #unsettled = new Map<AmqpMessage, Window | undefined>()
  readonly #leases = new Map<AmqpMessage, number>()
  readonly #delays = new Map<AmqpMessage, Timer>()
  readonly #alarm = new Alarm(clock, () => this.#endLeases())
  #closedBy: Error | undefined
  /**
   * The number of running `holdSettlements` calls. While it is above 0, acks and requeues are buffered instead of sent.
   */
  #holds = 0
  readonly #heldBack: (() => unknown)[] = []

  constructor(amqp: AmqpChannel, delayed: Load, onClosed: () => void, onLost: (message: AmqpMessage) => void) {
    this.amqp = amqp
    this.delayed = delayed
    this.onClosed = onClosed
    this.onLost = onLost
    amqp.on('error', (error) => this.#forgetAll(error))
    amqp.on('close', () => this.#forgetAll())
  }

  get closedBy(): Error | undefined {
    return this.#closedBy
  }

  get unsettled(): number {
    return this.#unsettled.size
  }

  get hasClaims(): boolean {
    return this.#leases.size > 0
  }

  /** Registers a received message. `window` is `undefined` if the message was fetched with `get` instead of pushed. */
  onArrived(message: AmqpMessage, window: Window | undefined): void {
    this.#unsettled.set(message, window)
    if (window) window.unsettled += 1
  }

  windowOf(message: AmqpMessage): Window | undefined {
    return this.#unsettled.get(message)
  }

  /**
   * Starts or renews the lease of a message. This method and the following ones return false if the channel no longer
   * holds the message.
   */
  claim(message: AmqpMessage, leaseMs: number): boolean {
    if (!this.#unsettled.has(message)) return false
    const endsAt = clock.now() + leaseMs
    this.#leases.set(message, endsAt)
    this.#alarm.setTo(endsAt)
    return true
  }

  extend(message: AmqpMessage, leaseMs: number): boolean {
    return this.#leases.has(message) && this.claim(message, leaseMs)
  }

  endLease(message: AmqpMessage): boolean {
    return this.#leases.delete(message)
  }

  settle(message: AmqpMessage, how: 'ack' | 'dead-letter'): boolean {
    return this.endLease(message) && this.send(message, how)
  }

  requeue(message: AmqpMessage, delayMs: number, how: Requeue): boolean {
    if (!this.endLease(message)) return false
    if (delayMs <= 0) return this.send(message, how)
    const onDue = (): void => {
      this.#endDelay(message)
      this.send(message, how)
    }
    this.#delays.set(message, clock.after(delayMs, onDue))
    this.delayed.add(message.content)
    return true
  }

  send(message: AmqpMessage, how: Settlement): boolean {
    const window = this.windowOf(message)
    if (!this.#unsettled.delete(message)) return false
    if (this.#holds === 0) return this.#write(message, how, window)
    this.#heldBack.push(() => this.#write(message, how, window))
    return true
  }

  /**
   * Buffers all acks and requeues until `work` has finished, or for `maxMs` at most. A full prefetch then stays full,
   * so RabbitMQ pushes no new message meanwhile.
   */
  async holdSettlements(maxMs: number, work: () => Promise<unknown>): Promise<void> {
    let isHolding = true
    const end = (): void => {
      if (isHolding && --this.#holds === 0) this.#flush()
      isHolding = false
    }
    this.#holds += 1
    const timer = clock.after(maxMs, end, { unref: true })
    try {
      await work()
    } finally {
      timer.stop()
      end()
    }
  }

  /**
   * Closes the channel, which makes RabbitMQ requeue all its unsettled messages. Never rejects, because a channel that
   * fails to close is already broken.
   */
  async close(reason?: Error): Promise<void> {
    if (this.#closedBy) return
    this.#flush()
    this.#forgetAll(reason)
    try {
      await this.amqp.close()
    } catch {}
  }

  #flush(): void {
    for (const write of this.#heldBack.splice(0)) write()
  }

  #write(message: AmqpMessage, how: Settlement, window: Window | undefined): boolean {
    if (window) window.unsettled -= 1
    try {
      if (how === 'ack') this.amqp.ack(message)
      else if (how === 'retry' && this.amqp.reject) this.amqp.reject(message, true)
      else this.amqp.nack(message, false, how !== 'dead-letter')
      return true
    } catch {
      // The call throws if the channel is closing. RabbitMQ then requeues the message, so the claim has ended.
      return false
    }
  }

  #endLeases(): void {
    const now = clock.now()
    for (const [message, endsAt] of this.#leases) {
      if (endsAt > now) this.#alarm.setTo(endsAt)
      else {
        this.onLost(message)
        this.requeue(message, 0, 'retry')
      }
    }
  }

  #endDelay(message: AmqpMessage): void {
    this.#delays.get(message)?.stop()
    this.#delays.delete(message)
    this.delayed.remove(message.content)
  }

  #forgetAll(error = new Error('the channel to RabbitMQ has closed')): void {
    this.#closedBy ??= error
    for (const message of this.#delays.keys()) this.#endDelay(message)
    for (const message of this.#leases.keys()) this.onLost(message)
    this.#unsettled.clear()
    this.#leases.clear()
    this.#alarm.stop()
    this.onClosed()
  }
}
