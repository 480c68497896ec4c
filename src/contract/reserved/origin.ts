/**
 * The traces of `deadLetter({ to })`: a routed letter has headers that name its origin, and its first queue keeps the
 * move as an outcome.
 */

type Headers = Readonly<Record<string, string>>

/** Where a message has failed, according to its headers. Any producer can write these headers, so they prove nothing. */
export interface Origin {
  readonly queue: string
  readonly id: string
  readonly reason: string
  readonly attempts: number
  /** The index of a row that a split has set aside. Such a row is not a message of `queue`. */
  readonly part?: string
}

/** The header with a letter's mark. */
export const MARK_HEADER = 'millrace-transformed'

/**
 * Marks a letter that would not return as it has left. Its payload is the output of a schema that would change or refuse
 * that output, or the codec of the other queue has changed the payload.
 */
export const TRANSFORMED = 'true'

/** With this mark, 0.14.0 and 0.15.0 have stored a letter that kept its bytes. */
export const KEPT = ''

/** Marks a letter whose bytes this codec has written. */
export function storedAs(codec: string): string {
  return `stored as ${codec}`
}

export function markIn(headers: Headers | undefined): string | undefined {
  return headers?.[MARK_HEADER]
}

export function isTransformed({ headers }: { readonly headers?: Headers | undefined }): boolean {
  return markIn(headers) === TRANSFORMED
}

export function headersOfOrigin({ queue, id, reason, attempts }: Origin): Headers {
  return {
    'millrace-reason': reason,
    'millrace-attempts': String(attempts),
    'millrace-queue': queue,
    'millrace-id': id,
  }
}

export function originOf(headers: Headers = {}): Origin | undefined {
  const { 'millrace-queue': queue, 'millrace-id': id, 'millrace-reason': reason = '', 'millrace-part': part } = headers
  if (queue === undefined || id === undefined) return undefined
  const count = Number(headers['millrace-attempts'])
  const attempts = Number.isSafeInteger(count) && count > 0 ? count : 0
  return { queue, id, reason, attempts, ...(part !== undefined && { part }) }
}

/** Returns the headers that a routed letter had in its first queue. */
export function ownHeadersOf(headers: Headers | undefined, origin: Origin): Headers {
  const added = [...Object.keys(headersOfOrigin(origin)), MARK_HEADER]
  return Object.fromEntries(Object.entries(headers ?? {}).filter(([name]) => !added.includes(name)))
}

export interface Move {
  readonly movedTo: string
  readonly reason: string
}

const MOVED = 'moved to queue '
/** A move to another store ends its message with an ack. In each release, the result of that ack begins like this. */
export const MOVED_RESULT = `\0${MOVED}"`

export function describeMove({ movedTo, reason }: Move): string {
  return `${MOVED}${JSON.stringify(movedTo)}: ${reason}`
}

/** Reads a move from the stored result of an ack. Returns `undefined` for the result of a handler. */
export function moveIn(result: Uint8Array | undefined): Move | undefined {
  const text = result?.[0] === 0 ? new TextDecoder().decode(result) : ''
  if (!text.startsWith(MOVED_RESULT)) return undefined
  const [, name, reason = ''] = /("(?:[^"\\]|\\["\\bfnrt]|\\u[\da-f]{4})*"): (.*)/s.exec(text) ?? []
  return name === undefined ? undefined : { movedTo: JSON.parse(name), reason }
}
