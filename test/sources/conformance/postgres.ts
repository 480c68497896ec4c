import type { Backend } from 'millrace'
import { postgresBackend } from 'millrace/postgres'
import type pg from 'pg'
import type { PostgresServer } from '../../support/servers/postgres/server.ts'
import { type Filter, runConformance } from './runner.ts'

/** The tables that a scenario fills. */
export const TABLES = ['queues', 'queue_states', 'messages', 'key_queues', 'key_limits', 'history', 'inbox', 'bookings']

/** Runs the conformance suite on a server. `emptySchema` makes the store of one scenario, and returns its name. */
export function postgresConformance(
  server: PostgresServer,
  target: string | pg.Pool,
  emptySchema: () => Promise<string>,
  filter: Filter,
): void {
  const schemas = new Map<Backend, string>()
  const opened = (schema: string): Backend => {
    const backend = postgresBackend(target, { schema })
    schemas.set(backend, schema)
    return backend
  }

  runConformance({
    name: 'postgres',
    filter,
    backend: async () => opened(await emptySchema()),
    another: (backend) => opened(schemas.get(backend) as string),
    leftovers: async (backend, queue) => {
      const rows = await server.query(`SELECT id FROM ${schemas.get(backend)}.messages WHERE queue = $1`, [queue])
      return rows.map(({ id }) => id)
    },
  })
}
