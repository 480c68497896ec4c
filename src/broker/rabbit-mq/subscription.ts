/**
 * Receives messages from one RabbitMQ queue, and buffers them until `rabbit-mq.ts` takes them for a `receive()`. It
 * stays subscribed from the adapter's first `receive()` until its last consumer shuts down. Any gap could delete an
 * auto-delete queue, or make a single-active-consumer queue switch to another consumer.
 *
 * While the prefetch is full and cannot grow, further messages are fetched one by one with `basic.get`. That uses a
 * second channel, because some queues refuse a fetch by closing the channel. Messages on two channels can overtake each
 * other. So acks and requeues are delayed during a fetch, because they would free prefetch capacity, and RabbitMQ would
 * push a message on the first channel.
 */
import { REAL_CLOCK as clock, waitAtMost } from '../../contract/runtime/clock.ts'
import type { ReceiveTerms } from '../broker.ts'
import { Load } from '../load.ts'
import { type Arrived, RabbitChannel, type Window } from './channel.ts'
import {
  type AmqpChannel,
  type AmqpMessage,
  CANCEL_REASON,
  explainTimeout,
  hasVersion,
  openChannel,
  type RabbitMqClient,
} from './client.ts'
import type { Demand } from './demand.ts'
import { countInHeader } from './messages.ts'
import { Pause } from './pause.ts'
import { PUSH_MS, Pushes } from './pushes.ts'
import { Returns } from './returns.ts'

/**
 * The minimum wait for a message, even with a `waitMs` of 0, because the push that follows an ack takes a moment to
 * arrive.
 */
const MIN_WAIT_MS = 10
/**
 * How often to fetch while waiting. When the prefetch is full, RabbitMQ pushes nothing that would announce new
 * messages.
 */
const POLL_MS = 200

export class Subscription {
  readonly client: RabbitMqClient
  readonly queue: string
  readonly demand: Demand
  readonly onLost: RabbitChannel['onLost']
  readonly channel: RabbitChannel
  readonly #delayed = new Load()
  readonly #arrived: (Arrived & { readonly at: number })[] = []
  readonly #consumers = new Set<AbortSignal>()
  readonly #pause = new Pause({
    hasSurplus: () => this.#hasSurplus,
    giveBack: () => this.#giveBack(),
    restore: () => this.#pushes.replaceAll(this.demand.prefetch),
  })
  #subscribing: Promise<void> | undefined
  #pushes: Pushes
  /** Requeues released messages in order. Set from the shutdown of the last consumer until another consumer joins. */
  #returns: Returns | undefined
  #terms: ReceiveTerms | undefined
  #fetcher: Promise<RabbitChannel> | 'refused' | undefined
  #fetching: Promise<string | undefined> | undefined
  #pinging: Promise<void> | undefined
  /**
   * True if a full wait has found the queue empty, and no message has arrived since. The worker sends no pings while it
   * is idle.
   */
  #isIdle = false
  #change: PromiseWithResolvers<void> | undefined

  constructor(
    client: RabbitMqClient,
    amqp: AmqpChannel,
    queue: string,
    demand: Demand,
    onLost: RabbitChannel['onLost'],
  ) {
    this.client = client
    this.queue = queue
    this.demand = demand
    this.onLost = onLost
    this.channel = this.#own(amqp)
    this.#pushes = this.#newPushes()
  }

  /**
   * Registers a consumer, and subscribes to the queue if necessary. Resolves when RabbitMQ has confirmed the
   * subscription.
   */
  join(consumer: AbortSignal): Promise<void> {
    if (consumer.aborted) return Promise.resolve()
    if (!this.#consumers.has(consumer)) consumer.addEventListener('abort', () => this.#leave(consumer))
    this.#consumers.add(consumer)
    this.#returns = undefined
    this.#subscribing ??= this.#subscribe()
    return this.#subscribing
  }

  async take(max: number, terms: ReceiveTerms): Promise<Arrived[]> {
    const { leaseMs, waitMs, signal } = terms
    if (signal.aborted) return []
    this.#terms = terms
    const resuming = this.#pause.onRequest()
    if (resuming !== undefined) await waitAtMost(clock, leaseMs, resuming)
    const [oldest] = this.#arrived
    if (oldest && this.demand.tryShrink(oldest.at)) this.#pushes.shrinkTo(this.demand.prefetch)
    const wasSubscribed = this.#pushes.isOpen
    // If `#subscribing` is unset, an earlier consumer's shutdown has cancelled the subscription, but the channel is
    // still open because that consumer's handlers are still running. Resubscribe with a timeout.
    if (this.#subscribing === undefined) void this.#closeIfSilent(this.join(signal), leaseMs)
    else void this.join(signal)
    const mustPing = waitMs > 0 && wasSubscribed && !this.#isIdle && this.#mustWait(signal)
    const isSilent = mustPing && !(await this.#answersPing(terms))
    if (!isSilent) await this.#awaitMessage(terms)
    if (this.channel.closedBy) throw this.channel.closedBy
    // If this call has not waited on a confirmed, responsive subscription, an empty result does not mean that the queue
    // is empty.
    if (!wasSubscribed || isSilent) terms.onWaiting?.()
    else if (mustPing) this.#isIdle = !signal.aborted && this.channel.unsettled === 0
    return this.#arrived.splice(0, max).filter(({ channel, message }) => channel.claim(message, leaseMs))
  }

  /** Requeues a message that has not failed. Returns false if its claim has ended. */
  release(arrived: Arrived): boolean {
    const { channel, message } = arrived
    if (!channel.endLease(message)) return false
    this.#returns?.add(arrived)
    return this.#returns !== undefined || channel.send(message, 'release')
  }

  async close(): Promise<void> {
    this.#pause.stop()
    this.#returnArrived()
    // Loop, because a push or a fetch may bring another message while the previous ones are being requeued.
    while (this.#returns?.sending !== undefined) {
      await this.#returns.sending
      this.#returnArrived()
    }
    const fetcher = this.#fetcher
    this.#fetcher = 'refused'
    const closeFetcher =
      typeof fetcher === 'object' &&
      fetcher.then(
        (channel) => channel.close(),
        () => {},
      )
    await Promise.all([this.channel.close(), closeFetcher])
  }

  #mustWait(consumer: AbortSignal): boolean {
    return this.#arrived.length === 0 && !consumer.aborted && !this.channel.closedBy
  }

  #own(amqp: AmqpChannel): RabbitChannel {
    amqp.on('error', (error) => {
      const reason = explainTimeout(error)
      if (reason) this.#terms?.onTimeout?.(reason)
    })
    return new RabbitChannel(amqp, this.#delayed, () => this.#onChange(), this.onLost)
  }

  #leave(consumer: AbortSignal): void {
    this.#consumers.delete(consumer)
    this.#cancelIfUnused()
    this.#onChange()
  }

  /**
   * Closes the channel if RabbitMQ has not confirmed the subscription within one lease period, so that the adapter
   * opens a new one. A failed subscription has already closed it.
   */
  async #closeIfSilent(joining: Promise<void>, leaseMs: number): Promise<void> {
    await waitAtMost(clock, leaseMs, joining)
    if (!this.#pushes.isOpen && this.#subscribing === joining) void this.channel.close()
  }

  #newPushes(): Pushes {
    const onPush = (message: AmqpMessage, window: Window): void => this.#onArrived(this.channel, message, window)
    return new Pushes(this.channel, this.queue, onPush, () => this.#onCancelled())
  }

  /**
   * Called when RabbitMQ cancels the subscription. Version 4.3 does that at a consumer timeout, and takes the messages
   * back. The channel is closed, so that their local claims end too.
   */
  #onCancelled(): void {
    const { channel } = this
    if (channel.unsettled > 0 && hasVersion(channel.amqp, 4, 3)) this.#terms?.onTimeout?.(CANCEL_REASON)
    void channel.close(new Error('RabbitMQ has cancelled the subscription'))
  }

  /**
   * True if a paused pipeline should return its buffered messages. It must not while any message is claimed, because a
   * standby consumer could then overtake that message.
   */
  get #hasSurplus(): boolean {
    if (this.demand.fixedPrefetch || this.channel.hasClaims || this.#arrived.length <= 1) return false
    return this.#arrived.every(({ message }) => this.#terms?.canSpareDelivery?.(1 + countInHeader(message)))
  }

  /**
   * Shrinks the prefetch to 1, and requeues the buffered messages. That replaces the subscription, and the new one must
   * first receive one message, so that its prefetch is full. Otherwise it would take a requeued message, and the code
   * that polls the queue's length (`Returns`) would not see the queue grow.
   */
  async #giveBack(): Promise<void> {
    const pushes = this.#pushes
    await pushes.replaceAll(1)
    if (!pushes.isFull) await this.#awaitChange(PUSH_MS)
    if (pushes !== this.#pushes) return
    const surplus = this.#arrived.splice(0)
    const filler = pushes.isFull ? undefined : surplus.shift()
    if (filler?.channel.send(filler.message, 'release')) await this.#awaitChange(PUSH_MS)
    const returns = new Returns(this.client, this.queue, Promise.resolve())
    for (const arrived of surplus) returns.add(arrived)
    await returns.sending
  }

  async #subscribe(): Promise<void> {
    try {
      await this.#pushes.open(this.demand.prefetch)
      this.#cancelIfUnused()
    } catch (error) {
      void this.channel.close()
      throw error
    }
  }

  /**
   * Cancels the subscription as soon as the last consumer begins to shut down. Otherwise each ack during the drain
   * would make RabbitMQ push another message, and waste one of its deliveries.
   */
  #cancelIfUnused(): void {
    const pushes = this.#pushes
    if (!pushes.isOpen || this.#consumers.size > 0) return
    this.#pushes = this.#newPushes()
    this.#subscribing = undefined
    this.#pause.stop()
    const cancelled = Promise.allSettled([pushes.cancel(), this.#fetching])
    this.#returns = new Returns(this.client, this.queue, cancelled)
    void Promise.all([cancelled, this.#terms?.whenReleased?.()]).then(() => this.#returnArrived())
  }

  #returnArrived(): void {
    if (this.#returns) for (const arrived of this.#arrived.splice(0)) this.#returns.add(arrived)
  }

  async #awaitMessage(terms: ReceiveTerms): Promise<void> {
    const { waitMs, signal } = terms
    const endsAt = clock.now() + Math.max(waitMs, MIN_WAIT_MS)
    while (this.#mustWait(signal) && clock.now() < endsAt) {
      if (this.#pushes.isFull) await this.#awaitFetch(terms)
      if (this.#mustWait(signal)) await this.#awaitChange(Math.min(endsAt - clock.now(), POLL_MS))
    }
  }

  /**
   * Returns whether RabbitMQ has answered a ping. An unresponsive server looks just like an empty queue, so the wait
   * for a message starts only after the ping, which also confirms that earlier acks have arrived.
   */
  async #answersPing({ waitMs, signal }: ReceiveTerms): Promise<boolean> {
    const onAnswer = (): void => {
      this.#pinging = undefined
      this.#onChange()
    }
    // Treat a failed ping as answered. It closes the channel, which `take` reports.
    this.#pinging ??= this.#pushes.ping().then(onAnswer, onAnswer)
    const endsAt = clock.now() + waitMs
    while (this.#pinging !== undefined && this.#mustWait(signal) && clock.now() < endsAt)
      await this.#awaitChange(endsAt - clock.now())
    return this.#pinging === undefined
  }

  /**
   * Starts a fetch if none is running, and waits for it. A push or a shutdown ends the wait while the fetch continues,
   * so that an unanswered fetch cannot delay pushed messages.
   */
  async #awaitFetch({ leaseMs, waitMs, signal, onBlocked }: ReceiveTerms): Promise<void> {
    this.#fetching ??= this.#fetch(leaseMs, waitMs > 0).finally(() => {
      this.#fetching = undefined
    })
    const fetching = this.#fetching
    while (this.#fetching === fetching && this.#mustWait(signal)) {
      this.#change ??= Promise.withResolvers<void>()
      await Promise.race([fetching, this.#change.promise])
    }
    const obstacle = this.#mustWait(signal) ? await fetching : undefined
    if (obstacle !== undefined) onBlocked?.(obstacle)
  }

  /**
   * Tries to get another message, by growing the prefetch or else by fetching one. If neither is possible although the
   * queue is not empty, and `explains` is set, it resolves to the reason as a warning text.
   */
  async #fetch(leaseMs: number, explains: boolean): Promise<string | undefined> {
    const growing = this.#pushes.growTo(this.demand.prefetch)
    if (growing !== undefined) return void (await growing)
    const obstacle = this.#delayed.obstacle ?? (await this.#tryFetch(leaseMs))
    if (obstacle === undefined || !explains) return undefined
    const queue = await this.channel.amqp.checkQueue?.(this.queue)
    return queue?.messageCount === 0 ? undefined : obstacle
  }

  /**
   * Fetches one message on the second channel. Resolves to a warning text if the queue does not allow fetches, as a
   * quorum queue with a single active consumer does not.
   */
  async #tryFetch(leaseMs: number): Promise<string | undefined> {
    if (this.#fetcher === 'refused' || !this.channel.amqp.get)
      return `${this.#pushes.prefetch} unsettled messages fill the prefetch. Pass a larger prefetch to rabbitMq()`
    this.#fetcher ??= openChannel(this.client).then((amqp) => this.#own(amqp))
    const fetcher = this.#fetcher
    try {
      const channel = await fetcher
      if (this.#pushes.isFull && this.#consumers.size > 0)
        await this.channel.holdSettlements(leaseMs, async () => {
          const message = await this.#pushes.before(() => channel.amqp.get?.(this.queue))
          if (message) this.#onArrived(channel, message)
        })
      return undefined
    } catch (error) {
      const isRefused = /RESOURCE.LOCKED/.test((error as Error).message)
      if (this.#fetcher === fetcher) this.#fetcher = isRefused ? 'refused' : undefined
      await fetcher.then(
        (channel) => channel.close(),
        () => {},
      )
      if (!isRefused) throw error
      return this.#tryFetch(leaseMs)
    }
  }

  #onArrived(channel: RabbitChannel, message: AmqpMessage, window?: Window): void {
    channel.onArrived(message, window)
    this.#arrived.push({ channel, message, at: clock.now() })
    this.#isIdle = false
    this.#onChange()
  }

  async #awaitChange(ms: number): Promise<void> {
    this.#change ??= Promise.withResolvers<void>()
    const change = this.#change
    await waitAtMost(clock, ms, change.promise)
    // After a timeout, resolve and discard the promise. Otherwise it would accumulate a callback for each empty wait.
    if (this.#change === change) this.#onChange()
  }

  #onChange(): void {
    this.#change?.resolve()
    this.#change = undefined
  }
}
