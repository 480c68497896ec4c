/**
 * Gets the messages for the claims of the engine: first those that are due on the shelf, and then new ones from the adapter.
 *
 *     busy ──a receive finds nothing──▶ idle ──a message comes──▶ busy
 *
 * A busy receiver asks for all free lanes, and does not wait. An idle one waits for one message, and leaves the lanes to other
 * sources meanwhile. If a message on the shelf becomes due first, the receive goes on, and puts its own message there.
 */

import type { ClaimRequest } from '../contract/driver/driver.ts'
import type { Warn } from '../contract/monitoring/warning-codes.ts'
import { type Clock, sleep, waitAtMost } from '../contract/runtime/clock.ts'
import { checkMessages } from './answers.ts'
import { Arrival } from './arrival.ts'
import type { Broker, BrokerMessage, ReceiveTerms } from './broker.ts'
import type { OrderedStop } from './ordered-stop.ts'
import type { Shelf } from './shelf.ts'

/** A stop awaits the receive, so the wait is short. */
export const WAIT_MS = 1_000
/** The shortest time between two receives of an idle source. */
const POLL_MS = 200

export interface Received {
  readonly arrivals: readonly Arrival[]
  /** A part of their leases is over. */
  readonly areFromShelf?: boolean
  /** The queue is empty, and the next receive is due in so many milliseconds. */
  readonly pollMs?: number
}

type Request = ClaimRequest & Pick<ReceiveTerms, 'signal' | 'demand' | 'canSpareDelivery' | 'checkLimit'>

/** The running consumers of each adapter, by the signals of their claims. Several sources may share an adapter. */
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
  /** The receive of each consumer that has outlived its claim. */
  readonly #overtaken = new Map<AbortSignal, Promise<void>>()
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

  /** Set while all consumers stop. Beside a running one, a stop has no order to keep. */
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
    const pause = obstacle === undefined ? this.#overtaken.get(signal) : this.#pause(obstacle)
    if (pause === undefined && !this.#isIdle) return this.#behindShelf(await this.#ask(request, max, 0), request)
    request.onWait?.()
    // After a wait the lanes may be busy. So only the next claim takes the due messages.
    return (await (pause === undefined ? this.#wait(request) : shelf.unlessDue(pause))) || { arrivals: [] }
  }

  /** The last consumer of a source empties the shelf, and the last of an adapter closes it. */
  async leave(consumer: AbortSignal): Promise<void> {
    if (!this.#consumers.delete(consumer)) return
    const overtaken = this.#overtaken.get(consumer)
    // An open receive would get the released messages again, which costs each of them a delivery.
    if (overtaken !== undefined) await waitAtMost(this.clock, 1.5 * WAIT_MS, overtaken)
    if (this.#consumers.size > 0) this.stop?.passTurn()
    else await waitAtMost(this.clock, 2 * WAIT_MS, Promise.all([this.stop?.finish(), this.shelf.releaseAll()]))
    if (this.#ofAdapter.delete(consumer) && this.#ofAdapter.size === 0) await this.broker.close?.()
  }

  /** New messages must not overtake those that the engine has released during the receive. */
  #behindShelf(received: Received, { max, signal }: Request): Received {
    if (!this.shelf.mayHaveReady || signal.aborted) return received
    for (const arrival of received.arrivals) this.shelf.add(arrival, 0)
    return { arrivals: this.shelf.take(max), areFromShelf: true }
  }

  /** Fulfils with `undefined` if a message on the shelf becomes due first. */
  async #wait(request: Request): Promise<Received | undefined> {
    const asking = this.#ask(request, 1, WAIT_MS)
    const received = await this.shelf.unlessDue(asking)
    // A queue is not empty while the messages of a key wait for the end of its cooldown.
    if (received?.pollMs && this.shelf.cooldowns.isAnyRunning)
      return void (await this.shelf.unlessDue(sleep(this.clock, received.pollMs)))
    if (received) return received
    const shelve = ({ arrivals }: Received): void => {
      for (const arrival of arrivals) this.shelf.add(arrival, 0)
    }
    // The next receive meets the same error.
    const shelving = asking.then(shelve, () => {})
    const ending = waitAtMost(this.clock, request.leaseMs, shelving)
    this.#overtaken.set(
      request.signal,
      ending.then(() => void this.#overtaken.delete(request.signal)),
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
    // Only a wait shows that the queue is empty.
    if (!this.#isIdle || waitMs === 0) return { arrivals }
    if (obstacle !== undefined) await this.#pause(obstacle)
    return isWaiting || obstacle !== undefined
      ? { arrivals }
      : { arrivals, pollMs: Math.max(1, sentAt + POLL_MS - clock.now()) }
  }

  /** Releases the messages of a wrong answer, and of one that comes after the end of the stop. */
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
