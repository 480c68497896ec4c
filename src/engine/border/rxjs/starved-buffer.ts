/**
 * Detects a deadlock in which an RxJS operator, such as `bufferCount` or `toArray`, waits for more messages while the
 * source waits for the buffered messages to be settled. `offers.ts`, which feeds the operator, then ends the flow with
 * an error. Decision 0056 in `docs/decisions` explains why the source does not just send more.
 */

import { PipelineError } from '../../../contract/errors/errors.ts'
import type { Timer } from '../../../contract/runtime/clock.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'

const STARVED =
  'an RxJS operator has dropped a delivery, or waits for more than its source will send, as bufferCount and ' +
  'toArray do: the source sends no more until a delivery is acked. Use batch({ size, withinMs }) of millrace ' +
  'instead. If your code acks in the background, give the source a credit option (how many deliveries may be ' +
  'unacked at once)'

/**
 * How long the deadlock must last before it is reported, so that an imminent unsubscribe, shutdown or `takeUntil` can
 * come first.
 */
const PATIENCE_MS = 1_000

export function starvedError(): PipelineError {
  return new PipelineError(STARVED)
}

export class StarvedBuffer {
  readonly findStarved: () => HeldClaim | undefined
  readonly onStarved: () => void
  #timer: Timer | undefined

  /** `findStarved` returns one of the buffered messages while the deadlock lasts, and otherwise `undefined`. */
  constructor(findStarved: () => HeldClaim | undefined, onStarved: () => void) {
    this.findStarved = findStarved
    this.onStarved = onStarved
  }

  /**
   * Restarts the timer if the deadlock exists now. Call it whenever a message is pushed into the operator, is taken
   * from it or is settled.
   */
  update(): void {
    this.#timer?.stop()
    this.#timer = this.findStarved()?.queue.clock.after(PATIENCE_MS, () => {
      if (this.findStarved()) this.onStarved()
    })
  }
}
