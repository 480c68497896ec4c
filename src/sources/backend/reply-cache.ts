import { type Caller, current } from '../../contract/driver/caller.ts'
import { type RequestToken, tokenExpired } from '../../contract/driver/driver.ts'
import { BackendUnavailableError } from '../../contract/errors/errors.ts'

interface Execution {
  reply?: Promise<unknown>
  /** The request has changed nothing, so a repeat has to run. */
  isLost: boolean
  caller: Pick<Caller, 'aborted'> | undefined
  /** The request that must run first. `null` if that request has never arrived. */
  after: Execution | null | undefined
}

interface Session {
  floor: number
  /** The replies to request `floor` and to those behind it. A request may have parts, each with a reply of its own. */
  replies: (Execution | undefined)[][]
}

const GIVEN_UP = { aborted: true }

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

/** Lets a kept reply hold neither its caller's queue nor a chain of earlier requests in memory. */
function unlink(execution: Execution): void {
  execution.caller = undefined
  execution.after = undefined
}

/** Throws if a request before this one was lost. A request whose caller has given up need not run, and does not count. */
function checkOrder(execution: Execution): void {
  let earlier = execution.after
  while (earlier?.caller?.aborted) earlier = earlier.after
  if (earlier !== null && !earlier?.isLost) return
  // Set at once, because the next request may run in the same transaction.
  execution.isLost = true
  throw new BackendUnavailableError('an earlier request has not reached the store')
}
