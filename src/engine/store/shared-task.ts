/**
 * Runs an async task once, and shares its promise among all callers. `OpenQueue` uses it to load the queue's settings.
 *
 * The task is aborted once the signals of all callers have aborted, because during an outage its retries would keep the
 * process alive. After an abort or a failure, the next caller starts it again.
 */
import { onAbort } from '../async/signals.ts'

interface Run {
  readonly done: Promise<void>
  readonly controller: AbortController
  callers: number
}

export class SharedTask {
  readonly task: (signal: AbortSignal) => Promise<void>
  #run: Run | undefined

  constructor(task: (signal: AbortSignal) => Promise<void>) {
    this.task = task
  }

  /**
   * Starts the task if necessary, and returns its promise. Unlike `join`, this does not keep the task running once the
   * signals of all other callers have aborted.
   */
  start(): Promise<void> {
    return this.#currentRun().done
  }

  /** Starts the task if necessary, and returns its promise. The caller keeps the task running until `signal` aborts. */
  join(signal?: AbortSignal): Promise<void> {
    const run = this.#currentRun()
    run.callers += 1
    if (!signal) return run.done
    const forgetSignal = onAbort(signal, () => {
      run.callers -= 1
      if (run.callers > 0) return
      this.#forget(run)
      run.controller.abort(signal.reason)
    })
    run.done.then(forgetSignal, forgetSignal)
    return run.done
  }

  #currentRun(): Run {
    if (this.#run) return this.#run
    const controller = new AbortController()
    const run = { done: this.task(controller.signal), controller, callers: 0 }
    run.done.catch(() => this.#forget(run))
    this.#run = run
    return run
  }

  #forget(run: Run): void {
    if (this.#run === run) this.#run = undefined
  }
}
