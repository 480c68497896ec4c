/**
 * Waits until a queue is idle. No hint says that the last message has ended, so this polls the counts.
 */
import { BackendUnavailableError } from '../contract/errors.js'
import { cancelled, onAbort } from '../engine/async/signals.js'
import { OutcomeWatch, type Waiter } from './outcome-watch.js'

/** No message has this id, so no outcome reaches the waiter. */
const NO_ID = ''

export class IdleWatch<T> extends OutcomeWatch<T> {
  protected override readonly pollMs = 250

  async wait(signal: AbortSignal | undefined): Promise<void> {
    const { queue } = this
    queue.assertUsable()
    if (signal?.aborted) throw cancelled(signal)

    const idle = Promise.withResolvers<void>()
    const read = async (leaving: AbortSignal): Promise<void> => {
      try {
        const { ready, delayed, claimed } = await queue.call((driver) => driver.stats(), leaving)
        if (ready + delayed + claimed === 0) idle.resolve()
      } catch (error) {
        if (error instanceof BackendUnavailableError) queue.warnings.warn('reconnecting', { error })
        else idle.reject(error)
      }
    }
    const waiter: Waiter = { id: NO_ID, read, resolve: () => {}, reject: idle.reject }
    const forgetSignal = onAbort(signal, () => idle.reject(cancelled(signal)))
    this.add(waiter)
    void this.read(waiter)
    try {
      await idle.promise
    } finally {
      forgetSignal()
      this.delete(waiter)
    }
  }
}
