/**
 * Makes requests idempotent within one process. When a request such as an enqueue times out, the engine retries it,
 * although the first try may have taken effect. `StoreDriver` runs such requests through this cache, so that a retry
 * gets the original reply instead of running again.
 */

import { type Caller, current } from '../../contract/driver/caller.ts'
import { type RequestToken, tokenExpired } from '../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../contract/errors/errors.ts'

interface Execution {
  reply?: Promise<unknown>
  /** `true` if the request failed without changing anything, so a retry must run it again. */
  isLost: boolean
  caller: Pick<Caller, 'aborted'> | undefined
  /**
   * The request that must run before this one. `null` if that request never reached the cache, and `undefined` if there
   * is no dependency.
   */
  after: Execution | null | undefined
}

interface Session {
  floor: number
  /**
   * The cached replies, indexed by the request's number minus `floor`, and then by `part`. A request that the driver
   * splits into several operations has one reply for each.
   */
  replies: (Execution | undefined)[][]
}

const GIVEN_UP = { aborted: true }

/** Remembers replies, so that a repeated request gets the first reply and does not run again. */
export class ReplyCache {
  readonly #sessions = new Map<string, Session>()

  /**
   * Runs a request and returns its reply. If the driver splits a request into several operations, `part` numbers them.
   * A retry gets the same reply, even while the first call is still running. The request only runs again if it has
   * failed with `BackendUnavailableError`. Rejects with `TokenExpiredError` if the requester has already confirmed that
   * it received the reply.
   *
   * If `token.after` names an earlier request that must take effect first, `run` receives a `checkOrder` function.
   * `run` must call it just before it changes anything. `checkOrder` throws if the earlier request has not reached the
   * store.
   */
  once<T>(token: RequestToken, run: (checkOrder?: () => void) => Promise<T>, part = 0): Promise<T> {
    const { replies, floor } = this.#sessionOf(token)
    if (token.seq < floor) return Promise.reject(tokenExpired(token))
    const index = token.seq - floor
    const parts = replies[index] ?? []
    replies[index] = parts
    const known = parts[part]
    if (known && !known.isLost) return known.reply as Promise<T>
    const after =
      token.after === undefined || token.after < floor ? undefined : (replies[token.after - floor]?.[0] ?? null)
    const execution: Execution = { isLost: false, caller: current.caller, after }
    parts[part] = execution
    const reply = run(after === undefined ? undefined : () => checkOrder(execution))
    execution.reply = reply
    reply.then(
      () => unlink(execution),
      (error) => {
        execution.isLost ||= error instanceof BackendUnavailableError
        if (execution.caller?.aborted) execution.caller = GIVEN_UP
        else unlink(execution)
      },
    )
    return reply
  }

  /**
   * Returns the cached replies of one requester (a *session*). It first discards the replies to requests numbered below
   * `floor`, because the requester has confirmed that it has received those.
   */
  #sessionOf({ session: name, floor }: RequestToken): Session {
    let session = this.#sessions.get(name)
    if (!session) {
      session = { floor, replies: [] }
      this.#sessions.set(name, session)
    } else if (floor > session.floor) {
      session.replies = session.replies.slice(floor - session.floor)
      session.floor = floor
    }
    return session
  }
}

/**
 * Clears the references of a finished request, so that its cached reply does not keep the caller or a chain of earlier
 * requests in memory.
 */
function unlink(execution: Execution): void {
  execution.caller = undefined
  execution.after = undefined
}

/**
 * Throws if the request that must take effect before this one has not reached the store. Earlier requests whose callers
 * have aborted are skipped, because they no longer need to run.
 */
function checkOrder(execution: Execution): void {
  let earlier = execution.after
  while (earlier?.caller?.aborted) earlier = earlier.after
  if (earlier !== null && !earlier?.isLost) return
  // Mark this request as failed now, and not only when its promise rejects. The next request may depend on this one,
  // and may run in the same transaction.
  execution.isLost = true
  throw new BackendUnavailableError('an earlier request has not reached the store')
}
