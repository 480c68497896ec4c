/**
 * Tells the meter of a source what its consumer does.
 *
 * A queue counts as empty or limited from a short reply until a full one, also while no lane wants a message. Otherwise a handler
 * that is always busy with small batches would look too slow.
 */
import type { ClaimReply } from '../../contract/driver.js'
import type { Context } from '../claims/store-claim.js'
import type { Meter } from '../reporting/meter.js'

export class SourceMeter {
  #queue: 'backlog' | 'empty' | 'limited' = 'backlog'
  #claims = 0

  constructor(
    readonly meter: Meter,
    readonly context: Context,
  ) {
    this.#update()
  }

  onClaim(): void {
    this.#claims += 1
    this.#update()
  }

  /** The claim is a long poll, and has found no message yet. */
  onWait(): void {
    if (this.#queue === 'backlog') this.#queue = 'empty'
    this.#update()
  }

  onReply({ claims, limited, paused }: ClaimReply, max: number): void {
    this.meter.onFinished(claims.length)
    if (claims.length >= max) this.#queue = 'backlog'
    else this.#queue = limited || paused ? 'limited' : 'empty'
  }

  onClaimEnded(): void {
    this.#claims -= 1
    this.#update()
  }

  #update(): void {
    if (this.#queue === 'backlog') this.meter.enter(this.#claims > 0 ? 'working' : 'heldUp')
    else this.meter.enter(this.#queue === 'limited' || this.#isDelaying ? 'limited' : undefined)
  }

  /** A broker looks empty while its messages wait out a `RetryAfter`. */
  get #isDelaying(): boolean {
    const { queue, workload } = this.context
    return queue.clock.now() < workload.cooldowns.delayedUntil
  }
}
