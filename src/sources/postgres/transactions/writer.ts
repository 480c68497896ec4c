/**
 * The caller's transaction that has written an entry: its id, and whether there is one at all.
 */
import type { Client } from 'pg'
import type { SqlTransaction } from '../../../contract/driver.js'
import { textFrom } from '../connection/format.js'

/** The facts that the write of entries returns about its transaction. */
export type Written<A> = readonly [hadWritten: boolean, answer: A, transaction: string, serverStart: string]

const TRANSACTION = 'pg_current_xact_id_if_assigned()::text'
export const SERVER_START = 'extract(epoch FROM pg_postmaster_start_time())::numeric::text'

export async function write<A>(transaction: SqlTransaction, call: string, values: string[]): Promise<Written<A>> {
  const expression = `json_build_array(${TRANSACTION} IS NOT NULL, ${call}, pg_current_xact_id()::text, ${SERVER_START})`
  return JSON.parse((await textFrom(transaction, expression, values)) as string)
}

/** No statement can see whether it will commit by itself. So this takes a second one, unless an earlier write or the client tells. */
export async function isStillOpen(transaction: SqlTransaction, [hadWritten, , id]: Written<unknown>): Promise<boolean> {
  if (hadWritten || (transaction as Partial<Client>).getTransactionStatus?.() === 'T') return true
  return (await textFrom(transaction, TRANSACTION, [])) === id
}

/** A JSON array with the value of `expression` for each row `r` of `$1`. That parameter is a JSON array of arrays of texts. */
export function forEachRow(columns: readonly string[], expression: string): string {
  const fields = columns.map((name, index) => `given.value->>${index} AS ${name}`)
  return `to_json(ARRAY(SELECT ${expression}
    FROM jsonb_array_elements($1::text::jsonb) WITH ORDINALITY given, LATERAL (SELECT ${fields.join(', ')}) r ORDER BY ordinality))`
}
