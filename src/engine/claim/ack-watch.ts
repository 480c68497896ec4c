/**
 * Tracks one call of `delivery.ackWithin()`, which acks a message inside the user's SQL transaction, until that
 * transaction has committed or rolled back. `delivery/own-transaction.ts` creates an `AckWatch` for each call.
 *
 * Each ack has its own state, because a rollback to a savepoint undoes only some acks of a transaction. The acks of one
 * transaction share a `TransactionWatch`, which polls the database for their states.
 *
 *   open ──▶ committed, rolled-back, or stale (the claim has ended in another way)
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
  /** The watch of this ack's transaction. `undefined` until the driver has responded to the ack. */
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

  /** Asks the store for the transaction's state now. Never rejects: if the store is down, the state stays open. */
  async check(boundMs = SETTLE_BOUND_MS): Promise<void> {
    if (!this.isOpen) return
    const transaction = this.#transaction ?? new TransactionWatch(this.claim.queue)
    await Promise.race([transaction.check(this, boundMs), this.ended])
  }

  /**
   * Like `check`, but queries through the user's `transaction` instead of the connection pool. It is used when the user
   * calls `ackWithin()` again, because that transaction may be holding the pool's last connection.
   */
  async checkVia(transaction: SqlTransaction): Promise<void> {
    this.enter(await this.read(transaction))
  }

  whenEnded(): Promise<void> {
    void this.check()
    return this.ended
  }

  /**
   * Call when user code is done with the delivery. Waits for the transaction, and fails the attempt if it was rolled
   * back.
   */
  async finish(): Promise<void> {
    await this.whenEnded()
    if (this.#state === 'rolled-back') await this.failAttempt()
  }

  /**
   * Runs `finish` in the background, for a caller that must not wait because it may still have to commit the
   * transaction.
   */
  finishLater(): void {
    this.finish().catch((error) => this.claim.reporter.onError(error))
  }

  /**
   * Calls `settle` (an ack, requeue or similar) only if the user's transaction has already committed or rolled back.
   * While the transaction is open, its own ack may still take effect, so this returns `'already-settled'` instead.
   */
  async settleIfEnded(settle: () => Promise<Settlement>): Promise<Settlement> {
    await this.check()
    if (!this.isOpen) return settle()
    this.finishLater()
    return 'already-settled'
  }

  /** Records the final state, and notifies the claim. Does nothing if a final state is already set. */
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
