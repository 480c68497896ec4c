/** Gives each consumer of an adapter its own puller. Several sources may share an adapter, each with its own lease and stop. */
import { REAL_CLOCK as clock, waitAtMost } from '../../contract/runtime/clock.ts'
import type { ReceiveTerms } from '../broker.ts'
import type { Intake, Message } from './intake.ts'

/** A little more than a pull of JetStream lasts. A silent one must not keep the messages claimed. */
const LAST_REQUESTS_MS = 1_500

export interface Puller {
  readonly intake: Intake
  receive(max: number, terms: ReceiveTerms): Promise<Message[]>
  /** Fulfils when the puller holds no message, and can get none. */
  stop(): Promise<void>
}

export class Pullers {
  readonly make: (leaseMs: number) => Puller
  /** The signal of the terms stands for the consumer. */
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

  /** Returns a promise during a stop. An open request would get a released message again, which costs its position and a delivery. */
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
