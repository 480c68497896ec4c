/**
 * Implements `queue.idle()`, which waits until a queue has no ready, delayed or claimed message. The store sends no
 * notification for that, so this class polls `stats()`.
 *
 * On the memory backend, it also reads the stats whenever a message finishes, because under a test's fake timers the
 * poll may never run.
 */

import { ANY_ID } from '../contract/driver/hints.ts'
import { BackendUnavailableError } from '../contract/errors/errors.ts'
import { cancelled, onAbort } from '../engine/async/signals.ts'
import { OutcomeWatch, type Waiter } from './outcome-watch.ts'

export class IdleWatch<T> extends OutcomeWatch<T> {
  protected override readonly pollMs = 250

  async wait(signal: AbortSignal | undefined): Promise<void> {
    const { queue } = this
    queue.assertUsable()
    if (signal?.aborted) throw cancelled(signal)

    const idle = Promise.withResolvers<void>()
    const read = async (leaving: AbortSignal): Promise<void> => {
      try {
        if (!queue.backend.features.multiProcess) await queue.call((driver) => driver.outcome(ANY_ID, true), leaving)
        const { ready, delayed, claimed } = await queue.call((driver) => driver.stats(), leaving)
        if (ready + delayed + claimed === 0) idle.resolve()
      } catch (error) {
        if (error instanceof BackendUnavailableError) queue.warnings.warn('reconnecting', { error })
        else idle.reject(error)
      }
    }
    const waiter: Waiter = { id: ANY_ID, read, resolve: () => {}, reject: idle.reject }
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
