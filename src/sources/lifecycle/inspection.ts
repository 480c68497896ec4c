/**
 * Answers questions about a queue or a single message: the statistics, the pauses, a message's payload and outcome, and
 * why a message is waiting. `StoreDriver` calls these functions for the driver methods that read.
 */

import type {
  Explanation,
  FailingKeys,
  InspectedMessage,
  Pauses,
  QueueStats,
  StoredOutcome,
} from '../../contract/driver/driver.ts'
import { LATE_TOTALS, TOTALS } from './counters.ts'
import { followUpOf } from './follow-ups.ts'
import { holdOnQueue } from './gate.ts'
import { holdOnKeyQueue, largestKeysOf, roleOf } from './key-queues.ts'
import { type ClaimRecord, type Ending, expiryShown, type Message, NEVER, NO_BYTES, wholeErrors } from './message.ts'
import { cursorOf, holderOf, storedDeadLetter, storedMessage, triesOf } from './message-views.ts'
import { NO_FAILING_KEYS, showFailingKeys } from './outages.ts'
import type { QueueStore } from './queue-store.ts'
import { waitsForNextRound } from './urgent-keys.ts'

/**
 * The maximum number of messages that `blockerOf` scans. It has to scan, because not every store indexes claimed and
 * delayed messages by key.
 */
export const MAX_SEARCHED = 1_000
export function findPauses({ isPaused, gate, keyQueues, now }: QueueStore, keys: readonly string[]): Pauses {
  const pausesKey = (key: string) => {
    const keyQueue = keyQueues?.read(key)
    return keyQueue !== undefined && (keyQueue.isPaused || keyQueue.restsUntil > now)
  }
  return { isQueuePaused: isPaused || gate.restsUntil > now, areKeysPaused: keys.map(pausesKey) }
}

export function failingKeysOf({ keyQueues, now }: QueueStore, limit: number): FailingKeys {
  return showFailingKeys(keyQueues?.failing(limit) ?? NO_FAILING_KEYS, now)
}

export function statsOf(queue: QueueStore): QueueStats {
  const { counters, now, isPaused } = queue
  const { ready, delayed, claimed, dead } = counters
  const limited = holdOnQueue(queue) ? ready : queue.gate.heldBack
  const totals = Object.fromEntries(TOTALS.map((total) => [`${total}Total`, counters[total]]))
  for (const total of LATE_TOTALS) if (counters[total] > 0) totals[`${total}Total`] = counters[total]
  const oldestReadyAgeMs = Math.max(0, now - (queue.oldestReady()?.arrivedAt ?? now))
  const stats = { ready, delayed, claimed, dead, oldestReadyAgeMs, paused: isPaused, limited, ...totals } as QueueStats
  const largestKeys = largestKeysOf(queue)
  return largestKeys.length > 0 ? { ...stats, largestKeys } : stats
}

export function outcomeOf(queue: QueueStore, id: string): StoredOutcome {
  const message = queue.find(id)
  if (!message) return { state: 'unknown' }

  const { state, ending } = message
  switch (state) {
    case 'done':
      return { state, ...(ending?.result && { result: ending.result }) }
    case 'dead':
    case 'dead-elsewhere':
      return { state: 'dead', reason: ending?.reason ?? '' }
    case 'cancelled':
    case 'expired':
      return { state }
    default:
      return { state: 'pending' }
  }
}

export function explain(queue: QueueStore, id: string): Explanation<Uint8Array> {
  const message = queue.find(id)
  if (!message) return { state: 'unknown' }

  const { state } = message
  const followUp = followUpOf(queue, id) && { hasFollowUp: true as const }
  switch (state) {
    case 'ready':
      return { ...waitOf(queue, message), ...aheadOf(queue, message), ...followUp, ...triesOf(message) }
    case 'delayed':
      return { state, dueAt: message.dueAt, ...followUp, ...triesOf(message) }
    case 'claimed':
      return { state, ...holderOf(message, message.claim as ClaimRecord), ...followUp, ...triesOf(message) }
    default: {
      const { reason = '', at: endedAt, movedTo } = message.ending as Ending
      if (state === 'dead') return { state, reason, endedAt, ...cursorOf(message) }
      return state === 'dead-elsewhere' ? { state, reason, endedAt, ...(movedTo && { movedTo }) } : { state, endedAt }
    }
  }
}

export function readPayload(queue: QueueStore, id: string): Uint8Array | undefined {
  const message = queue.read(id)
  return message && !message.ending ? queue.payloadOf(message) : undefined
}

function aheadOf(queue: QueueStore, message: Message): { readonly ahead: number; readonly hasMoreAhead?: true } {
  const ahead = queue.countAhead(message)
  return ahead > queue.maxAhead ? { ahead: queue.maxAhead, hasMoreAhead: true } : { ahead }
}

/** Explains why a ready message has not been claimed yet: a pause, a limit, or the round-robin between keys. */
function waitOf(queue: QueueStore, { key }: Message) {
  const keyQueue = key === undefined ? undefined : queue.keyQueues?.read(key)
  const hold = (keyQueue && holdOnKeyQueue(queue, keyQueue)) ?? holdOnQueue(queue)
  if (queue.isPaused || hold?.limit === 'pause') return { state: 'paused' } as const
  if (!hold && waitsForNextRound(queue, key)) return { state: 'ready', waitsForNextRound: true } as const
  if (!hold) return { state: 'ready' } as const
  const { limit, until, ...cause } = hold
  return { state: 'limited', limit, ...cause, ...(until !== NEVER && { until }) } as const
}

export function inspect(
  queue: QueueStore,
  id: string,
  { isBrief, withoutPayload }: Record<'isBrief' | 'withoutPayload', boolean>,
): InspectedMessage | undefined {
  const message = queue.read(id)
  if (!message || (message.ending && message.state !== 'dead')) return undefined
  const bytes = withoutPayload ? NO_BYTES : queue.payloadOf(message)
  const stack = message.ending?.stack
  if (message.state === 'dead') return { ...storedDeadLetter(message, bytes), state: 'dead', ...(stack && { stack }) }
  const blocker = !isBrief && blockerOf(queue, message)
  return {
    ...storedMessage(message, bytes),
    errors: wholeErrors(message.errors),
    ...expiryShown(message),
    ...(message.retryMark && { retryMark: message.retryMark }),
    ...(blocker && { blockedBy: blocker.id }),
  }
}

/**
 * Finds the message that blocks a ready message whose key is at its concurrency limit. That is the key's oldest claim
 * or, if it has no claim, its next retry.
 */
function blockerOf(queue: QueueStore, { state, key }: Message): Message | undefined {
  const keyQueue = state === 'ready' && key !== undefined ? queue.keyQueues?.read(key) : undefined
  if (!keyQueue || holdOnKeyQueue(queue, keyQueue)?.limit !== 'perKey') return undefined
  const others = queue.list(keyQueue.claimed > 0 ? 'claimed' : 'delayed', MAX_SEARCHED, undefined, 0)
  const keepsOrder = queue.settings.perKey?.concurrency === 1
  return others.find((other) => other.key === key && (roleOf(other) === 'stalled' ? keepsOrder : roleOf(other)))
}
