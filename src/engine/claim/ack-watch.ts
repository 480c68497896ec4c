/**
 * Follows an `ackWithin` until the caller's transaction has ended. Each ack has its own state, because a rollback to a savepoint
 * undoes only some. The acks of one transaction share a `TransactionWatch`, which reads their states.
 *
 *     open ──▶ committed, rolled-back, or stale: the claim has ended in another way
 */

import type { Settlement } from '../../contract/api/delivery.ts'
import type { PendingAck, SqlTransaction } from '../../contract/driver/driver.ts'
import { SETTLE_BOUND_MS } from '../store/settlements.ts'
import type { StoreClaim } from './store-claim.ts'
import { type AckState, TransactionWatch } from './transaction-watch.ts'

export class AckWatch {
  readonly claim: StoreClaim
  readonly acking: Promise<PendingAck | undefined>
  readonly failAttempt: () => Promise<Settlement>
  readonly #ended = Promise.withResolvers<void>()
  #state: AckState = 'open'
  /** Unknown until the driver has answered the ack. */
  #transaction: TransactionWatch | undefined

  constructor(claim: StoreClaim, acking: Promise<PendingAck | undefined>, failAttempt: () => Promise<Settlement>) {
    this.claim = claim
    this.acking = acking
    this.failAttempt = failAttempt
    acking.then(
      (pending) => (pending ? this.#follow(pending) : this.enter('stale')),
      () => this.enter('rolled-back'),
    )
  }

  get isOpen(): boolean {
    return this.#state === 'open'
  }

  get ended(): Promise<void> {
    return this.#ended.promise
  }

  /** Reads the state now. Never rejects: during an outage the transaction counts as open. */
  async check(boundMs = SETTLE_BOUND_MS): Promise<void> {
    if (!this.isOpen) return
    const transaction = this.#transaction ?? new TransactionWatch(this.claim.queue)
    await Promise.race([transaction.check(this, boundMs), this.ended])
  }

  /** For a caller that tries its transaction again. The caller may hold the last connection of the pool. */
  async checkVia(transaction: SqlTransaction): Promise<void> {
    this.enter(await this.read(transaction))
  }

  whenEnded(): Promise<void> {
    void this.check()
    return this.ended
  }

  /** User code is done with the delivery. Without a commit its work is undone, so the attempt fails. */
  async finish(): Promise<void> {
    await this.whenEnded()
    if (this.#state === 'rolled-back') await this.failAttempt()
  }

  /** As `finish`, for a caller that must not wait, because the same code may still have to commit. */
  finishLater(): void {
    this.finish().catch((error) => this.claim.reporter.onError(error))
  }

  /** Sends another settlement only if the transaction has ended. */
  async settleIfEnded(settle: () => Promise<Settlement>): Promise<Settlement> {
    await this.check()
    if (!this.isOpen) return settle()
    this.finishLater()
    return 'already-settled'
  }

  /** Only the first end counts. */
  enter(state: AckState): void {
    if (!this.isOpen || state === 'open') return
    this.#state = state
    this.#transaction?.delete(this)
    this.claim.onTransactionEnded(state)
    this.#ended.resolve()
  }

  async read(via?: SqlTransaction): Promise<AckState> {
    const pending = await this.acking.catch(() => undefined)
    return pending ? pending.state(via) : this.#state
  }

  #follow({ transactionId }: PendingAck): void {
    if (!this.isOpen) return
    this.#transaction = TransactionWatch.of(this.claim.queue, transactionId)
    this.#transaction.add(this)
  }
}
