/**
 * Tells a driver whether the caller of a request still waits.
 *
 * A request may wait inside a driver: for a connection, a lock or an earlier request. If its caller gives up meanwhile,
 * the driver must not send the request.
 */

/** An `AbortSignal` is a caller too. The engine creates no signal for each request, because signals are slow. */
export interface Caller {
  /** Whether the caller has given up. */
  readonly aborted: boolean
  /** The error with which the driver rejects the unsent request. */
  readonly reason: unknown
}

/** Holds the caller while the engine calls a verb of a driver. So a driver must read it before its first `await`. */
export const current: { caller: Caller | undefined } = { caller: undefined }

interface UnsentRequest {
  readonly caller?: Caller | undefined
  readonly reject: (error: unknown) => void
}

export function isGivenUp({ caller }: UnsentRequest): boolean {
  return caller?.aborted === true
}

/** Rejects the requests whose callers have given up, and returns the others. */
export function dropGivenUp<R extends UnsentRequest>(requests: readonly R[]): R[] {
  const wanted: R[] = []
  for (const request of requests) {
    if (request.caller?.aborted) request.reject(request.caller.reason)
    else wanted.push(request)
  }
  return wanted
}
