import { postgresSchema } from 'millrace/postgres'
import { afterAll } from 'vitest'
import { startPostgres } from '../../support/servers/postgres/server.js'
import { postgresConformance } from './postgres.js'
import { WAITING } from './runner.js'

const server = await startPostgres({ settings: { max_connections: 300, autovacuum: 'off' } })
afterAll(() => server.stop())
let count = 0

async function emptySchema() {
  const schema = `t${count++}`
  await server.query(postgresSchema(schema))
  return schema
}

postgresConformance(server, server.url, emptySchema, WAITING)
