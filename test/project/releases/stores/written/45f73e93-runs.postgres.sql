SELECT pg_catalog.set_config('search_path', '', false);
CREATE SCHEMA millrace_store;
CREATE FUNCTION millrace_store.ack_within(name text, sent text, planned jsonb, claim_id text, claim_token text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $_$
DECLARE writer text; has_old_snapshot boolean := current_setting('transaction_isolation') IN ('repeatable read', 'serializable');
BEGIN
  -- An old snapshot shows no renewals. There the lock itself fails if the claim has ended since.
  PERFORM FROM messages WHERE (queue, id) = (name, claim_id) AND token = claim_token
    AND (has_old_snapshot OR coalesce(due_at, 0) > floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint) FOR KEY SHARE;
  -- A token ends with the fence of its claim.
  IF NOT FOUND AND has_old_snapshot AND (state_of(name)).fence < substring(claim_token FROM '[0-9]+$')::bigint THEN
    RAISE serialization_failure USING MESSAGE = 'the transaction is older than the claim of its ackWithin(). Repeat the transaction';
  END IF;
  IF NOT FOUND THEN RAISE no_data_found; END IF;
  INSERT INTO inbox (queue, written_by, written_at, id, token, entry, change)
  VALUES (name, pg_current_xact_id(), floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint, claim_id, claim_token, sent, planned)
  ON CONFLICT DO NOTHING RETURNING (written_by::text::bigint + ((xmin::text::bigint - written_by::text::bigint) & 4294967295))::text INTO STRICT writer;
  RETURN writer;
EXCEPTION WHEN no_data_found THEN
  RETURN NULL;
END $_$;
CREATE TABLE millrace_store.queue_states (
    queue text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    written_at bigint,
    receipt text,
    claims_granted integer,
    missed_reported bigint,
    terms bigint,
    claimed bigint,
    bytes bigint,
    ends bigint,
    acked bigint,
    ready bigint,
    ready_bytes bigint,
    arrivals bigint,
    enqueued bigint,
    delayed bigint,
    forwarded bigint,
    dead bigint,
    deaths bigint,
    missed bigint,
    purged bigint,
    expired bigint,
    cancelled bigint,
    dropped bigint,
    fence bigint,
    latest_arrival_at bigint,
    forgotten bigint,
    forgotten_before bigint,
    generation bigint,
    follow_ups_due_at bigint,
    is_paused boolean,
    cooldown_until bigint,
    starts bigint[],
    turn bigint,
    held_back bigint,
    watched_until bigint,
    has_keys boolean,
    key_concurrency bigint,
    retry_holds_key boolean,
    has_key_rate boolean,
    ageing_cap integer,
    ageing_step_ms double precision,
    max_claimed bigint,
    max_length bigint,
    max_bytes bigint,
    max_outcomes bigint,
    outcomes_ms bigint,
    max_finished bigint,
    finished_ms bigint,
    fronts bigint[],
    ready_due_from bigint,
    delayed_due_from bigint,
    claimed_due_from bigint,
    keys_due_from bigint,
    outcomes_deleted bigint,
    finished bigint,
    finished_deleted bigint,
    cleaned_at bigint,
    inbox_snapshot pg_snapshot,
    inbox_server timestamp with time zone,
    waiters integer[],
    key_max_length bigint,
    max_dead bigint,
    dead_ms bigint,
    max_finished_bytes bigint,
    trimmed bigint,
    trimmed_to bigint,
    counted_from bigint,
    counted_to bigint,
    counted_bytes bigint
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE FUNCTION millrace_store.advance_due(s millrace_store.queue_states, until bigint DEFAULT '9007199254740991'::bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  IF s.claimed = 0 THEN s.claimed_due_from := NULL; END IF;
  IF s.ready_due_from <= until THEN s.ready_due_from := (SELECT due_at FROM messages WHERE (queue, state) = (s.queue, 'ready') AND due_at >= s.ready_due_from AND true
        ORDER BY due_at, arrival LIMIT 1); END IF;
  IF s.delayed_due_from <= until THEN s.delayed_due_from := (SELECT due_at FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND true
        ORDER BY due_at, arrival LIMIT 1); END IF;
  IF s.claimed_due_from <= until THEN s.claimed_due_from := (SELECT due_at FROM messages WHERE (queue, state) = (s.queue, 'claimed') AND due_at >= s.claimed_due_from AND true
        ORDER BY due_at, arrival LIMIT 1); END IF;
  IF s.keys_due_from <= until THEN
    s.keys_due_from := (SELECT due_at FROM key_queues WHERE queue = s.queue AND due_at >= s.keys_due_from ORDER BY due_at LIMIT 1);
  END IF;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.advance_fronts(s millrace_store.queue_states) RETURNS bigint[]
    LANGUAGE plpgsql
    AS $$
DECLARE fronts bigint[] := '{}';
BEGIN
  FOR i IN 1 .. coalesce(array_length(s.fronts, 1), 0) LOOP
    IF s.has_keys THEN
      fronts := fronts || (SELECT ARRAY[[rank, turn, place, arrival]] FROM key_queues WHERE queue = s.queue AND is_open
        AND (rank, turn, place, arrival) >= (s.fronts[i][1], s.fronts[i][2], s.fronts[i][3], s.fronts[i][4]) AND rank < band_end(s.fronts[i][1])
        ORDER BY rank, turn, place, arrival LIMIT 1);
    ELSE
      fronts := fronts || (SELECT ARRAY[[rank, place, arrival]] FROM messages WHERE queue = s.queue AND state = 'ready'
        AND (rank, place, arrival) >= (s.fronts[i][1], s.fronts[i][2], s.fronts[i][3]) AND rank < band_end(s.fronts[i][1])
        ORDER BY rank, place, arrival LIMIT 1);
    END IF;
  END LOOP;
  RETURN fronts;
END $$;
CREATE FUNCTION millrace_store.apply_exact(before millrace_store.queue_states, c jsonb) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE s queue_states := jsonb_populate_record(before, c->'state'); fields jsonb;
BEGIN
  IF jsonb_exists(c, 'taken') THEN
    DELETE FROM inbox WHERE ctid = ANY (ARRAY(SELECT (SELECT ctid FROM inbox WHERE queue = s.queue AND number BETWEEN taken::bigint AND taken::bigint ORDER BY number)
      FROM jsonb_array_elements_text(c->'taken') taken));
    s := skip_taken_entries(s);
  END IF;
  IF jsonb_exists(c, 'is_removed') THEN RETURN remove_queue(s); END IF;
  IF jsonb_exists(c, 'settings') THEN
    INSERT INTO queues (name, settings, is_opened) VALUES (s.queue, c->>'settings', (c->>'is_opened')::boolean)
    ON CONFLICT (name) DO UPDATE SET settings = excluded.settings, is_opened = excluded.is_opened;
    s := with_bounds(s, c->>'settings');
    s.key_max_length := substring(c->>'settings' FROM '"perKey":[{][^}]*"maxLength":([0-9]+)');
  END IF;
  IF jsonb_exists(c, 'has_new_terms') THEN s.terms := s.version; END IF;
  s := write_rows(s, before, c, s.written_at);
  IF jsonb_exists(c, 'finished_deleted') THEN s := delete_finished(s, (c->>'finished_deleted')::bigint); END IF;
  IF jsonb_exists(c, 'needs_trim') AND s.max_finished_bytes IS NOT NULL THEN s := trim_to_bytes(s, 0); END IF;
  FOR fields IN SELECT jsonb_array_elements(c->'key_queues') LOOP
    s := save_key_queue(s, jsonb_populate_record(key_queue_of(s, fields->>'key'), fields));
  END LOOP;
  IF jsonb_exists(c, 'has_new_order') THEN s := reorder(s, before); END IF;
  s.fronts := advance_fronts(s);
  RETURN advance_due(s);
END $$;
CREATE FUNCTION millrace_store.apply_quick(s millrace_store.queue_states, c jsonb, called_at bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE name text; added bigint; moves jsonb := c->'key_moves'; moved jsonb; k key_queues; pos bigint[];
  deaths bigint := s.deaths;
BEGIN
  s := write_rows(s, s, c, called_at);
  FOR name, added IN SELECT * FROM jsonb_each_text(c->'counters') LOOP
    CASE name
      WHEN 'claimed' THEN s.claimed := s.claimed + added;
      WHEN 'bytes' THEN s.bytes := s.bytes + added;
      WHEN 'ends' THEN s.ends := s.ends + added;
      WHEN 'acked' THEN s.acked := s.acked + added;
      WHEN 'ready' THEN s.ready := s.ready + added;
      WHEN 'ready_bytes' THEN s.ready_bytes := s.ready_bytes + added;
      WHEN 'arrivals' THEN s.arrivals := s.arrivals + added;
      WHEN 'enqueued' THEN s.enqueued := s.enqueued + added;
      WHEN 'delayed' THEN s.delayed := s.delayed + added;
      WHEN 'forwarded' THEN s.forwarded := s.forwarded + added;
      WHEN 'dead' THEN s.dead := s.dead + added;
      WHEN 'deaths' THEN s.deaths := s.deaths + added;
      WHEN 'missed' THEN s.missed := s.missed + added;
      WHEN 'purged' THEN s.purged := s.purged + added;
      WHEN 'expired' THEN s.expired := s.expired + added;
      WHEN 'cancelled' THEN s.cancelled := s.cancelled + added;
      WHEN 'dropped' THEN s.dropped := s.dropped + added;
    END CASE;
  END LOOP;
  IF s.dead > s.max_dead OR s.dead_ms IS NOT NULL AND s.deaths > deaths THEN s := trim_dead(s, s.deaths - deaths); END IF;
  FOR i IN 0 .. coalesce(jsonb_array_length(moves), 0) - 1 LOOP
    moved := moves->i;
    k := key_queue_of(s, moved->>'key');
    -- A key that had no message in between has lost its turn.
    IF k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0 AND NOT k.is_paused AND k.cooldown_until <= s.written_at THEN
      k.turn := s.turn + 1;
    END IF;
    pos := NULL;
    IF moved->'ready_ids' <> '[]' THEN
      SELECT min(ARRAY[rank, place, arrival]) INTO pos FROM jsonb_array_elements_text(moved->'ready_ids') r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
    END IF;
    s := change_key_queue(s, k, (moved->>'ready')::int, (moved->>'claimed')::int, (moved->>'waiting')::int, pos);
  END LOOP;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.as_text(bytes bytea) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN convert_from(bytes, 'UTF8');
EXCEPTION WHEN data_exception THEN
  RETURN encode(bytes, 'escape');
END $$;
CREATE FUNCTION millrace_store.band_end(rank bigint) RETURNS bigint
    LANGUAGE sql IMMUTABLE
    AS $$SELECT CASE WHEN rank < 100 THEN rank + 1 WHEN rank < 1000 THEN rank / 10 * 10 + 10 ELSE rank / 1000 * 1000 + 1000 END$$;
CREATE TABLE millrace_store.key_queues (
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    version bigint NOT NULL,
    ready bigint,
    claimed bigint,
    waiting bigint,
    turn bigint,
    is_paused boolean,
    cooldown_until bigint,
    starts bigint[],
    is_open boolean,
    due_at bigint,
    first_id text COLLATE pg_catalog."C",
    rank bigint,
    place bigint,
    arrival bigint,
    unused_since bigint
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE FUNCTION millrace_store.change_key_queue(s millrace_store.queue_states, k millrace_store.key_queues, ready_by bigint, claimed_by bigint, waiting_by bigint, pos bigint[]) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  -- Only the lifecycle can judge the starts of a rate, so such a key queue is due at once.
  held_until bigint := CASE WHEN k.starts IS NOT NULL THEN s.written_at WHEN k.cooldown_until > s.written_at THEN k.cooldown_until END;
  has_room boolean;
BEGIN
  IF NOT k.is_open THEN s.held_back := s.held_back - k.ready; END IF;
  IF k.ready = 0 OR pos < ARRAY[k.rank, k.place, k.arrival] THEN k.rank := pos[1]; k.place := pos[2]; k.arrival := pos[3]; END IF;
  k.ready := k.ready + ready_by; k.claimed := k.claimed + claimed_by; k.waiting := k.waiting + waiting_by;
  IF k.ready > 0 AND (ready_by <> 0 OR pos IS NOT NULL) THEN
    SELECT id, rank, place, arrival INTO STRICT k.first_id, k.rank, k.place, k.arrival FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival LIMIT 1;
  END IF;
  has_room := k.key = '' OR NOT k.is_paused AND coalesce(k.claimed + k.waiting * s.retry_holds_key::int < s.key_concurrency, true);
  k.is_open := k.ready > 0 AND has_room AND held_until IS NULL;
  k.due_at := CASE WHEN has_room THEN held_until END;
  IF k.ready + k.claimed + k.waiting = 0 AND has_room AND held_until IS NULL THEN k.unused_since := s.written_at; END IF;
  IF NOT k.is_open THEN s.held_back := s.held_back + k.ready; END IF;
  RETURN save_key_queue(s, k);
END $$;
CREATE FUNCTION millrace_store.check_argument(is_valid boolean, field text, expected text, given text) RETURNS void
    LANGUAGE plpgsql
    AS $$ BEGIN
  IF is_valid THEN RETURN; END IF;
  RAISE invalid_parameter_value USING MESSAGE = format('enqueue: %s must be %s, but is %L', field, expected, left(given, 60));
END $$;
CREATE FUNCTION millrace_store.check_name(field text, given text, reserved text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$ BEGIN
  PERFORM check_argument(length(convert_to(given, 'UTF8')) BETWEEN 1 AND 512, field, 'a text of 1 to 512 bytes', given);
  PERFORM check_argument(NOT starts_with(given, prefix), field, 'a text that does not begin with ' || prefix, given) FROM unnest(reserved) prefix;
END $$;
CREATE FUNCTION millrace_store.claim(INOUT s millrace_store.queue_states, request jsonb, room integer, OUT claims text, OUT keys text[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  lease_end bigint := least(s.written_at + 1 + (request->>'lease_ms')::bigint, 9007199254740991);
  secret text := request->>'secret'; claimer text := request->>'consumer'; takes boolean := request->>'take';
  k key_queues; wanted int; got int; got_bytes bigint; got_rows text; last_pos bigint[]; parts text[];
BEGIN
  s.fence := greatest(s.fence, s.written_at * 1000);
  LOOP
    wanted := least(room - s.claims_granted, least(s.ready - s.held_back, s.max_claimed - s.claimed));
    EXIT WHEN wanted <= 0 OR s.fronts = '{}';
    IF s.has_keys THEN
      SELECT * INTO k FROM key_queues WHERE queue = s.queue AND is_open
        AND (rank, turn, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3], s.fronts[1][4]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, turn, place, arrival LIMIT 1;
      IF NOT FOUND THEN s.fronts := s.fronts[2:]; CONTINUE; END IF;
      UPDATE messages m SET state = 'claimed', key_queue = NULL, version = s.version, deliveries = deliveries + 1, due_at = lease_end,
          fence = s.fence + 1, token = coalesce(secret, gen_random_uuid()::text) || '.' || s.fence + 1,
          consumer = claimer, claimed_at = s.written_at, is_at_most_once = takes
      WHERE (queue, id) = (s.queue, k.first_id) RETURNING 1, size, '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at)) || ']' INTO STRICT got, got_bytes, got_rows;
      s.fronts := ARRAY[[k.rank, k.turn, k.place, k.arrival]] || s.fronts[2:];
      IF k.key <> k.first_id THEN keys := keys || k.key; END IF;
      s.turn := greatest(s.turn, k.turn);
      k.turn := s.turn + 1;
      s := change_key_queue(s, k, -1, 1, 0, NULL);
    ELSE
      WITH claimed AS (
        UPDATE messages m SET state = 'claimed', key_queue = NULL, version = s.version, deliveries = deliveries + 1, due_at = lease_end,
          fence = s.fence + n, token = coalesce(secret, gen_random_uuid()::text) || '.' || s.fence + n,
          consumer = claimer, claimed_at = s.written_at, is_at_most_once = takes
        FROM unnest(ARRAY(SELECT ctid FROM messages WHERE queue = s.queue AND state = 'ready'
        AND (rank, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, place, arrival LIMIT wanted)) WITH ORDINALITY first(at, n)
        WHERE m.ctid = first.at RETURNING id, key, size, '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at)) || ']' AS claim,
          CASE WHEN n = wanted THEN ARRAY[[rank, place, arrival]] END AS pos)
      SELECT count(*), coalesce(sum(size), 0), string_agg(claim, ','), max(pos), keys || array_agg(key) FILTER (WHERE key <> id)
      INTO got, got_bytes, got_rows, last_pos, keys FROM claimed;
      s.fronts := last_pos || s.fronts[2:];
    END IF;
    IF got > 0 THEN parts := array_append(parts, got_rows); END IF;
    s.claims_granted := s.claims_granted + got; s.fence := s.fence + got;
    s.ready := s.ready - got; s.ready_bytes := s.ready_bytes - got_bytes; s.claimed := s.claimed + got;
    s.claimed_due_from := least(s.claimed_due_from, lease_end);
  END LOOP;
  claims := array_to_string(parts, ',');
  IF s.ready = s.held_back THEN s.fronts := '{}'; END IF;
END $$;
CREATE FUNCTION millrace_store.claim_nothing(c jsonb, waiter integer, OUT answer text, OUT has_chores boolean) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE s queue_states := state_of(c->>'queue');
BEGIN
  IF least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 OR s.terms <> (c->>'terms')::bigint OR s.missed > 0 OR first_entries(s, 1) <> '{}' THEN RETURN; END IF;
  s := advance_due(s);
  s.written_at := floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint;
  IF least(least(s.ready_due_from, s.claimed_due_from, s.keys_due_from, nullif(s.follow_ups_due_at, 0)), s.delayed_due_from) <= s.written_at THEN RETURN; END IF;
  has_chores := waiter IS NOT NULL AND array_position(s.waiters, waiter) IS NULL OR (abs(s.written_at - s.cleaned_at) >= 60000 OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500));
  answer := json_build_object('now', s.written_at, 'queues', '[{"isClaimable":false}]'::json, 'isHeldBack', s.ready > 0,
    'nextDueAt', least(least(s.ready_due_from, s.claimed_due_from, s.keys_due_from, nullif(s.follow_ups_due_at, 0)), s.delayed_due_from) + CASE WHEN waiter = s.waiters[cardinality(s.waiters)] THEN 0
      WHEN waiter = s.waiters[1] THEN 100 WHEN waiter = ANY (s.waiters) THEN 2000 ELSE 0 END);
END $$;
CREATE FUNCTION millrace_store.clean_up(s millrace_store.queue_states) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE now_ms bigint := s.written_at; up_to bigint; reply_state text;
BEGIN
  up_to := least(s.ends, s.outcomes_deleted + 5000);
  up_to := least(up_to, (SELECT ended - 1 FROM messages WHERE queue = s.queue AND state <> 'dead'
    AND ended > greatest(s.outcomes_deleted, s.forgotten, s.ends - s.max_outcomes) AND ended <= up_to
    AND ended_at > greatest(s.forgotten_before - 1, now_ms - s.outcomes_ms) ORDER BY ended LIMIT 1));
  DELETE FROM messages WHERE ctid = ANY (ARRAY(SELECT ctid FROM messages WHERE queue = s.queue AND state <> 'dead'
    AND ended > s.outcomes_deleted AND ended <= up_to AND due_at IS NULL ORDER BY ended));
  s.outcomes_deleted := up_to;
  IF s.finished > 0 THEN
    up_to := least(s.finished, s.finished_deleted + 5000);
    s := delete_finished(s, least(up_to, (SELECT number - 1 FROM history WHERE queue = s.queue
      AND number > greatest(s.finished_deleted, s.finished - s.max_finished) AND number <= up_to
      AND ended_at > now_ms - s.finished_ms ORDER BY number LIMIT 1)));
  END IF;
  IF s.max_finished_bytes IS NOT NULL THEN s := trim_to_bytes(s, 0); END IF;
  IF s.dead > s.max_dead OR s.dead > 0 AND s.dead_ms IS NOT NULL THEN s := trim_dead(s, 0); END IF;
  FOREACH reply_state IN ARRAY ARRAY['done', 'dead-elsewhere'] LOOP
    DELETE FROM messages WHERE ctid = ANY (ARRAY(SELECT ctid FROM messages WHERE (queue, state) = (s.queue, reply_state)
      AND due_at BETWEEN s.cleaned_at AND now_ms ORDER BY due_at));
  END LOOP;
  DELETE FROM key_queues WHERE ctid = ANY (ARRAY(SELECT ctid FROM key_queues WHERE queue = s.queue
    AND unused_since BETWEEN s.cleaned_at - 10000 AND now_ms - 10000 ORDER BY unused_since));
  DELETE FROM queue_states WHERE queue = s.queue AND version BETWEEN (s.cleaned_at - 86400000) * 1000 AND (now_ms - 86400000) * 1000;
  -- The receipts of posts have negative versions.
  DELETE FROM queue_states WHERE queue = s.queue AND version BETWEEN (86400000 - now_ms) * 1000 AND least((86400000 - s.cleaned_at) * 1000, -1);
  s.cleaned_at := now_ms;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.conflict_of(s millrace_store.queue_states, c jsonb, due_by bigint) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$
DECLARE missed text[]; pinned text[];
BEGIN
  IF s.terms <> (c->>'terms')::bigint OR jsonb_exists(c, 'groups') AND c->'groups' <> groups_of(s.queue) THEN RETURN '{"conflict":"stale"}'; END IF;
  IF s.version <> (c->>'version')::bigint
    OR s.ready + s.delayed + s.claimed + (c->>'adds_length')::bigint > s.max_length
    OR s.bytes + (c->>'adds_bytes')::bigint > s.max_bytes
  THEN RETURN '{"conflict":"state"}'; END IF;
  IF jsonb_exists(c, 'adds_to_keys') AND NOT keys_have_room(s, c->'adds_to_keys') THEN RETURN '{"conflict":"state"}'; END IF;
  IF jsonb_exists(c, 'reads') THEN
    PERFORM FROM jsonb_to_recordset(c->'reads') r(id text, version bigint) WHERE r.version IS DISTINCT FROM
      (SELECT CASE WHEN due_at <= due_by THEN 0 ELSE version END FROM messages WHERE (queue, id) = (s.queue, r.id)) LIMIT 1;
    IF FOUND THEN RETURN '{"conflict":"stale"}'; END IF;
  END IF;
  -- A claim must not end while a caller's open transaction has acked it. That transaction has pinned the row with a lock.
  IF NOT jsonb_exists(c, 'ending_claims') THEN RETURN NULL; END IF;
  missed := ARRAY(SELECT r.id FROM jsonb_to_recordset(c->'ending_claims') r(id text, version bigint) WHERE r.version IS DISTINCT FROM
    (SELECT version FROM messages WHERE (queue, id) = (s.queue, r.id) FOR UPDATE SKIP LOCKED));
  IF missed = '{}' THEN RETURN NULL; END IF;
  WITH extended AS (
    UPDATE messages m SET due_at = greatest(due_at, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint + 1000)
    FROM jsonb_to_recordset(c->'ending_claims') r(id text, version bigint)
    WHERE r.id = ANY (missed) AND m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id)) AND m.version = r.version RETURNING token)
  SELECT array_agg(token) INTO pinned FROM extended;
  RETURN jsonb_build_object('conflict', CASE WHEN pinned IS NULL THEN 'stale' ELSE 'state' END, 'pinned', pinned);
END $$;
CREATE FUNCTION millrace_store.count_ahead(s millrace_store.queue_states, name text, pos bigint[], n integer) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  IF s.has_keys THEN
    RETURN (SELECT count(*) FROM (SELECT FROM messages WHERE (queue, key_queue) = (s.queue, name)
      AND (rank, place, arrival) < (pos[1], pos[2], pos[3]) ORDER BY rank, place, arrival LIMIT n) ahead);
  END IF;
  RETURN (SELECT count(*) FROM (SELECT FROM messages WHERE queue = s.queue AND state = 'ready'
    AND (rank, place, arrival) < (pos[1], pos[2], pos[3]) ORDER BY rank, place, arrival LIMIT n) ahead);
END $$;
CREATE FUNCTION millrace_store.count_untried(s millrace_store.queue_states, name text) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT count(*) FROM (SELECT FROM messages WHERE (queue, key_queue) = (s.queue, chr(92) || 'd' || name)
    ORDER BY rank, place, arrival) untried);
END $$;
CREATE FUNCTION millrace_store.delay_notice(s millrace_store.queue_states, at_start millrace_store.queue_states, writer integer) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT CASE WHEN version > at_start.version THEN notice_of(s.queue, writer, due_at - s.written_at, ARRAY[s.waiters[cardinality(s.waiters)]], s.waiters[1]) END
    FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND true
        ORDER BY due_at, arrival LIMIT 1);
END $$;
CREATE FUNCTION millrace_store.delete_finished(s millrace_store.queue_states, up_to bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$ BEGIN
  IF up_to <= s.finished_deleted THEN RETURN s; END IF;
  IF up_to >= s.counted_from THEN s := uncount_finished(s, up_to); END IF;
  DELETE FROM history WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM history WHERE queue = s.queue AND number > s.finished_deleted AND number <= up_to ORDER BY number));
  s.finished_deleted := up_to;
  -- An empty history numbers anew.
  IF up_to >= s.finished THEN s.finished := 0; s.finished_deleted := 0; END IF;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.end_delays(s millrace_store.queue_states, max integer) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE due tid; r record;
BEGIN
  FOREACH due IN ARRAY ARRAY(SELECT ctid FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND due_at <= s.written_at
        ORDER BY due_at, arrival LIMIT max) LOOP
    UPDATE messages SET state = 'ready', due_at = NULL, version = s.version, key_queue = CASE WHEN s.has_keys THEN coalesce(key, '') END
    WHERE ctid = due RETURNING key_queue, size, deliveries, ARRAY[rank, place, arrival] AS pos INTO r;
    s.delayed := s.delayed - 1; s.ready := s.ready + 1; s.ready_bytes := s.ready_bytes + r.size;
    IF s.has_keys THEN s := change_key_queue(s, key_queue_of(s, r.key_queue), 1, 0, -(r.deliveries > 0)::int, r.pos);
    ELSE s.fronts := lower_front(s.fronts, r.pos);
    END IF;
  END LOOP;
  RETURN advance_due(s, s.written_at);
END $$;
CREATE FUNCTION millrace_store.ended_among(writers xid8[]) RETURNS SETOF text
    LANGUAGE sql
    SET search_path TO 'millrace_store', 'pg_temp'
    AS $$ SELECT writer::text FROM unnest(writers) writer WHERE status_of(writer) <> 'open' $$;
CREATE FUNCTION millrace_store.enqueue(queue text, payload jsonb, id text DEFAULT NULL::text, delay_ms double precision DEFAULT NULL::double precision, priority integer DEFAULT NULL::integer, key text DEFAULT NULL::text, notify boolean DEFAULT NULL::boolean, if_exists text DEFAULT NULL::text, max_delay_ms double precision DEFAULT NULL::double precision) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
DECLARE
  stored_name text := replace(queue, chr(92), repeat(chr(92), 2));
  stored json := (SELECT settings FROM queues WHERE name = stored_name);
  max_bytes numeric := coalesce(stored->'limits'->>'maxPayloadBytes', '1048576');
  bytes bytea := convert_to(payload::text, 'UTF8'); s queue_states; notice text; message json;
BEGIN
  id := coalesce(id, gen_random_uuid()::text); delay_ms := coalesce(delay_ms, 0); priority := coalesce(priority, 0);
  PERFORM check_name('queue', queue, '{@schedules/,@workflow/,@turns/,@topic/}'), check_name('id', id, '{@request/,@again/,@step/}');
  IF key IS NOT NULL THEN PERFORM check_name('key', key, '{}'); END IF;
  PERFORM check_argument(payload IS NOT NULL, 'payload', 'a JSON value', NULL),
    check_argument(abs(delay_ms) < 'Infinity', 'delay_ms', 'a finite number', delay_ms::text),
    check_argument(coalesce(max_delay_ms >= 0 AND max_delay_ms < 'Infinity', true), 'max_delay_ms', 'a finite number from 0', max_delay_ms::text),
    check_argument(coalesce(if_exists IN ('keep', 'replace', 'again'), true), 'if_exists', 'keep, replace or again', if_exists),
    check_argument(priority BETWEEN 0 AND 65535, 'priority', 'from 0 to 65535', priority::text),
    check_argument(coalesce(stored->>'codec', 'json') = 'json', 'the codec of the queue', 'json', stored->>'codec'),
    check_argument(length(bytes) <= max_bytes, 'the size of the payload', format('within maxPayloadBytes (%s)', max_bytes), length(bytes)::text);
  -- A transaction that has notified cannot be prepared. The lock lets one transaction notify at a time, so their commits form no queue.
  IF coalesce(notify, current_setting('max_prepared_transactions') = '0')
    AND pg_try_advisory_xact_lock(hashtext(current_schema()), -2 - lock_number(stored_name))
  THEN
    s := state_of(stored_name);
    notice := notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(s.waiters[cardinality(s.waiters)], s.waiters[1]));
  END IF;
  message := json_strip_nulls(json_build_object('id', id, 'priority', priority, 'delayMs', delay_ms, 'key', key,
    'ifExists', if_exists, 'maxDelayMs', max_delay_ms, 'bytes', json_build_object('base64', ARRAY[encode(bytes, 'base64')])));
  PERFORM enqueue_within(stored_name, format('{"messages":[%s],"proposed":{"codec":"json"}}', message), 'null', notice);
  RETURN id;
END $$;
CREATE FUNCTION millrace_store.enqueue_within(name text, sent text, planned jsonb, hint text) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$ BEGIN
  INSERT INTO inbox (queue, written_by, written_at, entry, change) VALUES (name, pg_current_xact_id(), floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint, sent, planned);
  IF hint <> '' THEN PERFORM pg_notify(current_schema(), hint); END IF;
  RETURN pg_current_xact_id();
END $$;
CREATE FUNCTION millrace_store.exclude_posts(name text) RETURNS void
    LANGUAGE plpgsql
    AS $$ BEGIN
  PERFORM pg_advisory_xact_lock(hashtext(current_schema()), 1024 + lock_number(name));
END $$;
CREATE FUNCTION millrace_store.find_receipt(sent jsonb) RETURNS text
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$
DECLARE before queue_states; s queue_states; lost queue_states; claims text;
BEGIN
  PERFORM lock_queues(jsonb_build_array(sent));
  PERFORM exclude_posts(sent->>'queue');
  before := state_of(sent->>'queue');
  s := next_state(before, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint);
  SELECT * INTO lost FROM queue_states WHERE queue = s.queue AND receipt = sent->>'receipt' ORDER BY version DESC LIMIT 1;
  IF NOT FOUND THEN
    s.terms := s.version;
    PERFORM save_state(s, before, NULL);
    RETURN 'null';
  END IF;
  SELECT string_agg('[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at)) || ']', ',' ORDER BY fence) INTO claims
  FROM (SELECT * FROM messages WHERE (queue, state) = (s.queue, 'claimed') AND due_at >= s.claimed_due_from AND fence > lost.fence - lost.claims_granted AND fence <= lost.fence
        ORDER BY due_at, arrival) m;
  RETURN concat('{', '"claims":[', claims, '],', substr(json_build_object('now', lost.written_at, 'nextDueAt', lost.written_at, 'missed', lost.missed_reported,
    'queues', ARRAY[json_build_object('version', lost.version)])::text, 2));
END $$;
CREATE FUNCTION millrace_store.finished_bytes(s millrace_store.queue_states, first bigint, last bigint) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT coalesce(sum(size), 0) FROM (SELECT 200 + octet_length(id) + coalesce(octet_length(key), 0) + octet_length(details)
    + octet_length(payload) + coalesce(octet_length(result), 0) AS size
    FROM history WHERE queue = s.queue AND number BETWEEN first AND last ORDER BY number) sizes);
END $$;
CREATE FUNCTION millrace_store.first_entries(s millrace_store.queue_states, max integer) RETURNS bigint[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE numbers bigint[];
BEGIN
  IF s.inbox_server = pg_postmaster_start_time() THEN
    numbers := ARRAY(
      (SELECT number FROM inbox WHERE queue = s.queue AND written_by >= pg_snapshot_xmax(s.inbox_snapshot) ORDER BY written_by)
      UNION ALL SELECT number FROM pg_snapshot_xip(s.inbox_snapshot) writer,
        LATERAL (SELECT number FROM inbox WHERE queue = s.queue AND written_by BETWEEN writer AND writer ORDER BY written_by) i
      LIMIT max);
    IF cardinality(numbers) <= 1 THEN RETURN numbers; END IF;
    IF cardinality(numbers) < max THEN RETURN ARRAY(SELECT unnest(numbers) ORDER BY 1); END IF;
  END IF;
  RETURN ARRAY(SELECT number FROM inbox WHERE queue = s.queue ORDER BY number LIMIT max);
END $$;
CREATE FUNCTION millrace_store.flush() RETURNS void
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$
DECLARE written tid;
BEGIN
  INSERT INTO flushes VALUES (pg_backend_pid()) RETURNING ctid INTO written;
  DELETE FROM flushes WHERE ctid = written;
END $$;
CREATE FUNCTION millrace_store.groups_of(topic text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN to_jsonb(ARRAY(SELECT name FROM queues WHERE name > topic || '/' AND name < topic || '0' AND is_opened ORDER BY name));
END $$;
CREATE FUNCTION millrace_store.key_queue_of(s millrace_store.queue_states, name text) RETURNS millrace_store.key_queues
    LANGUAGE plpgsql
    AS $$
DECLARE k key_queues;
BEGIN
  SELECT * INTO k FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1;
  IF FOUND AND k.unused_since IS NULL THEN RETURN k; END IF;
  k.queue := s.queue; k.key := name; k.turn := s.turn + 1;
  k.ready := 0; k.claimed := 0; k.waiting := 0;
  k.is_open := false; k.is_paused := false; k.cooldown_until := 0; k.starts := NULL; k.unused_since := NULL;
  RETURN k;
END $$;
CREATE FUNCTION millrace_store.keys_have_room(s millrace_store.queue_states, adds jsonb) RETURNS boolean
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE name text; free bigint;
BEGIN
  FOR i IN 0 .. jsonb_array_length(adds) - 1 LOOP
    name := adds->i->>'key';
    free := s.key_max_length - (adds->i->>'length')::bigint - coalesce((SELECT CASE WHEN unused_since IS NULL THEN ready + claimed + waiting END
      FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1), 0);
    IF free < 0 THEN RETURN false; END IF;
    CONTINUE WHEN s.delayed <= free;
    IF count_untried(s, name) > free THEN RETURN false; END IF;
  END LOOP;
  RETURN true;
END $$;
CREATE FUNCTION millrace_store.load(list jsonb) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$
DECLARE now_ms bigint := floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint; s queue_states; is_new boolean;
BEGIN
  FOR i IN 0 .. jsonb_array_length(list) - 1 LOOP
    s := state_of(list->i->>'queue');
    is_new := is_new OR s.version <> (list->i->>'flushed')::bigint OR first_entries(s, 1) <> '{}';
    RETURN QUERY SELECT * FROM read_queue(s, list->i, now_ms);
  END LOOP;
  IF is_new THEN PERFORM flush(); END IF;
END $$;
CREATE FUNCTION millrace_store.lock_and_load(list jsonb) RETURNS SETOF text
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$ BEGIN
  PERFORM lock_queues(list);
  PERFORM exclude_posts(item->>'queue') FROM jsonb_array_elements(list) item WHERE NOT jsonb_exists(item, 'admits_posts');
  RETURN QUERY SELECT * FROM load(list);
END $$;
CREATE FUNCTION millrace_store.lock_number(name text) RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$SELECT hashtext(name) & 1023$$;
CREATE FUNCTION millrace_store.lock_queues(list jsonb) RETURNS void
    LANGUAGE plpgsql
    AS $$
DECLARE numbers int[] := ARRAY[lock_number(list->0->>'queue')]; number int;
BEGIN
  IF jsonb_array_length(list) > 1 THEN
    numbers := ARRAY(SELECT lock_number(item->>'queue') FROM jsonb_array_elements(list) item ORDER BY 1);
  END IF;
  FOREACH number IN ARRAY numbers LOOP
    PERFORM pg_advisory_xact_lock(hashtext(current_schema()), number);
  END LOOP;
END $$;
CREATE FUNCTION millrace_store.lower_front(fronts bigint[], pos bigint[]) RETURNS bigint[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  FOR i IN 1 .. coalesce(array_length(fronts, 1), 0) LOOP
    IF band_end(fronts[i][1]) = band_end(pos[1]) THEN RETURN fronts[:i - 1] || least(fronts[i:i], ARRAY[pos]) || fronts[i + 1:]; END IF;
    IF fronts[i][1] > pos[1] THEN RETURN fronts[:i - 1] || ARRAY[pos] || fronts[i:]; END IF;
  END LOOP;
  RETURN fronts || ARRAY[pos];
END $$;
CREATE FUNCTION millrace_store.mark_untried(s millrace_store.queue_states) RETURNS void
    LANGUAGE plpgsql
    AS $$ BEGIN
  UPDATE messages m SET key_queue = CASE WHEN NOT s.has_keys THEN NULL WHEN m.state = 'ready' THEN coalesce(m.key, '')
          WHEN s.key_max_length IS NOT NULL AND m.state = 'delayed' AND m.deliveries = 0 THEN chr(92) || 'd' || m.key END
  WHERE ctid = ANY (ARRAY(SELECT ctid FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND deliveries = 0 AND key IS NOT NULL AND key_queue IS NULL
        ORDER BY due_at, arrival));
END $$;
CREATE FUNCTION millrace_store.move_line(s millrace_store.queue_states, at_start millrace_store.queue_states, writer integer, waiter integer, waits boolean, OUT line integer[], OUT notice text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  had bigint := greatest(least(at_start.ready - at_start.held_back, at_start.max_claimed - at_start.claimed), 0);
  -- A claim that leaves messages behind wakes one more process.
  wanted int := least(least(s.ready - s.held_back, s.max_claimed - s.claimed), greatest(least(s.ready - s.held_back, s.max_claimed - s.claimed) - had, least(s.claims_granted, 1)));
  -- The chosen process has not come, so others in the line may be gone too.
  is_doubtful boolean := had > 0 AND s.claims_granted > 0 AND s.written_at - at_start.written_at >= 100;
BEGIN
  line := coalesce(s.waiters, '{}');
  IF s.claims_granted > 0 THEN line := array_remove(line, waiter); END IF;
  IF wanted >= cardinality(line) OR is_doubtful THEN
    IF wanted > 0 THEN notice := notice_of(s.queue, writer, NULL, NULL, NULL); END IF;
    line := '{}';
  ELSIF wanted > 0 THEN
    notice := notice_of(s.queue, writer, NULL, line[:wanted], line[cardinality(line)]);
    line := line[wanted + 1:];
  END IF;
  IF waits AND waiter IS NOT NULL AND waiter <> ALL (line) THEN line := line[cardinality(line) - 254:] || waiter; END IF;
  line := nullif(line, '{}');
END $$;
CREATE FUNCTION millrace_store.new_state(name text) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN jsonb_populate_record(NULL::queue_states, '{"claimed":0,"bytes":0,"ends":0,"acked":0,"ready":0,"ready_bytes":0,"arrivals":0,"enqueued":0,"delayed":0,"forwarded":0,"dead":0,"deaths":0,"missed":0,"purged":0,"expired":0,"cancelled":0,"dropped":0,"version":0,"terms":0,"fence":0,"latest_arrival_at":0,"forgotten":0,"forgotten_before":0,"generation":0,"follow_ups_due_at":0,"cooldown_until":0,"turn":0,"held_back":0,"watched_until":0,"outcomes_deleted":0,"finished":0,"finished_deleted":0,"cleaned_at":0,"is_paused":false,"fronts":[]}' || jsonb_build_object('queue', name));
END $$;
CREATE FUNCTION millrace_store.next_state(s millrace_store.queue_states, now_ms bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  s.version := greatest(s.version + 1, now_ms * 1000);
  s.written_at := now_ms;
  s.latest_arrival_at := greatest(s.latest_arrival_at, now_ms);
  s.receipt := NULL;
  s.claims_granted := 0;
  s.missed_reported := 0;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.notice_of(name text, writer integer, due_ms bigint, chosen integer[], deputy integer) RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN concat('{"queue":', replace(to_json(name)::text, repeat(chr(92), 2), chr(92)), ',"writer":' || writer,
    coalesce(',"dueMs":' || due_ms, ',"isReady":true'), ',"chosen":' || to_json(chosen) || ',"deputy":' || deputy, '}');
END $$;
CREATE FUNCTION millrace_store.notify_of_posts(s millrace_store.queue_states) RETURNS void
    LANGUAGE plpgsql
    AS $$ BEGIN
  PERFORM exclude_posts(s.queue);
  IF first_entries(s, 1) <> '{}' THEN PERFORM pg_notify(current_schema(), notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(s.waiters[cardinality(s.waiters)], s.waiters[1]))); END IF;
END $$;
CREATE FUNCTION millrace_store.oldest_of_key(s millrace_store.queue_states, name text, n integer) RETURNS text[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE k key_queues; ids text[];
BEGIN
  SELECT * INTO k FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1;
  WHILE k.ready > 0 AND k.rank IS NOT NULL LOOP
    ids := ids || ARRAY(SELECT id FROM messages WHERE (queue, key_queue, rank) = (k.queue, k.key, k.rank)
      AND (place, arrival) >= (k.place, k.arrival) ORDER BY place, arrival LIMIT n);
    SELECT rank, place, arrival INTO k.rank, k.place, k.arrival FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
      AND rank > k.rank ORDER BY rank, place, arrival LIMIT 1;
  END LOOP;
  RETURN ARRAY(SELECT m.id FROM unnest(ids) r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id)) ORDER BY m.arrived_at, m.arrival LIMIT n);
END $$;
CREATE FUNCTION millrace_store.overtakes_post(c jsonb) RETURNS boolean
    LANGUAGE plpgsql
    AS $$ BEGIN
  PERFORM exclude_posts(c->>'queue');
  RETURN (SELECT bool_or(is_post AND NOT is_taken) AND NOT bool_or(is_taken AND NOT is_post)
    FROM (SELECT jsonb_exists(change, 'is_post') AS is_post, coalesce(c->'taken', '[]') @> to_jsonb(number) AS is_taken
      FROM inbox WHERE queue = c->>'queue') entries);
END $$;
CREATE FUNCTION millrace_store.post(sent jsonb) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE c jsonb := sent->'changes'->0; name text := c->>'queue'; s queue_states; now_ms bigint; receipt_version bigint;
BEGIN
  IF cardinality(first_entries(state_of(name), 50)) = 50 THEN RETURN NULL; END IF;
  PERFORM pg_advisory_xact_lock_shared(hashtext(current_schema()), 1024 + lock_number(name));
  s := state_of(name);
  IF s.terms <> (c->>'terms')::bigint THEN RETURN '{"conflict":"stale"}'; END IF;
  now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint;
  INSERT INTO inbox (queue, written_by, written_at, entry, change)
  VALUES (name, pg_current_xact_id(), now_ms, sent->>'entry', c || '{"is_post":true}')
  RETURNING -(now_ms * 1000 + number % 1000) INTO receipt_version;
  -- With a negative version, the receipt never counts as the state of the queue.
  INSERT INTO queue_states (queue, version, written_at, receipt) VALUES (name, receipt_version, now_ms, sent->>'receipt');
  DELETE FROM queue_states WHERE (queue, version) = (name, (sent->>'answered_post')::bigint);
  IF NOT (least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL) THEN PERFORM set_config('millrace.notices', ARRAY[notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(s.waiters[cardinality(s.waiters)], s.waiters[1]))]::text, true); END IF;
  RETURN json_build_object('now', now_ms, 'hasNotified', true, 'queues', ARRAY[json_build_object('version', receipt_version)]);
END $$;
CREATE FUNCTION millrace_store.queue_names() RETURNS text
    LANGUAGE plpgsql STABLE
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$ BEGIN
  RETURN to_json(ARRAY(
    WITH RECURSIVE waiting(name) AS (
      SELECT min(queue) FROM inbox
      UNION ALL SELECT (SELECT min(queue) FROM inbox WHERE queue > name) FROM waiting WHERE name IS NOT NULL)
    SELECT name FROM queues UNION SELECT name FROM waiting WHERE name IS NOT NULL));
END $$;
CREATE FUNCTION millrace_store.read_history(s millrace_store.queue_states, ask jsonb, n integer) RETURNS json
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE newest bigint := coalesce((ask->>'from')::bigint, s.finished); cur refcursor; h history; items json[] := '{}'; bytes bigint := 0;
BEGIN
  IF jsonb_exists(ask, 'id') THEN
    OPEN cur FOR SELECT * FROM history WHERE queue = s.queue AND id >= ask->>'id' AND (id, number) <= (ask->>'id', newest)
      ORDER BY id DESC, number DESC;
  ELSIF jsonb_exists(ask, 'key') THEN
    OPEN cur FOR SELECT * FROM history WHERE queue = s.queue AND key >= ask->>'key' AND (key, number) <= (ask->>'key', newest)
      ORDER BY key DESC, number DESC;
  ELSE
    OPEN cur FOR SELECT * FROM history WHERE queue = s.queue AND number > s.finished_deleted AND number <= newest ORDER BY number DESC;
  END IF;
  WHILE cardinality(items) < n AND (bytes <= 8388608 OR cardinality(items) < 2) LOOP
    FETCH cur INTO h;
    EXIT WHEN NOT FOUND;
    bytes := bytes + octet_length(h.payload) + coalesce(octet_length(h.result), 0);
    items := items || json_build_array(h.number, h.id, h.key, h.state, h.ended_at, h.details, encode(h.payload, 'base64'), encode(h.result, 'base64'));
  END LOOP;
  CLOSE cur;
  RETURN json_build_object('n', n, 'items', items);
END $$;
CREATE FUNCTION millrace_store.read_list(s millrace_store.queue_states, list text, after numeric[], INOUT n integer, now_ms bigint, OUT items text[]) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE pos bigint[] := ARRAY(SELECT least(greatest(coalesce(after[i], -2), -2), 1e18) FROM generate_series(1, 3) i);
BEGIN
  items := '{}';
  IF list = 'openKeys' OR list = 'ready' AND after IS NULL AND NOT s.has_keys THEN
    FOR i IN 1 .. coalesce(array_length(s.fronts, 1), 0) LOOP
      IF s.has_keys THEN items := items || ARRAY(SELECT key FROM key_queues WHERE queue = s.queue AND is_open
        AND (rank, turn, place, arrival) >= (s.fronts[i][1], s.fronts[i][2], s.fronts[i][3], s.fronts[i][4]) AND rank < band_end(s.fronts[i][1])
        ORDER BY rank, turn, place, arrival LIMIT n - cardinality(items));
      ELSIF list = 'ready' THEN items := items || ARRAY(SELECT id FROM messages WHERE queue = s.queue AND state = 'ready'
        AND (rank, place, arrival) >= (s.fronts[i][1], s.fronts[i][2], s.fronts[i][3]) AND rank < band_end(s.fronts[i][1])
        ORDER BY rank, place, arrival LIMIT n - cardinality(items));
      END IF;
    END LOOP;
    RETURN;
  END IF;
  CASE list
  WHEN 'ready' THEN
    items := ARRAY(SELECT id FROM messages WHERE queue = s.queue AND state = 'ready'
      AND (rank, place, arrival) > (pos[1], pos[2], pos[3]) ORDER BY rank, place, arrival LIMIT n);
  WHEN 'delayed' THEN
    IF s.delayed_due_from > pos[1] THEN pos := ARRAY[s.delayed_due_from, 0]; END IF;
    items := ARRAY(SELECT id FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at IS NOT NULL
      AND (due_at, arrival) > (pos[1], pos[2]) ORDER BY due_at, arrival LIMIT n);
  WHEN 'claimed' THEN
    items := ARRAY(SELECT id FROM (SELECT id, fence FROM messages WHERE (queue, state) = (s.queue, 'claimed') AND due_at >= s.claimed_due_from AND fence > pos[1]
        ORDER BY due_at, arrival) claims ORDER BY fence LIMIT n);
  WHEN 'dead' THEN
    items := ARRAY(SELECT id FROM messages WHERE queue = s.queue AND state = 'dead' AND ended > pos[1] ORDER BY ended LIMIT n);
  WHEN 'lastDead' THEN
    items := ARRAY(SELECT id FROM messages WHERE queue = s.queue AND state = 'dead' AND ended > 0 ORDER BY ended DESC LIMIT n);
  WHEN 'oldest' THEN
    -- The messages of rank 0 are ready in the order of their arrival, so they need no second index.
    pos := CASE WHEN s.has_keys THEN '{0,0,0}' WHEN s.fronts[1][1] = 0 THEN ARRAY[0, s.fronts[1][2], s.fronts[1][3]] END;
    items := ARRAY(SELECT id FROM ((SELECT id, arrived_at, arrival FROM messages WHERE queue = s.queue AND state = 'ready'
        AND (rank, place, arrival) >= (pos[1], pos[2], pos[3]) AND rank < band_end(pos[1])
        ORDER BY rank, place, arrival LIMIT n)
      UNION ALL (SELECT id, arrived_at, arrival FROM messages WHERE queue = s.queue AND state = 'ready' AND rank <> 0
        ORDER BY arrived_at, arrival LIMIT n)) oldest ORDER BY arrived_at, arrival LIMIT n);
  WHEN 'due' THEN
    n := n + (SELECT count(*) FROM ((SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'ready') AND due_at >= s.ready_due_from AND due_at <= now_ms
        ORDER BY due_at, arrival LIMIT 1000)
      UNION ALL (SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND due_at <= now_ms
        ORDER BY due_at, arrival LIMIT 1000)
      UNION ALL (SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'claimed') AND due_at >= s.claimed_due_from AND due_at <= now_ms
        ORDER BY due_at, arrival LIMIT 1000)) due);
    items := ARRAY(SELECT id FROM ((SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'ready') AND due_at >= s.ready_due_from AND true
        ORDER BY due_at, arrival LIMIT n)
      UNION ALL (SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND true
        ORDER BY due_at, arrival LIMIT n)
      UNION ALL (SELECT id, due_at, arrival FROM messages WHERE (queue, state) = (s.queue, 'claimed') AND due_at >= s.claimed_due_from AND true
        ORDER BY due_at, arrival LIMIT n)) due ORDER BY due_at, arrival LIMIT n);
  WHEN 'largestKeys' THEN
    items := ARRAY(SELECT key FROM key_queues WHERE queue = s.queue AND ready > 1 AND key <> '' AND unused_since IS NULL ORDER BY ready DESC, key LIMIT n);
  WHEN 'dueKeys' THEN
    n := n + (SELECT count(*) FROM (SELECT FROM key_queues WHERE queue = s.queue AND due_at BETWEEN s.keys_due_from AND now_ms
      ORDER BY due_at LIMIT 1000) due);
    items := ARRAY(SELECT key FROM key_queues WHERE queue = s.queue AND due_at >= s.keys_due_from ORDER BY due_at, key LIMIT n);
  END CASE;
END $$;
CREATE FUNCTION millrace_store.read_queue(s millrace_store.queue_states, wants jsonb, now_ms bigint) RETURNS SETOF text
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  ids text[] := ARRAY(SELECT jsonb_array_elements_text(wants->'ids'));
  keys text[] := ARRAY(SELECT jsonb_object_keys(wants->'keys'));
  depths jsonb := wants->'keys'; large jsonb := wants->'large';
  numbers bigint[] := first_entries(s, 1001); next_number bigint; entries json[] := '{}'; bytes bigint := 0;
  ask jsonb; n int; listed record; entry_row record; answers json[] := '{}'; k key_queues; key_rows json[] := '{}'; firsts text[];
BEGIN
  FOR ask IN SELECT jsonb_array_elements(wants->'lists') LOOP
    n := ask->>'limit';
    CASE ask->>'list'
    WHEN 'groups' THEN answers := answers || json_build_object('items', groups_of(s.queue));
    WHEN 'ahead' THEN answers := answers || json_build_object('items', ARRAY[count_ahead(s, ask->>'key', (ask->>'position')::bigint[], n)]);
    WHEN 'untried' THEN answers := answers || json_build_object('items', ARRAY[count_untried(s, ask->>'key')]);
    WHEN 'oldestOfKey' THEN
      firsts := oldest_of_key(s, ask->>'key', n);
      answers := answers || json_build_object('n', n, 'items', firsts);
      ids := ids || firsts;
    WHEN 'finished' THEN answers := answers || read_history(s, ask, n);
    WHEN 'oldestFinished' THEN
      answers := answers || json_build_object('n', n, 'items',
        ARRAY(SELECT ended_at FROM history WHERE queue = s.queue AND number > s.finished_deleted ORDER BY number LIMIT n));
    ELSE
      listed := read_list(s, ask->>'list', (ask->>'position')::numeric[], n, now_ms);
      answers := answers || to_json(listed);
      IF ask->>'list' LIKE '%Keys' THEN keys := keys || listed.items; ELSE ids := ids || listed.items; END IF;
    END CASE;
  END LOOP;
  IF keys <> '{}' THEN
    FOR k IN SELECT newest.* FROM (SELECT DISTINCT unnest(keys)) wanted(name), LATERAL (SELECT * FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1) newest LOOP
      CONTINUE WHEN k.unused_since IS NOT NULL;
      firsts := ARRAY(SELECT id FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival LIMIT least(k.ready, coalesce((depths->>k.key)::int, 2)));
      ids := ids || firsts;
      key_rows := key_rows || json_build_array(k, firsts);
    END LOOP;
  END IF;
  FOREACH next_number IN ARRAY numbers[:1000] LOOP
    SELECT number, written_at, entry, jsonb_exists(change, 'is_post') AS is_post INTO entry_row FROM inbox WHERE queue = s.queue AND number BETWEEN next_number AND next_number ORDER BY number;
    entries := entries || to_json(entry_row);
    bytes := bytes + octet_length(entry_row.entry);
    EXIT WHEN bytes > 8388608;
  END LOOP;
  RETURN NEXT json_build_object('now', now_ms, 'state', s, 'settings', (SELECT settings FROM queues WHERE name = s.queue),
    'lists', answers, 'keyQueues', key_rows, 'inbox', entries, 'hasLongerInbox', cardinality(entries) < cardinality(numbers));
  RETURN QUERY SELECT '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (octet_length(coalesce(m.payload, m.result)) <= 16384 OR jsonb_exists(large, m.id)) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at)) || ']'
    FROM (SELECT DISTINCT unnest(ids)) r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
END $$;
CREATE FUNCTION millrace_store.records_of(s millrace_store.queue_states, keys text[]) RETURNS text
    LANGUAGE plpgsql
    AS $$ BEGIN
  RETURN (SELECT string_agg('[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at)) || ']', ',') FROM unnest(keys) run, messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, run)) AND m.ended IS NULL);
END $$;
CREATE FUNCTION millrace_store.remove_queue(before millrace_store.queue_states) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE s queue_states := new_state(before.queue);
BEGIN
  -- No index has all messages of a queue.
  DELETE FROM messages WHERE queue = s.queue AND state = 'ready';
  DELETE FROM messages WHERE queue = s.queue AND due_at IS NOT NULL;
  DELETE FROM messages WHERE queue = s.queue AND state = 'dead';
  DELETE FROM messages WHERE queue = s.queue AND ended IS NOT NULL AND state <> 'dead';
  DELETE FROM key_queues WHERE queue = s.queue;
  DELETE FROM history WHERE queue = s.queue;
  DELETE FROM queue_states WHERE ctid = ANY (ARRAY(SELECT ctid FROM queue_states WHERE written_at < floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - 86400000
    AND NOT EXISTS (SELECT FROM queues WHERE name = queue) FOR UPDATE SKIP LOCKED));
  DELETE FROM queues WHERE name = s.queue;
  s.version := before.version; s.terms := before.version; s.written_at := before.written_at; s.fence := before.fence;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.reorder(s millrace_store.queue_states, before millrace_store.queue_states) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE k key_queues; r record;
BEGIN
  IF s.has_keys AND before.has_keys THEN
    IF s.key_max_length IS NOT NULL THEN PERFORM mark_untried(s); END IF;
    FOR k IN SELECT * FROM key_queues WHERE queue = s.queue AND unused_since IS NULL LOOP
      IF NOT s.has_key_rate THEN k.starts := NULL; END IF;
      s := change_key_queue(s, k, 0, 0, 0, NULL);
    END LOOP;
    RETURN s;
  END IF;
  UPDATE messages m SET (rank, place) = (CASE WHEN priority <= s.ageing_cap THEN -1 ELSE priority END,
        arrived_at + CASE WHEN priority <= s.ageing_cap THEN floor(priority * s.ageing_step_ms + 0.5)::bigint ELSE 0 END),
    key_queue = CASE WHEN NOT s.has_keys THEN NULL WHEN m.state = 'ready' THEN coalesce(m.key, '')
          WHEN s.key_max_length IS NOT NULL AND m.state = 'delayed' AND m.deliveries = 0 THEN chr(92) || 'd' || m.key END
  WHERE ctid = ANY (ARRAY(SELECT ctid FROM (SELECT ctid, * FROM messages WHERE queue = s.queue AND state = 'ready'
    UNION ALL SELECT ctid, * FROM messages WHERE queue = s.queue AND state IN ('delayed', 'claimed') AND due_at IS NOT NULL) live WHERE state <> 'claimed'));
  DELETE FROM key_queues WHERE queue = s.queue;
  s.fronts := '{}'; s.held_back := 0;
  IF NOT s.has_keys THEN
    s.fronts := ARRAY(SELECT min(ARRAY[rank, place, arrival]) FROM messages WHERE queue = s.queue AND state = 'ready'
      GROUP BY band_end(rank) ORDER BY 1);
    RETURN s;
  END IF;
  FOR r IN SELECT coalesce(key, '') AS key, count(*) FILTER (WHERE state = 'ready') AS ready,
      count(*) FILTER (WHERE state = 'claimed') AS claimed, count(*) FILTER (WHERE state = 'delayed') AS waiting
    FROM (SELECT ctid, * FROM messages WHERE queue = s.queue AND state = 'ready'
    UNION ALL SELECT ctid, * FROM messages WHERE queue = s.queue AND state IN ('delayed', 'claimed') AND due_at IS NOT NULL) live WHERE state <> 'delayed' OR deliveries > 0 GROUP BY 1
  LOOP
    s := change_key_queue(s, key_queue_of(s, r.key), r.ready, r.claimed, r.waiting, '{0,0,0}');
  END LOOP;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.save_key_queue(s millrace_store.queue_states, k millrace_store.key_queues) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$ BEGIN
  IF k.version IS NOT NULL THEN DELETE FROM key_queues WHERE (queue, key, version) = (k.queue, k.key, k.version); END IF;
  k.version := greatest(k.version + 1, s.version);
  INSERT INTO key_queues VALUES (k.*);
  IF k.is_open THEN s.fronts := lower_front(s.fronts, ARRAY[k.rank, k.turn, k.place, k.arrival]); END IF;
  s.keys_due_from := least(s.keys_due_from, k.due_at);
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.save_state(s millrace_store.queue_states, before millrace_store.queue_states, answered bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$ BEGIN
  IF before.receipt IS NULL THEN DELETE FROM queue_states WHERE (queue, version) = (s.queue, before.version); END IF;
  IF answered IS NOT NULL THEN DELETE FROM queue_states WHERE (queue, version) = (s.queue, answered); END IF;
  INSERT INTO queue_states VALUES (s.*);
  RETURN s.version;
END $$;
CREATE FUNCTION millrace_store.skip_taken_entries(s millrace_store.queue_states) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  IF first_entries(s, 100) = '{}' THEN
    s.inbox_snapshot := pg_current_snapshot();
    s.inbox_server := pg_postmaster_start_time();
  END IF;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.state_of(name text) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE s queue_states;
BEGIN
  SELECT * INTO s FROM queue_states WHERE queue = name ORDER BY version DESC LIMIT 1;
  IF FOUND THEN RETURN s; END IF;
  RETURN new_state(name);
END $$;
CREATE FUNCTION millrace_store.status_of(writer xid8) RETURNS text
    LANGUAGE plpgsql
    AS $$ BEGIN
  RETURN CASE pg_xact_status(writer) WHEN 'in progress' THEN 'open' WHEN 'committed' THEN 'committed' ELSE 'rolled-back' END;
EXCEPTION WHEN invalid_parameter_value THEN
  RETURN 'rolled-back';
END $$;
CREATE PROCEDURE millrace_store.store(IN sent jsonb, INOUT answer text DEFAULT NULL::text)
    LANGUAGE plpgsql
    AS $$
DECLARE stored record; setting text; notices text[];
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  END IF;
  setting := set_config('synchronous_commit', 'off', true);
  IF jsonb_exists(sent, 'now') THEN stored := "millrace_store".store_exact(sent); ELSE stored := "millrace_store".store_quick(sent); END IF;
  answer := stored.answer;
  notices := nullif(current_setting('millrace.notices', true), '');
  COMMIT;
  IF notices IS NOT NULL THEN
    PERFORM pg_notify('millrace_store', unnest(notices)), set_config('synchronous_commit', 'off', true);
    COMMIT;
  END IF;
  IF stored.must_flush THEN PERFORM "millrace_store".flush(); END IF;
END $$;
CREATE FUNCTION millrace_store.store_exact(sent jsonb, OUT answer text, OUT must_flush boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$
DECLARE
  changes jsonb := sent->'changes'; now_ms bigint := sent->>'now';
  c jsonb; s queue_states; states queue_states[]; results json[]; had_backlog boolean;
BEGIN
  PERFORM lock_queues(changes);
  FOR i IN 0 .. jsonb_array_length(changes) - 1 LOOP
    c := changes->i;
    s := state_of(c->>'queue');
    answer := conflict_of(s, c, NULL);
    -- A caller may have committed the ack of such a claim after the snapshot.
    IF answer IS NULL AND EXISTS (SELECT FROM jsonb_to_recordset(c->'ending_claims') r(token text)
      WHERE (SELECT bool_or(queue = s.queue AND NOT coalesce(c->'taken', '[]') @> to_jsonb(number)) FROM inbox WHERE token = r.token))
    THEN answer := '{"conflict":"state"}'; END IF;
    IF answer IS NULL AND jsonb_exists_any(c, '{settings,is_removed}') AND overtakes_post(c) THEN answer := '{"conflict":"state"}'; END IF;
    IF answer IS NOT NULL THEN RETURN; END IF;
    states[i] := s;
  END LOOP;
  FOR i IN 0 .. jsonb_array_length(changes) - 1 LOOP
    c := changes->i;
    s := next_state(states[i], now_ms);
    IF jsonb_exists(c, 'state') THEN
      had_backlog := least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL;
      s := apply_exact(s, c);
      IF had_backlog AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0 THEN PERFORM notify_of_posts(s); END IF;
      IF (abs(s.written_at - s.cleaned_at) >= 1000 OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500)) THEN s := clean_up(s); END IF;
    END IF;
    IF i = 0 THEN s.receipt := sent->>'receipt'; s.waiters := nullif(array_remove(s.waiters, (sent->>'waiter')::int), '{}'); END IF;
    results[i] := json_build_object('version', CASE WHEN i = 0 OR jsonb_exists(c, 'state') THEN save_state(s, states[i], (c->>'answered')::bigint) END);
  END LOOP;
  answer := json_build_object('now', now_ms, 'queues', results);
  must_flush := true;
END $$;
CREATE FUNCTION millrace_store.store_quick(sent jsonb, OUT answer text, OUT must_flush boolean) RETURNS record
    LANGUAGE plpgsql
    SET search_path TO 'millrace_store', 'pg_temp'
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET lock_timeout TO '5s'
    AS $$
DECLARE
  changes jsonb := sent->'changes'; request jsonb := sent->'claim'; max_moved int := sent->>'max_moved';
  now_ms bigint; c jsonb; s queue_states; states queue_states[]; before queue_states;
  refusal jsonb; entries bigint[]; takeover record; taken jsonb := '{}'; granted record; claims text; records text; room int; is_cut boolean;
  moved int; was_held boolean; is_changed boolean; results json[];
  writer int := sent->>'writer'; waiter int := sent->>'waiter'; is_urgent boolean := jsonb_exists(sent, 'is_urgent');
  at_start queue_states[]; had_backlog boolean[]; idle record; woken record; has_woken boolean; notices text[];
BEGIN
  IF request IS NOT NULL AND changes->1 IS NULL AND NOT jsonb_exists_any(changes->0, '{counters,reads}') THEN
    idle := claim_nothing(changes->0, waiter);
    answer := idle.answer;
    IF answer IS NOT NULL AND NOT (idle.has_chores AND try_lock(changes->0->>'queue')) THEN RETURN; END IF;
  ELSIF jsonb_exists_any(sent, '{entry,never_waits}') AND NOT try_lock(changes->0->>'queue') THEN
    answer := CASE WHEN jsonb_exists(sent, 'entry') THEN post(sent) ELSE '{"conflict":"busy"}' END;
    must_flush := pg_current_xact_id_if_assigned() IS NOT NULL;
    IF answer IS NOT NULL THEN RETURN; END IF;
  END IF;
  PERFORM lock_queues(changes);
  now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint;
  FOR i IN 0 .. jsonb_array_length(changes) - 1 LOOP
    c := changes->i;
    s := state_of(c->>'queue');
    at_start[i] := s;
    had_backlog[i] := least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL;
    -- The check locks the claims that end. Only then can no ack of theirs enter the inbox any more.
    refusal := conflict_of(s, c, now_ms);
    entries := first_entries(s, 101);
    -- An urgent call passes the inbox and the upkeep, unless the inbox has the ack of a claim that the call ends.
    IF is_urgent THEN
      PERFORM FROM jsonb_to_recordset(c->'ending_claims') r(id text), messages m
      WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id)) AND (SELECT bool_or(queue = s.queue) FROM inbox WHERE token = m.token);
      IF FOUND THEN refusal := '{"conflict":"state"}'; END IF;
    ELSIF cardinality(entries) > 100 THEN refusal := '{"conflict":"state"}';
    ELSIF entries <> '{}' THEN
      takeover := take_over(s, entries, now_ms);
      s := takeover.s;
      IF s.version <> at_start[i].version THEN taken := taken || jsonb_build_object(s.queue, takeover.acked); END IF;
      refusal := CASE WHEN takeover.is_complete THEN coalesce(refusal, conflict_of(s, c, now_ms)) ELSE '{"conflict":"state"}' END;
    END IF;
    IF least(s.ready_due_from, s.claimed_due_from, s.keys_due_from, nullif(s.follow_ups_due_at, 0)) <= now_ms AND NOT is_urgent THEN
      s := advance_due(s, now_ms);
      IF least(s.ready_due_from, s.claimed_due_from, s.keys_due_from, nullif(s.follow_ups_due_at, 0)) <= now_ms THEN refusal := '{"conflict":"state"}'; END IF;
    END IF;
    IF s.delayed_due_from <= now_ms THEN
      PERFORM FROM (SELECT can_expire FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND due_at <= now_ms
        ORDER BY due_at, arrival LIMIT max_moved) due WHERE can_expire;
      IF FOUND THEN refusal := '{"conflict":"state"}'; END IF;
    END IF;
    IF refusal IS NOT NULL THEN answer := refusal || jsonb_build_object('taken', taken); RETURN; END IF;
    states[i] := s;
  END LOOP;
  -- The caller's own queue comes last, so the answer is about that queue.
  FOR i IN REVERSE jsonb_array_length(changes) - 1 .. 0 LOOP
    c := changes->i;
    before := states[i];
    s := next_state(before, now_ms);
    IF s.delayed_due_from <= now_ms THEN s := end_delays(s, max_moved); END IF;
    moved := before.delayed - s.delayed;
    was_held := s.ready > 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0;
    IF jsonb_exists(c, 'counters') THEN s := apply_quick(s, c, now_ms); END IF;
    IF i = 0 AND request IS NOT NULL THEN
      room := request->>'max';
      IF s.ready_bytes > 67108864 THEN
        room := least(room, 1 + 67108864 / (request->>'max_payload_bytes')::bigint);
      END IF;
      -- The change may have put back a message that has expired. The next call ends that message first.
      IF least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND room > 0 AND (s.ready_due_from <= now_ms) IS NOT TRUE THEN
        granted := claim(s, request, room);
        s := granted.s;
        claims := granted.claims;
        IF jsonb_exists(request, 'with_records') AND granted.keys IS NOT NULL THEN records := records_of(s, granted.keys); END IF;
      END IF;
      -- The consumer will wait, so it needs the exact time of the next upkeep.
      IF s.claims_granted < greatest((request->>'max')::int, 1) THEN
        s := advance_due(s);
        is_cut := room > 0 AND s.claims_granted = room;
      END IF;
      IF jsonb_exists(request, 'takes_losses') THEN s.missed_reported := s.missed; s.missed := 0; END IF;
    END IF;
    is_changed := jsonb_exists(c, 'counters') OR moved + s.claims_granted + s.missed_reported > 0 OR i = 0 AND must_flush;
    has_woken := false;
    IF writer IS NOT NULL AND NOT (had_backlog[i] AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0) THEN
      woken := move_line(s, at_start[i], writer, waiter, i = 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0 AND s.claims_granted < room);
      is_changed := is_changed OR woken.line IS DISTINCT FROM s.waiters;
      s.waiters := woken.line;
      has_woken := woken.notice IS NOT NULL;
      IF has_woken THEN notices := notices || woken.notice; END IF;
    END IF;
    IF had_backlog[i] AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0 THEN PERFORM notify_of_posts(s); END IF;
    IF jsonb_exists(c, 'has_delay') OR s.delayed > 0 AND jsonb_exists(taken, s.queue) THEN
      s := advance_due(s);
      notices := array_remove(notices || delay_notice(s, at_start[i], writer), NULL);
    END IF;
    IF (abs(s.written_at - s.cleaned_at) >= CASE WHEN is_changed THEN 1000 ELSE 60000 END OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500)) THEN s := clean_up(s); is_changed := true; END IF;
    IF i = 0 THEN s.receipt := sent->>'receipt'; END IF;
    IF is_changed THEN s.version := save_state(s, before, (c->>'answered')::bigint); END IF;
    must_flush := must_flush OR is_changed OR jsonb_exists(c, 'reads');
    results[i] := json_build_object('version', CASE WHEN is_changed THEN s.version END,
      'wasHeldBack', was_held, 'hasWoken', has_woken, 'isClaimable', least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0, 'isWatched', s.watched_until > now_ms);
  END LOOP;
  -- A migration cannot add a result to this function, so a setting carries the notices to the procedure.
  IF notices <> '{}' THEN PERFORM set_config('millrace.notices', notices::text, true); END IF;
  answer := concat('{', '"claims":[', claims, '],', '"records":[', records, '],', substr(json_build_object('now', now_ms, 'queues', results, 'taken', taken, 'moved', moved, 'hasNotified', writer IS NOT NULL, 'missed', s.missed_reported,
    'isHeldBack', s.ready > 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0,
    'nextDueAt', CASE WHEN is_cut THEN now_ms ELSE least(least(s.ready_due_from, s.claimed_due_from, s.keys_due_from, nullif(s.follow_ups_due_at, 0)), s.delayed_due_from) + CASE WHEN waiter = s.waiters[cardinality(s.waiters)] THEN 0
      WHEN waiter = s.waiters[1] THEN 100 WHEN waiter = ANY (s.waiters) THEN 2000 ELSE 0 END END)::text, 2));
END $$;
CREATE FUNCTION millrace_store.take_over(INOUT s millrace_store.queue_states, numbers bigint[], now_ms bigint, OUT is_complete boolean, OUT acked text[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE before queue_states := s; taken int := 0; next_number bigint; r record;
BEGIN
  s := next_state(s, now_ms);
  s.latest_arrival_at := before.latest_arrival_at;
  acked := '{}';
  FOREACH next_number IN ARRAY numbers LOOP
    SELECT ctid, id, change, written_at INTO r FROM inbox WHERE queue = s.queue AND number BETWEEN next_number AND next_number ORDER BY number;
    EXIT WHEN s.arrivals - before.arrivals >= 1000 OR r.change = 'null' OR conflict_of(s, r.change, now_ms) IS NOT NULL;
    -- A post has arrived when it was written. The time of another entry's commit is unknown.
    s.latest_arrival_at := greatest(s.latest_arrival_at, CASE WHEN jsonb_exists(r.change, 'is_post') THEN r.written_at ELSE now_ms END);
    s := apply_quick(s, r.change, r.written_at);
    DELETE FROM inbox WHERE ctid = r.ctid;
    IF r.id IS NOT NULL THEN acked := acked || r.id; END IF;
    taken := taken + 1;
  END LOOP;
  is_complete := taken = cardinality(numbers);
  IF taken = 0 THEN s := before; RETURN; END IF;
  s := skip_taken_entries(s);
  PERFORM save_state(s, before, NULL);
END $$;
CREATE FUNCTION millrace_store.trim_dead(s millrace_store.queue_states, added bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE letter record; doomed tid[] := '{}';
BEGIN
  FOR letter IN SELECT ctid, ended, ended_at FROM messages WHERE queue = s.queue AND state = 'dead' AND ended > coalesce(s.trimmed_to, 0)
    ORDER BY ended LIMIT 1000 + added
  LOOP
    EXIT WHEN (s.dead > s.max_dead OR letter.ended_at + s.dead_ms <= s.written_at) IS NOT TRUE;
    doomed := doomed || letter.ctid;
    s.dead := s.dead - 1; s.purged := s.purged + 1; s.trimmed := coalesce(s.trimmed, 0) + 1; s.trimmed_to := letter.ended;
  END LOOP;
  DELETE FROM messages WHERE ctid = ANY (doomed);
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.trim_to_bytes(s millrace_store.queue_states, added integer) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE n int := 1000 + added; up_to bigint; surplus bigint; h record;
BEGIN
  IF s.finished = 0 THEN RETURN s; END IF;
  IF s.counted_to IS NULL THEN s.counted_from := s.finished + 1; s.counted_to := s.finished; s.counted_bytes := 0; END IF;
  IF s.counted_to < s.finished THEN
    up_to := least(s.finished, s.counted_to + n);
    s.counted_bytes := s.counted_bytes + finished_bytes(s, s.counted_to + 1, up_to);
    s.counted_to := up_to;
  END IF;
  IF s.counted_bytes <= s.max_finished_bytes AND s.counted_from > s.finished_deleted + 1 THEN
    up_to := s.counted_from - 1;
    s.counted_from := greatest(s.finished_deleted + 1, s.counted_from - n);
    s.counted_bytes := s.counted_bytes + finished_bytes(s, s.counted_from, up_to);
  END IF;
  surplus := s.counted_bytes - s.max_finished_bytes;
  IF surplus <= 0 THEN RETURN s; END IF;
  up_to := least(s.finished - 1, s.finished_deleted + n);
  FOR h IN SELECT number, 200 + octet_length(id) + coalesce(octet_length(key), 0) + octet_length(details)
    + octet_length(payload) + coalesce(octet_length(result), 0) AS size
    FROM history WHERE queue = s.queue AND number BETWEEN s.counted_from AND up_to ORDER BY number
  LOOP
    surplus := surplus - h.size;
    IF surplus <= 0 THEN up_to := h.number; EXIT; END IF;
  END LOOP;
  RETURN delete_finished(s, up_to);
END $$;
CREATE FUNCTION millrace_store.try_lock(name text) RETURNS boolean
    LANGUAGE sql
    AS $$SELECT pg_try_advisory_xact_lock(hashtext(current_schema()), lock_number(name))$$;
CREATE FUNCTION millrace_store.uncount_finished(s millrace_store.queue_states, up_to bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  IF up_to >= s.counted_to THEN s.counted_from := NULL; s.counted_to := NULL; s.counted_bytes := NULL; RETURN s; END IF;
  s.counted_bytes := s.counted_bytes - finished_bytes(s, s.counted_from, up_to);
  s.counted_from := up_to + 1;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.with_bounds(s millrace_store.queue_states, settings text) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  s.max_dead := substring(settings FROM '"retention":[{][^}]*"maxDead":([0-9]+)');
  s.dead_ms := substring(settings FROM '"retention":[{][^}]*"deadMs":([0-9]+)');
  s.max_finished_bytes := substring(settings FROM '"history":[{][^}]*"maxBytes":([0-9]+)');
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.write_rows(s millrace_store.queue_states, before millrace_store.queue_states, c jsonb, called_at bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE written record; lowered bigint[];
BEGIN
  IF jsonb_exists(c, 'deletes') THEN
    DELETE FROM messages m USING jsonb_array_elements_text(c->'deletes') r(id) WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
  END IF;
  -- The usual ack. It would fit into "updates", but that statement takes much longer to start.
  IF jsonb_exists(c, 'acks') THEN
    UPDATE messages m SET state = 'done', version = s.version, ended = before.ends + r.nth_end, ended_at = s.written_at,
      key = NULL, due_at = NULL, token = NULL, fence = NULL, consumer = NULL, claimed_at = NULL,
      details = NULL, payload = NULL, result = decode(r.result, 'base64')
    FROM jsonb_to_recordset(c->'acks') r(id text, nth_end int, result text) WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
  END IF;
  IF jsonb_exists(c, 'updates') THEN
    FOR written IN
      UPDATE messages m SET (version, state, key, priority, size, attempt, deliveries, can_expire,
        token, fence, consumer, claimed_at, is_at_most_once, details, result,
        key_queue, arrival, arrived_at, rank, place, due_at, ended, ended_at) = (s.version, r.state, r.key, r.priority, r.size, r.attempt, r.deliveries, r.can_expire,
        r.token, r.fence, r.consumer, r.claimed_at, r.is_at_most_once, r.details, decode(r.result, 'base64'),
        CASE WHEN NOT s.has_keys THEN NULL WHEN r.state = 'ready' THEN coalesce(r.key, '')
          WHEN s.key_max_length IS NOT NULL AND r.state = 'delayed' AND r.deliveries = 0 THEN chr(92) || 'd' || r.key END,
        coalesce(r.arrival, before.arrivals + r.nth_arrival),
        CASE WHEN r.arrives_in IS NULL THEN r.arrived_at WHEN r.arrives_in = 0 THEN s.latest_arrival_at
          ELSE least(called_at + r.arrives_in, 9007199254740991) END,
        CASE WHEN r.priority <= s.ageing_cap THEN -1 ELSE r.priority END,
        CASE WHEN r.arrives_in IS NULL THEN r.arrived_at WHEN r.arrives_in = 0 THEN s.latest_arrival_at
          ELSE least(called_at + r.arrives_in, 9007199254740991) END + CASE WHEN r.priority <= s.ageing_cap THEN floor(r.priority * s.ageing_step_ms + 0.5)::bigint ELSE 0 END,
        CASE WHEN r.due_in IS NULL THEN r.due_at ELSE least(called_at + r.due_in, 9007199254740991) END,
        r.nth_end + CASE WHEN r.state = 'dead' THEN before.deaths ELSE before.ends END,
        CASE WHEN r.nth_end > 0 THEN coalesce(r.ended_at, s.written_at) END),
        payload = CASE WHEN r.nth_end IS NULL OR r.state = 'dead' THEN m.payload END
      FROM jsonb_to_recordset(c->'updates') r(id text, state text, key text, priority int, size int, attempt int, deliveries int,
        can_expire boolean, token text, fence bigint, consumer text, claimed_at bigint, is_at_most_once boolean,
        arrived_at bigint, arrives_in bigint, arrival bigint, nth_arrival int, due_at bigint, due_in bigint, nth_end int,
        enqueued_at bigint, ended_at bigint, details text, payload text, result text)
      WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id)) RETURNING m.state, m.due_at, ARRAY[m.rank, m.place, m.arrival] AS pos
    LOOP
      IF written.state = 'claimed' THEN s.claimed_due_from := least(s.claimed_due_from, written.due_at);
      ELSIF written.state = 'delayed' THEN s.delayed_due_from := least(s.delayed_due_from, written.due_at);
      ELSIF written.state = 'ready' THEN
        s.ready_due_from := least(s.ready_due_from, written.due_at);
        CONTINUE WHEN s.has_keys OR written.pos[1] = lowered[1] AND written.pos > lowered;
        lowered := written.pos;
        s.fronts := lower_front(s.fronts, lowered);
      END IF;
    END LOOP;
  END IF;
  IF jsonb_exists(c, 'inserts') THEN
    FOR written IN
      INSERT INTO messages AS m (queue, id, enqueued_at, payload, version, state, key, priority, size, attempt, deliveries, can_expire,
        token, fence, consumer, claimed_at, is_at_most_once, details, result,
        key_queue, arrival, arrived_at, rank, place, due_at, ended, ended_at)
      SELECT s.queue, r.id, coalesce(r.enqueued_at, called_at), decode(r.payload, 'base64'), s.version, r.state, r.key, r.priority, r.size, r.attempt, r.deliveries, r.can_expire,
        r.token, r.fence, r.consumer, r.claimed_at, r.is_at_most_once, r.details, decode(r.result, 'base64'),
        CASE WHEN NOT s.has_keys THEN NULL WHEN r.state = 'ready' THEN coalesce(r.key, '')
          WHEN s.key_max_length IS NOT NULL AND r.state = 'delayed' AND r.deliveries = 0 THEN chr(92) || 'd' || r.key END,
        coalesce(r.arrival, before.arrivals + r.nth_arrival),
        CASE WHEN r.arrives_in IS NULL THEN r.arrived_at WHEN r.arrives_in = 0 THEN s.latest_arrival_at
          ELSE least(called_at + r.arrives_in, 9007199254740991) END,
        CASE WHEN r.priority <= s.ageing_cap THEN -1 ELSE r.priority END,
        CASE WHEN r.arrives_in IS NULL THEN r.arrived_at WHEN r.arrives_in = 0 THEN s.latest_arrival_at
          ELSE least(called_at + r.arrives_in, 9007199254740991) END + CASE WHEN r.priority <= s.ageing_cap THEN floor(r.priority * s.ageing_step_ms + 0.5)::bigint ELSE 0 END,
        CASE WHEN r.due_in IS NULL THEN r.due_at ELSE least(called_at + r.due_in, 9007199254740991) END,
        r.nth_end + CASE WHEN r.state = 'dead' THEN before.deaths ELSE before.ends END,
        CASE WHEN r.nth_end > 0 THEN coalesce(r.ended_at, s.written_at) END
      FROM jsonb_to_recordset(c->'inserts') r(id text, state text, key text, priority int, size int, attempt int, deliveries int,
        can_expire boolean, token text, fence bigint, consumer text, claimed_at bigint, is_at_most_once boolean,
        arrived_at bigint, arrives_in bigint, arrival bigint, nth_arrival int, due_at bigint, due_in bigint, nth_end int,
        enqueued_at bigint, ended_at bigint, details text, payload text, result text) RETURNING m.state, m.due_at, ARRAY[m.rank, m.place, m.arrival] AS pos
    LOOP
      IF written.state = 'claimed' THEN s.claimed_due_from := least(s.claimed_due_from, written.due_at);
      ELSIF written.state = 'delayed' THEN s.delayed_due_from := least(s.delayed_due_from, written.due_at);
      ELSIF written.state = 'ready' THEN
        s.ready_due_from := least(s.ready_due_from, written.due_at);
        CONTINUE WHEN s.has_keys OR written.pos[1] = lowered[1] AND written.pos > lowered;
        lowered := written.pos;
        s.fronts := lower_front(s.fronts, lowered);
      END IF;
    END LOOP;
  END IF;
  IF jsonb_exists(c, 'finished') THEN
    INSERT INTO history (queue, number, id, key, state, ended_at, details, payload, result)
    SELECT s.queue, s.finished + nth, id, key, state, s.written_at, details, decode(payload, 'base64'), decode(result, 'base64')
    FROM jsonb_to_recordset(c->'finished') r(nth int, id text, key text, state text, details text, payload text, result text);
    s.finished := s.finished + jsonb_array_length(c->'finished');
    s := delete_finished(s, least(s.finished - s.max_finished, s.finished_deleted + jsonb_array_length(c->'finished')));
    IF s.max_finished_bytes IS NOT NULL THEN s := trim_to_bytes(s, jsonb_array_length(c->'finished')); END IF;
  END IF;
  RETURN s;
END $$;
CREATE TABLE millrace_store.flushes (
    pid integer
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
ALTER TABLE ONLY millrace_store.flushes REPLICA IDENTITY FULL;
CREATE TABLE millrace_store.format (
    number integer NOT NULL,
    revision integer NOT NULL
);
CREATE TABLE millrace_store.history (
    queue text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    id text COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    state text,
    ended_at bigint,
    details text,
    payload bytea,
    result bytea
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE TABLE millrace_store.inbox (
    queue text NOT NULL COLLATE pg_catalog."C",
    number bigint NOT NULL,
    written_by xid8,
    written_at bigint,
    id text COLLATE pg_catalog."C",
    token text COLLATE pg_catalog."C",
    entry text,
    change jsonb
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
ALTER TABLE millrace_store.inbox ALTER COLUMN number ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME millrace_store.inbox_number_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE millrace_store.messages (
    version bigint NOT NULL,
    enqueued_at bigint,
    arrived_at bigint,
    arrival bigint,
    rank bigint,
    place bigint,
    due_at bigint,
    fence bigint,
    claimed_at bigint,
    ended bigint,
    ended_at bigint,
    priority integer,
    size integer,
    attempt integer,
    deliveries integer,
    can_expire boolean,
    is_at_most_once boolean,
    queue text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL COLLATE pg_catalog."C",
    key text COLLATE pg_catalog."C",
    key_queue text COLLATE pg_catalog."C",
    token text,
    consumer text,
    details text,
    payload bytea,
    result bytea
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE TABLE millrace_store.queues (
    name text NOT NULL COLLATE pg_catalog."C",
    settings text NOT NULL,
    is_opened boolean NOT NULL
);
CREATE VIEW millrace_store.readable AS
 SELECT branches.queue,
    branches.id,
    branches.state,
    replace(branches.key, '\\'::text, '\'::text) AS key,
    branches.priority,
    branches.attempt,
    replace(branches.consumer, '\\'::text, '\'::text) AS consumer,
    to_timestamp((((branches.enqueued_at)::numeric / '1000'::numeric))::double precision) AS enqueued_at,
    to_timestamp((((branches.claimed_at)::numeric / '1000'::numeric))::double precision) AS claimed_at,
    to_timestamp((((branches.due_at)::numeric / '1000'::numeric))::double precision) AS due_at,
    to_timestamp((((branches.ended_at)::numeric / '1000'::numeric))::double precision) AS ended_at,
    millrace_store.as_text(branches.payload) AS payload,
    millrace_store.as_text(branches.result) AS result,
    (replace(regexp_replace(replace(branches.details, '\\'::text, chr(1)), ('\\'::text || '(u(0000|00[^0-7]|0[^0]|[^0]))'::text), ((chr(1) || '\'::text) || '1'::text), 'g'::text), chr(1), '\\'::text))::json AS details
   FROM ( SELECT (NOT (strpos((messages.queue || messages.id), '\'::text) > 0)) AS is_shown,
            messages.queue,
            messages.id,
            messages.state,
            messages.key,
            messages.priority,
            messages.attempt,
            messages.consumer,
            messages.enqueued_at,
            messages.claimed_at,
            messages.due_at,
            messages.ended_at,
            messages.payload,
            messages.result,
            messages.details
           FROM millrace_store.messages
        UNION ALL
         SELECT (strpos((messages.queue || messages.id), '\'::text) > 0),
            replace(messages.queue, '\\'::text, '\'::text) AS replace,
            replace(messages.id, '\\'::text, '\'::text) AS replace,
            messages.state,
            messages.key,
            messages.priority,
            messages.attempt,
            messages.consumer,
            messages.enqueued_at,
            messages.claimed_at,
            messages.due_at,
            messages.ended_at,
            messages.payload,
            messages.result,
            messages.details
           FROM millrace_store.messages
        UNION ALL
         SELECT true,
            replace(inbox.queue, '\\'::text, '\'::text) AS replace,
            replace(r.id, '\\'::text, '\'::text) AS replace,
            r.state,
            r.key,
            r.priority,
            r.attempt,
            NULL::text,
            inbox.written_at,
            NULL::bigint,
            (inbox.written_at + r.due_in),
            NULL::bigint,
            decode(r.payload, 'base64'::text) AS decode,
            NULL::bytea,
            r.details
           FROM millrace_store.inbox,
            LATERAL jsonb_to_recordset((inbox.change -> 'inserts'::text)) r(id text, state text, key text, priority integer, attempt integer, due_in bigint, payload text, details text)
          WHERE jsonb_exists(inbox.change, 'is_post'::text)) branches
  WHERE branches.is_shown;
INSERT INTO millrace_store.format VALUES (1, 3);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798677471561000, 0, 1, 0, 5, false, 0, NULL, false, NULL, '@run/sent/suspect/go', 1, 1798677470715, 9, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1798677475099000, 0, 0, 0, 53, false, 0, NULL, false, NULL, '@run/sweep/HV5SNSaFhyhw6QYY/mark', NULL, NULL, NULL, 1798677475099);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1798677475198000, 0, 0, 0, 55, false, 0, NULL, false, NULL, 'changed-in-loop', NULL, NULL, NULL, 1798677475198);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-tLZxOA8ITCq9yGSg-1-0', 1798677474709000, 0, 0, 0, 40, false, 0, NULL, false, NULL, 'run-tLZxOA8ITCq9yGSg-1-0', NULL, NULL, NULL, 1798677474709);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'second-wait', 1798677474898000, 0, 0, 0, 45, false, 0, NULL, false, NULL, 'second-wait', NULL, NULL, NULL, 1798677474898);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'message', 1798677474916000, 0, 0, 0, 46, false, 0, NULL, false, NULL, 'message', NULL, NULL, NULL, 1798677474916);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-branches', 1798677474992000, 0, 0, 0, 49, false, 0, NULL, false, NULL, '@run/sweep/lq6b6D3Jhlguj3Bq/mark', NULL, NULL, NULL, 1798677474992);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1798677475625000, 0, 0, 0, 63, false, 0, NULL, false, NULL, 'timed-out', NULL, NULL, NULL, 1798677475625);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798677475698000, 0, 1, 0, 65, false, 0, NULL, false, NULL, 'checkpoints', 1, 1798677475683, 527, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'branches', 1798677474824000, 0, 0, 0, 43, false, 0, NULL, false, NULL, 'branches', NULL, NULL, NULL, 1798677474824);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-in-flight', 1798677474871000, 0, 0, 0, 45, false, 0, NULL, false, NULL, 'retried-in-flight', NULL, NULL, NULL, 1798677474871);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798677483829000, 0, 0, 0, 15, false, 0, NULL, false, NULL, 'lethal', NULL, NULL, NULL, 1798677483829);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798677484037000, 0, 1, 0, 16, false, 0, NULL, false, NULL, 'lethal-timed-out', 1, 1798677483990, 26, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798677484073001, 0, 1, 0, 16, false, 0, NULL, false, NULL, 'bystander', 1, 1798677484046, 46, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798677484700000, 1, 0, 0, 65, false, 0, NULL, true, NULL, 'blocked', 1, 1798677476107, 529, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798677484700000, 1, 0, 0, 65, false, 0, NULL, true, NULL, 'sleep', 1, 1798677480379, 502, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798677484700000, 1, 0, 0, 65, false, 0, NULL, true, NULL, 'between-attempts', 1, 1798677480526, 513, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798677484753000, 1, 0, 0, 65, false, 0, NULL, true, NULL, 'not-begun', 1, 1798677484753, 533, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798677484780000, 1, 0, 0, 65, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798677484780, 534, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798677484791000, 1, 0, 0, 65, false, 0, NULL, true, NULL, '@run/posted/posts/vote/FJpbQvDZbvuI-1', 1, 1798677484791, 535, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798677484804000, 1, 0, 0, 65, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798677484804, 536, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798677484815000, 1, 0, 0, 65, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798677484815, 537, NULL);
INSERT INTO millrace_store.messages VALUES (1798677470396000, 1798677470396, 4163877470397, 2, 1, 4163877470397, 4163877470397, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470396000, 1798677470396, 4952277470397, 3, 1, 4952277470397, 4952277470397, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303334342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437303334347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470431000, 1798677470431, 4952277470432, 6, 1, 4952277470432, 4952277470432, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303431362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437303431353030312c2264656c61794d73223a3833367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470510000, 1798677470510, 1798677470510, 1, 0, 1798677470510, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'N340KPTPTuzz-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470548000, 1798677470548, 4952277470549, 11, 1, 4952277470549, 4952277470549, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303533372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437303533372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437303533372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437303533377d7d2c7b226174223a313739383637373437303533372c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437303533363030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470554000, 1798677470554, 1798677470554, 2, 0, 1798677470554, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'N340KPTPTuzz-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470593000, 1798677470593, 4163877470594, 2, 1, 4163877470594, 4163877470594, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470593000, 1798677470593, 4952277470594, 3, 1, 4952277470594, 4952277470594, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rLxo2WFZWaz-fX9l/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303537342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437303537347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470593000, 1798677470593, 1457133715409300, 4, 1, 1457133715409300, 1457133715409300, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470605000, 1798677470605, 4952277470606, 6, 1, 4952277470606, 4952277470606, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rLxo2WFZWaz-fX9l/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303630322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437303630313030312c2264656c61794d73223a3936357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470610000, 1798677470610, 1798677470610, 3, 0, 1798677470610, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'N340KPTPTuzz-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f724c786f3257465a57617a2d6658396c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470626000, 1798677470626, 2587077470627, 8, 1, 2587077470627, 2587077470627, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437303537332c22746167223a22724c786f3257465a57617a2d6658396c222c22686973746f72794964223a22724c786f3257465a57617a2d6658396c222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373037373437303631302c22656e7472794475654174223a313435373133333731353430393238302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677470626000, 1798677470626, 4952277470627, 7, 1, 4952277470627, 4952277470627, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rLxo2WFZWaz-fX9l/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437303631302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437303631302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437303631302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677471361000, 1798677471361, 4952277471362, 14, 1, 4952277471362, 4952277471362, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437313331392c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373437313332307d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677471479000, 1798677471479, 4952277471480, 17, 1, 4952277471480, 4952277471480, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437313431392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437313431383030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677471512000, 1798677471512, 1798677471512, 4, 0, 1798677471512, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'QVKdolEmsHOo-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677471561000, 1798677470715, 1798677470715, 9, 1, 1798677470715, 1798677472062, 1798677471561001, 1798677471561, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'ffmb9wW-cq4k2cWj.1798677471561001', 'vm:11539', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472259000, 1798677472259, 4163877472260, 2, 1, 4163877472260, 4163877472260, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472259000, 1798677472259, 4952277472260, 3, 1, 4952277472260, 4952277472260, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dIL2L_oax4Eckzln/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323137312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323137317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472259000, 1798677472259, 1457133715204953, 4, 1, 1457133715204953, 1457133715204953, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473422000, 1798677473422, 1798677473422, 22, 0, 1798677473422, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f364a314735514770786242566777486b2e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472297000, 1798677472297, 4952277472298, 6, 1, 4952277472298, 4952277472298, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dIL2L_oax4Eckzln/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323237392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323237383030312c2264656c61794d73223a3833377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472371000, 1798677472371, 1798677472371, 5, 0, 1798677472371, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f64494c324c5f6f61783445636b7a6c6e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472499000, 1798677472499, 4952277472500, 10, 1, 4952277472500, 4952277472500, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dIL2L_oax4Eckzln/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323436302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437323436302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437323436302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472499000, 1798677472499, 2587077472500, 11, 1, 2587077472500, 2587077472500, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323137302c22746167223a2264494c324c5f6f61783445636b7a6c6e222c22686973746f72794964223a2264494c324c5f6f61783445636b7a6c6e222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373037373437323436302c22656e7472794475654174223a313435373133333731353230343836342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472585000, 1798677472585, 4163877472586, 13, 1, 4163877472586, 4163877472586, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472585000, 1798677472585, 4952277472586, 14, 1, 4952277472586, 4952277472586, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JiB0ocJeJZ6H6SZx/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323537367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472611000, 1798677472611, 4952277472612, 17, 1, 4952277472612, 4952277472612, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JiB0ocJeJZ6H6SZx/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323539372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323539363030312c2264656c61794d73223a3835347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472618000, 1798677472618, 1798677472618, 6, 0, 1798677472618, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f4a6942306f634a654a5a364836535a782f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472633000, 1798677472633, 4952277472634, 18, 1, 4952277472634, 4952277472634, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JiB0ocJeJZ6H6SZx/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323632372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437323632372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437323632372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472723000, 1798677472723, 4163877472724, 21, 1, 4163877472724, 4163877472724, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472723000, 1798677472723, 4952277472724, 22, 1, 4952277472724, 4952277472724, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323730382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323730387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472723000, 1798677472723, 1457133715138320, 23, 1, 1457133715138320, 1457133715138320, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472742000, 1798677472742, 4952277472743, 25, 1, 4952277472743, 4952277472743, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323733332c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323733323030312c2264656c61794d73223a3937317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472748000, 1798677472748, 1798677472748, 7, 0, 1798677472748, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f526a32586d6f6d315f67566b392d6d332f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472755000, 1798677472755, 4952277472756, 26, 1, 4952277472756, 4952277472756, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323734392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383637373437323734392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472800000, 1798677472800, 4952277472801, 29, 1, 4952277472801, 4952277472801, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/GGTyRTI4W0pz-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472800000, 1798677472800, 4952277472801, 30, 1, 4952277472801, 4952277472801, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323738392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f47475479525449345730707a2d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437323738392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f47475479525449345730707a2d31227d7d2c7b226174223a313739383637373437323738392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323738397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472836000, 1798677472836, 1798677472836, 8, 0, 1798677472836, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f526a32586d6f6d315f67566b392d6d332f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472875000, 1798677472875, 4952277472876, 33, 1, 4952277472876, 4952277472876, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323833332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383637373437323833332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472826000, 1798677472826, 4952277472827, 32, 1, 4952277472827, 4952277472827, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323831332c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323831323030312c2264656c61794d73223a3938387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473167000, 1798677473167, 1798677473167, 20, 0, 1798677473167, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f3043745a56533835786376356361734f2f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473183000, 1798677473183, 4952277473184, 95, 1, 4952277473184, 4952277473184, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333137382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383637373437333137382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473321000, 1798677473321, 4163877473322, 106, 1, 4163877473322, 4163877473322, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473321000, 1798677473321, 4952277473322, 107, 1, 4952277473322, 4952277473322, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333235362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473321000, 1798677473321, 1457133715107010, 108, 1, 1457133715107010, 1457133715107010, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473365000, 1798677473365, 4952277473366, 117, 1, 4952277473366, 4952277473366, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333334302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333333393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473474000, 1798677473474, 1798677473474, 24, 0, 1798677473474, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f5156764b43364f5a53357832485076472f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473493000, 1798677473493, 4952277473494, 139, 1, 4952277473494, 4952277473494, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333436302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333435393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473493000, 1798677473493, 4952277473494, 140, 1, 4952277473494, 4952277473494, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333437382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383637373437333437382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333437387d7d2c7b226174223a313739383637373437333437382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333434323030312c2264656c61794d73223a3839307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473508000, 1798677473508, 1798677473508, 25, 0, 1798677473508, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684a6e434e57383939554265354d63712f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473508000, 1798677473508, 1798677473508, 26, 0, 1798677473508, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f5156764b43364f5a53357832485076472e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473515000, 1798677473515, 4952277473516, 141, 1, 4952277473516, 4952277473516, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333436302c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383637373437333436302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333436307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473523000, 1798677473523, 4952277473524, 143, 1, 4952277473524, 4952277473524, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333530342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383637373437333530342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333530347d7d2c7b226174223a313739383637373437333530342c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333435393030322c2264656c61794d73223a3934317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 208, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 210, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 211, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ac4sye4jJu2OZEfX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 212, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 214, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472959000, 1798677472959, 4952277472960, 41, 1, 4952277472960, 4952277472960, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323933362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323933367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472959000, 1798677472959, 4952277472960, 45, 1, 4952277472960, 4952277472960, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323933362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323933367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472959000, 1798677472959, 4952277472960, 49, 1, 4952277472960, 4952277472960, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323933362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323933367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472959000, 1798677472959, 4952277472960, 53, 1, 4952277472960, 4952277472960, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323933362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323933367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472959000, 1798677472959, 4952277472960, 57, 1, 4952277472960, 4952277472960, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323933362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437323933367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472995000, 1798677472995, 4952277472996, 60, 1, 4952277472996, 4952277472996, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323938302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030312c2264656c61794d73223a3839347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472995000, 1798677472995, 4952277472996, 61, 1, 4952277472996, 4952277472996, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323938302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472995000, 1798677472995, 4952277472996, 62, 1, 4952277472996, 4952277472996, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323938302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472995000, 1798677472995, 4952277472996, 63, 1, 4952277472996, 4952277472996, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323938302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677472995000, 1798677472995, 4952277472996, 64, 1, 4952277472996, 4952277472996, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437323938302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473006000, 1798677473006, 1798677473006, 9, 0, 1798677473006, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f364a314735514770786242566777486b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473006000, 1798677473006, 1798677473006, 10, 0, 1798677473006, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f3043745a56533835786376356361734f2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473006000, 1798677473006, 1798677473006, 11, 0, 1798677473006, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f5156764b43364f5a53357832485076472f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473006000, 1798677473006, 1798677473006, 12, 0, 1798677473006, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684a6e434e57383939554265354d63712f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473006000, 1798677473006, 1798677473006, 13, 0, 1798677473006, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f485635534e53614668796877365159592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473020000, 1798677473020, 4952277473021, 65, 1, 4952277473021, 4952277473021, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333030352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333030352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333030357d7d2c7b226174223a313739383637373437333030352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473020000, 1798677473020, 4952277473021, 66, 1, 4952277473021, 4952277473021, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333030352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333030352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333030357d7d2c7b226174223a313739383637373437333030352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473020000, 1798677473020, 4952277473021, 67, 1, 4952277473021, 4952277473021, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333030352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333030352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333030357d7d2c7b226174223a313739383637373437333030352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030332c2264656c61794d73223a3935317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473020000, 1798677473020, 4952277473021, 68, 1, 4952277473021, 4952277473021, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333030352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333030352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333030357d7d2c7b226174223a313739383637373437333030352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030342c2264656c61794d73223a3839307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473020000, 1798677473020, 4952277473021, 69, 1, 4952277473021, 4952277473021, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333030352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333030352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333030357d7d2c7b226174223a313739383637373437333030352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030352c2264656c61794d73223a3938347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473026000, 1798677473026, 1798677473026, 14, 0, 1798677473026, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f364a314735514770786242566777486b2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473026000, 1798677473026, 1798677473026, 15, 0, 1798677473026, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f3043745a56533835786376356361734f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473026000, 1798677473026, 1798677473026, 16, 0, 1798677473026, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f5156764b43364f5a53357832485076472f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473026000, 1798677473026, 1798677473026, 17, 0, 1798677473026, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684a6e434e57383939554265354d63712f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473026000, 1798677473026, 1798677473026, 18, 0, 1798677473026, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f485635534e53614668796877365159592f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473038000, 1798677473038, 4952277473039, 70, 1, 4952277473039, 4952277473039, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333032322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333032322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333032327d7d2c7b226174223a313739383637373437333032322c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383637373437323937393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473038000, 1798677473038, 4952277473039, 72, 1, 4952277473039, 4952277473039, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333032322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383637373437333032322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473038000, 1798677473038, 4952277473039, 76, 1, 4952277473039, 4952277473039, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333032322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383637373437333032322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473038000, 1798677473038, 4952277473039, 80, 1, 4952277473039, 4952277473039, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333032322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383637373437333032322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473038000, 1798677473038, 4952277473039, 84, 1, 4952277473039, 4952277473039, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333032322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333032322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473081000, 1798677473081, 1798677473081, 19, 0, 1798677473081, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f3043745a56533835786376356361734f2f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473154000, 1798677473154, 4952277473155, 91, 1, 4952277473155, 4952277473155, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333134302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383637373437333134302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333134307d7d2c7b226174223a313739383637373437333134302c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333133393030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473273000, 1798677473273, 4163877473274, 101, 1, 4163877473274, 4163877473274, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473273000, 1798677473273, 4952277473274, 102, 1, 4952277473274, 4952277473274, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333234302c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473273000, 1798677473273, 1457133715106978, 103, 1, 1457133715106978, 1457133715106978, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473332000, 1798677473332, 4952277473333, 110, 1, 4952277473333, 4952277473333, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333239352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333239357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473346000, 1798677473346, 4163877473347, 113, 1, 4163877473347, 4163877473347, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473346000, 1798677473346, 4952277473347, 114, 1, 4952277473347, 4952277473347, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333239352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473346000, 1798677473346, 1457133715106996, 115, 1, 1457133715106996, 1457133715106996, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473376000, 1798677473376, 1798677473376, 21, 0, 1798677473376, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f364a314735514770786242566777486b2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473383000, 1798677473383, 4163877473384, 118, 1, 4163877473384, 4163877473384, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473383000, 1798677473383, 4952277473384, 119, 1, 4952277473384, 4952277473384, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333331382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473383000, 1798677473383, 1457133715107010, 120, 1, 1457133715107010, 1457133715107010, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473383000, 1798677473383, 4952277473384, 122, 1, 4952277473384, 4952277473384, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333334302c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383637373437333334302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333334307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473416000, 1798677473416, 4952277473417, 124, 1, 4952277473417, 4952277473417, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333337352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383637373437333337352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333337357d7d2c7b226174223a313739383637373437333337352c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333333393030322c2264656c61794d73223a3830387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473442000, 1798677473442, 4952277473443, 127, 1, 4952277473443, 4952277473443, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333339372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333339363030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473470000, 1798677473470, 2587077473471, 138, 1, 2587077473471, 2587077473471, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323933352c22746167223a223043745a56533835786376356361734f222c22686973746f72794964223a223043745a56533835786376356361734f222c226279746573223a333430322c226e65787450617274223a31302c2277616b654174223a323538373037373437333434362c22656e7472794475654174223a313435373133333731353130363934342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473470000, 1798677473470, 4952277473471, 137, 1, 4952277473471, 4952277473471, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0CtZVS85xcv5casO/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333434362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383637373437333434362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333434367d7d2c7b226174223a313739383637373437333434362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383637373437333434362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333434367d7d2c7b226174223a313739383637373437333434362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383637373437333434362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473533000, 1798677473533, 1798677473533, 27, 0, 1798677473533, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684a6e434e57383939554265354d63712e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473538000, 1798677473538, 4952277473539, 146, 1, 4952277473539, 4952277473539, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333532342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333532333030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473549000, 1798677473549, 4952277473550, 147, 1, 4952277473550, 4952277473550, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333532382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383637373437333532382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 215, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rg-HNrllHBfeQn92/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473429000, 1798677473429, 4952277473430, 125, 1, 4952277473430, 4952277473430, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333336362c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383637373437333336362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333336367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473450000, 1798677473450, 1798677473450, 23, 0, 1798677473450, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f3043745a56533835786376356361734f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473459000, 1798677473459, 4952277473460, 129, 1, 4952277473460, 4952277473460, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333336362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473459000, 1798677473459, 2587077473460, 133, 1, 2587077473460, 2587077473460, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323933352c22746167223a22364a314735514770786242566777486b222c22686973746f72794964223a22364a314735514770786242566777486b222c226279746573223a323239362c226e65787450617274223a392c2277616b654174223a323538373037373437333432322c22656e7472794475654174223a313435373133333731353130363934342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473459000, 1798677473459, 4952277473460, 132, 1, 4952277473460, 4952277473460, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6J1G5QGpxbBVgwHk/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333432322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383637373437333432322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473459000, 1798677473459, 4952277473460, 134, 1, 4952277473460, 4952277473460, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333339372c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383637373437333339372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333339377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473459000, 1798677473459, 4952277473460, 136, 1, 4952277473460, 4952277473460, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333434332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333434323030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473565000, 1798677473565, 1798677473565, 29, 0, 1798677473565, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f485635534e53614668796877365159592e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473577000, 1798677473577, 4952277473578, 150, 1, 4952277473578, 4952277473578, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333536342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383637373437333536342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473523000, 1798677473523, 2587077473524, 145, 1, 2587077473524, 2587077473524, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323933352c22746167223a225156764b43364f5a5335783248507647222c22686973746f72794964223a225156764b43364f5a5335783248507647222c226279746573223a323338302c226e65787450617274223a392c2277616b654174223a323538373037373437333530382c22656e7472794475654174223a313435373133333731353130363934342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473523000, 1798677473523, 4952277473524, 144, 1, 4952277473524, 4952277473524, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QVvKC6OZS5x2HPvG/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333530382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383637373437333530382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473544000, 1798677473544, 1798677473544, 28, 0, 1798677473544, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f485635534e53614668796877365159592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 30, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f3759754b5a4b6c4c787331306f564b722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 31, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f316d2d30513230354a687864764f71782f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 32, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716644745964694e6f445a69696f5a592f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 33, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f5545794577695f77786736617a5352742f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 34, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f6a7a575147343330396b3644783474542f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 35, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f376d464a5564312d545176425345304c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 36, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f386c554f752d41626448366459494e482f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 37, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f547672492d6d495237534455546d5f362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 38, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f7947446546615a47726d6d7037446e532f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 39, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f416334737965346a4a75324f5a4566582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 40, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f52672d484e726c6c48426665516e39322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 41, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f424c394e6e7078674d6a31515351494c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 42, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f513445364b6b585070663842474d38732f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473901000, 1798677473901, 1798677473901, 43, 0, 1798677473901, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f47704433736752522d32554231616f552f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473938000, 1798677473938, 4952277473939, 256, 1, 4952277473939, 4952277473939, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PPku2SRqtNAALESf/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333836382c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383637373437333836382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383637373437333836382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333836387d7d2c7b226174223a313739383637373437333836382c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031312c2264656c61794d73223a3833397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 257, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7YuKZKlLxs10oVKr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 258, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1m-0Q205JhxdvOqx/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 259, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 260, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BL9NnpxgMj1QSQIL/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031342c2264656c61794d73223a3830377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473560000, 1798677473560, 4952277473561, 149, 1, 4952277473561, 4952277473561, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333534382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383637373437333534382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333534387d7d2c7b226174223a313739383637373437333534382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333532333030312c2264656c61794d73223a3938377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 175, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7YuKZKlLxs10oVKr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 178, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1m-0Q205JhxdvOqx/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 181, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333639302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 216, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 184, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 187, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jzWQG4309k6Dx4tT/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 190, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 191, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7mFJUd1-TQvBSE0L/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 192, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 194, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 195, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lUOu-AbdH6dYINH/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 196, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 198, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 199, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/TvrI-mIR7SDUTm_6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 200, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 202, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 203, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 204, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 206, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 207, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PPku2SRqtNAALESf/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 218, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 219, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BL9NnpxgMj1QSQIL/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 220, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 222, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 223, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q4E6KkXPpf8BGM8s/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715012414, 224, 1, 1457133715012414, 1457133715012414, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4163877473752, 226, 1, 4163877473752, 4163877473752, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 227, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GpD3sgRR-2UB1aoU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323237373437333639302c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333639302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 1457133715014334, 228, 1, 1457133715014334, 1457133715014334, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473751000, 1798677473751, 4952277473752, 231, 1, 4952277473752, 4952277473752, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ThxCnguXuK8NDO9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333639302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474000000, 1798677474000, 4952277474001, 283, 1, 4952277474001, 4952277474001, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ZSq1CLmBJ4cjaYB/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333932382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333932387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 236, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7YuKZKlLxs10oVKr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030322c2264656c61794d73223a3935317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 237, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1m-0Q205JhxdvOqx/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030332c2264656c61794d73223a3831357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 238, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 239, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 240, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jzWQG4309k6Dx4tT/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 241, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7mFJUd1-TQvBSE0L/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030372c2264656c61794d73223a3938367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 242, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lUOu-AbdH6dYINH/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030382c2264656c61794d73223a3834317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 243, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/TvrI-mIR7SDUTm_6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030392c2264656c61794d73223a3935377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 244, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031302c2264656c61794d73223a3836307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 245, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PPku2SRqtNAALESf/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031312c2264656c61794d73223a3933307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 246, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ac4sye4jJu2OZEfX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031322c2264656c61794d73223a3833317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 247, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rg-HNrllHBfeQn92/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031332c2264656c61794d73223a3832377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 248, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BL9NnpxgMj1QSQIL/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031342c2264656c61794d73223a3834307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 249, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q4E6KkXPpf8BGM8s/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031352c2264656c61794d73223a3936317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 250, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GpD3sgRR-2UB1aoU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031362c2264656c61794d73223a3835397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4163877473875, 251, 1, 4163877473875, 4163877473875, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 4952277473875, 252, 1, 4952277473875, 4952277473875, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T6RlpM2eXEPTStUJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333830322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333830327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473874000, 1798677473874, 1457133715005001, 253, 1, 1457133715005001, 1457133715005001, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 44, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f3759754b5a4b6c4c787331306f564b722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 45, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f316d2d30513230354a687864764f71782f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 46, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f5545794577695f77786736617a5352742f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 47, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f424c394e6e7078674d6a31515351494c2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 48, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f513445364b6b585070663842474d38732f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473973000, 1798677473973, 1798677473973, 49, 0, 1798677473973, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f6a7a575147343330396b3644783474542f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474125000, 1798677474125, 4952277474126, 305, 1, 4952277474126, 4952277474126, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T6RlpM2eXEPTStUJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343032323030332c2264656c61794d73223a3930347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474125000, 1798677474125, 4952277474126, 306, 1, 4952277474126, 4952277474126, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ZSq1CLmBJ4cjaYB/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343032323030382c2264656c61794d73223a3939397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474125000, 1798677474125, 4952277474126, 308, 1, 4952277474126, 4952277474126, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343032337d7d2c7b226174223a313739383637373437343032332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343032323030377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 1798677474148, 2, 0, 1798677474148, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/Rg-HNrllHBfeQn92/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 1798677474148, 3, 0, 1798677474148, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/Rg-HNrllHBfeQn92/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4163877474149, 310, 1, 4163877474149, 4163877474149, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4952277474149, 311, 1, 4952277474149, 4952277474149, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YaL0E-rVq8mDqlAa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437343032332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383637373437343032332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343032337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474472000, 1798677474148, 1798677474148, 1, 0, 1798677474148, NULL, NULL, NULL, 1, 1798677474472, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/Rg-HNrllHBfeQn92/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022');
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 261, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q4E6KkXPpf8BGM8s/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 262, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jzWQG4309k6Dx4tT/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333839317d7d2c7b226174223a313739383637373437333839312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030362c2264656c61794d73223a3935347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 263, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 1798677533953, 264, 1, 1798677533953, 1798677533953, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/yGDeFaZGrmmp7DnS/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f7947446546615a47726d6d7037446e532f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 265, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22726573746172746564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 267, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rg-HNrllHBfeQn92/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 2587077473953, 270, 1, 2587077473953, 2587077473953, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22376d464a5564312d545176425345304c222c22686973746f72794964223a22376d464a5564312d545176425345304c222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373037373437333839312c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 269, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7mFJUd1-TQvBSE0L/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 2587077473953, 272, 1, 2587077473953, 2587077473953, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22386c554f752d41626448366459494e48222c22686973746f72794964223a22386c554f752d41626448366459494e48222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373037373437333839312c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 271, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lUOu-AbdH6dYINH/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 2587077473953, 274, 1, 2587077473953, 2587077473953, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22547672492d6d495237534455546d5f36222c22686973746f72794964223a22547672492d6d495237534455546d5f36222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373037373437333839312c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 273, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/TvrI-mIR7SDUTm_6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 2587077473953, 276, 1, 2587077473953, 2587077473953, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22416334737965346a4a75324f5a456658222c22686973746f72794964223a22416334737965346a4a75324f5a456658222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373037373437333839312c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 275, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ac4sye4jJu2OZEfX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 2587077473953, 278, 1, 2587077473953, 2587077473953, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323237373437333639302c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a2247704433736752522d32554231616f55222c22686973746f72794964223a2247704433736752522d32554231616f55222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373037373437333839312c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 277, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GpD3sgRR-2UB1aoU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437333839312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677473952000, 1798677473952, 4952277473953, 279, 1, 4952277473953, 4952277473953, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333839312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474110000, 1798677474110, 2587077474111, 302, 1, 2587077474111, 2587077474111, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031342c2264656c61794d73223a3830377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22424c394e6e7078674d6a31515351494c222c22686973746f72794964223a22424c394e6e7078674d6a31515351494c222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373037373437343030322c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474110000, 1798677474110, 2587077474111, 304, 1, 2587077474111, 2587077474111, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333637342c22746167223a22513445364b6b585070663842474d3873222c22686973746f72794964223a22513445364b6b585070663842474d3873222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373037373437343030322c22656e7472794475654174223a313435373133333731353031323335322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474241000, 1798677474241, 1798677474241, 54, 0, 1798677474241, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d37546878436e677558754b384e444f392d302d302f375a537131434c6d424a34636a6159422f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474306000, 1798677474306, 2587077474307, 341, 1, 2587077474307, 2587077474307, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-7ThxCnguXuK8NDO9-0-0', 'delayed', 'run-7ThxCnguXuK8NDO9-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f37546878436e677558754b384e444f392f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333735312c22746167223a22375a537131434c6d424a34636a615942222c22686973746f72794964223a22375a537131434c6d424a34636a615942222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373037373437343233302c22656e7472794475654174223a333730383933333532383632363433322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437343233307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474306000, 1798677474306, 4952277474307, 339, 1, 4952277474307, 4952277474307, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ZSq1CLmBJ4cjaYB/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343233302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437343233302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474306000, 1798677474306, 3708933528626509, 340, 1, 3708933528626509, 3708933528626509, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-7ThxCnguXuK8NDO9-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 342, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474000000, 1798677474000, 2587077474001, 287, 1, 2587077474001, 2587077474001, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a2250506b7532535271744e41414c455366222c22686973746f72794964223a2250506b7532535271744e41414c455366222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373037373437333932382c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474000000, 1798677474000, 4952277474001, 286, 1, 4952277474001, 4952277474001, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PPku2SRqtNAALESf/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333932382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2239643866303565322d363064382d346361362d386236352d6336653733653431323130392c313739383637373437333836382c30353134383964362d313136392d343730642d386464652d3661346363666433653532342c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383637373437333932382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 4952277474056, 288, 1, 4952277474056, 4952277474056, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333937332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333937332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437333937337d7d2c7b226174223a313739383637373437333937332c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383637373437333830313030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 2587077474056, 292, 1, 2587077474056, 2587077474056, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a226a7a575147343330396b364478347454222c22686973746f72794964223a226a7a575147343330396b364478347454222c226279746573223a313232332c226e65787450617274223a342c2277616b654174223a323538373037373437333936332c22656e7472794475654174223a333730383933333532383636303630382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437333936337d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 4952277474056, 290, 1, 4952277474056, 4952277474056, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jzWQG4309k6Dx4tT/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333936332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383637373437333936332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 3708933528660701, 291, 1, 3708933528660701, 3708933528660701, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 2587077474056, 296, 1, 2587077474056, 2587077474056, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a223759754b5a4b6c4c787331306f564b72222c22686973746f72794964223a223759754b5a4b6c4c787331306f564b72222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373037373437333937322c22656e7472794475654174223a333730383933333532383635393435362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437333937327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 4952277474056, 294, 1, 4952277474056, 4952277474056, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7YuKZKlLxs10oVKr/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333937322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333937322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 3708933528659540, 295, 1, 3708933528659540, 3708933528659540, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 2587077474056, 300, 1, 2587077474056, 2587077474056, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22316d2d30513230354a687864764f7178222c22686973746f72794964223a22316d2d30513230354a687864764f7178222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373037373437333937332c22656e7472794475654174223a333730383933333532383635393332382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437333937337d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 4952277474056, 298, 1, 4952277474056, 4952277474056, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1m-0Q205JhxdvOqx/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437333937332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437333937332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474055000, 1798677474055, 3708933528659411, 299, 1, 3708933528659411, 3708933528659411, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474127000, 1798677474127, 1798677474127, 50, 0, 1798677474127, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f5545794577695f77786736617a5352742f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474179000, 1798677474179, 4952277474180, 326, 1, 4952277474180, 4952277474180, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343032337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474312000, 1798677474312, 1798677474312, 55, 0, 1798677474312, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f59614c30452d725671386d44716c41612f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474312000, 1798677474312, 1798677474312, 56, 0, 1798677474312, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f744c5a784f41384954437139794753672f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474312000, 1798677474312, 1798677474312, 57, 0, 1798677474312, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f4c6d57334d66694d68327372495a52432f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474312000, 1798677474312, 1798677474312, 58, 0, 1798677474312, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f484a4b545730413561436b445450616e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474397000, 1798677474397, 4952277474398, 360, 1, 4952277474398, 4952277474398, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ThxCnguXuK8NDO9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343332382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383637373437343332382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474397000, 1798677474397, 3708933528613958, 361, 1, 3708933528613958, 3708933528613958, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474397000, 1798677474397, 2587077474398, 362, 1, 2587077474398, 2587077474398, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a2237546878436e677558754b384e444f39222c22686973746f72794964223a2237546878436e677558754b384e444f39222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373037373437343332382c22656e7472794475654174223a333730383933333532383631333838382c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437343332387d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474420000, 1798677474420, 4952277474421, 365, 1, 4952277474421, 4952277474421, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343334352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474466000, 1798677474466, 1798677474466, 63, 0, 1798677474466, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f5436526c704d3265584550545374554a2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474466000, 1798677474466, 1798677474466, 64, 0, 1798677474466, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f59614c30452d725671386d44716c41612f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 4952277474490, 376, 1, 4952277474490, 4952277474490, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343434332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383637373437343434332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 3708933528599215, 377, 1, 3708933528599215, 3708933528599215, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474581000, 1798677474581, 4952277474582, 394, 1, 4952277474582, 4952277474582, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YaL0E-rVq8mDqlAa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343533312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383637373437343533312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343533317d7d2c7b226174223a313739383637373437343533312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343533303030342c2264656c61794d73223a3833357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474584000, 1798677474584, 1798677474584, 65, 0, 1798677474584, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d744c5a784f41384954437139794753672d312d302f7547676567334b7867636c73646671452f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474654000, 1798677474654, 4163877474655, 403, 1, 4163877474655, 4163877474655, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474745000, 1798677474745, 4952277474746, 419, 1, 4952277474746, 4952277474746, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343731382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343731373030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4163877474149, 314, 1, 4163877474149, 4163877474149, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4952277474149, 315, 1, 4952277474149, 4952277474149, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tLZxOA8ITCq9yGSg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343032337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 1457133714991486, 316, 1, 1457133714991486, 1457133714991486, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4163877474149, 318, 1, 4163877474149, 4163877474149, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4952277474149, 319, 1, 4952277474149, 4952277474149, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343032332c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 1457133714986878, 320, 1, 1457133714986878, 1457133714986878, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474148000, 1798677474148, 4952277474149, 322, 1, 4952277474149, 4952277474149, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rg-HNrllHBfeQn92/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474160000, 1798677474160, 1798677474160, 51, 0, 1798677474160, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f5436526c704d3265584550545374554a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474160000, 1798677474160, 1798677474160, 52, 0, 1798677474160, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d37546878436e677558754b384e444f392d302d302f375a537131434c6d424a34636a6159422f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474160000, 1798677474160, 1798677474160, 53, 0, 1798677474160, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716644745964694e6f445a69696f5a592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474233000, 1798677474233, 4952277474234, 329, 1, 4952277474234, 4952277474234, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7ZSq1CLmBJ4cjaYB/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343135312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343135312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343135317d7d2c7b226174223a313739383637373437343135312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343032323030387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474233000, 1798677474233, 4952277474234, 330, 1, 4952277474234, 4952277474234, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T6RlpM2eXEPTStUJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343135312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343135312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437343135312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383637373437343135327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474282000, 1798677474282, 4952277474283, 333, 1, 4952277474283, 4952277474283, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YaL0E-rVq8mDqlAa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343230392c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343230383030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474282000, 1798677474282, 4952277474283, 334, 1, 4952277474283, 4952277474283, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tLZxOA8ITCq9yGSg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343230392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343230383030332c2264656c61794d73223a3934317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474282000, 1798677474282, 4952277474283, 335, 1, 4952277474283, 4952277474283, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343230392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343230383030342c2264656c61794d73223a3934307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474282000, 1798677474282, 4952277474283, 336, 1, 4952277474283, 4952277474283, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343230392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343230383030352c2264656c61794d73223a3831387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474358000, 1798677474358, 1798677474358, 59, 0, 1798677474358, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f4c6d57334d66694d68327372495a52432f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474358000, 1798677474358, 1798677474358, 60, 0, 1798677474358, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f5545794577695f77786736617a5352742f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474358000, 1798677474358, 1798677474358, 61, 0, 1798677474358, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716644745964694e6f445a69696f5a592f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474442000, 1798677474442, 4952277474443, 367, 1, 4952277474443, 4952277474443, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T6RlpM2eXEPTStUJ/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343336382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343336373030312c2264656c61794d73223a3938317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474442000, 1798677474442, 1798677534443, 370, 1, 1798677534443, 1798677534443, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383637373533343336382c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383637373437333833382c22746167223a22744c5a784f4138495443713979475367222c22686973746f72794964223a22744c5a784f4138495443713979475367222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383637373533343336382c22656e7472794475654174223a313435373133333731343939313336302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474442000, 1798677474442, 4952277474443, 369, 1, 4952277474443, 4952277474443, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tLZxOA8ITCq9yGSg/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343336382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474442000, 1798677474442, 4952277474443, 372, 1, 4952277474443, 4952277474443, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YaL0E-rVq8mDqlAa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343336382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343336387d7d2c7b226174223a313739383637373437343336382c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343336373030332c2264656c61794d73223a3938387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 343, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T6RlpM2eXEPTStUJ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343238332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383637373437343135322c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383637373437343238332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343238337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 346, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UEyEwi_wxg6azSRt/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343238332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383637373437343238332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343238337d7d2c7b226174223a313739383637373437343238332c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343238323030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 349, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 778, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343238332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437343238332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343238337d7d2c7b226174223a313739383637373437343238332c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343238323030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 351, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343239372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343239372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343239377d7d2c7b226174223a313739383637373437343239372c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343230383030342c2264656c61794d73223a3930337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 352, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tLZxOA8ITCq9yGSg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343239362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343239362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 2587077474339, 355, 1, 2587077474339, 2587077474339, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22484a4b545730413561436b445450616e222c22686973746f72794964223a227947446546615a47726d6d7037446e53222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373037373437343239372c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383637373437333839317d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 354, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yGDeFaZGrmmp7DnS/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343239372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343239372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437343239372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 4952277474339, 356, 1, 4952277474339, 4952277474339, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YaL0E-rVq8mDqlAa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343239372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474338000, 1798677474338, 2583033621841962, 357, 1, 2583033621841962, 2583033621841962, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474439000, 1798677474439, 1798677474439, 62, 0, 1798677474439, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f52672d484e726c6c48426665516e39322f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474613000, 1798677474613, 1798677474613, 67, 0, 1798677474613, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d744c5a784f41384954437139794753672d312d302f7547676567334b7867636c73646671452f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474654000, 1798677474654, 4952277474655, 400, 1, 4952277474655, 4952277474655, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/GGTyRTI4W0pz-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474654000, 1798677474654, 4952277474655, 401, 1, 4952277474655, 4952277474655, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343631372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f47475479525449345730707a2d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437343631372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f47475479525449345730707a2d32227d7d2c7b226174223a313739383637373437343631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343631377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 2587077474490, 378, 1, 2587077474490, 2587077474490, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a225545794577695f77786736617a535274222c22686973746f72794964223a225545794577695f77786736617a535274222c226279746573223a313938342c226e65787450617274223a362c2277616b654174223a323538373037373437343434332c22656e7472794475654174223a333730383933333532383539393136382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437343434337d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 4952277474490, 380, 1, 4952277474490, 4952277474490, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qfDtYdiNoDZiioZY/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343434332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383637373437343434332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 3708933528599215, 381, 1, 3708933528599215, 3708933528599215, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 2587077474490, 382, 1, 2587077474490, 2587077474490, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333635392c22746167223a22716644745964694e6f445a69696f5a59222c22686973746f72794964223a22716644745964694e6f445a69696f5a59222c226279746573223a323039372c226e65787450617274223a362c2277616b654174223a323538373037373437343434332c22656e7472794475654174223a333730383933333532383539393136382c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437343434337d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 4163877474490, 383, 1, 4163877474490, 4163877474490, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-tLZxOA8ITCq9yGSg-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 4952277474490, 384, 1, 4952277474490, 4952277474490, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uGgeg3KxgclsdfqE/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343434332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343434337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474489000, 1798677474489, 1457133714914095, 385, 1, 1457133714914095, 1457133714914095, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-tLZxOA8ITCq9yGSg-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474553000, 1798677474553, 2587077474554, 389, 1, 2587077474554, 2587077474554, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437343336373030312c2264656c61794d73223a3938317d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333733322c22746167223a225436526c704d3265584550545374554a222c22686973746f72794964223a225436526c704d3265584550545374554a222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373037373437343438332c22656e7472794475654174223a313435373133333731353030343932382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474568000, 1798677474568, 4952277474569, 390, 1, 4952277474569, 4952277474569, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/Rg-HNrllHBfeQn92/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474568000, 1798677474568, 1798677534569, 391, 1, 1798677534569, 1798677534569, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383637373533343438302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383637373437333635392c22746167223a2252672d484e726c6c48426665516e3932222c22686973746f72794964223a2252672d484e726c6c48426665516e3932222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383637373533343438302c22656e7472794475654174223a313435373133333731353031343237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474568000, 1798677474568, 4952277474569, 392, 1, 4952277474569, 4952277474569, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uGgeg3KxgclsdfqE/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343533312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343533303030332c2264656c61794d73223a3939397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474654000, 1798677474654, 4952277474655, 404, 1, 4952277474655, 4952277474655, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343631377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474654000, 1798677474654, 1457133714894374, 405, 1, 1457133714894374, 1457133714894374, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474709000, 1798677474709, 2587077474710, 413, 1, 2587077474710, 2587077474710, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-tLZxOA8ITCq9yGSg-1-0', 'delayed', 'run-tLZxOA8ITCq9yGSg-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f744c5a784f41384954437139794753672f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437343533303030332c2264656c61794d73223a3833397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437343434322c22746167223a227547676567334b7867636c7364667145222c22686973746f72794964223a227547676567334b7867636c7364667145222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373037373437343635352c22656e7472794475654174223a313435373133333731343931343034382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474717000, 1798677474717, 4952277474718, 414, 1, 4952277474718, 4952277474718, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LmW3MfiMh2srIZRC/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343637332c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343637323030312c2264656c61794d73223a3837377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474717000, 1798677474717, 4952277474718, 415, 1, 4952277474718, 4952277474718, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343637332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343637323030322c2264656c61794d73223a3839387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474723000, 1798677474723, 4952277474724, 416, 1, 4952277474724, 4952277474724, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/GGTyRTI4W0pz-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474581000, 1798677474581, 2587077474582, 395, 1, 2587077474582, 2587077474582, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437343533303030342c2264656c61794d73223a3833357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333737362c22746167223a2259614c30452d725671386d44716c4161222c22686973746f72794964223a2259614c30452d725671386d44716c4161222c226279746573223a313539392c226e65787450617274223a352c2277616b654174223a323538373037373437343533312c22656e7472794475654174223a323538333033333632313834313932302c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474589000, 1798677474589, 1798677474589, 66, 0, 1798677474589, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f59614c30452d725671386d44716c41612f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474605000, 1798677474605, 4952277474606, 397, 1, 4952277474606, 4952277474606, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uGgeg3KxgclsdfqE/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343537352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343537352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437343537352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343537357d7d2c7b226174223a313739383637373437343537352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343533303030332c2264656c61794d73223a3833397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474691000, 1798677474691, 4952277474692, 409, 1, 4952277474692, 4952277474692, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343634352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343634357d7d2c7b226174223a313739383637373437343634352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474726000, 1798677474726, 1798677474726, 68, 0, 1798677474726, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f4c6d57334d66694d68327372495a52432f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474726000, 1798677474726, 1798677474726, 69, 0, 1798677474726, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f5a6c6c75576d6d5f73675743525147352f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474814000, 1798677474814, 1798677474814, 71, 0, 1798677474814, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684a6e434e57383939554265354d63712e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474944000, 1798677474944, 1798677474944, 75, 0, 1798677474944, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6c7136623644334a686c67756a3342712f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 4163877474964, 452, 1, 4163877474964, 4163877474964, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 4952277474964, 453, 1, 4952277474964, 4952277474964, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QzktASHL_jpCEiDB/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343935302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 1457133714851086, 454, 1, 1457133714851086, 1457133714851086, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 2587077474964, 459, 1, 2587077474964, 2587077474964, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437343633322c22746167223a226c7136623644334a686c67756a334271222c22686973746f72794964223a226c7136623644334a686c67756a334271222c226279746573223a323233362c226e65787450617274223a372c2277616b654174223a323538373037373437343935312c22656e7472794475654174223a333730383933333532383533343134342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437343935317d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 4952277474964, 457, 1, 4952277474964, 4952277474964, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343935312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383637373437343935312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474963000, 1798677474963, 3708933528534157, 458, 1, 3708933528534157, 3708933528534157, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475015000, 1798677475015, 4952277475016, 463, 1, 4952277475016, 4952277475016, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475015000, 1798677475015, 4952277475016, 464, 1, 4952277475016, 4952277475016, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QzktASHL_jpCEiDB/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353030342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437353030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383637373437353030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474723000, 1798677474723, 4952277474724, 417, 1, 4952277474724, 4952277474724, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343637332c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f47475479525449345730707a2d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437343637332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f47475479525449345730707a2d33227d7d2c7b226174223a313739383637373437343637332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343637337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474753000, 1798677474753, 1798677474753, 70, 0, 1798677474753, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6c7136623644334a686c67756a3342712f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474844000, 1798677474844, 1798677474844, 72, 0, 1798677474844, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6c7136623644334a686c67756a3342712f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474880000, 1798677474880, 1798677474880, 73, 0, 1798677474880, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f5a6c6c75576d6d5f73675743525147352f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474880000, 1798677474880, 1798677474880, 74, 0, 1798677474880, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f49567959534b324a6a745965443744442f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474898000, 1798677474898, 4952277474899, 440, 1, 4952277474899, 4952277474899, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IVyYSK2JjtYeD7DD/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343838342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343838342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474898000, 1798677474898, 2587077474899, 443, 1, 2587077474899, 2587077474899, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437343539362c22746167223a225a6c6c75576d6d5f7367574352514735222c22686973746f72794964223a225a6c6c75576d6d5f7367574352514735222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373037373437343838342c22656e7472794475654174223a313435373133333731343839343333362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474898000, 1798677474898, 4952277474899, 442, 1, 4952277474899, 4952277474899, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343838342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383637373437343838342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474916000, 1798677474916, 1798677474916, 4, 0, 1798677474916, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/IVyYSK2JjtYeD7DD/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474916000, 1798677474916, 1798677534917, 446, 1, 1798677534917, 1798677534917, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383637373533343930382c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383637373437343832342c22746167223a2249567959534b324a6a74596544374444222c22686973746f72794964223a2249567959534b324a6a74596544374444222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739383637373533343930382c22656e7472794475654174223a313435373133333731343836353135322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474916000, 1798677474916, 4952277474917, 445, 1, 4952277474917, 4952277474917, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IVyYSK2JjtYeD7DD/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343930382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474916000, 1798677474916, 4952277474917, 447, 1, 4952277474917, 4952277474917, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/GGTyRTI4W0pz-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474916000, 1798677474916, 4952277474917, 448, 1, 4952277474917, 4952277474917, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343930382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f47475479525449345730707a2d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437343930382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f47475479525449345730707a2d34227d7d2c7b226174223a313739383637373437343930382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343930387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474934000, 1798677474934, 4952277474935, 451, 1, 4952277474935, 4952277474935, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343933312c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343933303030312c2264656c61794d73223a3835337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475059000, 1798677475059, 1798677475059, 76, 0, 1798677475059, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f485635534e53614668796877365159592e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475174000, 1798677475174, 4952277475175, 487, 1, 4952277475175, 4952277475175, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353135382c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353135373030312c2264656c61794d73223a3930397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475366000, 1798677475366, 4952277475367, 500, 1, 4952277475367, 4952277475367, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/o4Sg_qhxpWRbrVgq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353335372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353335363030312c2264656c61794d73223a3939387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475525000, 1798677475525, 4952277475526, 512, 1, 4952277475526, 4952277475526, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xKrg7lMia7gjNaws/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353530392c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383637373438303530397d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475596000, 1798677475596, 4952277475597, 520, 1, 4952277475597, 4952277475597, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hKB1aJ42VxzFElcg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353538352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353538343030312c2264656c61794d73223a3939397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474756000, 1798677474756, 4952277474757, 420, 1, 4952277474757, 4952277474757, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343731382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437343731382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437343731382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383637373437343731397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474796000, 1798677474796, 4952277474797, 422, 1, 4952277474797, 4952277474797, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hJnCNW899UBe5Mcq/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343734362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343734353030312c2264656c61794d73223a3830357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474824000, 1798677474824, 4952277474825, 423, 1, 4952277474825, 4952277474825, NULL, NULL, NULL, NULL, 1, 764, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343735392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437343735392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343735397d7d2c7b226174223a313739383637373437343735392c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343731373030312c2264656c61794d73223a3834357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474824000, 1798677474824, 2587077474825, 425, 1, 2587077474825, 2587077474825, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437343637323030312c2264656c61794d73223a3837377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437333837342c22746167223a224c6d57334d66694d68327372495a5243222c22686973746f72794964223a224c6d57334d66694d68327372495a5243222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373037373437343736352c22656e7472794475654174223a313435373133333731343938363735322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474824000, 1798677474824, 1798677494825, 424, 1, 1798677494825, 1798677494825, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677474672001/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437343637323030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474842000, 1798677474842, 4952277474843, 427, 1, 4952277474843, 4952277474843, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474842000, 1798677474842, 4952277474843, 428, 1, 4952277474843, 4952277474843, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343739372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383637373437343731392c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383637373437343739372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343739377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474853000, 1798677474853, 4163877474854, 430, 1, 4163877474854, 4163877474854, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474853000, 1798677474853, 4952277474854, 431, 1, 4952277474854, 4952277474854, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IVyYSK2JjtYeD7DD/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343832352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437343832357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474853000, 1798677474853, 1457133714865181, 432, 1, 1457133714865181, 1457133714865181, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474862000, 1798677474862, 4952277474863, 434, 1, 4952277474863, 4952277474863, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lq6b6D3Jhlguj3Bq/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343834352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474871000, 1798677474871, 2587077474872, 437, 1, 2587077474872, 2587077474872, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383637373437343734353030312c2264656c61794d73223a3830357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323933352c22746167223a22684a6e434e57383939554265354d6371222c22686973746f72794964223a22684a6e434e57383939554265354d6371222c226279746573223a333035352c226e65787450617274223a31312c2277616b654174223a323538373037373437343835332c22656e7472794475654174223a313435373133333731353130363934342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474871000, 1798677474871, 1798677494872, 436, 1, 1798677494872, 1798677494872, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677474745001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437343734353030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474876000, 1798677474876, 4952277474877, 438, 1, 4952277474877, 4952277474877, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZlluWmm_sgWCRQG5/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343835342c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343835333030312c2264656c61794d73223a3930307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677474876000, 1798677474876, 4952277474877, 439, 1, 4952277474877, 4952277474877, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IVyYSK2JjtYeD7DD/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437343835342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437343835333030322c2264656c61794d73223a3936307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475015000, 1798677475015, 4952277475016, 466, 1, 4952277475016, 4952277475016, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/GGTyRTI4W0pz-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475015000, 1798677475015, 4952277475016, 467, 1, 4952277475016, 4952277475016, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353030342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f47475479525449345730707a2d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437353030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f47475479525449345730707a2d35227d7d2c7b226174223a313739383637373437353030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475029000, 1798677475029, 1798677495030, 469, 1, 1798677495030, 1798677495030, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677473801014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437333830313031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475029000, 1798677475029, 1798677495030, 470, 1, 1798677495030, 1798677495030, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677473801015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437333830313031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475050000, 1798677475050, 4952277475051, 472, 1, 4952277475051, 4952277475051, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475050000, 1798677475050, 4952277475051, 473, 1, 4952277475051, 4952277475051, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QzktASHL_jpCEiDB/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353033302c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475050000, 1798677475050, 4952277475051, 475, 1, 4952277475051, 4952277475051, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353033302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353032393030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 2587077475072, 479, 1, 2587077475072, 2587077475072, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323933352c22746167223a22485635534e5361466879687736515959222c22686973746f72794964223a22485635534e5361466879687736515959222c226279746573223a333632322c226e65787450617274223a31322c2277616b654174223a323538373037373437353035332c22656e7472794475654174223a333730383933333532383532313038382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383637373437353035337d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 4952277475072, 477, 1, 4952277475072, 4952277475072, NULL, NULL, NULL, NULL, 1, 584, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HV5SNSaFhyhw6QYY/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353035332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d415045594d36514e2e6a733a343639353a323229227d7d7d2c7b226174223a313739383637373437353035332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 3708933528521107, 478, 1, 3708933528521107, 3708933528521107, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 4952277475072, 480, 1, 4952277475072, 4952277475072, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 4952277475072, 481, 1, 4952277475072, 4952277475072, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QzktASHL_jpCEiDB/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353036332c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475071000, 1798677475071, 2587077475072, 482, 1, 2587077475072, 2587077475072, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437343933342c22746167223a22517a6b744153484c5f6a704345694442222c22686973746f72794964223a22517a6b744153484c5f6a704345694442222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373037373437353036332c22656e7472794475654174223a313435373133333731343835313037322c22756e72656164223a327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475148000, 1798677475148, 4952277475149, 484, 1, 4952277475149, 4952277475149, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/GGTyRTI4W0pz-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475148000, 1798677475148, 4952277475149, 485, 1, 4952277475149, 4952277475149, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353133322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f47475479525449345730707a2d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383637373437353133322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f47475479525449345730707a2d36227d7d2c7b226174223a313739383637373437353133322c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383637373437353133322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353133327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475180000, 1798677475180, 1798677475180, 77, 0, 1798677475180, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f526a32586d6f6d315f67566b392d6d332f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475198000, 1798677475198, 2587077475199, 489, 1, 2587077475199, 2587077475199, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437323639302c22746167223a22526a32586d6f6d315f67566b392d6d33222c22686973746f72794964223a22526a32586d6f6d315f67566b392d6d33222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373037373437353138322c22656e7472794475654174223a313435373133333731353133383330342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475198000, 1798677475198, 4952277475199, 488, 1, 4952277475199, 4952277475199, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rj2Xmom1_gVk9-m3/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353138322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383637373437353138322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475283000, 1798677475283, 4952277475284, 491, 1, 4952277475284, 4952277475284, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475283000, 1798677475283, 4952277475284, 492, 1, 4952277475284, 4952277475284, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JiB0ocJeJZ6H6SZx/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353235352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383637373437353235352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475283000, 1798677475283, 894183761732893, 493, 1, 894183761732893, 894183761732893, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475345000, 1798677475345, 4163877475346, 496, 1, 4163877475346, 4163877475346, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475345000, 1798677475345, 4952277475346, 497, 1, 4952277475346, 4952277475346, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/o4Sg_qhxpWRbrVgq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353333372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353333377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475345000, 1798677475345, 1457133714800649, 498, 1, 1457133714800649, 1457133714800649, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475372000, 1798677475372, 1798677475372, 78, 0, 1798677475372, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f6f3453675f71687870575262725667712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475378000, 1798677475378, 4952277475379, 501, 1, 4952277475379, 4952277475379, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/o4Sg_qhxpWRbrVgq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353337332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437353337332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437353337332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383637373438303337337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475476000, 1798677475476, 4952277475477, 509, 1, 4952277475477, 4952277475477, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xKrg7lMia7gjNaws/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353436362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353436353030312c2264656c61794d73223a3935307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475508000, 1798677475508, 1798677475508, 80, 0, 1798677475508, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f784b7267376c4d696137676a4e6177732f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475516000, 1798677475516, 1798677495517, 511, 1, 1798677495517, 1798677495517, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677474367001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437343336373030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484700000, 1798677475378, 1798677480379, 502, 1, 1798677480379, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383637373438303337337d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437353332382c22746167223a226f3453675f7168787057526272566771222c22686973746f72794964223a226f3453675f7168787057526272566771222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383637373438303337332c22656e7472794475654174223a313435373133333731343830303634302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484700000, 1798677475525, 1798677480526, 513, 1, 1798677480526, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373438303530392c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437353433362c22746167223a22784b7267376c4d696137676a4e617773222c22686973746f72794964223a22784b7267376c4d696137676a4e617773222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383637373438303530392c22656e7472794475654174223a313435373133333731343738363831362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475453000, 1798677475453, 4163877475454, 505, 1, 4163877475454, 4163877475454, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475453000, 1798677475453, 4952277475454, 506, 1, 4952277475454, 4952277475454, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xKrg7lMia7gjNaws/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353434362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353434367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475453000, 1798677475453, 1457133714786824, 507, 1, 1457133714786824, 1457133714786824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475484000, 1798677475484, 1798677475484, 79, 0, 1798677475484, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f784b7267376c4d696137676a4e6177732f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475497000, 1798677475497, 4952277475498, 510, 1, 4952277475498, 4952277475498, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xKrg7lMia7gjNaws/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353438362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437353438362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437353438362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353438367d7d2c7b226174223a313739383637373437353438362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353436353030312c2264656c61794d73223a3831357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475549000, 1798677475549, 1798677495550, 514, 1, 1798677495550, 1798677495550, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677474530004/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437343533303030342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475578000, 1798677475578, 4163877475579, 516, 1, 4163877475579, 4163877475579, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475578000, 1798677475578, 4952277475579, 517, 1, 4952277475579, 4952277475579, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hKB1aJ42VxzFElcg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353537302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353537307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475578000, 1798677475578, 1457133714770825, 518, 1, 1457133714770825, 1457133714770825, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475614000, 1798677475614, 1798677475614, 81, 0, 1798677475614, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f684b4231614a343256787a46456c63672f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475625000, 1798677475625, 1798677535573, 522, 1, 1798677535573, 1798677535573, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383637373437353536312c2274696d65734f75744174223a313739383637373533353536312c22746167223a22684b4231614a343256787a46456c6367222c22686973746f72794964223a22684b4231614a343256787a46456c6367222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383637373533353536312c22656e7472794475654174223a313435373133333731343737303831362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475625000, 1798677475625, 4952277475626, 521, 1, 4952277475626, 4952277475626, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hKB1aJ42VxzFElcg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437353631342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437353631342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475706000, 1798677475706, 4952277475707, 530, 1, 4952277475707, 4952277475707, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f_uRQSSNBHy3gfO3/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353639392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353639383030312c2264656c61794d73223a3835377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475711000, 1798677475711, 1798677475711, 82, 0, 1798677475711, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f665f75525153534e4248793367664f332f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475715000, 1798677475715, 4952277475716, 531, 1, 4952277475716, 4952277475716, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f_uRQSSNBHy3gfO3/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353731312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437353731312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437353731312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353731317d7d2c7b226174223a313739383637373437353731312c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353639383030312c2264656c61794d73223a3837377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484700000, 1798677475706, 1798677476107, 529, 1, 1798677476107, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383637373437363035382c2270617573654d73223a3430307d7d2c22737461727465644174223a313739383637373437323536362c22746167223a224a6942306f634a654a5a364836535a78222c22686973746f72794964223a224a6942306f634a654a5a364836535a78222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739383637373437363035382c22656e7472794475654174223a3839343138333736313733323836342c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475668000, 1798677475668, 3375477475669, 524, 1, 3375477475669, 3375477475669, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475683000, 1798677475683, 4952277475684, 525, 1, 4952277475684, 4952277475684, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f_uRQSSNBHy3gfO3/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353635382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353635387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475683000, 1798677475683, 1457133714759706, 526, 1, 1457133714759706, 1457133714759706, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475683000, 1798677475683, 1798677495684, 528, 1, 1798677495684, 1798677495684, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798677474530003/last', 'delayed', 'run-tLZxOA8ITCq9yGSg-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383637373437343533303030332c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475698000, 1798677475683, 1798677475683, 527, 1, 1798677475683, 1798677495699, 1798677475698001, 1798677475698, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'nFeIwkNV_AZXzks2.1798677475698001', 'vm:11562', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353635387d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383637373437353634382c22746167223a22665f75525153534e4248793367664f33222c22686973746f72794964223a22665f75525153534e4248793367664f33222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383637373437353635382c22656e7472794475654174223a313435373133333731343735393638302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475720000, 1798677475720, 1798677475720, 83, 0, 1798677475720, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f665f75525153534e4248793367664f332f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475724000, 1798677475724, 4952277475725, 532, 1, 4952277475725, 4952277475725, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f_uRQSSNBHy3gfO3/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437353731392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383637373437353731392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437353731397d7d2c7b226174223a313739383637373437353731392c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383637373437353639383030312c2264656c61794d73223a3832367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677475727000, 1798677475727, 1798677475727, 84, 0, 1798677475727, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'wrOG0xIm1V61-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f665f75525153534e4248793367664f332f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476475000, 1798677476475, 4952277476476, 19, 1, 4952277476476, 4952277476476, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437363433342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373437363433357d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476662000, 1798677476662, 4952277476663, 22, 1, 4952277476663, 4952277476663, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437363535382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437363535373030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476720000, 1798677476720, 1798677476720, 85, 0, 1798677476720, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '98QpCG0zvBJE-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476887000, 1798677476887, 4163877476888, 2, 1, 4163877476888, 4163877476888, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476887000, 1798677476887, 4952277476888, 3, 1, 4952277476888, 4952277476888, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/aTwrb60Kf17gJXL0/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437363835382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437363835387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476929000, 1798677476929, 4952277476930, 6, 1, 4952277476930, 4952277476930, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/aTwrb60Kf17gJXL0/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437363930382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437363930373030312c2264656c61794d73223a3930367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476940000, 1798677476940, 1798677476940, 86, 0, 1798677476940, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '98QpCG0zvBJE-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f615477726236304b663137674a584c302f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677476954000, 1798677476954, 4952277476955, 7, 1, 4952277476955, 4952277476955, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/aTwrb60Kf17gJXL0/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437363933322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437363933322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437363933322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477010000, 1798677477010, 4163877477011, 10, 1, 4163877477011, 4163877477011, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477010000, 1798677477010, 4952277477011, 11, 1, 4952277477011, 4952277477011, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/guME3Xf59ZpTraoI/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437373030312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383637373437373030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477036000, 1798677477036, 1798677477036, 87, 0, 1798677477036, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '98QpCG0zvBJE-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f67754d4533586635395a705472616f492f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477025000, 1798677477025, 4952277477026, 14, 1, 4952277477026, 4952277477026, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/guME3Xf59ZpTraoI/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437373031362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383637373437373031353030312c2264656c61794d73223a3830337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477045000, 1798677477045, 4952277477046, 15, 1, 4952277477046, 4952277477046, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/guME3Xf59ZpTraoI/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437373033352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383637373437373033352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383637373437373033352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677477945000, 1798677477945, 4952277477946, 26, 1, 4952277477946, 4952277477946, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437373930362c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373437373930377d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677478071000, 1798677478071, 4952277478072, 29, 1, 4952277478072, 4952277478072, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437373939392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437373939383030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677478106000, 1798677478106, 1798677478106, 88, 0, 1798677478106, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 't4RPdinTJMm5-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677478946000, 1798677478946, 4952277478947, 31, 1, 4952277478947, 4952277478947, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437383930392c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373437383931307d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677479102000, 1798677479102, 4952277479103, 34, 1, 4952277479103, 4952277479103, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373437393030392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373437393030383030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677479159000, 1798677479159, 1798677479159, 89, 0, 1798677479159, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'eJfWrXzzTAfR-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677480095000, 1798677480095, 4952277480096, 36, 1, 4952277480096, 4952277480096, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373438303033372c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373438303033387d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677480998000, 1798677480998, 4952277480999, 40, 1, 4952277480999, 4952277480999, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373438303932352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383637373438303932343030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677481098000, 1798677481098, 1798677481098, 90, 0, 1798677481098, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'bTqWEzSJh58A-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f526b464b57585f4574706564697444672f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677481246000, 1798677481246, 4952277481247, 19, 1, 4952277481247, 4952277481247, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677481246000, 1798677481246, 4952277481247, 20, 1, 4952277481247, 4952277481247, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/aTwrb60Kf17gJXL0/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373438313131322c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383637373438313131322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677481246000, 1798677481246, 894183761183751, 21, 1, 894183761183751, 894183761183751, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677482002000, 1798677482002, 4952277482003, 44, 1, 4952277482003, 4952277482003, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/RkFKWX_EtpeditDg/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373438313839342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383637373438313839357d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677482002000, 1798677482002, 894183762017517, 45, 1, 894183762017517, 894183762017517, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677482989000, 1798677482989, 4952277482990, 23, 1, 4952277482990, 4952277482990, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677482989000, 1798677482989, 4952277482990, 24, 1, 4952277482990, 4952277482990, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/guME3Xf59ZpTraoI/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383637373438323838322c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383637373438323838322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677482989000, 1798677482989, 894183761166956, 25, 1, 894183761166956, 894183761166956, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798677483829000, 1798677483829, 1798677485830, 27, 1, 1798677485830, 1798677485830, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383637373438353830302c2270617573654d73223a323030307d7d2c22737461727465644174223a313739383637373437363835372c22746167223a22615477726236304b663137674a584c30222c22686973746f72794964223a22615477726236304b663137674a584c30222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383637373438353830302c22656e7472794475654174223a3839343138333736313138333631362c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484037000, 1798677482989, 1798677483990, 26, 1, 1798677483990, 1798677484538, 1798677484037001, 1798677484037, NULL, NULL, 1, 549, 1, 1, NULL, false, '@workflow/lethal', 'lethal-timed-out', 'claimed', 'lethal-timed-out', NULL, 'HRcoWCbh8e-xZ9C6.1798677484037001', 'vm:11785', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383637373438333838322c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383637373437363938382c2274696d65734f75744174223a313739383637373533363938382c22746167223a2267754d4533586635395a705472616f49222c22686973746f72794964223a2267754d4533586635395a705472616f49222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383637373438333838322c22656e7472794475654174223a3839343138333736313136363834382c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484073000, 1798677482002, 1798677484046, 46, 1, 1798677484046, 1798677484574, 1798677484073001, 1798677484073, NULL, NULL, 1, 604, 1, 1, NULL, false, '@workflow/bystander', 'bystander', 'claimed', 'bystander', NULL, 'SUccvT3KyZrkva7-.1798677484073001', 'vm:11785', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a362c226c6f7374223a362c226475654174223a313739383637373438313839357d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383637373438333933372c2270617573654d73223a323034337d7d2c22737461727465644174223a313739383637373437303334332c22746167223a22526b464b57585f457470656469744467222c22686973746f72794964223a22526b464b57585f457470656469744467222c226279746573223a313939392c226e65787450617274223a31342c2277616b654174223a313739383637373438333933372c22656e7472794475654174223a3839343138333736323031373430382c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484753000, 1798677484753, 1798677484753, 533, 1, 1798677484753, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484780000, 1798677484780, 1798677484780, 534, 1, 1798677484780, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484791000, 1798677484791, 1798677484791, 535, 1, 1798677484791, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/FJpbQvDZbvuI-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484804000, 1798677484804, 1798677484804, 536, 0, 1798677484804, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL);
INSERT INTO millrace_store.messages VALUES (1798677484815000, 1798677484815, 1798677484815, 537, 0, 1798677484815, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677470610000, 1798677470610, 'wMCKJQCbvmb1JiTk.4', 0, 0, 1798677470468000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677470610, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677470468, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677470713000, 1798677470713, 'GeBTNu-9Z5Qhdb-b.10', 0, 0, 1798677470308000, 0, 1198, 3, 0, 0, 0, 13, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798677470536001, 1798677470713, 0, 1798673870309, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677471214, NULL, NULL, 3, 0, 0, 1798677470548, NULL, NULL, '{1779097474}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798677470724000, 1798677470724, 'q9qIAWprCj-XMStH.8', 1, 0, 1798677470566000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798677470724001, 1798677470724, 0, 1798673870567, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587077470627, 1798677471225, NULL, 2, 0, 0, 1798677470626, NULL, NULL, '{1779097474}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677471479000, 1798677471479, 'oMHQE7hfNiULMKLj.8', 0, 0, 1798677470308000, 0, 1443, 5, 0, 0, 0, 18, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798677471418001, 1798677471479, 0, 1798673870309, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677471980, NULL, NULL, 5, 0, 0, 1798677471479, NULL, NULL, '{1779097474,580551991}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677471512000, 1798677471512, 'BNlxOoiymRZnb736.1', 0, 0, 1798677470468000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677471512, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677471512, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798677471561000, 1798677471561, '-5h3TYH-NuS9dPje.3', 1, 0, 1798677470566000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798677471561001, 1798677471561, 0, 1798673870567, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587077470627, 1798677472062, NULL, 2, 0, 0, 1798677470626, NULL, NULL, '{1779097474,580551991}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798677474472000, 1798677474472, '56JsUYbGB3QBnApr.3', 0, 0, 1798677474057000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798677474420001, 1798677474472, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677474148,1}}', NULL, NULL, 1798677504421, NULL, 0, 0, 0, 1798677474057, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798677474916000, 1798677474916, NULL, 0, 0, 1798677474057000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798677474420001, 1798677474916, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677474148,1}}', NULL, NULL, 1798677504421, NULL, 0, 0, 0, 1798677474057, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798677475724000, 1798677475724, 'VrJUYkI4pEImbiOy.198', 0, 0, 1798677472127000, 1, 69446, 155, 14, 0, 0, 532, 472, 316, 127, 0, 0, 0, 0, 0, 14, 0, 1798677475698001, 1798677475724, 0, 1798673872128, 0, 0, false, 0, NULL, 64, 0, 1798677592969, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677476107, 1798677495699, NULL, 155, 0, 0, 1798677475706, NULL, NULL, '{1799853660}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677475727000, 1798677475727, 'RpXgXVI23ri6u68s.43', 0, 0, 1798677470468000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677475727, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677474944, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677476985000, 1798677476985, 'XzMeLN2-bfVAzT3F.10', 0, 0, 1798677470308000, 0, 1680, 7, 0, 0, 0, 25, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798677476557001, 1798677476985, 0, 1798673870309, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677477486, NULL, NULL, 7, 0, 0, 1798677476662, NULL, NULL, '{1779097474,580551991,916713822}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677477036000, 1798677477036, 'sgqSNw7xAsUvD3FI.3', 0, 0, 1798677470468000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677477036, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677476720, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677477100000, 1798677477100, 'oGf7cRy2wDOidk5q.14', 2, 0, 1798677476774000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798677477100002, 1798677477100, 0, 1798673876775, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677536999, 1798677477601, NULL, 4, 0, 0, 1798677477045, NULL, NULL, '{916713822}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677478071000, 1798677478071, 'LXnlMV_m4NQqaIkM.8', 0, 0, 1798677470308000, 0, 1916, 9, 0, 0, 0, 30, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798677477998001, 1798677478071, 0, 1798673870309, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677478572, NULL, NULL, 9, 0, 0, 1798677478071, NULL, NULL, '{1779097474,580551991,916713822,373337476}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677478106000, 1798677478106, 'L2Leh421_5XK2Bxo.1', 0, 0, 1798677470468000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677478106, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677478106, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677478205000, 1798677478205, '195a6zL8F5DRqHJ6.3', 2, 0, 1798677476774000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798677478205002, 1798677478205, 0, 1798673876775, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677536999, 1798677478706, NULL, 4, 0, 0, 1798677478163, NULL, NULL, '{916713822,373337476}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677479102000, 1798677479102, 'EDb2hftG8uu3Snve.8', 0, 0, 1798677470308000, 0, 2153, 11, 0, 0, 0, 35, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798677479008001, 1798677479102, 0, 1798673870309, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677479603, NULL, NULL, 11, 0, 0, 1798677479102, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677479159000, 1798677479159, 'xwcmtL0NmgKvMdTA.1', 0, 0, 1798677470468000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677479159, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677479159, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677479214000, 1798677479214, '18NUMcq5v5UpwFjq.4', 0, 0, 1798677476774000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798677479204002, 1798677479214, 0, 1798673876775, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1798677477085,18}}', NULL, 1798677536999, 1798677479705, NULL, 4, 0, 0, 1798677479183, NULL, NULL, '{373337476,1777970912}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677480095000, 1798677480095, 'CNVFnQX_jFjPuizN.5', 0, 0, 1798677470308000, 0, 2405, 12, 0, 0, 0, 38, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798677480036001, 1798677480095, 0, 1798673870309, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677480742, NULL, NULL, 12, 0, 0, 1798677480095, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912,357904929}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677480227000, 1798677480227, '-yBcSGSYyDqDwnWJ.4', 0, 0, 1798677476774000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798677480209002, 1798677480227, 0, 1798673876775, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798677477085,18}}', NULL, 1798677536999, 1798677480710, NULL, 4, 0, 0, 1798677480209, NULL, NULL, '{1777970912,357904929}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798677481098000, 1798677481098, '0eJrWH9jER7qR2Zx.1', 0, 0, 1798677470468000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798677481098, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798677470510,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798677481098, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677481153000, 1798677481153, 'aT4fxosI8h1tC8dt.6', 0, 0, 1798677470308000, 0, 2389, 13, 0, 0, 0, 43, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798677480924001, 1798677481153, 0, 1798673870309, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677481654, NULL, NULL, 13, 0, 0, 1798677480998, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912,357904929,2104683780}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677481273000, 1798677481273, 'TkSIGigk9MpePOML.7', 1, 0, 1798677476774000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798677481273001, 1798677481273, 0, 1798673876775, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677482247, 1798677481774, NULL, 5, 0, 0, 1798677481246, NULL, NULL, '{357904929}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677482002000, 1798677482002, 'sgqV9ZaccV3fR0Xo.5', 0, 0, 1798677470308000, 0, 2642, 14, 0, 0, 0, 46, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798677481893001, 1798677482002, 0, 1798673870309, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677484046, NULL, NULL, 14, 0, 0, 1798677482002, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912,357904929,2104683780,680756171}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677482073000, 1798677482073, 'UQWgNc0W7k6A_4Vm.3', 1, 0, 1798677476774000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798677482073001, 1798677482073, 0, 1798673876775, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677482247, 1798677482574, NULL, 5, 0, 0, 1798677481246, NULL, NULL, '{357904929,680756171}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677482779000, 1798677482779, 'pibf17D4_-cjOV6a.2', 0, 0, 1798677470308000, 0, 2642, 14, 0, 0, 0, 46, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798677481893001, 1798677482779, 0, 1798673870309, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677484046, NULL, NULL, 14, 0, 0, 1798677482002, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912,357904929,2104683780,680756171,729919195}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677483032000, 1798677483032, 'wdnCTLaDsHJC-eIm.8', 0, 0, 1798677476774000, 1, 2953, 6, 0, 0, 0, 26, 22, 15, 6, 0, 0, 0, 0, 0, 0, 0, 1798677483014001, 1798677483032, 0, 1798673876775, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677483990, 1798677483515, NULL, 6, 0, 0, 1798677482989, NULL, NULL, '{680756171,729919195}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798677484037000, 1798677484037, 'cmVLJsu8Zlgb57CR.9', 1, 0, 1798677476774000, 1, 2953, 7, 0, 0, 0, 27, 23, 15, 7, 0, 0, 0, 0, 0, 0, 0, 1798677484037001, 1798677484037, 0, 1798673876775, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798677485830, 1798677484538, NULL, 7, 0, 0, 1798677483829, NULL, NULL, '{680756171,729919195,1586388490}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798677484073000, 1798677484073, 'nx_wFWCVYn1AZlCJ.3', 1, 0, 1798677470308000, 1, 2642, 14, 0, 0, 0, 46, 31, 16, 14, 0, 0, 0, 0, 0, 0, 0, 1798677484073001, 1798677484073, 0, 1798673870309, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 4163877470397, 1798677484574, NULL, 14, 0, 0, 1798677483692, NULL, NULL, '{1779097474,580551991,916713822,373337476,1777970912,357904929,2104683780,680756171,729919195,1586388490}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798677484815000, 1798677484815, 'WwmdsMBz--_SuB15.6', 0, 0, 1798677472127000, 1, 70327, 155, 14, 8, 2193, 537, 477, 313, 127, 0, 0, 0, 0, 0, 14, 0, 1798677475698001, 1798677484815, 0, 1798673872128, 0, 0, false, 0, NULL, 64, 0, 1798677592969, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,65,1798677484804,536},{1,65,1798677476107,529}}', NULL, 1798677494825, 1798677495699, NULL, 155, 0, 0, 1798677484700, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queues VALUES ('@workflow/bystander', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('ledger', '{"codec":"json"}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/suspect', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/accounts', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('transfers', '{"codec":"json"}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/lethal', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
SELECT pg_catalog.setval('millrace_store.inbox_number_seq', 1, false);
ALTER TABLE ONLY millrace_store.format
    ADD CONSTRAINT format_pkey PRIMARY KEY (number);
ALTER TABLE ONLY millrace_store.history
    ADD CONSTRAINT history_pkey PRIMARY KEY (queue, number);
ALTER TABLE ONLY millrace_store.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (queue, number);
ALTER TABLE ONLY millrace_store.key_queues
    ADD CONSTRAINT key_queues_pkey PRIMARY KEY (queue, key, version);
ALTER TABLE ONLY millrace_store.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (id, queue);
ALTER TABLE ONLY millrace_store.queue_states
    ADD CONSTRAINT queue_states_pkey PRIMARY KEY (queue, version);
ALTER TABLE ONLY millrace_store.queues
    ADD CONSTRAINT queues_pkey PRIMARY KEY (name);
CREATE INDEX history_of_id ON millrace_store.history USING btree (queue, id, number);
CREATE INDEX history_of_key ON millrace_store.history USING btree (queue, key, number) WHERE (key IS NOT NULL);
CREATE UNIQUE INDEX inbox_acks ON millrace_store.inbox USING btree (token, queue) WHERE (token IS NOT NULL);
CREATE INDEX inbox_new ON millrace_store.inbox USING btree (queue, written_by);
CREATE INDEX key_queues_backlog ON millrace_store.key_queues USING btree (queue, ready DESC, key) WHERE ((ready > 1) AND (key <> ''::text) AND (unused_since IS NULL));
CREATE INDEX key_queues_due ON millrace_store.key_queues USING btree (queue, due_at, key) WHERE (due_at IS NOT NULL);
CREATE INDEX key_queues_open ON millrace_store.key_queues USING btree (queue, rank, turn, place, arrival) WHERE is_open;
CREATE INDEX key_queues_unused ON millrace_store.key_queues USING btree (queue, unused_since) WHERE (unused_since IS NOT NULL);
CREATE INDEX messages_dead ON millrace_store.messages USING btree (queue, ended) WHERE (state = 'dead'::text);
CREATE INDEX messages_due ON millrace_store.messages USING btree (queue, state, due_at, arrival) WHERE (due_at IS NOT NULL);
CREATE INDEX messages_ended ON millrace_store.messages USING btree (queue, ended) WHERE ((ended IS NOT NULL) AND (state <> 'dead'::text));
CREATE INDEX messages_escaped ON millrace_store.messages USING btree (replace(id, '\\'::text, '\'::text)) WHERE (strpos((queue || id), '\'::text) > 0);
CREATE INDEX messages_of_key ON millrace_store.messages USING btree (queue, key_queue, rank, place, arrival) WHERE (key_queue IS NOT NULL);
CREATE INDEX messages_oldest ON millrace_store.messages USING btree (queue, arrived_at, arrival) WHERE ((state = 'ready'::text) AND (rank <> 0));
CREATE INDEX messages_ready ON millrace_store.messages USING btree (queue, rank, place, arrival) WHERE (state = 'ready'::text);
