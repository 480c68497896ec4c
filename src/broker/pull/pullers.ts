/** Gives each consumer of an adapter its own puller. Several sources may share an adapter, each with its own lease and stop. */
import type { ReceiveTerms } from '../broker.js'
import type { Message } from './intake.js'

export interface Puller {
  receive(max: number, terms: ReceiveTerms): Promise<Message[]>
  /** Fulfils when the puller holds no message, and can get none. */
  stop(): Promise<void>
}

export class Pullers {
  /** The signal of the terms stands for the consumer. */
  readonly #running = new Map<AbortSignal, Puller>()
  readonly #stops = new Set<Promise<unknown>>()

  constructor(readonly make: (leaseMs: number) => Puller) {}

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

  async close(): Promise<void> {
    for (const signal of this.#running.keys()) this.#stop(signal)
    await Promise.all(this.#stops)
  }

  #stop(signal: AbortSignal): void {
    const puller = this.#running.get(signal)
    if (!puller) return
    this.#running.delete(signal)
    const stop = puller.stop().finally(() => this.#stops.delete(stop))
    this.#stops.add(stop)
  }
}
