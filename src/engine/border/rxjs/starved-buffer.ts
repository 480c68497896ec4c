/**
 * Ends a flow whose RxJS operator waits for more messages than it will get, as `bufferCount` and `toArray` do. Decision 0056 says why
 * the source does not send more.
 */

import { PipelineError } from '../../../contract/errors/errors.ts'
import type { Timer } from '../../../contract/runtime/clock.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'

const STARVED =
  'an RxJS operator has dropped a delivery, or waits for more than its source will send, as bufferCount and toArray do. ' +
  'Use batch({ size, withinMs }) of millrace instead. If your code acks in the background, give the source a credit'

/** An unsubscribe, a stop or a `takeUntil` that is due anyway comes first. */
const PATIENCE_MS = 1_000

export function starvedError(): PipelineError {
  return new PipelineError(STARVED)
}

export class StarvedBuffer {
  readonly findStarved: () => HeldClaim | undefined
  readonly onStarved: () => void
  #timer: Timer | undefined

  /** `findStarved` returns a message of the operator, for as long as nothing can move. */
  constructor(findStarved: () => HeldClaim | undefined, onStarved: () => void) {
    this.findStarved = findStarved
    this.onStarved = onStarved
  }

  /** Call it after each change. */
  update(): void {
    this.#timer?.stop()
    this.#timer = this.findStarved()?.queue.clock.after(PATIENCE_MS, () => {
      if (this.findStarved()) this.onStarved()
    })
  }
}
