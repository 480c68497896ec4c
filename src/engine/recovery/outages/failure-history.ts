/**
 * Records the failures of one message in one operator. For an ambiguous error, such as a timeout, `outlastOutages` uses
 * this history to distinguish a bad payload from an outage: the payload is blamed if it keeps failing while other
 * messages succeed. If a message was split, for example into rows, each row has its own history.
 */
import { type Service, STREAK } from './service.ts'

/**
 * A message is blamed after this many failures with successes of other messages in between. If half of all calls fail
 * at random, only one good message in a million fails that often.
 */
const MAX_LONE_FAILURES = 20

type Counts = Service['counts']

interface Circumstances {
  /** `true` if several calls that began later had already succeeded when this one first failed. See `overtakers.ts`. */
  readonly wasOvertaken?: boolean
  /**
   * `true` if the source has `until`, so that the program ends when its queue is done. No newer message may then arrive
   * to prove that the service is up. So successes of older calls must count as that proof, or a bad last message would
   * keep the program running.
   */
  readonly isInScript?: boolean
}

export class FailureHistory {
  readonly since: number
  /** `true` if other messages have succeeded between this message's last two failures. */
  failsAlone = false
  /** How many calls for this message may have had an effect. */
  effects = 0
  #failures = 0
  #loneFailures = 0
  /**
   * `true` if several other calls succeeded between this message's first two failures. That evidence against it is
   * kept, because no more may come, for example once all other rows of its file are done.
   */
  #stoodOut = false
  /**
   * Snapshots of the service's counts of successes and failures: from when evidence against this message began to be
   * collected (`#first`), and from its latest failure.
   */
  #first: Counts
  #last: Counts
  /**
   * `true` if successes of other messages count as evidence against this one even if their calls began before its
   * failure. Normally they do not, because a service that is shutting down finishes its open calls while it rejects new
   * ones.
   */
  readonly #trustsOlderCalls: boolean

  constructor(since: number, { counts }: Service, { wasOvertaken = false, isInScript = false }: Circumstances = {}) {
    this.since = since
    this.#trustsOlderCalls = wasOvertaken || isInScript
    this.#last = { ...counts }
    this.#first = { ...counts, successes: counts.successes - (wasOvertaken ? STREAK : 0) }
  }

  /**
   * Records a failure, and returns whether the message itself is to blame: it keeps failing while others succeed, and
   * no other failed message has recovered.
   */
  onFailure(service: Service): boolean {
    const counts = { ...service.counts }
    const last = this.#last
    const hasCollapsed = counts.collapses !== last.collapses
    this.failsAlone = counts.successes > last.successes
    this.#last = counts
    this.#failures += 1
    this.#loneFailures = hasCollapsed ? 0 : this.#loneFailures + Number(this.failsAlone)
    // The service has gone down, or another failed message has now succeeded. This message may be good too, so discard
    // the evidence.
    if (hasCollapsed || counts.recoveries !== last.recoveries) {
      this.#first = counts
      this.#stoodOut = false
    }
    const hasStreak = counts.successes - this.#first.successes >= STREAK
    if (this.#failures === 2) this.#stoodOut = hasStreak
    // Two failures among successes may be bad luck, so only the third failure can cost an attempt.
    if (this.#failures <= 2) return false
    if (!this.#trustsOlderCalls && !service.wasUpAfter(this.since)) return false
    return this.#stoodOut || (this.failsAlone && (hasStreak || this.#loneFailures >= MAX_LONE_FAILURES))
  }
}
