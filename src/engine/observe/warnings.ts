/**
 * Sends the warnings of one queue object: once a minute at most for each cause, so that no cause hides another.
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

/** The event of a problem that has no event type of its own. */
export function eventOf([cause, facts]: Problem): WarningEvent {
  const { code, text }: Cause = CAUSES[cause]
  return { type: 'backend-warning', code, message: text(facts as never) }
}

/** When each subject has last warned. */
type Turns = Map<string, number>

/** The turns of the causes that are `isOfStore`, for each backend and each `onWarning`. */
const turnsOfStores = new WeakMap<object, WeakMap<object, Turns>>()

export class Warnings {
  readonly queue: string
  readonly backend: object
  readonly clock: Clock
  readonly onWarning: (warning: MillraceWarning) => unknown
  readonly #turns: Turns = new Map()
  /** For each subject whose cause `sums` a fact: the sum that no warning has named yet. */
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

  /** Warns without telling the events of a source. A consumer calls `Reporter.warn` instead. */
  warn(...problem: Problem): void {
    this.onEvent(eventOf(problem), problem)
  }

  /** Warns if the event shows a problem. A driver may have only a code and a text, and then its code counts as the cause. */
  onEvent(event: OwnEvent, problem: Problem | undefined = problemIn(event)): void {
    if (problem) this.#onProblem(problem, event)
    else if (event.type === 'backend-warning' && this.#takeTurn(event.code)) this.#send(event, event.code, event)
  }

  /** Warns whenever the last warning was. The caller limits the repeats. */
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

/** Returns the top frames of an error that JavaScript itself throws, because its text names no place. */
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
