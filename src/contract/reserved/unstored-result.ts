/**
 * The mark that an outcome has in place of a value that its handler has returned without `storeResult`. It is a stored reason without a text,
 * so each release reads it as no result. Many handlers return a value by accident, so the quick acks of a store must take it too.
 */
import type { SettleCommand } from '../driver/changes.ts'

export const UNSTORED_RESULT: Uint8Array = Uint8Array.of(0)

export function hasResult(command: SettleCommand): boolean {
  return command.kind === 'ack' && command.result !== undefined
}

export function isUnstored(result: Uint8Array | undefined): boolean {
  return result?.length === 1 && result[0] === 0
}
