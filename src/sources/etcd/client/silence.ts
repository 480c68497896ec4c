/**
 * Spaces the repeats of a client out while etcd does not answer, so that a program whose callers have given up can end.
 *
 * A call keeps the process alive, and the package `etcd3` does so for another second after one that has found no connection.
 * Without a common gap, the repeats of several queues and leases would keep it alive until etcd answers.
 */
import type { Clock } from '../../../contract/runtime/clock.ts'
import { isLasting } from './errors.ts'

/** A shorter silence may be a failover, and an ack still waits. So its repeats go at once. */
const LONG_MS = 5_000
const GAP_MS = 1_400
const NEVER = Number.POSITIVE_INFINITY

export class Silence {
  readonly clock: Clock
  /** When the first call was sent that has failed since the last answer. */
  #beganAt = NEVER
  #running = 0
  #lastEndedAt = 0

  constructor(clock: Clock) {
    this.clock = clock
  }

  /** Whether a repeat must wait. Any answer ends the wait. */
  get holdsRepeats(): boolean {
    const now = this.clock.now()
    return now > this.#beganAt + LONG_MS && (this.#running > 0 || now < this.#lastEndedAt + GAP_MS)
  }

  /** Passes the result of a call on. */
  async observe<T>(call: Promise<T>): Promise<T> {
    const sentAt = this.clock.now()
    this.#running += 1
    try {
      const answer = await call
      this.#beganAt = NEVER
      return answer
    } catch (error) {
      this.#beganAt = isLasting(error) ? NEVER : Math.min(this.#beganAt, sentAt)
      throw error
    } finally {
      this.#running -= 1
      this.#lastEndedAt = this.clock.now()
    }
  }
}
