/**
 * Reads from an error whether a service may be down. Clients wrap their errors, so this also reads the errors inside.
 *
 * A *mark* is the name, the code or the status of an error. Its text counts too, because pg and ioredis give some errors no mark.
 */

/** `'down'`: the service took no call, so the payload cannot be at fault. `'unclear'`: a bad payload can cause this error too. */
export type Symptom = 'down' | 'unclear'

const DOWN_MARKS = [
  /^(ERR_MILLRACE_OUTAGE|503|ECONNREFUSED|ENOTFOUND|EAI_AGAIN|E(HOST|NET)UNREACH|UND_ERR_CONNECT_TIMEOUT)$/,
  // PostgreSQL stops, starts or has too many clients. ioredis has given up reconnecting.
  /^(57P0[13]|53300|MaxRetriesPerRequestError)$/,
]
const UNCLEAR_MARKS = [
  /^(408|429|5\d\d|ECONN(RESET|ABORTED)|EPIPE|ETIMEDOUT|UND_ERR_SOCKET)$/,
  // Much code times its calls out with an `AbortController`.
  /^(\w*Timeout(Error)?|AbortError|ERR_CANCELED)$/,
  // AWS throttles with the status 400.
  /Throttl(ed|ing)|ThroughputExceeded/,
  // PostgreSQL has crashed, has timed out, is read-only, or lacks disk space or memory.
  /^(57P02|57014|55P03|25006|53[12]00)$/,
]
/** PgBouncer gives all its errors the code 08P01. PostgreSQL gives that code to a query with too few or too many values. */
const LOST_CONNECTION = /^08\w{3}$/
const DOWN_TEXTS = [
  /^(LOADING|CLUSTERDOWN|MASTERDOWN) /,
  /^(Stream isn't writeable|Cluster isn't ready|All sentinels are unreachable|None of startup nodes)/,
]
const UNCLEAR_REPLY = /^(OOM|READONLY|BUSY|MISCONF|NOREPLICAS|TRYAGAIN|ERR max number of clients) /
const UNCLEAR_TEXTS = [
  /timed out|(read|socket) timeout|timeout (exceeded|expired)/i,
  /connection (terminated|is closed|error)|stream has been aborted/i,
  // Users of `fetch` put the status into a text.
  /service unavailable|bad gateway|\b(HTTP|status)[^\d/]{0,10}(408|429|5\d\d)\b/i,
]
/** An error may be its own cause. */
const MAX_ERRORS = 12

type Field = 'name' | 'code' | 'status' | 'statusCode' | 'message' | 'syscall' | 'routine'
type Wrapper = 'cause' | 'response' | 'errors' | 'previousErrors'

interface Fields extends Partial<Record<Field | Wrapper, unknown>> {
  readonly $metadata?: { readonly httpStatusCode?: unknown }
}

/** Throws if a getter of the error does. */
export function symptomOf(error: unknown): Symptom | undefined {
  const chain = [(error ?? {}) as Fields]
  let symptom: Symptom | undefined
  for (const [at, each] of chain.entries()) {
    const own = ownSymptomOf(each)
    if (own === 'down') return own
    symptom ??= own
    if (at === MAX_ERRORS) break
    const inner = [each.cause, each.response, each.errors, each.previousErrors].flat()
    chain.push(...(inner.filter(Boolean).slice(0, MAX_ERRORS) as Fields[]))
  }
  return symptom
}

function ownSymptomOf(error: Fields): Symptom | undefined {
  const marks = [error.name, error.code, error.status, error.statusCode, error.$metadata?.httpStatusCode].map(String)
  const text = String(error.message)
  const hasMark = (pattern: RegExp): boolean => marks.some((mark) => pattern.test(mark))
  const says = (pattern: RegExp): boolean => pattern.test(text)
  if (error.syscall === 'connect' || DOWN_MARKS.some(hasMark) || DOWN_TEXTS.some(says)) return 'down'
  if (UNCLEAR_MARKS.some(hasMark) || says(UNCLEAR_REPLY)) return 'unclear'
  // A server has refused this very call, and its text may quote the payload. Only PostgreSQL itself names a `routine`.
  if (hasMark(/^(4\d\d|ReplyError)$/) || error.routine) return undefined
  return hasMark(LOST_CONNECTION) || UNCLEAR_TEXTS.some(says) ? 'unclear' : undefined
}
