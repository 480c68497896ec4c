/**
 * Warns when a handler gets another payload than its producer has stored. A refusal would make dead letters for a field that the
 * handler may never read.
 */
import { JSON_CODEC, LOOSE_JSON_CODEC } from '../../contract/codecs/codec.ts'
import { changeIn } from '../../contract/codecs/json-changes.ts'
import type { HeldClaim } from '../claim/held-claim.ts'

export function warnIfChanged({ queue, claim, options, reporter }: HeldClaim): void {
  const { codec } = queue
  // A client of the HTTP server gets the stored bytes.
  if ((codec !== JSON_CODEC && codec !== LOOSE_JSON_CODEC) || options.leavesProcess) return
  const change = changeIn(claim.bytes)
  if (change) reporter.warn('long-number', { id: claim.id, field: change.name })
}
