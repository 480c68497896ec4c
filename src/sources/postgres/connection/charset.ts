/**
 * Escapes the characters that the database's encoding cannot represent, before `Session` sends a text to PostgreSQL.
 * Without this, a LATIN1 database would reject a whole statement because of one emoji.
 *
 * Such a character is written as a JSON escape, `\uXXXX`. Reading restores it, because every stored text is either JSON
 * or is decoded by `fromText`. Characters that the encoding can represent must stay unescaped: stored ids contain them
 * unescaped, so an escaped id would no longer match.
 */

export const HOLDS_ALL = `current_setting('server_encoding') IN ('UTF8', 'SQL_ASCII')`

/**
 * Lists the non-ASCII characters of the database's encoding, by trying to convert every possible byte sequence. That is
 * feasible because each server encoding other than UTF8 and SQL_ASCII is either single-byte or a variant of EUC.
 *
 * The SQL collects the characters in a text (`held`). An array would be copied for each added character, which takes
 * seconds for an EUC encoding.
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
  /** The non-ASCII characters that the database can store. `undefined` if it can store all. */
  held: ReadonlySet<string> | undefined

  /** Escapes a value that the server stores or compares as plain text. */
  escape(text: string): string {
    return this.#escape(text, '\\u')
  }

  /**
   * Escapes a value that the server parses as JSON. The backslash is doubled, so that the parsed strings contain the
   * same escapes as `escape()` writes.
   */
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
