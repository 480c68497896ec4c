/**
 * The surroundings of an activation: its workflow, and its claim.
 */
import type { Codec } from '../../contract/codecs/codec.ts'
import { DeliveryHandle } from '../../engine/delivery/delivery.ts'
import { Passage } from '../../engine/delivery/passage.ts'
import type { OpenQueue } from '../../engine/store/open-queue.ts'
import type { Records } from '../records.ts'
import type { Turns } from '../turns.ts'

/** The parts of a workflow that all its activations share. */
export interface Host {
  readonly records: Records
  readonly codec: Codec<unknown> | undefined
  readonly checkMs: number
  readonly keepMs: number
  /** A run for which a retry has work to do stays beyond `keepMs`, as a dead letter does. */
  readonly keepsFailed: boolean
  readonly turns: Turns
  readonly whenWaiting: 'keep' | 'free'
  /** A run that continues after a wait comes before all new runs, and the lanes go to the runs in the order of their requests. */
  readonly resumesFirst: boolean
  /** Opens the queue of a step by its name alone, because the function may not reach that step any more. */
  queueNamed(name: string): OpenQueue<unknown>
}

/** The claim behind an activation. */
export interface ActivationContext {
  readonly delivery: RunDelivery
  /** Resolves when the store has the changes of the activation. */
  readonly stored: Promise<void>
  /** Ends the calls of the activation to the store when the claim is over. */
  readonly signal: AbortSignal
}

/** The message of an activation is a record or a report. Middleware sees the id and the headers of the run in its place. */
export class RunDelivery extends DeliveryHandle<undefined> {
  override readonly headers: Readonly<Record<string, string>>
  override readonly id: string = this.key ?? ''

  constructor({ root, renewals, policies }: DeliveryHandle<unknown>, headers: Readonly<Record<string, string>> = {}) {
    super(root, renewals, undefined, new Passage(policies))
    this.headers = headers
  }
}
