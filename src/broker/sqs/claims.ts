/** Remembers when the claimed messages of a queue came, and when the last ones were acked. */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { MAX_BATCH } from './client.ts'

/** SQS hides a message for twelve hours from its receive at most. A minute is left for the calls to travel. */
const MAX_HIDDEN_MS = 12 * 3_600_000 - 60_000
const PACE_MS = 1_000

export class Claims {
  /** By receipt, the oldest first. */
  readonly #receivedAt = new Map<string, number>()
  readonly #ackedAt: number[] = []
  #ends = 0

  /** Rises whenever SQS has answered an ack or a release. */
  get ends(): number {
    return this.#ends
  }

  /** How many messages were acked in the last second, up to one batch. */
  get pace(): number {
    const since = clock.now() - PACE_MS
    return this.#ackedAt.filter((at) => at > since).length
  }

  /** How much longer SQS can hide the message. */
  leftMs(receipt: string): number {
    const now = clock.now()
    return Math.max(0, (this.#receivedAt.get(receipt) ?? now) + MAX_HIDDEN_MS - now)
  }

  onReceived(receipt: string): void {
    this.#receivedAt.set(receipt, clock.now())
    // A claim whose lease has ended is never settled.
    const [oldest = receipt] = this.#receivedAt.keys()
    if (this.leftMs(oldest) === 0) this.#receivedAt.delete(oldest)
  }

  onEnded(receipt: string): void {
    this.#receivedAt.delete(receipt)
    this.#ends += 1
  }

  onAcking(): void {
    if (this.#ackedAt.push(clock.now()) > MAX_BATCH) this.#ackedAt.shift()
  }
}
