/**
 * Tracks the worker's retry limits, `attempts` and `forMs`, for one claimed message. `forMs` limits how long the
 * message is retried. It counts from a message's first failure, which may have been in an earlier delivery. So when the
 * message returns to the queue, that time is stored with it, in a record called the *retry mark*. This file builds and
 * reads that record for `StoreClaim`.
 */

import type { RetryOptions } from '../../contract/api/handler.ts'
import type { RetryMark } from '../../contract/driver/stored-outages.ts'
import { claimedAtOf } from '../../contract/runtime/clock.ts'
import { retryMarkOf } from '../../contract/settings/retries.ts'
import type { Command } from './commands.ts'
import type { StoreClaim } from './store-claim.ts'

const NONE = Number.POSITIVE_INFINITY

/** `Infinity` stands for no limit. */
export interface WorkerLimits {
  readonly attempts: number
  readonly forMs: number
}

export const NO_LIMITS: WorkerLimits = { attempts: NONE, forMs: NONE }

/**
 * Returns the limits that are plain numbers, which apply from the claim on. A limit that is a function is evaluated
 * later, with the delivery.
 */
export function fixedLimitsOf(retry: RetryOptions | undefined): WorkerLimits {
  if (!retry) return NO_LIMITS
  const { attempts, forMs } = retry
  return { attempts: typeof attempts === 'number' ? attempts : NONE, forMs: typeof forMs === 'number' ? forMs : NONE }
}

/** Converts a time on the worker's clock to the store's clock. */
export function timeInStore({ claim, queue, sentAt }: StoreClaim, at = queue.clock.now()): number {
  return claimedAtOf(claim) + at - sentAt
}

/**
 * Returns the retry mark: the record of when this message began to fail in earlier deliveries. Returns `undefined` if
 * there is none, or if the job has saved progress since, which restarts `forMs`.
 */
export function markOf(root: StoreClaim): RetryMark | undefined {
  const { claim, lease, workload } = root
  const mark = claim.retryMark ?? (workload.retryMarks.size > 0 ? workload.retryMarks.get(nameOf(root)) : undefined)
  return mark && !lease.hasAdvanced ? retryMarkOf(mark, claim.deliveryCount - 1) : undefined
}

/**
 * Returns when the message first failed or got a `RetryAfter`, by the store's clock. If it has not yet, returns `at`.
 */
export function failingSince(root: StoreClaim, at = timeInStore(root)): number {
  return markOf(root)?.since ?? Math.min(at, timeInStore(root, root.lease.failedAt))
}

/** Adds the retry mark, which records when the message began to fail, to a requeue or release command. */
export function withMark(root: StoreClaim, command: Command & { readonly kind: 'requeue' | 'release' }): Command {
  const retryMark = newMarkOf(root, command)
  if (!root.queue.backend.features.retryMarks) remember(root, command, retryMark)
  if (!retryMark) return command
  // With `keepsAge`, the retry does not go to the back of the queue, where a backlog could use up its `forMs`. That is
  // turned off during an outage, because a few messages whose calls hang would then keep taking all concurrency slots
  // of their key.
  const keepsAge = command.kind === 'requeue' && !command.isOutage && root.limits.forMs < NONE
  return keepsAge ? { ...command, retryMark, keepsAge } : { ...command, retryMark }
}

/**
 * Keeps the retry mark, which records when the message began to fail, in the worker's memory, for a backend that cannot
 * store it, such as a broker.
 */
function remember(root: StoreClaim, command: Command, mark: RetryMark | undefined): void {
  const { retryMarks } = root.workload
  if (mark) retryMarks.set(nameOf(root), mark)
  else if (root.lease.hasAdvanced || (command.kind === 'requeue' && !command.isWait)) retryMarks.delete(nameOf(root))
}

/**
 * Builds the retry mark, which records when the message began to fail. Returns `undefined` if the message is not
 * returning because of a failure, an outage or a `RetryAfter`, or if no limit such as `forMs` needs the record.
 */
function newMarkOf(root: StoreClaim, command: Command): RetryMark | undefined {
  const { claim, limits, holdsUp } = root
  const after = causeOfReturn(command)
  const mayExpire = after === 'refusal' && claim.ttlLeftMs !== undefined
  if (!after || (limits === NO_LIMITS && !holdsUp && !mayExpire && !claim.retryMark)) return undefined
  const error = after === 'failure' ? undefined : root.lastError
  // No call for this message has failed. It is only returning because another message's `RetryAfter` paused the queue
  // or its key, which must not start this message's `forMs`.
  if (error === undefined && after === 'refusal' && limits.forMs < NONE) return undefined
  const isUntried = command.kind === 'requeue' && command.outage?.calls === 0 && claim.attempt === 1
  return {
    since: Math.floor(failingSince(root)),
    delivery: claim.deliveryCount,
    after,
    ...(error && { error }),
    ...(isUntried && { isUntried }),
    ...(root.hasFailedInOutage && { isInOutage: true }),
    ...(holdsUp && { isAwaited: true }),
    ...(limits.attempts < NONE && { attempts: limits.attempts }),
    ...(limits.forMs < Number.MAX_SAFE_INTEGER && { forMs: Math.ceil(limits.forMs) }),
  }
}

function causeOfReturn(command: Command): RetryMark['after'] | undefined {
  if (command.kind === 'requeue' && command.countAttempt) return 'failure'
  if (command.isOutage) return 'outage'
  return command.isRefused && 'refusal'
}

/** Returns a key for the message that includes its enqueue time, because a later message may reuse the id. */
function nameOf({ claim }: StoreClaim): string {
  return `${claim.enqueuedAt} ${claim.id}`
}
