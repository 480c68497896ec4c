/**
 * One attempt of a closure or of a task's handler, with its points: before it, around each of its effects, and after it.
 */

import { partsOfStep } from '../../contract/reserved/names.ts'
import { inBackground } from '../../contract/runtime/background.ts'
import type { Clock } from '../../contract/runtime/clock.ts'
import type { Mistake } from './findings.ts'
import type { Way } from './plan.ts'

export const WORKFLOW_NAME = 'crash-sweep'

/** The worker of an attempt. */
export interface AttemptHost {
  readonly clock: Clock
  /** Rejects if the sweep fails the step at this point. Never settles if the worker is dead. */
  pass(point: string, ways: readonly Way[], attempt: Attempt): Promise<void>
  report(mistake: Mistake): void
}

/** The name of a step in findings: `ship`, `ship[1]` for the second input of a map, and `pay/charge` in the child workflow `pay`. */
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
  /** How the code under test has ended. */
  end: 'returned' | { readonly error: unknown } | undefined
  /** A disturbance came before the end, so the attempt may have done only a part of its work. */
  isInterrupted = false
  /** The number of the effect that has happened, and whose answer the sweep has turned into a failure. */
  failedEffect: number | undefined
  #effects = 0
  #lastTimerAt = 0

  constructor(host: AttemptHost, id: string, isUndo: boolean) {
    this.host = host
    this.id = id
    this.isUndo = isUndo
    this.step = stepOf(id)
  }

  /** The attempt has done all its work. */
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
    // A failure before the first effect would equal the failure before the step.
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

  /** A real timer may only guard a call. So the attempt is stuck only if it outlasts its virtual timers. */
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

  /** No code can make up for an undo that fails, and a cancel does not reach an undo. */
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
