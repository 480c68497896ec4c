/**
 * Splits one delivery into parts, and settles it when they have ended.
 *
 * The splitting counts as a part too, so the message is acked when no more parts can come and all are done. If one part ends
 * otherwise, the parts that wait are dropped. Those at work may finish, so that the next attempt does not overlap with them. Then
 * the message ends as that part has.
 *
 * Only the live parts are kept. So a message with millions of parts needs no more memory than a small one.
 */
import { ackWithResult, isAwaited } from '../claims/ack-with.js'
import { ACK } from '../claims/commands.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import { requeueRefused } from '../claims/failure.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { PartClaim, type Siblings, type Verdict } from '../claims/part-claim.js'

/** The part that makes the others. The engine holds it, so it is never left alone. */
class SplittingClaim extends PartClaim {
  override get isLeftAlone(): boolean {
    return false
  }

  override get isWaiting(): boolean {
    return !this.handlers.isAtWork
  }
}

export class Parts implements Siblings {
  readonly live = new Set<HeldClaim>()
  /** Ack this part when all others were added. */
  readonly splitting: HeldClaim
  readonly #delivery: DeliveryHandle<unknown>
  #count = 0
  #unsettled = 1
  #verdict: Verdict | undefined
  /** The results of the parts by their index, if a requester or the option `storeResult` wants them. */
  readonly #results: unknown[] = []

  constructor(delivery: DeliveryHandle<unknown>) {
    this.#delivery = delivery
    this.splitting = new SplittingClaim(delivery.held, -1, this)
    delivery.held.split(this.live)
  }

  get count(): number {
    return this.#count
  }

  get hasVerdict(): boolean {
    return this.#verdict !== undefined
  }

  /** The message cannot be acked any more, or its splitting was settled by hand. So more parts would be work in vain. */
  get isDecided(): boolean {
    const { held } = this.#delivery
    return this.hasVerdict || held.abortReason !== undefined || !held.isHeld || this.splitting.isSettled
  }

  add<R>(payload: R): DeliveryHandle<R> {
    const part = new PartClaim(this.#delivery.held, this.#count++, this)
    this.#unsettled += 1
    part.stage()
    return this.#delivery.withClaim(part, payload)
  }

  onResult(index: number, result: unknown): void {
    if (index >= 0) this.#results[index] = result
  }

  onSettled(verdict: Verdict | undefined): Promise<void> | undefined {
    if (verdict) this.#onVerdict(verdict)
    else this.#onDone()
    this.#unsettled -= 1
    return this.#unsettled === 0 ? this.#settle() : undefined
  }

  /** A message whose parts get done is not stuck, however long it takes. */
  #onDone(): void {
    const { root, renewals } = this.#delivery
    renewals.heartbeat(root, undefined)
    root.reporter.onPartDone()
  }

  /** A failure counts for more than a release. Of two failures, or of two releases, the first counts. */
  #onVerdict(verdict: Verdict): void {
    const before = this.#verdict
    if (!before || (before.as === 'released' && verdict.as !== 'released')) this.#verdict = verdict
    if (!before) for (const part of [...this.live]) if (part.isStaged) part.release()
  }

  async #settle(): Promise<void> {
    const { held } = this.#delivery
    try {
      await (this.#verdict ? this.#verdict.settle(held) : this.#ack())
    } catch (refusal) {
      await requeueRefused(held, refusal)
    }
    await held.whenOver()
  }

  #ack(): Promise<unknown> {
    const { held } = this.#delivery
    if (this.#results.length === 0 && !(this.#count === 0 && isAwaited(held))) return held.settle(ACK)
    const results = Array.from({ length: this.#count }, (_, index) => this.#results[index] ?? null)
    return ackWithResult(held, results, { isWanted: true })
  }
}
