/**
 * The request and response types of `QueueDriver.book`. When several workers share one `rateLimit`, each worker calls
 * that method to reserve capacity in the store before it starts a call. `sources/lifecycle/bookings.ts` has the
 * algorithm.
 */
import { hash } from 'node:crypto'

/**
 * A reservation of capacity in a `rateLimit` that several workers share. The worker that holds the permit may start
 * calls until the time `until`, and their costs may add up to `cost`. The store counts that cost towards the limit
 * until one window (`perMs`) after `until`.
 */
export interface Permit {
  readonly id: string
  readonly cost: number
  readonly until: number
}

/**
 * A worker's request for capacity from a `rateLimit` that several workers share. There are two kinds of request:
 *
 * - `'turn'` asks for the time at which the next call may start. This spreads the calls of all workers evenly.
 * - `'permit'` reserves `cost` units of the `limit` that applies to each window of `perMs` milliseconds. This enforces
 *   the limit.
 */
export type Wish = {
  readonly limit: number
  readonly perMs: number
  readonly cost: number
  /**
   * The longest wait for rate-limit capacity that the worker accepts, in milliseconds. If the capacity would be
   * available later than that, the store refuses the request.
   */
  readonly withinMs: number
} & (
  | {
      readonly kind: 'turn'
      /**
       * Allows a burst after a quiet period: calls may start faster than the even pace, to use the capacity that went
       * unused in up to this many milliseconds.
       */
      readonly catchUpMs: number
    }
  | {
      readonly kind: 'permit'
      readonly id: string
      /**
       * For how many milliseconds the worker may use the reserved capacity, counted from the moment at which that
       * capacity becomes available.
       */
      readonly validMs: number
    }
)

/**
 * The argument of `QueueDriver.book`, with which a worker reserves capacity in a `rateLimit` that several workers
 * share. The store applies the fields in the order in which they are declared here. An empty request only reads the
 * state of the limit.
 */
export interface BookRequest {
  /**
   * Gives unused capacity back to the rate limit. Each entry names a permit (a reservation of capacity) that the worker
   * got earlier, and says how much of it the worker has actually used. An entry can only lower the stored `cost` or
   * `until` of its permit.
   */
  readonly spent?: readonly Permit[]
  /**
   * Pauses all calls under this rate limit for this many milliseconds (a cooldown), unless a longer pause is in effect.
   * 0 ends the pause.
   */
  readonly cooldownMs?: number
  readonly wish?: Wish
}

/**
 * The result of `QueueDriver.book`: whether the store has granted the requested capacity of a shared `rateLimit`, and
 * the state of that limit afterwards.
 */
export interface BookReply {
  readonly now: number
  /**
   * Whether the store has granted the capacity that the request asked for. Always false while the rate limit is paused
   * by a cooldown.
   */
  readonly isGranted: boolean
  /** Milliseconds until the requested capacity is available, whether or not the store has granted the request. */
  readonly waitMs: number
  /** For how many more milliseconds all calls under this rate limit are paused. */
  readonly cooldownMs: number
  /**
   * How much of the rate limit is reserved: the total cost of all reservations (`Permit`) that still count towards the
   * limit.
   */
  readonly used: number
  /**
   * The `limit` that the most recent request for capacity has sent. This field and `perMs` are 0 if the rate limit has
   * been idle for so long that its stored state has expired.
   */
  readonly limit: number
  readonly perMs: number
}

/**
 * Converts a result of `rateLimit`'s `by` function to the key for `QueueDriver.book`. It is hashed, because it may be
 * long or secret.
 */
export function bookKeyOf(key: string | undefined): string {
  return key === undefined ? '' : hash('sha256', key, 'base64url').slice(0, 22)
}
