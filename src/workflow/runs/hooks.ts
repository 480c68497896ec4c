/**
 * Lets the `work` middleware of a workflow wrap the replays of a turn.
 *
 * The message of a turn is a record or a report. So middleware sees the run in its place, and cannot handle it by itself.
 */
import { MiddlewareError } from '../../contract/errors.js'
import { DeliveryHandle } from '../../engine/claims/delivery.js'
import { runHooks } from '../../engine/flow/work-hooks.js'
import { advance } from './advance.js'
import type { Draft } from './draft.js'
import type { RunRecord } from './record.js'
import type { WorkflowFunction } from './replay.js'

/** The delivery of a turn, with the id and the headers of its run, and no payload. */
export class RunDelivery extends DeliveryHandle<undefined> {
  readonly #headers: Readonly<Record<string, string>>

  constructor({ held, renewals }: DeliveryHandle<unknown>, { headers = {} }: RunRecord) {
    super(held, renewals, undefined)
    this.#headers = headers
  }

  override get id(): string {
    return this.key ?? ''
  }

  override get headers(): Readonly<Record<string, string>> {
    return this.#headers
  }
}

/** Rejects, so that the turn is tried again, if a middleware throws or does not call `next()`. */
export async function advanceInHooks(draft: Draft, work: WorkflowFunction): Promise<void> {
  const { hooks, name } = draft.host.records
  if (!hooks.work) return advance(draft, work)
  let isPassed = false
  const handler = () => {
    isPassed = true
    return advance(draft, work)
  }
  await runHooks(hooks, { queue: name, deliveries: [draft.turn.delivery] }, handler, () => false)
  if (!isPassed) throw new MiddlewareError('the middleware of a workflow must call next(), or throw')
}
