/**
 * Defines `Passage`, the state that operators attach to a delivery on its way to the handler: failure policies such as
 * `retryLater`, the timeout of the current call, the call's cost under each `rateLimit`, or an error that an upstream
 * operator has caught. Each delivery has one `Passage`, and operators extend it with `with()`.
 */

import { neverPrint } from '../../contract/text/printing.ts'
import type { Quota } from '../step/rates/rate-charges.ts'
import type { Step } from '../step/step.ts'
import type { CallAbortState } from '../step/time-limit.ts'
import type { Deliveries } from './delivery.ts'
import type { Policies } from './failure/policies.ts'

/** Records that a delivery or a batch has passed a `rateLimit`, with its key and the cost of a call. */
export interface RateCharge {
  readonly key: string | undefined
  readonly isShared: boolean
  /** How much of the limit the call takes, in the same unit as `burst`. */
  readonly cost: number
  readonly burst: number
  /** How long the limit takes to refill its whole `burst`. */
  readonly burstMs: number
  /** The handler or stage whose calls the limit counts. `undefined` until a stage or a handler gets the delivery. */
  payer: Step | undefined
  /** Returns when the limit's pause after a `RetryAfter` ends. That time may be in the past. */
  coolsUntil(): number
  coolDown(ms: number): void
  endCooldown(): void
  readonly quota: () => Quota
  /**
   * Whether the `rateLimit` operator has already counted the first call against the limit, so that the handler must not
   * count it again.
   */
  readonly isPrepaid: boolean
  /**
   * Computes the rate-limit cost of a call with only some messages of a batch. The function keeps the batch's payloads
   * in memory, so the handler or stage clears it after its last call.
   */
  costOf: ((members: Deliveries) => number | undefined) | undefined
}

export type Additions = Partial<Omit<Passage, 'with'>>

/**
 * The state that operators have attached to a delivery. It is a class, because each call with a `timeoutMs` copies it,
 * and V8 is slow to spread objects of varying shapes.
 */
export class Passage {
  readonly policies: Policies
  /**
   * The abort state of the current call, if its step has a `timeoutMs`. A timeout aborts the call while the claim is
   * still held.
   */
  readonly run?: CallAbortState | undefined
  /**
   * Set if the function of a `filter` or a `mapPayload` has thrown. The delivery continues downstream, so that failure
   * policies further on, such as `retryLater`, apply too. It fails when it reaches user code.
   */
  readonly failure?: { readonly error: unknown } | undefined
  /** The cost of a call under each `rateLimit` that the delivery has passed. See `../step/rates/rate-charges.ts`. */
  readonly charges?: readonly RateCharge[] | undefined
  /**
   * Set on the delivery that the user's function of a `resumable` split receives: the last saved `checkpoint()`, such
   * as a page token, from which that function must resume.
   */
  readonly checkpoint?: { readonly cursor: unknown } | undefined

  constructor(
    policies: Policies,
    run?: CallAbortState,
    failure?: { readonly error: unknown },
    charges?: readonly RateCharge[],
    checkpoint?: { readonly cursor: unknown },
  ) {
    this.policies = policies
    this.run = run
    this.failure = failure
    this.charges = charges
    this.checkpoint = checkpoint
  }

  with({ policies, run, failure, charges, checkpoint }: Additions): Passage {
    return new Passage(
      policies ?? this.policies,
      run ?? this.run,
      failure ?? this.failure,
      charges ?? this.charges,
      checkpoint ?? this.checkpoint,
    )
  }
}

neverPrint(Passage)
