/**
 * Lends the connections of a pool to calls, and replaces those that fail.
 *
 * In an outage only one call tries to connect, and the others fail with it. That spares the server. It also leaves gaps between the
 * tries, in which a program whose callers have given up can end.
 */

import type { Client, Pool, PoolClient } from 'pg'
import { ClosedError } from '../../../contract/errors.js'
import type { Warn } from '../../../contract/warning-codes.js'
import { asConnectError, ignore } from './errors.js'
import { endStalledSessions, isInTransaction } from './leftovers.js'
import { Session, type SessionContext } from './session.js'
import { CONNECT_MS, type OpenPool } from './target.js'

const CLOSED = 'the backend has closed its connections'
const LEAKED =
  'a connection came back to the pool inside a transaction. Millrace has closed the connection, which rolls the transaction back. ' +
  'Run COMMIT or ROLLBACK before each release().'

type PooledSession = Session<PoolClient & Client>

export class SessionPool {
  isClosed = false
  #open: OpenPool | undefined
  #isDown = false
  /** The one attempt to connect in an outage. */
  #attempt: Promise<PooledSession> | undefined
  /** Rises when a connection goes silent. The idle connections of earlier generations are probably dead too. */
  #generation = 0
  readonly #generations = new WeakMap<PoolClient, number>()
  /** The sessions that were given up in earlier generations have been ended on the server too. */
  #clearedGeneration = 0
  /** Each function ends a session, or the wait for one. */
  readonly #onClose = new Set<() => void>()

  constructor(
    readonly context: SessionContext,
    readonly warn: Warn,
  ) {}

  /** Ends the connection after an error. After a failover, the next connection then finds the new primary. */
  async use<T>(work: (session: Session) => Promise<T>): Promise<T> {
    const session = await this.#take()
    const end = (): void => session.end()
    this.#onClose.add(end)
    try {
      if (this.context.target.isCallersPool && (await isInTransaction(session))) {
        this.warn('MILLRACE_POSTGRES_LEAKED_TRANSACTION', LEAKED)
        discard(session)
        // Not awaited, because an error of the next session is none of this one.
        return this.use(work)
      }
      if (this.#clearedGeneration < this.#generation) await this.#clearServer(session)
      const result = await work(session)
      this.#generations.set(session.client, this.#generation)
      giveBack(session)
      return result
    } catch (error) {
      if (session.hasTimedOut) this.#generation += 1
      discard(session)
      throw error
    } finally {
      this.#onClose.delete(end)
    }
  }

  close(): void {
    this.isClosed = true
    for (const end of this.#onClose) end()
    this.#open?.close()
  }

  async #clearServer(session: Session): Promise<void> {
    this.#clearedGeneration = this.#generation
    // The limit has doubled since, and the server's clock for a statement starts later than that of the session.
    await endStalledSessions(session, 0.4 * this.context.silence.ms)
  }

  async #take(): Promise<PooledSession> {
    if (this.#attempt !== undefined) await this.#attempt
    const attempt = this.#connect()
    if (this.#isDown) this.#attempt = attempt
    const session = await attempt.finally(() => {
      if (this.#attempt === attempt) this.#attempt = undefined
    })
    if ((this.#generations.get(session.client) ?? this.#generation) === this.#generation) return session
    discard(session)
    return this.#take()
  }

  async #connect(): Promise<PooledSession> {
    const { target } = this.context
    try {
      const session = await this.#waitForPool()
      this.#isDown = false
      return session
    } catch (error) {
      this.#isDown = true
      throw asConnectError(error, target)
    }
  }

  /** By default, a pool waits for ever. */
  async #waitForPool(): Promise<PooledSession> {
    if (this.isClosed) throw new Error(CLOSED)
    const { target } = this.context
    this.#open ??= target.openPool()
    const { pool } = this.#open
    if (pool.ending) throw new ClosedError('the pool of the postgres backend', 'close the queues before pool.end()')
    const connecting = borrow(pool, this.context)
    let giveUp: (why?: string) => void = ignore
    const givenUp = new Promise<never>((_, reject) => {
      giveUp = (why = CLOSED) => reject(new Error(why))
    })
    const timer = target.clock.after(CONNECT_MS, () =>
      giveUp(
        `the pool gave no connection within ${CONNECT_MS} ms (${pool.totalCount} of ${pool.options.max} are in use)`,
      ),
    )
    this.#onClose.add(giveUp)
    try {
      return await Promise.race([connecting, givenUp])
    } catch (error) {
      connecting.then(giveBack, ignore)
      throw error
    } finally {
      timer.stop()
      this.#onClose.delete(giveUp)
    }
  }
}

/** With the pool's promise, the session would listen too late for an error that arrives together with the login. */
function borrow(pool: Pool, context: SessionContext): Promise<PooledSession> {
  return new Promise((resolve, reject) => {
    pool.connect((error, client) =>
      error ? reject(error) : resolve(new Session(client as PooledSession['client'], context)),
    )
  })
}

function giveBack(session: PooledSession): void {
  session.detach()
  session.client.release()
}

function discard(session: PooledSession): void {
  session.end()
  session.client.release(true)
}
