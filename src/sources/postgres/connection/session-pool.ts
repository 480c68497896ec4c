/**
 * Lends the connections of a pool to calls, and replaces those that fail.
 *
 * In an outage only one call tries to connect, and the others fail with it. That spares the server. It also leaves gaps between the
 * tries, in which a program whose callers have given up can end.
 */

import type { Client, Pool, PoolClient } from 'pg'
import { ClosedError } from '../../../contract/errors/errors.ts'
import type { Warn } from '../../../contract/monitoring/warning-codes.ts'
import type { Timer } from '../../../contract/runtime/clock.ts'
import { asConnectError } from './errors.ts'
import { endStalledSessions, isInTransaction } from './leftovers.ts'
import { Session, type SessionContext } from './session.ts'
import { CONNECT_MS, type OpenPool } from './target.ts'

const CLOSED = 'the backend has closed its connections'
const LEAKED =
  'a connection came back to the pool inside a transaction. Millrace has closed the connection, which rolls the transaction back. ' +
  'Run COMMIT or ROLLBACK before each release().'

type PooledSession = Session<PoolClient & Client>

export class SessionPool {
  readonly context: SessionContext
  readonly warn: Warn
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

  constructor(context: SessionContext, warn: Warn) {
    this.context = context
    this.warn = warn
  }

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
    for (;;) {
      if (this.#attempt !== undefined) await this.#attempt
      const attempt = this.#borrow()
      if (this.#isDown) this.#attempt = attempt
      try {
        const session = await attempt
        this.#isDown = false
        if ((this.#generations.get(session.client) ?? this.#generation) === this.#generation) return session
        discard(session)
      } catch (error) {
        this.#isDown = true
        throw error
      } finally {
        if (this.#attempt === attempt) this.#attempt = undefined
      }
    }
  }

  /** By default, a pool waits for ever. */
  #borrow(): Promise<PooledSession> {
    const { target } = this.context
    return new Promise((resolve, reject) => {
      let timer: Timer | undefined
      /** Returns whether the wait has lasted until now. */
      const endWait = (): boolean => {
        timer?.stop()
        return this.#onClose.delete(fail)
      }
      const fail = (error: unknown = new Error(CLOSED)): void => {
        endWait()
        reject(asConnectError(error, target))
      }
      try {
        const pool = this.#openPool()
        this.#onClose.add(fail)
        // With the pool's promise, the session would listen too late for an error that arrives together with the login.
        pool.connect((error, client) => {
          if (error) return fail(error)
          const session = new Session(client as PooledSession['client'], this.context)
          if (endWait()) resolve(session)
          else giveBack(session)
        })
        // An idle connection comes in the next tick, and needs no timer.
        target.clock.afterMicrotasks(() => {
          if (this.#onClose.has(fail)) timer = target.clock.after(CONNECT_MS, () => fail(noConnectionIn(pool)))
        })
      } catch (error) {
        fail(error)
      }
    })
  }

  #openPool(): Pool {
    if (this.isClosed) throw new Error(CLOSED)
    this.#open ??= this.context.target.openPool()
    const { pool } = this.#open
    if (pool.ending) throw new ClosedError('the pool of the postgres backend', 'close the queues before pool.end()')
    return pool
  }
}

function noConnectionIn({ totalCount, options }: Pool): Error {
  return new Error(`the pool gave no connection within ${CONNECT_MS} ms (${totalCount} of ${options.max} are in use)`)
}

function giveBack(session: PooledSession): void {
  session.detach()
  session.client.release()
}

function discard(session: PooledSession): void {
  session.end()
  session.client.release(true)
}
