/**
 * Detects that the messages of a key have reached `oneAtATime` out of order, and warns once. `input-order.ts` and
 * `key-sequencer.ts` report to it. There are two causes: an async `filter` or `mapPayload` upstream has reordered the
 * messages, or a later message ran while an earlier one was requeued.
 *
 * Millrace only warns, because guaranteeing the order in these cases would make other keys wait for a slow call. A
 * program that uses `oneAtATime` only as a lock should not pay that price.
 */
import { RecentMap } from '../../engine/async/recent-map.ts'
import type { HeldClaim } from '../../engine/claim/held-claim.ts'
import type { AnyDelivery } from '../../engine/delivery/delivery.ts'

/**
 * The map that has each key's latest arrival (`latest`) is simply cleared at this size. The map is written on every
 * arrival, and evicting from a full `RecentMap` is too slow for that.
 */
const MAX_KEYS = 10_000

interface Position {
  readonly index: number
  /**
   * For each key, the input position of the message that last reached `oneAtATime`. Each upstream `filter` or
   * `mapPayload` has its own map, because the inputs of a `merge` have no common order.
   */
  readonly latest: Map<unknown, number>
}

interface Requeued {
  readonly id: string
  readonly attempt: number
  isOvertaken: boolean
}

export class Overtaking {
  /**
   * The first requeued message of each key. The warning about a lost order is emitted only when that message returns to
   * this worker, because another worker might have finished it in the right order.
   */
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

  /**
   * Warns if a requeued message returns after a later message of its key was acked. Skips requeues that counted an
   * attempt, because such a failure triggers a separate warning.
   */
  #checkReturn(key: unknown, { claim: { id, attempt }, reporter }: HeldClaim): void {
    const first = this.#requeued.get(key)
    if (first?.id !== id) return
    this.#requeued.delete(key)
    if (this.#hasWarned || !first.isOvertaken || first.attempt !== attempt) return
    this.#hasWarned = true
    reporter.warn('overtaken-in-store', { id })
  }
}
