/**
 * Two checks with which `SessionPool` cleans up PostgreSQL connections:
 *
 * - `isInTransaction` detects a connection that the user's code has returned to the pool without `COMMIT` or
 *   `ROLLBACK`.
 * - `endStalledSessions` terminates server sessions that still wait for a synchronous standby, after our client has
 *   timed out and disconnected.
 */
import type { Client } from 'pg'
import { isPermissionDenied } from './errors.ts'
import type { Session } from './session.ts'

/**
 * The transaction status that the server last reported for each client. `'I'` (idle) means that no transaction is open.
 * It is tracked here because only the newest `pg` keeps it.
 */
const statuses = new WeakMap<Client, string>()

/**
 * Terminates the sessions that are stuck waiting for a synchronous standby. Only cancelling their statements would be
 * unsafe: the server would then report the unreplicated commit as successful to a client that is still connected.
 */
const END_STALLED = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE wait_event = 'SyncRep' AND usename = session_user AND datname = current_database()
    AND query ~ $1 AND query_start < now() - $2::interval`

/**
 * Whether the connection is inside a transaction. It needs a round trip only for a new connection, or if the last user
 * has left a statement running.
 */
export async function isInTransaction(session: Session): Promise<boolean> {
  const { client } = session
  const isNew = !statuses.has(client)
  if (isNew) {
    statuses.set(client, 'I')
    client.connection?.on('readyForQuery', ({ status }) => statuses.set(client, status))
  }
  if (isNew || Reflect.get(client, 'readyForQuery') === false) await session.query(';')
  return statuses.get(client) !== 'I'
}

/**
 * Terminates the sessions in which a call on this schema has waited `ms` for a synchronous standby. Such a session does
 * not notice that its client has disconnected, so each retry would use up another of the server's connections.
 */
export async function endStalledSessions(session: Session, ms: number): Promise<void> {
  const { schema } = session.context
  await session.query(END_STALLED, [`^CALL ${schema}[.]|${schema}[.](flush|load)[(]`, `${ms} ms`]).catch((error) => {
    if (!isPermissionDenied(error)) throw error
  })
}
