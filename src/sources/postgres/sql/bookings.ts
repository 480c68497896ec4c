/**
 * The table and the SQL function that enforce a `rateLimit` shared by several processes. `../bookings.ts` calls the
 * function, which reimplements the algorithm of `sources/lifecycle/bookings.ts`.
 *
 * Each reservation of capacity (a *booking*) is a single request to the server. So the server never holds a limit's
 * lock while it waits for a slow or crashed worker.
 */
import {
  EXPIRED_PER_REQUEST,
  IDLE_MS,
  MAX_FULL_MS,
  SETTLED_MS,
  SLOTS_IN_WINDOW,
  TOLERANCE,
} from '../../lifecycle/bookings.ts'
import { ENTRY_POINT, NOW } from './fragments.ts'
import { passOnTableGrants } from './grants.ts'

export const BOOKINGS_TABLE = `
CREATE TABLE IF NOT EXISTS bookings (
  name text NOT NULL,
  key text NOT NULL,
  expires_at float8 NOT NULL,
  written_at float8 NOT NULL,
  max_cost float8 NOT NULL,
  per_ms float8 NOT NULL,
  due_at float8 NOT NULL,
  full_until float8 NOT NULL,
  cools_until float8 NOT NULL,
  permits jsonb NOT NULL,
  PRIMARY KEY (name, key)
) WITH (fillfactor = 50);
ALTER TABLE bookings ALTER permits SET STORAGE MAIN;
CREATE INDEX IF NOT EXISTS bookings_by_expiry ON bookings (expires_at);
${passOnTableGrants('bookings')}`

const PERMIT = '(id text, cost float8, until float8)'

/**
 * Builds the SQL for the id of the advisory lock that protects one key of one rate limit. The SQL variable `request`
 * names both.
 */
function lockOf(schemaName: string): string {
  return `hashtextextended(concat_ws('/', ${schemaName}, request->>'name', request->>'key'), 0)`
}

/**
 * Builds the SQL that calls the function `book` for each request in a JSON array, as one protocol message and one
 * transaction.
 *
 * - It takes all advisory locks first, in a fixed order, so that two such transactions cannot deadlock.
 * - It also locks its rows first, because `book` deletes expired rows of other keys, and skips only the locked ones.
 * - It sets READ COMMITTED. The role's default may be stricter, and a request would then fail after every wait for a
 *   lock.
 */
export function bookAll(schemaName: string, requests: string): string {
  const each = `jsonb_array_elements(${requests}) AS request`
  return `SET TRANSACTION ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '5s';
SELECT count(pg_advisory_xact_lock(id)) FROM (SELECT ${lockOf(`'${schemaName}'`)} AS id FROM ${each} ORDER BY id) locks;
SELECT count((SELECT 1 FROM "${schemaName}".bookings WHERE (name, key) = (request->>'name', request->>'key') FOR UPDATE)) FROM ${each};
SELECT "${schemaName}".book(request) FROM ${each}`
}

export const BOOKING_FUNCTIONS = `
CREATE OR REPLACE FUNCTION book(request jsonb) RETURNS text LANGUAGE plpgsql ${ENTRY_POINT} SET extra_float_digits = 1 AS $$
DECLARE
  wish jsonb := request->'wish'; wanted float8 := wish->>'cost'; cooldown_ms float8 := request->>'cooldownMs';
  b record; now_ms float8; back_ms float8; from_ms float8; used float8; last_until float8; is_granted boolean := false;
BEGIN
  -- Use an advisory lock, because the row may not exist yet.
  PERFORM pg_advisory_xact_lock(${lockOf('current_schema()')});
  now_ms := ${NOW};
  SELECT * INTO b FROM bookings WHERE (name, key) = (request->>'name', request->>'key');
  IF NOT FOUND OR b.expires_at <= now_ms THEN
    SELECT 0, 0, 0, 0, 0, 0, '[]' INTO b.written_at, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits;
  END IF;
  IF wish IS NOT NULL THEN b.max_cost := wish->>'limit'; b.per_ms := wish->>'perMs'; END IF;
  back_ms := greatest(0, b.written_at - now_ms);
  b.due_at := b.due_at - back_ms; b.full_until := b.full_until - back_ms; b.cools_until := b.cools_until - back_ms;

  WITH corrected AS (
    SELECT id, least(p.cost, s.cost) AS cost, least(p.until - back_ms, s.until) AS until
    FROM jsonb_to_recordset(b.permits) AS p${PERMIT} LEFT JOIN jsonb_to_recordset(request->'spent') AS s${PERMIT} USING (id)
  ), merged AS (
    SELECT CASE count(*) WHEN 1 THEN min(id) ELSE '' END AS id, sum(cost) AS cost, max(until) AS until
    FROM corrected WHERE cost > 0 AND until + b.per_ms > now_ms
    GROUP BY floor(${SLOTS_IN_WINDOW} * until / b.per_ms), CASE WHEN until + ${SETTLED_MS} >= now_ms THEN id END
  ) SELECT coalesce(jsonb_agg(merged), '[]'), coalesce(sum(cost), 0), max(until) INTO b.permits, used, last_until FROM merged;

  b.cools_until := CASE cooldown_ms WHEN 0 THEN 0 ELSE greatest(b.cools_until, now_ms + cooldown_ms) END;
  from_ms := greatest(now_ms, b.cools_until);
  IF from_ms = now_ms AND wish->>'kind' = 'turn' THEN
    from_ms := greatest(now_ms, b.due_at, b.full_until);
    is_granted := from_ms - now_ms <= (wish->>'withinMs')::float8;
    IF is_granted THEN b.due_at := greatest(b.due_at, from_ms - (wish->>'catchUpMs')::float8) + wanted * b.per_ms / b.max_cost; END IF;
  ELSIF from_ms = now_ms AND wish->>'kind' = 'permit' THEN
    SELECT greatest(now_ms, max(until) + b.per_ms) INTO from_ms
    FROM (SELECT until, sum(cost) OVER (ORDER BY until DESC) AS since FROM jsonb_to_recordset(b.permits) AS p${PERMIT}) sums
    WHERE since + wanted - b.max_cost > b.max_cost * ${TOLERANCE};
    is_granted := from_ms - now_ms <= (wish->>'withinMs')::float8;
    IF is_granted THEN
      b.permits := b.permits || jsonb_build_object('id', wish->>'id', 'cost', wanted, 'until', from_ms + (wish->>'validMs')::float8);
      last_until := greatest(last_until, (b.permits->-1->>'until')::float8);
      used := used + wanted;
    ELSE b.full_until := greatest(b.full_until, least(from_ms, now_ms + ${MAX_FULL_MS})); END IF;
  END IF;

  IF request - 'name' - 'key' <> '{}' THEN
    -- Round the expiry up, so that most updates leave it unchanged, and need no new index entry.
    b.expires_at := (ceil((greatest(now_ms, b.due_at, b.cools_until, last_until) + b.per_ms) / ${IDLE_MS}) + 1) * ${IDLE_MS};
    INSERT INTO bookings VALUES (request->>'name', request->>'key',
      b.expires_at, now_ms, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits)
    ON CONFLICT (name, key) DO UPDATE SET (expires_at, written_at, max_cost, per_ms, due_at, full_until, cools_until, permits)
      = (b.expires_at, now_ms, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits);
    DELETE FROM bookings WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM bookings WHERE expires_at <= now_ms ORDER BY expires_at LIMIT ${EXPIRED_PER_REQUEST} FOR UPDATE SKIP LOCKED));
  END IF;
  RETURN json_build_object('now', now_ms, 'isGranted', is_granted, 'waitMs', from_ms - now_ms,
    'cooldownMs', greatest(0, b.cools_until - now_ms), 'used', used, 'limit', b.max_cost, 'perMs', b.per_ms);
END $$;`
