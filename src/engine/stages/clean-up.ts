/**
 * Runs a user's `cleanUp`. Its failure changes nothing about the message, whose work has ended.
 */

import { HandlerTimeoutError } from '../../contract/errors/errors.ts'
import { isolate } from '../../contract/runtime/background.ts'
import type { GiveUp } from '../claim/handlers.ts'
import type { HeldClaim } from '../claim/held-claim.ts'
import { Listener } from '../claim/listener.ts'
import { allOf, hasPromises } from '../step/results.ts'

/**
 * Never rejects. A stop waits for the clean-up as for a handler of `held`. After `timeoutMs` and the grace, the worker warns.
 *
 * A split must still `'wait'` then. Otherwise its clean-up could delete the files of the next attempt.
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

/** `files.map(remove)` returns an array of promises. Without a handler, one that rejects would end the process. */
async function callAndAwait(cleanUp: () => unknown): Promise<void> {
  const result = await isolate(cleanUp)
  if (hasPromises(result)) await allOf(result)
}
