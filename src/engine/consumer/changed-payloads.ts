/**
 * Warns when a handler gets another payload than its producer has stored. A refusal would make dead letters for a field that the
 * handler may never read.
 */
import { json } from '../../contract/codec.js'
import { changeIn } from '../../contract/json-changes.js'
import { describeName } from '../../contract/safe-text.js'
import type { HeldClaim } from '../claims/held-claim.js'
import type { OpenQueue } from '../store/open-queue.js'

/** The warning shows no value, because a payload may be secret. */
export function warnIfChanged({ queue, claim, options, reporter }: HeldClaim): void {
  // A client of the HTTP server gets the stored bytes.
  if ((queue as OpenQueue<unknown>).codec !== json() || options.leavesProcess) return
  const change = changeIn(claim.bytes)
  if (!change) return
  const where = change.kind === 'number' && change.name !== undefined ? ` at ${describeName(change.name)}` : ''
  const problem =
    change.kind === 'text'
      ? 'has text that is no UTF-8, so its payload has U+FFFD instead. Send UTF-8, or give the source a codec for that charset.'
      : `has a number${where} with more digits than JavaScript keeps, so its payload has another one. Send it as a string.`
  const message = `message ${describeName(claim.id)} ${problem}`
  reporter.emit({ type: 'backend-warning', code: 'MILLRACE_PAYLOAD_CHANGED', message })
}
