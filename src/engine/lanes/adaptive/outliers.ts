/**
 * Finds the groups of calls that fare much worse than all others, such as the calls of a tenant whose own endpoint is slow or down.
 *
 * An overload of a shared service hits all groups alike. So the calls of an outlier say nothing about the right number of lanes.
 */
import { Sample } from './sample.js'

/** An outlier fails so many times as often as the others, or takes so many times as long. A smaller factor would occur by chance. */
const FACTOR = 3
/** At so many calls, all counts are halved. Fewer would forget a hanging tenant between two of its timeouts. */
const MEMORY = 1_000
/** A group is forgotten when its calls weigh less. This bounds the memory if each message has its own key. */
const MIN_WEIGHT = 0.2

export class Outliers<Group> {
  readonly #all = new Sample()
  readonly #groups = new Map<Group, Sample>()
  #lastToSucceed: Sample | undefined

  addCall(group: Group, ms: number, hasFailed: boolean): void {
    if (this.#all.ended >= MEMORY) this.#fade()
    const own = this.#groups.get(group) ?? new Sample()
    this.#groups.set(group, own)
    own.addCall(ms, hasFailed)
    this.#all.addCall(ms, hasFailed)
    if (!hasFailed) this.#lastToSucceed = own
  }

  /** One failure makes an outlier only if no other group fails. Otherwise no failure would count if each message has its own key. */
  has(group: Group): boolean {
    const all = this.#all
    const own = this.#groups.get(group)
    if (!own || this.#doesMostWork(own)) return false
    const otherFailures = all.failed - own.failed
    const usualFailures = (own.ended * otherFailures) / (all.ended - own.ended)
    const usualMs = (all.ms - own.ms) / (all.succeeded - own.succeeded)
    const isSlow = own.succeeded > 1 && own.meanMs > FACTOR * usualMs
    return isSlow || own.failed > Math.min(1, otherFailures) + FACTOR * usualFailures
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
