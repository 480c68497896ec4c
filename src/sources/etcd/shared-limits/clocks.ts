/**
 * Converts the timestamps of a shared rate limit between the clocks of different processes, because etcd has no clock
 * that they could share. `EtcdBookings` converts the stored state before it applies the rate limit's algorithm.
 *
 * The state lists *permits*: reservations of capacity, each of which counts against the limit until a certain time.
 * Suppose that our clock is 5 s ahead of another process's. We would mistake its new permits for expired ones, and
 * exceed the limit.
 *
 * So each permit and cooldown is stored in the clock of the process that created it, and the state includes a reading
 * of that clock. When we load the state, that clock must show at least the stored reading. We assume the earliest time
 * that it could show. A permit may therefore count for too long, but never too briefly. Each newer reading improves the
 * estimate.
 *
 * The state also has the next start time, which only spreads the calls evenly, and does not enforce the limit. All
 * processes advance that one timestamp, so it simply uses the clock that is furthest ahead.
 */
import { randomBytes } from 'node:crypto'
import type { Permit } from '../../../contract/driver/bookings.ts'
import { jumpedMs } from '../../backend/store-clock.ts'
import type { Booked, Bookings } from '../../lifecycle/bookings.ts'

/**
 * The maximum clock difference between the processes that share a `rateLimit` on etcd. With a larger difference, the
 * calls may exceed the limit. A newly started process may wait up to this much longer than necessary, because it does
 * not yet know the other clocks.
 * @limit etcd
 */
export const MAX_SKEW_MS = 10_000
/** An upper bound for how much slower another clock may run than ours, as a fraction. */
const MAX_DRIFT = 0.001
const MAX_CLOCKS = 1_000
/**
 * The name under which the state stores the clock that is furthest ahead. The evenly spaced start times of the calls
 * use that clock.
 */
const FASTEST = ''

/** One key of a shared limit, as etcd stores it. */
export interface LimitRecord extends Pick<Bookings, 'limit' | 'perMs' | 'dueAt' | 'fullUntil'> {
  readonly expiresAt: number
  readonly cooldown?: Ending | undefined
  readonly permits: readonly (Permit & Ending)[]
  /**
   * For each process's clock that this state refers to, a time that the clock had reached when the state was written.
   */
  readonly clocks: Readonly<Record<string, number>>
}

interface Ending {
  readonly until: number
  /** The name of the clock that `until` refers to. */
  readonly by: string
}

/**
 * A rate limit's stored state, converted to this process's clock, and a function that converts the updated state back
 * for storage.
 */
export interface Converted {
  readonly state: Bookings | undefined
  toRecord(booked: Booked): LimitRecord
}

export class Clocks {
  readonly #id = randomBytes(6).toString('base64url')
  /** For each other clock, a lower bound for how far it was ahead of ours, and when that was observed. */
  readonly #bounds = new Map<string, { readonly aheadMs: number; readonly at: number }>()

  /**
   * Converts a rate limit's stored state to this process's clock, assuming that no other clock is more than `skewMs`
   * behind.
   */
  convert(record: LimitRecord | undefined, now: number, skewMs: number): Converted {
    this.#learn(record?.clocks ?? {}, now)
    // Give our clock a new name after each jump. Other processes remember how far ahead each named clock is at least,
    // and that only stays true if the clock never goes back.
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
    // Store an unchanged permit (a reservation of capacity) with its original timestamp and clock. Each conversion adds
    // a safety margin, so converting it back would lengthen the permit with every write.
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
