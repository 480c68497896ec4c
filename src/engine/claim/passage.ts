/** The state that the operators upstream of the handler have added to a delivery. */

import { neverPrint } from '../../contract/printing.js'
import type { Policies } from '../failure/policies.js'
import type { RateCharge } from '../step/rates/rate-charges.js'
import type { Run } from '../step/time-limit.js'

export type Additions = Partial<Omit<Passage, 'with'>>

/** A class, because each call with a `timeoutMs` makes one, and V8 spreads objects of several shapes slowly. */
export class Passage {
  constructor(
    readonly policies: Policies,
    /** The abort of one call of a function with `timeoutMs`. It can come although the claim is still held. */
    readonly run?: Run,
    /** The function of a `filter` or `mapPayload` has failed. The delivery fails once it has passed all failure policies. */
    readonly failure?: { readonly error: unknown },
    /** One for each `rateLimit`. See `../step/rates/rate-charges.ts`. */
    readonly charges?: readonly RateCharge[],
    /** For the function of a resumable split: where the split must begin. */
    readonly checkpoint?: { readonly cursor: unknown },
  ) {}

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
