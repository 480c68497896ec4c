/**
 * Sends the wishes of this process for one key of a shared limit, and says how long their callers wait. It asks only while a caller
 * waits, so an idle worker holds no share of the limit. The spent permits and a new cooldown travel with the next request.
 */
import { type BookRequest, bookKeyOf, type Permit, type Wish } from '../../contract/driver/bookings.ts'
import { type RateGate, UNTIL_WOKEN, wake } from '../../engine/step/rates/rate-window.ts'
import type { Answer, LimitStore } from './limit-store.ts'

/** How soon a worker notices that an operator has ended a cooldown, or that room was given back. It must stay below `MAX_FULL_MS`. */
const POLL_MS = 2_000
const AFTER_ERROR_MS = 500
/** Bounds the list during an outage. A permit that is never reported just counts in full. */
const MAX_SPENT = 16

export class Booker {
  readonly store: LimitStore
  readonly gates: readonly RateGate[]
  /** Grows whenever this process hears of a cooldown, which voids the grants of earlier epochs. */
  epoch = 0
  /** The end of the cooldown, by the store's last answer. */
  coolsUntil: number = Number.NEGATIVE_INFINITY
  readonly #key: string
  readonly #askAt: Record<Wish['kind'], number> = { turn: 0, permit: 0 }
  #spent: Permit[] = []
  /** The end of a cooldown that the store has not confirmed yet. */
  #unsentUntil = 0
  /** How often in a row the store has refused a permit whose room was near. */
  #refusals = 0
  #lastWish: Wish | undefined

  constructor(store: LimitStore, key: string | undefined, gates: readonly RateGate[]) {
    this.store = store
    this.gates = gates
    this.#key = bookKeyOf(key)
  }

  /** When a refused turn is worth another request. */
  get nextTurnAt(): number {
    return this.#askAt.turn === UNTIL_WOKEN ? 0 : this.#askAt.turn
  }

  isIdle(now: number): boolean {
    return this.#unsentUntil <= now && !this.#hasWaiters
  }

  /** Sends the wish, unless it is too early or one of its kind is on its way. Returns how long the caller must wait. */
  ask(kind: Wish['kind'], wishOf: (id: string) => Wish, onGranted: (answer: Answer, epoch: number) => void): number {
    const { clock, line } = this.store
    const earlyMs = this.#askAt[kind] - clock.now()
    if (earlyMs > 0) return earlyMs
    this.#askAt[kind] = UNTIL_WOKEN
    const askAgainIn = (pauseMs: number): void => {
      this.#askAt[kind] = clock.now() + pauseMs
      for (const gate of this.gates) wake(gate)
    }
    const send = (hasWaited: boolean): void => {
      if (hasWaited && !this.#hasWaiters) askAgainIn(0)
      else void this.#sendWish(wishOf, onGranted).then(askAgainIn)
    }
    // A permit is urgent, because its call has a turn already, and may wait in a lane.
    line.enter(send, kind === 'permit')
    return UNTIL_WOKEN
  }

  onSpent(permit: Permit): void {
    if (this.#spent.length < MAX_SPENT) this.#spent.push(permit)
  }

  coolDown(ms: number, now: number): void {
    this.epoch += 1
    this.#unsentUntil = Math.max(this.#unsentUntil, now + ms)
    this.#report()
  }

  /** Reports the spent permits, unless a wish takes them along first. */
  flush(): void {
    this.store.line.enter(() => this.#spent.length > 0 && this.#report(), false)
  }

  get #hasWaiters(): boolean {
    return this.gates.some(({ line }) => line.size > 0)
  }

  /** Sends a request without a wish at once. If that fails, the next wish reports. */
  #report(): void {
    if (this.store.isInUse) this.#send().catch(() => {})
  }

  /** Fulfils with the pause before the next wish of this kind. */
  async #sendWish(wishOf: (id: string) => Wish, onGranted: (answer: Answer, epoch: number) => void): Promise<number> {
    const { epoch, store } = this
    if (this.#lastWish) store.checkName(this.#key, this.#lastWish)
    try {
      const answer = await this.#send((id) => this.#withPatience(wishOf(id)))
      this.#lastWish = answer.request.wish
      if (this.#lastWish?.kind === 'permit') this.#refusals = isNearMiss(answer) ? this.#refusals + 1 : 0
      if (answer.isGranted) onGranted(answer, epoch)
      return answer.isGranted ? 0 : pauseMsAfter(answer, store.clock.random())
    } catch (error) {
      if (this.#hasWaiters) store.warn(error)
      return AFTER_ERROR_MS
    }
  }

  /** A call that is refused again has lost its room to cheaper calls. So it accepts ever longer waits, until its permit keeps the room. */
  #withPatience(wish: Wish): Wish {
    if (wish.kind === 'turn' || this.#refusals < 2) return wish
    return { ...wish, withinMs: wish.withinMs * 2 ** (this.#refusals - 1) }
  }

  async #send(wishOf?: (id: string) => Wish): Promise<Answer> {
    const [spent, coolsUntil] = [this.#spent.splice(0), this.#unsentUntil]
    const unanswered = new Set<Wish | undefined>()
    const requestOf = (id: string): BookRequest => {
      const [wish, cooldownMs] = [wishOf?.(id), coolsUntil - this.store.clock.now()]
      unanswered.add(wish)
      return { spent, ...(cooldownMs > 0 && { cooldownMs }), ...(wish && { wish }) }
    }
    try {
      const answer = await this.store.book(this.#key, requestOf)
      unanswered.delete(answer.request.wish)
      if (this.#unsentUntil === coolsUntil) this.#unsentUntil = 0
      if (answer.cooldownMs > 0) this.epoch += 1
      this.coolsUntil = answer.sentAt + answer.cooldownMs
      return answer
    } catch (error) {
      for (const permit of spent) this.onSpent(permit)
      throw error
    } finally {
      // The store may have granted the tries whose answers were lost.
      for (const wish of unanswered) if (wish?.kind === 'permit') this.onSpent({ id: wish.id, cost: 0, until: 0 })
    }
  }
}

function isNearMiss({ isGranted, cooldownMs, waitMs }: Answer): boolean {
  return !isGranted && cooldownMs === 0 && waitMs <= POLL_MS
}

/** Refused workers come back in a random order, so that none of them is always last. */
function pauseMsAfter({ waitMs, cooldownMs, request: { wish } }: Answer, random: number): number {
  if (cooldownMs > 0 || !wish) return Math.min(cooldownMs, POLL_MS)
  const pauseMs = waitMs - wish.withinMs * (0.5 + random / 2)
  return wish.kind === 'turn' ? pauseMs : Math.min(pauseMs, POLL_MS)
}
