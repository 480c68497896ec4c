/**
 * Asks the store whether it would still grant the messages that wait for a lane: in a `prefetch`, in a branch or in a batch.
 *
 * A pause, a cooldown or a new limit reaches a worker only through its claims, and a waiting message is claimed already.
 * A message that the store would still grant stays, because a release would let later messages overtake it. So does a message that a
 * stage has begun: like a running handler, it goes on to its end.
 */
import type { Clock } from '../../contract/clock.js'
import type { AnyQueue } from '../claims/context.js'
import type { HeldClaim } from '../claims/held-claim.js'

/** A message that has waited longer than this needs the store's confirmation before it starts. */
export const RECHECK_MS = 1_000

/** The place at which messages wait. */
interface WaitingRoom {
  claims(): readonly HeldClaim[]
  /** The store has answered. The room must release the refused messages, and may start the others. */
  onAnswer(refused: ReadonlySet<HeldClaim>): void
}

export class Recheck {
  readonly #clock: Clock
  readonly #room: WaitingRoom
  /** For each queue, the limits under which its messages have begun to wait. */
  readonly #limits = new WeakMap<AnyQueue, string>()
  #confirmedAt = Number.NEGATIVE_INFINITY
  #isAsking = false

  constructor(clock: Clock, room: WaitingRoom) {
    this.#clock = clock
    this.#room = room
  }

  onWait({ queue }: HeldClaim): void {
    if (!this.#limits.has(queue)) this.#limits.set(queue, limitsOf(queue))
  }

  /** Returns whether a message that has waited since this instant may start now. If not, `onAnswer` follows. */
  allows(since: number): boolean {
    if (this.#isAsking) return false
    const now = this.#clock.now()
    if (now - Math.max(since, this.#confirmedAt) < RECHECK_MS) return true
    const claims = this.#room.claims().filter(({ isHeld, stagesPassed }) => isHeld && stagesPassed === 0)
    if (claims.length === 0) this.#confirmedAt = now
    else void this.#ask(claims)
    return !this.#isAsking
  }

  async #ask(claims: readonly HeldClaim[]): Promise<void> {
    this.#isAsking = true
    const refused = await this.#findRefused(claims)
    this.#confirmedAt = this.#clock.now()
    this.#isAsking = false
    this.#room.onAnswer(refused)
  }

  /** Ends early when all claims are over, for example after a stop. */
  async #findRefused(claims: readonly HeldClaim[]): Promise<ReadonlySet<HeldClaim>> {
    const over = new AbortController()
    void Promise.all(claims.map((held) => held.whenOver())).then(() => over.abort())
    const refused = [...new Set(claims.map(({ queue }) => queue))].map((queue) => {
      const ofQueue = claims.filter((held) => held.queue === queue)
      // A store that cannot answer would grant no message either.
      return this.#findRefusedBy(queue, ofQueue, over.signal).catch(() => ofQueue)
    })
    return new Set((await Promise.all(refused)).flat())
  }

  async #findRefusedBy(queue: AnyQueue, claims: HeldClaim[], signal: AbortSignal): Promise<HeldClaim[]> {
    if (!queue.driver.findPauses) return []
    const keys = [...new Set(claims.flatMap(({ claim }) => claim.key ?? []))]
    const [pauses] = await Promise.all([
      queue.request(async (driver) => driver.findPauses?.(keys), { signal }),
      queue.refreshSettings(signal, 0),
    ])
    const limits = limitsOf(queue)
    const haveChanged = limits !== this.#limits.get(queue)
    this.#limits.set(queue, limits)
    if (haveChanged || pauses?.isQueuePaused) return claims
    const pausedKeys = new Set<string | undefined>(keys.filter((_, index) => pauses?.areKeysPaused[index]))
    return claims.filter(({ claim }) => pausedKeys.has(claim.key))
  }
}

/** The settings that decide whether a message may start. */
function limitsOf({ settings }: AnyQueue): string {
  return JSON.stringify([settings?.rate, settings?.limits.maxClaimed, settings?.perKey?.concurrency])
}
