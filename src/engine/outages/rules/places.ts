/**
 * Where does work wait? In its store, unless a release would repeat finished stages.
 *
 * After `delivery.fail`, in a loop and in `through`, Millrace cannot repeat the call. So the message goes back without this question.
 */
import { MAX_SHORT_WAIT_MS } from '../../cooldowns/rules.js'

/** One message or part whose service fails. */
export interface PlaceFacts {
  /** A release would throw no work away. */
  readonly isFresh: boolean
  readonly repeatsStages: boolean
  /** The wait would outlast `maxLeaseMs`, or the message's time to live. */
  readonly outlastsClaim: boolean
  /** How long the outage will have lasted at the next call. */
  readonly outageMs: number
  /** The payload may be at fault, as after a 500. */
  readonly mayBePayload: boolean
  /** Other messages have succeeded between the last two failures of this one. */
  readonly failsAlone: boolean
  /** Nothing suggests that the next message could succeed: there are no keys, and five messages or a part have failed. */
  readonly allNeedService: boolean
  /** Other keys may borrow the lane during the wait. */
  readonly isLaneLent: boolean
  /** See `../rare/branches.ts`. */
  readonly stopsBroadcast: boolean
  /** A row that waits also keeps a lane of its split. */
  readonly holdsSplit: boolean
  readonly lanes: number
  readonly otherWaitingLanes: number
}

export function placeOfWait(facts: PlaceFacts): 'lane' | 'store' {
  if (facts.isFresh || facts.outlastsClaim) return 'store'
  // A blip of a few seconds is worth no repeated work.
  if (facts.outageMs <= MAX_SHORT_WAIT_MS) return 'lane'
  if (!facts.repeatsStages) return 'store'
  // Only the success of another message can show that this payload is bad, and that message needs a lane.
  if (facts.mayBePayload && !facts.failsAlone) return 'store'
  return blocksNoWork(facts) || hasSpareLane(facts) ? 'lane' : 'store'
}

function blocksNoWork({ isLaneLent, allNeedService, failsAlone, stopsBroadcast }: PlaceFacts): boolean {
  return isLaneLent || (allNeedService && !failsAlone) || stopsBroadcast
}

/** Healthy work keeps half of the lanes. A row may keep other files from its split only while the other rows of its file succeed. */
function hasSpareLane({ holdsSplit, failsAlone, otherWaitingLanes, lanes }: PlaceFacts): boolean {
  return (!holdsSplit || failsAlone) && otherWaitingLanes + 1 <= lanes / 2
}
