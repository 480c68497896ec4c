/**
 * A claim that this process holds: one message, its lease, and how it ends.
 *
 *     held ──settle──▶ settling ──confirmed, or unknown──▶ over
 *      │                  └──refused──▶ held
 *      └──the lease is lost, or handOver()──▶ over
 *
 * The fields beside the state change what a settlement answers. `isSeen`: user code has the message. `isRevoked`: the engine
 * has taken it away from user code.
 */
import type { Settlement } from '../../contract/delivery.js'
import type { Claim, SettleCommand, SettleResult, SettleState } from '../../contract/driver.js'
import { type CancelledError, LeaseLostError, MessageCancelledError } from '../../contract/errors.js'
import type { Failure, SettledAs, SourceEvent } from '../../contract/events.js'
import { isRequest, timeoutOf } from '../../contract/names.js'
import type { Timer } from '../async/clock.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { OpenQueue } from '../store/open-queue.js'

/** A settlement without the id and token of the claim. */
export type Command<C = SettleCommand> = C extends SettleCommand ? Omit<C, 'id' | 'token'> : never

export const ACK: Command = { kind: 'ack' }
/** Releases a message that user code has seen. */
export const RELEASE: Command = { kind: 'release', delivered: true }

/** How long a value of `progress()` waits for newer ones before it is stored. `peek` shows it within a second. */
const PROGRESS_MS = 500
/** Stores and timers round. A request that is released before the store sees its timeout would start again. */
const ROUNDING_MS = 3

export type AbortReason = CancelledError | LeaseLostError | MessageCancelledError

/** The parts of a queue that do not depend on the type of its payloads. */
export type AnyQueue = Omit<OpenQueue<never>, 'codec' | 'options' | 'configure'>

/** A handler at work on a message. */
export interface Worker {
  /** Stops waiting for the handler, because its consumer has closed. */
  giveUp(): void
}

/** The consumer, as its claims see it. */
export interface ClaimOwner {
  readonly queue: AnyQueue
  readonly isOpen: boolean
  readonly options: { readonly graceMs: number; readonly autoAck: boolean }
  /** The handlers that work on its messages. */
  readonly workers: Set<Worker>
  endWork(worker: Worker): void
  /** Releases the message, although user code may still hold the delivery. */
  release(claim: HeldClaim): void
  readonly leases: {
    extend(claim: HeldClaim, ms: number): Promise<'extended' | 'stale' | 'capped'>
    confirm(claim: HeldClaim): Promise<void>
  }
  /** The handler shows that it is still at work, so `maxLeaseMs` begins anew. */
  onAlive(claim: HeldClaim): void
  emit(event: SourceEvent): void
  onFailed(failure: Omit<Failure, 'queue'>): void
  onError(error: unknown): void
  onSettled(claim: HeldClaim, isAfterStop: boolean): void
  onLost(claim: HeldClaim, why: LeaseLostError['why']): void
  onUnknown(claim: HeldClaim, error: unknown): void
  onRefused(claim: HeldClaim): void
  onOver(claim: HeldClaim): void
}

export class HeldClaim {
  #state: 'held' | 'settling' | 'over' = 'held'
  endedAs: SettledAs | undefined
  /** A handler, a loop or an operator of RxJS has received the message. */
  isSeen = false
  /** The body of a loop works on the message. It may take as long as it likes. */
  isInLoop = false
  /** When the lease ends by the clock of this process. */
  leaseEndsAt = 0
  /** A little before `leaseEndsAt`. After it, another consumer may have the message. */
  deadline = 0
  /** When the lease ends by the clock of the store. */
  leaseExpiresAt = 0
  /** The end of the lease that `extend()` requested. Renewals must not shorten it. */
  extendedUntil = 0
  /** When `maxLeaseMs` began: at the claim, and again at each `progress()`. */
  aliveAt: number
  /** `maxLeaseMs` is over, so the lease is not renewed any more. */
  isStuck = false
  progress: Uint8Array | undefined
  /** When a renewal must store the new progress. */
  progressDueAt = Number.POSITIVE_INFINITY
  /** The payload as it was stored, before `mapPayload`. */
  payload: unknown
  abortReason: AbortReason | undefined
  #controller: AbortController | undefined
  #isPreparing = false
  /** The last settlement. If the store refuses it, the claim is held again. */
  settling: Promise<Settlement> | undefined
  /** The engine has settled the claim itself. Settlements of user code answer `'stale'`. */
  isRevoked = false
  /** The store did not confirm the settlement in time. */
  #isUnknown = false
  /** User code has acked the message in its own transaction. The engine does not know yet whether that was committed. */
  isAckedInTransaction = false
  #over: Deferred<void> | undefined
  readonly #requestTimer: Timer | undefined

  constructor(
    readonly claim: Claim,
    readonly owner: ClaimOwner,
    sentAt: number,
  ) {
    this.aliveAt = sentAt
    this.onRenewed(sentAt, claim.leaseMs, claim.leaseExpiresAt)
    if (isRequest(claim.id)) this.#requestTimer = this.#abortAtTimeout()
  }

  /** A requester that was killed cannot cancel its request. Both instants here are by the store's clock. */
  #abortAtTimeout(): Timer {
    const { id, enqueuedAt, leaseExpiresAt, leaseMs } = this.claim
    const claimedAt = leaseExpiresAt - leaseMs
    const leftMs = enqueuedAt + timeoutOf(id) - claimedAt + ROUNDING_MS
    return this.owner.queue.clock.after(leftMs, () => this.isHeld && this.abort(new MessageCancelledError(id)))
  }

  /** No settlement was sent yet, and the lease is not known to be lost. */
  get isHeld(): boolean {
    return this.#state === 'held'
  }

  get isOver(): boolean {
    return this.#state === 'over'
  }

  /** `delivery.settled`: user code has called a settlement, or the claim has ended. */
  get isSettled(): boolean {
    return !this.#canSettle || this.isAckedInTransaction
  }

  /** After an ack in the caller's transaction it can settle again, because the transaction may have been rolled back. */
  get #canSettle(): boolean {
    return !this.loseIfOverdue() && this.isHeld && !this.#isPreparing
  }

  get signal(): AbortSignal {
    this.loseIfOverdue()
    if (!this.#controller) {
      this.#controller = new AbortController()
      if (this.abortReason) this.#controller.abort(this.abortReason)
    }
    return this.#controller.signal
  }

  /** Fulfils when the store has confirmed a settlement, or the lease is lost. */
  whenOver(): Promise<void> {
    if (this.isOver) return Promise.resolve()
    this.#over ??= deferred()
    return this.#over.promise
  }

  /**
   * Call this right before user code gets the message. From then on the message counts as seen. Returns false when the lease
   * is over or the consumer is stopping. The message is released then, as one that nobody has seen.
   */
  tryDeliver(): boolean {
    if (!this.isHeld) return this.isSeen && !this.isRevoked && this.endedAs !== 'lost'
    if (!this.owner.isOpen || this.isLeaseOverdue) {
      this.owner.release(this)
      return false
    }
    if (!this.isSeen) {
      this.isSeen = true
      if (this.owner.options.autoAck) this.settle(ACK).catch(reportedByOwner)
    }
    return true
  }

  /** Settles the claim, unless it is settled or lost. */
  settle(command: Command): Promise<Settlement> {
    if (!this.#canSettle) return Promise.resolve(this.#answer())
    this.settling = this.#send(command)
    return this.settling
  }

  /** Settles the claim with a command that is still being prepared. Meanwhile its lease is renewed. */
  settleAfter(prepare: () => Promise<Command>): Promise<Settlement> {
    if (!this.#canSettle) return Promise.resolve(this.#answer())
    this.#isPreparing = true
    const prepared = prepare().finally(() => {
      this.#isPreparing = false
    })
    this.settling = prepared.then((command) =>
      this.isHeld && !this.loseIfOverdue() ? this.#send(command) : this.#answer(),
    )
    return this.settling
  }

  /** Settles the claim for the engine. From now on, settlements of user code answer `'stale'`. */
  revoke(command: Command): void {
    if (!this.isHeld) return
    this.isRevoked = true
    this.#send(command).catch(reportedByOwner)
  }

  /** Forgets the claim, which stays live in the store. Another program gets its token, and must extend and settle it. */
  handOver(): Claim {
    this.#end('lost')
    this.owner.onOver(this)
    return this.claim
  }

  /** Acks in the caller's own transaction. `Leases.confirm` finds out later whether that was committed. */
  settleInTransaction(ack: () => SettleResult): Settlement {
    if (!this.#canSettle) return this.#answer()
    if (ack().state === 'stale') {
      if (this.isAckedInTransaction) return 'already-settled'
      this.lose('taken')
      return 'stale'
    }
    this.isAckedInTransaction = true
    return 'settled'
  }

  onRenewed(sentAt: number, leaseMs: number, leaseExpiresAt: number): void {
    this.leaseEndsAt = sentAt + leaseMs
    this.deadline = this.leaseEndsAt - Math.min(leaseMs / 10, 1_000)
    this.leaseExpiresAt = leaseExpiresAt
  }

  /** The store says that the claim is not live: the caller's own transaction has acked it, or another consumer has it. */
  onStale(): void {
    if (this.isOver) return
    if (!this.isAckedInTransaction || this.isLeaseOverdue) return this.lose('taken')
    this.#end('acked')
    this.owner.onSettled(this, false)
  }

  abort(reason: AbortReason): void {
    if (this.abortReason) return
    this.abortReason = reason
    this.#controller?.abort(reason)
  }

  /** Stores progress with a renewal, soon but not at once, because a handler may report each of its steps. */
  storeProgressSoon(progress: Uint8Array): void {
    this.progress = progress
    this.progressDueAt = Math.min(this.progressDueAt, this.owner.queue.clock.now() + PROGRESS_MS)
  }

  /** Gives up the claim if its lease may have ended. */
  loseIfOverdue(): boolean {
    if (!this.isHeld || !this.isLeaseOverdue) return false
    this.lose(this.isStuck ? 'capped' : 'expired')
    return true
  }

  lose(why: LeaseLostError['why']): void {
    if (this.isOver) return
    this.#end('lost')
    this.abort(new LeaseLostError(this.claim.id, why))
    this.owner.onLost(this, why)
  }

  get isLeaseOverdue(): boolean {
    return this.owner.queue.clock.now() >= this.deadline
  }

  async #send(command: Command): Promise<Settlement> {
    this.#state = 'settling'
    const isAfterStop = !this.owner.isOpen
    const { id, token } = this.claim
    let result: SettleResult
    try {
      // Nearly all settlements are plain acks. To spread them would cost more than everything else here.
      const full = command === ACK ? { id, token, kind: 'ack' as const } : ({ ...command, id, token } as SettleCommand)
      result = await this.owner.queue.settlements.settle(full)
      // User code has left the message, so nobody would settle it again.
      if (result.state === 'refused' && this.isRevoked) throw result.error
    } catch (error) {
      if (this.isOver) return this.#answer()
      this.#isUnknown = true
      this.#end('lost')
      this.abort(new LeaseLostError(id, 'expired'))
      this.owner.onUnknown(this, error)
      throw error
    }
    if (this.isOver) return this.#answer()
    if (result.state === 'refused') {
      this.#state = 'held'
      this.owner.onRefused(this)
      throw result.error
    }
    if (result.state === 'stale') {
      this.onStale()
      return this.#answer()
    }
    this.#end(endOf(result.state, command.kind))
    this.owner.onSettled(this, isAfterStop)
    return 'settled'
  }

  #answer(): Settlement {
    return this.isRevoked || (this.endedAs === 'lost' && !this.#isUnknown) ? 'stale' : 'already-settled'
  }

  #end(as: SettledAs): void {
    this.#state = 'over'
    this.endedAs = as
    this.#requestTimer?.stop()
    this.#over?.resolve()
  }
}

function endOf(state: Exclude<SettleState, 'stale' | 'refused'>, asked: Command['kind']): SettledAs {
  if (state === 'acked') return 'acked'
  if (state === 'forwarded') return asked === 'dead-letter' ? 'dead-lettered' : 'acked'
  if (state === 'dead') return 'dead-lettered'
  if (state === 'cancelled') return 'cancelled'
  return asked === 'release' ? 'released' : 'requeued'
}

/** Ignores the error, because the consumer has emitted and counted it. */
function reportedByOwner(): void {}
