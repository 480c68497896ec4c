/**
 * Warns when finished work is thrown away and no attempt is counted. No limit ends such repeats, and no failure shows them.
 */
import { describeName } from '../../contract/safe-text.js'
import type { Command } from './commands.js'
import type { HeldClaim } from './held-claim.js'
import type { Lease } from './lease.js'

/** An async filter costs little, so a message may repeat it a few times in silence. */
export const QUIET_RETURNS = 10

const WAIT_IN_PLACE = 'To wait out a limit without that, throw new RetryAfter(wait, { inPlace: true }).'
const WAITED_OUT =
  'It has waited for a limit or a lane for all of maxLeaseMs, and its stages will run again. ' +
  'Raise maxLeaseMs above that wait, or move the slow step to a queue of its own.'

/** A stop that throws away so many finished parts, or the parts of so long a time, causes a warning. */
export const MANY_PARTS = 1_000
const LONG_WORK_MS = 5_000

type Returning = HeldClaim & { readonly lease: Lease; readonly isResumable: boolean }

const retried = new WeakSet<HeldClaim['claim']>()

/** A call for a message or for one of its parts has failed, and runs again in place. */
export function noteRetry({ claim }: HeldClaim): void {
  retried.add(claim)
}

/** If a `RetryAfter` always ends its retry in place, a message never uses up an attempt. The rules of cooldowns end that. */
export function keepsRetrying(held: HeldClaim): boolean {
  return retried.has(held.claim) && hasReturnedOften(held)
}

export function hasReturnedOften({ claim }: HeldClaim): boolean {
  return claim.deliveryCount - claim.attempt >= QUIET_RETURNS
}

export function warnIfRepeating(held: Returning, command: Command): void {
  const isUncounted = command.kind === 'release' || (command.kind === 'requeue' && !command.countAttempt)
  if (!isUncounted || command.isOutage || (held.abortReason && !held.isStopping)) return
  const lostWork = held.isStopping ? describeLossAtStop(held) : describeLostWork(held, command)
  if (!lostWork) return
  const message = `message ${describeName(held.claim.id)} goes back uncounted, and may repeat for ever. ${lostWork}`
  held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_STALLED', message })
}

/** A paused step is about to release the message. */
export function warnIfPauseRepeats({ claim, stagesPassed, isStopping, reporter }: HeldClaim): void {
  if (stagesPassed === 0 || isStopping) return
  const message =
    `message ${describeName(claim.id)} goes back, because a stage or its handler is paused. Its stages will run again, and so may those of others. ` +
    'To keep their work, pause the queue instead, or leave that step one lane.'
  reporter.emit({ type: 'backend-warning', code: 'MILLRACE_STALLED', message })
}

function describeLossAtStop(held: Returning): string | undefined {
  const { partsDone, firstPartDoneAt } = held.lease
  const isMuch = partsDone >= MANY_PARTS || held.queue.clock.now() - firstPartDoneAt >= LONG_WORK_MS
  return isMuch ? describeLostParts(held) : undefined
}

function describeLostParts({ lease, queue }: Returning): string {
  const remedy = queue.backend.features.cursors
    ? 'give the split the option resumable, and store no results of its parts'
    : 'move the message with toQueue to a store that keeps cursors, and give the split there the option resumable'
  return `Its ${lease.partsDone} finished parts will run again. To keep them, ${remedy}.`
}

function describeLostWork(held: Returning, command: Command): string | undefined {
  const { claim, lease } = held
  if (lease.partsDone > 0) return describeLostParts(held)
  if ((held.stagesPassed > 0 || held.isSplit) && lease.hasWaitedOut(held.queue.clock.now())) return WAITED_OUT
  const returns = claim.deliveryCount - claim.attempt
  if (held.isResumable)
    return returns >= QUIET_RETURNS && !lease.cursor.hasSplitAdvanced
      ? 'Its split has not advanced in this delivery.'
      : undefined
  return describeLostCalls(held, command, returns)
}

function describeLostCalls(held: HeldClaim, command: Command, returns: number): string | undefined {
  // User code that requeues a whole message wants it to begin anew, as in polling.
  if (command.kind === 'requeue' && !command.isWait) return undefined
  const isCooldown = command.kind !== 'release' || command.restMs !== undefined
  if (isCooldown && held.stagesPassed > 0)
    return `Its stages will run again, and so may those of others. ${WAIT_IN_PLACE}`
  if ((held.callsPassed === 0 && !retried.has(held.claim)) || held.mayGoBack || returns < QUIET_RETURNS)
    return undefined
  return `Its earlier calls have run ${returns + 1} times. ${WAIT_IN_PLACE}`
}
