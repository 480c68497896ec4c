/**
 * Migrates a PostgreSQL schema while other processes are using it. `prepare()` in `format.ts` calls it.
 *
 * A migration blocks all queues, so it gives up after a few seconds. After a failure, all processes wait before they
 * try again, and the wait doubles with each failure, up to a day. One earlier try is allowed once the transactions that
 * blocked the migration have ended. The time of the next try is stored with `COMMENT ON TABLE format`, because an old
 * schema has no column for it.
 */
import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { NOW } from '../sql/fragments.ts'
import { schemaSql } from '../sql/schema.ts'
import { isPermissionDenied, isStatementError, isStatementTimeout } from './errors.ts'
import type { Session } from './session.ts'

export const MIGRATION_MS = 15_000
/**
 * How long to wait for a table's lock, for example during a dump. It is over a second, because autovacuum releases its
 * lock only after a second.
 */
const LOCK_MS = 1_500
/**
 * The time limit of the migration. If a table is too large to index in this time, an administrator must run the
 * migration by hand, when a longer block is acceptable.
 */
const STATEMENT_MS = 5_000
const FIRST_PAUSE_MS = 60_000
const MAX_PAUSE_MS = 86_400_000

interface FailedTry {
  /** The revision that the schema still has. */
  readonly revision: number
  readonly reason: string
  readonly pauseMs: number
  readonly nextTryAt: number
  /**
   * The transactions that held locks on the tables when the try failed. Once they have ended, one more try is allowed
   * before `nextTryAt`.
   */
  readonly holders?: readonly string[] | undefined
}

type Facts = readonly [now: number, comment: string | null, holders: readonly string[]]

/**
 * Migrates the schema. Resolves to `undefined` on success, or to the error if the schema stays at `revision`. Rejects
 * if the connection is lost.
 */
export async function migrate(session: Session, name: string, revision: number): Promise<Error | undefined> {
  try {
    // The advisory lock lets one process try at a time, so that each sees the result of the previous try.
    const [facts] = await session.query(
      `BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = ${LOCK_MS}; SET LOCAL statement_timeout = ${STATEMENT_MS};
      SET LOCAL idle_in_transaction_session_timeout = ${MIGRATION_MS};
      SELECT pg_advisory_xact_lock(hashtext('${name}'), -1); ${factsOf(name)}`,
      [],
      MIGRATION_MS,
    )
    const failure = await tryUnlessPaused(session, name, revision, JSON.parse(facts as string))
    if (failure) await session.query('COMMIT')
    return failure
  } catch (error) {
    if (!isStatementError(error)) throw error
    await session.query('ROLLBACK')
    return error as Error
  }
}

/**
 * Runs the migration, unless it has failed before and the time for the next try has not come. A new failure is stored
 * for other processes to see. The `COMMIT` is sent together with the migration, so that the tables never stay locked
 * while the server waits for this process.
 */
async function tryUnlessPaused(
  session: Session,
  name: string,
  revision: number,
  [now, comment, holders]: Facts,
): Promise<Error | undefined> {
  const last = failedTryIn(comment, revision)
  const isEarly = last !== undefined && now < last.nextTryAt
  if (isEarly && (last.holders?.some((holder) => holders.includes(holder)) ?? true)) {
    const cause = new Error(`${last.reason}. No process tries again before ${new Date(last.nextTryAt).toISOString()}`)
    return new BackendUnavailableError(`an earlier migration has failed: ${cause.message}`, { cause })
  }
  const setComment = `COMMENT ON TABLE "${name}".format IS`
  try {
    await session.query(
      `SAVEPOINT try; ${schemaSql(name)} ${last ? `${setComment} NULL;` : ''} COMMIT`,
      [],
      MIGRATION_MS,
    )
    return undefined
  } catch (error) {
    if (!isStatementError(error) || isPermissionDenied(error)) throw error
    const [facts] = await session.query(`ROLLBACK TO try; ${factsOf(name)}`)
    const [failedAt, , held]: Facts = JSON.parse(facts as string)
    const pauseMs = last ? Math.min(2 * last.pauseMs, MAX_PAUSE_MS) : FIRST_PAUSE_MS
    const failed: FailedTry = {
      revision,
      reason: ((error as Error).cause as Error).message,
      pauseMs,
      nextTryAt: failedAt + pauseMs,
      holders: isEarly || isStatementTimeout(error) || held.length === 0 ? undefined : held,
    }
    await session.query(`${setComment} ${session.literalOf(JSON.stringify(failed))}`)
    return error as Error
  }
}

/**
 * Builds a query that returns the server's time, the stored details of the last failed migration, and the transactions
 * that hold locks on the schema's tables. The failure is omitted for a role that may not migrate, because that role's
 * attempt fails immediately anyway.
 */
function factsOf(name: string): string {
  return `SELECT json_build_array(${NOW},
    (SELECT obj_description(oid, 'pg_class') FROM pg_catalog.pg_class
      WHERE oid = '"${name}".format'::regclass AND pg_has_role(relowner, 'USAGE')),
    ARRAY(SELECT DISTINCT virtualtransaction FROM pg_catalog.pg_locks JOIN pg_catalog.pg_class ON pg_class.oid = relation
      WHERE granted AND pid IS DISTINCT FROM pg_backend_pid() AND relnamespace = '"${name}"'::regnamespace
        AND database = (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database())))`
}

function failedTryIn(comment: string | null, revision: number): FailedTry | undefined {
  try {
    const failed: FailedTry | null = JSON.parse(comment ?? 'null')
    return failed?.revision === revision ? failed : undefined
  } catch {
    // The table's comment is not JSON, so a person has written it.
    return undefined
  }
}
