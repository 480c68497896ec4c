/**
 * Decides from the stored text of an error whether it indicates an outage or a bug. The store keeps only that text, as
 * `describeReason` formats it, and not the error object. So this file extracts the error codes from the text, and then
 * classifies them with `symptoms.ts`.
 */
import { isBug } from '../../../contract/errors/bugs.ts'
import { symptomOf } from './symptoms.ts'

const MAX_LENGTH = 1_000

/**
 * Whether the text of a stored error indicates an outage, judging by the error names, codes and HTTP statuses in it.
 */
export function looksLikeOutage(error: string): boolean {
  const message = error.slice(0, MAX_LENGTH)
  const codes = message.match(/\b(?:E[A-Z_]{4,}|UND_ERR_\w+|[A-Z]\w*Error)\b|(?<=\b(?:code|status|HTTP) )\w+/g) ?? []
  if (/\bOutage: /.test(message)) return true
  return symptomOf({ message: message.replace(/^\w+: /, ''), code: codes }) !== undefined
}

/**
 * Whether the error of a waiting call is a programming error, so that the call waits for a code fix instead of a
 * service. The name alone is not enough, because `fetch` also throws a `TypeError`.
 */
export function looksLikeBug(error: string): boolean {
  return isBug({ name: /^\w+/.exec(error)?.[0] }) && !looksLikeOutage(error)
}
