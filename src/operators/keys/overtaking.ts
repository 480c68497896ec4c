/**
 * Warns if an async function without lanes has changed the order of a key upstream of `oneAtATime`.
 *
 * To keep that order in all cases, other keys would have to wait for a slow call. A program that needs only a lock must not pay for that.
 */
import type { AnyDelivery } from '../../engine/claims/delivery.js'
import type { HeldClaim } from '../../engine/claims/held-claim.js'

/** A key may never come again, so nothing else would remove its entry. */
const MAX_KEYS = 10_000

interface Position {
  readonly index: number
  /** The index of each key's latest arrival. Each function has its own, because the inputs of a `merge` have no common order. */
  readonly latest: Map<unknown, number>
}

export class Overtaking {
  readonly #positions = new WeakMap<HeldClaim, Position>()
  #hasWarned = false

  watch(): (input: AnyDelivery, index: number) => void {
    const latest = new Map<unknown, number>()
    return ({ held }, index) => {
      if (!this.#hasWarned && !this.#positions.has(held)) this.#positions.set(held, { index, latest })
    }
  }

  onArrival(key: unknown, { id, held }: AnyDelivery): void {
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
}
