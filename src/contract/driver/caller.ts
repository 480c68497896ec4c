/**
 * Lets a driver find out whether the engine is still waiting for a request. The engine sets `current.caller` around
 * each driver call, and the backends read it.
 *
 * A request may be queued inside a driver, waiting for a connection, a lock or an earlier request. If its caller times
 * out or aborts meanwhile, the driver must not send it.
 */

/**
 * The part of `AbortSignal` that a driver needs. The engine avoids creating a real signal for each request, because
 * that is slow.
 */
export interface Caller {
  /** Whether the caller has given up. */
  readonly aborted: boolean
  /** The error with which the driver rejects the unsent request. */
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
