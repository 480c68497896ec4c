/**
 * A claim that this process holds: one message, and how its claim ends. Only its own methods change its state.
 *
 *     held ──settle──▶ settling ──confirmed, or unknown──▶ over
 *      │                  └──refused──▶ held
 *      └──the lease is lost, or handOver()──▶ over
 *
 * Two facts beside the state change what a settlement answers. *Seen*: user code has the message. *Revoked*: the engine has
 * taken it away from user code.
 */

import { hasKeyQueues } from '../../contract/checks.js'
import type { Timer } from '../../contract/clock.js'
import type { Settlement } from '../../contract/delivery.js'
import type { Claim, RenewResult, SettleResult } from '../../contract/driver.js'
import { CancelledError, LeaseLostError, MessageCancelledError, SettlementUnknownError } from '../../contract/errors.js'
import type { SettledAs } from '../../contract/events.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { Reporter } from '../reporting/reporter.js'
import type { AckState, AckWatch } from './ack-watch.js'
import { ACK, type Command, endOf, forClaim, withNotes } from './commands.js'
import type { AnyQueue, ClaimContext, ConsumerOptions } from './context.js'
import { isEndedWithClaim } from './end-signal.js'
import { type AbortReason, type GiveUp, Handlers } from './handlers.js'
import { Lease } from './lease.js'
import { atRequestTimeout } from './request-timeout.js'
import type { Workload } from './workload.js'

export type Context = ClaimContext<HeldClaim>

export class HeldClaim {
  readonly queue: AnyQueue
  readonly options: ConsumerOptions
  readonly reporter: Reporter
  readonly lease: Lease
  readonly handlers = new Handlers()
  readonly #workload: Workload<HeldClaim>
  #state: 'held' | 'settling' | 'over' = 'held'
  #endedAs: SettledAs | undefined
  #isSeen = false
  #isRevoked = false
  #isInLoop = false
  /** The command of a settlement is not ready yet. */
  #isPreparing = false
  /** The store did not confirm the settlement in time. */
  #isUnknown = false
  #isAckedInTransaction = false
  #ackWatch: AckWatch | undefined
  #payload: unknown
  #settling: Promise<Settlement> | undefined
  #over: Deferred<void> | undefined
  readonly #requestTimer: Timer | undefined

  constructor(
    readonly claim: Claim,
    { queue, options, reporter, workload }: Context,
    sentAt: number,
  ) {
    this.queue = queue
    this.options = options
    this.reporter = reporter
    this.lease = new Lease(options, claim, sentAt)
    this.#workload = workload
    workload.add(this)
    this.#requestTimer = atRequestTimeout(claim, queue.clock, (reason) => this.isHeld && this.abort(reason))
  }

  /** No settlement was sent yet, and the lease is not known to be lost. */
  get isHeld(): boolean {
    return this.#state === 'held'
  }

  get isOver(): boolean {
    return this.#state === 'over'
  }

  get endedAs(): SettledAs | undefined {
    return this.#endedAs
  }

  /** A handler, a loop or an operator of RxJS has received the message. */
  get isSeen(): boolean {
    return this.#isSeen
  }

  /** User code holds the message, and no body of a loop works on it. */
  get isLeftAlone(): boolean {
    return this.#isSeen && this.isHeld && !this.#isInLoop
  }

  /** The handler of a neighbour has thrown a `RetryAfter` that holds for this message too. */
  get isCoolingDown(): boolean {
    return this.#workload.cooldowns.holdBack(this, this.queue.clock)
  }

  /** The consumer of this claim was stopped. */
  get isStopping(): boolean {
    return !this.#workload.isOpen
  }

  /** `delivery.settled`: user code has called a settlement, or the claim has ended. */
  get isSettled(): boolean {
    return !this.#canSettle || this.#isAckedInTransaction || Boolean(this.#ackWatch?.isOpen)
  }

  /** Follows the last `ackWithin` of this run of the handler. */
  get ackWatch(): AckWatch | undefined {
    return this.#ackWatch
  }

  /** User code has acked the message in its own transaction. The engine does not know yet whether that was committed. */
  get isAckedInTransaction(): boolean {
    return this.#isAckedInTransaction
  }

  get isLeaseOverdue(): boolean {
    return this.queue.clock.now() >= this.lease.deadline
  }

  /** The payload as it was stored, before `mapPayload`. */
  get payload(): unknown {
    return this.#payload
  }

  /** The last settlement. If the store refuses it, the claim is held again. */
  get settling(): Promise<Settlement> | undefined {
    return this.#settling
  }

  get abortReason(): AbortReason | undefined {
    return this.handlers.abortReason
  }

  get signal(): AbortSignal {
    this.loseIfOverdue()
    return this.handlers.signal
  }

  /** Fulfils when the store has confirmed a settlement, or the lease is lost. */
  whenOver(): Promise<void> {
    if (this.isOver) return Promise.resolve()
    this.#over ??= deferred()
    return this.#over.promise
  }

  // --- user code

  onDecoded(payload: unknown): void {
    this.#payload = payload
  }

  /**
   * Call this right before user code gets the message. From then on the message counts as seen. Returns false when the lease
   * is over or the consumer is stopping. It then releases the message as unseen.
   */
  tryDeliver(): boolean {
    if (!this.isHeld) return this.#isSeen && !this.#isRevoked && this.#endedAs !== 'lost'
    if (this.isStopping || this.isLeaseOverdue) {
      this.release()
      return false
    }
    if (!this.#isSeen) {
      this.#isSeen = true
      if (this.options.autoAck) this.settle(ACK).catch(isReported)
    }
    return true
  }

  /** The body of a loop begins or ends its work on the message. It may take as long as it likes. */
  setInLoop(isInLoop: boolean): void {
    this.#isInLoop = isInLoop
  }

  /** Settles as the answer of user code does. Fulfils with `undefined` if the claim ends first. */
  whileLive<A>(answer: Promise<A>): Promise<A | undefined> {
    return Promise.race([answer, this.whenOver() as Promise<undefined>])
  }

  beginWork(giveUp: GiveUp): void {
    this.handlers.add(giveUp)
    this.#workload.onHandlerBegan(this, this.isOver)
  }

  endWork(): void {
    this.handlers.remove()
    this.#workload.onHandlerEnded(this, this.#leaveIfDone())
  }

  /** Aborts the signal. User code that ignores it loses the message and its lane after the grace. A stop has its own. */
  abort(reason: AbortReason): void {
    this.handlers.abort(reason, () => {
      // A prefetched message has no handler that needs a grace.
      if (!this.#isSeen && this.lease.isWaiting) this.release()
      if (reason instanceof CancelledError || !(this.isHeld || this.handlers.isAtWork)) return
      this.handlers.beginGrace(this.queue.clock, this.options.graceMs, () => this.release())
    })
  }

  // --- settlements

  /** Settles the claim, unless it is settled or lost. */
  settle(command: Command): Promise<Settlement> {
    if (this.#ackWatch?.isOpen) return this.#ackWatch.settleIfEnded(() => this.settle(command))
    if (!this.#canSettle) return Promise.resolve(this.#answer())
    this.#settling = this.#send(command)
    return this.#settling
  }

  /** Settles the claim with a command that is still being prepared. Meanwhile its lease is renewed. */
  settleAfter(prepare: () => Promise<Command>): Promise<Settlement> {
    if (this.#ackWatch?.isOpen) return this.#ackWatch.settleIfEnded(() => this.settleAfter(prepare))
    if (!this.#canSettle) return Promise.resolve(this.#answer())
    this.#isPreparing = true
    const prepared = prepare().finally(() => {
      this.#isPreparing = false
    })
    this.#settling = prepared.then(
      (command) => (this.isHeld && !this.loseIfOverdue() ? this.#send(command) : this.#answer()),
      (error) => (isEndedWithClaim(error) ? this.#answer() : Promise.reject(error)),
    )
    return this.#settling
  }

  /** Acks in the caller's own transaction. `Renewals.confirm` finds out later whether that was committed. */
  settleInTransaction(ack: () => SettleResult): Settlement {
    if (!this.#canSettle) return this.#answer()
    if (ack().state === 'stale') {
      if (this.#isAckedInTransaction) return 'already-settled'
      this.lose('taken')
      return 'stale'
    }
    this.#isAckedInTransaction = true
    return 'settled'
  }

  onRolledBack(): void {
    this.#isAckedInTransaction = false
  }

  /** Acks in a transaction that ends later. The claim stays held until then. */
  async settleWithin(ack: () => AckWatch): Promise<Settlement> {
    if (this.isSettled) return this.#answer()
    this.#ackWatch = ack()
    return (await this.#ackWatch.acking) ? 'settled' : 'stale'
  }

  onTransactionEnded(state: AckState): void {
    if (state === 'committed') this.#onSettled('acked', this.isStopping)
    else if (state === 'stale') this.lose('taken')
  }

  /** The handler has failed. Waits for the end of its transaction, which must not count against its next run. */
  async forgetTransaction(): Promise<void> {
    await this.#ackWatch?.whenEnded()
    this.#ackWatch = undefined
  }

  /** Takes the message away from user code, whose settlements answer `'stale'` from now on. Settles it with `command`. */
  revoke(command?: Command): void {
    if (!this.isHeld) return
    this.#isRevoked = true
    if (command) this.#send(command).catch(isReported)
  }

  /** Releases the message, although user code may still hold the delivery. */
  release(): void {
    if (!this.isHeld) return
    if (this.#ackWatch?.isOpen) return void this.#releaseIfEnded(this.#ackWatch)
    this.reporter.emit({ type: 'released', id: this.claim.id })
    this.revoke({ kind: 'release', delivered: this.#isSeen })
  }

  /** Forgets the claim, which stays live in the store. Another program gets its token, and must extend and settle it. */
  handOver(): Claim {
    if (!this.isOver) this.#end('lost')
    return this.claim
  }

  // --- the lease

  onRenewed(result: RenewResult, sentAt: number): void {
    if (result.state === 'stale') return this.#onStale()
    this.lease.onRenewed(result, sentAt)
    if (result.state === 'cancelled') this.abort(new MessageCancelledError(this.claim.id))
  }

  /** Gives up the claim if its lease may have ended. */
  loseIfOverdue(): boolean {
    if (!this.isHeld || !this.isLeaseOverdue) return false
    this.lose(this.lease.isCapped ? 'capped' : 'expired')
    return true
  }

  lose(why: LeaseLostError['why']): void {
    if (this.isOver) return
    this.#end('lost', () => {
      this.abort(new LeaseLostError(this.claim.id, why))
      this.reporter.onLost(this.claim.id, why, this.isStopping)
    })
  }

  /** After an ack in the caller's transaction it can settle again, because the transaction may have been rolled back. */
  get #canSettle(): boolean {
    return !this.loseIfOverdue() && this.isHeld && !this.#isPreparing
  }

  /** No release can undo the ack in an open transaction. After a later rollback, the end of the lease brings the message back. */
  async #releaseIfEnded(watch: AckWatch): Promise<void> {
    await watch.check(this.#workload.settleBoundMs?.())
    if (watch.isOpen) this.#onUnknown(new SettlementUnknownError('the transaction of an ackWithin() is still open'))
    else this.release()
  }

  async #send(command: Command): Promise<Settlement> {
    this.#state = 'settling'
    const isAfterStop = this.isStopping
    if (command.kind === 'release' && command.restMs) this.#beginCooldown(command.restMs)
    let result: SettleResult
    try {
      result = await this.queue.settlements.settle(
        withNotes(forClaim(command, this.claim, this.queue), this.lease),
        this.#workload.settleBoundMs?.(),
      )
      // User code has left the message, and will not settle it again.
      if (result.state === 'refused' && this.#isRevoked) throw result.error
    } catch (error) {
      if (this.isOver) return this.#answer()
      this.#onUnknown(error)
      throw error
    }
    if (this.isOver) return this.#answer()
    if (result.state === 'refused') {
      this.#onRefused()
      throw result.error
    }
    if (result.state === 'stale') {
      this.#onStale()
      return this.#answer()
    }
    this.#onSettled(endOf(result.state, command), isAfterStop)
    return 'settled'
  }

  #beginCooldown(ms: number): void {
    const { clock, settings } = this.queue
    const key = settings && hasKeyQueues(settings) ? this.claim.key : undefined
    this.#workload.cooldowns.begin(this, clock.now() + ms, (other) => key === undefined || other.claim.key === key)
  }

  #onSettled(as: SettledAs, isAfterStop: boolean): void {
    this.#end(as, () => this.reporter.onSettled(this.claim.id, as, isAfterStop))
  }

  #onUnknown(error: unknown): void {
    this.#isUnknown = true
    this.#end('lost', () => {
      this.abort(new LeaseLostError(this.claim.id, 'expired'))
      this.reporter.onUnknown(error, this.isStopping)
    })
  }

  #onRefused(): void {
    this.#state = 'held'
    // Delivery at most once: the message must not come back, although the store has refused the ack.
    if (this.options.autoAck) this.lose('expired')
    else if (this.#workload.isReleasing) this.release()
  }

  /** The store says that the claim is not live: the caller's own transaction has acked it, or another consumer has it. */
  #onStale(): void {
    if (this.#ackWatch?.isOpen) void this.#ackWatch.check().then(() => this.lose('taken'))
    else if (this.#isAckedInTransaction && !this.isLeaseOverdue) this.#onSettled('acked', false)
    else this.lose('taken')
  }

  #answer(): Settlement {
    return this.#isRevoked || (this.#endedAs === 'lost' && !this.#isUnknown) ? 'stale' : 'already-settled'
  }

  /** Reports before the claim leaves the workload. Otherwise a consumer that stops could close with a count missing. */
  #end(as: SettledAs, report?: () => void): void {
    this.#state = 'over'
    this.#endedAs = as
    this.#requestTimer?.stop()
    this.#ackWatch?.enter('stale')
    this.#over?.resolve()
    report?.()
    this.#workload.onClaimEnded(this, this.#leaveIfDone())
  }

  /** Returns whether the claim and its handlers have all ended. */
  #leaveIfDone(): boolean {
    if (!this.isOver || this.handlers.isAtWork) return false
    this.handlers.endGrace()
    return true
  }
}

/** Ignores the error, because the reporter has emitted and counted it. */
function isReported(): void {}
