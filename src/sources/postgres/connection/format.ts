/**
 * Checks the format of the schema, and makes or extends the schema if need be.
 */
import type { SqlTransaction } from '../../../contract/driver.js'
import { StoreVersionError } from '../../../contract/errors.js'
import { FORMAT, REVISIONS, schemaSql } from '../sql/schema.js'

/** The value of an expression as text, so that no type parser of the caller changes it. */
export async function textFrom(client: SqlTransaction, expression: string, values: string[]): Promise<string | null> {
  const { rows } = await client.query(`SELECT (${expression})::text AS answer`, values)
  return (rows[0] as { readonly answer: string | null }).answer
}

/** Whether the schema has all that this release needs. Runs no statement that fails, which would abort a caller's transaction. */
export async function isUpToDate(client: SqlTransaction, name: string): Promise<boolean> {
  const exists = `SELECT true FROM pg_catalog.pg_tables WHERE schemaname = $1::text AND tablename = 'format'`
  if (!(await textFrom(client, exists, [name]))) return false
  const stored = await textFrom(client, `SELECT json_build_array(number, revision) FROM "${name}".format`, [])
  const [number, revision] = JSON.parse(stored ?? `[${FORMAT}, 0]`) as [number, number]
  if (number !== FORMAT) throw new StoreVersionError(`the PostgreSQL schema ${name}`, number, FORMAT)
  return revision >= REVISIONS.length
}

/** Needs no right to create anything if the schema is up to date. */
export async function migrate(client: SqlTransaction, name: string): Promise<void> {
  if (await isUpToDate(client, name)) return
  const settings = 'SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = 0;'
  await client.query(`${settings} ${schemaSql(name)}`, [])
}
