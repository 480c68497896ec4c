/**
 * A worker's `attempts` and `forMs` for one claim, and the mark by which `forMs` counts from one claim to the next.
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

/** A number needs no delivery, so it holds from the claim on. */
export function fixedLimitsOf(retry: RetryOptions | undefined): WorkerLimits {
  if (!retry) return NO_LIMITS
  const { attempts, forMs } = retry
  return { attempts: typeof attempts === 'number' ? attempts : NONE, forMs: typeof forMs === 'number' ? forMs : NONE }
}

/** The store's time at an instant of the worker's clock. */
export function timeInStore({ claim, queue, sentAt }: StoreClaim, at = queue.clock.now()): number {
  return claimedAtOf(claim) + at - sentAt
}

/** The mark of the failures before this claim. A new cursor has left them behind. */
export function markOf(root: StoreClaim): RetryMark | undefined {
  const { claim, lease, workload } = root
  const mark = claim.retryMark ?? (workload.retryMarks.size > 0 ? workload.retryMarks.get(nameOf(root)) : undefined)
  return mark && !lease.hasAdvanced ? retryMarkOf(mark, claim.deliveryCount - 1) : undefined
}

/** When the first call failed or was refused, by the store's clock. If none has, one is taken to fail at `at`. */
export function failingSince(root: StoreClaim, at = timeInStore(root)): number {
  return markOf(root)?.since ?? Math.min(at, timeInStore(root, root.lease.failedAt))
}

/** Adds the mark to a command that returns a message. */
export function withMark(root: StoreClaim, command: Command & { readonly kind: 'requeue' | 'release' }): Command {
  const retryMark = newMarkOf(root, command)
  if (!root.queue.backend.features.retryMarks) remember(root, command, retryMark)
  if (!retryMark) return command
  // No backlog should make a retry late. But in an outage, a few messages that hang would then take all places of their key.
  const keepsAge = command.kind === 'requeue' && !command.isOutage && root.limits.forMs < NONE
  return keepsAge ? { ...command, retryMark, keepsAge } : { ...command, retryMark }
}

/** Stands in for a store that keeps no marks, such as a broker. */
function remember(root: StoreClaim, command: Command, mark: RetryMark | undefined): void {
  const { retryMarks } = root.workload
  if (mark) retryMarks.set(nameOf(root), mark)
  else if (root.lease.hasAdvanced || (command.kind === 'requeue' && !command.isWait)) retryMarks.delete(nameOf(root))
}

/** `undefined` unless a failure or a refusal ends the claim, and some limit needs to know that. */
function newMarkOf(root: StoreClaim, command: Command): RetryMark | undefined {
  const { claim, limits, holdsUp } = root
  const after = causeOfReturn(command)
  const mayExpire = after === 'refusal' && claim.ttlLeftMs !== undefined
  if (!after || (limits === NO_LIMITS && !holdsUp && !mayExpire && !claim.retryMark)) return undefined
  const error = after === 'failure' ? undefined : root.lastError
  // The message has only waited behind another one's `RetryAfter`, which must not start its `forMs`.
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

/** A later message may reuse the id. */
function nameOf({ claim }: StoreClaim): string {
  return `${claim.enqueuedAt} ${claim.id}`
}
