/**
 * A user can ack a message inside their own PostgreSQL transaction, and the ack only counts if that transaction
 * commits. This file finds out, with one query for many such acks, whether each transaction is still open, has
 * committed, or was rolled back. `within.ts` uses it to implement `PendingAck.state()`.
 */
import type { PendingAck, SqlTransaction } from '../../../contract/driver/driver.ts'
import type { Database } from '../connection/database.ts'
import { textFrom } from '../connection/format.ts'
import { forEachRow, SERVER_START } from './writer.ts'

export type AckState = Awaited<ReturnType<PendingAck['state']>>

export interface WrittenAck {
  /** The id of the message. */
  readonly id: string
  /** The ack's value for each of `COLUMNS`. */
  readonly values: readonly string[]
}

/** The values that identify an ack. `writer` is the id of the transaction or savepoint that wrote it. */
const COLUMNS = ['queue', 'id', 'token', 'writer', 'xact', 'server_start']

/**
 * Returns for each ack whether its transaction is open, committed or rolled back. The query runs in the transaction
 * `via` if that is given, and otherwise on one of the backend's connections.
 */
export async function readStates(
  database: Database,
  acks: readonly WrittenAck[],
  via: SqlTransaction | undefined,
): Promise<AckState[]> {
  const expression = forEachRow(COLUMNS, stateIn(database.schema))
  const values = [JSON.stringify(acks.map(({ values }) => values))]
  const [states] = via
    ? [await textFrom(via, expression, values)]
    : await database.use((session) => session.query(`SELECT ${expression}`, values))
  return JSON.parse(states as string)
}

/**
 * Builds the SQL expression that says whether the transaction of the ack `r` is open, committed or rolled back. The
 * transaction's status alone is not enough: after a crash or a failover, the server reuses the ids of lost
 * transactions. So a committed status is also checked against the tables `inbox` and `messages`.
 */
function stateIn(schema: string): string {
  return `CASE ${schema}.status_of(r.writer::xid8) WHEN 'open' THEN 'open' WHEN 'rolled-back' THEN 'rolled-back' ELSE CASE
    WHEN NOT pg_visible_in_snapshot(r.xact::xid8, pg_current_snapshot()) THEN 'open'
    WHEN (SELECT true FROM ${schema}.inbox WHERE (queue, token) = (r.queue, r.token)) THEN 'committed'
    WHEN (SELECT token = r.token OR state <> 'done' AND ${SERVER_START} <> r.server_start
      FROM ${schema}.messages WHERE (queue, id) = (r.queue, r.id)) THEN 'rolled-back'
    ELSE 'committed' END END`
}
