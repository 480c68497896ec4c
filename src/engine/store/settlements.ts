/**
 * Sends the settlements of one turn of the event loop as one request.
 */
import type { SettleCommand, SettleResult } from '../../contract/driver.js'
import {
  BackendUnavailableError,
  ClosedError,
  SettlementUnknownError,
  TokenExpiredError,
} from '../../contract/errors.js'
import { type Deferred, deferred } from '../async/deferred.js'
import type { Verb } from './store-call.js'

/** How long a settlement waits for its confirmation. */
export const SETTLE_BOUND_MS = 5_000
const LARGEST_BATCH = 1_000

interface Batch {
  readonly commands: SettleCommand[]
  readonly results: Deferred<readonly SettleResult[]>
}

export class Settlements {
  readonly #batches: Batch[] = []

  constructor(readonly send: <R>(verb: Verb<R>, boundMs: number) => Promise<R>) {}

  /** Fulfils with the store's answer. Rejects when the store may have carried out the settlement or not. */
  settle(command: SettleCommand): Promise<SettleResult> {
    const last = this.#batches.at(-1)
    const batch = last && last.commands.length < LARGEST_BATCH ? last : this.#newBatch()
    const index = batch.commands.push(command) - 1
    return batch.results.promise.then((results) => results[index] as SettleResult)
  }

  /** Sends the waiting settlements now. */
  flush(): void {
    for (const batch of this.#batches.splice(0)) void this.#send(batch)
  }

  #newBatch(): Batch {
    const batch: Batch = { commands: [], results: deferred() }
    if (this.#batches.push(batch) === 1) void Promise.resolve().then(() => this.flush())
    return batch
  }

  async #send({ commands, results }: Batch): Promise<void> {
    try {
      results.resolve(await this.send((driver, token) => driver.settle(commands, token), SETTLE_BOUND_MS))
    } catch (error) {
      if (error instanceof BackendUnavailableError) {
        const message = `the backend did not confirm a settlement within ${SETTLE_BOUND_MS} ms: ${error.message}`
        results.reject(new SettlementUnknownError(message, { cause: error }))
      } else if (error instanceof ClosedError || error instanceof TokenExpiredError) results.reject(error)
      // Any other error is an answer of the store, which has changed nothing.
      else results.resolve(commands.map(() => ({ state: 'refused', error: error as Error })))
    }
  }
}
