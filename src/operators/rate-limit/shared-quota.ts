/**
 * Enforces the limit for one key of a `rateLimit` that several processes share through a `backend`. `limit.ts` creates
 * one for each key. It obtains two kinds of grant from the store.
 *
 * A *turn* lets a delivery or a batch pass the operator. Turns only space the deliveries evenly, so they may be
 * reserved ahead and used late. A *permit* lets a call of the handler start, and enforces the limit. Permits are
 * reserved just in time and expire quickly, so a frozen or dead worker can neither exceed the limit nor block it.
 */
import type { Wish } from '../../contract/driver/bookings.ts'
import type { Quota } from '../../engine/step/rates/rate-charges.ts'
import { burstMsOf, msOf, type RateGate, type Terms, wake } from '../../engine/step/rates/rate-window.ts'
import { Booker } from './booker.ts'
import type { LimitStore } from './limit-store.ts'
import { chunkOf, groupOf, marginMsOf, Permits, sliceMsOf } from './permits.ts'

/**
 * The store reserves a turn (a time at which a message may pass the operator) at most this far ahead, because the turns
 * of a worker that shuts down are wasted.
 */
const TURN_WITHIN_MS = 2_000

export class SharedQuota implements Quota {
  readonly terms: Terms
  readonly store: LimitStore
  readonly passes: RateGate
  readonly calls: RateGate
  readonly passesAsCalls: RateGate
  readonly #booker: Booker
  /**
   * The last turn (permission to pass the operator) that the store has granted: the cost that it still covers (`left`),
   * and the time from which it may be used (`from`).
   */
  #turn = { left: 0, from: 0, epoch: 0, hasWaited: false }
  /** When the even pacing would allow the next value, if no other process shared the limit. */
  #dueAt = Number.NEGATIVE_INFINITY
  #pacesAloneUntil = Number.NEGATIVE_INFINITY

  constructor(terms: Terms, store: LimitStore, key: string | undefined) {
    this.terms = terms
    this.store = store
    const untilTurn = (cost: number, now: number): number => this.#msUntilTurn(cost, now)
    const untilPermit = (cost: number, now: number): number => permits.delayMs(cost, now, this.calls.line.size)
    const untilBoth = (cost: number, now: number): number => untilTurn(cost, now) || untilPermit(cost, now)
    // With `by`, a delivery waits inside the operator until the store also permits its call. If it waited for that in a
    // concurrency slot, it would block other keys.
    this.passes = gateOf(key === undefined ? untilTurn : untilBoth, (cost, now) => this.#useTurn(cost, now))
    this.calls = gateOf(untilPermit, (cost, now) => permits.use(cost, now))
    this.passesAsCalls = gateOf(untilBoth, (cost, now) => {
      this.passes.add(cost, now)
      this.calls.add(cost, now)
    })
    this.#booker = new Booker(store, key, [this.calls, this.passes, this.passesAsCalls])
    const permits = new Permits(terms, this.#booker, key === undefined ? undefined : store.validity)
  }

  get coolsUntil(): number {
    return this.#booker.coolsUntil
  }

  dueAt(now: number): number {
    return Math.max(this.#dueAt - this.#slackMs, now - burstMsOf(this.terms) - this.#slackMs)
  }

  coolDown(ms: number, now: number): void {
    this.#booker.coolDown(ms, now)
  }

  /**
   * Called when `limitsFrom` raises the key's limit. The store still spaces deliveries by the old limit: after a limit
   * of one call per hour, it lets none pass for an hour. Until then, this process spaces its deliveries by itself. Each
   * call still needs the store's permission, so the limit holds.
   */
  onRaised(now: number): void {
    this.#pacesAloneUntil = Math.max(this.#pacesAloneUntil, this.#dueAt, this.#booker.nextTurnAt)
    this.#dueAt = Math.min(this.#dueAt, now)
    for (const gate of this.#booker.gates) wake(gate)
  }

  isIdle(now: number): boolean {
    return this.#booker.isIdle(now)
  }

  /**
   * How far the even pacing may fall behind schedule, and then catch up.  Without this slack, each round trip to the
   * store would lower the rate.
   */
  get #slackMs(): number {
    return 2 * sliceMsOf(this.terms, this.store)
  }

  #msUntilTurn(cost: number, now: number): number {
    if (now < this.#pacesAloneUntil) return Math.max(0, this.dueAt(now) - now)
    const { left, from, epoch, hasWaited } = this.#turn
    if (cost <= left && epoch === this.#booker.epoch) return Math.max(0, from - now)
    const { limit, perMs } = this.terms
    const slice = chunkOf(cost, sliceMsOf(this.terms, this.store) / msOf(this.terms, 1))
    // Reserve capacity for a group of calls at once only if the last reservation had to wait, which shows that the
    // limit is reached. Below the limit, each worker would keep the unused rest of its group from the other workers.
    const chunk = hasWaited ? Math.max(slice, chunkOf(cost, groupOf(this.terms))) : slice
    const wish: Wish = {
      kind: 'turn',
      limit,
      perMs,
      cost: Math.max(0, chunk - left) * (1 + marginMsOf(this.terms) / perMs),
      withinMs: TURN_WITHIN_MS,
      catchUpMs: burstMsOf(this.terms) + this.#slackMs - msOf(this.terms, chunk - slice),
    }
    return this.#booker.ask(
      'turn',
      () => wish,
      ({ sentAt, waitMs }, epoch) => {
        this.#turn = { left: chunk, from: sentAt + waitMs, epoch, hasWaited: waitMs > 0 }
      },
    )
  }

  #useTurn(cost: number, now: number): void {
    this.#turn.left = Math.max(0, this.#turn.left - cost)
    this.#dueAt = Math.max(this.#dueAt, now - burstMsOf(this.terms)) + msOf(this.terms, cost)
  }
}

function gateOf(delayMs: RateGate['delayMs'], add: RateGate['add']): RateGate {
  return { line: new Set(), delayMs, add }
}
