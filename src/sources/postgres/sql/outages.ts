/**
 * The SQL functions that record and list *failing keys*: message keys whose handlers have reported that a service is
 * down. Such a key is blocked for a while, and then lets one message through to test the service.
 * `sources/lifecycle/outages.ts` explains the rules.
 */

/**
 * Whether the service behind a message key is recorded as down. The condition also requires the key to have messages,
 * because an earlier release may have left `outage` set on an empty key.
 */
const IS_FAILING = 'outage IS NOT NULL AND unused_since IS NULL AND ready + claimed + waiting > 0'

/**
 * Adds the columns that track services that are down. `outage` is a message key's `KeyOutage` as JSON. `is_stalled`
 * says that a message was delayed because of an outage, and is meaningful only while the message is delayed.
 */
export const OUTAGE_COLUMNS = `LOCK queue_states;
ALTER TABLE messages ADD IF NOT EXISTS is_stalled boolean;
ALTER TABLE key_queues ADD IF NOT EXISTS stalled bigint, ADD IF NOT EXISTS outage jsonb;
CREATE INDEX IF NOT EXISTS key_queues_failing ON key_queues (queue) WHERE outage IS NOT NULL;`

export const OUTAGE_FUNCTIONS = `
CREATE OR REPLACE FUNCTION close_until_probe(outage jsonb, now_ms bigint) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
  RETURN outage || jsonb_build_object('closedUntil', coalesce(now_ms + 1 + nullif((outage->>'probeMs')::bigint, 0), 0));
END $$;

-- Returns the outage of the key queue "k" after applying "moved", which is a KeyMove from quick-set.ts.
CREATE OR REPLACE FUNCTION outage_after(k key_queues, moved jsonb, now_ms bigint) RETURNS jsonb LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE outage jsonb := k.outage; failure jsonb := moved->'failure'; claimed_by int := moved->>'claimed';
BEGIN
  IF (moved->>'has_succeeded')::boolean OR k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0
  THEN outage := NULL; END IF;
  IF failure IS NOT NULL THEN
    outage := close_until_probe(jsonb_build_object('error', failure->'error', 'probeMs', failure->'probeMs',
      'since', coalesce((outage->>'since')::bigint, now_ms - (failure->>'ms')::bigint),
      'failures', coalesce((outage->>'failures')::bigint, 0) + (failure->>'failures')::bigint), now_ms);
  END IF;
  IF claimed_by < coalesce((failure->>'claimed')::int, 0) THEN outage := outage || '{"closedUntil":0}'; END IF;
  RETURN outage;
END $$;

CREATE OR REPLACE FUNCTION failing_keys(s queue_states, n int) RETURNS json LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN (WITH failing AS (SELECT key, ready, waiting, outage FROM key_queues WHERE queue = s.queue AND ${IS_FAILING})
    SELECT json_build_object('keys', count(*), 'ready', coalesce(sum(ready), 0), 'waiting', coalesce(sum(waiting), 0),
      'items', ARRAY(SELECT to_json(f) FROM (SELECT * FROM failing ORDER BY (outage->>'since')::bigint, key LIMIT n) f)) FROM failing);
END $$;`
