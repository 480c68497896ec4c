/**
 * A call has failed, and costs no attempt. Who waits, and for how long? Only the party at fault waits:
 *
 *     one message fails               the message waits
 *     five messages of a key fail     their service is down, and they share its probes
 *     five keys fail, none succeeds   the worker is down too, and claims one message at a time
 *
 * Messages without a key share one service. For the worker, each of them counts as a key.
 */
import {
  FIRST_WAIT_MS,
  MAX_WAIT_MS,
  messageWaitMs,
  probeWaitMs,
  SEARCH_STEP_MS,
  slowSearchMs,
  spread,
} from '../waits.js'

/** A key whose calls may have effects waits for this share of its outage, so that a day has a few hundred probes. */
const SHARE_OF_OUTAGE = 0.01
/** All probes together get this share of a step's lanes, and a search gets this share of a long quota. */
export const SHARE_FOR_PROBES = 0.1
/** A quick probe takes next to no lane, but still costs the store two writes. */
const MIN_SLOT_MS = 250

export interface FailureFacts {
  /**
   * - `'down'`: the service took no call, as with a refused connection.
   * - `'address'`: the same, but the payload has named the address, as a webhook does.
   * - `'unclear'`: the call may have had an effect, and the payload may be at fault, as with a timeout or a 500.
   */
  readonly symptom: 'down' | 'address' | 'unclear'
  readonly callMs: number
  readonly lanes: number
  /** The message has a key, or a name from the option `by`. */
  readonly hasKey: boolean
  /** A search of the backlog would cost too much. See `../rare/costly-claims.ts`. */
  readonly savesClaims: boolean
  /** The step has had a success since the message or its service began to fail, and is not recovering from an outage for all. */
  readonly othersSucceed: boolean
  /** How many other keys and messages wait for a probe. */
  readonly otherProbes: number
  readonly message: {
    /** This is its first failure. */
    readonly isNew: boolean
    readonly failingMs: number
    /** How many of its calls may have had an effect, this call included. */
    readonly callsWithEffect: number
    readonly repeatsStages: boolean
    /** For a row that meets a short failure in a file with an older outage: the age of the short failure. */
    readonly blipMs: number | undefined
    /** The message blocks its key while it is delayed. See `../rare/simple-stores.ts`. */
    readonly keepsPlace: boolean
  }
  /** Its `failures` count messages. */
  readonly service: Streak & {
    /** Another key has succeeded since this service began to fail. */
    readonly otherKeySucceeded: boolean
    /** The store decides which message of the key probes next. See `keys.ts`. */
    readonly followsStore: boolean
  }
  /** Its `failures` count keys. */
  readonly worker: Streak
}

/** The failures since the last success, this failure included. */
export interface Streak {
  readonly failures: number
  readonly failingMs: number
  readonly isDown: boolean
}

/**
 * The waits hold back different messages. Ten minutes into an outage for all, a failed message returns after `inStoreMs`, about 30 s.
 * It then gets a call only if `serviceMs` and `workerMs` allow a probe. An untried message usually waits only for `claimGapMs`, 20 ms.
 */
export interface Waits {
  /** The wait of the message, if it goes back to its store. `places.ts` chooses between this wait and the next. */
  readonly inStoreMs: number
  /** The wait of the message, if it stays in its lane. */
  readonly inLaneMs: number
  /** The time until the next probe of a service that is down. `before-call.ts` says which messages wait for that probe. */
  readonly serviceMs: number | undefined
  /** For a worker that is down: the time between two claims. */
  readonly claimGapMs: number | undefined
  /** For a worker that is down: the time until any failing key may probe again. */
  readonly workerMs: number | undefined
  /** How much of the wait the budget of probes has asked for. */
  readonly budgetMs: number
  /** The count of calls that the store keeps with the message, so that the next worker goes on with the backoff. */
  readonly storedCalls: number
}

export function waitsAfter(facts: FailureFacts, random: number): Waits {
  const { service, worker } = facts
  const serviceMs = service.isDown ? spread(serviceWaitMs(facts), random) : undefined
  const claimGapMs = worker.isDown ? claimGapMsOf(facts) : undefined
  // The failed probe may be a bad message. It returns after the next probe is due, so that another message makes that probe.
  const afterNextProbeMs = serviceMs !== undefined && !service.followsStore ? serviceMs + FIRST_WAIT_MS : 0
  return {
    // A queue with only ready messages and no claim looks as if it had no worker. So the delay lasts until the next claim.
    inStoreMs: Math.max(spread(backoffInStoreMs(facts), random), afterNextProbeMs, claimGapMs ?? 0),
    inLaneMs: Math.max(spread(backoffInLaneMs(facts), random), serviceMs ?? 0),
    serviceMs,
    claimGapMs,
    workerMs: worker.isDown && !facts.othersSucceed ? workerWaitMs(facts) : undefined,
    budgetMs: budgetWaitMs(facts),
    storedCalls: callsInStore(facts),
  }
}

// --- the message

function backoffInStoreMs(facts: FailureFacts): number {
  const { failingMs, keepsPlace } = facts.message
  if (keepsPlace) return probeWaitMs(failingMs)
  return Math.max(messageWaitMs(failingMs, callsInStore(facts)), probesAsKey(facts) ? 0 : budgetWaitMs(facts))
}

function backoffInLaneMs({ symptom, message: { blipMs, failingMs, callsWithEffect } }: FailureFacts): number {
  if (blipMs !== undefined) return probeWaitMs(blipMs)
  return messageWaitMs(failingMs, symptom === 'unclear' ? callsWithEffect : 0)
}

/**
 * A refused call has no effect. But if a tenant is gone, each return of its message pays for the upstream stages again, so that return
 * counts as a call with an effect. In an outage for all it does not count, because all work must go on soon after the outage.
 */
function callsInStore({ symptom, othersSucceed, message: { callsWithEffect, repeatsStages } }: FailureFacts): number {
  if (symptom === 'unclear') return callsWithEffect
  return repeatsStages && othersSucceed ? callsWithEffect + 1 : 0
}

// --- its service

function serviceWaitMs(facts: FailureFacts): number {
  const { symptom, message, service } = facts
  const mayBePayload = symptom === 'unclear' || (symptom === 'address' && message.isNew)
  const ms = mayBePayload ? searchWaitMs(facts) : probeWaitMs(service.failingMs)
  return Math.min(MAX_WAIT_MS, Math.max(ms, probesAsKey(facts) ? budgetWaitMs(facts) : 0))
}

/**
 * Ten messages of a tenant get a 500, and the eleventh may be good. So the next probe comes after 0.2 s, and a little later with each
 * failure. If a message fails for the second time, the search has found nothing, and slows down faster: to 2 s for those ten.
 * So does a search with costly claims, if all keys fail.
 */
function searchWaitMs({ callMs, othersSucceed, savesClaims, message, service, worker }: FailureFacts): number {
  const { failures, failingMs } = service
  const isWorthwhile = message.isNew && !(savesClaims && worker.isDown)
  const searchMs = SEARCH_STEP_MS * failures ** (isWorthwhile ? 1 : 2)
  // If calls hang until their timeout, a shorter wait would start the next probe before the last one has failed.
  const shortestMs = 2 * callMs
  const longestMs = Math.max(probeWaitMs(failingMs), othersSucceed ? SHARE_OF_OUTAGE * failingMs : 0)
  return Math.min(longestMs, Math.max(shortestMs, searchMs))
}

// --- the worker

/**
 * A thousand mails are refused, and a PDF waits behind them. So the worker goes on claiming, and finds the PDF after 20 s. If each claim
 * pays for a stage, that search needs a reason: the payload may be at fault, or another key has succeeded meanwhile.
 */
function claimGapMsOf(facts: FailureFacts): number {
  const maySearch = !facts.message.repeatsStages || facts.symptom !== 'down' || facts.service.otherKeySucceeded
  if (!maySearch) return probeGapMs(facts, 1)
  return Math.max(SEARCH_STEP_MS, facts.savesClaims ? savingGapMs(facts) : 0)
}

/** Costly claims come at the pace of the probes. Only a short run of failing messages still passes quickly. */
function savingGapMs(facts: FailureFacts): number {
  const { message, worker, lanes } = facts
  const gapMs = probeGapMs(facts, lanes)
  return message.isNew ? Math.min(gapMs, slowSearchMs(worker.failures, lanes)) : gapMs
}

/** The network is down, and a hundred keys fail together. They share their probes, so that the calls do not grow with the keys. */
function workerWaitMs(facts: FailureFacts): number {
  return facts.message.repeatsStages ? probeWaitMs(facts.worker.failingMs) : probeGapMs(facts, facts.lanes)
}

/** The time between two probes, if so many lanes take turns. */
function probeGapMs({ hasKey, symptom, worker: { failures, failingMs } }: FailureFacts, lanes: number): number {
  // Five failing keys may be five tenants that are gone. The more keys fail, the more likely they share a cause.
  if (hasKey) return Math.min(probeWaitMs(failingMs), (SEARCH_STEP_MS * failures) / lanes)
  // Each webhook has its own address. Other messages without a key probably share their service, so a few probes speak for all.
  return symptom === 'address' ? SEARCH_STEP_MS : Math.max(FIRST_WAIT_MS, probeWaitMs(failingMs) / lanes)
}

// --- the budget of probes

/** A key that is down takes one share of the budget for all its messages. Any other failing message takes a share of its own. */
export function probesAsKey({ hasKey, service }: { readonly hasKey: boolean; readonly service: Streak }): boolean {
  return hasKey && service.isDown
}

/**
 * A thousand tenants are gone, and their probes would crowd out the healthy tenants. So each probe waits one slot for each other probe.
 * A young failure may be a blip, so it waits at most twice its age.
 */
function budgetWaitMs(facts: FailureFacts): number {
  if (!facts.othersSucceed) return 0
  const { failingMs } = probesAsKey(facts) ? facts.service : facts.message
  const slotMs = Math.max(MIN_SLOT_MS, facts.callMs / (SHARE_FOR_PROBES * facts.lanes))
  return Math.min(facts.otherProbes * slotMs, 2 * failingMs)
}
