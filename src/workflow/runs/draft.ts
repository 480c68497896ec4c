/**
 * The changes of one turn: the record in its next version, and the messages that the ack will store with it.
 */

import type { Delivery } from '../../contract/delivery.js'
import type { CarriedMessage } from '../../contract/driver.js'
import type { End } from '../../engine/claims/report.js'
import type { OpenQueue } from '../../engine/store/open-queue.js'
import type { Verb } from '../../engine/store/store-call.js'
import type { Records } from '../records.js'
import { hasMessages, Ids, isOver, MAX_RECORD_DELAY_MS, type RunRecord, type Step, type Timer } from './record.js'

/** The parts of a workflow that all its turns share. */
export interface Host {
  readonly records: Records
  readonly checkMs: number
  readonly keepMs: number
  /** Opens the queue of a step by its name alone, because the function may not reach that step any more. */
  queueNamed(name: string): OpenQueue<unknown>
}

/** The claim behind a turn. */
export interface Turn {
  /** The delivery that middleware sees. It has the id and the headers of the run. */
  readonly delivery: Delivery<unknown>
  /** Fulfils when the store has the changes of the turn. */
  readonly stored: Promise<void>
  /** Ends the calls of the turn to the store when the claim is over. */
  readonly signal: AbortSignal
}

export class Draft {
  readonly ids: Ids
  /** The errors that the worker reports once the turn is stored. */
  readonly errors: unknown[] = []
  /** The messages of steps that this turn sends to each queue. */
  readonly sentTo = new Map<string, { length: number; bytes: number }>()
  /** The bytes of all messages that this turn has made, sent or not. */
  bytes = 0
  readonly #toOthers: CarriedMessage[] = []
  /** By id, because the store ignores the second message of an id in one batch. */
  readonly #toOwnQueue = new Map<string, CarriedMessage>()
  readonly #kept = new Map<string, unknown>()

  constructor(
    readonly host: Host,
    readonly run: string,
    readonly record: RunRecord,
    /** The start of the turn, by the store's clock. */
    readonly now: number,
    /** The queues that have refused an earlier try of this turn. */
    readonly fullQueues: readonly string[],
    /** Reports an error at once, also after the turn. */
    readonly report: (error: unknown) => void,
    readonly turn: Turn,
  ) {
    this.ids = new Ids(host.records.name, run, record)
  }

  get openSteps(): Step[] {
    return this.record.steps.filter((step) => !isOver(step))
  }

  carry(carried: CarriedMessage): void {
    if (carried.queue === this.host.records.name) this.#toOwnQueue.set(carried.message.id, carried)
    else this.#toOthers.push(carried)
  }

  /** Stores a value until the run has ended. */
  keep(id: string, value: unknown): void {
    this.#kept.set(id, value)
    this.carry(this.host.records.put(id, value))
  }

  /** Reads stored values, and those that this turn keeps. The caller may change them. */
  readonly read = async <T>(ids: readonly string[]): Promise<(T | undefined)[]> => {
    const missing = ids.filter((id) => !this.#kept.has(id))
    const stored = (await this.host.records.read<T>(missing, this.turn.signal)).values()
    return ids.map((id) => (this.#kept.has(id) ? structuredClone(this.#kept.get(id) as T) : stored.next().value))
  }

  /** Calls the queue of a step. */
  callQueueOf<R>({ queue }: Step, verb: Verb<R>): Promise<R> {
    return this.host.queueNamed(queue).request(verb, { signal: this.turn.signal })
  }

  /** Ends a step whose end no stored report holds. */
  endStep(step: Step, end: End): void {
    step.end = end
    step.ended = step.total
    this.record.journal.push(step.name)
  }

  isDue(timer: Timer | undefined): boolean {
    return timer !== undefined && timer.at <= this.now
  }

  timerIn(pauseMs: number): Timer {
    return { at: this.now + pauseMs, pauseMs }
  }

  /** The timer after one that has passed in vain. */
  backOff(last: Timer | undefined, firstMs: number, maxMs: number): Timer {
    return this.timerIn(Math.min(last?.pauseMs ? 2 * last.pauseMs : firstMs, maxMs))
  }

  /** All messages for the ack. The record comes last, with the delay until the run must act by itself. */
  toCarry(): CarriedMessage[] {
    const { record, run, host, now } = this
    const delayMs = Math.min(Math.max(0, this.#nextWakeAt() - now), MAX_RECORD_DELAY_MS)
    record.wakeAt = now + delayMs
    return [...this.#toOthers, ...this.#toOwnQueue.values(), host.records.put(run, record, { key: run, delayMs })]
  }

  #nextWakeAt(): number {
    const { record, openSteps, now } = this
    const { timers } = record
    if (record.end) return now + this.host.keepMs
    if (openSteps.some(mustCancel)) return now
    if (!openSteps.some(hasMessages)) delete timers.check
    if (!openSteps.some(mustFeed)) delete timers.feed
    const instants = [...Object.values(timers).map(({ at }) => at), ...openSteps.flatMap(({ until }) => until ?? [])]
    return Math.min(...instants)
  }
}

export function mustCancel({ stopped, sent }: Step): boolean {
  return stopped !== undefined && stopped < sent
}

export function mustFeed({ stopped, fed = 0, feeds = 0 }: Step): boolean {
  return stopped === undefined && fed < feeds
}
