/**
 * Remembers which messages were in an operator's failed batches, so that the search for the bad message
 * (`batch-search.ts`) does not start over when they are delivered again. Before the first call for each batch, `divide`
 * may cut the batch into groups:
 *
 * - Once some message has failed on its own, retried messages are called separately from new ones. Otherwise a bad
 *   message would fail a new batch at each of its attempts.
 * - Messages that were released in the middle of a search, for example after a `RetryAfter`, run in groups of half the
 *   failed size. Otherwise a search that a tight rate limit keeps interrupting would never end.
 */
import { RecentMap } from '../../async/recent-map.ts'
import { without } from '../../async/without.ts'
import { indexesOf } from '../../claim/place.ts'
import type { AnyDelivery, Deliveries } from '../../delivery/delivery.ts'

export class FailedBatches {
  /** For each message from a failed batch, the size of the largest group in which it may run next. */
  readonly #sizes = new RecentMap<string, number>()
  #keepsRetriesApart = false

  onFailedAlone(): void {
    this.#keepsRetriesApart = true
  }

  /**
   * Records a failed batch or group, so that its messages next run in groups of half its size. With `retryInPlace`, the
   * first failure may be transient, so the batch first runs whole once more.
   */
  add(members: Deliveries): void {
    const staysWhole = members[0]?.policies.inPlace && !this.hasAny(members)
    const maxSize = staysWhole ? members.length : Math.ceil(members.length / 2)
    for (const member of members) this.#sizes.set(nameOf(member), maxSize)
  }

  forget(members: Deliveries): void {
    if (this.#sizes.size > 0) for (const member of members) this.#sizes.delete(nameOf(member))
  }

  forgetFinished(members: Deliveries): void {
    this.forget(members.filter(({ held }) => held.endedAs !== 'released' && held.endedAs !== 'requeued'))
  }

  hasAny(members: Deliveries): boolean {
    return this.#sizes.size > 0 && members.some((member) => this.#sizes.has(nameOf(member)))
  }

  /**
   * Returns the groups into which a batch must be divided, because some of its messages have failed before. Returns
   * `undefined` if it can run whole.
   */
  divide(members: Deliveries): AnyDelivery[][] | undefined {
    const retries = this.#keepsRetriesApart ? members.filter(({ held }) => held.claim.attempt > 1) : []
    // Call retried messages separately from new ones, except during a shutdown, when the second call could no longer
    // begin.
    const isMixed = retries.length > 0 && retries.length < members.length && !members.some(isStopping)
    if (isMixed) return [retries, without(members, retries)].flatMap((each) => this.groupsOf(each))
    return this.hasAny(members) ? this.groupsOf(members) : undefined
  }

  /** Cuts a batch into consecutive groups, so that no message is in a larger group than its earlier failures allow. */
  groupsOf(members: Deliveries): AnyDelivery[][] {
    const groups: AnyDelivery[][] = []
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

function isStopping({ held }: AnyDelivery): boolean {
  return held.isStopping
}

function nameOf({ queue, id, held }: AnyDelivery): string {
  return JSON.stringify([queue, id, indexesOf(held)])
}
