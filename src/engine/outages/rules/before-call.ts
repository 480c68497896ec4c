/**
 * The last call of a service has failed, and another message needs that service. Does the message get its call?
 *
 * Usually a message that has not failed yet gets its first call, and the others wait for the next probe.
 */
import { FIRST_WAIT_MS } from '../waits.js'

export interface CallFacts {
  /** The message has a key, or a name from the option `by`. */
  readonly hasKey: boolean
  /** A release would throw no work away. */
  readonly isFresh: boolean
  /** The message is back before the end of its delay. */
  readonly isEarly: boolean
  /** The message has failed in this step of this worker. */
  readonly hasFailedHere: boolean
  /** The store says that the message has waited for an outage, in any worker. */
  readonly isMarked: boolean
  /**
   * A closed key and a worker that is down space their claims out. So where one of them can apply, each claim counts as a turn to probe.
   * The claim can use that turn once.
   */
  readonly hasTurn: boolean
  /** The time from the latest failure of the service to the claim. Negative if the claim came first. */
  readonly claimedAfterMs: number
  /** The key has failed for less than five minutes, and its store can keep the failed messages. See `keys.ts`. */
  readonly keyStaysOpen: boolean
  /** The `workerMs` of the latest failure has not passed. */
  readonly workerWaits: boolean
  readonly service: {
    readonly isDown: boolean
    /** Its latest error may be the fault of a payload. */
    readonly mayBeUp: boolean
    /** Another key has succeeded since this service began to fail. */
    readonly otherKeySucceeded: boolean
    /** Work waits for this service in a lane, and probes from there. */
    readonly hasWaitingLane: boolean
  }
}

export interface CallAnswer {
  /**
   * - `'nothing'`: the call begins.
   * - `'next probe'`: the message waits for the rest of `serviceMs`, if there is a rest.
   * - `'next round'`: another message probes, so this one also waits for one `probeWaitMs`.
   */
  readonly waitsFor: 'nothing' | 'next probe' | 'next round'
  /** The next probe of the service is due now, whatever is left of `serviceMs`. */
  readonly opensService: boolean
  readonly usesTurn: boolean
}

export function beforeCall(facts: CallFacts): CallAnswer {
  // An operator has fixed the cause, and has ended the delay by `retry` or `resume`.
  if (facts.isFresh && facts.isEarly) return { waitsFor: 'nothing', opensService: true, usesTurn: false }
  if (!hasFailed(facts) && mayBeHealthy(facts)) return { waitsFor: 'nothing', opensService: false, usesTurn: false }
  const [opensService, usesTurn] = [isProbe(facts), facts.hasTurn]
  if (anotherProbes(facts)) return { waitsFor: 'next round', opensService, usesTurn }
  return { waitsFor: opensService ? 'nothing' : 'next probe', opensService, usesTurn }
}

/** A refusal in another worker counts too. After a 500 it does not: each worker needs its own calls to tell whether the message is bad. */
function hasFailed({ hasFailedHere, isMarked, service }: CallFacts): boolean {
  return hasFailedHere || (isMarked && !service.mayBeUp)
}

/**
 * The failed messages may all be bad. Or a tenant's mails are refused, and this message is a PDF. Only a call can tell.
 * Behind refused messages without a key, the PDF gets its call by `isProbe`.
 */
function mayBeHealthy({ hasKey, keyStaysOpen, service }: CallFacts): boolean {
  return service.mayBeUp || (hasKey && keyStaysOpen)
}

/** A claim that has waited for its turn need not wait a second time. */
function isProbe(facts: CallFacts): boolean {
  if (!facts.hasTurn) return false
  // A waiting lane has just made the probe of this round.
  if (facts.service.hasWaitingLane) return facts.claimedAfterMs >= FIRST_WAIT_MS
  // A call that has failed since the claim was the probe. But without keys, that failure says nothing about an untried message.
  return facts.claimedAfterMs >= 0 || isUntriedWithoutKey(facts)
}

function anotherProbes(facts: CallFacts): boolean {
  const { isDown, mayBeUp, hasWaitingLane, otherKeySucceeded } = facts.service
  if (!facts.isFresh) return false
  // The work in a lane has passed its stages already, so its probe is cheaper.
  if (isDown && !mayBeUp && hasWaitingLane) return true
  // All keys have failed together, so the probe of one key speaks for the others.
  return facts.workerWaits && !otherKeySucceeded && !isUntriedWithoutKey(facts)
}

function isUntriedWithoutKey(facts: CallFacts): boolean {
  return !facts.hasKey && !hasFailed(facts)
}
