/**
 * Counts how the calls of one step end, and remembers how long they take.
 */
import type { Claim } from '../../contract/driver/driver.ts'
import type { CallTimes, LatestWork, OutageReport, StepCounts, StepDetails } from '../../contract/monitoring/report.ts'
import { printable, shortened } from '../../contract/text/safe-text.ts'
import { describeReason } from './causes/describe.ts'

/** The quickest of this many calls varies little, even if single calls vary a lot. */
const SAMPLE = 16
/** The diagnosis judges failing work by this many of the latest messages or runs. One 32-bit integer holds a bit for each. */
export const LATEST = 32
const MANY_OTHER_FAILURES = 10
const MAX_ERROR_LENGTH = 200
/** Masking a whole page of HTML takes milliseconds. Each half of this length still holds the longest URL that gets a mask. */
const MAX_MASKED_LENGTH = 8_500
/** How long a probe may take beyond its `timeoutMs`, as far as the report is concerned. */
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
  /** The messages that have failed since the last success, although neither they nor their keys had failed before. */
  newFailures = 0
  readonly #failedClaims = new WeakSet<Claim>()
  #otherFailures = 0
  /** A bit for each of the latest first deliveries, set if it has failed. The lowest is the newest. */
  #latest: number | undefined
  #counts = { ...NO_COUNTS }
  #members = 0
  #failedInARow = 0
  /** Only the text, because an error may hold a response and its socket. */
  #lastError: string | undefined
  #startedAt: number | undefined
  #succeededAt: number | undefined
  #coolsUntil = Number.NEGATIVE_INFINITY
  /** For each service: its outage, and when its next probe is due. */
  readonly #outages = new Map<object, { readonly outage: OutageReport; until: number }>()
  #slowestMs = 0
  /** Only the largest calls are timed, because a smaller batch is quicker. */
  #timed = { size: 0, count: 0, firstMs: 0, latestMs: [] as number[] }

  onCall(members: number, repeated: number): void {
    this.#counts.calls += 1
    this.#counts.repeated += repeated
    this.#members += members
  }

  /** `firsts` of them were in their first delivery. */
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

  /** A failed call was part of an outage. Where most calls fail for another cause, the count of those stays high. */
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

  /** A call with `size` members has succeeded after `ms`. */
  onTimed(size: number, ms: number): void {
    this.#slowestMs = Math.max(this.#slowestMs, ms)
    if (size > this.#timed.size) this.#timed = { size, count: 0, firstMs: ms, latestMs: [] }
    const timed = this.#timed
    if (size < timed.size) return
    timed.count += 1
    if (timed.count <= SAMPLE) timed.firstMs = Math.min(timed.firstMs, ms)
    timed.latestMs.push(ms)
    // An overloaded service may answer only a few calls in time, and the latest of them must not include the first.
    if (timed.latestMs.length > Math.min(SAMPLE, Math.ceil(timed.count / 3))) timed.latestMs.shift()
  }

  /** Returns the counts since the last reading, which was at `since`, and begins anew. */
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

  /** Forgets an outage that no failure has confirmed lately, because another worker may have made its next probe. */
  #longestOutage(now: number): Pick<StepDetails, 'outage'> {
    const probeMs = PROBE_MS + (Number.isFinite(this.timeoutMs) ? Number(this.timeoutMs) : 0)
    for (const [service, entry] of this.#outages) {
      if (entry.outage.since < (this.#succeededAt ?? 0)) entry.until = Math.min(entry.until, now + PROBE_MS)
      if (entry.until + probeMs < now) this.#outages.delete(service)
    }
    // After a bad deploy, no success shows that the outage of a dead tenant is old. But most calls then fail for another cause.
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

/** Keys that have been down for hours must not hide a new outage of all keys. */
export function leadingOutage(outages: readonly OutageReport[], succeededAt = 0): Pick<StepDetails, 'outage'> {
  const sorted = outages.toSorted((one, other) => one.since - other.since)
  const outage = sorted.find(({ since }) => since >= succeededAt) ?? sorted[0]
  return outage ? { outage } : {}
}

/** Keeps the end, which has the innermost cause. Without the copy, the pieces would keep the whole text in memory. */
export function shortError(text: string): string {
  return structuredClone(shortened(printable(shortened(text, MAX_MASKED_LENGTH)), MAX_ERROR_LENGTH))
}
