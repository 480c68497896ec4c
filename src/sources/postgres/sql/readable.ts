/**
 * The view that shows the messages to people. An escape stays only for a character that no text of the database can hold.
 *
 * No index serves a condition on a name that the view has unescaped. So the view has two branches. Most rows have no escape in their
 * queue or id, and show both as they are indexed. The other rows have an index of their own. Further branches show the inbox.
 */

/** With `E`, a literal does not depend on `standard_conforming_strings`. */
const [ONE, TWO] = [String.raw`E'\\'`, String.raw`E'\\\\'`]

function unescaped(column: string): string {
  return `replace(${column}, ${TWO}, ${ONE})`
}

/** A longer delay would end beyond the last timestamp of PostgreSQL. */
const MAX_SHOWN_DELAY_MS = 9e15

const IS_ESCAPED = `strpos(queue || id, ${ONE}) > 0`
const OTHER_COLUMNS =
  'state, key, priority, attempt, consumer, enqueued_at, claimed_at, due_at, ended_at, payload, result, details'

/** The operators of JSON fail at such an escape, so it becomes plain text. Meanwhile `chr(1)` stands for an escaped backslash. */
function asJson(column: string): string {
  return `replace(regexp_replace(replace(${column}, ${TWO}, chr(1)),
    ${TWO} || '(u(0000|00[^0-7]|0[^0]|[^0]))', chr(1) || ${ONE} || '1', 'g'), chr(1), ${TWO})::json`
}

/** A delay counts from the next whole millisecond, as in the queue. */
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

-- With a WHERE inside a branch, a join could not use the indexes.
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
