/**
 * Follows an `ackWithin` until the caller's transaction has ended. No client reports that end, so the watch polls the store.
 *
 *     open ──▶ committed, rolled-back, or stale: the claim has ended in another way
 */
import type { Timer } from '../../contract/clock.js'
import type { Settlement } from '../../contract/delivery.js'
import type { PendingAck, SqlTransaction } from '../../contract/driver.js'
import { deferred } from '../async/deferred.js'
import { SETTLE_BOUND_MS } from '../store/settlements.js'
import type { ClaimContext } from './context.js'

const FIRST_POLL_MS = 20
const MAX_POLL_MS = 500

export type AckState = 'open' | 'committed' | 'rolled-back' | 'stale'

interface Watched extends Pick<ClaimContext<never>, 'queue' | 'reporter'> {
  onTransactionEnded(state: AckState): void
}

export class AckWatch {
  readonly #ended = deferred()
  #state: AckState = 'open'
  #timer: Timer | undefined

  constructor(
    readonly claim: Watched,
    readonly acking: Promise<PendingAck | undefined>,
    readonly failAttempt: () => Promise<Settlement>,
  ) {
    acking.then(
      (pending) => (pending ? this.#pollAfter(FIRST_POLL_MS) : this.enter('stale')),
      () => this.enter('rolled-back'),
    )
  }

  get isOpen(): boolean {
    return this.#state === 'open'
  }

  /** Reads the state now. Never rejects: during an outage the transaction counts as open. */
  async check(boundMs = SETTLE_BOUND_MS): Promise<void> {
    if (!this.isOpen) return
    const call = this.claim.queue.send(() => this.#read(), boundMs)
    void this.#ended.promise.then(() => call.abandon(this.#state))
    try {
      this.enter(await call.answer)
    } catch (error) {
      this.claim.reporter.onError(error)
    }
  }

  /** For a caller that tries its transaction again. The caller may hold the last connection of the pool. */
  async checkVia(transaction: SqlTransaction): Promise<void> {
    this.enter(await this.#read(transaction))
  }

  whenEnded(): Promise<void> {
    void this.check()
    return this.#ended.promise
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
    this.#timer?.stop()
    this.claim.onTransactionEnded(state)
    this.#ended.resolve()
  }

  async #read(via?: SqlTransaction): Promise<AckState> {
    const pending = await this.acking.catch(() => undefined)
    return pending ? pending.state(via) : this.#state
  }

  #pollAfter(ms: number): void {
    if (!this.isOpen) return
    this.#timer = this.claim.queue.clock.after(ms, () => {
      void this.check().then(() => this.#pollAfter(Math.min(2 * ms, MAX_POLL_MS)))
    })
  }
}
