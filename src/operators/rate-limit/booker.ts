/**
 * Sends the store requests for one key of a `rateLimit` that several processes share. `shared-quota.ts` and
 * `permits.ts` call it, and it tells them how long to wait before they try again.
 *
 * A request is called a *wish*, and asks for one of two things. A *turn* is a time at which a message may pass the
 * operator, and keeps the messages evenly spaced. A *permit* allows calls to start, and counts against the limit.
 *
 * Wishes are sent only while a message is waiting, so an idle worker holds no share of the limit. Each request also
 * tells the store which permits were used, and whether a `RetryAfter` has started a pause.
 */
import { type BookRequest, bookKeyOf, type Permit, type Wish } from '../../contract/driver/bookings.ts'
import { type RateGate, UNTIL_WOKEN, wake } from '../../engine/step/rates/rate-window.ts'
import type { Answer, LimitStore } from './limit-store.ts'

/**
 * The longest pause between requests while calls wait for capacity, or for a `RetryAfter` cooldown to end. It
 * determines how soon a worker notices that a person has ended the cooldown, or that another worker has returned
 * capacity. It must stay below `MAX_FULL_MS`.
 */
const POLL_MS = 2_000
const AFTER_ERROR_MS = 500
/**
 * The maximum number of used permits (grants of rate-limit capacity) to remember while they cannot be reported to the
 * store. The store counts an unreported permit as fully used, which is safe.
 */
const MAX_SPENT = 16

export class Booker {
  readonly store: LimitStore
  readonly gates: readonly RateGate[]
  /**
   * Incremented whenever this process learns of a cooldown (a pause after a `RetryAfter`). Any permission to make calls
   * that the store granted before the increment is no longer valid.
   */
  epoch = 0
  /** When the current pause after a `RetryAfter` ends, according to the store's last response. */
  coolsUntil: number = Number.NEGATIVE_INFINITY
  readonly #key: string
  readonly #askAt: Record<Wish['kind'], number> = { turn: 0, permit: 0 }
  #spent: Permit[] = []
  /**
   * The end of a pause that a `RetryAfter` in this process has started, as long as the store has not confirmed that
   * pause.
   */
  #unsentUntil = 0
  /**
   * How many times in a row the store has refused to let a call start, although capacity was going to be free within
   * `POLL_MS`.
   */
  #refusals = 0
  #lastWish: Wish | undefined

  constructor(store: LimitStore, key: string | undefined, gates: readonly RateGate[]) {
    this.store = store
    this.gates = gates
    this.#key = bookKeyOf(key)
  }

  /**
   * When to ask the store again for a turn (a time at which a message may pass the operator), after it has refused one.
   * 0 while a request is pending.
   */
  get nextTurnAt(): number {
    return this.#askAt.turn === UNTIL_WOKEN ? 0 : this.#askAt.turn
  }

  isIdle(now: number): boolean {
    return this.#unsentUntil <= now && !this.#hasWaiters
  }

  /**
   * Asks the store for rate-limit capacity, unless it is too early to ask again, or a request of the same `kind` is
   * pending. Returns how many milliseconds the caller must wait, or `UNTIL_WOKEN` if the response will wake it.
   */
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
    // A request for a permit (to start a call) goes ahead of requests for a turn (to pass the operator). Its message
    // has already passed the operator, and may be occupying a concurrency slot.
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

  /**
   * Tells the store how much of the granted capacity (the permits) was used, unless another request includes that
   * first.
   */
  flush(): void {
    this.store.line.enter(() => this.#spent.length > 0 && this.#report(), false)
  }

  get #hasWaiters(): boolean {
    return this.gates.some(({ line }) => line.size > 0)
  }

  /**
   * Tells the store at once about used capacity and a new `RetryAfter` pause, without asking for more capacity. If the
   * request fails, the next request includes that information.
   */
  #report(): void {
    if (this.store.isInUse) this.#send().catch(() => {})
  }

  /**
   * Sends one request for rate-limit capacity (a *wish*). Resolves to the delay in milliseconds before the next request
   * of this kind may be sent.
   */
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

  /**
   * After each repeated refusal, doubles how far in the future (`withinMs`) the store may reserve capacity for this
   * call. Otherwise cheaper calls could keep taking the capacity that an expensive call is waiting for.
   */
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
      // The store may have granted capacity (permits) to requests whose responses were lost. Report those permits as
      // unused, so that other calls can have the capacity.
      for (const wish of unanswered) if (wish?.kind === 'permit') this.onSpent({ id: wish.id, cost: 0, until: 0 })
    }
  }
}

function isNearMiss({ isGranted, cooldownMs, waitMs }: Answer): boolean {
  return !isGranted && cooldownMs === 0 && waitMs <= POLL_MS
}

/**
 * Returns how long to wait after a refusal. The jitter makes refused workers return in a random order, so that none is
 * always last.
 */
function pauseMsAfter({ waitMs, cooldownMs, request: { wish } }: Answer, random: number): number {
  if (cooldownMs > 0 || !wish) return Math.min(cooldownMs, POLL_MS)
  const pauseMs = waitMs - wish.withinMs * (0.5 + random / 2)
  return wish.kind === 'turn' ? pauseMs : Math.min(pauseMs, POLL_MS)
}
