/**
 * Leaves gaps between retries while etcd is not responding, so that a program can exit once it has stopped waiting for
 * etcd. `Cluster` reports every call here, and `Store` and `Leases` check `holdsRepeats` before they retry.
 *
 * Node cannot exit while a call is in flight, nor for another second after `etcd3` has failed to connect. If each queue
 * and each lease retried on its own schedule, the retries would overlap, and keep the process alive until etcd is back.
 */
import type { Clock } from '../../../contract/runtime/clock.ts'
import { isLasting } from './errors.ts'

/**
 * Retries are only spaced out once etcd has not responded for this long. A shorter outage may be a failover, and
 * pending acks should then be retried quickly.
 */
const LONG_MS = 5_000
const GAP_MS = 1_400
const NEVER = Number.POSITIVE_INFINITY

export class Silence {
  readonly clock: Clock
  /** The start of the current outage: the send time of the first call that has failed since etcd last responded. */
  #beganAt = NEVER
  #running = 0
  #lastEndedAt = 0

  constructor(clock: Clock) {
    this.clock = clock
  }

  /**
   * Whether a retry must wait for now. During a long outage, that is the case while any call is in flight, and for
   * `GAP_MS` afterwards. Any response from etcd ends the outage.
   */
  get holdsRepeats(): boolean {
    const now = this.clock.now()
    return now > this.#beganAt + LONG_MS && (this.#running > 0 || now < this.#lastEndedAt + GAP_MS)
  }

  /** Records whether a call gets a response, and returns its result unchanged. */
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
