/**
 * Detects messages that wait for a service outage to end, and provides the sentences and the advice about them. The
 * findings and the advice on a single message share these texts.
 *
 * `outlastOutages` writes a line into the log of each such message. The line remains after the outage is over, so this
 * file also checks the message's current state.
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

/**
 * Where a message can wait during an outage: behind a timed pause of its queue or key (`'cooldown'`), in a worker's
 * concurrency slot (`'lane'`), as a delayed message, or in a running call. If messages wait in several places, the
 * advice is based on the earliest in this list. For example, it would be useless to advise retrying a delayed message
 * while the whole queue is paused.
 */
const PLACES = ['cooldown', 'lane', 'delay', 'call'] as const

export interface OutageWait extends StoredOutage {
  /**
   * Where the message waits. `'call'` means that it waited earlier and is now being handled again, so its service may
   * be back.
   */
  readonly place: (typeof PLACES)[number]
  readonly id: string
  readonly key: string | undefined
  readonly consumer: string | undefined
  /**
   * `true` if the store has recorded `outageSince` for the message. A wait inside a worker's concurrency slot does not
   * set it.
   */
  readonly isMarked: boolean
  readonly seen?: ExpectedState | undefined
}

/**
 * Returns the outage that a message waits for, as an array of zero or one entries. Pass a ready message only if a
 * cooldown holds it back.
 */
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

/**
 * Returns a message's latest error. An outage uses no attempt and so does not update `lastError`, which is why the log
 * is checked first.
 */
export function newestErrorOf(
  message: Pick<StoredMessage, 'log' | 'attempt'> & { readonly lastError?: string | undefined },
): string | undefined {
  return outageOf(message)?.error ?? message.lastError
}

function placeOf({ state, attempt, log = [], claimedAt = 0 }: StoredMessage): OutageWait['place'] {
  if (state !== 'claimed') return state === 'ready' ? 'cooldown' : 'delay'
  return outageOf({ attempt, log: log.filter(({ at }) => at >= claimedAt) }) ? 'lane' : 'call'
}

/**
 * Picks one of several waiting messages to represent them all in a finding. The result gets the earliest `since` among
 * the messages with the same outage, and the latest `error` among those with the same key.
 */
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

/**
 * Returns the words that follow the verb "wait" in a sentence about an outage. They name either a service or a bug fix,
 * because a workflow step with a programming error is held in the same way as in an outage.
 */
export function describeWait({ error }: Pick<StoredOutage, 'error'>): string {
  return looksLikeBug(error) ? 'for a bug to be fixed' : 'out an outage'
}

export function describeOutage(outage: StoredOutage, now: number): string {
  const { step, since } = outage
  return (
    `Step ${describeName(stepTitle(step))} has waited ${describeWait(outage)} for ${age(since, now)}. Its messages ` +
    'do not use up attempts meanwhile.'
  )
}

/**
 * Returns the sentence `Cause: …`. Put it at the end of a text, because `hidePayloads` truncates a text where an error
 * quotes a value.
 */
export function describeCause({ error }: Pick<StoredOutage, 'error'>): string {
  return `Cause: ${error || 'no reason was given'}`
}

/** Describes where a message waits. The result follows the message's name in a sentence. */
export function describePlace({ place, consumer = '', error }: OutageWait): string {
  return {
    cooldown: 'waits behind a cooldown',
    lane: `waits in a concurrency slot of ${describeName(consumer)}`,
    delay: 'is delayed until its next probe (a test call)',
    call: `${looksLikeBug(error) ? 'runs' : 'calls the service'} again in ${describeName(consumer)}`,
  }[place]
}

export function cureOf({ error }: Pick<StoredOutage, 'error'>): string {
  return looksLikeBug(error)
    ? `${FIX_THE_BUG} The work then continues.`
    : 'Bring the service back, and the work continues automatically.'
}

/**
 * Returns the advice for an outage. It suggests a retry only if there is no claimable backlog, because a retried
 * message queues behind that backlog and so tests nothing. `storedKeys` are the failing keys that the store lists.
 */
export function outageRemedy(
  queue: string,
  { place, id, key, seen, error }: Pick<OutageWait, 'place' | 'id' | 'key' | 'seen' | 'error'>,
  { ready, delayed, limited }: QueueStats,
  storedKeys: readonly { readonly key: string }[] = [],
): Remedy {
  const cure = cureOf({ error })
  // Until the store blocks a failing key, each of the key's messages waits separately as a delayed message. A retry
  // would wake only one of them, whereas resuming the key wakes all.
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
