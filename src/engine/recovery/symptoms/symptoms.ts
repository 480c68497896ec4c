/**
 * Infers from a thrown error whether a service may be down. `outlastOutages` uses the result, the "symptom", to decide
 * whether a failure costs an attempt. The known codes and texts are in `protocols.ts`.
 */
import { errorsIn, type Fields, isScalar, textsIn } from '../../observe/contents.ts'
import { type Pattern, PROTOCOLS } from './protocols.ts'

/**
 * What an error says about the service that was called.
 *
 * - `'down'`: the service did not accept the call, so the payload cannot be at fault.
 * - `'unclear'`: an outage can cause this error, but so can a bad payload.
 * - `'bug'`: a workflow step waits for a code fix, as `contract/errors/bugs.ts` explains. `symptomOf` never returns
 *   this.
 */
export type Symptom = 'down' | 'unclear' | 'bug'

const TABLE = Object.values(PROTOCOLS)
const CODE_FIELDS = ['name', 'code', 'originalCode', 'codeName', 'errorLabels', 'status', 'statusCode']

/**
 * Classifies an error and its inner errors. Codes take precedence over texts, and text that only quotes the payload is
 * ignored. Throws if a getter of the error throws.
 */
export function symptomOf(error: unknown, payload?: unknown): Symptom | undefined {
  const errors = errorsIn(error, payload).map((fields) => new Evidence(fields, payload))
  if (errors.some((each) => each.fits('down'))) return 'down'
  if (errors.some((each) => each.fits('unclear') || each.fits('later'))) return 'unclear'
  // If a server has rejected this particular call, do not search that error's text for signs of an outage, because it
  // may quote the payload. The same goes for the errors that wrap it, which may repeat that text or add the query's
  // values.
  const credible = errors.slice(errors.findLastIndex((each) => each.fits('rejected')) + 1)
  if (credible.some((each) => each.says('downTexts'))) return 'down'
  if (credible.some((each) => each.says('unclearTexts'))) return 'unclear'
  const innermost = credible.at(-1)
  return innermost?.says('bareTexts') && !innermost.describesCause ? 'unclear' : undefined
}

/**
 * Whether the error says that the service has throttled the call, as with HTTP 429, so that the call has had no effect.
 */
export function saysLater(error: unknown, payload?: unknown): boolean {
  return errorsIn(error, payload).some((fields) => new Evidence(fields, payload).fits('later'))
}

/** Matches one error, without its inner errors, against the known errors in `protocols.ts`. */
class Evidence {
  readonly error: Fields
  readonly payload: unknown
  readonly #codes: string[]

  constructor(error: Fields, payload: unknown) {
    this.error = error
    this.payload = payload
    const statusOfAws = (error as { $metadata?: { httpStatusCode?: unknown } }).$metadata?.httpStatusCode
    this.#codes = [...CODE_FIELDS.flatMap((field) => error[field]), statusOfAws].filter(isScalar).map(String)
  }

  fits(column: 'down' | 'unclear' | 'later' | 'rejected'): boolean {
    const fits = (pattern: Pattern): boolean => Object.entries(pattern).every((entry) => this.#matches(...entry))
    return TABLE.some((protocol) => protocol[column]?.some(fits))
  }

  /**
   * Whether the error's text matches one of the known texts of this kind in `protocols.ts`. It also checks `details`,
   * where Supabase keeps the text of a cause.
   */
  says(column: 'downTexts' | 'unclearTexts' | 'bareTexts'): boolean {
    const says = (words: RegExp): boolean => this.#hasOwnWords('message', words) || this.#hasOwnWords('details', words)
    return TABLE.some((protocol) => protocol[column]?.some(says))
  }

  get describesCause(): boolean {
    return this.#textOf('details').includes('Caused by')
  }

  #matches(field: string, wanted: RegExp): boolean {
    if (field === 'code') return this.#codes.some((code) => wanted.test(code))
    if (field === 'class') return wanted.test(this.error.constructor?.name)
    return field === 'message' ? this.#hasOwnWords(field, wanted) : wanted.test(this.#textOf(field))
  }

  /** Whether the field still matches `words` after any text that it quotes from the payload is removed. */
  #hasOwnWords(field: string, words: RegExp): boolean {
    const text = this.#textOf(field)
    if (!words.test(text)) return false
    // Collect the payload's strings that the error may be quoting. Skip a string that equals the error's whole text:
    // there the payload is quoting the error, for example because a handler saved its last failure in it.
    const quotes = textsIn(this.payload).filter((quote) => quote !== text && words.test(quote))
    return words.test(quotes.reduce((rest, quote) => rest.replaceAll(quote, '…'), text))
  }

  #textOf(field: string): string {
    const value = this.error[field]
    return isScalar(value) ? String(value) : ''
  }
}
