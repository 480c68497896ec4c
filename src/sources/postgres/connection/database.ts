/**
 * Calls the functions of the schema on the connections of a pool.
 *
 * No statement has a name, and no setting or lock outlasts its transaction. So a pooler may stand in between.
 */
import type { Client, Pool, PoolClient } from 'pg'
import type { SqlTransaction } from '../../../contract/driver.js'
import { BackendUnavailableError } from '../../../contract/errors.js'
import { asBackendError } from './errors.js'
import { isUpToDate, migrate } from './format.js'

export interface Target {
  newPool(): Pool
  /** A connection outside the pool. */
  newClient(): Client
  newListener(): Client
  /** The pool is the caller's, who also ends it. */
  readonly isBorrowed: boolean
}

/** The server ends a client that is silent for so long in a transaction, because the client may hold the lock of a queue. */
const FROZEN_MS = 2_000
const STATEMENT_MS = 15_000
const LONG_STATEMENT_MS = 600_000
const BEGIN = `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL synchronous_commit = off;
  SET LOCAL idle_in_transaction_session_timeout = ${FROZEN_MS}; SET LOCAL statement_timeout = ${LONG_STATEMENT_MS}`

/** One connection, while a call has it. */
export class Session {
  constructor(
    readonly client: PoolClient,
    readonly schema: string,
  ) {}

  /** Calls a function of the schema. Fulfils with the first column of each row. */
  select(call: string, values: readonly string[], isLong = false): Promise<string[]> {
    return this.query(`SELECT * FROM ${this.schema}.${call}`, values, isLong)
  }

  /** The procedure commits half-way. So after any error, the call may be stored. */
  async store(call: string): Promise<string> {
    return (await this.query(`CALL ${this.schema}.store($1)`, [call]))[0] as string
  }

  async query(text: string, values: readonly string[] = [], isLong = false): Promise<string[]> {
    const query = {
      text,
      values: [...values],
      rowMode: 'array',
      query_timeout: isLong ? LONG_STATEMENT_MS : STATEMENT_MS,
    }
    try {
      const { rows = [] } = await this.client.query(query)
      return rows.map(([first]) => first)
    } catch (error) {
      throw asBackendError(error)
    }
  }
}

export class Database {
  isClosed = false
  /** The quoted name. */
  readonly schema: string
  #pool: Pool | undefined
  #migrated: Promise<void> | undefined

  constructor(
    readonly target: Target,
    readonly schemaName: string,
  ) {
    this.schema = `"${schemaName}"`
  }

  select(call: string, values: readonly string[]): Promise<string[]> {
    return this.use((session) => session.select(call, values))
  }

  /** As the procedure `store`, the transaction frees its locks first, and then waits for the disk. */
  transaction<T>(work: (session: Session) => Promise<T>): Promise<T> {
    return this.use(async (session) => {
      await session.query(BEGIN)
      const result = await work(session)
      await session.query(`COMMIT; SELECT ${this.schema}.flush()`)
      return result
    })
  }

  /** Ends the connection after an error, which also rolls back its transaction. */
  async use<T>(work: (session: Session) => Promise<T>): Promise<T> {
    const client = await this.#connect()
    try {
      this.#migrated ??= migrate(client, this.schemaName).catch((error: unknown) => {
        this.#migrated = undefined
        throw asBackendError(error)
      })
      await this.#migrated
      const result = await work(new Session(client, this.schema))
      client.off('error', ignore).release()
      return result
    } catch (error) {
      client.release(true)
      throw error
    }
  }

  /** Makes the schema without the pool, because the caller's transaction may hold the last connection. */
  async prepareWithin(transaction: SqlTransaction): Promise<void> {
    if (await isUpToDate(transaction, this.schemaName)) return
    const client = this.target.newClient().on('error', ignore)
    try {
      await client.connect()
      await migrate(client, this.schemaName)
    } catch (error) {
      throw asBackendError(error)
    } finally {
      await client.end()
    }
  }

  async close(): Promise<void> {
    this.isClosed = true
    if (!this.target.isBorrowed) await this.#pool?.end()
  }

  async #connect(): Promise<PoolClient> {
    if (this.isClosed) throw new BackendUnavailableError('the connection to PostgreSQL is closed')
    this.#pool ??= this.target.newPool()
    try {
      return (await this.#pool.connect()).on('error', ignore)
    } catch (error) {
      throw asBackendError(error)
    }
  }
}

/** A client also emits the error with which its query rejects. Without a listener, Node would end the process. */
export function ignore(): void {}
