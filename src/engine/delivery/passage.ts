/** The state that the operators upstream of the handler have added to a delivery. */

import { neverPrint } from '../../contract/text/printing.ts'
import type { Quota } from '../step/rates/rate-charges.ts'
import type { Step } from '../step/step.ts'
import type { Run } from '../step/time-limit.ts'
import type { Deliveries } from './delivery.ts'
import type { Policies } from './failure/policies.ts'

/** A `rateLimit` that a delivery or a batch has passed, for its key, and the cost that it owes there. */
export interface RateCharge {
  readonly key: string | undefined
  readonly isShared: boolean
  /** How much of the limit the call takes, in the same unit as `burst`. */
  readonly cost: number
  readonly burst: number
  /** How long the limit takes to save up its `burst`. */
  readonly burstMs: number
  /** The step whose calls the limit counts. `undefined` until a stage or a handler gets the delivery. */
  payer: Step | undefined
  /** The end of its cooldown. It may have passed. */
  coolsUntil(): number
  coolDown(ms: number): void
  endCooldown(): void
  readonly quota: () => Quota
  /** The operator has paid for the first call. */
  readonly isPrepaid: boolean
  /** The cost of a call with only some members of a batch. It refers to their payloads, so the payer deletes it after its last call. */
  costOf: ((members: Deliveries) => number | undefined) | undefined
}

export type Additions = Partial<Omit<Passage, 'with'>>

/** A class, because each call with a `timeoutMs` makes one, and V8 spreads objects of several shapes slowly. */
export class Passage {
  readonly policies: Policies
  /** The abort of one call of a function with `timeoutMs`. It can come although the claim is still held. */
  readonly run?: Run | undefined
  /** The function of a `filter` or `mapPayload` has failed. The delivery fails once it has passed all failure policies. */
  readonly failure?: { readonly error: unknown } | undefined
  /** One for each `rateLimit`. See `../step/rates/rate-charges.ts`. */
  readonly charges?: readonly RateCharge[] | undefined
  /** For the function of a resumable split: where the split must begin. */
  readonly checkpoint?: { readonly cursor: unknown } | undefined

  constructor(
    policies: Policies,
    run?: Run,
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
