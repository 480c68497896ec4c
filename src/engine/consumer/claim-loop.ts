/**
 * Claims messages for one consumer: one for each call of `next()` that waits, and again after a hint.
 *
 * The loop awaits the answer to every claim, also after a stop. Otherwise it could not release the granted messages.
 *
 * With one claim at a time, this process and the store would wait for each other. So while many lanes work off a backlog, a
 * second claim travels beside that of the loop. It only fetches messages. The loop alone waits for hints and ends a source.
 */
import type { Claim, ClaimReply } from '../../contract/driver.js'
import { BackendUnavailableError, TokenExpiredError } from '../../contract/errors.js'
import type { Summary } from '../../contract/events.js'
import type { SourceOptions } from '../../contract/queue.js'
import type { Clock, Timer } from '../async/clock.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { AnyQueue } from '../claims/held-claim.js'
import type { StoreCall } from '../store/store-call.js'
import type { Scope, ScopeMember } from './scope.js'
import type { GatedLoop, GrantedClaim } from './throttles.js'

const LARGEST_CLAIM = 1_000
/** With fewer lanes, a second claim costs more than it saves. */
const MANY_LANES = 8
/** How soon a source with `until` claims again. No hint tells it that another consumer has settled its last message. */
const POLL_MS = 200

export interface ClaimLoopOwner extends ScopeMember {
  readonly queue: AnyQueue
  readonly scope: Scope
  readonly options: ConsumerOptions
  /** How many calls of `next()` wait for a message. */
  readonly demand: number
  /** The consumer holds a message, a claim is on its way, or a handler works. After a stop, handlers do not count. */
  readonly isBusy: boolean
  /** Takes over the granted claims. */
  receive(claims: readonly Claim[], sentAt: number): Promise<void>
  readonly summary: Summary & { abandoned: number }
  /** The store has refused a claim, and would refuse the next one too. */
  onBroken(error: unknown): void
  /** The consumer was stopped, and the loop or the second claim has ended. */
  onLoopEnded(): void
}

/** The options of a source with their defaults. */
export interface ConsumerOptions
  extends Required<Pick<SourceOptions, 'autoAck' | 'drainMs' | 'graceMs' | 'leaseMs' | 'maxLeaseMs'>> {
  /** Stops the consumer. Its waiting readers get an `AbortError`. */
  readonly signal: AbortSignal | undefined
  readonly until: SourceOptions['until']
  readonly label: string
}

export class ClaimLoop implements GatedLoop {
  /** A claim was answered that was not withdrawn, so the store was read at least once. */
  wasAnswered = false
  /** Stops the consumer when a claim grants nothing. */
  stopsWhenEmpty = false
  /** Messages that were cancelled while a claim was on its way. The claim may have granted them. */
  readonly cancelHints = new Set<string>()
  readonly #withdrawal = new AbortController()
  #isRunning = false
  #hasSecondClaim = false
  /** The last claim was granted in full. */
  #hasBacklog = false
  /** The claims on their way. */
  readonly #requests = new Set<StoreCall<ClaimReply>>()
  /** How many calls of `next()` these claims will answer, if they are granted in full. */
  #requested = 0
  #resumed: Deferred<void> | undefined
  /** A hint has woken this loop, and it has not claimed since. If it stops now, another consumer must get the hint. */
  #hasUnusedHint = false
  #pollTimer: Timer | undefined
  /** How many messages the gates still expect from the claim that is on its way. */
  #expected = 0

  constructor(readonly owner: ClaimLoopOwner) {}

  get isClaiming(): boolean {
    return this.#requests.size > 0
  }

  /** A call of `next()` waits for a message. */
  onDemand(): void {
    if (!this.#isRunning) void this.#run()
    else if (!this.#hasSecondClaim && this.#mayClaimTwice) void this.#claimBeside()
  }

  get clock(): Clock {
    return this.owner.queue.clock
  }

  get demand(): number {
    return this.owner.demand
  }

  wake(): void {
    this.#hasUnusedHint = true
    this.resume()
  }

  resume(): void {
    this.#resumed?.resolve()
  }

  /** Tells the gates what a claim has granted. Without an answer in sight, they need not keep room for it. */
  answerGates(granted: readonly GrantedClaim[] = []): void {
    const requested = this.#expected
    this.#expected = 0
    for (const gate of this.owner.scope.gates) gate.onAnswer?.(requested, granted, this)
  }

  /** Ends the wait for a hint at once. Awaits the answer to a claim for `boundMs` at most. */
  stop(boundMs: number): void {
    this.#stopWaiting()
    this.#resumed?.resolve()
    if (!this.isClaiming) return
    this.#withdrawal.abort()
    const { queue, options } = this.owner
    for (const request of this.#requests) {
      // After the lease that the claim would grant, its answer is of no use.
      const leaseEndsInMs = request.sentAt + options.leaseMs - queue.clock.now()
      request.limit(Math.min(Math.max(0, leaseEndsInMs), boundMs))
    }
  }

  async #run(): Promise<void> {
    const { owner } = this
    this.#isRunning = true
    while (this.#wanted > 0) {
      try {
        if (!owner.queue.isReady) await owner.queue.ready()
        await this.#claim()
      } catch (error) {
        this.#onError(error)
      }
    }
    this.#isRunning = false
    this.#admit(0)
    if (owner.isOpen) return
    if (this.#hasUnusedHint) owner.queue.hints.wakeNext()
    owner.onLoopEnded()
  }

  /** An unreachable backend is no reason to stop: the loop tries again. */
  #onError(error: unknown): void {
    if (!(error instanceof BackendUnavailableError) && this.owner.isOpen) this.owner.onBroken(error)
  }

  /** How many messages the next claim should request. */
  get #wanted(): number {
    return this.owner.isOpen ? Math.min(this.owner.demand - this.#requested, LARGEST_CLAIM) : 0
  }

  async #claim(): Promise<void> {
    const { owner } = this
    const { hints } = owner.queue
    // Waits for the end of this turn, so that one claim serves all lanes that become free in it.
    await undefined
    const wanted = this.#wanted
    if (wanted <= 0) return
    // If a second claim is about to follow, it takes the other half.
    const leavesHalf = this.#hasSecondClaim && !this.isClaiming && wanted >= MANY_LANES
    const max = this.#admit(leavesHalf ? Math.ceil(wanted / 2) : wanted)
    if (max === 0) return this.#waitForGate()
    const hintsBefore = hints.count
    const endingsBefore = owner.scope.endings
    this.#expected = max
    for (const gate of owner.scope.gates) gate.onClaim?.(max, this)
    const reply = await this.#fetch(max)
    if (!reply || reply.claims.length >= max || reply.nextDueMs === 0 || !owner.isOpen) return
    const wasBusy = owner.isBusy
    if (await this.#mustClaimAgain(reply, endingsBefore)) return
    const hasChanged = hints.count !== hintsBefore || (wasBusy && !owner.isBusy && owner.options.until !== undefined)
    if (owner.isOpen && !hasChanged) await this.#waitForHint()
  }

  /**
   * The second claim may overtake the first, so the lanes must need no order. Gates count on one claim at a time. After a
   * cancel hint, claims go one by one until `cancelHints` is cleared. Otherwise that set would grow for ever.
   */
  get #mayClaimTwice(): boolean {
    const { queue, scope } = this.owner
    if (!this.#hasBacklog || !queue.backend.features.pipelined) return false
    return scope.lanes >= MANY_LANES && scope.gates.length === 0 && this.cancelHints.size === 0
  }

  /** Claims for the lanes that the claim of the loop does not serve. */
  async #claimBeside(): Promise<void> {
    this.#hasSecondClaim = true
    await undefined
    try {
      if (this.isClaiming && this.#wanted > 0) await this.#fetch(this.#wanted)
    } catch (error) {
      this.#onError(error)
    }
    this.#hasSecondClaim = false
    if (!this.owner.isOpen) this.owner.onLoopEnded()
    // The loop takes over the lanes that got nothing.
    if (this.#isRunning) this.resume()
    else void this.#run()
  }

  /** Returns how many messages all gates let this loop claim now. */
  #admit(wanted: number): number {
    return this.owner.scope.gates.reduce((max, gate) => gate.admit(this, max), wanted)
  }

  async #waitForGate(): Promise<void> {
    // A consumer without this gate may have room for the message.
    if (this.#hasUnusedHint) this.owner.queue.hints.wakeNext()
    this.#hasUnusedHint = false
    this.#resumed = deferred()
    await this.#resumed.promise
  }

  /** Sends a claim, and delivers its messages. Fulfils with `undefined` when the answer was lost for good. */
  async #fetch(max: number): Promise<ClaimReply | undefined> {
    const { owner } = this
    const { autoAck: take, leaseMs, label: consumer } = owner.options
    const { signal } = this.#withdrawal
    owner.scope.onClaiming(owner)
    if (this.#requested === 0 && this.cancelHints.size > 0) this.cancelHints.clear()
    // Otherwise the claim could overtake the ack that makes room for it.
    if (owner.queue.backend.features.ordered) owner.queue.settlements.flush()
    const request = owner.queue.send((driver, token) => driver.claim({ token, max, leaseMs, take, consumer, signal }))
    const { sentAt } = request
    this.#requests.add(request)
    this.#requested += max
    try {
      const reply = await request.answer
      this.#onReply(reply, max)
      const receiving = owner.receive(reply.claims, sentAt)
      // Deleted after `receive`. Otherwise a stop in between sees neither the request nor its claims.
      this.#requests.delete(request)
      // More messages may be ready, and the hint has woken this consumer alone.
      if (this.#hasBacklog) owner.queue.hints.wakeNext()
      owner.queue.hints.expectDue(reply.nextDueMs)
      await receiving
      return reply
    } catch (error) {
      this.#requests.delete(request)
      this.answerGates()
      this.#hasUnusedHint = true
      if (!owner.isOpen) owner.summary.abandoned += max
      else if (!(error instanceof TokenExpiredError)) throw error
      return undefined
    } finally {
      this.#requested -= max
    }
  }

  #onReply({ claims, losses, withdrawn = false }: ClaimReply, max: number): void {
    this.wasAnswered ||= !withdrawn
    // With two claims on their way, the hint may have caused the other one.
    this.#hasUnusedHint &&= withdrawn || this.#requests.size > 1
    this.#hasBacklog = claims.length >= max
    if (losses) this.owner.queue.reportLosses(losses)
  }

  /** Stops a source that has reached its end. Returns true when another claim must tell whether the queue is empty. */
  async #mustClaimAgain({ paused, limited }: ClaimReply, endingsBefore: number): Promise<boolean> {
    const { owner } = this
    const { until } = owner.options
    if (!this.stopsWhenEmpty && (until === undefined || owner.isBusy)) return false
    // A paused queue grants nothing, but may hold messages, and so does one at a limit.
    if (!this.stopsWhenEmpty && (until === 'idle' || paused || limited)) {
      const { ready, delayed, claimed } = await owner.queue.request((driver) => driver.stats())
      if (owner.isBusy || ready + (until === 'idle' ? delayed + claimed : 0) > 0) return false
    }
    if (owner.scope.options.untilEmpty) return owner.scope.onEmpty(owner, endingsBefore)
    void owner.stop({})
    return false
  }

  async #waitForHint(): Promise<void> {
    const { owner } = this
    const { hints, clock } = owner.queue
    this.#resumed = deferred()
    hints.waiting.add(this)
    if (owner.options.until && !owner.isBusy) {
      // The wait varies. Otherwise one of two consumers always claims first, also what its filter sends back to the other.
      this.#pollTimer = clock.after(POLL_MS * (1 - clock.random() / 2), () => this.wake())
    }
    await this.#resumed.promise
    this.#stopWaiting()
  }

  #stopWaiting(): void {
    this.#pollTimer?.stop()
    this.owner.queue.hints.waiting.delete(this)
  }
}
