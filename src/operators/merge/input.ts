/**
 * Tracks one source of a `merge`. `merged.ts` assigns free lanes (concurrency slots) to the sources, and this class
 * lets its source claim only as many messages as it has been assigned lanes.
 *
 * A source sends one claim request to the store at a time, and asks for lanes only between two requests. So it would
 * miss every lane that becomes free during a request, however high its weight. If the merge has weights or priorities
 * (`keepsTurns`), a source with a backlog therefore keeps its position in the round-robin during a request. Lanes that
 * are assigned to it stay free until the response arrives.
 */
import type { Timer } from '../../contract/runtime/clock.ts'
import type { Reader } from '../../engine/async/reader.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import type { Claimant, ClaimThrottle } from '../../engine/source/throttles.ts'
import { Age } from './age.ts'

/**
 * How long free concurrency slots are kept for a source whose claim request is in flight. A store that hangs must not
 * block the other sources.
 */
const MAX_LANE_WAIT_MS = 250

export interface Share {
  readonly weight: number
  readonly reserve: number
  readonly priority: number
  readonly keepsTurns: boolean
  /**
   * True if this source has a higher priority than another. Free concurrency slots are then kept for it even during its
   * first claim after an idle period, because that claim may find a burst of messages.
   */
  readonly isUrgent: boolean
}

/**
 * When an idle high-priority source begins to claim, free concurrency slots are kept for it on the guess that more
 * messages will follow. This is the maximum fraction of time that such guesses may cost. Without it, a trickle of
 * messages from a distant store would keep the slots idle.
 */
const GUESS_SHARE = 0.05
/**
 * Keeping concurrency slots free for a possible burst of high-priority messages may cost only `GUESS_SHARE` of the
 * time. The allowance of this period can be used in advance.
 */
const GUESS_CREDIT_MS = 2_000

/** The round-robin state shared by all inputs with the same priority. */
export interface Level {
  /** The round-robin position (`weightedCount`) of the source that was served last. */
  weightedCount: number
}

export class MergeInput implements ClaimThrottle {
  readonly share: Share
  readonly level: Level
  readonly onChange: (input: MergeInput) => void
  readonly assignsLanes = true
  readonly reader: Reader<DeliveryHandle<unknown>>
  readonly age = new Age()
  /** How many `next()` calls to this source are pending. */
  requests = 0
  hasEnded = false
  isUnlimited = false
  /**
   * This source's position in the weighted round-robin. Each message adds `1 / weight`. Among sources of one priority,
   * the one with the lowest value is served next.
   */
  weightedCount: number
  /**
   * Breaks ties between sources at the same round-robin position (`weightedCount`). The source with the lower number
   * has waited longer, and goes first.
   */
  ticket = 0
  /**
   * The consumers of this source that want to claim, each with the number of concurrency slots assigned to it. A
   * consumer keeps those slots until it sends its claim request, because another operator, such as a `circuitBreaker`,
   * may still be delaying it.
   */
  readonly #loops = new Map<Claimant, number>()
  /** How many messages the unanswered claim requests have asked for. */
  #requested = 0
  /**
   * The claimed messages that have not reached the merge yet. An operator between the source and the merge may still
   * settle them.
   */
  readonly #granted = new Set<HeldClaim>()
  /** The claimed messages that have passed the merge, and have not ended yet. */
  readonly #arrived = new Set<HeldClaim>()
  /**
   * The consumers for which free concurrency slots are kept while their claim request is in flight. Each has a timer
   * that ends the reservation after `MAX_LANE_WAIT_MS`.
   */
  readonly #waitTimers = new Map<Claimant, Timer>()
  /** When each consumer sent its last claim request. */
  readonly #claimedAt = new WeakMap<Claimant, number>()
  /**
   * How each consumer's last claim went: `'backlog'` (fast, and got all it asked for), `'short'` (fast, but got fewer),
   * or `'slow'`. After `'backlog'`, free concurrency slots are kept for the consumer during its next claim, because it
   * will probably want more soon.
   */
  readonly #lastAnswers = new WeakMap<Claimant, 'backlog' | 'short' | 'slow'>()
  /**
   * Keeping concurrency slots free for a burst that may not come has a time budget (`GUESS_SHARE`). This is the time at
   * which the waits so far are back within that budget.
   */
  #guessesPaidAt = Number.NEGATIVE_INFINITY

  /** `onChange` is called whenever this source wants concurrency slots, or gives some back. */
  constructor(
    read: (throttle: ClaimThrottle) => Reader<unknown>,
    share: Share,
    level: Level,
    onChange: (input: MergeInput) => void,
  ) {
    this.share = share
    this.level = level
    this.onChange = onChange
    this.weightedCount = 1 / share.weight
    this.reader = read(this) as Reader<DeliveryHandle<unknown>>
  }

  /** How many concurrency slots are reserved for messages of this source that have not reached the merge yet. */
  get incoming(): number {
    let lanes = this.#requested + this.#granted.size
    for (const given of this.#loops.values()) lanes += given
    return lanes
  }

  /** A consumer of this source that wants more concurrency slots than it has been assigned, if there is one. */
  get waitingLoop(): Claimant | undefined {
    for (const [loop, given] of this.#loops) if (loop.demand > given) return loop
    return undefined
  }

  get isIdle(): boolean {
    return this.#loops.size === 0 && this.incoming === 0
  }

  get unusedReserve(): number {
    return this.share.reserve === 0 || this.hasEnded ? 0 : Math.max(0, this.share.reserve - this.#occupiedLanes)
  }

  get hasOnlyReserved(): boolean {
    return this.#occupiedLanes <= this.share.reserve
  }

  /**
   * How many concurrency slots this source occupies. A message that is being settled does not count, because its slot
   * is already requesting the next message.
   */
  get #occupiedLanes(): number {
    return this.incoming + [...this.#arrived].filter(({ isHeld }) => isHeld).length
  }

  /** Assigns up to `lanes` concurrency slots to a waiting consumer. Returns how many that consumer has taken. */
  assign(loop: Claimant, lanes: number): number {
    const given = this.#loops.get(loop) ?? 0
    const taken = Math.min(lanes, loop.demand - given)
    this.#loops.set(loop, given + taken)
    this.#addToWeightedCount(taken)
    this.level.weightedCount = this.weightedCount - 1 / this.share.weight
    return taken
  }

  admit(loop: Claimant, wanted: number): number {
    if (this.isUnlimited) return wanted
    // A stage between the source and the merge is asking to pass on a message. That message was already assigned a
    // concurrency slot when it was claimed.
    const { nextClaim } = loop
    if (nextClaim && wanted > 0 && this.#granted.has(nextClaim.parent ?? nextClaim)) return 1
    this.#stopWaitTimer(loop)
    if (wanted === 0) this.#takeBack(loop)
    else if (!this.#loops.has(loop)) {
      // Move this source's round-robin position up to that of the others. Otherwise, after an idle period, it would be
      // served exclusively until it had caught up.
      this.weightedCount = Math.max(this.weightedCount, this.level.weightedCount)
      this.age.onReady(loop.clock.now())
      this.#loops.set(loop, 0)
      this.onChange(this)
    }
    return Math.min(wanted, this.#loops.get(loop) ?? 0)
  }

  onClaim(requested: number, loop: Claimant): void {
    this.#takeBack(loop)
    this.#requested += requested
    this.#addToWeightedCount(requested)
    if (this.share.keepsTurns && !this.isUnlimited) this.#beginAbsence(loop)
  }

  onAnswer(requested: number, granted: readonly HeldClaim[], loop: Claimant): void {
    const tookMs = loop.clock.now() - (this.#claimedAt.get(loop) ?? Number.NEGATIVE_INFINITY)
    const isQuick = tookMs < MAX_LANE_WAIT_MS
    const hasBacklog = granted.length > 0 && granted.length === requested
    if (this.#waitTimers.has(loop) && this.#lastAnswers.get(loop) !== 'backlog')
      this.#guessesPaidAt = Math.max(this.#guessesPaidAt, loop.clock.now()) + tookMs / GUESS_SHARE
    if (requested > 0) this.#lastAnswers.set(loop, isQuick ? (hasBacklog ? 'backlog' : 'short') : 'slow')
    if (!(isQuick && hasBacklog) && this.#waitTimers.has(loop)) this.#takeBack(loop)
    this.age.onAnswer(requested, granted, loop.clock.now())
    this.#requested -= requested
    this.#addToWeightedCount(granted.length - requested)
    for (const held of granted) {
      this.#granted.add(held)
      void held.whenOver().then(() => {
        this.#granted.delete(held)
        this.#arrived.delete(held)
        this.onChange(this)
      })
    }
    this.onChange(this)
  }

  /**
   * Stops keeping concurrency slots for consumers that will not claim again soon. Such a consumer is shutting down, or
   * is running one message alone because that message may have crashed a worker before.
   */
  onExhausted(): void {
    for (const loop of this.#waitTimers.keys()) if (loop.supply !== 'open') this.#takeBack(loop)
  }

  onArrived(held: HeldClaim): void {
    this.#granted.delete(held)
    if (held.isHeld) this.#arrived.add(held)
  }

  #beginAbsence(loop: Claimant): void {
    this.#claimedAt.set(loop, loop.clock.now())
    const last = this.#lastAnswers.get(loop)
    const mayGuess = this.share.isUrgent && this.#guessesPaidAt - loop.clock.now() < GUESS_CREDIT_MS
    if (last === 'slow' || (last !== 'backlog' && !mayGuess)) return
    const timer = loop.clock.after(MAX_LANE_WAIT_MS, () => this.#takeBack(loop))
    this.#waitTimers.set(loop, timer)
    this.#loops.set(loop, 0)
  }

  #stopWaitTimer(loop: Claimant): void {
    this.#waitTimers.get(loop)?.stop()
    this.#waitTimers.delete(loop)
  }

  /**
   * Takes back the concurrency slots assigned to a consumer. Called when the consumer sends its claim request, no
   * longer wants messages, or has waited too long for the store's response.
   */
  #takeBack(loop: Claimant): void {
    this.#stopWaitTimer(loop)
    const given = this.#loops.get(loop)
    this.#loops.delete(loop)
    if (!given) return
    this.#addToWeightedCount(-given)
    this.onChange(this)
  }

  #addToWeightedCount(messages: number): void {
    this.weightedCount += messages / this.share.weight
  }
}
