/**
 * Wraps the migration in `schema.ts` in a retry loop, so that it can wait for a locked table without blocking the
 * queues.
 *
 * For example, `pg_dump` holds its table locks for minutes, and PostgreSQL makes all later statements queue up behind a
 * waiting `ALTER TABLE`. So the migration waits only briefly, rolls back, lets the queues work, and tries again. It
 * gives up after the caller's own `lock_timeout`, if one is set.
 */

/**
 * How long each try of the migration waits for a table lock. Autovacuum gives up its lock after one second, so the wait
 * must be longer than that. Queue operations line up behind the waiting migration, so it must be shorter than their
 * `lock_timeout`.
 */
const TRY_MS = 2_000

export function retryingLocks(statements: string): string {
  return `DECLARE
  callers_timeout text := current_setting('lock_timeout');
  left_ms int := (SELECT nullif(setting::int, 0) FROM pg_settings WHERE name = 'lock_timeout');
BEGIN
LOOP BEGIN
PERFORM set_config('lock_timeout', least(left_ms, ${TRY_MS})::text, true);
${statements}
EXIT;
EXCEPTION WHEN lock_not_available THEN
  left_ms := left_ms - ${TRY_MS};
  IF left_ms <= 0 THEN RAISE; END IF;
  RAISE WARNING 'The migration of Millrace waits for a table that another transaction uses, such as a dump';
  PERFORM pg_sleep(least(left_ms, ${TRY_MS}) / 1000.0);
  IF left_ms IS NOT NULL THEN left_ms := greatest(left_ms - ${TRY_MS}, 1); END IF;
END; END LOOP;
PERFORM set_config('lock_timeout', callers_timeout, true);
END;`
}
