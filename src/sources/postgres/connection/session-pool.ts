/**
 * Lends the connections of a `pg` pool to the queries of `Database`, and discards the connections that fail.
 *
 * While the server is unreachable, only one query at a time tries to connect. The other queries wait for that attempt,
 * and fail if it fails. This reduces the load on the server. It also leaves moments in which no attempt keeps the event
 * loop busy, so a program that has stopped waiting for the database can exit.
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
  /** During an outage, the one pending attempt to connect. */
  #attempt: Promise<PooledSession> | undefined
  /**
   * A counter that is incremented whenever a connection times out. An idle connection that was last used before the
   * latest timeout is probably dead too, so it is discarded.
   */
  #generation = 0
  readonly #generations = new WeakMap<PoolClient, number>()
  /**
   * The value of `#generation` when `#clearServer` last terminated the sessions that timeouts had left on the server.
   */
  #clearedGeneration = 0
  /** The callbacks that `close()` runs. Each ends an active session, or a wait for a connection. */
  readonly #onClose = new Set<() => void>()

  constructor(context: SessionContext, warn: Warn) {
    this.context = context
    this.warn = warn
  }

  /**
   * Runs `work` on a pooled connection. Discards the connection after any error, so that after a failover the next one
   * reaches the new primary.
   */
  async use<T>(work: (session: Session) => Promise<T>): Promise<T> {
    const session = await this.#take()
    const end = (): void => session.end()
    this.#onClose.add(end)
    try {
      if (this.context.target.isCallersPool && (await isInTransaction(session))) {
        this.warn('MILLRACE_POSTGRES_LEAKED_TRANSACTION', LEAKED)
        discard(session)
        // Retry with another connection. Do not `await` the retry, or its error would reach the `catch` below, which
        // would discard this connection a second time.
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
    // A session that we gave up on has waited at least as long as the timeout was at that time. The timeout has doubled
    // since, so use half of it. Use a little less, because the server starts timing a statement later than the client.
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

  /** Takes a connection from the pool, with a timeout. By default, a `pg` pool would wait for ever. */
  #borrow(): Promise<PooledSession> {
    const { target } = this.context
    return new Promise((resolve, reject) => {
      let timer: Timer | undefined
      /** Stops waiting for a connection. Returns `false` if the wait had already failed or timed out. */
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
        // Use the callback instead of the promise. With the promise, the session would attach its error listener too
        // late for an error that arrives together with the login.
        pool.connect((error, client) => {
          if (error) return fail(error)
          const session = new Session(client as PooledSession['client'], this.context)
          if (endWait()) resolve(session)
          else giveBack(session)
        })
        // Start the timeout only after the current tick. If the pool has an idle connection, it has handed it over by
        // then, and no timer is needed.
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
