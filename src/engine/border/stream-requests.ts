/**
 * Reads ahead for the Node stream of a flow. Node reads one value at a time, so each message would need its own round
 * trip to the store. This reader requests values for all free concurrency slots of a helper such as `forEach` at once,
 * and hands them to Node one by one.
 */
import { type Reader, type Result, stopAndRelease } from '../async/reader.ts'
import { deliveriesOf } from '../delivery/stream-values.ts'
import { MAX_UNSETTLED } from '../source/loop-credit.ts'

export class StreamRequests<T> implements Reader<T> {
  readonly source: Reader<T>
  readonly #requests: Promise<Result<T>>[] = []
  #isLeft = false

  constructor(source: Reader<T>) {
    this.source = source
  }

  /**
   * Makes sure that `count` values, but at most `MAX_UNSETTLED`, are requested in addition to the one that Node is
   * reading.
   */
  request(count: number): void {
    while (!this.#isLeft && this.#requests.length < Math.min(count, MAX_UNSETTLED)) {
      const request = this.source.next()
      // Prevent an unhandled rejection. Node still gets the error when it reads this value.
      request.catch(() => {})
      this.#requests.push(request)
    }
  }

  next(): Promise<Result<T>> {
    return this.#requests.shift() ?? this.source.next()
  }

  return(): Promise<unknown> {
    this.#isLeft = true
    return stopAndRelease(this.source, () => {
      for (const request of this.#requests.splice(0).reverse()) request.then(release, () => {})
    })
  }
}

function release({ value }: Result<unknown>): void {
  for (const { held } of deliveriesOf(value)) held.release()
}
