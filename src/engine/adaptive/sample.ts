/**
 * Sums over some calls of a step. Only successes are timed, because quick refusals would otherwise look like a quick service.
 */

/** In virtual time a call may take no time at all. */
const MIN_MS = 0.001

export class Sample {
  succeeded = 0
  failed = 0
  ms = 0
  #squaredMs = 0

  get ended(): number {
    return this.succeeded + this.failed
  }

  get meanMs(): number {
    return this.ms / this.succeeded
  }

  /** The duration of the calls that take most of the time. 0 without a success. */
  get longMs(): number {
    return this.#squaredMs / this.ms || 0
  }

  /** The time that a lane needs for one success. A failure counts as a whole call. */
  get costMs(): number {
    return (this.meanMs * this.ended) / this.succeeded
  }

  /** The variance of the durations, relative to the square of their mean. */
  get variance(): number {
    return Math.max(0, this.longMs / this.meanMs - 1)
  }

  addCall(ms: number, hasFailed: boolean): void {
    if (hasFailed) this.failed += 1
    else {
      this.succeeded += 1
      this.ms += ms + MIN_MS
      this.#squaredMs += (ms + MIN_MS) ** 2
    }
  }

  addAll(other: Sample): void {
    this.succeeded += other.succeeded
    this.failed += other.failed
    this.ms += other.ms
    this.#squaredMs += other.#squaredMs
  }

  /** Lets the calls so far weigh as much as `count` new calls, at most. */
  fadeTo(count: number): void {
    if (this.ended <= count) return
    const share = count / this.ended
    this.succeeded *= share
    this.failed *= share
    this.ms *= share
    this.#squaredMs *= share
  }
}
