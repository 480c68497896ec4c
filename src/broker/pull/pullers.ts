/**
 * Creates a separate `Puller` (the object that requests messages from the broker) for each consumer of an SQS or
 * JetStream adapter, and stops it when that consumer's signal aborts. Several sources may share one adapter, and each
 * has its own lease duration and its own shutdown.
 */
import { REAL_CLOCK as clock, waitAtMost } from '../../contract/runtime/clock.ts'
import type { ReceiveTerms } from '../broker.ts'
import type { Intake, Message } from './intake.ts'

/**
 * How long releases wait for the last pending requests during a shutdown. It is slightly longer than a JetStream pull,
 * and keeps an unanswered pull from delaying the releases further.
 */
const LAST_REQUESTS_MS = 1_500

export interface Puller {
  readonly intake: Intake
  receive(max: number, terms: ReceiveTerms): Promise<Message[]>
  /** Resolves when the puller has released all its messages, and has no request left that could bring more. */
  stop(): Promise<void>
}

export class Pullers {
  readonly make: (leaseMs: number) => Puller
  /**
   * For each running consumer, the object that requests its messages from the broker. A consumer is identified by the
   * abort signal in its `ReceiveTerms`.
   */
  readonly #running = new Map<AbortSignal, Puller>()
  readonly #stops = new Map<Puller, Promise<unknown>>()

  constructor(make: (leaseMs: number) => Puller) {
    this.make = make
  }

  async receive(max: number, terms: ReceiveTerms): Promise<Message[]> {
    const { signal, leaseMs } = terms
    if (signal.aborted) return []
    let puller = this.#running.get(signal)
    if (!puller) {
      puller = this.make(leaseMs)
      this.#running.set(signal, puller)
      signal.addEventListener('abort', () => this.#stop(signal), { once: true })
    }
    return puller.receive(max, terms)
  }

  /**
   * While all consumers are shutting down, returns a promise that resolves when their pending requests have ended, or
   * after `LAST_REQUESTS_MS`. Await it before a release. A pending request would receive the released message again,
   * which costs the message its position and a delivery.
   */
  afterLastRequests(): Promise<void> | undefined {
    if (this.#stops.size === 0 || this.#running.size > 0) return undefined
    const requests = [...this.#stops.keys()].map(({ intake }) => intake.whenRequestsEnded())
    return waitAtMost(clock, LAST_REQUESTS_MS, Promise.all(requests))
  }

  async close(): Promise<void> {
    for (const signal of this.#running.keys()) this.#stop(signal)
    await Promise.all(this.#stops.values())
  }

  #stop(signal: AbortSignal): void {
    const puller = this.#running.get(signal)
    if (!puller) return
    this.#running.delete(signal)
    const stop = puller.stop().finally(() => this.#stops.delete(puller))
    this.#stops.set(puller, stop)
  }
}
