/** Reads from an error whether a service may be down. `protocols.ts` has the codes and the texts. */
import { errorsIn, type Fields, isScalar, textsIn } from '../../observe/contents.ts'
import { type Pattern, PROTOCOLS } from './protocols.ts'

/**
 * - `'down'`: the service took no call, so the payload cannot be at fault.
 * - `'unclear'`: a bad payload can cause this error too.
 * - `'bug'`: a step of a run waits for a fix, as `contract/errors/bugs.ts` explains. No error shows this by itself.
 */
export type Symptom = 'down' | 'unclear' | 'bug'

const TABLE = Object.values(PROTOCOLS)
const CODE_FIELDS = ['name', 'code', 'originalCode', 'codeName', 'errorLabels', 'status', 'statusCode']

/** Codes come before texts, and a text does not count where it quotes the payload. Throws if a getter of the error does. */
export function symptomOf(error: unknown, payload?: unknown): Symptom | undefined {
  const errors = errorsIn(error, payload).map((fields) => new Evidence(fields, payload))
  if (errors.some((each) => each.fits('down'))) return 'down'
  if (errors.some((each) => each.fits('unclear') || each.fits('later'))) return 'unclear'
  // The wrappers of a rejection repeat its text, or add the values of the query.
  const credible = errors.slice(errors.findLastIndex((each) => each.fits('rejected')) + 1)
  if (credible.some((each) => each.says('downTexts'))) return 'down'
  if (credible.some((each) => each.says('unclearTexts'))) return 'unclear'
  const innermost = credible.at(-1)
  return innermost?.says('bareTexts') && !innermost.describesCause ? 'unclear' : undefined
}

/** Whether an unclear error is that of a throttled call, which has had no effect. */
export function saysLater(error: unknown, payload?: unknown): boolean {
  return errorsIn(error, payload).some((fields) => new Evidence(fields, payload).fits('later'))
}

/** Compares one error, without its inner errors, with a column of the table. */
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

  /** Supabase keeps the text of a cause in `details`. */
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

  /** Whether the field still has the words without its quotes from the payload. */
  #hasOwnWords(field: string, words: RegExp): boolean {
    const text = this.#textOf(field)
    if (!words.test(text)) return false
    // A payload that has the whole text quotes the error instead, as when a handler notes its last failure there.
    const quotes = textsIn(this.payload).filter((quote) => quote !== text && words.test(quote))
    return words.test(quotes.reduce((rest, quote) => rest.replaceAll(quote, '…'), text))
  }

  #textOf(field: string): string {
    const value = this.error[field]
    return isScalar(value) ? String(value) : ''
  }
}
