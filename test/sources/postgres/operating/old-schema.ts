import { readFileSync } from 'node:fs'
import type { PostgresServer } from '../../../support/servers/postgres/server.js'
import type { Rig } from './rig.js'

const DUMP = new URL('../../../releases/stores/written/55cebfad.postgres.sql', import.meta.url)

/** Gives the rig a schema that 0.4.0 has made. Fulfils with the URL of a role that may use the schema, but not change it. */
export async function withOldSchema(rig: Rig, server: PostgresServer): Promise<string> {
  const { schema } = rig
  const url = await rig.role(server)
  await server.query(`SET check_function_bodies = off; ${readFileSync(DUMP, 'utf8').replaceAll('millrace_store', schema)}
    GRANT USAGE ON SCHEMA ${schema} TO ${schema};
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ${schema} TO ${schema}`)
  return url
}
