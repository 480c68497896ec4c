/**
 * Finds values that were sent to a run, but that its workflow function never uses. That happens when a `run.waitFor` or
 * `run.receive` step consumes a value although the step has lost a `Promise.race`, or is never awaited.
 * `runs/leftovers.ts` warns about such a value, which would otherwise be lost silently.
 */
import { valueNamesOf } from '../stored/step.ts'
import type { Call } from './calls.ts'
import { type FunctionPromises, isValueUsed, type Link } from './promises.ts'

interface Wait {
  readonly call: Call
  readonly link: Link
  valueId?: string
}

export class TakenValues {
  readonly promises: FunctionPromises
  /** The `run.waitFor` and `run.receive` steps that are still waiting, or whose value the function has not used yet. */
  readonly #waits = new Map<string, Wait>()
  readonly #latestByValueName = new Map<string, string>()

  constructor(promises: FunctionPromises) {
    this.promises = promises
  }

  onWait(call: Call, promise: Promise<unknown>): void {
    const link = this.promises.follow(promise)
    if (!link) return
    this.#waits.set(call.name, { call, link })
    this.promises.followsValues = true
    for (const name of valueNamesOf(call)) this.#latestByValueName.set(name, call.name)
  }

  /** Call it after the outcome of a step has been delivered to the function. */
  onEnd(step: string, valueId: string | undefined): void {
    const wait = this.#waits.get(step)
    if (!wait) return
    if (valueId === undefined || isValueUsed(wait.link)) this.#forget(step)
    else wait.valueId = valueId
  }

  /**
   * Returns the ids of the values that were never used, each only once. While the function is running it may still
   * await an old wait, so a value counts as unused only after a newer wait with that name has replaced it.
   */
  takeIgnored(hasFunctionEnded: boolean): string[] {
    const ids: string[] = []
    for (const [step, { call, link, valueId }] of this.#waits) {
      if (valueId === undefined) continue
      const isReplaced = link.next && valueNamesOf(call).some((name) => this.#latestByValueName.get(name) !== step)
      if (!isReplaced && !hasFunctionEnded) continue
      if (!isValueUsed(link)) ids.push(valueId)
      this.#forget(step)
    }
    return ids
  }

  #forget(step: string): void {
    this.#waits.delete(step)
    this.promises.followsValues = this.#waits.size > 0
  }
}
