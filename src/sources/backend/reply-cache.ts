import { type Caller, current } from '../../contract/caller.js'
import { type RequestToken, tokenExpired } from '../../contract/driver.js'
import { BackendUnavailableError } from '../../contract/errors.js'

interface Execution {
  reply?: Promise<unknown>
  /** The request has changed nothing, so a repeat has to run. */
  isLost: boolean
  /** Present until the request has ended. A kept reply must not keep its caller's queue from being collected. */
  caller: Caller | undefined
}

interface Session {
  floor: number
  /** The replies to request `floor` and to those behind it. A request may have parts, each with a reply of its own. */
  replies: (Execution | undefined)[][]
}

/** Remembers replies, so that a repeated request gets the first reply and does not run again. */
export class ReplyCache {
  readonly #sessions = new Map<string, Session>()

  /**
   * Runs a request, or a part of one, and returns its reply. A repeat gets the first reply, even if the request still
   * runs. Rejects with `TokenExpiredError` if the requester has already confirmed the reply.
   *
   * With `token.after`, `run` gets a function to call right before it changes anything. That throws if the earlier request
   * was lost.
   */
  once<T>(token: RequestToken, run: (checkOrder?: () => void) => Promise<T>, part = 0): Promise<T> {
    const { replies, floor } = this.#sessionOf(token)
    if (token.seq < floor) return Promise.reject(tokenExpired(token))
    const index = token.seq - floor
    const parts = replies[index] ?? []
    replies[index] = parts
    const known = parts[part]
    if (known && !known.isLost) return known.reply as Promise<T>
    const execution: Execution = { isLost: false, caller: current.caller }
    parts[part] = execution
    const { after } = token
    const reply = run(
      after === undefined || after < floor ? undefined : checkBehind(replies[after - floor]?.[0], execution),
    )
    execution.reply = reply
    reply.then(
      () => {
        execution.caller = undefined
      },
      (error) => {
        execution.caller = undefined
        execution.isLost ||= error instanceof BackendUnavailableError
      },
    )
    return reply
  }

  /** The session of a request, without the replies that the requester has received. */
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

function checkBehind(earlier: Execution | undefined, execution: Execution): () => void {
  return () => {
    // A request that was dropped for its caller has not checked the one before it.
    if (earlier && !earlier.isLost && !earlier.caller?.aborted) return
    // Set at once, because the next request may run in the same transaction.
    execution.isLost = true
    throw new BackendUnavailableError('an earlier request has not reached the store')
  }
}
