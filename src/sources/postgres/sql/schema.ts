/**
 * The schema, as one statement that makes it or brings it up to date:
 *
 *   tables.ts     the tables and their indexes
 *   fragments.ts  shared pieces of SQL
 *   states.ts     the lock and the state of a queue
 *   store.ts      the calls that change queues
 *   changes.ts    checks and writes the rows of one change
 *   rules.ts      key queues, plain delays and claims
 *   inbox.ts      enqueues and acks from the transactions of callers
 *   clean-up.ts   deletes old outcomes, replies and receipts
 *   load.ts       reads a snapshot
 */
import { CHANGE_FUNCTIONS } from './changes.js'
import { CLEAN_UP_FUNCTIONS } from './clean-up.js'
import { INBOX_FUNCTIONS } from './inbox.js'
import { LOAD_FUNCTIONS } from './load.js'
import { RULE_FUNCTIONS } from './rules.js'
import { STATE_FUNCTIONS } from './states.js'
import { storeFunctions } from './store.js'
import { TABLES } from './tables.js'

/** Changes only if the workers of an earlier release cannot use the schema any more. */
export const FORMAT = 1

/** Gets the quoted name of the schema, and returns statements. */
type Revision = (schema: string) => string

/**
 * Each revision runs once, beside running workers. So a revision only adds: a column, an index, a function, or a new body for a
 * function. Never change a revision after its release.
 */
export const REVISIONS: readonly Revision[] = [
  (schema) =>
    [
      TABLES,
      STATE_FUNCTIONS,
      RULE_FUNCTIONS,
      CLEAN_UP_FUNCTIONS,
      CHANGE_FUNCTIONS,
      INBOX_FUNCTIONS,
      storeFunctions(schema),
      LOAD_FUNCTIONS,
    ].join('\n'),
]

/** The caller has checked `name`. Many clients may run the statement at once, and any number of times. */
export function schemaSql(name: string, revisions = REVISIONS): string {
  const schema = `"${name}"`
  const steps = revisions.map(
    (revision, done) => `
IF (SELECT (number, revision) = (${FORMAT}, ${done}) FROM format) THEN
${revision(schema)}
UPDATE format SET revision = ${done + 1};
END IF;`,
  )
  return `DO $millrace$
DECLARE callers_path text := current_setting('search_path');
BEGIN
PERFORM pg_advisory_xact_lock(hashtext('${name}'), -1);
IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '${name}') THEN CREATE SCHEMA ${schema}; END IF;
PERFORM set_config('search_path', '${schema}, pg_temp', true);
IF NOT EXISTS (SELECT FROM pg_tables WHERE (schemaname, tablename) = ('${name}', 'format')) THEN
  CREATE TABLE format (number int PRIMARY KEY, revision int NOT NULL);
  INSERT INTO format VALUES (${FORMAT}, 0);
END IF;
${steps.join('\n')}
PERFORM set_config('search_path', callers_path, true);
END $millrace$;
`
}
