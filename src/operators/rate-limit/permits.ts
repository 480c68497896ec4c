/**
 * Books the permits of this process for one key of a shared limit, one at a time, and reports how it has used them.
 *
 * No two clocks need to agree. A permit begins here as if the store had read its clock at the answer, and ends as if at the request.
 */
import type { Wish } from '../../contract/bookings.js'
import type { Timer } from '../../contract/clock.js'
import { burstMsOf, msOf, type Terms } from '../../engine/work/rate-window.js'
import type { Booker } from './booker.js'
import { GROUP_SIZE } from './groups.js'
import type { Answer, LimitStore } from './limit-store.js'
import type { SharedValidity } from './shared-validity.js'

/** The store gives out no later permits, because a worker that has one does not hear of a new cooldown. */
const WITHIN_MS = 50
/** How long a permit lasts beyond its round trip. The time doubles while permits end unused, as on a busy event loop. */
const MIN_VALID_MS = 15
const MAX_VALID_MS = 2_000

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
  return Math.min(Math.max(Math.min(perMs / 50, 100), 2 * tripMs), perMs / 4)
}

/** The pace makes up for so much delay. Otherwise each round trip would lower the rate. */
export function slackMsOf(terms: Terms, store: LimitStore): number {
  return 2 * sliceMsOf(terms, store)
}

/** The largest multiple of a cost up to `most`, and at least the cost itself. */
export function chunkOf(cost: number, most: number): number {
  return cost && Math.max(cost, most - (most % cost))
}

export class Permits {
  /** The calls of groups that have had their turn, and have not begun. */
  #coming = 0
  #held: HeldPermit | undefined
  #last: Pick<HeldPermit, 'used' | 'endsAt'> = { used: 0, endsAt: 0 }
  #validMs = MIN_VALID_MS

  constructor(
    readonly terms: Terms,
    readonly booker: Booker,
    readonly shared?: SharedValidity,
  ) {}

  /** How long a call must wait. `waiting` counts the calls in line. */
  delayMs(cost: number, now: number, waiting: number): number {
    const held = this.#held
    if (held && now <= held.endsAt && held.used + cost <= held.cost && held.epoch === this.booker.epoch)
      return held.answer.answeredAt + held.answer.waitMs + this.offsetMsOf(held.used) - now
    this.#close(now)
    const expected = Math.max(waiting * cost, this.#last.used * (now <= this.#last.endsAt ? 2 : 1))
    const slice = sliceMsOf(this.terms, this.booker.store) / msOf(this.terms, 1)
    const chunk = chunkOf(cost, Math.min(this.#coming, GROUP_SIZE) || Math.min(expected, slice))
    const wishOf = (id: string): Wish => this.#wishFor(id, chunk, this.offsetMsOf(chunk - cost))
    return this.booker.ask('permit', wishOf, (answer, epoch) => this.#hold(answer, epoch))
  }

  expectGroup(): void {
    this.#coming += GROUP_SIZE
  }

  /** How long after the start of a permit the pace allows a call, if the earlier calls of that permit have cost so much. */
  offsetMsOf(used: number): number {
    const { terms, booker } = this
    return Math.max(0, msOf(terms, used) - burstMsOf(terms) - slackMsOf(terms, booker.store))
  }

  /** Call it only when `delayMs` allows the cost. */
  use(cost: number, now: number): void {
    const held = this.#held as HeldPermit
    held.used += cost
    held.usedAt = now
    this.#coming = Math.max(0, this.#coming - cost)
    if (cost > 0 && held.used >= held.cost) this.#close(now)
  }

  #wishFor(id: string, cost: number, spanMs: number): Wish {
    const { limit, perMs } = this.terms
    const { tripMs } = this.booker.store
    const validMs = spanMs + 1.5 * tripMs + Math.max(this.#validMs, this.shared?.ms ?? 0) + marginMsOf(this.terms)
    return { kind: 'permit', id, limit, perMs, cost, validMs, withinMs: WITHIN_MS + 2 * tripMs }
  }

  #hold(answer: Answer, epoch: number): void {
    const { id, cost, validMs } = answer.request.wish as Wish & { readonly kind: 'permit' }
    const { clock } = this.booker.store
    const endsAt = answer.sentAt + answer.waitMs + validMs - marginMsOf(this.terms)
    const giveBack = (): void => {
      // The missing calls may have been cancelled.
      this.#coming = 0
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
