/**
 * Tells whether the failures of a step come from bad input. The victim of an overload succeeds in a retry, and a bad message never does.
 */
import { Outliers } from './outliers.ts'

/** Two messages have this many retries by default. With fewer, one burst of refusals could look like bad input. */
const HOPELESS_RETRIES = 8

export class BadInput {
  readonly #attempts = new Outliers<'first' | 'retry'>()
  #retriesSinceSuccess = 0

  /** Retries keep failing although lanes have closed, while most first attempts succeed. */
  get explainsFailures(): boolean {
    return this.#retriesSinceSuccess >= HOPELESS_RETRIES && this.#attempts.has('retry')
  }

  addCall(isRetry: boolean, ms: number, hasFailed: boolean): void {
    this.#attempts.addCall(isRetry ? 'retry' : 'first', ms, hasFailed)
    if (isRetry && !hasFailed) this.#retriesSinceSuccess = 0
  }

  onLaneClosedByRetry(): void {
    this.#retriesSinceSuccess += 1
  }
}
