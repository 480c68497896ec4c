/**
 * Says which messages wait out an outage, and how to end their wait. The findings and the advice on one message show the same words.
 *
 * `outlastOutages` writes one line into the log of each such message. That line outlives the wait, so the message's state must confirm it.
 */

import type { ExpectedState, QueueStats, StoredMessage } from '../contract/driver/driver.ts'
import { FIX_THE_BUG } from '../contract/errors/bugs.ts'
import type { Remedy } from '../contract/monitoring/finding.ts'
import { describeName, stepTitle } from '../contract/text/safe-text.ts'
import { looksLikeBug } from '../engine/recovery/symptoms/stored-errors.ts'
import { outageOf, type StoredOutage } from '../engine/store/stored-wait.ts'
import { groupOf, headlineOf } from './errors.ts'
import { seenOf } from './seen.ts'
import { age } from './words.ts'

/** The first place has the surest remedy: a delayed message can make no probe while its queue cools down, or while all lanes wait. */
const PLACES = ['cooldown', 'lane', 'delay', 'call'] as const

export interface OutageWait extends StoredOutage {
  /** `'call'`: the message has waited earlier, and is claimed again. Its service may be back. */
  readonly place: (typeof PLACES)[number]
  readonly id: string
  readonly key: string | undefined
  readonly consumer: string | undefined
  /** The store has marked the message. A wait in a lane leaves no mark. */
  readonly isMarked: boolean
  readonly seen?: ExpectedState | undefined
}

/** Pass a ready message only if a cooldown holds it back. */
export function outageWaitOf(message: StoredMessage): OutageWait[] {
  const outage = outageOf(message)
  if (!outage) return []
  const { id, key, consumer } = message
  return [
    {
      ...outage,
      error: headlineOf(outage.error),
      place: placeOf(message),
      id,
      key,
      consumer,
      isMarked: message.outageSince !== undefined,
      seen: seenOf(message),
    },
  ]
}

/** An outage costs no attempt, so `lastError` still names the failure before it. */
export function newestErrorOf(
  message: Pick<StoredMessage, 'log' | 'attempt'> & { readonly lastError?: string | undefined },
): string | undefined {
  return outageOf(message)?.error ?? message.lastError
}

function placeOf({ state, attempt, log = [], claimedAt = 0 }: StoredMessage): OutageWait['place'] {
  if (state !== 'claimed') return state === 'ready' ? 'cooldown' : 'delay'
  return outageOf({ attempt, log: log.filter(({ at }) => at >= claimedAt) }) ? 'lane' : 'call'
}

/** The wait that stands for all others. Its `since` is the earliest of its outage, and its `error` the latest of its key. */
export function leadingWait(waits: readonly OutageWait[]): OutageWait | undefined {
  const [first] = waits.toSorted(
    (one, other) => PLACES.indexOf(one.place) - PLACES.indexOf(other.place) || one.since - other.since,
  )
  if (!first) return undefined
  const isSame = ({ step, key, error }: OutageWait): boolean =>
    step === first.step && (key === first.key || groupOf(error) === groupOf(first.error))
  const ofKey = waits.filter(({ step, key }) => step === first.step && key === first.key)
  const { error } = ofKey.reduce((one, other) => (Number(other.loggedAt) > Number(one.loggedAt) ? other : one), first)
  return { ...first, error, since: Math.min(...waits.filter(isSame).map(({ since }) => since)) }
}

/** Follows the verb "wait". A step of a run waits for the fix of a bug as it does for a service. */
export function describeWait({ error }: Pick<StoredOutage, 'error'>): string {
  return looksLikeBug(error) ? 'for the fix of a bug' : 'out an outage'
}

export function describeOutage(outage: StoredOutage, now: number): string {
  const { step, since } = outage
  return `Step ${describeName(stepTitle(step))} has waited ${describeWait(outage)} for ${age(since, now)}, and its messages lose no attempt.`
}

/** Put it last, because `hidePayloads` cuts a text where an error begins to quote. */
export function describeCause({ error }: Pick<StoredOutage, 'error'>): string {
  return `Cause: ${error || 'no reason was given'}`
}

/** Follows the name of the message. */
export function describePlace({ place, consumer = '', error }: OutageWait): string {
  return {
    cooldown: 'waits behind a cooldown',
    lane: `waits in a concurrency slot of ${describeName(consumer)}`,
    delay: 'is delayed until its next probe',
    call: `${looksLikeBug(error) ? 'runs' : 'calls the service'} again in ${describeName(consumer)}`,
  }[place]
}

export function cureOf({ error }: Pick<StoredOutage, 'error'>): string {
  return looksLikeBug(error)
    ? `${FIX_THE_BUG} The work then continues.`
    : 'Bring the service back, and the work continues automatically.'
}

/** A retry puts its message behind the backlog, and then makes no probe. `storedKeys` are the failing keys that the store lists. */
export function outageRemedy(
  queue: string,
  { place, id, key, seen, error }: Pick<OutageWait, 'place' | 'id' | 'key' | 'seen' | 'error'>,
  { ready, delayed, limited }: QueueStats,
  storedKeys: readonly { readonly key: string }[] = [],
): Remedy {
  const cure = cureOf({ error })
  // The backlog of a key that is still open waits in delays. A retry would end one of them, and a resume ends all.
  const isInBacklog = place === 'delay' && delayed > storedKeys.length && storedKeys.some((each) => each.key === key)
  if (place === 'cooldown' || isInBacklog)
    return {
      text: `${cure} To test the service now, resume the ${key === undefined ? 'queue' : 'key'}.`,
      action: { verb: 'resume', queue, ...(key !== undefined && { key }), keepPause: true },
    }
  if (ready > limited || !seen) return { text: cure }
  const cost = place === 'lane' ? ', which repeats its earlier steps' : ''
  return {
    text: `${cure} To end its wait, retry message ${describeName(id)}${cost}.`,
    action: { verb: 'retry', queue, id, expect: seen },
  }
}
