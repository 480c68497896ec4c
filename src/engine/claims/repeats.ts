/**
 * Warns when finished work is thrown away and no attempt is counted. No limit ends such repeats, and no failure shows them.
 */
import { describeName } from '../../contract/safe-text.js'
import type { Command } from './commands.js'
import type { HeldClaim } from './held-claim.js'
import type { Lease } from './lease.js'

/** An async filter costs little, so a message may repeat it a few times in silence. */
const QUIET_RETURNS = 10

const WAIT_IN_PLACE = 'To wait out a limit without that, throw new RetryAfter(wait, { inPlace: true }).'

type Returning = HeldClaim & { readonly lease: Lease }

const retried = new WeakSet<HeldClaim>()

/** A call has failed, and runs again in place. If a `RetryAfter` always ends that retry, the message never uses up an attempt. */
export function noteRetry(held: HeldClaim): void {
  retried.add(held)
}

export function warnIfRepeating(held: Returning, command: Command): void {
  const isUncounted = command.kind === 'release' || (command.kind === 'requeue' && !command.countAttempt)
  if (!isUncounted || held.isStopping || held.abortReason) return
  const lostWork = describeLostWork(held, command)
  if (!lostWork) return
  const message = `message ${describeName(held.claim.id)} goes back uncounted, and may repeat for ever. ${lostWork}`
  held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_STALLED', message })
}

/** A pause of the handler is about to release the message. */
export function warnIfPauseRepeats({ claim, stagesPassed, isStopping, reporter }: HeldClaim): void {
  if (stagesPassed === 0 || isStopping) return
  const message =
    `message ${describeName(claim.id)} goes back, because its handler is paused. Its stages will run again, and so may those of others. ` +
    'To keep their work, pause the queue instead, or leave the handler one lane.'
  reporter.emit({ type: 'backend-warning', code: 'MILLRACE_STALLED', message })
}

function describeLostWork(held: Returning, command: Command): string | undefined {
  const { claim, lease } = held
  if (lease.partsDone > 0)
    return `Its ${lease.partsDone} finished parts will run again. To keep them, store the parts as messages with toQueue.`
  // User code that requeues a whole message wants it to begin anew, as in polling.
  if (command.kind === 'requeue' && !command.isWait) return undefined
  const isCooldown = command.kind !== 'release' || command.restMs !== undefined
  if (isCooldown && held.stagesPassed > 0)
    return `Its stages will run again, and so may those of others. ${WAIT_IN_PLACE}`
  const returns = claim.deliveryCount - claim.attempt
  if ((held.callsPassed === 0 && !retried.has(held)) || held.mayGoBack || returns < QUIET_RETURNS) return undefined
  return `Its earlier calls have run ${returns + 1} times. ${WAIT_IN_PLACE}`
}
