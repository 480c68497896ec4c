/**
 * Collects the handler's results for the parts of a split message, such as the rows of a file, so that the message can
 * be acked with an array of them. Results are collected only if a requester waits for the reply, or the option
 * `storeResult` is set.
 *
 * Their size is added up as they arrive. Once it exceeds what the store accepts, they are dropped, so that they cannot
 * fill the memory.
 */

import type { Claim } from '../../contract/driver/driver.ts'
import { LimitError } from '../../contract/errors/errors.ts'
import { CEILINGS } from '../../contract/settings/ceilings.ts'
import { ackWithoutResult, ackWithResult, isAwaited } from '../claim/ack-with.ts'
import { ACK } from '../claim/commands.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import type { PartClaim } from '../claim/part-claim.ts'
import { weigh } from '../store/stored-result.ts'

const WANTED = { isWanted: true }

/** The total size of the results collected for each split message, including the results of nested splits. */
const bytesOf = new WeakMap<Claim, number>()

export class PartResults {
  readonly whole: HeldClaim
  #byIndex: unknown[] = []

  constructor(whole: HeldClaim) {
    this.whole = whole
  }

  add({ index, isSplit }: PartClaim, result: unknown): void {
    if (index < 0) return
    const { claim, queue } = this.whole
    // Do not add up sizes if the queue has a `resultCodec`. It may compress, so only its output shows whether the
    // results fit.
    if (!isSplit && !queue.resultCodec && !this.#areTooLarge) bytesOf.set(claim, this.#bytes + (weigh(result) ?? 0))
    if (this.#areTooLarge) this.#byIndex = []
    else this.#byIndex[index] = result
  }

  /**
   * Acks a message that was split into `count` parts, such as rows. If any results were collected, the message's result
   * is an array with one element for each part.
   */
  ack(count: number): Promise<unknown> {
    const { whole } = this
    if (this.#areTooLarge && !whole.parent)
      return ackWithoutResult(whole, new LimitError('maxResultBytes', CEILINGS.maxResultBytes, this.#bytes), WANTED)
    if (this.#byIndex.length === 0 && !(count === 0 && isAwaited(whole))) return whole.settle(ACK)
    const results = Array.from({ length: count }, (_, index) => this.#byIndex[index] ?? null)
    return ackWithResult(whole, results, WANTED)
  }

  get #bytes(): number {
    return bytesOf.get(this.whole.claim) ?? 0
  }

  get #areTooLarge(): boolean {
    return this.#bytes > CEILINGS.maxResultBytes
  }
}
