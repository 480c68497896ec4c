/**
 * Converts the instants of a shared limit between the clocks of its processes. etcd has no clock that they could share.
 *
 * Say that our clock is 5 s ahead of another process. We would take its new permits for old ones, and exceed the limit. So each permit
 * and cooldown stays by the clock of its author, and the record says what that clock has shown. When we read the record, that clock shows
 * at least as much. By this lower bound a permit may count too long, but never too short. Each fresh record tightens the bound.
 *
 * Turns only spread the calls, and all processes move the same instant. So turns follow the fastest clock.
 */
import { randomBytes } from 'node:crypto'
import type { Permit } from '../../../contract/driver/bookings.ts'
import { jumpedMs } from '../../backend/store-clock.ts'
import type { Booked, Bookings } from '../../lifecycle/bookings.ts'

/**
 * How far the clocks of the processes of a shared `rateLimit` may differ. Beyond that, the calls may exceed the limit. A new process
 * cannot tell an old permit from that of a slow clock, so it may wait up to this much longer than it must.
 * @limit etcd
 */
export const MAX_SKEW_MS = 10_000
/** Another clock may run slower than ours, though by far less than this share. */
const MAX_DRIFT = 0.001
const MAX_CLOCKS = 1_000
/** The name of the clock that turns follow. */
const FASTEST = ''

/** One key of a shared limit, as etcd stores it. */
export interface LimitRecord extends Pick<Bookings, 'limit' | 'perMs' | 'dueAt' | 'fullUntil'> {
  readonly expiresAt: number
  readonly cooldown?: Ending | undefined
  readonly permits: readonly (Permit & Ending)[]
  /** For each clock in the record, a time that it had reached when the record was written. */
  readonly clocks: Readonly<Record<string, number>>
}

interface Ending {
  readonly until: number
  /** The name of the clock. */
  readonly by: string
}

/** A record by our clock, and the function that makes the next record. */
export interface Converted {
  readonly state: Bookings | undefined
  toRecord(booked: Booked): LimitRecord
}

export class Clocks {
  readonly #id = randomBytes(6).toString('base64url')
  /** How far each other clock was ahead of ours at least, and when. */
  readonly #bounds = new Map<string, { readonly aheadMs: number; readonly at: number }>()

  /** Assumes that no clock is more than `skewMs` behind ours. */
  convert(record: LimitRecord | undefined, now: number, skewMs: number): Converted {
    this.#learn(record?.clocks ?? {}, now)
    // The bounds hold only for a clock that never goes back. So our clock has another name after each jump.
    const own = `${this.#id}${jumpedMs() || ''}`
    const aheadMs = (by: string): number =>
      by === own ? 0 : Math.max(this.#boundOf(by, now), by === FASTEST ? 0 : -skewMs)
    const ours = ({ until, by }: Ending): number => until - aheadMs(by)
    const paceMs = aheadMs(FASTEST)
    const state = record && {
      writtenAt: now,
      limit: record.limit,
      perMs: record.perMs,
      dueAt: record.dueAt - paceMs,
      fullUntil: record.fullUntil - paceMs,
      coolsUntil: record.cooldown ? ours(record.cooldown) : 0,
      permits: record.permits.map((permit) => ({ id: permit.id, cost: permit.cost, until: ours(permit) })),
    }
    // An unchanged permit keeps the clock of its author. Otherwise each new writer would add its own margin for skew.
    const unchanged = new Map(state?.permits.map((permit, index) => [textOf(permit), record?.permits[index]]))
    const toRecord = ({ state: next, expiresAt }: Booked): LimitRecord => {
      const permits = next.permits.map((permit) => unchanged.get(textOf(permit)) ?? { by: own, ...permit })
      const cooling = next.coolsUntil === state?.coolsUntil ? record?.cooldown : { until: next.coolsUntil, by: own }
      const cooldown = next.coolsUntil > now ? cooling : undefined
      const names = [FASTEST, own, ...[cooldown, ...permits].flatMap((each) => each?.by ?? [])]
      const clocks = Object.fromEntries(names.map((name) => [name, now + aheadMs(name)]))
      const pace = { dueAt: next.dueAt + paceMs, fullUntil: next.fullUntil + paceMs, expiresAt: expiresAt + paceMs }
      return { limit: next.limit, perMs: next.perMs, ...pace, cooldown, permits, clocks }
    }
    return { state: record && record.expiresAt - paceMs > now ? state : undefined, toRecord }
  }

  #learn(clocks: LimitRecord['clocks'], now: number): void {
    if (this.#bounds.size > MAX_CLOCKS) this.#bounds.clear()
    for (const [name, shown] of Object.entries(clocks)) {
      if (shown - now > this.#boundOf(name, now)) this.#bounds.set(name, { aheadMs: shown - now, at: now })
    }
  }

  #boundOf(name: string, now: number): number {
    const bound = this.#bounds.get(name)
    return bound ? bound.aheadMs - MAX_DRIFT * (now - bound.at) : Number.NEGATIVE_INFINITY
  }
}

function textOf({ id, cost, until }: Permit): string {
  return `${id} ${cost} ${until}`
}
