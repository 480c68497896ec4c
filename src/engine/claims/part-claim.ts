/**
 * The claim of one part of a message. Operators and handlers treat it as any other claim, but the store never hears of it.
 */
import type { Settlement } from '../../contract/delivery.js'
import type { LeaseLostError } from '../../contract/errors.js'
import type { SettledAs } from '../../contract/events.js'
import { type Deferred, deferred } from '../async/deferred.js'
import { ACK, type Command } from './commands.js'
import { HeldClaim } from './held-claim.js'

/** How a part that is not done wants its parent to end. */
export interface Verdict {
  readonly as: SettledAs
  readonly settle: (parent: HeldClaim) => Promise<Settlement>
}

/** The parts of one claim, as each of them sees the others. */
export interface Siblings {
  /** The parts that have not ended, or whose handlers have not. */
  readonly live: Set<HeldClaim>
  readonly hasVerdict: boolean
  readonly hasDonePart: boolean
  readonly areCopies: boolean
  /** Without `verdict` the part is done. Returns a promise only for the last part. It fulfils when the parent has ended. */
  onSettled(part: PartClaim, verdict: Verdict | undefined): Promise<void> | undefined
  onResult(part: PartClaim, result: unknown): void
}

export class PartClaim extends HeldClaim {
  /** An async `filter`, or an async `mapPayload` without lanes, works on the part. */
  isInCall = false
  readonly #siblings: Siblings
  #done: Deferred<void> | undefined

  constructor(
    readonly parent: HeldClaim,
    readonly index: number,
    siblings: Siblings,
  ) {
    super(parent.claim, parent)
    this.#siblings = siblings
    siblings.live.add(this)
  }

  /** It is an item of a split, and no copy for a branch. */
  get isItem(): boolean {
    return this.index >= 0 && !this.#siblings.areCopies
  }

  /** Neither this part nor a sibling is done, is at work, or has passed a call since the split. */
  get areAllUntouched(): boolean {
    const { hasDonePart, live } = this.#siblings
    return !hasDonePart && [...live].every((part) => part instanceof PartClaim && part.#isUntouched)
  }

  /** The splitting itself has the index -1, and counts as the first call of each part. */
  get #isUntouched(): boolean {
    return this.index < 0 || (this.isStaged && !this.isInCall && this.callsPassed === 1)
  }

  override get wouldRepeatParts(): boolean {
    return true
  }

  get isStopping(): boolean {
    return this.parent.isStopping
  }

  get isLeaseOverdue(): boolean {
    return this.parent.isLeaseOverdue
  }

  /** A cooldown of the queue holds no part back, because the finished parts would be repeated. See `step-cooldowns.ts`. */
  get isHeldBack(): boolean {
    return this.#siblings.hasVerdict || (this.parent instanceof PartClaim && this.parent.isHeldBack)
  }

  get payload(): unknown {
    return this.parent.payload
  }

  beginWork(): void {
    this.#siblings.live.add(this)
    this.handlers.add()
    this.parent.beginWork()
  }

  endWork(): void {
    this.handlers.remove()
    this.onEnded(this.leaveIfDone())
    this.parent.endWork()
  }

  override whenDone(): Promise<void> {
    this.#done ??= deferred()
    return Promise.race([this.#done.promise, this.whenOver()])
  }

  ackWith(result: unknown): Promise<Settlement> {
    if (this.canSettle) this.#siblings.onResult(this, result)
    return this.settle(ACK)
  }

  /** Ends the part. Its parent follows the verdict when the other parts have ended, unless one of them has failed before. */
  settleParent(decide: () => Promise<Verdict>): Promise<Settlement> {
    return this.sendAfter(decide, (verdict) => this.#report(verdict))
  }

  /** The lease belongs to the message, which waits when all its parts do. */
  beginWait(): void {}

  endWait(): void {
    this.parent.onPartBegan()
  }

  onPartBegan(): void {
    this.parent.onPartBegan()
  }

  loseIfOverdue(): boolean {
    return this.parent.loseIfOverdue()
  }

  lose(why: LeaseLostError['why']): void {
    this.parent.lose(why)
  }

  protected get isPrefetched(): boolean {
    return false
  }

  protected send(command: Command): Promise<Settlement> {
    if (command.kind === 'ack') return this.#report(undefined)
    return this.#report({ as: endingOf(command), settle: (parent) => parent.settle(command) })
  }

  protected onEnded(isLast: boolean): void {
    if (isLast) this.#siblings.live.delete(this)
  }

  /** Only the last part waits for the store. Otherwise the parts of one message would fill all lanes, and wait for each other. */
  async #report(verdict: Verdict | undefined): Promise<Settlement> {
    const parentEnding = this.#siblings.onSettled(this, verdict)
    if (!verdict) this.#done?.resolve()
    if (parentEnding !== undefined) await parentEnding
    this.end(this.parent.endedAs ?? verdict?.as ?? 'acked')
    return this.endedAs === 'lost' ? 'stale' : 'settled'
  }
}

function endingOf(command: Command): SettledAs {
  if (command.kind === 'dead-letter') return 'dead-lettered'
  return command.kind === 'release' && !command.restMs ? 'released' : 'requeued'
}
