/**
 * Turns the `runAt` of a caller into the times that a store gets: see `NewMessage.readyAt`.
 */
import type { EnqueueOptions } from '../../contract/api/entry.ts'
import type { NewMessage } from '../../contract/driver/driver.ts'
import { dateNow, readEndOfWait } from '../../contract/validation/instants.ts'
import type { AnyQueue } from './open-queue.ts'

export type Times = Pick<NewMessage, 'delayMs' | 'readyAt'>

/**
 * A date that has passed for this process is ready at once, also if the clock of the store is behind. But if the queue object has just
 * sent messages that wait for this date, the new one must not overtake them.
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
