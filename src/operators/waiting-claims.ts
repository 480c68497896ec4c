/**
 * The messages that wait for their turn in `rateLimit` or `oneAtATime`. They follow the rules of a prefetch: a stop or a pause of their
 * queue gives them back, and so does a wait of `maxLeaseMs`, unless a stage has begun them.
 */
import type { Clock, Timer } from '../contract/clock.js'
import type { HeldClaim } from '../engine/claims/held-claim.js'
import { releaseNewestFirst } from '../engine/consumer/inbox.js'
import { RECHECK_MS, Recheck } from '../engine/lanes/recheck.js'

export class WaitingClaims {
  /** When each claim has begun to wait, the oldest first. */
  readonly #since = new Map<HeldClaim, number>()
  readonly #clock: Clock
  readonly #recheck: Recheck
  #timer: Timer | undefined

  constructor(clock: Clock) {
    this.#clock = clock
    this.#recheck = new Recheck(clock, {
      claims: () => [...this.#since.keys()],
      onAnswer: (refused) => this.release((held) => refused.has(held)),
    })
  }

  get size(): number {
    return this.#since.size
  }

  has(held: HeldClaim): boolean {
    return this.#since.has(held)
  }

  add(held: HeldClaim): void {
    this.#since.set(held, this.#clock.now())
    held.beginWait(() => true)
    this.#recheck.onWait(held)
    this.#timer ??= this.#clock.after(RECHECK_MS, () => this.#askStore())
  }

  delete(held: HeldClaim): void {
    if (this.#since.delete(held) && held.isHeld && !held.isStaged) {
      held.endWait()
      held.reporter.onMoved()
    }
    if (this.#since.size > 0) return
    this.#timer?.stop()
    this.#timer = undefined
  }

  release(mustGo: (held: HeldClaim) => boolean = () => true): void {
    releaseNewestFirst([...this.#since.keys()].filter(mustGo))
  }

  /** Call it when a consumer may be stopping. That consumer would keep a message for its grace if an operator of RxJS has seen it. */
  releaseIfStopping(): void {
    queueMicrotask(() => this.release(({ isStopping, stagesPassed }) => isStopping && stagesPassed === 0))
  }

  /** Asks while the messages wait, and not at their turn. Otherwise a slow store would delay that turn, and all turns behind it. */
  #askStore(): void {
    this.#timer = this.#clock.after(RECHECK_MS, () => this.#askStore())
    this.#recheck.allows(this.#since.values().next().value as number)
  }
}
