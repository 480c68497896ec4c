/**
 * One consumer of a queue, from its first claim to its last settlement. Its parts, in reading order:
 *
 *   claim-loop.ts   claims as many messages as its readers can work on
 *   consumer.ts     decodes them, and delivers them to the readers
 *   held-claim.ts   one claim, from its grant to its end
 *   leases.ts       renews the leases of held claims
 *   stopping.ts     lets handlers finish, then releases the other messages
 */
import type { Claim, Hint } from '../../contract/driver.js'
import { CancelledError, DecodeError, type LeaseLostError } from '../../contract/errors.js'
import type { Failure, Released, SettledAs, SourceEvent, Summary } from '../../contract/events.js'
import { Channel } from '../async/channel.js'
import type { Timer } from '../async/clock.js'
import { deferred } from '../async/deferred.js'
import type { Reader, Result } from '../async/reader.js'
import { onAbort } from '../async/signals.js'
import { DeliveryHandle } from '../claims/delivery.js'
import { type ClaimOwner, HeldClaim, type Worker } from '../claims/held-claim.js'
import { Leases, type LeasesOwner } from '../claims/renewals.js'
import { describeReason } from '../reporting/describe.js'
import { callObserver, type EventSink } from '../reporting/events.js'
import type { Member } from '../store/hints.js'
import { decode } from '../store/messages.js'
import type { OpenQueue } from '../store/open-queue.js'
import { SETTLE_BOUND_MS } from '../store/settlements.js'
import { ClaimLoop, type ClaimLoopOwner, type ConsumerOptions } from './claim-loop.js'
import { NOTHING_DONE, type Scope, type StopOptions } from './scope.js'
import { Stopping, type StoppingOwner } from './stopping.js'

/** How soon the first settlement should follow the first value that a pipeline emits. Otherwise the stream has stalled. */
const FIRST_SETTLEMENT_MS = 500

export class Consumer<T>
  implements Reader<DeliveryHandle<T>>, Member, ClaimLoopOwner, ClaimOwner, LeasesOwner, StoppingOwner
{
  readonly held = new Set<HeldClaim>()
  readonly summary: { -readonly [K in keyof Summary]: number } = { ...NOTHING_DONE }
  readonly claimLoop = new ClaimLoop(this)
  readonly leases: Leases
  readonly workers = new Set<Worker>()
  readonly #messages = new Channel<DeliveryHandle<T>>()
  readonly #closed = deferred<Released>()
  /** Fulfils when the consumer holds nothing any more. */
  readonly closed = this.#closed.promise
  #stopping: Stopping | undefined
  /** Makes the error for pending `next()` calls. */
  #error: StopOptions['error']
  #isDown = false
  #lastProgressAt: number
  #firstSettlement: Timer | undefined
  readonly forgetSignal: () => void

  constructor(
    readonly queue: OpenQueue<T>,
    readonly options: ConsumerOptions,
    readonly scope: Scope,
    readonly events: EventSink,
  ) {
    this.#lastProgressAt = queue.clock.now()
    this.leases = new Leases(this)
    queue.hints.join(this)
    const { signal } = options
    const onCancel = () => void this.stop({ reason: signal?.reason, error: (cancelled) => cancelled })
    this.forgetSignal = onAbort(signal, onCancel)
    scope.adopt(this)
  }

  get isOpen(): boolean {
    return this.#stopping === undefined
  }
  get demand(): number {
    return this.#messages.demand
  }
  get isBusy(): boolean {
    return this.held.size > 0 || this.claimLoop.isClaiming || (this.isOpen && this.workers.size > 0)
  }
  get hasOpenWork(): boolean {
    return this.workers.size > 0 || [...this.held].some(({ isHeld }) => isHeld)
  }

  next(): Promise<Result<DeliveryHandle<T>>> {
    const message = this.#messages.next()
    if (this.isOpen && !this.scope.isStopped) this.claimLoop.onDemand()
    return message
  }

  /** Stops without an error. So the signal is forgotten: a later abort must not make one. */
  return(): Promise<Released> {
    this.forgetSignal()
    return this.stop({})
  }

  // --- messages

  async receive(claims: readonly Claim[], sentAt: number): Promise<void> {
    const granted = claims.map((claim) => new HeldClaim(claim, this, sentAt))
    for (const claim of granted) {
      this.held.add(claim)
      this.leases.watch(claim)
    }
    this.claimLoop.answerGates(granted)
    if (!this.isOpen) return this.releaseUnseen()
    if (granted.length > 0 && this.events.isObserved) this.events.emit({ type: 'claimed', count: granted.length })
    for (const held of granted) {
      try {
        const payload = decode(this.queue, held.claim.bytes)
        // Awaits only an asynchronous schema. Otherwise all messages are delivered in this turn.
        this.#deliver(held, payload instanceof Promise ? await payload : payload)
      } catch (error) {
        this.#onPoison(held, error)
      }
    }
  }

  #deliver(held: HeldClaim, payload: T): void {
    if (!held.isHeld) return
    if (this.demand === 0 || !this.isOpen || held.isLeaseOverdue) return this.release(held)
    held.payload = payload
    const { id, attempt } = held.claim
    if (this.events.isObserved) this.events.emit({ type: 'delivered', id, attempt })
    if (this.claimLoop.cancelHints.delete(id)) void this.leases.renewNow([held])
    this.#messages.push(new DeliveryHandle(held, payload))
  }

  #onPoison(held: HeldClaim, cause: unknown): void {
    const { id } = held.claim
    const error = new DecodeError(`message ${id} cannot be decoded: ${describeReason(cause)}`, { cause })
    this.emit({ type: 'decode-failed', id, error })
    held.revoke({ kind: 'dead-letter', reason: describeReason(error) })
  }

  // --- stopping

  /** A second call can only shorten the first. */
  stop(options: StopOptions): Promise<Released> {
    this.#error ??= options.error
    if (this.#stopping) this.#stopping.shorten(options)
    else {
      const { drainMs = this.options.drainMs, graceMs = this.options.graceMs } = options
      const cancelled = new CancelledError(this.#phase(), { cause: options.reason })
      this.#stopping = new Stopping(this, cancelled, { drainMs, graceMs })
      void this.#stopping.run(() => this.#close(cancelled))
    }
    this.claimLoop.stop(this.#stopping.bounds.graceMs + SETTLE_BOUND_MS)
    return this.closed
  }

  releaseUnseen(): void {
    for (const claim of this.#newestFirst()) if (!claim.isSeen) this.release(claim)
  }

  abortSignals(reason: CancelledError): void {
    for (const claim of [...this.held]) if (claim.isHeld) claim.abort(reason)
  }

  releaseAll(): void {
    for (const claim of this.#newestFirst()) this.release(claim)
  }

  release(claim: HeldClaim): void {
    if (!claim.isHeld) return
    this.emit({ type: 'released', id: claim.claim.id })
    claim.revoke({ kind: 'release', delivered: claim.isSeen })
  }

  #newestFirst(): HeldClaim[] {
    return [...this.held].reverse()
  }

  #phase(): 'idle' | 'claiming' | 'handling' {
    if ([...this.held].some(({ isSeen }) => isSeen)) return 'handling'
    return this.claimLoop.isClaiming ? 'claiming' : 'idle'
  }

  #close(cancelled: CancelledError): void {
    this.forgetSignal()
    this.leases.stop()
    this.#firstSettlement?.stop()
    this.queue.hints.leave(this)
    for (const worker of this.workers) worker.giveUp()
    const { released, settledDuringGrace, abandoned } = this.summary
    this.#closed.resolve({ released, settledDuringGrace, abandoned })
    const error = this.#error?.(cancelled)
    this.#messages.end(error === undefined ? {} : { error })
  }

  // --- work

  endWork(worker: Worker): void {
    this.workers.delete(worker)
    this.#onProgress()
  }

  /** A claim or a handler has ended. */
  #onProgress(): void {
    this.scope.onDeliveryEnded()
    this.#stopping?.onProgress()
    if (this.isOpen && this.options.until && !this.isBusy) this.claimLoop.wake()
  }

  onSettled(claim: HeldClaim, isAfterStop: boolean): void {
    const as = claim.endedAs as SettledAs
    this.#lastProgressAt = this.queue.clock.now()
    if (as === 'acked') this.summary.acked += 1
    else if (as === 'requeued') this.summary.requeued += 1
    else if (as === 'dead-lettered') this.summary.deadLettered += 1
    else if (as === 'released') this.summary.released += 1
    if (isAfterStop && as !== 'released') this.summary.settledDuringGrace += 1
    if (this.events.isObserved) this.events.emit({ type: 'settled', id: claim.claim.id, as })
    this.onOver(claim)
  }

  onLost(claim: HeldClaim, why: LeaseLostError['why']): void {
    this.summary.lost += 1
    if (!this.isOpen && why !== 'taken') this.summary.abandoned += 1
    this.emit({ type: why === 'taken' ? 'lease-lost' : 'lease-expired', id: claim.claim.id })
    this.onOver(claim)
  }

  onUnknown(claim: HeldClaim, error: unknown): void {
    this.summary[this.isOpen ? 'lost' : 'abandoned'] += 1
    this.onError(error)
    this.onOver(claim)
  }

  onLoopEnded(): void {
    this.#stopping?.onProgress()
  }

  onRefused(claim: HeldClaim): void {
    // Delivery at most once: the message must not come back, although the store has refused the ack.
    if (this.options.autoAck) claim.lose('expired')
    else if (this.#stopping?.isReleasing) this.release(claim)
  }

  onOver(claim: HeldClaim): void {
    this.held.delete(claim)
    this.#onProgress()
  }

  onAlive(claim: HeldClaim): void {
    this.#lastProgressAt = this.queue.clock.now()
    claim.aliveAt = this.#lastProgressAt
    claim.isStuck = false
    this.leases.watch(claim)
  }

  // --- events

  onHint(hint: Hint): void {
    if (hint.kind === 'lease') this.emit({ type: 'lease', state: hint.state })
    else if (hint.kind === 'cancel') {
      this.claimLoop.cancelHints.add(hint.id)
      void this.leases.renewNow([...this.held].filter(({ claim }) => claim.id === hint.id))
    } else if (hint.kind === 'down') {
      const wasDown = this.#isDown
      this.#isDown = true
      this.claimLoop.answerGates()
      if (!wasDown) this.emit({ type: 'reconnecting', error: hint.error })
    } else if (hint.kind === 'up') {
      // The driver may have missed a cancel. The answer to a renewal says so.
      void this.leases.renewNow(this.held)
      if (this.#isDown) this.emit({ type: 'reconnected' })
      this.#isDown = false
    }
  }

  onFailed(failure: Omit<Failure, 'queue'>): void {
    const full = { queue: this.queue.name, ...failure }
    const { onFailure } = this.scope.options
    if (onFailure) callObserver(() => onFailure(full))
    const isHeard = this.events.emit({ type: 'failed', ...full })
    if (!isHeard && !onFailure) this.queue.warnings.warn({ type: 'failed', ...full })
  }

  onError(error: unknown): void {
    this.emit({ type: 'error', error })
  }

  onBroken(error: unknown): void {
    this.onError(error)
    void this.stop({ error: () => error })
  }

  /** Emits an event. When nobody listens, it becomes a warning of the process. */
  emit(event: SourceEvent): void {
    if (!this.events.emit(event)) this.queue.warnings.warn(event)
  }

  /** Reports a stall: nothing was settled for a while, and user code holds a message. A busy handler or loop is no stall. */
  checkStall(now: number, silentMs = this.options.leaseMs): void {
    if (this.workers.size > 0 || now - this.#lastProgressAt < silentMs) return
    const oldest = [...this.held].find(({ isSeen, isHeld, isInLoop }) => isSeen && isHeld && !isInLoop)
    if (!oldest) return
    this.#lastProgressAt = now
    this.emit({ type: 'stalled', oldestUnsettledId: oldest.claim.id })
  }

  /** User code has passed a message on without settling it. If it settles nothing soon, `checkStall` reports it early. */
  expectSettlement(): void {
    const { acked, requeued, deadLettered } = this.summary
    if (this.#firstSettlement || !this.isOpen || acked + requeued + deadLettered > 0) return
    const seenAt = this.queue.clock.now()
    this.#firstSettlement = this.queue.clock.after(FIRST_SETTLEMENT_MS, () => {
      if (this.#lastProgressAt <= seenAt) this.checkStall(this.queue.clock.now(), FIRST_SETTLEMENT_MS)
    })
  }
}
