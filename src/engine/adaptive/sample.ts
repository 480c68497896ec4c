/**
 * Accumulates statistics over a set of calls (counts, mean duration and variance) for `Tuner`, which implements the
 * `adaptive()` concurrency. Only successful calls are timed, because fast rejections would otherwise make an overloaded
 * service look fast.
 */

/** Added to each duration to avoid dividing by zero, because in virtual time a call can take 0 ms. */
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

  /** The mean duration, weighted by duration, so that slow calls dominate. 0 if no call has succeeded. */
  get longMs(): number {
    return this.#squaredMs / this.ms || 0
  }

  /** The time that a concurrency slot needs per successful call. Each failure counts as a call of mean duration. */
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

  /** Scales the sums down, so that all earlier calls together weigh at most as much as `count` new calls. */
  fadeTo(count: number): void {
    if (this.ended <= count) return
    const share = count / this.ended
    this.succeeded *= share
    this.failed *= share
    this.ms *= share
    this.#squaredMs *= share
  }
}
