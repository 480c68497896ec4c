/**
 * Remembers the members of failed batches that one step has released before it found the member at fault, as after a `RetryAfter`.
 *
 * When they come back, they run in groups of half the size. Otherwise the search would start over, and under a tight quota never end.
 */
import { RecentMap } from '../async/recent-map.js'
import type { DeliveryHandle } from '../claims/delivery.js'
import { indexesOf } from '../claims/place.js'

type Member = DeliveryHandle<unknown>

export class FailedBatches {
  /** The size of the largest group in which each member may run. */
  readonly #sizes = new RecentMap<string, number>()

  /** With `retryInPlace`, the first failure may be transient, so the batch runs whole once more. */
  add(members: readonly Member[]): void {
    const staysWhole = members[0]?.policies.inPlace && !this.hasAny(members)
    const maxSize = staysWhole ? members.length : Math.ceil(members.length / 2)
    for (const member of members) this.#sizes.set(nameOf(member), maxSize)
  }

  forget(members: readonly Member[]): void {
    if (this.#sizes.size > 0) for (const member of members) this.#sizes.delete(nameOf(member))
  }

  hasAny(members: readonly Member[]): boolean {
    return this.#sizes.size > 0 && members.some((member) => this.#sizes.has(nameOf(member)))
  }

  /** Cuts a batch into groups, and keeps its order. */
  groupsOf(members: readonly Member[]): Member[][] {
    const groups: Member[][] = []
    let maxSize = 0
    for (const member of members) {
      const own = this.#sizes.get(nameOf(member)) ?? Number.POSITIVE_INFINITY
      const group = groups.at(-1)
      maxSize = Math.min(maxSize, own)
      if (group && group.length < maxSize) group.push(member)
      else {
        groups.push([member])
        maxSize = own
      }
    }
    return groups
  }
}

function nameOf({ queue, id, held }: Member): string {
  return JSON.stringify([queue, id, indexesOf(held)])
}
