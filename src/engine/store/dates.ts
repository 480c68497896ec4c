/**
 * Converts the `runAt` or `delayMs` option of an enqueue into the time fields that a driver gets. `messages.ts` and
 * `workflow/start.ts` call it. See `NewMessage.readyAt`.
 */
import type { EnqueueOptions } from '../../contract/api/entry.ts'
import type { NewMessage } from '../../contract/driver/driver.ts'
import { dateNow, readEndOfWait } from '../../contract/validation/instants.ts'
import type { AnyQueue } from './open-queue.ts'

export type Times = Pick<NewMessage, 'delayMs' | 'readyAt'>

/**
 * Returns the time fields for a message. A `runAt` that is in the past for this process makes the message ready
 * immediately, even if the store's clock is behind. There is one exception: if the latest delayed message of this queue
 * had the same `runAt`, that time is still sent to the store. Otherwise the new message could overtake the earlier one.
 */
export function timesOf(
  queue: AnyQueue,
  { runAt, delayMs = 0 }: Pick<EnqueueOptions, 'runAt' | 'delayMs'>,
  now?: number,
): Times {
  if (runAt === undefined) return { delayMs: Math.max(delayMs, 0) }
  now ??= dateNow(queue.clock)
  const readyAt = readEndOfWait(runAt, 'runAt', now)
  if (readyAt > now) queue.lastRunAt = readyAt
  return readyAt === queue.lastRunAt ? { delayMs: Math.max(readyAt - now, 0), readyAt } : { delayMs: 0 }
}
