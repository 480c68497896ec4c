/**
 * Warns when parsing JSON changes a long number, so that the handler gets a different payload than the producer stored.
 * The `Inbox` calls it for each message. It only warns, because an error would dead-letter messages over a field that
 * the handler may never read.
 */
import { JSON_CODEC, LOOSE_JSON_CODEC } from '../../contract/codecs/codec.ts'
import { changeIn } from '../../contract/codecs/json-changes.ts'
import type { HeldClaim } from '../claim/held-claim.ts'

export function warnIfChanged({ queue, claim, options, reporter }: HeldClaim): void {
  const { codec } = queue
  // No warning is needed for a client of the HTTP server (`leavesProcess`), which gets the stored bytes unchanged.
  if ((codec !== JSON_CODEC && codec !== LOOSE_JSON_CODEC) || options.leavesProcess) return
  const change = changeIn(claim.bytes)
  if (change) reporter.warn('long-number', { id: claim.id, field: change.name })
}
