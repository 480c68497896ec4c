/**
 * The rule of `QueueDriver.book`, for one key of a shared limit. `redis/calls/bookings.ts` and `postgres/sql/bookings.ts` repeat it.
 *
 * Turns spread the calls evenly, and among the workers. Permits alone keep the limit: a permit counts until one window after its end,
 * so no window can hold more than the limit, wherever in their permits the calls begin.
 */
import type { BookReply, BookRequest, Permit, Wish } from '../../contract/driver/bookings.ts'

/** Instants are by the clock of the store. */
export interface Bookings {
  writtenAt: number
  limit: number
  perMs: number
  /** When the pace allows the next turn. */
  dueAt: number
  /** No turn begins earlier, because a permit waits for room. Otherwise small costs could starve a large one. */
  fullUntil: number
  coolsUntil: number
  permits: Permit[]
}

/** So long after its end, a permit gets no more corrections. It then merges with its neighbours, which bounds the size of the state. */
export const SETTLED_MS = 2_000
export const SLOTS_IN_WINDOW = 100
/** A refused worker asks again sooner, unless it has died. */
export const MAX_FULL_MS = 5_000
/** How long an idle limit stays visible to an operator, after its last window. */
export const IDLE_MS = 60_000
/** How many expired keys one request deletes, in a store that cannot expire them by itself. */
export const EXPIRED_PER_REQUEST = 8
/** Sums of fractions are not exact. */
export const TOLERANCE = 1e-12

/** A new limit has saved up its whole burst, also on a virtual clock that begins at 0. JSON cannot store an infinity. */
const LONG_AGO = Number.MIN_SAFE_INTEGER
const UNUSED: Bookings = { writtenAt: 0, limit: 0, perMs: 0, dueAt: LONG_AGO, fullUntil: 0, coolsUntil: 0, permits: [] }

export interface Booked {
  readonly state: Bookings
  readonly expiresAt: number
  readonly reply: BookReply
}

export function isRead({ spent, cooldownMs, wish }: BookRequest): boolean {
  return !spent && cooldownMs === undefined && !wish
}

export function book(stored: Bookings | undefined, now: number, { spent = [], cooldownMs, wish }: BookRequest): Booked {
  const { limit, perMs } = wish ?? stored ?? UNUSED
  const state = { ...followClock(stored ?? UNUSED, now), limit, perMs }
  state.permits = compact(correct(state.permits, spent), now, perMs)
  if (cooldownMs !== undefined) state.coolsUntil = cooldownMs && Math.max(state.coolsUntil, now + cooldownMs)
  const leftMs = Math.max(0, state.coolsUntil - now)
  const answer = wish && leftMs === 0 ? grant(state, now, wish) : { isGranted: false, waitMs: leftMs }
  const busyUntil = Math.max(now, state.dueAt, state.coolsUntil, ...state.permits.map(({ until }) => until))
  const reply = { now, ...answer, cooldownMs: leftMs, used: sumOf(state.permits), limit, perMs }
  return { state, expiresAt: busyUntil + perMs + IDLE_MS, reply }
}

function grant(state: Bookings, now: number, wish: Wish): Pick<BookReply, 'isGranted' | 'waitMs'> {
  const { cost, limit, perMs } = wish
  const from = Math.max(now, wish.kind === 'turn' ? Math.max(state.dueAt, state.fullUntil) : roomAt(state, cost))
  const isGranted = from - now <= wish.withinMs
  if (wish.kind === 'turn') {
    if (isGranted) state.dueAt = Math.max(state.dueAt, from - wish.catchUpMs) + (cost * perMs) / limit
  } else if (isGranted) state.permits.push({ id: wish.id, cost, until: from + wish.validMs })
  else state.fullUntil = Math.max(state.fullUntil, Math.min(from, now + MAX_FULL_MS))
  return { isGranted, waitMs: from - now }
}

/** When the window has room for a cost. One above the limit waits for an empty window. */
function roomAt({ permits, limit, perMs }: Bookings, cost: number): number {
  let excess = sumOf(permits) + cost - limit
  let at = 0
  for (const permit of permits) {
    if (excess <= limit * TOLERANCE) break
    excess -= permit.cost
    at = permit.until + perMs
  }
  return at
}

/** A clock that has jumped back, as it may in a failover, would otherwise block the limit for that long. */
function followClock(stored: Bookings, now: number): Omit<Bookings, 'limit' | 'perMs'> {
  const backMs = Math.max(0, stored.writtenAt - now)
  return {
    writtenAt: now,
    dueAt: stored.dueAt - backMs,
    fullUntil: stored.fullUntil - backMs,
    coolsUntil: stored.coolsUntil - backMs,
    permits: stored.permits.map((permit) => ({ ...permit, until: permit.until - backMs })),
  }
}

function correct(permits: readonly Permit[], spent: readonly Permit[]): Permit[] {
  return permits.map((permit) => {
    const { id, cost, until } = spent.find(({ id }) => id === permit.id) ?? permit
    return { id, cost: Math.min(cost, permit.cost), until: Math.min(until, permit.until) }
  })
}

/** Sorts the permits, drops those that count no more, and merges the settled ones of each slot. */
function compact(permits: Permit[], now: number, perMs: number): Permit[] {
  const kept: Permit[] = []
  const slotOf = ({ until }: Permit): number => Math.floor((SLOTS_IN_WINDOW * until) / perMs)
  for (const permit of permits.sort((one, other) => one.until - other.until)) {
    if (permit.cost === 0 || permit.until + perMs <= now) continue
    const last = kept.at(-1)
    if (last && permit.until + SETTLED_MS < now && slotOf(last) === slotOf(permit))
      kept[kept.length - 1] = { id: '', cost: last.cost + permit.cost, until: permit.until }
    else kept.push(permit)
  }
  return kept
}

function sumOf(permits: readonly Permit[]): number {
  return permits.reduce((sum, { cost }) => sum + cost, 0)
}
