/**
 * The stored form of a run. All its messages stand in the queue of its workflow:
 *
 *   <run>                    the record. Its delay is the run's only timer
 *   @step/…                  the report of a step. Once counted, it stays as the result, unless the record holds that
 *   @run/open/<run>          stays until the run ends. `list` finds the run by it, and `outcome` waits for its end
 *   @run/cancel/<run>        a cancel
 *   @run/replay/<run>        lets a blocked run try again before its timer
 *   @run/sent/<run>/<name>   a value for `waitFor`. Once received, it stays
 *   @run/input/<tag>         a large input. It stands apart, because each turn writes the record
 *   @run/feed/<tag>/<n>/<i>  a portion of the messages of step n that are not in their queue yet
 *   @run/sweep/<tag>         the list of messages to delete after the end
 */
import { createHash } from 'node:crypto'
import type { CarriedMessage, NewMessage } from '../../contract/driver.js'
import { escapePart, RUN, stepPrefix, WORKFLOW } from '../../contract/names.js'
import type { End } from '../../engine/claims/report.js'
import { FOR_EVER_MS, type Records, USUAL } from '../records.js'
import { copyValue } from './limits.js'

/** `'stopping'`: its open steps are being cancelled. `'undoing'`: its undos run. */
export type RunState = 'running' | 'stopping' | 'undoing' | End['state']

export interface RunRecord {
  state: RunState
  /** The input until the first turn, and after that if it is small. */
  input?: unknown
  isInputApart?: true
  /** A hash of the input. It tells a repeated start from one with another input. */
  readonly digest: string
  /** Tells this run from an earlier one with the same id. Absent until the first turn. */
  tag?: string
  /** The headers of the message that has started the run. Middleware sees them at each replay. */
  headers?: Readonly<Record<string, string>>
  /** The id of the step that waits for this run. */
  readonly parent?: string
  readonly steps: Step[]
  /** The names of the steps that are over, in that order, and `CANCEL`. */
  readonly journal: string[]
  /** The names of the undos so far. */
  undos: string[]
  undoFailed?: string[]
  undoReasons?: Record<string, string>
  /** The names of the values that `send` has brought. */
  received?: string[]
  /** The next check for silent ends, the next try to send a feed, and the next replay that no step's end causes. */
  readonly timers: { check?: Timer; feed?: Timer; replay?: Timer }
  /** When the record becomes ready. */
  wakeAt?: number
  /** Why the last replay could not go on. */
  error?: string
  startedAt?: number
  endedAt?: number
  end?: End
}

/** The next instant of a task that is repeated after growing pauses. Instants are by the store's clock. */
export interface Timer {
  readonly at: number
  readonly pauseMs: number
}

export interface Step {
  readonly name: string
  readonly kind: 'queue' | 'workflow' | 'sleep' | 'wait'
  /** Empty for a sleep and a wait. */
  readonly queue: string
  /** The number of its inputs. */
  readonly total: number
  readonly isUndo?: true
  readonly stopsAtFailure?: true
  /** It began together with the step before it. Only the dashboard reads this. */
  readonly isAlongside?: true
  /** When a sleep ends, or a wait times out. */
  until?: number
  /** `sent` counts its stored messages, and `ended` their reports. */
  sent: number
  ended: number
  /** It has so many feeds, and so many of them were sent. */
  feeds?: number
  fed?: number
  /** All messages below this index have reported. */
  checked?: number
  /** How many reports the next turn reads beside its own. */
  ahead?: number
  /** The size of the results so far. */
  bytes?: number
  /** Present once the step is being stopped: so many of its messages were cancelled. */
  stopped?: number
  failedAt?: number
  /** The end of each input, if no stored report holds it. */
  end?: End
  /** Takes the place of `end` when the run ends, for the dashboard. No replay reads it. */
  endedAs?: { readonly state: 'done' } | Exclude<End, { state: 'done' }>
}

/** Stands in the journal where the cancel came. No step has this name. */
export const CANCEL = ''

/** The order of these delays lets a listing stop early: first the records, then the marks of open runs, then the rest. */
export const MAX_RECORD_DELAY_MS = FOR_EVER_MS / 4
const MARK_DELAY_MS = FOR_EVER_MS / 2

export const OPEN = `${RUN}open/`
export const CANCELS = `${RUN}cancel/`
export const REPLAYS = `${RUN}replay/`
export const SENT = `${RUN}sent/`
export const SWEEPS = `${RUN}sweep/`

export function isOver({ end, ended, sent, total, stopped }: Step): boolean {
  return end !== undefined || ended === (stopped === undefined ? total : sent)
}

export function hasMessages({ kind }: Step): boolean {
  return kind === 'queue' || kind === 'workflow'
}

/** The ids of the messages of one run. */
export class Ids {
  constructor(
    readonly queue: string,
    readonly run: string,
    readonly record: RunRecord,
  ) {}

  get input(): string {
    return `${RUN}input/${this.record.tag}`
  }

  reportPrefix({ name }: Step): string {
    return stepPrefix(this.queue.slice(WORKFLOW.length), this.run, this.record.tag ?? '', name)
  }

  reports(step: Step, from: number, to: number): string[] {
    return series(this.reportPrefix(step), from, to)
  }

  /** With an index, the id of a step's message in its own queue. That of a child run does not grow with its depth. */
  messagePrefix(step: Step): string {
    if (step.kind !== 'workflow') return this.reportPrefix(step)
    return `run-${this.record.tag}-${this.record.steps.indexOf(step)}-`
  }

  feedPrefix(step: Step): string {
    return `${RUN}feed/${this.record.tag}/${this.record.steps.indexOf(step)}/`
  }
}

export function series(prefix: string, from: number, to: number): string[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, at) => prefix + (from + at))
}

export function sentId(run: string, name: string): string {
  return `${SENT}${escapePart(run)}/${name}`
}

/** Throws if the input is no JSON, or too large. */
export function firstRecord(given: unknown): RunRecord {
  const input = copyValue(given, 'input')
  const digest = createHash('sha256')
    .update(JSON.stringify([input], withSortedKeys))
    .digest('base64url')
  return { state: 'running', input, digest, steps: [], journal: [], undos: [], timers: {} }
}

function withSortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
}

/** A message that causes a turn of a run. The store keeps the first one of an id. */
export function turnMessage(run: string, id: string, value: unknown): NewMessage {
  return { id, key: run, bytes: Buffer.from(JSON.stringify(value)), priority: USUAL, delayMs: 0 }
}

/** A cancel overtakes the reports that wait. */
export function cancelMessage(run: string): NewMessage {
  return { ...turnMessage(run, CANCELS + run, null), priority: 0 }
}

/** An early turn of the record itself would not do: it ends the sleeps up to `wakeAt`. */
export function replayMessage(run: string): NewMessage {
  return turnMessage(run, REPLAYS + run, null)
}

export function openMark(records: Records, run: string): CarriedMessage {
  return records.put(OPEN + run, null, { delayMs: MARK_DELAY_MS, ifExists: 'keep' })
}

/** Leaves out the other fields of a stored report. JSON has dropped a result that is `undefined`. */
export function endIn(stored: End): End {
  if (stored.state === 'done') return { state: 'done', result: stored.result }
  return { state: stored.state, reason: stored.reason }
}
