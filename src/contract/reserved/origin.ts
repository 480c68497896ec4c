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
   * Present if the dead letter is not a whole message of `queue`, but one failed row of a split message, which the
   * `setAside` option has moved. The value is the index of that row.
   */
  readonly part?: string
}

/**
 * When `deadLetter({ to })` moves a dead letter to another queue, this header says in which form the payload is stored
 * there, so that a requeue knows whether it can restore the original. Its value is `TRANSFORMED`, `KEPT` or a result of
 * `storedAs`.
 */
export const MARK_HEADER = 'millrace-transformed'

/**
 * The value of `MARK_HEADER` if the original payload of a moved dead letter cannot be restored. That happens in two
 * cases. The stored payload is the output of the original queue's schema, and that schema would change or reject it if
 * it were enqueued again. Or the codec of the dead-letter queue has changed the payload.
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
 * When a dead letter is moved to a queue in another store, its original message is acked with a special result that
 * records the move. That result begins with this prefix. All releases use the same prefix.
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
