/**
 * Finds groups of calls that are much slower, or fail much more often, than all others. An example is a tenant whose
 * own endpoint is down.
 *
 * An overloaded shared service affects all groups alike, so an outlier says nothing about the right concurrency, and
 * `Tuner`, which implements the `adaptive()` concurrency, ignores the outlier's calls.
 */
import { Sample } from './sample.ts'

/**
 * A group of calls is an outlier if it fails this many times as often as the other groups, or takes this many times as
 * long. A smaller factor would occur by chance.
 */
const FACTOR = 3
/**
 * All statistics are halved whenever their total reaches this many calls, so that old calls fade. With a lower number,
 * a tenant whose calls hang would be forgotten between two of its timeouts.
 */
const MEMORY = 1_000
/**
 * A group of calls (such as one key's) is forgotten when its call count, which is halved periodically, falls below this
 * value. That bounds the memory if each message has its own key.
 */
const MIN_WEIGHT = 0.2
/**
 * How many recent calls are used to detect that a group of calls (such as one key's) has just become slow. The group's
 * overall average would show that only after hundreds of calls.
 */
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

  /**
   * Whether a group of calls (such as one key's) fails much more often than the other groups. A single failure is
   * enough only if no other group fails. Otherwise, with one key per message, every failure would be dismissed as an
   * outlier.
   */
  #failsOften(own: Sample): boolean {
    const otherFailures = this.#all.failed - own.failed
    const usualFailures = (own.ended * otherFailures) / (this.#all.ended - own.ended)
    return own.failed > Math.min(1, otherFailures) + FACTOR * usualFailures
  }

  #isSlow(own: History): boolean {
    const all = this.#all
    const usualMs = (all.ms - own.ms) / (all.succeeded - own.succeeded)
    // If the group has only one successful call, require a larger factor, because a single call is often slow by
    // chance.
    if (own.succeeded <= 1) return own.meanMs > FACTOR ** 2 * usualMs
    // The group is also slow if its recent calls are. Compare those with the recent calls of all groups too, because an
    // overload slows every group down. That overall average is halved, because this group's own slow calls inflate it.
    return own.meanMs > FACTOR * usualMs || own.latest.meanMs > FACTOR * Math.max(usualMs, all.latest.meanMs / 2)
  }

  /**
   * Whether a group of calls (such as one key's) has more than three quarters of the successful calls, including the
   * latest. The concurrency should fit such a group, so it is never an outlier.
   */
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
