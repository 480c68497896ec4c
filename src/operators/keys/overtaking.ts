/**
 * Warns if a key of `oneAtATime` has lost its order: in an async function without lanes upstream, or while a message was requeued.
 *
 * To keep that order in all cases, other keys would have to wait for a slow call. A program that needs only a lock must not pay for that.
 */
import { RecentMap } from '../../engine/async/recent-map.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { AnyDelivery } from '../../engine/delivery/delivery.ts'

/** Each arrival sets an index, and a full `RecentMap` is too slow for that. */
const MAX_KEYS = 10_000

interface Position {
  readonly index: number
  /** The index of each key's latest arrival. Each function has its own, because the inputs of a `merge` have no common order. */
  readonly latest: Map<unknown, number>
}

interface Requeued {
  readonly id: string
  readonly attempt: number
  isOvertaken: boolean
}

export class Overtaking {
  /** The first requeued message of each key. Only its return proves that no other worker has finished it in time. */
  readonly #requeued = new RecentMap<unknown, Requeued>()
  readonly #positions = new WeakMap<HeldClaim, Position>()
  #hasWarned = false

  watch(): (input: AnyDelivery, index: number) => void {
    const latest = new Map<unknown, number>()
    return ({ held }, index) => {
      if (!this.#hasWarned && !this.#positions.has(held)) this.#positions.set(held, { index, latest })
    }
  }

  onDone(key: unknown, { claim: { id, attempt }, endedAs }: HeldClaim): void {
    const first = this.#requeued.get(key)
    if (first) first.isOvertaken ||= endedAs === 'acked' && id !== first.id
    else if (endedAs === 'requeued') this.#requeued.set(key, { id, attempt, isOvertaken: false })
  }

  onArrival(key: unknown, { id, held }: AnyDelivery): void {
    this.#checkReturn(key, held)
    for (let claim: HeldClaim | undefined = held; claim && !this.#hasWarned; claim = claim.parent) {
      const position = this.#positions.get(claim)
      if (!position) continue
      const { index, latest } = position
      this.#hasWarned = index < (latest.get(key) ?? index)
      if (this.#hasWarned) held.reporter.warn('overtaken', { id })
      if (latest.size >= MAX_KEYS) latest.clear()
      latest.set(key, index)
    }
  }

  /** A failure that costs an attempt has a warning of its own. */
  #checkReturn(key: unknown, { claim: { id, attempt }, reporter }: HeldClaim): void {
    const first = this.#requeued.get(key)
    if (first?.id !== id) return
    this.#requeued.delete(key)
    if (this.#hasWarned || !first.isOvertaken || first.attempt !== attempt) return
    this.#hasWarned = true
    reporter.warn('overtaken-in-store', { id })
  }
}
