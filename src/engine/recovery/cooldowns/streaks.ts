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
 * If the service names no wait, the guessed wait is this fraction of the waits so far. So work resumes soon after a
 * short refusal.
 */
const GROWTH = 0.1
const MAX_GUESS_MS = 60_000
/**
 * A streak causes a warning after this long, if it has had `LASTING_WAITS` waits. It also expires after this long
 * without a refusal.
 */
export const LASTING_MS = 600_000
const LASTING_WAITS = 10
/**
 * When this many keys in a row are refused, a shared rate limit pauses. The pause grows only slowly with each key,
 * because healthy keys may be waiting behind dozens of keys without credit.
 */
const SEVERAL_KEYS = 3
const CLOSED_MS_PER_KEY = 100
const MAX_CLOSED_MS = 30_000

interface Streak {
  waits: number
  /** The total wait of the streak. Overlapping waits of concurrent calls count only once. */
  waitedMs: number
  until: number
}

export class Streaks {
  readonly #ofKeys = new RecentMap<string | undefined, Streak>()
  /** The keys whose streak has begun since the last success. */
  #keysInARow = 0

  /**
   * Records a refusal. Returns the wait (`ms`), which grows if the service has named none, and how long a limit for all
   * keys should pause (`closedMs`). Only a key's first refusal pauses that limit. Otherwise a few tenants without
   * credit would keep it paused for everyone.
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
 * Estimates for how long this message has been refused, by any worker. That estimate caps a guessed wait. A worker that
 * always loses the race for a small quota sees no success, but keeps getting new messages. Its wait must not grow,
 * because that wait pauses the other workers too.
 */
function waitedMsOf({ root: { claim, sentAt } }: AnyDelivery, firstWaitMs: number, now: number): number {
  return LASTING_WAITS * firstWaitMs * (1 + GROWTH) ** (claim.deliveryCount - LASTING_WAITS) + now - sentAt
}

/** The key that a `RetryAfter` of this member cools down. */
function keyOf({ passage, root }: AnyDelivery): string | undefined {
  return passage.charges?.at(-1)?.key ?? cooldownKeyOf(root)
}
