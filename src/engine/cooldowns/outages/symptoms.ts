/**
 * Reads from an error whether a service may be down. Clients wrap their errors, so this follows `cause`, `response` and `errors`.
 */

/** `'down'`: the service took no call, so the payload cannot be at fault. `'unclear'`: a bad payload can cause this error too. */
export type Symptom = 'down' | 'unclear'

/** By code, status or name. `57P0x` and `53300` are PostgreSQL's, and `MaxRetriesPerRequestError` is that of ioredis. */
const DOWN =
  /^(ERR_MILLRACE_OUTAGE|503|ECONNREFUSED|ENOTFOUND|EAI_AGAIN|E(HOST|NET)UNREACH|UND_ERR_CONNECT_TIMEOUT|57P0[13]|53300|MaxRetriesPerRequestError)$/
const UNCLEAR =
  /^(408|429|5\d\d|ECONN(RESET|ABORTED)|EPIPE|ERR_(BAD_RESPONSE|CANCELED)|ETIMEDOUT|UND_ERR_SOCKET|57P02|57014|25006|08\w{3}|\w*TimeoutError)$/
/** pg and ioredis give some errors no code, and users of `fetch` put the status into a text. */
const UNCLEAR_TEXT =
  /timed out|read timeout|timeout exceeded|service unavailable|bad gateway|isn't writeable|connection (terminated|is closed|error)|^(LOADING|OOM|READONLY|CLUSTERDOWN) |\b(HTTP|status)\D{0,10}5\d\d\b/i
/** An error may be its own cause. */
const MAX_ERRORS = 12

interface Fields
  extends Partial<Record<'name' | 'message' | 'code' | 'status' | 'statusCode' | 'cause' | 'errors', unknown>> {
  readonly response?: Fields
  readonly $metadata?: { readonly httpStatusCode?: unknown }
}

/** Throws if a getter of the error does. */
export function symptomOf(error: unknown): Symptom | undefined {
  const chain = [error]
  let symptom: Symptom | undefined
  for (let at = 0; at < Math.min(chain.length, MAX_ERRORS); at += 1) {
    const { name, message, code, status, statusCode, response, $metadata, cause, errors } = (chain[at] ?? {}) as Fields
    const marks = [name, code, status, statusCode, $metadata?.httpStatusCode].map(String)
    if (marks.some((mark) => DOWN.test(mark))) return 'down'
    if (marks.some((mark) => UNCLEAR.test(mark)) || UNCLEAR_TEXT.test(String(message))) symptom = 'unclear'
    chain.push(...[cause, response, errors].flat().filter(Boolean).slice(0, MAX_ERRORS))
  }
  return symptom
}
