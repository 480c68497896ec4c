/**
 * Lends the connections of a pool to calls, and replaces those that fail.
 *
 * In an outage only one call tries to connect, and the others fail with it. That spares the server. It also leaves gaps between the
 * tries, in which a program whose callers have given up can end.
 */
import type { Client, PoolClient } from 'pg'
import { asConnectError, ignore } from './errors.js'
import { Session, type SessionContext } from './session.js'
import { CONNECT_MS, type OpenPool } from './target.js'

const CLOSED = 'the backend has closed its connections'

export class SessionPool {
  isClosed = false
  #open: OpenPool | undefined
  #isDown = false
  /** The one attempt to connect in an outage. */
  #attempt: Promise<PoolClient> | undefined
  /** Rises when a connection goes silent. The idle connections of earlier generations are probably dead too. */
  #generation = 0
  readonly #generations = new WeakMap<PoolClient, number>()
  /** Each function ends a session, or the wait for one. */
  readonly #onClose = new Set<() => void>()

  constructor(readonly context: SessionContext) {}

  /** Ends the connection after an error. After a failover, the next connection then finds the new primary. */
  async use<T>(work: (session: Session) => Promise<T>): Promise<T> {
    const client = await this.#take()
    const session = new Session(client as PoolClient & Client, this.context)
    const end = (): void => session.end()
    this.#onClose.add(end)
    try {
      const result = await work(session)
      this.#generations.set(client, this.#generation)
      session.detach()
      client.release()
      return result
    } catch (error) {
      if (session.hasTimedOut) this.#generation += 1
      this.#discard(session, client)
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

  async #take(): Promise<PoolClient> {
    if (this.#attempt) await this.#attempt
    const attempt = this.#connect()
    if (this.#isDown) this.#attempt = attempt
    const client = await attempt.finally(() => {
      if (this.#attempt === attempt) this.#attempt = undefined
    })
    if ((this.#generations.get(client) ?? this.#generation) === this.#generation) return client
    this.#discard(new Session(client as PoolClient & Client, this.context), client)
    return this.#take()
  }

  #discard(session: Session, client: PoolClient): void {
    session.end()
    client.release(true)
  }

  async #connect(): Promise<PoolClient> {
    const { target } = this.context
    try {
      const client = await this.#waitForPool()
      this.#isDown = false
      return client
    } catch (error) {
      this.#isDown = true
      throw asConnectError(error, target.name, target.hasWorked)
    }
  }

  /** By default, a pool waits for ever. */
  async #waitForPool(): Promise<PoolClient> {
    if (this.isClosed) throw new Error(CLOSED)
    const { target } = this.context
    this.#open ??= target.openPool()
    const { pool } = this.#open
    const connecting = pool.connect()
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
      connecting.then((late) => late.release(), ignore)
      throw error
    } finally {
      timer.stop()
      this.#onClose.delete(giveUp)
    }
  }
}
