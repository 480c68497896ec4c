/**
 * Keeps statistics on the claimed messages of one SQS queue. `sqs.ts` uses each message's receive time to stay within
 * SQS's twelve-hour visibility limit. `puller.ts` uses the recent ack rate to size its requests.
 */
import { REAL_CLOCK as clock } from '../../contract/runtime/clock.ts'
import { MAX_BATCH } from './client.ts'

/**
 * The longest total time for which a message may be hidden. SQS allows twelve hours from its receive, and a minute is
 * subtracted for network delays.
 */
const MAX_HIDDEN_MS = 12 * 3_600_000 - 60_000
const PACE_MS = 1_000

export class Claims {
  /** When each claimed message was received, by receipt handle, oldest first. */
  readonly #receivedAt = new Map<string, number>()
  readonly #ackedAt: number[] = []
  #ends = 0

  /** A counter that increases whenever an ack or a release has finished. */
  get ends(): number {
    return this.#ends
  }

  /** How many messages were acked in the last second, capped at `MAX_BATCH`. */
  get pace(): number {
    const since = clock.now() - PACE_MS
    return this.#ackedAt.filter((at) => at > since).length
  }

  /** Returns how much longer SQS can keep the message hidden, within its twelve-hour limit. */
  leftMs(receipt: string): number {
    const now = clock.now()
    return Math.max(0, (this.#receivedAt.get(receipt) ?? now) + MAX_HIDDEN_MS - now)
  }

  onReceived(receipt: string): void {
    this.#receivedAt.set(receipt, clock.now())
    // Evict the oldest entry if it is past the limit. A claim whose lease has expired is never settled, so its entry
    // would otherwise leak.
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
