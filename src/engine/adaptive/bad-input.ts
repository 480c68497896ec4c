/**
 * Detects whether a handler's or a stage's calls fail because their messages are bad, rather than because the called
 * service is overloaded. `Tuner`, which implements the `adaptive()` concurrency, then does not lower the concurrency
 * for those failures.
 *
 * Retries show the difference: a message that failed from overload succeeds at a lower concurrency, but a bad message
 * never does.
 */
import { Outliers } from './outliers.ts'

/**
 * How many failed retries in a row indicate bad input. With a lower number, one burst of rejections could look like bad
 * input.
 */
const HOPELESS_RETRIES = 8

export class BadInput {
  readonly #attempts = new Outliers<'first' | 'retry'>()
  #retriesSinceSuccess = 0

  /** Whether retries keep failing although the concurrency was lowered, while most first attempts succeed. */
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
