/**
 * Recovers from the failed call of one message: calls the function again, or settles the message by the failure policies.
 */
import type { AnyDelivery } from '../claim/delivery.js'
import { decide, report } from './decide.js'
import { type FailedCall, runAgain, waitForRetry } from './failed-call.js'

/** `message` is the only unsettled member of the call, or has ended already. */
export async function recoverMessage(message: AnyDelivery, call: FailedCall): Promise<unknown> {
  const { caller, error, refusal, number } = call
  if (refusal) return call.waitOut(refusal)

  const decision = await decide(message, error, number)
  if (call.unsettled.length === 0) return report(message, error, decision)
  if (decision.kind !== 'again') return caller.fail(message, error, decision)

  report(message, error, decision)
  await waitForRetry(caller, [message], decision.delayMs)
  return runAgain(caller, [message], number + 1, 'asked')
}
