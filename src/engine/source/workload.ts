/**
 * The claims of one consumer, the handlers at work on them, and whether the consumer takes more.
 *
 *     open ──a stop──▶ stopping ──the grace is over──▶ releasing
 *
 * A claim and its handler end separately. A claim stays in the workload until both have.
 */
import type { Clock } from '../../contract/clock.js'
import type { CancelledError } from '../../contract/errors.js'
import { YoungSet } from '../async/young-set.js'
import type { Command } from '../claim/commands.js'
import type { SettledWork } from '../claim/settled-work.js'

type Phase = 'open' | 'stopping' | 'releasing'

const NEXT: Readonly<Record<Phase, Phase | undefined>> = {
  open: 'stopping',
  stopping: 'releasing',
  releasing: undefined,
}

/** Follows the claims of a consumer, and may keep work on one from starting. See `../failure/cooldowns`. */
export interface ClaimHooks<Claim> {
  /** Returns a promise if the next claim must wait. */
  beforeClaim(): Promise<void> | undefined
  onGranted(claim: Claim): void
  onDecoded(claim: Claim): void
  /** The command is not an ack, and is about to be sent. */
  onReturning(claim: Claim, command: Command): void
  onEnded(claim: Claim): void
  holdsBack(claim: Claim): boolean
  /** The claim must be released, even with a result. */
  mustFollow(claim: Claim): boolean
  onStop(): void
  onDrain(endsAt: number, clock: Clock): void
}

export class Workload<Claim> {
  /** Set from the stop on: the reason with which signals abort. */
  stopReason: CancelledError | undefined
  /** Set while releasing: how long a settlement that begins now may wait for the store. */
  settleBoundMs: (() => number) | undefined
  /** A source with `until` does not end before this instant, because it waits for messages that it has delayed. */
  expectsReturnsUntil = Number.NEGATIVE_INFINITY
  readonly #claims = new YoungSet<Claim>()
  readonly hooks: ClaimHooks<Claim>
  #phase: Phase = 'open'
  #live = 0
  #handlers = 0
  #cleanUps = 0

  /** Calls `onEnd` whenever a claim or a handler has ended. */
  constructor(
    readonly onEnd: () => void,
    hooksOf: (claims: Iterable<Claim>) => ClaimHooks<Claim>,
    readonly settled: SettledWork,
  ) {
    this.hooks = hooksOf(this.#claims)
  }

  get isOpen(): boolean {
    return this.#phase === 'open'
  }

  get isReleasing(): boolean {
    return this.#phase === 'releasing'
  }

  /** Some claim has not ended. */
  get hasClaims(): boolean {
    return this.#live > 0
  }

  get hasHandlers(): boolean {
    return this.#handlers > 0
  }

  /** The result of a stage has not been cleaned up yet. */
  get hasCleanUps(): boolean {
    return this.#cleanUps > 0
  }

  get size(): number {
    return this.#claims.size
  }

  /** A copy, in the order of the grants. */
  get claims(): Claim[] {
    return [...this.#claims]
  }

  enter(next: Phase): void {
    if (NEXT[this.#phase] !== next) throw new Error(`a consumer cannot go from ${this.#phase} to ${next}`)
    this.#phase = next
  }

  add(claim: Claim): void {
    this.#claims.add(claim)
    this.#live += 1
    this.hooks.onGranted(claim)
  }

  onClaimEnded(claim: Claim, isLast: boolean): void {
    this.#live -= 1
    this.hooks.onEnded(claim)
    this.#onEnd(claim, isLast)
  }

  onHandlerBegan(claim: Claim, hasEnded: boolean): void {
    if (hasEnded) this.#claims.add(claim)
    this.#handlers += 1
  }

  onHandlerEnded(claim: Claim, isLast: boolean): void {
    this.#handlers -= 1
    this.#onEnd(claim, isLast)
  }

  expectCleanUp(): void {
    this.#cleanUps += 1
  }

  onCleanedUp(): void {
    this.#cleanUps -= 1
    this.onEnd()
  }

  #onEnd(claim: Claim, isLast: boolean): void {
    if (isLast) this.#claims.delete(claim)
    this.onEnd()
  }
}
