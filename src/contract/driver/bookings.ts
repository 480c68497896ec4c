/**
 * The request and the reply of `QueueDriver.book`, which serves a shared `rateLimit`. `sources/lifecycle/bookings.ts` has the rule.
 */
import { hash } from 'node:crypto'

/** Permission to start calls of this cost until the time `until`. They count towards the limit until one window after that time. */
export interface Permit {
  readonly id: string
  readonly cost: number
  readonly until: number
}

/** A request for capacity. A `'turn'` is a slot in the even pacing of a limit. A `'permit'` is capacity in its window. */
export type Wish = {
  readonly limit: number
  readonly perMs: number
  readonly cost: number
  /** The store refuses a request that would have to wait longer. */
  readonly withinMs: number
} & (
  | {
      readonly kind: 'turn'
      /** How much unused time the pace may make up for. */
      readonly catchUpMs: number
    }
  | {
      readonly kind: 'permit'
      readonly id: string
      /** How long the permit lasts after its wait. */
      readonly validMs: number
    }
)

/** The store applies the fields in this order. A request without fields only reads. */
export interface BookRequest {
  /** The actual use of earlier permits. They can only lower a stored `cost` or `until`. */
  readonly spent?: readonly Permit[]
  /** Begins a cooldown, unless a longer one runs. 0 ends the cooldown. */
  readonly cooldownMs?: number
  readonly wish?: Wish
}

/** The response to the `wish`, and the state of the limit afterwards. */
export interface BookReply {
  readonly now: number
  /** Always false during a cooldown. */
  readonly isGranted: boolean
  /** When the turn or the permit begins, or would have begun. */
  readonly waitMs: number
  /** The remaining time of the cooldown. */
  readonly cooldownMs: number
  /** The cost of all permits that still count. */
  readonly used: number
  /** As in the last `wish`. Both are 0 if the limit has expired. */
  readonly limit: number
  readonly perMs: number
}

/** The key for `book`. It is a digest, because a result of `by` may be long or secret. */
export function bookKeyOf(key: string | undefined): string {
  return key === undefined ? '' : hash('sha256', key, 'base64url').slice(0, 22)
}
