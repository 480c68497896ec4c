/**
 * Tracks streaks of `RetryAfter` errors in one operator: the errors since the last success. A single `RetryAfter`
 * cannot show that an account has run out of credit, or that a quota applies to all keys, but a streak can.
 * `refusal.ts` uses a streak to wait longer if the service names no delay, to pause the rate limits that all workers
 * share, and to warn.
 */
import { RecentMap } from '../../async/recent-map.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'
import { cooldownKeyOf } from './claim-groups.ts'

/**
 * If a `RetryAfter` names no delay, the delay is guessed as this fraction of the time already waited. So work resumes
 * soon after a short rate limit, and a long one causes few calls.
 */
const GROWTH = 0.1
const MAX_GUESS_MS = 60_000
/**
 * A series of `RetryAfter` errors without a success causes a warning after this long, if it has had `LASTING_WAITS`
 * waits. The series is also forgotten after this long without such an error.
 */
export const LASTING_MS = 600_000
const LASTING_WAITS = 10
/**
 * When this many different keys in a row get a `RetryAfter`, a rate limit that all keys share pauses too. That pause
 * grows only slowly with each key, because healthy keys may be waiting behind dozens of tenants that are out of credit.
 */
const SEVERAL_KEYS = 3
const CLOSED_MS_PER_KEY = 100
const MAX_CLOSED_MS = 30_000

interface Streak {
  waits: number
  /** The total time waited since the key's last success. Overlapping waits of concurrent calls count only once. */
  waitedMs: number
  until: number
}

export class Streaks {
  readonly #ofKeys = new RecentMap<string | undefined, Streak>()
  /** How many keys have got their first `RetryAfter` since the last successful call of any key. */
  #keysInARow = 0

  /**
   * Records a `RetryAfter`. Returns the delay to use (`ms`), which grows over time if the service has named none. Also
   * returns how long a rate limit for all keys should pause (`closedMs`). Only a key's first `RetryAfter` can pause
   * that limit. Otherwise a few tenants without credit would keep it paused for everyone.
   */
  onRefused(member: AnyDelivery, askedMs: number, isGuess: boolean): { ms: number; closedMs: number } {
    const { queue, reporter } = member.held
    const now = queue.clock.now()
    const keys = this.#ofKeys.has(keyOf(member)) ? 0 : ++this.#keysInARow
    const streak = this.#streakOf(keyOf(member), now)
    const pastMs = streak.waitedMs - Math.max(0, streak.until - now)
    const guessMs = Math.round(GROWTH * Math.min(pastMs, waitedMsOf(member, askedMs, now)))
    const ms = isGuess ? Math.max(askedMs, Math.min(MAX_GUESS_MS, guessMs)) : askedMs
    if (now >= streak.until) streak.waits += 1
    streak.waitedMs = pastMs + ms
    streak.until = now + ms
    if (pastMs >= LASTING_MS && streak.waits >= LASTING_WAITS)
      reporter.warn('lasting-refusal', { id: member.id, key: keyOf(member), ms: pastMs })
    return { ms, closedMs: keys < SEVERAL_KEYS ? 0 : Math.min(ms, MAX_CLOSED_MS, CLOSED_MS_PER_KEY * keys) }
  }

  onSuccess(members: Deliveries): void {
    if (members.length > 0) this.#keysInARow = 0
    for (const member of members) this.#ofKeys.delete(keyOf(member))
  }

  #streakOf(key: string | undefined, now: number): Streak {
    const known = this.#ofKeys.get(key)
    if (known && now < known.until + LASTING_MS) return known
    const streak = { waits: 0, waitedMs: 0, until: now }
    this.#ofKeys.set(key, streak)
    return streak
  }
}

/**
 * Estimates from its delivery count for how long this message has been getting `RetryAfter` errors, in any worker. A
 * guessed delay is based on at most that time.
 *
 * Without this cap, a worker that always loses the race for a small quota would see only failures, and keep lengthening
 * its delay, which pauses the other workers too. Such a worker keeps getting new messages, so the cap keeps its delay
 * short.
 */
function waitedMsOf({ root: { claim, sentAt } }: AnyDelivery, firstWaitMs: number, now: number): number {
  return LASTING_WAITS * firstWaitMs * (1 + GROWTH) ** (claim.deliveryCount - LASTING_WAITS) + now - sentAt
}

/**
 * Returns the key under which this message's streak is tracked: its key in the last `rateLimit` that it has passed, if
 * that limit has `by`. Otherwise returns its cooldown key, which is `undefined` if a cooldown covers the whole queue.
 */
function keyOf({ passage, root }: AnyDelivery): string | undefined {
  return passage.charges?.at(-1)?.key ?? cooldownKeyOf(root)
}
