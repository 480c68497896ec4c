/**
 * Lets a process migrate a schema that others are using. All queues wait meanwhile. So it gives up after seconds, and then no process
 * tries again for a growing pause. An old schema has no place for that fact but the comment of the table `format`.
 */
import { BackendUnavailableError } from '../../../contract/errors/errors.ts'
import { NOW } from '../sql/fragments.ts'
import { schemaSql } from '../sql/schema.ts'
import { isPermissionDenied, isStatementError, isStatementTimeout } from './errors.ts'
import type { Session } from './session.ts'

export const MIGRATION_MS = 15_000
/** The wait for a table, for example during a dump. Autovacuum gives way only after a second. */
const LOCK_MS = 1_500
/** If a table is too large to get an index in this time, the operator must choose the moment. */
const STATEMENT_MS = 5_000
const FIRST_PAUSE_MS = 60_000
const MAX_PAUSE_MS = 86_400_000

interface FailedTry {
  /** The revision at which the schema has stayed. */
  readonly revision: number
  readonly reason: string
  readonly pauseMs: number
  readonly nextTryAt: number
  /** The transactions that have held its tables. Their end allows one try before `nextTryAt`. */
  readonly holders?: readonly string[] | undefined
}

type Facts = readonly [now: number, comment: string | null, holders: readonly string[]]

/** Resolves to the error of the server, if the schema stays at `revision`. Rejects if the session is lost. */
export async function migrate(session: Session, name: string, revision: number): Promise<Error | undefined> {
  try {
    // The processes take turns, so that each sees how the try before it has ended.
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

/** A success commits in the same request, because the locks on the tables must not wait for this process. */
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

/** No pause concerns a role that may not migrate. Its try fails at once. */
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
    // A person has written the comment.
    return undefined
  }
}
