/**
 * Finds the warning for a delivery that goes back to its queue because its subscription has ended, although no handler has got it.
 * An ordinary unsubscribe causes no warning, and neither does a delivery that user code settles within the grace.
 */
import type { HeldClaim } from '../claims/held-claim.js'
import { hasReturnedOften, type warnAtRelease } from '../claims/repeats.js'
import type { Tail } from '../consumer/tail.js'
import { OperatorTail } from './operator-tail.js'
import { hasFailed, hasReachedEnd } from './wiring.js'

interface Departure {
  readonly tail: Tail | undefined
  /** The subscriber has left during the emission of a delivery. */
  readonly isEmitting: boolean
  /** A lane, a loop or `handle` takes the deliveries. */
  readonly hasReaders: boolean
  /** How the last settled delivery of this subscription has ended. */
  readonly lastEnd: HeldClaim['endedAs']
}

export type LeftBehind = Parameters<typeof warnAtRelease>

/** Call it during the unsubscribe. */
export function findLeftBehind(held: HeldClaim, departure: Departure): LeftBehind | undefined {
  const { tail, isEmitting, hasReaders, lastEnd } = departure
  const chain = tail instanceof OperatorTail ? tail.chain : []
  // A good message may just have waited while another error came: in front of a handler, or after a failure by hand.
  const mayBeGood = hasReaders || (lastEnd !== undefined && lastEnd !== 'acked')
  const isSuspect = !mayBeGood || (hasReturnedOften(held) && !held.claim.outage)
  if (chain.some(hasFailed)) return isSuspect ? [held, 'uncounted-error'] : undefined
  return isEmitting && !hasReaders && !lastEnd && hasReachedEnd(chain) ? [held, 'left-unsettled'] : undefined
}
