/**
 * The caller's transaction that has written an entry: whether there is one, and how it has ended.
 */
import type { Client } from 'pg'
import type { SqlTransaction } from '../../../contract/driver.js'
import { textFrom } from '../connection/format.js'

/** The facts that the write of an entry returns about its transaction. */
export type Written = readonly [hadWritten: boolean, writer: string | null, transaction: string, serverStart: string]

const TRANSACTION = 'pg_current_xact_id_if_assigned()::text'
const SERVER_START = 'extract(epoch FROM pg_postmaster_start_time())::numeric::text'

/** `call` answers the id of its transaction or savepoint, or null if it has written nothing. */
export async function write(transaction: SqlTransaction, call: string, values: string[]): Promise<Written> {
  const expression = `json_build_array(${TRANSACTION} IS NOT NULL, ${call}, ${TRANSACTION}, ${SERVER_START})`
  return JSON.parse((await textFrom(transaction, expression, values)) as string)
}

/** No statement can see whether it will commit by itself. So this takes a second one, unless an earlier write or the client tells. */
export async function isStillOpen(transaction: SqlTransaction, [hadWritten, , id]: Written): Promise<boolean> {
  if (hadWritten || (transaction as Partial<Client>).getTransactionStatus?.() === 'T') return true
  return (await textFrom(transaction, TRANSACTION, [])) === id
}

/**
 * The state of an ack. The values are the last three of `Written`, and the queue, id and token of the claim.
 *
 * After a crash or a failover, the server gives the id of a lost transaction to another. So a commit counts only if the rows agree.
 */
export function ackStateIn(schema: string): string {
  return `CASE ${schema}.status_of($1::text::xid8) WHEN 'open' THEN 'open' WHEN 'rolled-back' THEN 'rolled-back' ELSE CASE
    WHEN NOT pg_visible_in_snapshot($2::text::xid8, pg_current_snapshot()) THEN 'open'
    WHEN EXISTS (SELECT FROM ${schema}.inbox WHERE (queue, token) = ($4::text, $6::text)) THEN 'committed'
    WHEN (SELECT token = $6::text OR state <> 'done' AND ${SERVER_START} <> $3::text
      FROM ${schema}.messages WHERE (queue, id) = ($4::text, $5::text)) THEN 'rolled-back'
    ELSE 'committed' END END`
}
