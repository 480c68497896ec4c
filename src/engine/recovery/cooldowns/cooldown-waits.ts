/**
 * Keeps the timers of one operator's cooldowns (the pauses that a `RetryAfter` starts), and the calls that wait for
 * them. `step-cooldowns.ts` uses it, and `rules.ts` decides which calls wait.
 *
 * Each key's cooldown has its own timer and its own list of waiting calls, so its end costs nothing for the other keys.
 */
import { Alarm, type Clock } from '../../../contract/runtime/clock.ts'
import type { HeldClaim } from '../../claim/held-claim.ts'
import { onceOver } from '../../claim/listener.ts'
import { cooldownKeyOf, cooldownKeysOf } from './claim-groups.ts'

/** The pause that a `RetryAfter` has started for one key or one queue, in one operator. */
export class Cooldown {
  readonly clock: Clock
  end: number = Number.NEGATIVE_INFINITY
  /**
   * If a message is released, the store pauses its key or queue until this time. It can be later than `end`, because
   * calls in this worker may leave the rest of the wait to a shared `rateLimit`.
   */
  endInStore: number = Number.NEGATIVE_INFINITY
  /**
   * `true` if the waiting calls must keep their concurrency slots until the pause ends, and their messages must not be
   * released instead.
   */
  isFinal = false
  /** `true` once a message was released with this cooldown, so that the store enforces it too. */
  isStored = false
  /** The waiting calls, in the order in which they began to wait. */
  readonly #waits = new Set<BlockedCall>()
  readonly #alarm: Alarm

  constructor(clock: Clock) {
    this.clock = clock
    this.#alarm = new Alarm(clock, () => this.#wake())
  }

  get leftMs(): number {
    return this.end - this.clock.now()
  }

  /**
   * Whether a new call must wait. It stays `true` after the pause has ended until the timer has woken the waiting
   * calls, so that a new call cannot overtake them.
   */
  get isActive(): boolean {
    return this.#waits.size > 0 || this.leftMs > 0
  }

  add(wait: BlockedCall): void {
    this.#waits.add(wait)
    this.#alarm.setTo(this.end, 0)
  }

  delete(wait: BlockedCall): void {
    this.#waits.delete(wait)
    if (this.#waits.size === 0) this.#alarm.stop()
  }

  endNow(): void {
    this.end = this.endInStore = this.clock.now()
    if (this.#waits.size > 0) this.#alarm.setTo(this.end, 0)
  }

  #wake(): void {
    for (const wait of [...this.#waits]) wait.onTime(this)
  }
}

/** One call that waits until no `RetryAfter` pause applies to any of its messages. */
class BlockedCall {
  readonly findCooldowns: () => Cooldown[]
  readonly onWait: (until: number) => void
  /** @internal */
  readonly over = Promise.withResolvers<void>()
  #cooldowns = new Set<Cooldown>()
  #willReview = false

  constructor(findCooldowns: () => Cooldown[], onWait: (until: number) => void) {
    this.findCooldowns = findCooldowns
    this.onWait = onWait
  }

  /** Replaces the set of cooldowns that this call waits for. The call keeps its position in those that remain. */
  waitFor(cooldowns: readonly Cooldown[]): void {
    const before = this.#cooldowns
    this.#cooldowns = new Set(cooldowns)
    for (const each of before) if (!this.#cooldowns.has(each)) each.delete(this)
    for (const each of this.#cooldowns) each.add(this)
    if (cooldowns.length === 0) this.over.resolve()
    else this.onWait(cooldowns.reduce((last, { end }) => Math.max(last, end), Number.NEGATIVE_INFINITY))
  }

  onTime(cooldown: Cooldown): void {
    if (cooldown.leftMs > 0) return this.#review()
    cooldown.delete(this)
    this.#cooldowns.delete(cooldown)
    for (const other of this.#cooldowns) if (other.leftMs > 0) return
    this.#review()
  }

  /**
   * Re-evaluates the wait when one message of the batch has ended, because the other messages need not wait for that
   * message's key. Messages that end together cause only one re-evaluation.
   */
  async onClaimEnded(): Promise<void> {
    if (this.#willReview) return
    this.#willReview = true
    await undefined
    this.#willReview = false
    if (this.#cooldowns.size > 0) this.#review()
  }

  #review(): void {
    this.waitFor(this.findCooldowns().filter(({ leftMs }) => leftMs > 0))
  }
}

export class CooldownWaits {
  /** The `RetryAfter` pauses, keyed by queue name and message key. */
  readonly #cooldowns = new Map<string, Cooldown>()
  #usesSinceSweep = 0

  get isEmpty(): boolean {
    return this.#cooldowns.size === 0
  }

  /** Starts or extends the pause of this message's key or queue, after the message got a `RetryAfter`. */
  begin(held: HeldClaim, ms: number, isFinal: boolean, storeMs = ms): void {
    const { clock } = held.queue
    const cooldown = this.causedBy(held) ?? new Cooldown(clock)
    this.#cooldowns.set(nameOf(held, cooldownKeyOf(held)), cooldown)
    if (cooldown.leftMs <= 0) cooldown.isStored = false
    cooldown.end = Math.max(cooldown.end, clock.now() + ms)
    cooldown.endInStore = Math.max(cooldown.endInStore, cooldown.end, clock.now() + storeMs)
    cooldown.isFinal = isFinal
  }

  causedBy(held: HeldClaim): Cooldown | undefined {
    return this.#cooldowns.get(nameOf(held, cooldownKeyOf(held)))
  }

  /** Returns the active `RetryAfter` pauses that apply to this message: that of its queue, and that of its key. */
  of(held: HeldClaim): Cooldown[] {
    this.#sweep()
    const keys = held.isHeld ? cooldownKeysOf(held) : []
    return keys.flatMap((key) => this.#cooldowns.get(nameOf(held, key)) ?? []).filter(({ isActive }) => isActive)
  }

  /**
   * Resolves when no cooldown applies to the claims that are still held. Calls `onWait` with the expected end, at once
   * and whenever it finds that the end has moved.
   */
  wait(claims: readonly HeldClaim[], onWait: (until: number) => void): Promise<void> {
    const wait = new BlockedCall(() => claims.flatMap((held) => this.of(held)), onWait)
    const listeners = claims.filter(({ isHeld }) => isHeld).map((held) => onceOver([held], () => wait.onClaimEnded()))
    for (const listener of listeners) void wait.over.promise.then(() => listener.remove())
    wait.waitFor(wait.findCooldowns())
    return wait.over.promise
  }

  /**
   * Deletes the cooldowns that have ended. With n cooldowns, only every nth call scans them, so the amortised cost is
   * constant.
   */
  #sweep(): void {
    if (++this.#usesSinceSweep < this.#cooldowns.size) return
    this.#usesSinceSweep = 0
    for (const [name, { isActive }] of this.#cooldowns) if (!isActive) this.#cooldowns.delete(name)
  }
}

function nameOf({ queue }: HeldClaim, key: string | undefined): string {
  return JSON.stringify([queue.name, key])
}
