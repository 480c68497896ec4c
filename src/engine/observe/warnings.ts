/**
 * Builds the warnings of one `Queue` object from the texts in `causes/`, and passes them to `onWarning`. Each kind of
 * warning (a *cause*) is throttled separately to once a minute, so that a frequent warning cannot hide a rare one. A
 * cause with `per` has one such throttle for each value of the fields that `per` names, such as for each step.
 */

import type { MillraceWarning, OwnEvent } from '../../contract/monitoring/events.ts'
import type { WarningCode } from '../../contract/monitoring/warning-codes.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import { describeName, printable, warningText } from '../../contract/text/safe-text.ts'
import type { Cause } from './causes/cause.ts'
import { topOfStack } from './causes/describe.ts'
import { CAUSES, type Problem } from './causes/index.ts'
import { problemIn } from './event-problems.ts'
import { callObserver, emitWarning } from './events.ts'

export const WARN_EVERY_MS = 60_000

interface WarningEvent {
  readonly type: 'backend-warning'
  readonly code: WarningCode
  readonly message: string
}

/** Creates the `backend-warning` event for a problem that has no specific event type. */
export function eventOf([cause, facts]: Problem): WarningEvent {
  const { code, text }: Cause = CAUSES[cause]
  return { type: 'backend-warning', code, message: text(facts as never) }
}

/**
 * The time of the last warning for each *subject*, which is the unit of throttling. A subject is a kind of warning,
 * plus the values of any fields that its definition lists in `per`.
 */
type Turns = Map<string, number>

/**
 * The times of the last warnings that concern the whole store rather than one queue (`isOfStore`). All queues with the
 * same backend and `onWarning` share these times, so that they do not each repeat the warning.
 */
const turnsOfStores = new WeakMap<object, WeakMap<object, Turns>>()

export class Warnings {
  readonly queue: string
  readonly backend: object
  readonly clock: Clock
  readonly onWarning: (warning: MillraceWarning) => unknown
  readonly #turns: Turns = new Map()
  /**
   * For warnings that report a count (`sums`): the total from the throttled occurrences, which the next warning
   * includes.
   */
  readonly #unreported = new Map<string, number>()
  readonly #givenAdvice = new Set<string>()

  constructor(
    queue: string,
    backend: object,
    clock: Clock,
    onWarning: (warning: MillraceWarning) => unknown = emitWarning,
  ) {
    this.queue = queue
    this.backend = backend
    this.clock = clock
    this.onWarning = onWarning
  }

  /** Warns without emitting an event on `source.events`. A consumer calls `Reporter.warn` instead. */
  warn(...problem: Problem): void {
    this.onEvent(eventOf(problem), problem)
  }

  /**
   * Warns if the event indicates a problem. A warning from a backend's driver may have no definition in `causes/`, and
   * is then throttled by its warning code.
   */
  onEvent(event: OwnEvent, problem: Problem | undefined = problemIn(event)): void {
    if (problem) this.#onProblem(problem, event)
    else if (event.type === 'backend-warning' && this.#takeTurn(event.code)) this.#send(event, event.code, event)
  }

  /** Warns immediately, bypassing the limit of one warning a minute. The caller must limit repeats itself. */
  warnNow(problem: Problem, event?: OwnEvent): void {
    const [cause, facts] = problem
    const { advice }: Cause = CAUSES[cause]
    const newAdvice = advice?.(facts as never).filter((sentence) => !this.#givenAdvice.has(sentence)) ?? []
    for (const sentence of newAdvice) this.#givenAdvice.add(sentence)
    const warning = eventOf(problem)
    const message = [warning.message, ...newAdvice].join(' ')
    this.#send({ ...warning, message }, `${warning.code}:${cause}`, event ?? warning)
  }

  #onProblem(problem: Problem, event: OwnEvent): void {
    const [cause, facts = {}] = problem
    const { sums, isOfStore }: Cause = CAUSES[cause]
    const subject = subjectOf(problem)
    const isDue = this.#takeTurn(subject, isOfStore && this.#turnsOfStore)
    if (sums === undefined) return isDue ? this.warnNow(problem, event) : undefined
    const sum = (this.#unreported.get(subject) ?? 0) + Reflect.get(facts, sums)
    this.#unreported.set(subject, isDue ? 0 : sum)
    if (isDue) this.warnNow([cause, { ...facts, [sums]: sum }] as Problem, event)
  }

  get #turnsOfStore(): Turns {
    return turnsOfStores.getOrInsert(this.backend, new WeakMap()).getOrInsert(this.onWarning, new Map())
  }

  #takeTurn(subject: string, turns = this.#turns): boolean {
    const now = this.clock.now()
    if (now - (turns.get(subject) ?? Number.NEGATIVE_INFINITY) < WARN_EVERY_MS) return false
    turns.set(subject, now)
    return true
  }

  #send({ code, message }: WarningEvent, kind: string, event: OwnEvent): void {
    const { queue, onWarning } = this
    const error = new Error(`queue ${describeName(queue)}: ${warningText(message)}`)
    const detail = 'error' in event && framesOfBug(event.error)
    if (detail) Object.assign(error, { detail })
    callObserver(() => onWarning(Object.assign(error, { name: 'MillraceWarning', code, kind, queue, event })))
  }
}

/**
 * Returns the top stack frames of a `TypeError` or similar built-in error, whose message does not say where the bug is.
 */
function framesOfBug(error: unknown): string {
  try {
    if (!/^(Type|Reference|Range|Syntax)Error$/.test((error as Error).name)) return ''
    return topOfStack(error).replace(/[^\n]+/g, (frame) => `    ${printable(frame)}`)
  } catch {
    // User code may throw anything, also `null`.
    return ''
  }
}

function subjectOf([cause, facts = {}]: readonly [Problem[0], object?]): string {
  const { per = [] }: Cause = CAUSES[cause]
  return [cause, ...[per].flat().map((name) => Reflect.get(facts, name))].join(' ')
}
