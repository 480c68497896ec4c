/**
 * Wraps one attempt of a `run.do` callback or a task handler for `crashSweep`, the test helper that crashes a
 * workflow's worker at many different points. `worker.ts` creates an `Attempt` for each call. It defines the points at
 * which `crashSweep` can inject a fault: before the attempt, before and after each side effect that the test declares
 * with `effect()`, and after the attempt.
 */

import { partsOfStep } from '../../contract/reserved/names.ts'
import { inBackground } from '../../contract/runtime/background.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import type { Mistake } from './findings.ts'
import type { Way } from './plan.ts'

export const WORKFLOW_NAME = 'crash-sweep'

/** What an `Attempt` needs from the simulated worker that runs it. */
export interface AttemptHost {
  readonly clock: Clock
  /**
   * Reports that a step's attempt has reached a point at which `crashSweep` may inject a fault. Rejects if the injected
   * fault is a failure of the step. Never settles if the simulated worker has crashed.
   */
  pass(point: string, ways: readonly Way[], attempt: Attempt): Promise<void>
  report(mistake: Mistake): void
}

/**
 * Returns the name of a step as findings show it: `ship`, `ship[1]` for the second input of a map, or `pay/charge` for
 * a step of the child workflow `pay`.
 */
export function stepOf(id: string): string {
  const { workflow, step, index } = partsOfStep(id)
  return stepIn(workflow, index > 0 ? `${step}[${index}]` : step)
}

export function stepIn(workflow: string, step: string): string {
  return workflow === WORKFLOW_NAME ? step : `${workflow}/${step}`
}

export class Attempt {
  readonly host: AttemptHost
  readonly id: string
  readonly isUndo: boolean
  readonly step: string
  /** Whether the user's code has returned or thrown. `undefined` while it is running. */
  end: 'returned' | { readonly error: unknown } | undefined
  /** True if `crashSweep` injected a fault before the attempt finished, so it may have done only part of its work. */
  isInterrupted = false
  /**
   * If `crashSweep` failed the step right after a side effect, to simulate a lost response: the number of that
   * `effect()` call. The side effect did happen.
   */
  failedEffect: number | undefined
  #effects = 0
  #lastTimerAt = 0

  constructor(host: AttemptHost, id: string, isUndo: boolean) {
    this.host = host
    this.id = id
    this.isUndo = isUndo
    this.step = stepOf(id)
  }

  /** True if the attempt returned without being interrupted, and so has done all its work. */
  get isComplete(): boolean {
    return this.end === 'returned' && !this.isInterrupted
  }

  async run<R>(work: () => R | PromiseLike<R>): Promise<R> {
    await this.#pass('before', ['fail', 'cancel'])
    let result: R
    try {
      result = await work()
    } catch (error) {
      this.end = { error }
      throw error
    }
    this.end = 'returned'
    await this.#pass('after', this.#effects === 0 ? ['cancel'] : [])
    return result
  }

  async aroundEffect<R>(apply: (number: number) => Promise<R>): Promise<R> {
    const number = ++this.#effects
    // Do not inject a failure before the first effect, because that is the same as a failure before the step.
    await this.#pass(`before effect ${number} of`, number > 1 ? ['fail'] : [])
    const result = await apply(number)
    try {
      await this.#pass(`after effect ${number} of`, ['cancel', 'fail'])
    } catch (error) {
      this.failedEffect = number
      throw error
    }
    return result
  }

  interrupt(): void {
    this.isInterrupted ||= !this.end
  }

  onVirtualTimer(delayMs: number): void {
    this.#lastTimerAt = Math.max(this.#lastTimerAt, this.host.clock.now() + delayMs)
  }

  /**
   * Called when the attempt starts a real timer or real I/O, for which virtual time does not wait. Reports a mistake
   * only if the attempt is still running after all its virtual timers have fired, because a real timer may be just a
   * timeout guard.
   */
  onRealWait(type: string, resource: { hasRef?(): boolean }): void {
    const { clock } = this.host
    const checkLater = (): void => void clock.after(Math.max(0, this.#lastTimerAt - clock.now()) + 1, check)
    const check = (): void => {
      if (this.end || (type === 'Timeout' && !resource.hasRef?.())) return
      if (this.#lastTimerAt >= clock.now()) checkLater()
      else this.host.report(realWaitOf(this.step, type))
    }
    inBackground(checkLater)
  }

  /**
   * Lets `crashSweep` inject a fault at this point of the attempt. No failure and no cancel is injected into an undo,
   * because no user code can recover from a failed undo, and a cancel does not affect undos.
   */
  #pass(point: string, ways: readonly Way[]): Promise<void> {
    return this.host.pass(`${point} step "${this.step}"`, this.isUndo ? [] : ways, this)
  }
}

function realWaitOf(step: string, type: string): Mistake {
  const [cause, remedy] =
    type === 'Timeout'
      ? ['a timer of Node', 'Use the sleep() helper that is passed to fakes()']
      : [`real I/O (${type})`, 'Replace the I/O with a fake']
  const message = `Step "${step}" waits for ${cause}, but the sweep runs in virtual time. ${remedy}.`
  return { kind: 'stuck', step, message }
}
