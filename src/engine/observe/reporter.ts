/**
 * Defines `Reporter`, through which the engine announces what happens to the messages of one consumer. It counts acks,
 * requeues and dead letters for the `Summary` that a sink returns. It also emits `source.events`, calls the user's
 * `onFailure`, and passes problems to `Warnings`.
 */
import type { LeaseLostError } from '../../contract/errors/errors.ts'
import {
  type Failure,
  NOTHING_RELEASED,
  type OwnEvent,
  type SettledAs,
  type Summary,
} from '../../contract/monitoring/events.ts'
import { holdsRecords } from '../../contract/reserved/names.ts'
import { printingError } from '../../contract/text/printing.ts'
import type { Problem } from './causes/index.ts'
import { problemOfFailure } from './event-problems.ts'
import { callObserver, type EventSink } from './events.ts'
import type { Outcomes } from './outcomes.ts'
import { eventOf, type Warnings } from './warnings.ts'

export const NOTHING_DONE: Summary = { acked: 0, requeued: 0, deadLettered: 0, lost: 0, ...NOTHING_RELEASED }

/**
 * Sums several summaries field by field. `nothing` is a summary in which every field is 0, and determines which fields
 * are summed.
 */
export function addUp<N extends string>(nothing: Record<N, number>, accounts: readonly Record<N, number>[]) {
  const sum = { ...nothing }
  for (const name of Object.keys(sum) as N[]) for (const account of accounts) sum[name] += account[name]
  return sum
}

export class Reporter {
  readonly warnings: Warnings
  readonly events: EventSink
  readonly onFailure: ((failure: Failure) => void) | undefined
  /** The source's success and failure counters. Only set if the pipeline produces performance reports. */
  readonly outcomes?: Outcomes | undefined
  /**
   * Returns whether `outlastOutages` would treat an error as an outage. `undefined` if the consumer already uses that
   * policy.
   */
  readonly couldOutlast?: ((error: unknown) => boolean) | undefined
  readonly #counts: { -readonly [K in keyof Summary]: number } = { ...NOTHING_DONE }
  #progressedAt: number
  #hasDoneParts = false

  constructor(
    warnings: Warnings,
    events: EventSink,
    onFailure: ((failure: Failure) => void) | undefined,
    outcomes?: Outcomes,
    couldOutlast?: (error: unknown) => boolean,
  ) {
    this.warnings = warnings
    this.events = events
    this.onFailure = onFailure
    this.outcomes = outcomes
    this.couldOutlast = couldOutlast
    this.#progressedAt = warnings.clock.now()
  }

  get summary(): Summary {
    return this.#counts
  }

  /**
   * Whether any message has been acked, requeued or dead-lettered, or any part (such as a row) of a split message has
   * finished.
   */
  get hasSettled(): boolean {
    const { acked, requeued, deadLettered } = this.#counts
    return this.#hasDoneParts || acked + requeued + deadLettered > 0
  }

  /**
   * When the pipeline last made progress: a message was settled or left a stage, or a handler reported progress. A
   * release does not count.
   */
  get progressedAt(): number {
    return this.#progressedAt
  }

  /** Emits an event, and also a warning if the event indicates a problem. */
  emit(event: OwnEvent, problem?: Problem): void {
    if (!this.events.emit(event)) this.warnings.onEvent(event, problem)
  }

  /** Emits one of the warnings that `causes/` defines, together with the event `backend-warning`. */
  warn(...problem: Problem): void {
    this.emit(eventOf(problem), problem)
  }

  onError(error: unknown): void {
    this.emit({ type: 'error', error })
  }

  /** Reports that a callback in the user's options has thrown. The consumer continues without the callback's result. */
  onCallbackError(error: unknown): void {
    this.emit({ type: 'error', error }, ['callback', { error }])
  }

  onFailed(failure: Omit<Failure, 'queue' | 'payload'>, payload?: unknown): void {
    this.onFailedSilently(failure, payload)
    if (this.onFailure) return
    const event = { type: 'failed', queue: this.warnings.queue, ...failure } as const
    this.warnings.onEvent(event, problemOfFailure(event, this.couldOutlast))
  }

  /** Reports a failure without a warning, for cases in which the driver or `outlastOutages` gives its own warning. */
  onFailedSilently(failure: Omit<Failure, 'queue' | 'payload'>, payload: unknown): void {
    const full = { queue: this.warnings.queue, ...failure }
    // `payload` is not enumerable, so that logging a failure does not print it. It is omitted for the internal queues
    // of runs and schedules, whose messages are not user payloads.
    const hidden = { value: holdsRecords(full.queue) ? undefined : payload, writable: true, configurable: true }
    const { onFailure } = this
    if (!failure.batchSize && !failure.part) this.outcomes?.onFailed(1, failure.error)
    if (onFailure) callObserver(() => onFailure(Object.defineProperty(printingError(full), 'payload', hidden)))
    this.events.emit(Object.defineProperty({ type: 'failed', ...full }, 'payload', hidden))
  }

  onProgress(id: string, value: unknown): void {
    this.#progressedAt = this.warnings.clock.now()
    this.emit({ type: 'progress', id, value })
  }

  onPartDone(): void {
    this.#hasDoneParts = true
    this.onMoved()
  }

  /** Records that a message has advanced in the pipeline, which updates `progressedAt`. */
  onMoved(now = this.warnings.clock.now()): void {
    this.#progressedAt = now
  }

  onSettled(id: string, as: SettledAs, isAfterStop: boolean): void {
    const counts = this.#counts
    // A release is not progress. Otherwise, a consumer with a hung handler would look healthy whenever it releases the
    // messages that wait behind that handler.
    if (as !== 'released') this.#progressedAt = this.warnings.clock.now()
    if (as === 'acked') counts.acked += 1
    else if (as === 'requeued') counts.requeued += 1
    else if (as === 'dead-lettered') counts.deadLettered += 1
    else if (as === 'released') counts.released += 1
    if (as === 'acked') this.outcomes?.onSucceeded(1)
    if (isAfterStop && as !== 'released') counts.settledDuringGrace += 1
    if (this.events.isObserved) this.events.emit({ type: 'settled', id, as })
  }

  onLost(id: string, why: LeaseLostError['why'], isAfterStop: boolean): void {
    this.#counts.lost += 1
    if (isAfterStop && why !== 'taken') this.#counts.abandoned += 1
    this.emit({ type: why === 'taken' ? 'lease-lost' : 'lease-expired', id })
  }

  /**
   * Counts a message whose ack (or other settlement) may or may not have taken effect, because the store did not
   * confirm it in time.
   */
  onUnknown(error: unknown, isAfterStop: boolean): void {
    this.#counts[isAfterStop ? 'abandoned' : 'lost'] += 1
    this.onError(error)
  }

  /**
   * Counts messages that may be claimed for this consumer, but that it cannot release, because the store did not answer
   * the claim request before the shutdown ended.
   */
  onAbandoned(count: number): void {
    this.#counts.abandoned += count
  }
}
