/**
 * Gets the messages for each claim request that `driver.ts` receives from the engine. It prefers messages that were
 * kept in memory to wait (`shelf.ts`) and are now due. Otherwise it calls the adapter's `receive()`.
 *
 *     busy ──a receive finds nothing──▶ idle ──a message arrives──▶ busy
 *
 * While busy, it asks for as many messages as were requested, without waiting. While idle, it long-polls for one
 * message, so that other sources can use the concurrency slots meanwhile. If a message in memory becomes due during
 * that poll, the engine gets that message. The poll continues in the background, and its result is kept in memory for a
 * later request.
 */

import type { ClaimRequest } from '../contract/driver/driver.ts'
import type { Warn } from '../contract/monitoring/warning-codes.ts'
import { type Clock, sleep, waitAtMost } from '../contract/runtime/clock.ts'
import { checkMessages } from './answers.ts'
import { Arrival } from './arrival.ts'
import type { Broker, BrokerMessage, ReceiveTerms } from './broker.ts'
import type { OrderedStop } from './ordered-stop.ts'
import type { Shelf } from './shelf.ts'

/** How long an idle source long-polls the adapter. It is short because a shutdown waits for the running poll. */
export const WAIT_MS = 1_000
/** The shortest time between two receives of an idle source. */
const POLL_MS = 200

export interface Received {
  readonly arrivals: readonly Arrival[]
  /**
   * True if the messages were waiting in memory instead of coming fresh from the broker, so part of their lease has
   * already elapsed.
   */
  readonly areFromShelf?: boolean
  /** Set if the queue is empty. The next `receive()` is due in this many milliseconds. */
  readonly pollMs?: number
}

type Request = ClaimRequest & Pick<ReceiveTerms, 'signal' | 'demand' | 'canSpareDelivery' | 'checkLimit'>

/**
 * The running consumers of each adapter, identified by their abort signals. Several sources may share an adapter, which
 * is closed only after its last consumer.
 */
const consumersOf = new WeakMap<Broker, Set<AbortSignal>>()

export class Receiver {
  readonly name: string
  readonly broker: Broker
  readonly shelf: Shelf
  readonly stop: OrderedStop | undefined
  readonly clock: Clock
  readonly warn: Warn
  readonly #ofAdapter: Set<AbortSignal>
  readonly #consumers = new Set<AbortSignal>()
  /** For each consumer, a long poll that is still running although its claim request has already returned. */
  readonly #backgroundPolls = new Map<AbortSignal, Promise<void>>()
  readonly #whenReleased = async (): Promise<void> => this.orderedStop?.whenReleased()
  readonly #onTimeout = (reason: string): void =>
    this.warn(
      'MILLRACE_STALLED',
      `the broker has taken back all unsettled messages. They will run again, and each has used up one delivery. This happened because ${reason}.`,
    )
  #isIdle = false

  constructor(name: string, broker: Broker, shelf: Shelf, stop: OrderedStop | undefined, clock: Clock, warn: Warn) {
    this.name = name
    this.broker = broker
    this.shelf = shelf
    this.stop = stop
    this.clock = clock
    this.warn = warn
    this.#ofAdapter = consumersOf.get(broker) ?? new Set()
    consumersOf.set(broker, this.#ofAdapter)
  }

  /**
   * The object that sends releases to the broker oldest first (`OrderedStop`). It is returned only while all consumers
   * are shutting down. If another consumer is still running, there is no order to preserve.
   */
  get orderedStop(): OrderedStop | undefined {
    return this.#consumers.size > 0 && [...this.#consumers].every(({ aborted }) => aborted) ? this.stop : undefined
  }

  async receive(request: Request): Promise<Received> {
    const { max, signal } = request
    const { shelf } = this
    this.#consumers.add(signal)
    this.#ofAdapter.add(signal)
    const due = shelf.take(max)
    if (due.length > 0) return { arrivals: due, areFromShelf: true }
    const { obstacle } = shelf
    const pause = obstacle === undefined ? this.#backgroundPolls.get(signal) : this.#pause(obstacle)
    if (pause === undefined && !this.#isIdle) return this.#behindShelf(await this.#ask(request, max, 0), request)
    request.onWait?.()
    // If a message that is waiting in memory becomes due during the wait, return nothing, and let the next claim take
    // it. The concurrency slots may have filled meanwhile.
    return (await (pause === undefined ? this.#wait(request) : shelf.unlessDue(pause))) || { arrivals: [] }
  }

  /**
   * Unregisters a consumer that has shut down. The source's last consumer releases all messages that are waiting in
   * memory, and the adapter's last consumer closes the adapter.
   */
  async leave(consumer: AbortSignal): Promise<void> {
    if (!this.#consumers.delete(consumer)) return
    const backgroundPoll = this.#backgroundPolls.get(consumer)
    // Wait for a running poll first. It would receive the released messages again, which costs each of them a delivery.
    if (backgroundPoll !== undefined) await waitAtMost(this.clock, 1.5 * WAIT_MS, backgroundPoll)
    if (this.#consumers.size > 0) this.stop?.passTurn()
    else await waitAtMost(this.clock, 2 * WAIT_MS, Promise.all([this.stop?.finish(), this.shelf.releaseAll()]))
    if (this.#ofAdapter.delete(consumer) && this.#ofAdapter.size === 0) await this.broker.close?.()
  }

  /**
   * Orders newly received messages behind any that the engine has put back into memory during the `receive()`, so that
   * the new messages do not overtake the older ones.
   */
  #behindShelf(received: Received, { max, signal }: Request): Received {
    if (!this.shelf.mayHaveReady || signal.aborted) return received
    for (const arrival of received.arrivals) this.shelf.add(arrival, 0)
    return { arrivals: this.shelf.take(max), areFromShelf: true }
  }

  /** Long-polls for one message. Resolves to `undefined` if a message that is waiting in memory becomes due first. */
  async #wait(request: Request): Promise<Received | undefined> {
    const asking = this.#ask(request, 1, WAIT_MS)
    const received = await this.shelf.unlessDue(asking)
    // Do not report an empty queue while messages may be waiting in memory because a `RetryAfter` has paused their key.
    if (received?.pollMs && this.shelf.cooldowns.isAnyRunning)
      return void (await this.shelf.unlessDue(sleep(this.clock, received.pollMs)))
    if (received) return received
    const shelve = ({ arrivals }: Received): void => {
      for (const arrival of arrivals) this.shelf.add(arrival, 0)
    }
    // Ignore an error of the background poll, because the next `receive()` will meet the same error.
    const shelving = asking.then(shelve, () => {})
    const ending = waitAtMost(this.clock, request.leaseMs, shelving)
    this.#backgroundPolls.set(
      request.signal,
      ending.then(() => void this.#backgroundPolls.delete(request.signal)),
    )
    return undefined
  }

  async #ask(request: Request, max: number, waitMs: number): Promise<Received> {
    const { leaseMs, signal, lanes, demand, canSpareDelivery, checkLimit } = request
    const { broker, clock } = this
    const sentAt = clock.now()
    let isWaiting = false
    let obstacle: string | undefined
    const onWaiting = (): void => {
      isWaiting = true
    }
    const onBlocked = (reason: string): void => {
      obstacle = reason
    }
    const [onTimeout, whenReleased] = [this.#onTimeout, this.stop && this.#whenReleased]
    const messages = await broker.receive(max, {
      leaseMs,
      waitMs,
      signal,
      lanes,
      demand,
      canSpareDelivery,
      checkLimit,
      onBlocked,
      onWaiting,
      onTimeout,
      whenReleased,
    })
    await this.#accept(messages, max, signal)
    this.#isIdle = messages.length === 0
    const arrivals = messages.map((message) => new Arrival(broker, message, leaseMs, clock))
    // Only a `receive()` that has waited and found nothing shows that the queue is empty.
    if (!this.#isIdle || waitMs === 0) return { arrivals }
    if (obstacle !== undefined) await this.#pause(obstacle)
    return isWaiting || obstacle !== undefined
      ? { arrivals }
      : { arrivals, pollMs: Math.max(1, sentAt + POLL_MS - clock.now()) }
  }

  /**
   * Checks the result of `receive()`. If it is invalid, or arrives after the consumer has shut down, releases its
   * messages and rejects.
   */
  #accept(answer: readonly BrokerMessage[], max: number, consumer: AbortSignal): Promise<never> | undefined {
    try {
      checkMessages(this.name, answer, max)
      if (!this.#consumers.has(consumer)) throw consumer.reason
      return undefined
    } catch (error) {
      const messages = Array.isArray(answer) ? answer.filter((message) => message?.receipt !== undefined) : []
      const releases = messages.map(async ({ receipt }) => this.broker.release(receipt, 0))
      return Promise.allSettled(releases).then(() => Promise.reject(error))
    }
  }

  #pause(obstacle: string): Promise<void> {
    this.warn('MILLRACE_BLOCKED', `the source gets no new messages, because ${obstacle}.`)
    return sleep(this.clock, POLL_MS)
  }
}
