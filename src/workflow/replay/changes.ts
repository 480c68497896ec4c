/**
 * The answers of `run.changed`. The history records the first answer for each name, and that answer holds for the whole run.
 */
import { describeValue } from '../../contract/errors/errors.ts'
import { type Changed, NEVER } from '../stored/events.ts'
import type { History } from '../stored/history.ts'

export class Changes {
  readonly history: History
  readonly earlier: readonly Changes[]
  readonly #answers = new Map<string, boolean>()
  readonly #retired = new Set<string>()
  #newEvents: Changed[] = []

  /** `earlier` has the answers that the same code gets before each retry of the run. */
  constructor(history: History, earlier: readonly Changes[]) {
    this.history = history
    this.earlier = earlier
  }

  /** `position` is that of the last event which the function has got. Code that has continued from there has left a later trace. */
  answer(name: string, position: number): boolean {
    const recorded = this.history.changes.get(name)
    const isNew = recorded
      ? recorded.position <= position
      : (this.#answers.get(name) ?? this.#isUnpassed(name, position))
    this.#note(name, isNew, isNew ? { position: 0, isBinding: true } : { position: NEVER })
    return isNew
  }

  /** The event binds no worker. It is for the workers that still ask for the change. */
  retire(name: string): void {
    this.#retired.add(name)
    this.#note(name, true, { position: 0 })
  }

  /** Why this code is the wrong version for the run, if it is. Ask when the function has got all events. */
  get mismatch(): string | undefined {
    for (const { name, position, isBinding } of this.history.changes.values()) {
      if (position === NEVER && this.#retired.has(name))
        return `is on the old branch of the change ${describeValue(name)}, which this code has retired`
      if (isBinding && ![this, ...this.earlier].some((changes) => changes.#answers.has(name)))
        return `has taken a change that this code lacks: it calls neither run.changed(${describeValue(name)}) nor run.retire(${describeValue(name)})`
    }
    return undefined
  }

  takeEvents(): Changed[] {
    return this.#newEvents.splice(0)
  }

  /** Old code may have passed the call before a retry, or only after the retry. */
  #isUnpassed(name: string, position: number): boolean {
    return this.history.lastTrace <= position && this.earlier.every((changes) => changes.#answers.get(name) !== false)
  }

  #note(name: string, answer: boolean, event: Pick<Changed, 'position' | 'isBinding'>): void {
    if (!this.#answers.has(name) && !this.history.changes.has(name))
      this.#newEvents.push({ type: 'changed', name, ...event })
    this.#answers.set(name, answer)
  }
}
