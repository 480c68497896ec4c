/**
 * Settles (acks, fails or releases) the messages of one call after the user's function has ended, unless that function
 * has settled them itself. Then waits for the store's confirmation, and reports each message's outcome to the operator.
 * `work.ts` creates one `Endings` for each message or batch.
 */
import type { SettledAs } from '../../contract/monitoring/events.ts'
import { SETTLED } from '../claim/commands.ts'
import type { AnyDelivery, Deliveries } from '../delivery/delivery.ts'
import { fail, requeueRefused, type Settle } from '../delivery/failure/settle.ts'
import type { Inputs } from './payloads/inputs.ts'

/** How a delivery has ended, and what its handler returned or threw. */
export type End<R> = [delivery: AnyDelivery, as: SettledAs, value: R | undefined, error: unknown]

export class Endings<R> {
  readonly inputs: Inputs
  readonly onSettled: ((...end: End<R>) => void) | undefined
  #reported: Set<AnyDelivery> | undefined

  constructor(inputs: Inputs, onSettled: ((...end: End<R>) => void) | undefined) {
    this.inputs = inputs
    this.onSettled = onSettled
  }

  /** Calls `settle` for each delivery that is still unsettled. Resolves when all their claims have ended. */
  settleAll(deliveries: Deliveries, settle: Settle, value?: R, error?: unknown): Promise<unknown> {
    if (deliveries.length === 1) return this.#settle(deliveries[0] as AnyDelivery, settle, value, error)
    const settling = deliveries.map((delivery) => this.#settle(delivery, settle, value, error))
    return Promise.all(settling.filter((each) => each !== SETTLED))
  }

  /**
   * Settles one delivery. Returns the shared, already resolved promise `SETTLED` if there is nothing to wait for. That
   * is usual for the rows of a split message, and saves one promise for each row of a batch.
   */
  #settle(delivery: AnyDelivery, settle: Settle, value?: R, error?: unknown): Promise<unknown> {
    const { held } = delivery
    if (held.settling && held.isSettled && !held.isOver) return this.#settleIfRefused(delivery, settle, value, error)
    const settling = held.isHeld ? settle(delivery) : undefined
    return settling === SETTLED && !this.onSettled ? SETTLED : this.#awaitEnd(delivery, settling, value, error)
  }

  /**
   * Handles a message for which the user's function has called `ack()` or the like without awaiting it. Waits for that
   * call. If the store rejects it, the attempt counts as failed.
   */
  async #settleIfRefused(delivery: AnyDelivery, settle: Settle, value?: R, error?: unknown): Promise<void> {
    const refusal = await delivery.held.settling?.then(nothingToDo, (reason) => reason)
    if (refusal !== undefined && error === undefined)
      await this.#settle(delivery, () => fail(delivery, refusal), undefined, refusal)
    else await this.#awaitEnd(delivery, delivery.held.isHeld ? settle(delivery) : undefined, value, error)
  }

  async #awaitEnd(delivery: AnyDelivery, settling: unknown, value?: R, error?: unknown): Promise<void> {
    const { held } = delivery
    try {
      if (settling) await settling
    } catch (refusal) {
      await requeueRefused(held, refusal)
    }
    if (!held.isOver) await held.whenOver()
    if (this.onSettled) this.report(delivery, value, error)
  }

  /**
   * Tells the operator how a delivery has ended, at most once. It can be called twice: when the engine stops waiting
   * for a hanging function, and again if that function ends after all.
   */
  report(delivery: AnyDelivery, value?: R, error?: unknown): void {
    const { onSettled } = this
    if (!onSettled || this.#reported?.has(delivery)) return
    this.#reported = (this.#reported ?? new Set()).add(delivery)
    onSettled(this.inputs.withCopies(delivery), delivery.held.endedAs ?? 'lost', value, error)
  }
}

function nothingToDo(): undefined {}
