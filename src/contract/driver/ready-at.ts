/**
 * When a store takes the `readyAt` of a new message, and when its `delayMs`. `Dates.plan` repeats the rule in Lua.
 */
import type { NewMessage } from './changes.ts'

/**
 * How far the clock of a producer may be from that of the store, for the store's clock to decide about a `runAt`. Beyond that, as under
 * the fake date of a test, the message waits as long as the producer has expected.
 * @limit A message
 */
export const MAX_CLOCK_GAP_MS = 300_000

/** Returns `readyAt`, unless the clocks are too far apart. `sentAt` is the time of the store from which `delayMs` counts. */
export function agreedReadyAt(
  { delayMs, readyAt }: Pick<NewMessage, 'delayMs' | 'readyAt'>,
  sentAt: number,
): number | undefined {
  return readyAt !== undefined && Math.abs(sentAt + delayMs - readyAt) < MAX_CLOCK_GAP_MS ? readyAt : undefined
}
