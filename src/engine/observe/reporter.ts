/**
 * Counts how the messages of one consumer end, and sends its events and warnings.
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

/** Adds up summaries, number by number. */
export function addUp<N extends string>(nothing: Record<N, number>, accounts: readonly Record<N, number>[]) {
  const sum = { ...nothing }
  for (const name of Object.keys(sum) as N[]) for (const account of accounts) sum[name] += account[name]
  return sum
}

export class Reporter {
  readonly warnings: Warnings
  readonly events: EventSink
  readonly onFailure: ((failure: Failure) => void) | undefined
  /** The outcomes of the source, if the sink wants reports. */
  readonly outcomes?: Outcomes | undefined
  /** Whether `outlastOutages` would let a message wait after this error. Absent if the consumer has that policy. */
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

  /** User code has settled a message or a part. */
  get hasSettled(): boolean {
    const { acked, requeued, deadLettered } = this.#counts
    return this.#hasDoneParts || acked + requeued + deadLettered > 0
  }

  /** When the last message was settled or has left a stage, or its handler has reported progress. A release does not count. */
  get progressedAt(): number {
    return this.#progressedAt
  }

  /** Emits an event, and warns if it shows a problem. */
  emit(event: OwnEvent, problem?: Problem): void {
    if (!this.events.emit(event)) this.warnings.onEvent(event, problem)
  }

  /** Warns of a cause from `causes/`, and emits the event `backend-warning`. */
  warn(...problem: Problem): void {
    this.emit(eventOf(problem), problem)
  }

  onError(error: unknown): void {
    this.emit({ type: 'error', error })
  }

  /** A function in the user's options has thrown, and the consumer continues without its answer. */
  onCallbackError(error: unknown): void {
    this.emit({ type: 'error', error }, ['callback', { error }])
  }

  onFailed(failure: Omit<Failure, 'queue' | 'payload'>, payload?: unknown): void {
    this.onFailedSilently(failure, payload)
    if (this.onFailure) return
    const event = { type: 'failed', queue: this.warnings.queue, ...failure } as const
    this.warnings.onEvent(event, problemOfFailure(event, this.couldOutlast))
  }

  /** For a failure of which the driver or `outlastOutages` warns. */
  onFailedSilently(failure: Omit<Failure, 'queue' | 'payload'>, payload: unknown): void {
    const full = { queue: this.warnings.queue, ...failure }
    // Programs log their failures, so the payload is not enumerable. The records of runs and schedules are not the user's payloads.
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

  /** A message has moved on in its pipeline. */
  onMoved(now = this.warnings.clock.now()): void {
    this.#progressedAt = now
  }

  onSettled(id: string, as: SettledAs, isAfterStop: boolean): void {
    const counts = this.#counts
    // Messages that go back from their wait would else keep alive the hung message that they wait for.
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

  /** The store did not confirm a settlement in time. */
  onUnknown(error: unknown, isAfterStop: boolean): void {
    this.#counts[isAfterStop ? 'abandoned' : 'lost'] += 1
    this.onError(error)
  }

  /** The store may have granted this many messages, and its answer came too late for a stop. */
  onAbandoned(count: number): void {
    this.#counts.abandoned += count
  }
}
