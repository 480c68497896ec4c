/**
 * The failures of one message or part in one step. They tell a bad payload from an outage, if the error fits both.
 */
import { type Service, STREAK } from './service.ts'

/** If half of all calls fail, one good message in a million fails this often. */
const MAX_LONE_FAILURES = 20

type Counts = Service['counts']

interface Circumstances {
  /** A streak of newer calls has succeeded before the first failure. See `overtakers.ts`. */
  readonly wasOvertaken?: boolean
  /** The source has `until`. No newer message may come, so a bad last message would keep the script alive. */
  readonly isInScript?: boolean
}

export class FailureHistory {
  readonly since: number
  /** Other messages have succeeded between this message's last two failures. */
  failsAlone = false
  /** How many calls for this message may have had an effect. */
  effects = 0
  #failures = 0
  #loneFailures = 0
  /** Other calls succeeded right after the message's first failure. That evidence lasts, because a lone file could give no more. */
  #stoodOut = false
  /** The counts of its service when the evidence began, and at its last failure. */
  #first: Counts
  #last: Counts
  /** Successes count against the message even if their service may have shut down since. */
  readonly #trustsOlderCalls: boolean

  constructor(since: number, { counts }: Service, { wasOvertaken = false, isInScript = false }: Circumstances = {}) {
    this.since = since
    this.#trustsOlderCalls = wasOvertaken || isInScript
    this.#last = { ...counts }
    this.#first = { ...counts, successes: counts.successes - (wasOvertaken ? STREAK : 0) }
  }

  /** Returns whether the evidence blames the message: it keeps failing while others succeed, and no other failure has healed. */
  onFailure(service: Service): boolean {
    const counts = { ...service.counts }
    const last = this.#last
    const hasCollapsed = counts.collapses !== last.collapses
    this.failsAlone = counts.successes > last.successes
    this.#last = counts
    this.#failures += 1
    this.#loneFailures = hasCollapsed ? 0 : this.#loneFailures + Number(this.failsAlone)
    // The service has gone down, or another failed message has healed. So this message may be good too, and the evidence begins anew.
    if (hasCollapsed || counts.recoveries !== last.recoveries) {
      this.#first = counts
      this.#stoodOut = false
    }
    const hasStreak = counts.successes - this.#first.successes >= STREAK
    if (this.#failures === 2) this.#stoodOut = hasStreak
    // Two failures beside successes may be bad luck. So the third failure is the first that can cost an attempt.
    if (this.#failures <= 2) return false
    if (!this.#trustsOlderCalls && !service.wasUpAfter(this.since)) return false
    return this.#stoodOut || (this.failsAlone && (hasStreak || this.#loneFailures >= MAX_LONE_FAILURES))
  }
}
