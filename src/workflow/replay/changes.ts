/**
 * Implements `run.changed()` and `run.retire()`, with which a workflow function chooses between its old and its new
 * code after a deploy. The first result for each change name is stored in the run's history, so every later execution
 * of the function takes the same branch. `runs/fit.ts` uses `mismatch` to detect code of the wrong version.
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

  /**
   * For a run that has been retried, `earlier` has the `run.changed()` results that the current code gets when it
   * replays the history from before each retry.
   */
  constructor(history: History, earlier: readonly Changes[]) {
    this.history = history
    this.earlier = earlier
  }

  /**
   * Returns the result of `run.changed(name)`. `position` is the history position of the last event that the function
   * has received. A result that is already in the history takes precedence. Otherwise, if the history has a step or an
   * undo after that position, code without this call has already run past this point. The result is then `false`, so
   * that the run stays on the old branch.
   */
  answer(name: string, position: number): boolean {
    const recorded = this.history.changes.get(name)
    const isNew = recorded
      ? recorded.position <= position
      : (this.#answers.get(name) ?? this.#isUnpassed(name, position))
    this.#note(name, isNew, isNew ? { position: 0, isBinding: true } : { position: NEVER })
    return isNew
  }

  /**
   * Implements `run.retire(name)`. Records that this run takes the new branch, so that a worker whose code still calls
   * `run.changed(name)` gets `true`. The event does not require any such call, so code that has neither call can also
   * continue the run.
   */
  retire(name: string): void {
    this.#retired.add(name)
    this.#note(name, true, { position: 0 })
  }

  /**
   * Why this code is the wrong version for the run, or `undefined` if it is not. Read it only after the function has
   * received all events.
   */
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

  /**
   * Whether the run has never gone past this point of the function with old code, which lacked the `run.changed()`
   * call. The history from before a retry counts too.
   */
  #isUnpassed(name: string, position: number): boolean {
    return this.history.lastTrace <= position && this.earlier.every((changes) => changes.#answers.get(name) !== false)
  }

  #note(name: string, answer: boolean, event: Pick<Changed, 'position' | 'isBinding'>): void {
    if (!this.#answers.has(name) && !this.history.changes.has(name))
      this.#newEvents.push({ type: 'changed', name, ...event })
    this.#answers.set(name, answer)
  }
}
