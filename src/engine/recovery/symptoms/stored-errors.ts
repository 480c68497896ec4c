/** Reads the symptom of an error that the store has only as the text of `describeReason`. */
import { isBug } from '../../../contract/errors/bugs.ts'
import { symptomOf } from './symptoms.ts'

const MAX_LENGTH = 1_000

/** Finds the names, codes and statuses of the text's errors again. */
export function looksLikeOutage(error: string): boolean {
  const message = error.slice(0, MAX_LENGTH)
  const codes = message.match(/\b(?:E[A-Z_]{4,}|UND_ERR_\w+|[A-Z]\w*Error)\b|(?<=\b(?:code|status|HTTP) )\w+/g) ?? []
  if (/\bOutage: /.test(message)) return true
  return symptomOf({ message: message.replace(/^\w+: /, ''), code: codes }) !== undefined
}

/** For the error of a call that waits as in an outage: whether it waits for a fix, and for no service. `fetch` throws a `TypeError` too. */
export function looksLikeBug(error: string): boolean {
  return isBug({ name: /^\w+/.exec(error)?.[0] }) && !looksLikeOutage(error)
}
