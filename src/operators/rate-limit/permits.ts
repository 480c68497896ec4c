/**
 * Obtains permits for one key of a `rateLimit` that several processes share through a store, for `shared-quota.ts`. A
 * permit is the store's permission to start calls of a certain total cost within a short period. This process holds one
 * permit at a time, and reports how much of it was used.
 *
 * The clocks of the worker and the store need not agree, because the period is given in relative times, which are read
 * conservatively. The wait until the period starts is counted from when the response arrived. The time until the period
 * ends is counted from when the request was sent.
 */
import type { Wish } from '../../contract/driver/bookings.ts'
import type { Timer } from '../../contract/runtime/clock.ts'
import { msOf, type Terms } from '../../engine/step/rates/rate-window.ts'
import type { Booker } from './booker.ts'
import type { Answer, LimitStore } from './limit-store.ts'
import type { SharedValidity } from './shared-validity.ts'

/**
 * The store grants a permit (its permission to start calls) only if the permit starts within this time, plus two round
 * trips. `booker.ts` extends that time after repeated refusals. A worker that holds a permit does not learn of a new
 * `RetryAfter` pause, so permits must not be reserved far ahead.
 */
const WITHIN_MS = 50
/**
 * The minimum time for which a permit (the store's permission to start calls) is valid, in addition to the round trip
 * to the store. The time doubles whenever a permit expires unused, as on a busy event loop.
 */
const MIN_VALID_MS = 15
const MAX_VALID_MS = 2_000
const MAX_SLICE_MS = 100
const GROUP_SIZES = [5, 4, 3, 2]

/**
 * The permit (the store's permission to start calls) that this process currently holds. Its timestamps use this
 * process's clock.
 */
interface HeldPermit {
  readonly id: string
  readonly cost: number
  readonly answer: Answer
  readonly epoch: number
  readonly endsAt: number
  readonly expiry: Timer
  used: number
  usedAt?: number
}

/**
 * Returns a safety margin: each call counts against the limit for this much longer than `perMs`, because calls take
 * varying times to reach the rate-limited service.
 */
export function marginMsOf({ perMs }: Terms): number {
  return Math.min(1 + perMs / 40, 1_000)
}

/**
 * Returns the length of a time slice. One request to the store may reserve capacity for all calls in a slice, which
 * bounds the number of requests at a high rate.
 */
export function sliceMsOf({ perMs }: Terms, { tripMs }: LimitStore): number {
  return Math.min(Math.max(Math.min(perMs / 50, MAX_SLICE_MS), 2 * tripMs), perMs / 4)
}

/**
 * Returns how many calls may be reserved in the store together and start together, as far as `burst` allows, or 0 for
 * no grouping. The group size must divide `limit`, or else the remainder of each window would go unused.
 */
export function groupOf(terms: Terms): number {
  const most = Math.min(terms.burst, Math.min(MAX_SLICE_MS, terms.perMs / 10) / msOf(terms, 1))
  return GROUP_SIZES.find((size) => size <= most && terms.limit % size === 0) ?? 0
}

/** Rounds `most` down to a multiple of `cost`, but returns at least `cost`. */
export function chunkOf(cost: number, most: number): number {
  return cost && Math.max(cost, most - (most % cost))
}

export class Permits {
  readonly terms: Terms
  readonly booker: Booker
  readonly shared?: SharedValidity | undefined
  #held: HeldPermit | undefined
  #last: Pick<HeldPermit, 'used' | 'endsAt'> = { used: 0, endsAt: 0 }
  #validMs = MIN_VALID_MS

  constructor(terms: Terms, booker: Booker, shared?: SharedValidity) {
    this.terms = terms
    this.booker = booker
    this.shared = shared
  }

  /**
   * Returns how long a call of this cost must wait, and asks the store for a new permit (permission to start calls) if
   * the current one does not cover the call. `waiting` is the number of queued calls, which determines how much
   * capacity to ask for.
   */
  delayMs(cost: number, now: number, waiting: number): number {
    const held = this.#held
    if (held && now <= held.endsAt && held.used + cost <= held.cost && held.epoch === this.booker.epoch)
      return held.answer.answeredAt + held.answer.waitMs - now
    this.#close(now)
    const expected = Math.max(waiting * cost, this.#last.used * (now <= this.#last.endsAt ? 2 : 1))
    const slice = Math.max(groupOf(this.terms), sliceMsOf(this.terms, this.booker.store) / msOf(this.terms, 1))
    const wishOf = (id: string): Wish => this.#wishFor(id, chunkOf(cost, Math.min(expected, slice)))
    return this.booker.ask('permit', wishOf, (answer, epoch) => this.#hold(answer, epoch))
  }

  /**
   * Deducts a cost from the capacity that the store has granted (the current permit). Call it only after `delayMs` has
   * allowed that cost.
   */
  use(cost: number, now: number): void {
    const held = this.#held as HeldPermit
    held.used += cost
    held.usedAt = now
    if (cost > 0 && held.used >= held.cost) this.#close(now)
  }

  #wishFor(id: string, cost: number): Wish {
    const { limit, perMs } = this.terms
    const { tripMs } = this.booker.store
    const validMs = 1.5 * tripMs + Math.max(this.#validMs, this.shared?.ms ?? 0) + marginMsOf(this.terms)
    return { kind: 'permit', id, limit, perMs, cost, validMs, withinMs: WITHIN_MS + 2 * tripMs }
  }

  #hold(answer: Answer, epoch: number): void {
    const { id, cost, validMs } = answer.request.wish as Wish & { readonly kind: 'permit' }
    const { clock } = this.booker.store
    const endsAt = answer.sentAt + answer.waitMs + validMs - marginMsOf(this.terms)
    const giveBack = (): void => {
      this.#close(Number.POSITIVE_INFINITY)
      this.booker.flush()
    }
    const expiry = clock.after(Math.max(0, endsAt - clock.now()) + 1, giveBack, { unref: true })
    this.#held = { id, cost, answer, epoch, endsAt, expiry, used: 0 }
  }

  #close(now: number): void {
    if (!this.#held) return
    const { id, answer, endsAt, expiry, used, usedAt } = this.#held
    this.#last = { used, endsAt }
    this.#held = undefined
    expiry.stop()
    const until = answer.now + (usedAt ?? endsAt) - answer.sentAt + marginMsOf(this.terms)
    this.booker.onSpent({ id, cost: used, until })
    this.shared?.onEnded(usedAt === undefined ? 'unused' : 'used')
    if (usedAt !== undefined) this.#validMs = Math.max(MIN_VALID_MS, 0.8 * this.#validMs)
    else if (now > endsAt) this.#validMs = Math.min(MAX_VALID_MS, 2 * this.#validMs)
  }
}
