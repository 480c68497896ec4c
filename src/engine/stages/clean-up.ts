/**
 * Runs the `cleanUp` function that a user has passed to an operator such as `mapPayload` or `flatMapPayload`. If that
 * function throws, the error is only reported. The message does not fail, because the work on it has already ended.
 */

import { HandlerTimeoutError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import type { GiveUp } from '../claim/handlers.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { Listener } from '../claim/listener.ts'
import { allOf, hasPromises } from '../step/results.ts'

/**
 * Runs the user's `cleanUp`, and never rejects. A shutdown waits for it as it would for a running handler of the
 * message `held`.
 *
 * `whenLate` says what happens if `cleanUp` is still running after `timeoutMs` plus the grace period. `'give-up'`
 * reports a timeout and returns. `'wait'` warns and keeps waiting. `flatMapPayload` and `mapParts` must wait, because
 * their clean-up could otherwise delete the files of the message's next attempt.
 */
export async function runCleanUp(
  held: HeldClaim,
  cleanUp: () => unknown,
  timeoutMs: number | undefined,
  whenLate: 'wait' | 'give-up',
): Promise<void> {
  const { queue, options, reporter, claim } = held
  const timeIsUp = Promise.withResolvers<never>()
  const onLate = (): void => {
    if (whenLate === 'give-up') return timeIsUp.reject(new HandlerTimeoutError(timeoutMs as number))
    reporter.warn('slow-clean-up', claim)
  }
  const timer =
    timeoutMs === undefined ? undefined : queue.clock.after(timeoutMs + options.graceMs, onLate, { unref: true })
  const giveUp: GiveUp = new Listener((why) => why === 'overdue' || held.abortGivenUp())
  held.handlers.onGiveUp(giveUp)
  held.beginWork()
  try {
    await Promise.race([callAndAwait(cleanUp), timeIsUp.promise])
  } catch (error) {
    reporter.emit({ type: 'error', error, cleanUpOf: claim.id })
  }
  timer?.stop()
  giveUp.remove()
  held.endWork()
}

/**
 * Calls `cleanUp`, and also awaits a returned array of promises, such as `files.map(remove)`. An unhandled rejection
 * among them would crash the process.
 */
async function callAndAwait(cleanUp: () => unknown): Promise<void> {
  const result = await isolate(cleanUp)
  if (hasPromises(result)) await allOf(result)
}
