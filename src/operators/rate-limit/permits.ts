/**
 * Books the permits of this process for one key of a shared limit, one at a time, and reports how it has used them.
 *
 * No two clocks need to agree. A permit begins here as if the store had read its clock at the answer, and ends as if at the request.
 */
import type { Wish } from '../../contract/driver/bookings.ts'
import type { Timer } from '../../contract/runtime/clock.ts'
import { msOf, type Terms } from '../../engine/step/rates/rate-window.ts'
import type { Booker } from './booker.ts'
import type { Answer, LimitStore } from './limit-store.ts'
import type { SharedValidity } from './shared-validity.ts'

/** The store gives out no later permits, because a worker that has one does not hear of a new cooldown. */
const WITHIN_MS = 50
/** How long a permit lasts beyond its round trip. The time doubles while permits end unused, as on a busy event loop. */
const MIN_VALID_MS = 15
const MAX_VALID_MS = 2_000
const MAX_SLICE_MS = 100
const GROUP_SIZES = [5, 4, 3, 2]

/** Instants are by the clock of this process. */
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

/** Each call counts for so long beyond its window, because calls take different times to reach their service. */
export function marginMsOf({ perMs }: Terms): number {
  return Math.min(1 + perMs / 40, 1_000)
}

/** At a high rate, one turn or permit covers the calls of so long a time. That bounds the requests to the store. */
export function sliceMsOf({ perMs }: Terms, { tripMs }: LimitStore): number {
  return Math.min(Math.max(Math.min(perMs / 50, MAX_SLICE_MS), 2 * tripMs), perMs / 4)
}

/** If `burst` allows, so many calls share a turn and a permit. Whole groups must fill a window, or the rest of that window would be lost. */
export function groupOf(terms: Terms): number {
  const most = Math.min(terms.burst, Math.min(MAX_SLICE_MS, terms.perMs / 10) / msOf(terms, 1))
  return GROUP_SIZES.find((size) => size <= most && terms.limit % size === 0) ?? 0
}

/** The largest multiple of a cost up to `most`, and at least the cost itself. */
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

  /** How long a call must wait. `waiting` counts the calls in line. */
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

  /** Call it only when `delayMs` allows the cost. */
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
