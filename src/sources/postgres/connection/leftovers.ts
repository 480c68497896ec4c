/**
 * Finds what earlier work has left behind: a transaction on a connection of the caller's pool, and sessions on the server.
 */
import type { Client } from 'pg'
import { isPermissionDenied } from './errors.ts'
import type { Session } from './session.ts'

/** The server ends each answer with a status. `'I'` means that no transaction is open. Only the newest `pg` remembers it. */
const statuses = new WeakMap<Client, string>()

/** To end the session is the only safe way. After a mere cancel, the server would confirm the commit to a living client. */
const END_STALLED = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE wait_event = 'SyncRep' AND usename = session_user AND datname = current_database()
    AND query ~ $1 AND query_start < now() - $2::interval`

/** Costs a round trip only for a new connection, and for one whose last user has not awaited a statement. */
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
 * Ends the sessions in which a call of this schema has waited `ms` for a synchronous standby. Such a session does not notice that its
 * client has left, so each new try would take one more of the server's connections.
 */
export async function endStalledSessions(session: Session, ms: number): Promise<void> {
  const { schema } = session.context
  await session.query(END_STALLED, [`^CALL ${schema}[.]|${schema}[.](flush|load)[(]`, `${ms} ms`]).catch((error) => {
    if (!isPermissionDenied(error)) throw error
  })
}
