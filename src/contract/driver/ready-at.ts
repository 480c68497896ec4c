/**
 * Decides how a store computes when a delayed message becomes ready. A new message can carry both an absolute time
 * (`readyAt`) and a relative delay (`delayMs`). The absolute time is more exact, but is wrong if the producer's clock
 * differs much from the store's. All stores use this rule. For Redis, the Lua function `Dates.plan` repeats it.
 */
import type { NewMessage } from './changes.ts'

/**
 * The largest difference between the producer's and the store's clock at which `runAt` is compared with the store's
 * clock. With a larger difference, as under a test's fake date, the message waits `runAt - Date.now()` milliseconds, as
 * measured by the producer.
 * @limit A message
 */
export const MAX_CLOCK_GAP_MS = 300_000

/**
 * Returns `readyAt`, or `undefined` if the producer's and the store's clocks are too far apart. `sentAt` is the time
 * from which `delayMs` counts, by the store's clock.
 */
export function agreedReadyAt(
  { delayMs, readyAt }: Pick<NewMessage, 'delayMs' | 'readyAt'>,
  sentAt: number,
): number | undefined {
  return readyAt !== undefined && Math.abs(sentAt + delayMs - readyAt) < MAX_CLOCK_GAP_MS ? readyAt : undefined
}
