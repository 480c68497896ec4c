/**
 * Splits one delivery into parts, and settles it when they have ended.
 *
 * The splitting counts as a part too, so the message is acked when no more parts can come and all are done. If one part ends
 * otherwise, the parts that wait are dropped. Those at work may finish, so that the next attempt does not overlap with them. Then
 * the message ends as that part has.
 *
 * Only the live parts are kept. So a message with millions of parts needs no more memory than a small one.
 */
import type { DeliveryHandle } from '../claims/delivery.js'
import { requeueRefused } from '../claims/failure.js'
import type { HeldClaim, Split } from '../claims/held-claim.js'
import { PartClaim, type Siblings, type Verdict } from '../claims/part-claim.js'
import { PartResults } from './part-results.js'

/** The part that makes the others. The engine holds it, so it is never left alone. */
class SplittingClaim extends PartClaim {
  override get wouldRepeatParts(): boolean {
    return this.parent.wouldRepeatParts
  }

  override get isLeftAlone(): boolean {
    return false
  }

  override get isWaiting(): boolean {
    return !this.handlers.isAtWork || this.isStaged
  }
}

interface PartsOptions {
  /** The parts are the copies of a `broadcast`. */
  readonly areCopies?: boolean
  /** Runs once: before the message is settled or goes on, or when its claim has ended in another way. */
  readonly cleanUp?: (() => unknown) | undefined
  /** Takes the place of the ack. The claim is whole again by then. */
  readonly onAllDone?: (() => void) | undefined
}

export class Parts implements Siblings, Split {
  readonly live = new Set<HeldClaim>()
  /** Ack this part when all others were added. */
  readonly splitting: HeldClaim
  readonly areCopies: boolean
  wasHandled = false
  hasDonePart = false
  failedPart: HeldClaim | undefined
  /** Called when the first part has ended without being done. */
  onVerdict: (() => void) | undefined
  readonly #delivery: DeliveryHandle<unknown>
  readonly #results: PartResults
  readonly #onAllDone: (() => void) | undefined
  #cleanUp: (() => unknown) | undefined
  #count = 0
  #unsettled = 1
  #verdict: Verdict | undefined

  constructor(delivery: DeliveryHandle<unknown>, { areCopies = false, cleanUp, onAllDone }: PartsOptions) {
    const { held } = delivery
    this.#delivery = delivery
    this.#results = new PartResults(held)
    this.areCopies = areCopies
    this.#cleanUp = cleanUp
    this.#onAllDone = onAllDone
    this.splitting = new SplittingClaim(held, -1, this)
    held.split(this)
    // The message has entered the stage, so its splitting begins also during `drainMs`.
    this.splitting.stage()
    this.splitting.tryDeliver()
    if (cleanUp) void held.whenOver().then(() => this.#runCleanUp())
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

  onResult(part: PartClaim, result: unknown): void {
    this.#results.add(part, result)
  }

  onSettled(part: PartClaim, verdict: Verdict | undefined): Promise<void> | undefined {
    const isSplitting = part === this.splitting
    this.wasHandled ||= !isSplitting && part.wasHandled
    this.hasDonePart ||= !isSplitting && !verdict
    if (verdict) this.#onVerdict(part, verdict)
    else this.#onDone(isSplitting || part.isSplit)
    this.#unsettled -= 1
    return this.#unsettled === 0 ? this.#settle() : undefined
  }

  /** A message whose parts get done is not stuck, however long it takes. */
  #onDone(hasOnlySplit: boolean): void {
    const { root, renewals } = this.#delivery
    if (hasOnlySplit) renewals.heartbeat(root, undefined)
    else renewals.onPartDone(root)
    root.reporter.onPartDone()
  }

  /** A failure counts for more than a release. Of two failures, or of two releases, the first counts. */
  #onVerdict(part: PartClaim, verdict: Verdict): void {
    const before = this.#verdict
    if (!before || (before.as === 'released' && verdict.as !== 'released')) {
      this.#verdict = verdict
      this.failedPart = part
    }
    if (before) return
    for (const other of [...this.live]) if (other.isStaged) other.release()
    this.onVerdict?.()
  }

  async #settle(): Promise<void> {
    const { held } = this.#delivery
    // Cleans up first, so that the next attempt does not overlap with that.
    if (this.#cleanUp) await held.whileLive(this.#runCleanUp())
    if (this.#onAllDone && !this.#verdict) {
      held.rejoin()
      return this.#onAllDone()
    }
    try {
      await (this.#verdict ? this.#verdict.settle(held) : this.#results.ack(this.#count))
    } catch (refusal) {
      await requeueRefused(held, refusal)
    }
    await held.whenOver()
  }

  /** A stop waits for the clean-up as for a handler. Its failure changes nothing about the message, whose parts have ended. */
  async #runCleanUp(): Promise<void> {
    const cleanUp = this.#cleanUp
    if (!cleanUp) return
    this.#cleanUp = undefined
    this.splitting.beginWork()
    try {
      await cleanUp()
    } catch (error) {
      this.splitting.reporter.onError(error)
    }
    this.splitting.endWork()
  }
}
