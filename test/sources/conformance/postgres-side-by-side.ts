import { AsyncLocalStorage } from 'node:async_hooks'
import { postgresSchema } from 'millrace/postgres'
import { afterAll, aroundEach } from 'vitest'
import { startPostgres } from '../../support/servers/postgres/server.ts'
import { postgresConformance, TABLES } from './postgres.ts'
import type { Filter } from './runner.ts'

/** Runs scenarios that may wait side by side. Each has its own connections. */
export async function postgresSideBySide(filter: Filter): Promise<void> {
  const server = await startPostgres({ settings: { max_connections: 300, autovacuum: 'off' } })
  afterAll(() => server.stop())

  // Emptying a schema costs less than creating one. So a scenario that has ended passes its schemas on.
  const free: string[] = []
  const schemasOfScenario = new AsyncLocalStorage<string[]>()
  let count = 0

  afterAll(() => schemasOfScenario.disable())
  aroundEach(async (runScenario) => {
    const schemas: string[] = []
    await schemasOfScenario.run(schemas, runScenario)
    free.push(...schemas)
  })

  async function emptySchema() {
    const used = free.shift()
    const schema = used ?? `t${count++}`
    await server.query(used ? `TRUNCATE ${TABLES.map((table) => `${schema}.${table}`)}` : postgresSchema(schema))
    schemasOfScenario.getStore().push(schema)
    return schema
  }

  postgresConformance(server, server.url, emptySchema, filter)
}
