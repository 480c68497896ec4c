/**
 * Writes and parses what `deadLetter({ to })` records when it moves a dead letter to another queue. The moved message
 * gets headers that name its origin, and the original queue keeps an outcome that names the target.
 * `requeue({ from })`, the dashboard and the diagnosis read both.
 */

type Headers = Readonly<Record<string, string>>

/**
 * Where and why a moved dead letter failed, according to its headers. Any producer can write these headers, so do not
 * trust them.
 */
export interface Origin {
  readonly queue: string
  readonly id: string
  readonly reason: string
  readonly attempts: number
  /**
   * If the dead letter is a row that a split has set aside, the row's index. Such a row is not a whole message of
   * `queue`.
   */
  readonly part?: string
}

/**
 * The header that says in which form a moved dead letter's payload is stored. Its value is `TRANSFORMED`, `KEPT` or a
 * result of `storedAs`.
 */
export const MARK_HEADER = 'millrace-transformed'

/**
 * The value of `MARK_HEADER` if the original payload cannot be restored. Either the stored payload is the output of a
 * schema that would change or reject it a second time, or the target queue's codec has changed it.
 */
export const TRANSFORMED = 'true'

/** The value of `MARK_HEADER` that versions 0.14.0 and 0.15.0 wrote if the dead letter kept its original bytes. */
export const KEPT = ''

/** Returns the value of `MARK_HEADER` for a dead letter whose bytes were encoded by this codec. */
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

/**
 * Returns the headers that a moved dead letter had in its original queue, by removing those that the move has added.
 */
export function ownHeadersOf(headers: Headers | undefined, origin: Origin): Headers {
  const added = [...Object.keys(headersOfOrigin(origin)), MARK_HEADER]
  return Object.fromEntries(Object.entries(headers ?? {}).filter(([name]) => !added.includes(name)))
}

export interface Move {
  readonly movedTo: string
  readonly reason: string
}

const MOVED = 'moved to queue '
/**
 * A move to another store is recorded as an ack whose result begins with this prefix. All releases use the same prefix.
 */
export const MOVED_RESULT = `\0${MOVED}"`

export function describeMove({ movedTo, reason }: Move): string {
  return `${MOVED}${JSON.stringify(movedTo)}: ${reason}`
}

/**
 * Parses the stored result of an ack that records a move to another store. Returns `undefined` for the ordinary result
 * of a handler.
 */
export function moveIn(result: Uint8Array | undefined): Move | undefined {
  const text = result?.[0] === 0 ? new TextDecoder().decode(result) : ''
  if (!text.startsWith(MOVED_RESULT)) return undefined
  const [, name, reason = ''] = /("(?:[^"\\]|\\["\\bfnrt]|\\u[\da-f]{4})*"): (.*)/s.exec(text) ?? []
  return name === undefined ? undefined : { movedTo: JSON.parse(name), reason }
}
