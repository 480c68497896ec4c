/**
 * Lets a driver find out whether the engine is still waiting for a request. The engine sets `current.caller` around
 * each driver call, and the backends read it.
 *
 * A request may be queued inside a driver, waiting for a connection, a lock or an earlier request. If its caller times
 * out or aborts meanwhile, the driver must not send it.
 */

/**
 * Tells a driver whether the engine is still waiting for a request, so that the driver can drop a request that it has
 * not sent yet. This is a subset of `AbortSignal`. The engine does not create a real `AbortSignal` for each request,
 * because that is slow.
 */
export interface Caller {
  /** Whether the caller has given up. */
  readonly aborted: boolean
  /**
   * Why the caller has given up. If the driver has not sent the request yet, it rejects the request with this error.
   */
  readonly reason: unknown
}

/**
 * The caller of the driver method that the engine is calling right now. It is set only during the synchronous part of
 * the call, so a driver must read it before its first `await`.
 */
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
