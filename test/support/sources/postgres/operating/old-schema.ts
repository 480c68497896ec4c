import { readDump } from '../../../releases/stores/dumps.ts'
import type { PostgresServer } from '../../../servers/postgres/server.ts'
import type { Rig } from './rig.ts'

/** Gives the rig a schema that a release has made: 0.4.0 by default. Fulfils with the URL of a role that may use it, but not change it. */
export async function withOldSchema(rig: Rig, server: PostgresServer, store = '55cebfad'): Promise<string> {
  const { schema } = rig
  const dump = readDump(store, 'postgres')
  const url = await rig.role(server)
  await server.query(`SET check_function_bodies = off; ${dump.replaceAll('millrace_store', schema)}
    GRANT USAGE ON SCHEMA ${schema} TO ${schema};
    GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ${schema} TO ${schema}`)
  return url
}
