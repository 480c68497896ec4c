/**
 * Finds the groups of calls that fare much worse than all others, such as the calls of a tenant whose own endpoint is slow or down.
 *
 * An overload of a shared service hits all groups alike. So the calls of an outlier say nothing about the right number of lanes.
 */
import { Sample } from './sample.ts'

/** An outlier fails this many times as often as the others, or takes this many times as long. A smaller factor would occur by chance. */
const FACTOR = 3
/** At this many calls, all counts are halved. Fewer would forget a hanging tenant between two of its timeouts. */
const MEMORY = 1_000
/** A group is forgotten when its calls weigh less. This bounds the memory if each message has its own key. */
const MIN_WEIGHT = 0.2
/** This many calls show that a group has just become slow. Its sums would take hundreds. */
const LATEST_CALLS = 8

class History extends Sample {
  readonly latest = new Sample()

  override addCall(ms: number, hasFailed: boolean): void {
    super.addCall(ms, hasFailed)
    this.latest.fadeTo(LATEST_CALLS)
    this.latest.addCall(ms, hasFailed)
  }
}

export class Outliers<Group> {
  readonly #all = new History()
  readonly #groups = new Map<Group, History>()
  #lastToSucceed: Sample | undefined

  addCall(group: Group, ms: number, hasFailed: boolean): void {
    if (this.#all.ended >= MEMORY) this.#fade()
    const own = this.#groups.getOrInsertComputed(group, () => new History())
    own.addCall(ms, hasFailed)
    this.#all.addCall(ms, hasFailed)
    if (!hasFailed) this.#lastToSucceed = own
  }

  has(group: Group): boolean {
    const own = this.#groups.get(group)
    return own !== undefined && !this.#doesMostWork(own) && (this.#failsOften(own) || this.#isSlow(own))
  }

  /** One failure is enough only if no other group fails. Otherwise no failure would count if each message has its own key. */
  #failsOften(own: Sample): boolean {
    const otherFailures = this.#all.failed - own.failed
    const usualFailures = (own.ended * otherFailures) / (this.#all.ended - own.ended)
    return own.failed > Math.min(1, otherFailures) + FACTOR * usualFailures
  }

  #isSlow(own: History): boolean {
    const all = this.#all
    const usualMs = (all.ms - own.ms) / (all.succeeded - own.succeeded)
    // A single call is often slow by chance.
    if (own.succeeded <= 1) return own.meanMs > FACTOR ** 2 * usualMs
    // An overload slows the latest calls of all groups. The latest calls include the group's own, so they count half.
    return own.meanMs > FACTOR * usualMs || own.latest.meanMs > FACTOR * Math.max(usualMs, all.latest.meanMs / 2)
  }

  /** The lanes should fit such a group, however badly it fares. */
  #doesMostWork(own: Sample): boolean {
    return own === this.#lastToSucceed && own.succeeded > (FACTOR / (FACTOR + 1)) * this.#all.succeeded
  }

  #fade(): void {
    this.#all.fadeTo(this.#all.ended / 2)
    for (const [group, own] of this.#groups) {
      own.fadeTo(own.ended / 2)
      if (own.ended < MIN_WEIGHT) this.#groups.delete(group)
    }
  }
}
