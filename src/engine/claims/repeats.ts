/**
 * Warns when finished work is thrown away and no attempt is counted. No limit ends such repeats, and no failure shows them.
 */
import { describeName } from '../../contract/safe-text.js'
import type { Command } from './commands.js'
import type { HeldClaim } from './held-claim.js'
import type { Lease } from './lease.js'

/** A whole message loses little when it goes back, so it may do that a few times in silence. */
const QUIET_RETURNS = 10

export function warnIfRepeating(held: HeldClaim & { readonly lease: Lease }, command: Command): void {
  const isUncounted = command.kind === 'release' || (command.kind === 'requeue' && !command.countAttempt)
  if (!isUncounted || held.isStopping || held.abortReason) return
  const lostWork = describeLostWork(held)
  if (!lostWork) return
  const message = `message ${describeName(held.claim.id)} goes back uncounted, and may repeat for ever. ${lostWork}`
  held.reporter.emit({ type: 'backend-warning', code: 'MILLRACE_STALLED', message })
}

function describeLostWork({
  claim,
  lease,
  callsPassed,
  mayGoBack,
}: HeldClaim & { readonly lease: Lease }): string | undefined {
  if (lease.partsDone > 0)
    return `Its ${lease.partsDone} finished parts will run again. To keep them, store the parts as messages with toQueue.`
  const returns = claim.deliveryCount - claim.attempt
  if (callsPassed === 0 || mayGoBack || returns < QUIET_RETURNS) return undefined
  return `Its earlier steps have run ${returns + 1} times. If two steps call one service, make them one step.`
}
