/**
 * Defines the one-byte marker that an ack stores when the handler returned a value, but `storeResult` was not set.
 * `queue.outcome()` can then explain why the result is missing.
 *
 * The byte is the encoding of a `resultError` with an empty text, so every release reads it as "no result". Many
 * handlers return a value by accident, so the fast ack paths of the stores must support the marker too.
 */
import type { SettleCommand } from '../driver/changes.ts'

export const UNSTORED_RESULT: Uint8Array = Uint8Array.of(0)

export function hasResult(command: SettleCommand): boolean {
  return command.kind === 'ack' && command.result !== undefined
}

export function isUnstored(result: Uint8Array | undefined): boolean {
  return result?.length === 1 && result[0] === 0
}
