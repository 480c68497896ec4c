import { postgresSchema } from 'millrace/postgres'
import pg from 'pg'
import { afterAll } from 'vitest'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { postgresConformance, TABLES } from './postgres.ts'
import type { Filter } from './runner.ts'

/** Runs scenarios one after the other. They share a pool and two schemas, because a connection compiles each function anew. */
export async function postgresInTurn(filter: Filter): Promise<void> {
  const server = await startPostgres()
  const pool = new pg.Pool({ connectionString: server.url, max: 4, idleTimeoutMillis: 0 }).on('error', () => {})
  afterAll(() => pool.end().finally(() => server.stop()))
  await pool.query(postgresSchema('t0') + postgresSchema('t1'))
  let count = 0

  async function emptySchema() {
    const schema = `t${count++ % 2}`
    await pool.query(TABLES.map((table) => `DELETE FROM ${schema}.${table};`).join(''))
    return schema
  }

  postgresConformance(server, pool, emptySchema, filter)
}
