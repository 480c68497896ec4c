/**
 * Counts how the calls of one handler or stage end: with a success, a failure or a `RetryAfter`. It also tracks how
 * long the calls take, and whether the called service is down.
 *
 * Each `Meter` has one `Outcomes`. With these figures, the performance report (`onReport`) can say whether failures or
 * an overloaded service slow the pipeline down.
 */
import type { Claim } from '../../contract/driver/driver.ts'
import type { CallTimes, LatestWork, OutageReport, StepCounts, StepDetails } from '../../contract/monitoring/report.ts'
import { printable, shortened } from '../../contract/text/safe-text.ts'
import { describeReason } from './causes/describe.ts'

/**
 * To detect that calls are slowing down, the fastest of the first `SAMPLE` calls is compared with the fastest of the
 * latest `SAMPLE` calls. Such a minimum is stable even if single calls vary a lot.
 */
const SAMPLE = 16
/**
 * How many of the most recent messages (or workflow runs) the diagnosis looks at to judge a failure rate. The success
 * or failure of each is stored as one bit of a 32-bit integer.
 */
export const LATEST = 32
const MANY_OTHER_FAILURES = 10
const MAX_ERROR_LENGTH = 200
/**
 * An error text is cut to this length before passwords are masked, because masking a whole HTML page takes
 * milliseconds. The cut keeps the start and the end, and each of them is long enough for the longest URL that the
 * masking recognises.
 */
const MAX_MASKED_LENGTH = 8_500
/**
 * How long an outage is still reported without new evidence. The time counts from when the next test call to the
 * failing service should have timed out.
 */
const PROBE_MS = 30_000

export const NO_COUNTS: StepCounts = { calls: 0, succeeded: 0, failed: 0, timedOut: 0, refused: 0, repeated: 0 }

type OutcomeDetails = StepCounts &
  Pick<
    StepDetails,
    | 'batchSize'
    | 'latest'
    | 'failedInARow'
    | 'newFailures'
    | 'lastError'
    | 'isCoolingDown'
    | 'callMs'
    | 'outage'
    | 'succeededAt'
  >

export class Outcomes {
  timeoutMs: number | undefined
  /**
   * How many messages have failed since the last success, counting only messages in their first delivery. Messages
   * whose key was already known to have an outage are left out.
   */
  newFailures = 0
  readonly #failedClaims = new WeakSet<Claim>()
  #otherFailures = 0
  /** One bit for each of the latest first deliveries, set if that delivery failed. The lowest bit is the newest. */
  #latest: number | undefined
  #counts = { ...NO_COUNTS }
  #members = 0
  #failedInARow = 0
  /**
   * The text of the latest error. The error object is not kept, because it may hold an HTTP response and its socket.
   */
  #lastError: string | undefined
  #startedAt: number | undefined
  #succeededAt: number | undefined
  #coolsUntil = Number.NEGATIVE_INFINITY
  /** The current outage of each service, and when its next probe (test call) is due. */
  readonly #outages = new Map<object, { readonly outage: OutageReport; until: number }>()
  #slowestMs = 0
  /**
   * The durations of the calls with the largest batch size so far. Smaller batches are faster, so they are not
   * comparable.
   */
  #timed = { size: 0, count: 0, firstMs: 0, latestMs: [] as number[] }

  onCall(members: number, repeated: number): void {
    this.#counts.calls += 1
    this.#counts.repeated += repeated
    this.#members += members
  }

  /** Counts successful messages. `firsts` is how many of them were in their first delivery. */
  onSucceeded(count: number, firsts = 0): void {
    if (firsts > 0) this.#latest = firsts < LATEST ? (this.#latest ?? 0) << firsts : 0
    this.#counts.succeeded += count
    if (count > 0) this.#failedInARow = this.newFailures = 0
  }

  onFailed(
    count: number,
    error: unknown,
    { isTimeout, claim }: { isTimeout?: boolean; claim?: Claim | undefined } = {},
  ): void {
    if (claim?.deliveryCount === 1 && !claim.keyOutage && !this.#failedClaims.has(claim)) {
      this.#failedClaims.add(claim)
      this.newFailures += 1
      this.#latest = ((this.#latest ?? 0) << 1) | 1
    }
    this.#otherFailures += count
    this.#counts.failed += count
    if (isTimeout) this.#counts.timedOut += count
    this.#failedInARow += count
    this.#lastError = error === undefined ? undefined : shortError(describeReason(error))
  }

  onRefused(count: number, until: number): void {
    this.#counts.refused += count
    this.#coolsUntil = Math.max(this.#coolsUntil, until)
  }

  /**
   * Records that a failed call was part of an outage. It also halves `#otherFailures`, which counts all failures. That
   * counter therefore stays high only if most failures have nothing to do with an outage.
   */
  onFailedInOutage(): void {
    this.#otherFailures = Math.floor(this.#otherFailures / 2)
    this.#latest &&= 0
  }

  onOutage(service: object, outage: OutageReport, until: number): void {
    this.#outages.set(service, {
      outage: { ...outage, error: shortError(outage.error) },
      until: Math.max(until, this.#outages.get(service)?.until ?? until),
    })
  }

  onOutageEnded(service: object): void {
    this.#outages.delete(service)
  }

  /** Records that a call with `size` messages has succeeded after `ms` milliseconds. */
  onTimed(size: number, ms: number): void {
    this.#slowestMs = Math.max(this.#slowestMs, ms)
    if (size > this.#timed.size) this.#timed = { size, count: 0, firstMs: ms, latestMs: [] }
    const timed = this.#timed
    if (size < timed.size) return
    timed.count += 1
    if (timed.count <= SAMPLE) timed.firstMs = Math.min(timed.firstMs, ms)
    timed.latestMs.push(ms)
    // Keep at most the last third of the calls. If an overloaded service has answered only a few calls, `latestMs`
    // would otherwise still include the fast first calls, and hide the slowdown.
    if (timed.latestMs.length > Math.min(SAMPLE, Math.ceil(timed.count / 3))) timed.latestMs.shift()
  }

  /** Returns the counts since the previous read, which was at `since`, and resets them. */
  read(since: number): OutcomeDetails {
    const counts = this.#counts
    const batchSize = this.#members / (counts.calls || 1)
    this.#counts = { ...NO_COUNTS }
    this.#members = 0
    if (counts.failed + this.#failedInARow === 0) this.#lastError = undefined
    this.#startedAt ??= since
    if (counts.succeeded > 0) this.#succeededAt = since
    return {
      ...counts,
      ...(counts.succeeded === 0 && this.#succeededAt !== undefined && { succeededAt: this.#succeededAt }),
      batchSize,
      failedInARow: this.#failedInARow,
      newFailures: Math.min(this.newFailures, this.#otherFailures),
      ...(this.#latest !== undefined && { latest: latestIn(this.#latest) }),
      isCoolingDown: counts.refused > 0 || this.#coolsUntil > since,
      ...(this.#lastError !== undefined && { lastError: this.#lastError }),
      ...this.#longestOutage(since),
      ...(this.#timed.count > 0 && { callMs: this.#callTimes() }),
    }
  }

  /**
   * Returns the outage to report. It first forgets outages for which no call has failed lately. Such an outage may be
   * over without this worker knowing, because another worker made the successful call.
   */
  #longestOutage(now: number): Pick<StepDetails, 'outage'> {
    const probeMs = PROBE_MS + (Number.isFinite(this.timeoutMs) ? Number(this.timeoutMs) : 0)
    for (const [service, entry] of this.#outages) {
      if (entry.outage.since < (this.#succeededAt ?? 0)) entry.until = Math.min(entry.until, now + PROBE_MS)
      if (entry.until + probeMs < now) this.#outages.delete(service)
    }
    // Report no outage if nothing has ever succeeded and most calls fail for another reason, as after a bad deploy. An
    // outage with no success since its start counts as affecting all messages, so one tenant's old outage would be
    // blamed for the bad deploy.
    if (this.#succeededAt === undefined && this.#otherFailures >= MANY_OTHER_FAILURES) return {}
    const outages = [...this.#outages.values()].map(({ outage }) => outage)
    return leadingOutage(outages, this.#succeededAt ?? this.#startedAt)
  }

  #callTimes(): CallTimes {
    const { firstMs, latestMs } = this.#timed
    const { timeoutMs } = this
    return {
      first: firstMs,
      latest: Math.min(...latestMs),
      slowest: this.#slowestMs,
      ...(Number.isFinite(timeoutMs) && { timeout: Number(timeoutMs) }),
    }
  }
}

function latestIn(bits: number): LatestWork {
  const failed = (bits >>> 0).toString(2).replaceAll('0', '').length
  return { failed, succeeded: LATEST - Math.clz32(bits) - failed }
}

/**
 * Picks the outage to report: the oldest that began after the last success, or else the oldest of all. That way, a key
 * that has been down for hours does not hide a new outage of all keys.
 */
export function leadingOutage(outages: readonly OutageReport[], succeededAt = 0): Pick<StepDetails, 'outage'> {
  const sorted = outages.toSorted((one, other) => one.since - other.since)
  const outage = sorted.find(({ since }) => since >= succeededAt) ?? sorted[0]
  return outage ? { outage } : {}
}

/**
 * Masks the passwords in an error text, and shortens it for a performance report. Keeps the end of the text, which has
 * the innermost cause. Returns a copy, because a sliced string keeps the whole original in memory.
 */
export function shortError(text: string): string {
  return structuredClone(shortened(printable(shortened(text, MAX_MASKED_LENGTH)), MAX_ERROR_LENGTH))
}
