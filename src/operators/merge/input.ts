/**
 * One source of a `merge`, and the throttle that limits its claims to the lanes that it was given.
 *
 * A claim loop sends one claim at a time, and asks for lanes between its claims. So a source would miss every lane that gets free
 * while its claim is on its way, whatever its weight. With `keepsTurns`, such a loop stays in line, and its lanes wait for it.
 */
import type { Timer } from '../../contract/runtime/clock.ts'
import type { Reader } from '../../engine/async/reader.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import type { Claimant, ClaimThrottle } from '../../engine/source/throttles.ts'
import { Age } from './age.ts'

/** How long lanes wait for a source whose claim is on its way. A store that hangs must not hold up the other sources. */
const MAX_ABSENCE_MS = 250

export interface Share {
  readonly weight: number
  readonly reserve: number
  readonly priority: number
  readonly keepsTurns: boolean
  /** It outranks another source. So it also stays in line during its first claim after an idle time, which may find a burst. */
  readonly isUrgent: boolean
}

/** Lanes wait for the guess of a burst during this share of the time at most. Otherwise a trickle from a distant store would keep them idle. */
const GUESS_SHARE = 0.05
/** The guesses may use their share of so long a time in advance. */
const GUESS_CREDIT_MS = 2_000

/** The inputs of one priority. */
export interface Level {
  /** The turn that was served last. */
  turn: number
}

export class MergeInput implements ClaimThrottle {
  readonly share: Share
  readonly level: Level
  readonly onChange: (input: MergeInput) => void
  readonly assignsLanes = true
  readonly reader: Reader<DeliveryHandle<unknown>>
  readonly age = new Age()
  /** How many calls of `next()` wait for its deliveries. */
  requests = 0
  hasEnded = false
  isUnlimited = false
  /** Within a priority, the input with the lowest turn is next. Each message adds 1 / weight. */
  turn: number
  /** Of two inputs with the same turn, the one with the lower number goes first. It has waited longer. */
  ticket = 0
  /**
   * The loops that want to claim, and how many lanes each was given. It keeps them until its claim goes out, because another
   * throttle may still be closed.
   */
  readonly #loops = new Map<Claimant, number>()
  /** How many messages the unanswered claims may still grant. */
  #requested = 0
  /** The messages that have not arrived yet. An operator before the merge may still settle them. */
  readonly #granted = new Set<HeldClaim>()
  /** The messages that have reached a lane. */
  readonly #arrived = new Set<HeldClaim>()
  /** The loops that stay in line while their claim is on its way, each with the timer that ends its absence. */
  readonly #absent = new Map<Claimant, Timer>()
  /** When each loop has sent its last claim. */
  readonly #claimedAt = new WeakMap<Claimant, number>()
  /** A loop with a backlog stays in line during its next claim, because it probably comes back for more, and soon. */
  readonly #lastAnswers = new WeakMap<Claimant, 'backlog' | 'short' | 'slow'>()
  /** From this instant on, the past guesses have taken no more than their share of the time. */
  #guessesPaidAt = Number.NEGATIVE_INFINITY

  /** Calls `onChange` when it wants lanes, or gives some back. */
  constructor(
    read: (throttle: ClaimThrottle) => Reader<unknown>,
    share: Share,
    level: Level,
    onChange: (input: MergeInput) => void,
  ) {
    this.share = share
    this.level = level
    this.onChange = onChange
    this.turn = 1 / share.weight
    this.reader = read(this) as Reader<DeliveryHandle<unknown>>
  }

  /** How many lanes are kept for its messages that have not arrived yet. */
  get incoming(): number {
    let lanes = this.#requested + this.#granted.size
    for (const given of this.#loops.values()) lanes += given
    return lanes
  }

  /** A loop that wants more lanes than it was given. */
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
   * How many lanes it occupies. A message that is being settled does not count, because its lane already requests the next.
   */
  get #occupiedLanes(): number {
    return this.incoming + [...this.#arrived].filter(({ isHeld }) => isHeld).length
  }

  /** Gives lanes to the waiting loop, and returns how many it has taken. */
  assign(loop: Claimant, lanes: number): number {
    const given = this.#loops.get(loop) ?? 0
    const taken = Math.min(lanes, loop.demand - given)
    this.#loops.set(loop, given + taken)
    this.#advanceTurn(taken)
    this.level.turn = this.turn - 1 / this.share.weight
    return taken
  }

  admit(loop: Claimant, wanted: number): number {
    if (this.isUnlimited) return wanted
    // The message of a stage in a group has got its lane at its claim.
    const { nextClaim } = loop
    if (nextClaim && wanted > 0 && this.#granted.has(nextClaim.parent ?? nextClaim)) return 1
    this.#endAbsence(loop)
    if (wanted === 0) this.#takeBack(loop)
    else if (!this.#loops.has(loop)) {
      // An input that had no messages has not saved up turns.
      this.turn = Math.max(this.turn, this.level.turn)
      this.age.onReady(loop.clock.now())
      this.#loops.set(loop, 0)
      this.onChange(this)
    }
    return Math.min(wanted, this.#loops.get(loop) ?? 0)
  }

  onClaim(requested: number, loop: Claimant): void {
    this.#takeBack(loop)
    this.#requested += requested
    this.#advanceTurn(requested)
    if (this.share.keepsTurns && !this.isUnlimited) this.#beginAbsence(loop)
  }

  onAnswer(requested: number, granted: readonly HeldClaim[], loop: Claimant): void {
    const tookMs = loop.clock.now() - (this.#claimedAt.get(loop) ?? Number.NEGATIVE_INFINITY)
    const isQuick = tookMs < MAX_ABSENCE_MS
    const hasBacklog = granted.length > 0 && granted.length === requested
    if (this.#absent.has(loop) && this.#lastAnswers.get(loop) !== 'backlog')
      this.#guessesPaidAt = Math.max(this.#guessesPaidAt, loop.clock.now()) + tookMs / GUESS_SHARE
    if (requested > 0) this.#lastAnswers.set(loop, isQuick ? (hasBacklog ? 'backlog' : 'short') : 'slow')
    if (!(isQuick && hasBacklog) && this.#absent.has(loop)) this.#takeBack(loop)
    this.age.onAnswer(requested, granted, loop.clock.now())
    this.#requested -= requested
    this.#advanceTurn(granted.length - requested)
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

  /** A loop that stops, or that lets a message run alone, does not come back soon. */
  onExhausted(): void {
    for (const loop of this.#absent.keys()) if (loop.supply !== 'open') this.#takeBack(loop)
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
    const timer = loop.clock.after(MAX_ABSENCE_MS, () => this.#takeBack(loop))
    this.#absent.set(loop, timer)
    this.#loops.set(loop, 0)
  }

  #endAbsence(loop: Claimant): void {
    this.#absent.get(loop)?.stop()
    this.#absent.delete(loop)
  }

  /** Takes back the lanes of a loop that claims now, that wants none any more, or that stays away. */
  #takeBack(loop: Claimant): void {
    this.#endAbsence(loop)
    const given = this.#loops.get(loop)
    this.#loops.delete(loop)
    if (!given) return
    this.#advanceTurn(-given)
    this.onChange(this)
  }

  #advanceTurn(messages: number): void {
    this.turn += messages / this.share.weight
  }
}
