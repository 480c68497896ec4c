/**
 * Counts the starts of a `rate`, as `lifecycle/gate.ts` does. The starts stand in the state of the queue, or with
 * `perKey` in each key queue. Exact calls use the same arrays, so one rate holds for both kinds of call and all releases.
 */

/** Keeps each start plus the window within the instants that JavaScript can read. */
const MAX_WINDOW_MS = 2 ** 52

/**
 * `rate_ms` is `perMs`, rounded up. Both columns are null without a rate. A rate that is older than the columns gets
 * them at its next start.
 */
export const RATE_COLUMNS =
  'ALTER TABLE queue_states ADD IF NOT EXISTS rate_limit int, ADD IF NOT EXISTS rate_ms bigint;'

export const LACKS_RATE_COLUMNS = 's.rate_limit IS NULL AND (s.has_key_rate OR s.starts IS NOT NULL)'
export const HAS_QUEUE_RATE = 's.rate_limit IS NOT NULL AND NOT s.has_key_rate'

/** A field of `rate` in a JSON text. A cast to `jsonb` would refuse some names. */
export function rateFieldIn(text: string, field: 'limit' | 'perMs'): string {
  return `substring(${text} FROM '"rate":[{][^}]*"${field}":([0-9.e+]+)')::numeric`
}

function liveStarts(starts: string): string {
  return `live_starts(${starts}, s.written_at - s.rate_ms)`
}

/** How many more messages may start now. */
export function rateRoom(starts: string, limit: string): string {
  return `${limit} - cardinality(${liveStarts(starts)})`
}

/** When the rate allows the next start. Null if it does now. */
export function rateOpensAt(starts: string, limit: string): string {
  return `nullif(greatest(${starts}[cardinality(${starts}) + 1 - ${limit}] + s.rate_ms, s.written_at), s.written_at)`
}

/** The starts that still count, and `count` new ones. */
export function withNewStarts(starts: string, count: string): string {
  return `${liveStarts(starts)} || array_fill(s.written_at + 1, ARRAY[${count}::int])`
}

export const RATE_FUNCTIONS = `
-- Copies the rate from the stored settings, because an earlier release sends no columns for it.
CREATE OR REPLACE FUNCTION with_rate(s queue_states) RETURNS queue_states LANGUAGE plpgsql AS $$
DECLARE
  stored text := (SELECT settings FROM queues WHERE name = s.queue);
BEGIN
  s.rate_limit := ${rateFieldIn('stored', 'limit')};
  s.rate_ms := CASE WHEN s.rate_limit > 0 THEN least(ceil(${rateFieldIn('stored', 'perMs')}), ${MAX_WINDOW_MS}) END;
  RETURN s;
END $$;

-- The starts from the first one after "since" on.
CREATE OR REPLACE FUNCTION live_starts(starts bigint[], since bigint) RETURNS bigint[] LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
  -- Decompresses a long array once, and not for each element.
  unpacked bigint[] := coalesce(starts[1:], '{}');
  first int := 1;
BEGIN
  WHILE unpacked[first] <= since LOOP
    first := first + 1;
  END LOOP;
  RETURN unpacked[first:];
END $$;`
