/**
 * The request and response types of `QueueDriver.book`, with which the workers of a shared `rateLimit` reserve capacity
 * in the store. `sources/lifecycle/bookings.ts` has the algorithm.
 */
import { hash } from 'node:crypto'

/**
 * A reservation in a shared rate limit: the holder may start calls with this total `cost` until the time `until`. The
 * cost counts towards the limit until one window (`perMs`) after that time.
 */
export interface Permit {
  readonly id: string
  readonly cost: number
  readonly until: number
}

/**
 * A request for capacity from a shared rate limit. A `'turn'` reserves a start time, which spreads calls evenly. A
 * `'permit'` reserves part of the limit in the sliding window.
 */
export type Wish = {
  readonly limit: number
  readonly perMs: number
  readonly cost: number
  /** The longest acceptable wait. The store refuses the request if the capacity would be available later. */
  readonly withinMs: number
} & (
  | {
      readonly kind: 'turn'
      /** How many milliseconds of unused capacity the limit may make up for with a burst. */
      readonly catchUpMs: number
    }
  | {
      readonly kind: 'permit'
      readonly id: string
      /** How long the permit stays valid, counted from the end of its wait. */
      readonly validMs: number
    }
)

/**
 * The argument of `QueueDriver.book`. The store applies the fields in this order. An empty request only reads the
 * state.
 */
export interface BookRequest {
  /**
   * Reports how much of earlier permits was actually used. Each entry can only lower the stored `cost` or `until` of
   * its permit.
   */
  readonly spent?: readonly Permit[]
  /** Starts a cooldown of this length, unless a longer one is in effect. 0 ends the cooldown. */
  readonly cooldownMs?: number
  readonly wish?: Wish
}

/** The result of `QueueDriver.book`: whether the `wish` was granted, and the state of the rate limit afterwards. */
export interface BookReply {
  readonly now: number
  /** Whether the `wish` was granted. Always false during a cooldown. */
  readonly isGranted: boolean
  /** Milliseconds until the requested capacity is available, whether or not the `wish` was granted. */
  readonly waitMs: number
  /** The remaining time of the cooldown. */
  readonly cooldownMs: number
  /** The total cost of all permits that still count towards the limit. */
  readonly used: number
  /** The `limit` of the last `wish`. This field and `perMs` are 0 if the stored state has expired. */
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
