/**
 * Waits until a queue is idle. No hint says that the last message has ended, so this polls the counts.
 *
 * In memory it also follows one unfinished message after the other, because a test's fake timers may never run the poll.
 */
import type { Hint } from '../contract/driver.js'
import { BackendUnavailableError } from '../contract/errors.js'
import { cancelled, onAbort } from '../engine/async/signals.js'
import { OutcomeWatch, type Waiter } from './outcome-watch.js'

/** No message has this id, so no outcome reaches the waiter. */
const NO_ID = ''

export class IdleWatch<T> extends OutcomeWatch<T> {
  protected override readonly pollMs = 250
  #followedId: string | undefined

  override onHint(hint: Hint): void {
    super.onHint(hint.kind === 'outcome' && hint.id === this.#followedId ? { kind: 'outcome', id: NO_ID } : hint)
  }

  async wait(signal: AbortSignal | undefined): Promise<void> {
    const { queue } = this
    queue.assertUsable()
    if (signal?.aborted) throw cancelled(signal)

    const idle = Promise.withResolvers<void>()
    const read = async (leaving: AbortSignal): Promise<void> => {
      try {
        const { ready, delayed, claimed } = await queue.call((driver) => driver.stats(), leaving)
        if (ready + delayed + claimed === 0) idle.resolve()
        else if (!queue.backend.features.multiProcess)
          await this.#follow((delayed && 'delayed') || (ready && 'ready') || 'claimed', leaving)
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

  /** Asks for a hint at the end of one message in this state. If that message has moved on meanwhile, the counts are read again. */
  async #follow(state: 'ready' | 'delayed' | 'claimed', leaving: AbortSignal): Promise<void> {
    const { items } = await this.queue.call(
      (driver) => driver.list(state, { limit: 1, withoutPayloads: true }),
      leaving,
    )
    const [before, id] = [this.#followedId, items[0]?.id ?? NO_ID]
    this.#followedId = id
    const outcome = id === NO_ID ? undefined : await this.queue.call((driver) => driver.outcome(id, true), leaving)
    if (outcome?.state !== 'pending' && id !== before) this.onHint({ kind: 'outcome', id })
  }
}
