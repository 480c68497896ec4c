/**
 * Ends the deliveries of one value, unless their function has done so, and reports how each has ended.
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

  /** Resolves when all have ended. */
  settleAll(deliveries: Deliveries, settle: Settle, value?: R, error?: unknown): Promise<unknown> {
    if (deliveries.length === 1) return this.#settle(deliveries[0] as AnyDelivery, settle, value, error)
    const settling = deliveries.map((delivery) => this.#settle(delivery, settle, value, error))
    return Promise.all(settling.filter((each) => each !== SETTLED))
  }

  /** Returns `SETTLED` if there is nothing to wait for. So a batch of parts makes no promise for each member. */
  #settle(delivery: AnyDelivery, settle: Settle, value?: R, error?: unknown): Promise<unknown> {
    const { held } = delivery
    if (held.settling && held.isSettled && !held.isOver) return this.#settleIfRefused(delivery, settle, value, error)
    const settling = held.isHeld ? settle(delivery) : undefined
    return settling === SETTLED && !this.onSettled ? SETTLED : this.#awaitEnd(delivery, settling, value, error)
  }

  /** The function has settled the delivery itself, but not awaited that. If the store refuses it, the attempt has failed. */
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

  /** Once for each delivery, although a function that was given up may still end. */
  report(delivery: AnyDelivery, value?: R, error?: unknown): void {
    const { onSettled } = this
    if (!onSettled || this.#reported?.has(delivery)) return
    this.#reported = (this.#reported ?? new Set()).add(delivery)
    onSettled(this.inputs.withCopies(delivery), delivery.held.endedAs ?? 'lost', value, error)
  }
}

function nothingToDo(): undefined {}
