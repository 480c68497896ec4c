/**
 * Defines the one-byte marker that an ack stores when the handler returned a value, but `storeResult` was not set.
 * `queue.outcome()` can then explain why the result is missing.
 *
 * The byte is how an error about an unstorable result (`resultError`) with an empty text is encoded. So older releases
 * also read it as "no result". Many handlers return a value by accident, so acks with the marker are common. A store's
 * fast path for acks without a result must therefore support the marker too.
 */
import type { SettleCommand } from '../driver/changes.ts'

export const UNSTORED_RESULT: Uint8Array = Uint8Array.of(0)

export function hasResult(command: SettleCommand): boolean {
  return command.kind === 'ack' && command.result !== undefined
}

export function isUnstored(result: Uint8Array | undefined): boolean {
  return result?.length === 1 && result[0] === 0
}
