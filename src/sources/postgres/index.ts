/**
 * The PostgreSQL backend: queues in the database that has your data, so that one commit can store both.
 */
import type { Pool } from 'pg'
import type { Backend } from '../../contract/driver.js'
import { InvalidOptionError } from '../../contract/errors.js'
import { checkOptions, type Rule } from '../../contract/options.js'
import { clientPackage } from '../backend/client-package.js'
import { wrongKind } from '../backend/store-url.js'
import { PostgresBackend } from './backend.js'
// biome-ignore lint/correctness/useImportExtensions: the file is CommonJS
import requirePg from './connection/require-pg.cjs'
import { Target } from './connection/target.js'
import { schemaSql } from './sql/schema.js'

export { fromDrizzle, fromKysely, fromPrisma } from './transactions/orms.js'

/** Options of {@link postgresBackend}. */
export interface PostgresBackendOptions {
  /** The schema that has Millrace's tables, and no others. Default `'millrace'`. */
  readonly schema?: string
  /** The URL for the connection that waits for hints. Needed if the target is a pooler in transaction mode. Default: the target. */
  readonly listenUrl?: string
}

/** A `Pool` of the package `pg`. */
export interface PostgresPool {
  connect(): Promise<unknown>
  readonly totalCount: number
}

const DEFAULT_SCHEMA = 'millrace'

const schemaName: Rule = (value, field) => {
  if (typeof value === 'string' && /^(?!pg_|public$)[a-z_][a-z\d_]{0,62}$/.test(value)) return
  const expected =
    'a schema of its own (not public or pg_…), named with up to 63 lower-case letters, digits and underscores'
  throw new InvalidOptionError(field, value, expected)
}

const url: Rule = (value, field) => {
  if (typeof value !== 'string' || value === '') throw wrongKind(value, 'a URL of PostgreSQL', field)
}

/**
 * A backend that keeps its queues in PostgreSQL. `target` is a URL, or a pool of `pg` that stays yours to end.
 *
 * The backend connects at its first use, and makes its tables if they are missing. Throws `InvalidOptionError` for a bad target or
 * option.
 *
 * @example
 * const backend = postgresBackend('postgres://localhost/shop')
 * await using orders = new Queue<Order>('orders', { backend })
 */
export function postgresBackend(target: string | PostgresPool, options: PostgresBackendOptions = {}): Backend {
  const { schema = DEFAULT_SCHEMA, listenUrl } = checkOptions(options, 'postgresBackend', {
    schema: schemaName,
    listenUrl: url,
  })
  const pool = typeof target === 'object' && typeof target?.totalCount === 'number' ? (target as Pool) : undefined
  if (!pool) url(target, 'target')
  const pg = clientPackage('postgres', 'pg', requirePg)
  const main = new Target(pg, pool ?? (target as string))
  return new PostgresBackend(main, listenUrl ? new Target(pg, listenUrl, 'listenUrl') : main, schema)
}

/**
 * Returns one SQL statement that makes Millrace's schema, or brings it up to date. Put it into your own migrations if your
 * service's role cannot create tables. The statement may run any number of times, and beside running workers.
 */
export function postgresSchema(schema: string = DEFAULT_SCHEMA): string {
  schemaName(schema, 'schema')
  return schemaSql(schema)
}
