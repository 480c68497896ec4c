/** A liveness probe that tests the worker. It never calls the store, because a restart cannot fix the store. */
import type { FlowReport } from 'millrace'

/** Far above the `timeoutMs` of each step. */
const HANGING_MS = 60_000

export class Liveness {
  readonly maxSilenceMs: number
  #aliveAt = performance.now()

  constructor(maxSilenceMs: number) {
    this.maxSilenceMs = maxSilenceMs
  }

  /** A worker also reports while it is idle, and while its store is down. */
  readonly onReport = ({ details = [] }: FlowReport): void => {
    if (details.every((step) => step.runningMs < HANGING_MS)) this.#aliveAt = performance.now()
  }

  get isAlive(): boolean {
    return performance.now() - this.#aliveAt < this.maxSilenceMs
  }
}
