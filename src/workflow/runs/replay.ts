/**
 * Runs the function of a workflow from its start, and answers its steps in the order in which they have ended.
 *
 * So each replay takes the same way, also through `Promise.race`. The function does no I/O, so a replay never waits.
 */
import type { Backend } from '../../contract/driver.js'
import { describeValue, InvalidOptionError, LimitError } from '../../contract/errors.js'
import { topicOf } from '../../contract/names.js'
import { checkOptions, delay, duration, type Rules } from '../../contract/options.js'
import { enqueueOptions } from '../../contract/rules.js'
import { type End, failure } from '../../engine/claims/report.js'
import { describeReason } from '../../engine/reporting/describe.js'
import { recipientOf, recipients } from '../records.js'
import { type Run, StepError, type StepOptions, type WaitOptions } from '../run.js'
import { Inputs } from './inputs.js'
import { MAX_REFUSALS, MAX_STEPS, stepName } from './limits.js'
import { CANCEL, type Step } from './record.js'

export type WorkflowFunction = (run: Run, input: never) => unknown

/** A step as the function names it. */
export interface Call extends Pick<Step, 'name' | 'kind' | 'total' | 'isUndo' | 'stopsAtFailure'> {
  /** The length of a sleep, or the timeout of a wait. */
  readonly ms?: number | undefined
  /** Absent for a sleep and a wait, and if the step has begun. */
  readonly inputs?: Inputs
}

/** The end of each input of a step, and the index of the failure that has stopped the others. */
export interface Answer {
  readonly ends: readonly End[]
  readonly failedAt: number | undefined
}

export const CANCELLED: End = { state: 'cancelled', reason: 'the run was cancelled' }

const { priority, key, headers, delayMs, ttlMs } = enqueueOptions
const STEP_RULES = { priority, key, headers, delayMs, ttlMs } satisfies Rules<StepOptions>
const WAIT_RULES = { timeoutMs: duration(0) } satisfies Rules<WaitOptions>

export class Replay {
  readonly calls = new Map<string, Call>()
  readonly undos = new Map<string, Call>()
  /** Present once the function has ended, or the cancel has come. From then on no step begins. */
  end: End | undefined
  /** The first step that had ended before the function reached it. */
  outOfOrder: string | undefined
  readonly #answerers = new Map<string, (answer: Answer) => void>()
  #refusals = 0
  /** The end of a function that has gone on after too many refusals. */
  #runaway: End | undefined
  #isOver = false

  constructor(
    readonly id: string,
    readonly backend: Backend,
    /** The steps that earlier turns have begun. */
    readonly begun: ReadonlySet<string>,
    /** Gets an error for each call that comes after the replay. */
    readonly onLateCall: (error: Error) => void,
  ) {}

  async play(start: (run: Run) => unknown, journal: readonly string[], answers: Map<string, Answer>) {
    new Promise((resolve) => resolve(start(this.#run()))).then(
      (result) => this.#endWith({ state: 'done', result }),
      (error) => this.#endWith(failure(describeReason(error))),
    )
    await this.#settle()
    for (const name of journal) {
      const answer = this.#answerers.get(name)
      if (name === CANCEL) this.#endWith(CANCELLED)
      else if (answer) answer(answers.get(name) as Answer)
      else if (!this.undos.has(name)) this.outOfOrder ??= name
      await this.#settle()
    }
    this.#isOver = true
  }

  async #settle(): Promise<void> {
    await promisesSettled()
    if (this.#runaway) this.#endWith(this.#runaway)
  }

  #endWith(end: End): void {
    this.end ??= end
  }

  #run(): Run {
    const first = (name: string) => (answer: Answer) => resultsOf(name, answer)[0] as never
    return {
      id: this.id,
      step: (name, to, input, options) =>
        this.#await(name, () => this.#sending(name, to, [input], options), first(name)),
      map: (name, to, inputs, options) =>
        this.#await(
          name,
          () => ({ ...this.#sending(name, to, inputs, options), stopsAtFailure: true }),
          (answer) => resultsOf(name, answer) as never,
        ),
      mapSettled: (name, to, inputs, options) =>
        this.#await(
          name,
          () => this.#sending(name, to, inputs, options),
          ({ ends }) => ends as never,
        ),
      sleep: (name, ms) => this.#await(name, () => this.#sleeping(name, ms), first(name)),
      waitFor: (name, options) => this.#await(name, () => this.#waiting(name, options), first(name)),
      undo: (name, to, input, options) =>
        this.#admit(name, () => {
          if (this.undos.size === MAX_STEPS) throw new LimitError('maxUndos', MAX_STEPS, MAX_STEPS + 1)
          this.undos.set(name, { ...this.#sending(name, to, [input], options), isUndo: true })
        }),
    }
  }

  /**
   * Takes a call of the function, or throws its refusal. A refusal comes at once, so a loop that retries would freeze the
   * process. So the later ones are not thrown, and their steps never settle.
   */
  #admit(name: string, register: () => void): void {
    try {
      if (this.#isOver) this.onLateCall(lateCall(this.id, name))
      else register()
    } catch (error) {
      if (++this.#refusals <= MAX_REFUSALS) throw error
      this.#runaway ??= failure(
        `its function has made more than ${MAX_REFUSALS} refused calls: ${describeReason(error)}`,
      )
    }
  }

  #await<R>(name: string, makeCall: () => Call, take: (answer: Answer) => R): Promise<R> {
    const answering = new Promise<Answer>((resolve) =>
      this.#admit(name, () => {
        if (this.calls.size === MAX_STEPS) throw new LimitError('maxSteps', MAX_STEPS, MAX_STEPS + 1)
        const call = makeCall()
        if (this.end) throw new StepError(call.name, 0, 'cancelled', 'its run is ending')
        this.calls.set(call.name, call)
        if (call.total === 0) resolve({ ends: [], failedAt: undefined })
        else this.#answerers.set(call.name, resolve)
      }),
    ).then(take)
    // The function need not await a step that is cancelled at its end.
    answering.catch(() => {})
    return answering
  }

  #sending(name: string, to: object, inputs: readonly unknown[], options: StepOptions | undefined): Call {
    const field = this.#checkName(name)
    const recipient = recipientOf(to, this.backend, `${field}.to`)
    const { queue } = recipient
    if (topicOf(queue.name)) throw new InvalidOptionError(`${field}.to`, queue.name, 'neither a topic nor a group')
    if (!Array.isArray(inputs)) throw new InvalidOptionError(`${field}.inputs`, inputs, 'an array')
    const kind = recipients.has(to) ? 'workflow' : 'queue'
    checkOptions(options, field, kind === 'workflow' ? { delayMs } : STEP_RULES)
    const call = { name, kind, total: inputs.length } as const
    return this.begun.has(name) ? call : { ...call, inputs: new Inputs(recipient, kind, inputs, options) }
  }

  #sleeping(name: string, ms: number): Call {
    delay(ms, `${this.#checkName(name)}.ms`)
    return { name, kind: 'sleep', total: 1, ms }
  }

  #waiting(name: string, options: WaitOptions | undefined): Call {
    checkOptions(options, this.#checkName(name), WAIT_RULES)
    return { name, kind: 'wait', total: 1, ms: options?.timeoutMs }
  }

  /** Returns the name of the step for error messages. */
  #checkName(name: string): string {
    stepName(name, 'step name')
    if (this.calls.has(name) || this.undos.has(name))
      throw new InvalidOptionError('step name', name, 'a name that no other step of the run has')
    return `step(${name})`
  }
}

function lateCall(run: string, step: string): Error {
  return new Error(
    `run ${describeValue(run)} has named step ${describeValue(step)} too late, so the call is ignored: its function has ` +
      'awaited a promise that is no step. Put I/O and timers into steps',
  )
}

function resultsOf(name: string, { ends, failedAt }: Answer): unknown[] {
  const index = failedAt ?? ends.findIndex(({ state }) => state !== 'done')
  const end = ends[index]
  if (end && end.state !== 'done') throw new StepError(name, index, end.state, end.reason)
  return ends.map((each) => (each as { readonly result: unknown }).result)
}

/** Node runs a tick that a promise has planned only when no promise has work left. */
async function promisesSettled(): Promise<void> {
  await undefined
  await new Promise((resolve) => process.nextTick(resolve))
}
