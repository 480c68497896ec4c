/**
 * Two interfaces for the code that processes a message for a workflow run. `Host` provides the workflow's queues and
 * options, and `ActivationContext` provides the claim on that message. They are in this lowest layer so that every
 * other folder can import them.
 */
import type { Codec } from '../../contract/codecs/codec.ts'
import { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import { Passage } from '../../engine/delivery/passage.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'
import type { Records } from '../records.ts'
import type { Turns } from '../turns.ts'

/** The queues and options of one `Workflow` object, which are shared by all its runs. */
export interface Host {
  readonly records: Records
  readonly codec: Codec<unknown> | undefined
  readonly checkMs: number
  readonly keepMs: number
  /** A run that can be retried is kept beyond `keepMs`, like a dead letter. True unless the user has set `keepMs`. */
  readonly keepsFailed: boolean
  readonly turns: Turns
  readonly whenWaiting: 'keep' | 'free'
  /**
   * A run that continues after a wait comes before all new runs, and a worker gives its concurrency slots to runs in
   * the order in which they ask. See the option `afterWaiting`.
   */
  readonly resumesFirst: boolean
  /**
   * Opens a step's queue by its stored name. The queue object may be unavailable, because the current workflow function
   * may no longer reach that step.
   */
  queueNamed(name: string): OpenQueue<unknown>
}

/** The claim on the message that a worker is processing for a run. */
export interface ActivationContext {
  readonly delivery: RunDelivery
  /** Resolves when the store has accepted the ack with the run's changes. */
  readonly stored: Promise<void>
  /** Aborts the worker's store calls for this message when its claim has ended. */
  readonly signal: AbortSignal
}

/**
 * The delivery that middleware sees while a worker advances a run. The real message is internal, such as a timer or a
 * step's outcome, so this class shows the run's id and headers instead.
 */
export class RunDelivery extends DeliveryHandle<undefined> {
  override readonly headers: Readonly<Record<string, string>>
  override readonly id: string = this.key ?? ''

  constructor({ root, renewals, policies }: DeliveryHandle<unknown>, headers: Readonly<Record<string, string>> = {}) {
    super(root, renewals, undefined, new Passage(policies))
    this.headers = headers
  }
}
