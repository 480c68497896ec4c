/**
 * The view that shows the messages to people. An escape stays only for a character that no text of the database can hold.
 */

/** With `E`, a literal does not depend on `standard_conforming_strings`. */
const [ONE, TWO] = [String.raw`E'\\'`, String.raw`E'\\\\'`]

function unescaped(column: string): string {
  return `replace(${column}, ${TWO}, ${ONE}) AS ${column}`
}

/** The operators of JSON fail at such an escape, so it becomes plain text. Meanwhile `chr(1)` stands for an escaped backslash. */
const DETAILS = `replace(regexp_replace(replace(details, ${TWO}, chr(1)),
    ${TWO} || '(u(0000|00[^0-7]|0[^0]|[^0]))', chr(1) || ${ONE} || '1', 'g'), chr(1), ${TWO})::json`

export const READABLE_VIEW = `
CREATE OR REPLACE FUNCTION as_text(bytes bytea) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN convert_from(bytes, 'UTF8');
EXCEPTION WHEN data_exception THEN
  RETURN encode(bytes, 'escape');
END $$;

CREATE OR REPLACE VIEW readable AS SELECT ${unescaped('queue')}, ${unescaped('id')}, state,
  ${unescaped('key')}, priority, attempt, ${unescaped('consumer')},
  to_timestamp(enqueued_at / 1e3) AS enqueued_at, to_timestamp(claimed_at / 1e3) AS claimed_at,
  to_timestamp(due_at / 1e3) AS due_at, to_timestamp(ended_at / 1e3) AS ended_at,
  as_text(payload) AS payload, as_text(result) AS result, ${DETAILS} AS details FROM messages;`
