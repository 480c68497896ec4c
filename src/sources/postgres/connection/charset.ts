/**
 * The characters that a database can hold. A database in LATIN1, for example, refuses a whole statement for one emoji.
 *
 * Each stored text is JSON, or comes from `toText`. So any character can travel as an escape of JSON. A character that the database
 * can hold must stay as it is, because stored ids have it so.
 */

export const HOLDS_ALL = `current_setting('server_encoding') IN ('UTF8', 'SQL_ASCII')`

/**
 * Tries each sequence of bytes. All other encodings of a server have one byte for a character, or are a form of EUC.
 *
 * `held` is a text, because the server would copy an array for each character, which takes seconds in EUC.
 */
export const LIST_CHARACTERS = `DO $$
DECLARE own name := getdatabaseencoding(); bytes bytea; held text := '';
BEGIN
  FOR bytes IN SELECT decode(prefix || to_hex(last), 'hex') FROM generate_series(128, 255) last, (
      SELECT '' UNION ALL SELECT plane || to_hex(first)
      FROM unnest('{"",8f,8ea2,8ea3,8ea4,8ea5,8ea6,8ea7}'::text[]) plane, generate_series(142, 254) first) prefixes(prefix)
    WHERE length(prefix) / 2 < pg_encoding_max_length(pg_char_to_encoding(own))
  LOOP
    BEGIN
      held := held || convert_from(convert(bytes, own, 'UTF8'), 'UTF8');
    EXCEPTION WHEN data_exception THEN
    END;
  END LOOP;
  PERFORM set_config('millrace.characters', held, true);
END $$;
SELECT current_setting('millrace.characters')`

export class Charset {
  /** The characters beyond ASCII that the database holds. Unset if it holds all. */
  held: ReadonlySet<string> | undefined

  /** For a value that the server stores or compares as it is. */
  escape(text: string): string {
    return this.#escape(text, '\\u')
  }

  /** For a value that the server parses as JSON. Each string in it then has the escapes. */
  escapeJson(json: string): string {
    return this.#escape(json, '\\\\u')
  }

  #escape(text: string, prefix: string): string {
    const { held } = this
    if (!held) return text
    const escapeUnit = (unit: string): string => prefix + unit.charCodeAt(0).toString(16).padStart(4, '0')
    return text.replace(/\P{ASCII}/gu, (each) => (held.has(each) ? each : each.replace(/./gs, escapeUnit)))
  }
}
