/**
 * Runs a user's `cleanUp`. Its failure changes nothing about the message, whose work has ended.
 */
import { isolate } from '../../contract/background.js'
import { HandlerTimeoutError } from '../../contract/errors.js'
import { deferred } from '../async/deferred.js'
import type { HeldClaim } from '../claims/held-claim.js'
import { allOf, hasPromises } from '../work/results.js'

/**
 * Never rejects. A stop waits for the clean-up as for a handler of `held`. Like a handler that ignores its signal, the clean-up is given
 * up after `timeoutMs` and the grace.
 */
export async function runCleanUp(
  held: HeldClaim,
  cleanUp: () => unknown,
  timeoutMs: number | undefined,
): Promise<void> {
  const { queue, options, reporter, claim } = held
  const timeIsUp = deferred<never>()
  const giveUp = (): void => timeIsUp.reject(new HandlerTimeoutError(timeoutMs as number))
  const timer =
    timeoutMs === undefined ? undefined : queue.clock.after(timeoutMs + options.graceMs, giveUp, { unref: true })
  held.beginWork()
  try {
    await Promise.race([callAndAwait(cleanUp), timeIsUp.promise])
  } catch (error) {
    reporter.emit({ type: 'error', error, cleanUpOf: claim.id })
  }
  timer?.stop()
  held.endWork()
}

/** `files.map(remove)` returns an array of promises. Without a handler, one that rejects would end the process. */
async function callAndAwait(cleanUp: () => unknown): Promise<void> {
  const result = await isolate(cleanUp)
  if (hasPromises(result)) await allOf(result)
}
