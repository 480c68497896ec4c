/**
 * Defines the SQL view `readable`, with which users inspect messages by hand. It shows times as timestamps and payloads
 * as text. It also removes the backslash escapes that Millrace adds to stored names and ids, except for characters that
 * the database cannot store.
 *
 * A `WHERE` on a column that the view has unescaped could not use the table's indexes. So the view is a `UNION ALL` of
 * four queries:
 *
 * - the messages with no escape in their queue name or id, which is most of them. Both columns are shown unchanged;
 * - the other messages, which have their own index;
 * - the enqueues in the table `inbox`, which are committed but not yet applied to their queue;
 * - the acks and cancels in that table.
 */

/** SQL literals for one and two backslashes. The prefix `E` makes them independent of `standard_conforming_strings`. */
const [ONE, TWO] = [String.raw`E'\\'`, String.raw`E'\\\\'`]

function unescaped(column: string): string {
  return `replace(${column}, ${TWO}, ${ONE})`
}

/** The longest delay that the view shows. A longer one would end after PostgreSQL's largest timestamp. */
const MAX_SHOWN_DELAY_MS = 9e15

const IS_ESCAPED = `strpos(queue || id, ${ONE}) > 0`
const OTHER_COLUMNS =
  'state, key, priority, attempt, consumer, enqueued_at, claimed_at, due_at, ended_at, payload, result, details'

/**
 * Casts a text column to `json`. PostgreSQL's JSON operators fail on the escape `\u0000`, and on an escape for a
 * character that the database's encoding lacks. So the escapes for U+0000 and for non-ASCII characters get a second
 * backslash, which makes them plain text. Meanwhile, `chr(1)` stands in for each escaped backslash.
 */
function asJson(column: string): string {
  return `replace(regexp_replace(replace(${column}, ${TWO}, chr(1)),
    ${TWO} || '(u(0000|00[^0-7]|0[^0]|[^0]))', chr(1) || ${ONE} || '1', 'g'), chr(1), ${TWO})::json`
}

/**
 * The part of the view that shows committed enqueues which are still in the table `inbox`. As in the queue itself, a
 * delay counts from the next whole millisecond.
 */
const NEW_MESSAGES = `SELECT true, ${unescaped('queue')}, r.id, CASE WHEN delay_ms > 0 THEN 'delayed' ELSE 'ready' END,
    replace(key, ${ONE}, ${TWO}), priority, 1, NULL, written_at, NULL, CASE WHEN delay_ms > 0 THEN written_at + 1 + delay_ms END, NULL,
    decode(bytes->'base64'->>0, 'base64'), NULL, '{"headers":' || headers || '}'
  FROM inbox, json_to_recordset(${asJson('entry')}->'messages')
    r(id text, key text, priority int, "delayMs" float8, "maxDelayMs" float8, bytes json, headers json),
    LATERAL (SELECT ceil(least("delayMs", "maxDelayMs", ${MAX_SHOWN_DELAY_MS}))::bigint) d(delay_ms)`

const ACKS_AND_CANCELS = `SELECT token IS NOT NULL OR jsonb_exists(change, 'cancel'), ${unescaped('queue')},
    ${unescaped("coalesce(id, change->'cancel'->>'id')")}, CASE WHEN token IS NULL THEN 'cancelling' ELSE 'acking' END,
    NULL, NULL, NULL, NULL, NULL, NULL, NULL, written_at, NULL, NULL, NULL FROM inbox`

export const ESCAPED_INDEX = `CREATE INDEX IF NOT EXISTS messages_escaped ON messages (${unescaped('id')}) WHERE ${IS_ESCAPED};`

export const READABLE_VIEW = `
CREATE OR REPLACE FUNCTION as_text(bytes bytea) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN convert_from(bytes, 'UTF8');
EXCEPTION WHEN data_exception THEN
  RETURN encode(bytes, 'escape');
END $$;

-- Filter by "is_shown" outside the branches. With a WHERE inside a branch, a join with the view could not use the
-- indexes.
CREATE OR REPLACE VIEW readable AS SELECT queue, id, state,
  ${unescaped('key')} AS key, priority, attempt, ${unescaped('consumer')} AS consumer,
  to_timestamp(enqueued_at / 1e3) AS enqueued_at, to_timestamp(claimed_at / 1e3) AS claimed_at,
  to_timestamp(due_at / 1e3) AS due_at, to_timestamp(ended_at / 1e3) AS ended_at,
  as_text(payload) AS payload, as_text(result) AS result, ${asJson('details')} AS details
FROM (SELECT NOT ${IS_ESCAPED} AS is_shown, queue, id, ${OTHER_COLUMNS} FROM messages
  UNION ALL SELECT ${IS_ESCAPED}, ${unescaped('queue')}, ${unescaped('id')}, ${OTHER_COLUMNS} FROM messages
  UNION ALL ${NEW_MESSAGES}
  UNION ALL ${ACKS_AND_CANCELS}) branches
WHERE is_shown;`
