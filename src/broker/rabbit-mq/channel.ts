/**
 * One channel to RabbitMQ, which has no leases and no delays. The channel owns each of its messages until it settles that message:
 *
 *     arrived ──claim──▶ claimed ──release with a delay──▶ delayed
 *
 * A message goes back to the queue when its lease or its delay is over. One that has only arrived waits without a limit.
 */
import { Alarm, REAL_CLOCK as clock, type Timer } from '../../contract/runtime/clock.ts'
import type { Load } from '../load.ts'
import type { AmqpChannel, AmqpMessage } from './client.ts'

/** From RabbitMQ 4.3 on, only a `'retry'` counts towards the delivery limit of a quorum queue. */
type Requeue = 'release' | 'retry'
type Settlement = Requeue | 'ack' | 'dead-letter'

/** A message with its channel, because its tag would mean another message on any other channel. */
export interface Arrived {
  readonly channel: RabbitChannel
  readonly message: AmqpMessage
}

/** The prefetch of one subscription. */
export interface Window {
  readonly size: number
  unsettled: number
}

export class RabbitChannel {
  readonly amqp: AmqpChannel
  readonly delayed: Load
  readonly onClosed: () => void
  /** Gets each claimed message that goes back without a settlement. */
  readonly onLost: (message: AmqpMessage) => void
  readonly #unsettled = new Map<AmqpMessage, Window | undefined>()
  readonly #leases = new Map<AmqpMessage, number>()
  readonly #delays = new Map<AmqpMessage, Timer>()
  readonly #alarm = new Alarm(clock, () => this.#endLeases())
  #closedBy: Error | undefined
  /** Settlements wait while a hold lasts. */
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

  /** A fetched message has no window. */
  onArrived(message: AmqpMessage, window: Window | undefined): void {
    this.#unsettled.set(message, window)
    if (window) window.unsettled += 1
  }

  windowOf(message: AmqpMessage): Window | undefined {
    return this.#unsettled.get(message)
  }

  /** Each of these calls returns false if the channel does not own the message any more. */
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

  /** Sends no settlement until `work` has ended, for `maxMs` at most. So RabbitMQ pushes nothing into a full prefetch. */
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

  /** RabbitMQ requeues all messages of a closed channel. Never rejects, because a channel that cannot close is lost already. */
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
      // The channel is closing, which ends the claim.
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
