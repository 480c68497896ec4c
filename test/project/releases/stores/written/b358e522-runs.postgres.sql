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
CREATE FUNCTION millrace_store.book(request jsonb) RETURNS text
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
    SET extra_float_digits TO '1'
    AS $$
DECLARE
  wish jsonb := request->'wish'; wanted float8 := wish->>'cost'; cooldown_ms float8 := request->>'cooldownMs';
  b record; now_ms float8; back_ms float8; from_ms float8; used float8; last_until float8; is_granted boolean := false;
BEGIN
  -- The row may be missing, so its own lock would not do.
  PERFORM pg_advisory_xact_lock(hashtextextended(concat_ws('/', current_schema(), request->>'name', request->>'key'), 0));
  now_ms := floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint;
  SELECT * INTO b FROM bookings WHERE (name, key) = (request->>'name', request->>'key');
  IF NOT FOUND OR b.expires_at <= now_ms THEN
    SELECT 0, 0, 0, 0, 0, 0, '[]' INTO b.written_at, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits;
  END IF;
  IF wish IS NOT NULL THEN b.max_cost := wish->>'limit'; b.per_ms := wish->>'perMs'; END IF;
  back_ms := greatest(0, b.written_at - now_ms);
  b.due_at := b.due_at - back_ms; b.full_until := b.full_until - back_ms; b.cools_until := b.cools_until - back_ms;
  WITH corrected AS (
    SELECT id, least(p.cost, s.cost) AS cost, least(p.until - back_ms, s.until) AS until
    FROM jsonb_to_recordset(b.permits) AS p(id text, cost float8, until float8) LEFT JOIN jsonb_to_recordset(request->'spent') AS s(id text, cost float8, until float8) USING (id)
  ), merged AS (
    SELECT CASE count(*) WHEN 1 THEN min(id) ELSE '' END AS id, sum(cost) AS cost, max(until) AS until
    FROM corrected WHERE cost > 0 AND until + b.per_ms > now_ms
    GROUP BY floor(100 * until / b.per_ms), CASE WHEN until + 2000 >= now_ms THEN id END
  ) SELECT coalesce(jsonb_agg(merged), '[]'), coalesce(sum(cost), 0), max(until) INTO b.permits, used, last_until FROM merged;
  b.cools_until := CASE cooldown_ms WHEN 0 THEN 0 ELSE greatest(b.cools_until, now_ms + cooldown_ms) END;
  from_ms := greatest(now_ms, b.cools_until);
  IF from_ms = now_ms AND wish->>'kind' = 'turn' THEN
    from_ms := greatest(now_ms, b.due_at, b.full_until);
    is_granted := from_ms - now_ms <= (wish->>'withinMs')::float8;
    IF is_granted THEN b.due_at := greatest(b.due_at, from_ms - (wish->>'catchUpMs')::float8) + wanted * b.per_ms / b.max_cost; END IF;
  ELSIF from_ms = now_ms AND wish->>'kind' = 'permit' THEN
    SELECT greatest(now_ms, max(until) + b.per_ms) INTO from_ms
    FROM (SELECT until, sum(cost) OVER (ORDER BY until DESC) AS since FROM jsonb_to_recordset(b.permits) AS p(id text, cost float8, until float8)) sums
    WHERE since + wanted - b.max_cost > b.max_cost * 1e-12;
    is_granted := from_ms - now_ms <= (wish->>'withinMs')::float8;
    IF is_granted THEN
      b.permits := b.permits || jsonb_build_object('id', wish->>'id', 'cost', wanted, 'until', from_ms + (wish->>'validMs')::float8);
      last_until := greatest(last_until, (b.permits->-1->>'until')::float8);
      used := used + wanted;
    ELSE b.full_until := greatest(b.full_until, least(from_ms, now_ms + 5000)); END IF;
  END IF;
  IF request - 'name' - 'key' <> '{}' THEN
    -- With a rounded expiry, most updates change no index.
    b.expires_at := (ceil((greatest(now_ms, b.due_at, b.cools_until, last_until) + b.per_ms) / 60000) + 1) * 60000;
    INSERT INTO bookings VALUES (request->>'name', request->>'key',
      b.expires_at, now_ms, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits)
    ON CONFLICT (name, key) DO UPDATE SET (expires_at, written_at, max_cost, per_ms, due_at, full_until, cools_until, permits)
      = (b.expires_at, now_ms, b.max_cost, b.per_ms, b.due_at, b.full_until, b.cools_until, b.permits);
    DELETE FROM bookings WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM bookings WHERE expires_at <= now_ms ORDER BY expires_at LIMIT 8 FOR UPDATE SKIP LOCKED));
  END IF;
  RETURN json_build_object('now', now_ms, 'isGranted', is_granted, 'waitMs', from_ms - now_ms,
    'cooldownMs', greatest(0, b.cools_until - now_ms), 'used', used, 'limit', b.max_cost, 'perMs', b.per_ms);
END $$;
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
CREATE TABLE millrace_store.bookings (
    name text NOT NULL,
    key text NOT NULL,
    expires_at double precision NOT NULL,
    written_at double precision NOT NULL,
    max_cost double precision NOT NULL,
    per_ms double precision NOT NULL,
    due_at double precision NOT NULL,
    full_until double precision NOT NULL,
    cools_until double precision NOT NULL,
    permits jsonb NOT NULL
)
WITH (fillfactor='50');
ALTER TABLE ONLY millrace_store.bookings ALTER COLUMN permits SET STORAGE MAIN;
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
INSERT INTO millrace_store.format VALUES (1, 4);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798726340640000, 0, 1, 0, 5, false, 0, NULL, false, NULL, '@run/sent/suspect/go', 1, 1798726340085, 9, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-false', 1798726340984000, 0, 0, 0, 3, false, 0, NULL, false, NULL, 'changed-false', NULL, NULL, NULL, 1798726340984);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-catching', 1798726341343000, 0, 0, 0, 22, false, 0, NULL, false, NULL, 'retried-catching', NULL, NULL, NULL, 1798726341343);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'wait', 1798726341533000, 0, 0, 0, 25, false, 0, NULL, false, NULL, 'wait', NULL, NULL, NULL, 1798726341533);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-true', 1798726341533000, 0, 0, 0, 25, false, 0, NULL, false, NULL, 'changed-true', NULL, NULL, NULL, 1798726341533);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'race', 1798726341533000, 0, 0, 0, 25, false, 0, NULL, false, NULL, 'race', NULL, NULL, NULL, 1798726341533);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed', 1798726341722000, 0, 0, 0, 29, false, 0, NULL, false, NULL, '@run/sweep/V_U2SqCWtD1uH2KT/mark', NULL, NULL, NULL, 1798726341722);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-undo', 1798726341847000, 0, 0, 0, 35, false, 0, NULL, false, NULL, '@run/sweep/IIwDvKf9C-tbYSvx/mark', NULL, NULL, NULL, 1798726341847);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'undoing', 1798726341851000, 0, 0, 0, 36, false, 0, NULL, false, NULL, '@run/attempts/1798726341748005/last', NULL, NULL, NULL, 1798726341851);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-waits', 1798726341851000, 0, 0, 0, 36, false, 0, NULL, false, NULL, 'between-waits', NULL, NULL, NULL, 1798726341851);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798726342323000, 0, 0, 0, 57, false, 0, NULL, false, NULL, 'sleep', NULL, NULL, NULL, 1798726342323);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried', 1798726341312000, 0, 0, 0, 21, false, 0, NULL, false, NULL, 'retried', NULL, NULL, NULL, 1798726341312);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-collecting', 1798726341320000, 0, 0, 0, 22, false, 0, NULL, false, NULL, 'retried-collecting', NULL, NULL, NULL, 1798726341320);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'same-values', 1798726341579000, 0, 0, 0, 26, false, 0, NULL, false, NULL, 'same-values', NULL, NULL, NULL, 1798726341579);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'in-flight', 1798726341650000, 0, 0, 0, 27, false, 0, NULL, false, NULL, 'in-flight', NULL, NULL, NULL, 1798726341650);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'last-attempt', 1798726341650000, 0, 0, 0, 27, false, 0, NULL, false, NULL, 'last-attempt', NULL, NULL, NULL, 1798726341650);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-catching', 1798726341701000, 0, 0, 0, 28, false, 0, NULL, false, NULL, '@run/sweep/mz4X8UYD89NG93wu/mark', NULL, NULL, NULL, 1798726341701);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'restarted', 1798726341755000, 0, 0, 0, 31, false, 0, NULL, false, NULL, 'restarted', NULL, NULL, NULL, 1798726341755);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-collecting', 1798726341779000, 0, 0, 0, 31, false, 0, NULL, false, NULL, '@run/sweep/uXXEUafQZRLw2-qX/mark', NULL, NULL, NULL, 1798726341779);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'parent', 1798726341779000, 0, 0, 0, 31, false, 0, NULL, false, NULL, 'parent', NULL, NULL, NULL, 1798726341779);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-rkDO8PD1mfmEwo57-0-0', 1798726341799000, 0, 0, 0, 32, false, 0, NULL, false, NULL, '@run/sweep/caHcpom8kY17Kp4r/mark', NULL, NULL, NULL, 1798726341799);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-parent', 1798726341829000, 0, 0, 0, 34, false, 0, NULL, false, NULL, '@run/sweep/rkDO8PD1mfmEwo57/mark', NULL, NULL, NULL, 1798726341829);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'map', 1798726341829000, 0, 0, 0, 34, false, 0, NULL, false, NULL, '@step/accounts/map/O_qasR9jqWU3QBhK/map/0', NULL, NULL, NULL, 1798726341829);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-27SdfHXpdumoaMHA-1-0', 1798726341933000, 0, 0, 0, 39, false, 0, NULL, false, NULL, 'run-27SdfHXpdumoaMHA-1-0', NULL, NULL, NULL, 1798726341933);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'second-wait', 1798726342008000, 0, 0, 0, 44, false, 0, NULL, false, NULL, 'second-wait', NULL, NULL, NULL, 1798726342008);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'branches', 1798726342028000, 0, 0, 0, 45, false, 0, NULL, false, NULL, 'branches', NULL, NULL, NULL, 1798726342028);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-in-flight', 1798726342028000, 0, 0, 0, 45, false, 0, NULL, false, NULL, 'retried-in-flight', NULL, NULL, NULL, 1798726342028);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'message', 1798726342033000, 0, 0, 0, 45, false, 0, NULL, false, NULL, 'message', NULL, NULL, NULL, 1798726342033);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-branches', 1798726342072000, 0, 0, 0, 48, false, 0, NULL, false, NULL, '@run/sweep/9xydsvqMnEtxDc9C/mark', NULL, NULL, NULL, 1798726342072);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1798726342136000, 0, 0, 0, 52, false, 0, NULL, false, NULL, '@run/sweep/Y3iWAnhAdK9Z7YRh/mark', NULL, NULL, NULL, 1798726342136);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1798726342221000, 0, 0, 0, 54, false, 0, NULL, false, NULL, 'changed-in-loop', NULL, NULL, NULL, 1798726342221);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798726342396000, 0, 0, 0, 60, false, 0, NULL, false, NULL, 'between-attempts', NULL, NULL, NULL, 1798726342396);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1798726342447000, 0, 0, 0, 62, false, 0, NULL, false, NULL, 'timed-out', NULL, NULL, NULL, 1798726342447);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798726342481000, 0, 1, 0, 64, false, 0, NULL, false, NULL, 'checkpoints', 1, 1798726342476, 508, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798726345337000, 0, 0, 0, 10, false, 0, NULL, false, NULL, '@run/sent/lethal/go', NULL, NULL, NULL, 1798726345337);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798726346083000, 0, 0, 0, 15, false, 0, NULL, false, NULL, '@run/attempts/1798726345355001/last', NULL, NULL, NULL, 1798726346083);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798726346152000, 0, 0, 0, 12, false, 0, NULL, false, NULL, '@run/sent/lethal-timed-out/go', NULL, NULL, NULL, 1798726346152);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798726346408000, 1, 0, 0, 64, false, 0, NULL, true, NULL, 'blocked', 1, 1798726342585, 493, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798726346427000, 1, 0, 0, 64, false, 0, NULL, true, NULL, 'not-begun', 1, 1798726346427, 512, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798726346438000, 1, 0, 0, 64, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798726346438, 513, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798726346443000, 1, 0, 0, 64, false, 0, NULL, true, NULL, '@run/posted/posts/vote/HW95qksPOtIS-1', 1, 1798726346443, 514, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798726346449000, 1, 0, 0, 64, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798726346449, 515, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798726346456000, 1, 0, 0, 64, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798726346456, 516, NULL);
INSERT INTO millrace_store.messages VALUES (1798726339834000, 1798726339834, 4163926339835, 2, 1, 4163926339835, 4163926339835, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726339834000, 1798726339834, 4952326339835, 3, 1, 4952326339835, 4952326339835, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363333393830382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363333393830387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726339850000, 1798726339850, 4952326339851, 6, 1, 4952326339851, 4952326339851, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363333393834352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363333393834343030312c2264656c61794d73223a3931377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726339929000, 1798726339929, 1798726339929, 1, 0, 1798726339929, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'YfWJ4VMmcAYX-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340002000, 1798726340002, 4952326340003, 11, 1, 4952326340003, 4952326340003, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363333393939302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363333393939302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363333393939302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363333393939307d7d2c7b226174223a313739383732363333393939302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363333393938393030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340008000, 1798726340008, 1798726340008, 2, 0, 1798726340008, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'YfWJ4VMmcAYX-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340042000, 1798726340042, 4163926340043, 2, 1, 4163926340043, 4163926340043, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340042000, 1798726340042, 4952326340043, 3, 1, 4952326340043, 4952326340043, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rrJva6rg5WFoE-5D/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303033352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334303033357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340042000, 1798726340042, 1457127460118280, 4, 1, 1457127460118280, 1457127460118280, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340051000, 1798726340051, 4952326340052, 6, 1, 4952326340052, 4952326340052, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rrJva6rg5WFoE-5D/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303034392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334303034383030312c2264656c61794d73223a3939307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340055000, 1798726340055, 1798726340055, 3, 0, 1798726340055, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'YfWJ4VMmcAYX-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f72724a76613672673557466f452d35442f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340064000, 1798726340064, 2587126340065, 8, 1, 2587126340065, 2587126340065, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334303033342c22746167223a2272724a76613672673557466f452d3544222c22686973746f72794964223a2272724a76613672673557466f452d3544222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373132363334303035352c22656e7472794475654174223a313435373132373436303131383237322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340064000, 1798726340064, 4952326340065, 7, 1, 4952326340065, 4952326340065, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/rrJva6rg5WFoE-5D/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303035352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334303035352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334303035352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340529000, 1798726340529, 4952326340530, 13, 1, 4952326340530, 4952326340530, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303531332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334303531347d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340601000, 1798726340601, 4952326340602, 16, 1, 4952326340602, 4952326340602, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303536362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334303536353030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340618000, 1798726340618, 1798726340618, 4, 0, 1798726340618, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'wVt0FLB0RtHz-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340640000, 1798726340085, 1798726340085, 9, 1, 1798726340085, 1798726341141, 1798726340640001, 1798726340640, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'lo4NB6PS5OR8FMrI.1798726340640001', 'vm:9866', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340919000, 1798726340919, 4163926340920, 2, 1, 4163926340920, 4163926340920, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340919000, 1798726340919, 4952326340920, 3, 1, 4952326340920, 4952326340920, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2f4scjpXV2L-VBEK/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303839392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334303839397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340919000, 1798726340919, 1457127460007701, 4, 1, 1457127460007701, 1457127460007701, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341133000, 1798726341133, 4952326341134, 50, 1, 4952326341134, 4952326341134, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313132342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313132347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340932000, 1798726340932, 4952326340933, 6, 1, 4952326340933, 4952326340933, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2f4scjpXV2L-VBEK/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303932392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334303932383030312c2264656c61794d73223a3837327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340960000, 1798726340960, 1798726340960, 5, 0, 1798726340960, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f32663473636a705856324c2d5642454b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340984000, 1798726340984, 2587126340985, 8, 1, 2587126340985, 2587126340985, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334303839382c22746167223a2232663473636a705856324c2d5642454b222c22686973746f72794964223a2232663473636a705856324c2d5642454b222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373132363334303937382c22656e7472794475654174223a313435373132373436303030373638302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726340984000, 1798726340984, 4952326340985, 7, 1, 4952326340985, 4952326340985, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2f4scjpXV2L-VBEK/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334303937382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334303937382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334303937382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341026000, 1798726341026, 4163926341027, 10, 1, 4163926341027, 4163926341027, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341026000, 1798726341026, 4952326341027, 11, 1, 4952326341027, 4952326341027, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WulQtiqs5tkSPbu-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313032302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313032307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341035000, 1798726341035, 4952326341036, 14, 1, 4952326341036, 4952326341036, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WulQtiqs5tkSPbu-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313033302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313032393030312c2264656c61794d73223a3939317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341038000, 1798726341038, 1798726341038, 6, 0, 1798726341038, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f57756c517469717335746b535062752d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341043000, 1798726341043, 4952326341044, 15, 1, 4952326341044, 4952326341044, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WulQtiqs5tkSPbu-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313033382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313033382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313033382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341062000, 1798726341062, 4163926341063, 18, 1, 4163926341063, 4163926341063, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341062000, 1798726341062, 4952326341063, 19, 1, 4952326341063, 4952326341063, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313035392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313035397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341062000, 1798726341062, 1457127459987716, 20, 1, 1457127459987716, 1457127459987716, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341067000, 1798726341067, 4952326341068, 22, 1, 4952326341068, 4952326341068, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313036352c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313036343030312c2264656c61794d73223a3936337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341074000, 1798726341074, 1798726341074, 7, 0, 1798726341074, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f79744f66546a334379683741757262392f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341079000, 1798726341079, 4952326341080, 23, 1, 4952326341080, 4952326341080, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313037352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383732363334313037352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341100000, 1798726341100, 4952326341101, 26, 1, 4952326341101, 4952326341101, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/v0TwnVqNbdSv-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341100000, 1798726341100, 4952326341101, 27, 1, 4952326341101, 4952326341101, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313039352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f763054776e56714e626453762d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334313039352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f763054776e56714e626453762d31227d7d2c7b226174223a313739383732363334313039352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313039357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341133000, 1798726341133, 4952326341134, 54, 1, 4952326341134, 4952326341134, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313132342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313132347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341156000, 1798726341156, 1798726341156, 17, 0, 1798726341156, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4a613877584943592d4d485a6561664c2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341106000, 1798726341106, 4952326341107, 29, 1, 4952326341107, 4952326341107, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313130342c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313130333030312c2264656c61794d73223a3931317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341107000, 1798726341107, 1798726341107, 8, 0, 1798726341107, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f79744f66546a334379683741757262392f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341111000, 1798726341111, 4952326341112, 30, 1, 4952326341112, 4952326341112, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313130372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383732363334313130372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341133000, 1798726341133, 4952326341134, 38, 1, 4952326341134, 4952326341134, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313132342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313132347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341133000, 1798726341133, 4952326341134, 42, 1, 4952326341134, 4952326341134, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313132342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313132347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341133000, 1798726341133, 4952326341134, 46, 1, 4952326341134, 4952326341134, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313132342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313132347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341147000, 1798726341147, 4952326341148, 57, 1, 4952326341148, 4952326341148, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030312c2264656c61794d73223a3833387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341147000, 1798726341147, 4952326341148, 58, 1, 4952326341148, 4952326341148, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341147000, 1798726341147, 4952326341148, 59, 1, 4952326341148, 4952326341148, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341147000, 1798726341147, 4952326341148, 60, 1, 4952326341148, 4952326341148, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341147000, 1798726341147, 4952326341148, 61, 1, 4952326341148, 4952326341148, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341149000, 1798726341149, 1798726341149, 9, 0, 1798726341149, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f493734306a54794c67696765335145662f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341149000, 1798726341149, 1798726341149, 10, 0, 1798726341149, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f41484f486533765437484f5a394652752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341149000, 1798726341149, 1798726341149, 11, 0, 1798726341149, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f444c487a342d646371715062744765592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341149000, 1798726341149, 1798726341149, 12, 0, 1798726341149, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4a613877584943592d4d485a6561664c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341149000, 1798726341149, 1798726341149, 13, 0, 1798726341149, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f59336957416e6841644b395a375952682f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341153000, 1798726341153, 4952326341154, 62, 1, 4952326341154, 4952326341154, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313134397d7d2c7b226174223a313739383732363334313134392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341153000, 1798726341153, 4952326341154, 63, 1, 4952326341154, 4952326341154, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313134397d7d2c7b226174223a313739383732363334313134392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341153000, 1798726341153, 4952326341154, 64, 1, 4952326341154, 4952326341154, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313134397d7d2c7b226174223a313739383732363334313134392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030332c2264656c61794d73223a3839397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341153000, 1798726341153, 4952326341154, 65, 1, 4952326341154, 4952326341154, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313134397d7d2c7b226174223a313739383732363334313134392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030342c2264656c61794d73223a3930397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341153000, 1798726341153, 4952326341154, 66, 1, 4952326341154, 4952326341154, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313134392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313134397d7d2c7b226174223a313739383732363334313134392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030352c2264656c61794d73223a3839397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341156000, 1798726341156, 1798726341156, 14, 0, 1798726341156, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f493734306a54794c67696765335145662f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341156000, 1798726341156, 1798726341156, 15, 0, 1798726341156, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f41484f486533765437484f5a394652752f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341156000, 1798726341156, 1798726341156, 16, 0, 1798726341156, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f444c487a342d646371715062744765592f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341156000, 1798726341156, 1798726341156, 18, 0, 1798726341156, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f59336957416e6841644b395a375952682f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341159000, 1798726341159, 4952326341160, 67, 1, 4952326341160, 4952326341160, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313135352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313135357d7d2c7b226174223a313739383732363334313135352c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341159000, 1798726341159, 4952326341160, 69, 1, 4952326341160, 4952326341160, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383732363334313135352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341159000, 1798726341159, 4952326341160, 73, 1, 4952326341160, 4952326341160, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383732363334313135352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341159000, 1798726341159, 4952326341160, 77, 1, 4952326341160, 4952326341160, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383732363334313135352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341159000, 1798726341159, 4952326341160, 81, 1, 4952326341160, 4952326341160, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313135352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341256000, 1798726341256, 4163926341257, 97, 1, 4163926341257, 4163926341257, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341256000, 1798726341256, 4952326341257, 98, 1, 4952326341257, 4952326341257, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313233332c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341256000, 1798726341256, 1457127459978904, 99, 1, 1457127459978904, 1457127459978904, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341261000, 1798726341261, 4952326341262, 101, 1, 4952326341262, 4952326341262, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341184000, 1798726341184, 1798726341184, 19, 0, 1798726341184, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f41484f486533765437484f5a394652752f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341198000, 1798726341198, 4952326341199, 84, 1, 4952326341199, 4952326341199, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313139342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383732363334313139342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313139347d7d2c7b226174223a313739383732363334313139342c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313134313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341200000, 1798726341200, 1798726341200, 20, 0, 1798726341200, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f41484f486533765437484f5a394652752f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341202000, 1798726341202, 4952326341203, 86, 1, 4952326341203, 4952326341203, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313139392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383732363334313139392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341241000, 1798726341241, 4163926341242, 92, 1, 4163926341242, 4163926341242, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341241000, 1798726341241, 4952326341242, 93, 1, 4952326341242, 4952326341242, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313232382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341241000, 1798726341241, 1457127459978894, 94, 1, 1457127459978894, 1457127459978894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341279000, 1798726341279, 1798726341279, 21, 0, 1798726341279, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f493734306a54794c67696765335145662f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341281000, 1798726341281, 4163926341282, 109, 1, 4163926341282, 4163926341282, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341281000, 1798726341281, 4952326341282, 110, 1, 4952326341282, 4952326341282, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313235352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341281000, 1798726341281, 1457127459978907, 111, 1, 1457127459978907, 1457127459978907, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341281000, 1798726341281, 4952326341282, 113, 1, 4952326341282, 4952326341282, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313236352c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383732363334313236352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313236357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341295000, 1798726341295, 1798726341295, 22, 0, 1798726341295, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f493734306a54794c67696765335145662e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341313000, 1798726341313, 1798726341313, 23, 0, 1798726341313, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f41484f486533765437484f5a394652752f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341321000, 1798726341321, 1798726341321, 24, 0, 1798726341321, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f444c487a342d646371715062744765592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341329000, 1798726341329, 4952326341330, 130, 1, 4952326341330, 4952326341330, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313331332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313331323030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341329000, 1798726341329, 4952326341330, 131, 1, 4952326341330, 4952326341330, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313332332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383732363334313332332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313332337d7d2c7b226174223a313739383732363334313332332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313330323030312c2264656c61794d73223a3935327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341334000, 1798726341334, 4952326341335, 132, 1, 4952326341335, 4952326341335, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313331332c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383732363334313331332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313331337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341343000, 1798726341343, 4952326341344, 134, 1, 4952326341344, 4952326341344, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313333322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383732363334313333322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313333327d7d2c7b226174223a313739383732363334313333322c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313331323030322c2264656c61794d73223a3939397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341343000, 1798726341343, 2587126341344, 136, 1, 2587126341344, 2587126341344, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313132332c22746167223a22444c487a342d64637171506274476559222c22686973746f72794964223a22444c487a342d64637171506274476559222c226279746573223a323338302c226e65787450617274223a392c2277616b654174223a323538373132363334313333372c22656e7472794475654174223a313435373132373435393937383838302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341343000, 1798726341343, 4952326341344, 135, 1, 4952326341344, 4952326341344, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313333372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383732363334313333372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341347000, 1798726341347, 1798726341347, 27, 0, 1798726341347, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4a613877584943592d4d485a6561664c2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341267000, 1798726341267, 4163926341268, 104, 1, 4163926341268, 4163926341268, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341267000, 1798726341267, 4952326341268, 105, 1, 4952326341268, 4952326341268, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313234362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341267000, 1798726341267, 1457127459978902, 106, 1, 1457127459978902, 1457127459978902, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341273000, 1798726341273, 4952326341274, 108, 1, 4952326341274, 4952326341274, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313236352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313236343030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341292000, 1798726341292, 4952326341293, 115, 1, 4952326341293, 4952326341293, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313237382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383732363334313237382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313237387d7d2c7b226174223a313739383732363334313237382c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313236343030322c2264656c61794d73223a3935387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341296000, 1798726341296, 4952326341297, 116, 1, 4952326341297, 4952326341297, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313237342c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383732363334313237342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313237347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341302000, 1798726341302, 4952326341303, 118, 1, 4952326341303, 4952326341303, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313238382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313238373030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341312000, 1798726341312, 4952326341313, 120, 1, 4952326341313, 4952326341313, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313237342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341350000, 1798726341350, 4952326341351, 137, 1, 4952326341351, 4952326341351, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313334342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313334333030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341354000, 1798726341354, 4952326341355, 138, 1, 4952326341355, 4952326341355, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313334332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383732363334313334332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 40, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f4f5f71617352396a715755335142684b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 41, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f6c3959334755794669396c576b4d4e462f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 42, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f737553436b52626d586b36476a5059712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 43, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f7059736e556d504d63645349763161462f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 44, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f565f5532537143577444317548324b542f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 45, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f5649394156715f50626d616c743177472f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 46, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f75585845556166515a524c77322d71582f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 47, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f6c3959334755794669396c576b4d4e462f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 48, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f737553436b52626d586b36476a5059712f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 1798726341547, 49, 0, 1798726341547, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f6d7a34583855594438394e47393377752f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 2587126341580, 278, 1, 2587126341580, 2587126341580, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a2270376f6b583536664f38694b54414a59222c22686973746f72794964223a2270376f6b583536664f38694b54414a59222c226279746573223a313733372c226e65787450617274223a342c2277616b654174223a323538373132363334313533362c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341312000, 1798726341312, 2587126341313, 124, 1, 2587126341313, 2587126341313, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313132332c22746167223a22493734306a54794c6769676533514566222c22686973746f72794964223a22493734306a54794c6769676533514566222c226279746573223a323239362c226e65787450617274223a392c2277616b654174223a323538373132363334313239362c22656e7472794475654174223a313435373132373435393937383838302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341312000, 1798726341312, 4952326341313, 123, 1, 4952326341313, 4952326341313, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I740jTyLgige3QEf/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313239362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383732363334313239362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341312000, 1798726341312, 4952326341313, 125, 1, 4952326341313, 4952326341313, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313238382c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383732363334313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313238387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341312000, 1798726341312, 4952326341313, 127, 1, 4952326341313, 4952326341313, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DLHz4-dcqqPbtGeY/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313330332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313330323030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341320000, 1798726341320, 2587126341321, 129, 1, 2587126341321, 2587126341321, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313132332c22746167223a2241484f486533765437484f5a39465275222c22686973746f72794964223a2241484f486533765437484f5a39465275222c226279746573223a333430322c226e65787450617274223a31302c2277616b654174223a323538373132363334313331342c22656e7472794475654174223a313435373132373435393937383838302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341320000, 1798726341320, 4952326341321, 128, 1, 4952326341321, 4952326341321, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AHOHe3vT7HOZ9FRu/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313331342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383732363334313331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313331347d7d2c7b226174223a313739383732363334313331342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383732363334313331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313331347d7d2c7b226174223a313739383732363334313331342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383732363334313331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341333000, 1798726341333, 1798726341333, 25, 0, 1798726341333, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4a613877584943592d4d485a6561664c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341333000, 1798726341333, 1798726341333, 26, 0, 1798726341333, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f444c487a342d646371715062744765592e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 30, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f565f5532537143577444317548324b542f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 31, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f5649394156715f50626d616c743177472f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 32, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f49497744764b6639432d7462595376782f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 33, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f75585845556166515a524c77322d71582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 34, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f6d7a34583855594438394e47393377752f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 35, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f4145372d4e4a6a4d64703351715a496d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 36, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f3539565a496951326c636b32613970462f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 37, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f7743377a4369475571323570327a38742f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 38, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f34656855377767786b4a6c4f4a5a31392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341516000, 1798726341516, 1798726341516, 39, 0, 1798726341516, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f58724355744e336f52656b32344247652f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341353000, 1798726341353, 1798726341353, 28, 0, 1798726341353, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f59336957416e6841644b395a375952682f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341361000, 1798726341361, 4952326341362, 140, 1, 4952326341362, 4952326341362, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313335342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383732363334313335342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313335347d7d2c7b226174223a313739383732363334313335342c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313334333030312c2264656c61794d73223a3837347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341364000, 1798726341364, 1798726341364, 29, 0, 1798726341364, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f59336957416e6841644b395a375952682e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 247, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/p7okX56fO8iKTAJY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313530362c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383732363334313530362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383732363334313530362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313530367d7d2c7b226174223a313739383732363334313530362c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031312c2264656c61794d73223a3932347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 248, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/V_U2SqCWtD1uH2KT/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 249, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VI9AVq_Pbmalt1wG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 250, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 251, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/l9Y3GUyFi9lWkMNF/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031342c2264656c61794d73223a3834377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 252, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/suSCkRbmXk6GjPYq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 253, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mz4X8UYD89NG93wu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313531327d7d2c7b226174223a313739383732363334313531322c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030362c2264656c61794d73223a3835337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 254, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 1798726401534, 255, 1, 1798726401534, 1798726401534, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/4ehU7wgxkJlOJZ19/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f34656855377767786b4a6c4f4a5a31392f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 256, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22726573746172746564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341701000, 1798726341701, 4952326341702, 323, 1, 4952326341702, 4952326341702, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/27SdfHXpdumoaMHA/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313636352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313636343030342c2264656c61794d73223a3933357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341701000, 1798726341701, 4952326341702, 324, 1, 4952326341702, 4952326341702, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313636352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313636343030352c2264656c61794d73223a3931397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341368000, 1798726341368, 4952326341369, 141, 1, 4952326341369, 4952326341369, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313336342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383732363334313336342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 199, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 201, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 202, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XrCUtN3oRek24BGe/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 203, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 205, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 206, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/O_qasR9jqWU3QBhK/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 207, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 209, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 210, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/l9Y3GUyFi9lWkMNF/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 211, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 213, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 214, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/suSCkRbmXk6GjPYq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 166, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/V_U2SqCWtD1uH2KT/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 169, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VI9AVq_Pbmalt1wG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 172, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313431382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459942181, 215, 1, 1457127459942181, 1457127459942181, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 175, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 178, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mz4X8UYD89NG93wu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 181, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 182, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AE7-NJjMdp3QqZIm/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 183, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 185, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 186, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/59VZIiQ2lck2a9pF/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 187, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 189, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 190, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wC7zCiGUq25p2z8t/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 191, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 193, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 194, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 195, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 197, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 198, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/p7okX56fO8iKTAJY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4163926341455, 217, 1, 4163926341455, 4163926341455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 218, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pYsnUmPMcdSIv1aF/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323332363334313431382c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313431382c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 1457127459943205, 219, 1, 1457127459943205, 1457127459943205, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341454000, 1798726341454, 4952326341455, 222, 1, 4952326341455, 4952326341455, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/rkDO8PD1mfmEwo57/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313431382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 227, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/V_U2SqCWtD1uH2KT/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030322c2264656c61794d73223a3931357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 228, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VI9AVq_Pbmalt1wG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030332c2264656c61794d73223a3938317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 229, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 230, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 231, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mz4X8UYD89NG93wu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 232, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AE7-NJjMdp3QqZIm/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030372c2264656c61794d73223a3838367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 233, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/59VZIiQ2lck2a9pF/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030382c2264656c61794d73223a3935317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 234, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wC7zCiGUq25p2z8t/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030392c2264656c61794d73223a3837397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 235, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031302c2264656c61794d73223a3934307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 236, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 109, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/p7okX56fO8iKTAJY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031312c2264656c61794d73223a313030307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 237, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XrCUtN3oRek24BGe/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031322c2264656c61794d73223a3833387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 238, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/O_qasR9jqWU3QBhK/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031332c2264656c61794d73223a3834357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 239, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/l9Y3GUyFi9lWkMNF/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031342c2264656c61794d73223a3830327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 240, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/suSCkRbmXk6GjPYq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031352c2264656c61794d73223a3832317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 241, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pYsnUmPMcdSIv1aF/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031362c2264656c61794d73223a3930347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4163926341505, 242, 1, 4163926341505, 4163926341505, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 4952326341505, 243, 1, 4952326341505, 4952326341505, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dXycAg0uBHuVoksS/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313437357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341504000, 1798726341504, 1457127459938462, 244, 1, 1457127459938462, 1457127459938462, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341638000, 1798726341638, 1798726341638, 51, 0, 1798726341638, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f6458796341673075424875566f6b73532f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341638000, 1798726341638, 1798726341638, 52, 0, 1798726341638, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d726b444f385044316d666d45776f35372d302d302f63614863706f6d386b5931374b7034722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341638000, 1798726341638, 1798726341638, 53, 0, 1798726341638, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f49497744764b6639432d7462595376782f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341680000, 1798726341680, 1798726341680, 54, 0, 1798726341680, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f75585845556166515a524c77322d71582f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341699000, 1798726341699, 1798726341699, 55, 0, 1798726341699, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d726b444f385044316d666d45776f35372d302d302f63614863706f6d386b5931374b7034722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341741000, 1798726341741, 1798726341741, 60, 0, 1798726341741, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f663747444c52636f5a575a774d796f6f2f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341741000, 1798726341741, 1798726341741, 61, 0, 1798726341741, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f49497744764b6639432d7462595376782f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 258, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/O_qasR9jqWU3QBhK/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 2587126341534, 261, 1, 2587126341534, 2587126341534, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a224145372d4e4a6a4d64703351715a496d222c22686973746f72794964223a224145372d4e4a6a4d64703351715a496d222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373132363334313531322c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 260, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AE7-NJjMdp3QqZIm/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 2587126341534, 263, 1, 2587126341534, 2587126341534, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a223539565a496951326c636b3261397046222c22686973746f72794964223a223539565a496951326c636b3261397046222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373132363334313531322c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 262, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/59VZIiQ2lck2a9pF/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 2587126341534, 265, 1, 2587126341534, 2587126341534, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a227743377a4369475571323570327a3874222c22686973746f72794964223a227743377a4369475571323570327a3874222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373132363334313531322c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 264, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wC7zCiGUq25p2z8t/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 2587126341534, 267, 1, 2587126341534, 2587126341534, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a2258724355744e336f52656b3234424765222c22686973746f72794964223a2258724355744e336f52656b3234424765222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373132363334313531322c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 266, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XrCUtN3oRek24BGe/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 2587126341534, 269, 1, 2587126341534, 2587126341534, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323332363334313431382c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a227059736e556d504d6364534976316146222c22686973746f72794964223a227059736e556d504d6364534976316146222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373132363334313531322c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 268, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pYsnUmPMcdSIv1aF/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313531322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341533000, 1798726341533, 4952326341534, 270, 1, 4952326341534, 4952326341534, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313531322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341547000, 1798726341547, 4952326341548, 274, 1, 4952326341548, 4952326341548, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/caHcpom8kY17Kp4r/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313532382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313532387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341595000, 1798726341595, 1798726341595, 50, 0, 1798726341595, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f75585845556166515a524c77322d71582f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341711000, 1798726341711, 2587126341712, 328, 1, 2587126341712, 2587126341712, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a2275585845556166515a524c77322d7158222c22686973746f72794964223a2275585845556166515a524c77322d7158222c226279746573223a313938342c226e65787450617274223a362c2277616b654174223a323538373132363334313638362c22656e7472794475654174223a333730383932373237333539323036342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313638367d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341711000, 1798726341711, 4952326341712, 326, 1, 4952326341712, 4952326341712, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313638362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383732363334313638362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341711000, 1798726341711, 3708927273592090, 327, 1, 3708927273592090, 3708927273592090, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341722000, 1798726341722, 4952326341723, 329, 1, 4952326341723, 4952326341723, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313730313030312c2264656c61794d73223a3931367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 330, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 331, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dXycAg0uBHuVoksS/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383732363334313633392c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383732363334313730322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313730327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341755000, 1798726341755, 2587126341756, 348, 1, 2587126341756, 2587126341756, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a224b6574436b747232655579434a757361222c22686973746f72794964223a2234656855377767786b4a6c4f4a5a3139222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373132363334313733302c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383732363334313531327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341755000, 1798726341755, 4952326341756, 347, 1, 4952326341756, 4952326341756, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313733302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313733302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313733302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 4952326341580, 277, 1, 4952326341580, 4952326341580, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/p7okX56fO8iKTAJY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313533362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2265363166386432392d316465322d343464362d386265312d6538623265633566303264622c313739383732363334313530362c33666135356135302d386237622d343664332d383636372d6538393265366630633162322c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383732363334313533362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 4952326341580, 279, 1, 4952326341580, 4952326341580, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313534322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313534322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313534327d7d2c7b226174223a313739383732363334313534322c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 2587126341580, 283, 1, 2587126341580, 2587126341580, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a226d7a34583855594438394e4739337775222c22686973746f72794964223a226d7a34583855594438394e4739337775222c226279746573223a313232332c226e65787450617274223a342c2277616b654174223a323538373132363334313534322c22656e7472794475654174223a333730383932373237333631303439362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313534327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 4952326341580, 281, 1, 4952326341580, 4952326341580, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mz4X8UYD89NG93wu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313534322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383732363334313534322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 3708927273610534, 282, 1, 3708927273610534, 3708927273610534, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 2587126341580, 287, 1, 2587126341580, 2587126341580, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a22565f5532537143577444317548324b54222c22686973746f72794964223a22565f5532537143577444317548324b54222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373132363334313534322c22656e7472794475654174223a333730383932373237333631303439362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313534327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 4952326341580, 285, 1, 4952326341580, 4952326341580, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/V_U2SqCWtD1uH2KT/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313534322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313534322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 3708927273610534, 286, 1, 3708927273610534, 3708927273610534, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 2587126341580, 291, 1, 2587126341580, 2587126341580, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a225649394156715f50626d616c74317747222c22686973746f72794964223a225649394156715f50626d616c74317747222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373132363334313534322c22656e7472794475654174223a333730383932373237333631303439362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313534327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 4952326341580, 289, 1, 4952326341580, 4952326341580, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VI9AVq_Pbmalt1wG/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313534322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313534322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341579000, 1798726341579, 3708927273610534, 290, 1, 3708927273610534, 3708927273610534, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341619000, 1798726341619, 4952326341620, 292, 1, 4952326341620, 4952326341620, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dXycAg0uBHuVoksS/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313537313030332c2264656c61794d73223a3833337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341619000, 1798726341619, 4952326341620, 293, 1, 4952326341620, 4952326341620, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/caHcpom8kY17Kp4r/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313537313030382c2264656c61794d73223a3831327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341763000, 1798726341763, 4952326341764, 350, 1, 4952326341764, 4952326341764, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313733352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341778000, 1798726341778, 1798726341778, 62, 0, 1798726341778, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f4f5f71617352396a715755335142684b2f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341619000, 1798726341619, 4952326341620, 295, 1, 4952326341620, 4952326341620, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313537327d7d2c7b226174223a313739383732363334313537322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313537313030377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1798726341650, 2, 0, 1798726341650, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/O_qasR9jqWU3QBhK/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1798726341650, 3, 0, 1798726341650, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/O_qasR9jqWU3QBhK/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4163926341651, 297, 1, 4163926341651, 4163926341651, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4952326341651, 298, 1, 4952326341651, 4952326341651, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EzRwcnO6usdmgZ9R/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313537322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383732363334313537322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313537327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4163926341651, 301, 1, 4163926341651, 4163926341651, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4952326341651, 302, 1, 4952326341651, 4952326341651, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/27SdfHXpdumoaMHA/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313537327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1457127459931855, 303, 1, 1457127459931855, 1457127459931855, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4163926341651, 305, 1, 4163926341651, 4163926341651, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4952326341651, 306, 1, 4952326341651, 4952326341651, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313537322c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1457127459930191, 307, 1, 1457127459930191, 1457127459930191, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 4952326341651, 309, 1, 4952326341651, 4952326341651, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/O_qasR9jqWU3QBhK/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 2587126341651, 312, 1, 2587126341651, 2587126341651, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031342c2264656c61794d73223a3834377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a226c3959334755794669396c576b4d4e46222c22686973746f72794964223a226c3959334755794669396c576b4d4e46222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373132363334313538382c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1798726361651, 311, 1, 1798726361651, 1798726361651, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341474014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313437343031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341795000, 1798726341650, 1798726341650, 1, 0, 1798726341650, NULL, NULL, NULL, 1, 1798726341795, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/O_qasR9jqWU3QBhK/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022');
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 2587126341651, 314, 1, 2587126341651, 2587126341651, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313431302c22746167223a22737553436b52626d586b36476a505971222c22686973746f72794964223a22737553436b52626d586b36476a505971222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373132363334313538382c22656e7472794475654174223a313435373132373435393934323134342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341650000, 1798726341650, 1798726361651, 313, 1, 1798726361651, 1798726361651, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341474015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313437343031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341664000, 1798726341664, 4952326341665, 315, 1, 4952326341665, 4952326341665, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4ehU7wgxkJlOJZ19/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313537322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313537327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341664000, 1798726341664, 4952326341665, 317, 1, 4952326341665, 4952326341665, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uXXEUafQZRLw2-qX/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313630392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383732363334313630392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313630397d7d2c7b226174223a313739383732363334313630392c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313437343030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341679000, 1798726341679, 4952326341680, 319, 1, 4952326341680, 4952326341680, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/caHcpom8kY17Kp4r/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313633382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313633382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313633387d7d2c7b226174223a313739383732363334313633382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313537313030387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341679000, 1798726341679, 4952326341680, 320, 1, 4952326341680, 4952326341680, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dXycAg0uBHuVoksS/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313633382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313633382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313633382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383732363334313633397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341701000, 1798726341701, 4952326341702, 322, 1, 4952326341702, 4952326341702, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EzRwcnO6usdmgZ9R/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313636352c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313636343030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341714000, 1798726341714, 1798726341714, 56, 0, 1798726341714, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f457a5277636e4f367573646d675a39522f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341714000, 1798726341714, 1798726341714, 57, 0, 1798726341714, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f323753646648587064756d6f614d48412f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341714000, 1798726341714, 1798726341714, 58, 0, 1798726341714, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f663747444c52636f5a575a774d796f6f2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341733000, 1798726341733, 1798726341733, 59, 0, 1798726341733, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f4b6574436b747232655579434a7573612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341779000, 1798726341779, 4952326341780, 352, 1, 4952326341780, 4952326341780, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dXycAg0uBHuVoksS/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313734392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313734383030312c2264656c61794d73223a3836317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341779000, 1798726341779, 1798726401780, 355, 1, 1798726401780, 1798726401780, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383732363430313734392c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383732363334313439312c22746167223a22323753646648587064756d6f614d4841222c22686973746f72794964223a22323753646648587064756d6f614d4841222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383732363430313734392c22656e7472794475654174223a313435373132373435393933313737362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341779000, 1798726341779, 4952326341780, 354, 1, 4952326341780, 4952326341780, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/27SdfHXpdumoaMHA/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313734392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341779000, 1798726341779, 4952326341780, 357, 1, 4952326341780, 4952326341780, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EzRwcnO6usdmgZ9R/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313734392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313734397d7d2c7b226174223a313739383732363334313734392c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313734383030352c2264656c61794d73223a3933317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341788000, 1798726341788, 1798726341788, 63, 0, 1798726341788, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f6458796341673075424875566f6b73532f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341788000, 1798726341788, 1798726341788, 64, 0, 1798726341788, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f457a5277636e4f367573646d675a39522f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 334, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 778, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313730322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313730327d7d2c7b226174223a313739383732363334313730322c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313730313030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 2587126341730, 340, 1, 2587126341730, 2587126341730, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-rkDO8PD1mfmEwo57-0-0', 'delayed', 'run-rkDO8PD1mfmEwo57-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f726b444f385044316d666d45776f35372f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313435342c22746167223a2263614863706f6d386b5931374b703472222c22686973746f72794964223a2263614863706f6d386b5931374b703472222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373132363334313730362c22656e7472794475654174223a333730383932373237333538393530342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313730367d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 338, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/caHcpom8kY17Kp4r/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313730362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 3708927273589528, 339, 1, 3708927273589528, 3708927273589528, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-rkDO8PD1mfmEwo57-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 341, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313730382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313730387d7d2c7b226174223a313739383732363334313730382c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313636343030352c2264656c61794d73223a3838307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 342, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/27SdfHXpdumoaMHA/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313730382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 4952326341730, 344, 1, 4952326341730, 4952326341730, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EzRwcnO6usdmgZ9R/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313730382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341729000, 1798726341729, 2583027366777238, 345, 1, 2583027366777238, 2583027366777238, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341838000, 1798726341838, 1798726341838, 65, 0, 1798726341838, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d323753646648587064756d6f614d48412d312d302f366834376542654a4c317737544250512f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341851000, 1798726341851, 1798726361852, 377, 1, 1798726361852, 1798726361852, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341829001/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313832393030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341851000, 1798726341851, 4952326341852, 378, 1, 4952326341852, 4952326341852, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EzRwcnO6usdmgZ9R/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313833302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383732363334313833302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313833307d7d2c7b226174223a313739383732363334313833302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313832393030312c2264656c61794d73223a3836347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341851000, 1798726341851, 2587126341852, 379, 1, 2587126341852, 2587126341852, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313832393030312c2264656c61794d73223a3836347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313436392c22746167223a22457a5277636e4f367573646d675a3952222c22686973746f72794964223a22457a5277636e4f367573646d675a3952222c226279746573223a313539392c226e65787450617274223a352c2277616b654174223a323538373132363334313833302c22656e7472794475654174223a323538333032373336363737373231362c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341851000, 1798726341851, 2587126341852, 381, 1, 2587126341852, 2587126341852, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313734383030312c2264656c61794d73223a3836317d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313433392c22746167223a226458796341673075424875566f6b7353222c22686973746f72794964223a226458796341673075424875566f6b7353222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373132363334313833362c22656e7472794475654174223a313435373132373435393933383433322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341851000, 1798726341851, 1798726361852, 380, 1, 1798726361852, 1798726361852, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341748001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313734383030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341933000, 1798726341933, 1798726361934, 399, 1, 1798726361934, 1798726361934, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341820002/last', 'delayed', 'run-27SdfHXpdumoaMHA-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313832303030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341933000, 1798726341933, 4952326341934, 401, 1, 4952326341934, 4952326341934, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/v0TwnVqNbdSv-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341786000, 1798726341786, 4952326341787, 360, 1, 4952326341787, 4952326341787, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/rkDO8PD1mfmEwo57/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313734392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383732363334313734392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341786000, 1798726341786, 3708927273584038, 361, 1, 3708927273584038, 3708927273584038, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341786000, 1798726341786, 2587126341787, 362, 1, 2587126341787, 2587126341787, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a22726b444f385044316d666d45776f3537222c22686973746f72794964223a22726b444f385044316d666d45776f3537222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373132363334313734392c22656e7472794475654174223a333730383932373237333538343030302c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313734397d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 4952326341808, 365, 1, 4952326341808, 4952326341808, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IIwDvKf9C-tbYSvx/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313738302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383732363334313738302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 3708927273580060, 366, 1, 3708927273580060, 3708927273580060, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 2587126341808, 367, 1, 2587126341808, 2587126341808, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313430322c22746167223a2249497744764b6639432d746259537678222c22686973746f72794964223a2249497744764b6639432d746259537678222c226279746573223a323039372c226e65787450617274223a362c2277616b654174223a323538373132363334313738302c22656e7472794475654174223a333730383932373237333538303033322c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334313738307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 4163926341808, 368, 1, 4163926341808, 4163926341808, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-27SdfHXpdumoaMHA-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 4952326341808, 369, 1, 4952326341808, 4952326341808, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6h47eBeJL1w7TBPQ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313738302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313738307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341807000, 1798726341807, 1457127459894940, 370, 1, 1457127459894940, 1457127459894940, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-27SdfHXpdumoaMHA-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341829000, 1798726341829, 4952326341830, 373, 1, 4952326341830, 4952326341830, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/O_qasR9jqWU3QBhK/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341829000, 1798726341829, 1798726401830, 374, 1, 1798726401830, 1798726401830, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383732363430313830302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383732363334313430322c22746167223a224f5f71617352396a715755335142684b222c22686973746f72794964223a224f5f71617352396a715755335142684b222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383732363430313830302c22656e7472794475654174223a313435373132373435393934333136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341829000, 1798726341829, 4952326341830, 375, 1, 4952326341830, 4952326341830, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6h47eBeJL1w7TBPQ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313832312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313832303030322c2264656c61794d73223a3933397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341876000, 1798726341876, 4163926341877, 384, 1, 4163926341877, 4163926341877, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341876000, 1798726341876, 4952326341877, 385, 1, 4952326341877, 4952326341877, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313834382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313834387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341876000, 1798726341876, 1457127459886877, 386, 1, 1457127459886877, 1457127459886877, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341886000, 1798726341886, 1798726341886, 67, 0, 1798726341886, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d323753646648587064756d6f614d48412d312d302f366834376542654a4c317737544250512f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341918000, 1798726341918, 1798726341918, 68, 0, 1798726341918, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f4b665a456c344248657a4e6f4b35442d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341918000, 1798726341918, 1798726341918, 69, 0, 1798726341918, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f397879647376714d6e457478446339432f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341933000, 1798726341933, 2587126341934, 400, 1, 2587126341934, 2587126341934, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-27SdfHXpdumoaMHA-1-0', 'delayed', 'run-27SdfHXpdumoaMHA-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f323753646648587064756d6f614d48412f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313832303030322c2264656c61794d73223a3930337d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313737392c22746167223a22366834376542654a4c31773754425051222c22686973746f72794964223a22366834376542654a4c31773754425051222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373132363334313931332c22656e7472794475654174223a313435373132373435393839343931322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341861000, 1798726341861, 4952326341862, 382, 1, 4952326341862, 4952326341862, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6h47eBeJL1w7TBPQ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313833392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313833392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313833392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313833397d7d2c7b226174223a313739383732363334313833392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313832303030322c2264656c61794d73223a3930337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341868000, 1798726341868, 1798726341868, 66, 0, 1798726341868, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f457a5277636e4f367573646d675a39522f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341892000, 1798726341892, 4952326341893, 390, 1, 4952326341893, 4952326341893, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313837322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313837327d7d2c7b226174223a313739383732363334313837322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341912000, 1798726341912, 4952326341913, 394, 1, 4952326341913, 4952326341913, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313930322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313930313030312c2264656c61794d73223a3833307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341912000, 1798726341912, 4952326341913, 395, 1, 4952326341913, 4952326341913, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313930322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313930313030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341917000, 1798726341917, 4952326341918, 396, 1, 4952326341918, 4952326341918, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/v0TwnVqNbdSv-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341917000, 1798726341917, 4952326341918, 397, 1, 4952326341918, 4952326341918, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313930322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f763054776e56714e626453762d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334313930322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f763054776e56714e626453762d32227d7d2c7b226174223a313739383732363334313930322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313930327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341949000, 1798726341949, 1798726341949, 70, 0, 1798726341949, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f397879647376714d6e457478446339432f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341972000, 1798726341972, 1798726341972, 71, 0, 1798726341972, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f663747444c52636f5a575a774d796f6f2f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341972000, 1798726341972, 1798726341972, 72, 0, 1798726341972, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4a613877584943592d4d485a6561664c2e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341980000, 1798726341980, 4952326341981, 412, 1, 4952326341981, 4952326341981, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341980000, 1798726341980, 4952326341981, 413, 1, 4952326341981, 4952326341981, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313936362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383732363334313931362c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383732363334313936362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313936367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341998000, 1798726341998, 1798726341998, 73, 0, 1798726341998, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f4b665a456c344248657a4e6f4b35442d2f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342002000, 1798726342002, 4952326342003, 420, 1, 4952326342003, 4952326342003, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9w_4V1WdAWpYIimB/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313939342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313939333030312c2264656c61794d73223a3934397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342008000, 1798726342008, 2587126342009, 422, 1, 2587126342009, 2587126342009, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313834322c22746167223a224b665a456c344248657a4e6f4b35442d222c22686973746f72794964223a224b665a456c344248657a4e6f4b35442d222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373132363334323030302c22656e7472794475654174223a313435373132373435393838363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342008000, 1798726342008, 4952326342009, 421, 1, 4952326342009, 4952326342009, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323030302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383732363334323030302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342056000, 1798726342056, 2587126342057, 440, 1, 2587126342057, 2587126342057, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313837312c22746167223a22397879647376714d6e45747844633943222c22686973746f72794964223a22397879647376714d6e45747844633943222c226279746573223a323233362c226e65787450617274223a372c2277616b654174223a323538373132363334323034382c22656e7472794475654174223a333730383932373237333534353732382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334323034387d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342195000, 1798726342195, 4952326342196, 467, 1, 4952326342196, 4952326342196, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/v0TwnVqNbdSv-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342195000, 1798726342195, 4952326342196, 468, 1, 4952326342196, 4952326342196, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323137392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f763054776e56714e626453762d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334323137392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f763054776e56714e626453762d36227d7d2c7b226174223a313739383732363334323137392c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383732363334323137392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323137397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341933000, 1798726341933, 4952326341934, 402, 1, 4952326341934, 4952326341934, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313931332c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f763054776e56714e626453762d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334313931332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f763054776e56714e626453762d33227d7d2c7b226174223a313739383732363334313931332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313931337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341941000, 1798726341941, 4952326341942, 404, 1, 4952326341942, 4952326341942, NULL, NULL, NULL, NULL, 1, 764, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313931352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334313931352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313931357d7d2c7b226174223a313739383732363334313931352c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313930313030332c2264656c61794d73223a3831357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341941000, 1798726341941, 4952326341942, 405, 1, 4952326341942, 4952326341942, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313931352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334313931352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334313931352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383732363334313931367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341965000, 1798726341965, 4952326341966, 407, 1, 4952326341966, 4952326341966, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/f7GDLRcoZWZwMyoo/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313934322c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313934313030312c2264656c61794d73223a3839347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341965000, 1798726341965, 4952326341966, 408, 1, 4952326341966, 4952326341966, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ja8wXICY-MHZeafL/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313934322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313934313030322c2264656c61794d73223a3932327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341969000, 1798726341969, 4952326341970, 409, 1, 4952326341970, 4952326341970, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313934372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341988000, 1798726341988, 4163926341989, 415, 1, 4163926341989, 4163926341989, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341988000, 1798726341988, 4952326341989, 416, 1, 4952326341989, 4952326341989, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9w_4V1WdAWpYIimB/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313937382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334313937387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341988000, 1798726341988, 1457127459870603, 417, 1, 1457127459870603, 1457127459870603, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726341993000, 1798726341993, 4952326341994, 419, 1, 4952326341994, 4952326341994, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfZEl4BHezNoK5D-/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334313938372c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383732363334313938363030312c2264656c61794d73223a3932307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342006000, 1798726342006, 1798726342006, 74, 0, 1798726342006, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f39775f34563157644157705949696d422f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342015000, 1798726342015, 4952326342016, 423, 1, 4952326342016, 4952326342016, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9w_4V1WdAWpYIimB/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323030382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323030382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342028000, 1798726342028, 2587126342029, 427, 1, 2587126342029, 2587126342029, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313934313030312c2264656c61794d73223a3839347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313530342c22746167223a22663747444c52636f5a575a774d796f6f222c22686973746f72794964223a22663747444c52636f5a575a774d796f6f222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373132363334323031342c22656e7472794475654174223a313435373132373435393933303131322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342028000, 1798726342028, 1798726362029, 426, 1, 1798726362029, 1798726362029, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341941001/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313934313030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342028000, 1798726342028, 2587126342029, 429, 1, 2587126342029, 2587126342029, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383732363334313934313030322c2264656c61794d73223a3932327d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313132332c22746167223a224a613877584943592d4d485a6561664c222c22686973746f72794964223a224a613877584943592d4d485a6561664c222c226279746573223a333035352c226e65787450617274223a31312c2277616b654174223a323538373132363334323031342c22656e7472794475654174223a313435373132373435393937383838302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342028000, 1798726342028, 1798726362029, 428, 1, 1798726362029, 1798726362029, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798726341941002/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383732363334313934313030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342033000, 1798726342033, 1798726342033, 4, 0, 1798726342033, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/9w_4V1WdAWpYIimB/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342033000, 1798726342033, 1798726402034, 431, 1, 1798726402034, 1798726402034, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383732363430323032352c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383732363334313936392c22746167223a2239775f34563157644157705949696d42222c22686973746f72794964223a2239775f34563157644157705949696d42222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739383732363430323032352c22656e7472794475654174223a313435373132373435393837303539322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342033000, 1798726342033, 4952326342034, 430, 1, 4952326342034, 4952326342034, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9w_4V1WdAWpYIimB/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323032352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342036000, 1798726342036, 4952326342037, 432, 1, 4952326342037, 4952326342037, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/v0TwnVqNbdSv-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342036000, 1798726342036, 4952326342037, 433, 1, 4952326342037, 4952326342037, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323032352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f763054776e56714e626453762d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334323032352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f763054776e56714e626453762d34227d7d2c7b226174223a313739383732363334323032352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323032357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342045000, 1798726342045, 4952326342046, 436, 1, 4952326342046, 4952326342046, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323034312c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323034303030312c2264656c61794d73223a3937307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342048000, 1798726342048, 1798726342048, 75, 0, 1798726342048, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f397879647376714d6e457478446339432f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342091000, 1798726342091, 4952326342092, 446, 1, 4952326342092, 4952326342092, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/v0TwnVqNbdSv-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342091000, 1798726342091, 4952326342092, 447, 1, 4952326342092, 4952326342092, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323038372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f763054776e56714e626453762d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334323038372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f763054776e56714e626453762d35227d7d2c7b226174223a313739383732363334323038372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323038377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342109000, 1798726342109, 4952326342110, 451, 1, 4952326342110, 4952326342110, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323130362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323130353030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342109000, 1798726342109, 4952326342110, 452, 1, 4952326342110, 4952326342110, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342109000, 1798726342109, 4952326342110, 453, 1, 4952326342110, 4952326342110, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E14NQOt70xrvvuC/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323130362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383732363334323130362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383732363334323130362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342384000, 1798726342384, 1798726342384, 80, 0, 1798726342384, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f36467341466f746f756b38794f7674692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342447000, 1798726342447, 1798726402420, 503, 1, 1798726402420, 1798726402420, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383732363334323431362c2274696d65734f75744174223a313739383732363430323431362c22746167223a225a6a6b394f45554e54392d4e46784537222c22686973746f72794964223a225a6a6b394f45554e54392d4e46784537222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383732363430323431362c22656e7472794475654174223a313435373132373435393831333337362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342056000, 1798726342056, 4952326342057, 438, 1, 4952326342057, 4952326342057, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9xydsvqMnEtxDc9C/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323034382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383732363334323034382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342056000, 1798726342056, 3708927273545737, 439, 1, 3708927273545737, 3708927273545737, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342060000, 1798726342060, 4163926342061, 441, 1, 4163926342061, 4163926342061, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342060000, 1798726342060, 4952326342061, 442, 1, 4952326342061, 4952326342061, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E14NQOt70xrvvuC/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323035322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342060000, 1798726342060, 1457127459860873, 443, 1, 1457127459860873, 1457127459860873, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342113000, 1798726342113, 1798726342113, 76, 0, 1798726342113, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f59336957416e6841644b395a375952682e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342121000, 1798726342121, 2587126342122, 459, 1, 2587126342122, 2587126342122, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313132332c22746167223a2259336957416e6841644b395a37595268222c22686973746f72794964223a2259336957416e6841644b395a37595268222c226279746573223a333632322c226e65787450617274223a31322c2277616b654174223a323538373132363334323131372c22656e7472794475654174223a333730383932373237333533363839362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383732363334323131377d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342121000, 1798726342121, 4952326342122, 457, 1, 4952326342122, 4952326342122, NULL, NULL, NULL, NULL, 1, 584, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y3iWAnhAdK9Z7YRh/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323131372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4d345844425733592e6a733a343639353a323229227d7d7d2c7b226174223a313739383732363334323131372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342121000, 1798726342121, 3708927273536901, 458, 1, 3708927273536901, 3708927273536901, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342121000, 1798726342121, 4952326342122, 460, 1, 4952326342122, 4952326342122, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342121000, 1798726342121, 4952326342122, 461, 1, 4952326342122, 4952326342122, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E14NQOt70xrvvuC/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323131382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342132000, 1798726342132, 4952326342133, 463, 1, 4952326342133, 4952326342133, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342132000, 1798726342132, 4952326342133, 464, 1, 4952326342133, 4952326342133, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E14NQOt70xrvvuC/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323132392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342132000, 1798726342132, 2587126342133, 465, 1, 2587126342133, 2587126342133, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334323034352c22746167223a225f4531344e514f743730787276767543222c22686973746f72794964223a225f4531344e514f743730787276767543222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373132363334323132392c22656e7472794475654174223a313435373132373435393836303836342c22756e72656164223a327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342207000, 1798726342207, 4952326342208, 470, 1, 4952326342208, 4952326342208, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323230322c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323230313030312c2264656c61794d73223a3931347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342221000, 1798726342221, 2587126342222, 472, 1, 2587126342222, 2587126342222, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334313035342c22746167223a2279744f66546a33437968374175726239222c22686973746f72794964223a2279744f66546a33437968374175726239222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373132363334323231382c22656e7472794475654174223a313435373132373435393938373731322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342211000, 1798726342211, 1798726342211, 77, 0, 1798726342211, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f79744f66546a334379683741757262392f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342309000, 1798726342309, 4952326342310, 483, 1, 4952326342310, 4952326342310, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U8jpi-sZXdHO8TFG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323330352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323330343030312c2264656c61794d73223a3833397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342323000, 1798726342323, 1798726347324, 485, 1, 1798726347324, 1798726347324, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'delayed', 'sleep', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383732363334373331387d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334323238352c22746167223a2255386a70692d735a5864484f38544647222c22686973746f72794964223a2255386a70692d735a5864484f38544647222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383732363334373331382c22656e7472794475654174223a313435373132373435393833303134342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342323000, 1798726342323, 4952326342324, 484, 1, 4952326342324, 4952326342324, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U8jpi-sZXdHO8TFG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323331382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323331382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334323331382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383732363334373331387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342347000, 1798726342347, 4163926342348, 487, 1, 4163926342348, 4163926342348, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342347000, 1798726342347, 4952326342348, 488, 1, 4952326342348, 4952326342348, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6FsAFotouk8yOvti/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323334302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323334307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342347000, 1798726342347, 1457127459823880, 489, 1, 1457127459823880, 1457127459823880, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342372000, 1798726342372, 1798726342372, 79, 0, 1798726342372, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f36467341466f746f756b38794f7674692f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342221000, 1798726342221, 4952326342222, 471, 1, 4952326342222, 4952326342222, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ytOfTj3Cyh7Aurb9/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383732363334323231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342257000, 1798726342257, 4952326342258, 474, 1, 4952326342258, 4952326342258, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342257000, 1798726342257, 4952326342258, 475, 1, 4952326342258, 4952326342258, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WulQtiqs5tkSPbu-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323235312c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383732363334323235312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342257000, 1798726342257, 894177506571655, 476, 1, 894177506571655, 894177506571655, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342300000, 1798726342300, 4163926342301, 479, 1, 4163926342301, 4163926342301, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342300000, 1798726342300, 4952326342301, 480, 1, 4952326342301, 4952326342301, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U8jpi-sZXdHO8TFG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323239322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323239327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342300000, 1798726342300, 1457127459830153, 481, 1, 1457127459830153, 1457127459830153, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342314000, 1798726342314, 1798726342314, 78, 0, 1798726342314, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f55386a70692d735a5864484f385446472f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342369000, 1798726342369, 4952326342370, 491, 1, 4952326342370, 4952326342370, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6FsAFotouk8yOvti/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323335342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323335333030312c2264656c61794d73223a3933337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342381000, 1798726342381, 4952326342382, 492, 1, 4952326342382, 4952326342382, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6FsAFotouk8yOvti/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323337332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323337332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334323337332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323337337d7d2c7b226174223a313739383732363334323337332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323335333030312c2264656c61794d73223a3836347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342396000, 1798726342396, 1798726347397, 495, 1, 1798726347397, 1798726347397, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'delayed', 'between-attempts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334373338342c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334323333342c22746167223a2236467341466f746f756b38794f767469222c22686973746f72794964223a2236467341466f746f756b38794f767469222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383732363334373338342c22656e7472794475654174223a313435373132373435393832333837322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342396000, 1798726342396, 4952326342397, 494, 1, 4952326342397, 4952326342397, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6FsAFotouk8yOvti/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323338342c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383732363334373338347d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342426000, 1798726342426, 4163926342427, 497, 1, 4163926342427, 4163926342427, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342426000, 1798726342426, 4952326342427, 498, 1, 4952326342427, 4952326342427, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Zjk9OEUNT9-NFxE7/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323432312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323432317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342426000, 1798726342426, 1457127459813382, 499, 1, 1457127459813382, 1457127459813382, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342440000, 1798726342440, 4952326342441, 501, 1, 4952326342441, 4952326342441, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Zjk9OEUNT9-NFxE7/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323433342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323433333030312c2264656c61794d73223a3939337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342444000, 1798726342444, 1798726342444, 81, 0, 1798726342444, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f5a6a6b394f45554e54392d4e467845372f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346408000, 1798726342384, 1798726342585, 493, 1, 1798726342585, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383732363334323537302c2270617573654d73223a3230307d7d2c22737461727465644174223a313739383732363334313031332c22746167223a2257756c517469717335746b535062752d222c22686973746f72794964223a2257756c517469717335746b535062752d222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739383732363334323537302c22656e7472794475654174223a3839343137373530363537313634382c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342447000, 1798726342447, 4952326342448, 502, 1, 4952326342448, 4952326342448, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Zjk9OEUNT9-NFxE7/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323434342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323434342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334323434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342476000, 1798726342476, 3375526342477, 505, 1, 3375526342477, 3375526342477, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342476000, 1798726342476, 4952326342477, 506, 1, 4952326342477, 4952326342477, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8r9ArkM5VorVkvsa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323437357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342476000, 1798726342476, 1457127459806978, 507, 1, 1457127459806978, 1457127459806978, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342481000, 1798726342476, 1798726342476, 508, 1, 1798726342476, 1798726362482, 1798726342481001, 1798726342481, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'CSuUIMsIBuls0rJy.1798726342481001', 'vm:9880', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323437357d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383732363334323436362c22746167223a2238723941726b4d35566f72566b767361222c22686973746f72794964223a2238723941726b4d35566f72566b767361222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383732363334323437352c22656e7472794475654174223a313435373132373435393830363937362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342485000, 1798726342485, 4952326342486, 509, 1, 4952326342486, 4952326342486, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8r9ArkM5VorVkvsa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323438322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323438313030312c2264656c61794d73223a3935307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342487000, 1798726342487, 1798726342487, 82, 0, 1798726342487, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f38723941726b4d35566f72566b7673612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342489000, 1798726342489, 4952326342490, 510, 1, 4952326342490, 4952326342490, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8r9ArkM5VorVkvsa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323438382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323438382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334323438382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323438387d7d2c7b226174223a313739383732363334323438382c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323438313030312c2264656c61794d73223a3838387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342490000, 1798726342490, 1798726342490, 83, 0, 1798726342490, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f38723941726b4d35566f72566b7673612f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342492000, 1798726342492, 4952326342493, 511, 1, 4952326342493, 4952326342493, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8r9ArkM5VorVkvsa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323439312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383732363334323439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323439317d7d2c7b226174223a313739383732363334323439312c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323438313030312c2264656c61794d73223a3837357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342495000, 1798726342495, 1798726342495, 84, 0, 1798726342495, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'zkxfMMWL7zvZ-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f38723941726b4d35566f72566b7673612f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342804000, 1798726342804, 4952326342805, 18, 1, 4952326342805, 4952326342805, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323739322c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334323739337d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342857000, 1798726342857, 4952326342858, 21, 1, 4952326342858, 4952326342858, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323833312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323833303030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342871000, 1798726342871, 1798726342871, 85, 0, 1798726342871, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '50c5zfTccctD-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342914000, 1798726342914, 4163926342915, 2, 1, 4163926342915, 4163926342915, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342914000, 1798726342914, 4952326342915, 3, 1, 4952326342915, 4952326342915, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/a1lzQf8ngbNQ0y7i/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323930342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323930347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342932000, 1798726342932, 4952326342933, 6, 1, 4952326342933, 4952326342933, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/a1lzQf8ngbNQ0y7i/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323932372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334323932363030312c2264656c61794d73223a3939367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342937000, 1798726342937, 1798726342937, 86, 0, 1798726342937, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '50c5zfTccctD-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f61316c7a5166386e67624e51307937692f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342952000, 1798726342952, 4952326342953, 7, 1, 4952326342953, 4952326342953, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/a1lzQf8ngbNQ0y7i/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323934332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334323934332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334323934332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342995000, 1798726342995, 4163926342996, 10, 1, 4163926342996, 4163926342996, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726342995000, 1798726342995, 4952326342996, 11, 1, 4952326342996, 4952326342996, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/yYaO0E5LiWtRr5gl/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334323938312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383732363334323938317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343024000, 1798726343024, 4952326343025, 14, 1, 4952326343025, 4952326343025, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/yYaO0E5LiWtRr5gl/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334333030332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383732363334333030323030312c2264656c61794d73223a3932317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343031000, 1798726343031, 1798726343031, 87, 0, 1798726343031, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '50c5zfTccctD-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f7959614f3045354c695774527235676c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343043000, 1798726343043, 4952326343044, 15, 1, 4952326343044, 4952326343044, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/yYaO0E5LiWtRr5gl/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334333032332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383732363334333032332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383732363334333032332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343557000, 1798726343557, 4952326343558, 24, 1, 4952326343558, 4952326343558, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334333533382c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334333533397d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343615000, 1798726343615, 4952326343616, 27, 1, 4952326343616, 4952326343616, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334333539312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334333539303030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726343628000, 1798726343628, 1798726343628, 88, 0, 1798726343628, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'kO53h07Iq9el-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726344152000, 1798726344152, 4952326344153, 29, 1, 4952326344153, 4952326344153, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334343133332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334343133347d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726344217000, 1798726344217, 4952326344218, 32, 1, 4952326344218, 4952326344218, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334343138392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334343138383030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726344239000, 1798726344239, 1798726344239, 89, 0, 1798726344239, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'qn0Dgm0s2qjg-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726344748000, 1798726344748, 4952326344749, 34, 1, 4952326344749, 4952326344749, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334343732382c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334343732397d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345337000, 1798726345337, 4952326345338, 19, 1, 4952326345338, 4952326345338, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345337000, 1798726345337, 4952326345338, 20, 1, 4952326345338, 4952326345338, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/a1lzQf8ngbNQ0y7i/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334353330352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383732363334353330352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345337000, 1798726345337, 894177506329761, 21, 1, 894177506329761, 894177506329761, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345337000, 1798726345337, 1798726346338, 22, 1, 1798726346338, 1798726346338, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383732363334363330352c2270617573654d73223a313030307d7d2c22737461727465644174223a313739383732363334323930332c22746167223a2261316c7a5166386e67624e5130793769222c22686973746f72794964223a2261316c7a5166386e67624e5130793769222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383732363334363330352c22656e7472794475654174223a3839343137373530363332393732382c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345378000, 1798726345378, 4952326345379, 38, 1, 4952326345379, 4952326345379, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334353335362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383732363334353335353030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726345388000, 1798726345388, 1798726345388, 90, 0, 1798726345388, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '887sASTMQ3tH-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f7165316f7148655a4d356b2d535f48502f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346083000, 1798726346083, 4952326346084, 42, 1, 4952326346084, 4952326346084, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/qe1oqHeZM5k-S_HP/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334363035332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383732363334363035347d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346083000, 1798726346083, 894177506726047, 43, 1, 894177506726047, 894177506726047, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346083000, 1798726346083, 1798726347166, 44, 1, 1798726347166, 1798726347166, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a362c226c6f7374223a362c226475654174223a313739383732363334363035347d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383732363334373133352c2270617573654d73223a313038327d7d2c22737461727465644174223a313739383732363333393830372c22746167223a227165316f7148655a4d356b2d535f4850222c22686973746f72794964223a227165316f7148655a4d356b2d535f4850222c226279746573223a313939392c226e65787450617274223a31342c2277616b654174223a313739383732363334373133352c22656e7472794475654174223a3839343137373530363732363031362c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346152000, 1798726346152, 4952326346153, 23, 1, 4952326346153, 4952326346153, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346152000, 1798726346152, 4952326346153, 24, 1, 4952326346153, 4952326346153, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/yYaO0E5LiWtRr5gl/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383732363334363133332c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383732363334363133332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346152000, 1798726346152, 894177506321044, 25, 1, 894177506321044, 894177506321044, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346152000, 1798726346152, 1798726347153, 26, 1, 1798726347153, 1798726347153, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383732363334373133332c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383732363334323937312c2274696d65734f75744174223a313739383732363430323937312c22746167223a227959614f3045354c695774527235676c222c22686973746f72794964223a227959614f3045354c695774527235676c222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383732363334373133332c22656e7472794475654174223a3839343137373530363332313032342c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346427000, 1798726346427, 1798726346427, 512, 1, 1798726346427, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346438000, 1798726346438, 1798726346438, 513, 1, 1798726346438, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346443000, 1798726346443, 1798726346443, 514, 1, 1798726346443, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/HW95qksPOtIS-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346449000, 1798726346449, 1798726346449, 515, 0, 1798726346449, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL);
INSERT INTO millrace_store.messages VALUES (1798726346456000, 1798726346456, 1798726346456, 516, 0, 1798726346456, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726340002000, 1798726340002, 'rc_7Vfq4_PADH209.9', 0, 0, 1798726339790000, 0, 1198, 3, 0, 0, 0, 12, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798726339989001, 1798726340002, 0, 1798722739791, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726340503, NULL, NULL, 3, 0, 0, 1798726340002, NULL, NULL, '{519725385}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726340055000, 1798726340055, 'W1BxYBJrwpr-FWU9.4', 0, 0, 1798726339867000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726340055, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726339867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798726340089000, 1798726340089, 'wtRX5YlJfvrD5HwR.8', 1, 0, 1798726340028000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798726340089001, 1798726340089, 0, 1798722740029, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587126340065, 1798726340590, NULL, 2, 0, 0, 1798726340064, NULL, NULL, '{519725385}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726340601000, 1798726340601, 'rsDswxyQrkD5S9E0.8', 0, 0, 1798726339790000, 0, 1443, 5, 0, 0, 0, 17, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798726340565001, 1798726340601, 0, 1798722739791, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726341102, NULL, NULL, 5, 0, 0, 1798726340601, NULL, NULL, '{519725385,931074551}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726340618000, 1798726340618, 'yfKAXiiwtOEFWxZl.1', 0, 0, 1798726339867000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726340618, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726339867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798726340640000, 1798726340640, 'iNGzGLyV6GBkMgNf.3', 1, 0, 1798726340028000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798726340640001, 1798726340640, 0, 1798722740029, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587126340065, 1798726341141, NULL, 2, 0, 0, 1798726340064, NULL, NULL, '{519725385,931074551}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798726341795000, 1798726341795, '3aIgms7p3NPZsUds.3', 0, 0, 1798726341578000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798726341763001, 1798726341795, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726341650,1}}', NULL, NULL, 1798726371764, NULL, 0, 0, 0, 1798726341578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798726342033000, 1798726342033, NULL, 0, 0, 1798726341578000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798726341763001, 1798726342033, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726341650,1}}', NULL, NULL, 1798726371764, NULL, 0, 0, 0, 1798726341578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798726342492000, 1798726342492, '7tlrNZHkqoXvQX--.185', 0, 0, 1798726340883000, 1, 69447, 149, 14, 0, 0, 511, 466, 316, 121, 0, 0, 0, 0, 0, 14, 0, 1798726342481001, 1798726342492, 0, 1798722740884, 0, 0, false, 0, NULL, 63, 0, 1798726461137, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726342585, 1798726362482, NULL, 149, 0, 0, 1798726342476, NULL, NULL, '{215583249}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726342495000, 1798726342495, 'U3ryTmcCm6cYB0um.45', 0, 0, 1798726339867000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726342495, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726341972, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726343025000, 1798726343025, 'ABQAyCLO4iU6uCYL.9', 0, 0, 1798726339790000, 0, 1680, 7, 0, 0, 0, 23, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798726342830001, 1798726343025, 0, 1798722739791, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726343526, NULL, NULL, 7, 0, 0, 1798726342857, NULL, NULL, '{519725385,931074551,429978979}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726343031000, 1798726343031, 'VIEBUfXGx_Q_F0VA.3', 0, 0, 1798726339867000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726343031, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726343031, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726343081000, 1798726343081, '6VfX7ceACARGGLFg.14', 2, 0, 1798726342887000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798726343081002, 1798726343081, 0, 1798722742888, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726402992, 1798726343582, NULL, 4, 0, 0, 1798726343043, NULL, NULL, '{429978979}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726343615000, 1798726343615, 'RLp6wwXpttqOUYTU.8', 0, 0, 1798726339790000, 0, 1916, 9, 0, 0, 0, 28, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798726343590001, 1798726343615, 0, 1798722739791, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726344116, NULL, NULL, 9, 0, 0, 1798726343615, NULL, NULL, '{519725385,931074551,429978979,1274391983}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726343628000, 1798726343628, '87jWYCTIb_CVMVGF.1', 0, 0, 1798726339867000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726343628, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726343031, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726343672000, 1798726343672, 'vz0A4G_ejyRY1ivQ.3', 2, 0, 1798726342887000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798726343672002, 1798726343672, 0, 1798722742888, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726402992, 1798726344173, NULL, 4, 0, 0, 1798726343043, NULL, NULL, '{429978979,1274391983}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726344217000, 1798726344217, 'dAunm3VJg0LT9FLp.8', 0, 0, 1798726339790000, 0, 2153, 11, 0, 0, 0, 33, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798726344188001, 1798726344217, 0, 1798722739791, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726344718, NULL, NULL, 11, 0, 0, 1798726344217, NULL, NULL, '{519725385,931074551,429978979,1274391983,1719242044}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726344239000, 1798726344239, '_vyduSmeN0fg59DF.1', 0, 0, 1798726339867000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726344239, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726344239, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726344276000, 1798726344276, 'cApacYhqDFpXP6XO.4', 0, 0, 1798726342887000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798726344269002, 1798726344276, 0, 1798722742888, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1798726343069,18}}', NULL, 1798726402992, 1798726344770, NULL, 4, 0, 0, 1798726344255, NULL, NULL, '{1274391983,1719242044}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726344748000, 1798726344748, 'd2phX5CI2bJa141v.5', 0, 0, 1798726339790000, 0, 2405, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798726344727001, 1798726344748, 0, 1798722739791, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726345344, NULL, NULL, 12, 0, 0, 1798726344748, NULL, NULL, '{519725385,931074551,429978979,1274391983,1719242044,1057967086}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726344805000, 1798726344805, '2kgYXIKq-ePO5XQH.4', 0, 0, 1798726342887000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798726344797002, 1798726344805, 0, 1798722742888, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798726343069,18}}', NULL, 1798726402992, 1798726345298, NULL, 4, 0, 0, 1798726344255, NULL, NULL, '{1719242044,1057967086}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726345025000, 1798726345025, 'SMml4pn_Pd36mIVq.2', 0, 0, 1798726339790000, 0, 2405, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798726344727001, 1798726345025, 0, 1798722739791, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726345344, NULL, NULL, 12, 0, 0, 1798726344748, NULL, NULL, '{519725385,931074551,429978979,1274391983,1719242044,1057967086,92444020}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726345053000, 1798726345053, 'NG2VzKa5WT4_Tkc8.2', 1, 0, 1798726342887000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798726345053001, 1798726345053, 0, 1798722742888, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726402992, 1798726345298, NULL, 4, 0, 0, 1798726344255, NULL, NULL, '{92444020}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798726345388000, 1798726345388, 'dWarpTyXZzoXsgSk.1', 0, 0, 1798726339867000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798726345388, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798726339929,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798726345388, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726345542000, 1798726345542, 'FR2rEL-FkBkYfIMc.6', 0, 0, 1798726339790000, 0, 2389, 13, 0, 0, 0, 41, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798726345355001, 1798726345542, 0, 1798722739791, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726346043, NULL, NULL, 13, 0, 0, 1798726345378, NULL, NULL, '{519725385,931074551,429978979,1274391983,1719242044,1057967086,92444020,96439329}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726345569000, 1798726345569, '9s5jRrJjRDJUyudj.12', 0, 0, 1798726342887000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798726345569000, 1798726345378, 0, 1798722742888, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726346338, 1798726346070, NULL, 5, 0, 0, 1798726345337, NULL, NULL, '{92444020}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798726346083000, 1798726346083, 'el25jv5ynPxlbCbq.5', 0, 0, 1798726339790000, 0, 2642, 14, 0, 0, 0, 44, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798726346052001, 1798726346083, 0, 1798722739791, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726347166, NULL, NULL, 14, 0, 0, 1798726346083, NULL, NULL, '{519725385,931074551,429978979,1274391983,1719242044,1057967086,92444020,96439329,390608371}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798726346152000, 1798726346152, 'BX0wCMvAo4esBuVX.5', 0, 0, 1798726342887000, 0, 2953, 6, 0, 0, 0, 26, 22, 16, 6, 0, 0, 0, 0, 0, 0, 0, 1798726346132001, 1798726346152, 0, 1798722742888, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798726346338, NULL, NULL, 6, 0, 0, 1798726346152, NULL, NULL, '{92444020,390608371}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798726346456000, 1798726346456, '3Mf0eJE5OW-ithM_.6', 0, 0, 1798726340883000, 1, 70328, 149, 14, 6, 1418, 516, 471, 315, 121, 0, 0, 0, 0, 0, 14, 0, 1798726342481001, 1798726346456, 0, 1798722740884, 0, 0, false, 0, NULL, 63, 0, 1798726461137, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,64,1798726346449,515},{1,64,1798726342585,493}}', NULL, 1798726347324, 1798726362482, NULL, 149, 0, 0, 1798726346408, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queues VALUES ('@workflow/bystander', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('ledger', '{"codec":"json"}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/suspect', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/accounts', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
INSERT INTO millrace_store.queues VALUES ('transfers', '{"codec":"json"}', true);
INSERT INTO millrace_store.queues VALUES ('@workflow/lethal', '{"codec":"json","maxDeliveries":1000,"limits":{"maxLength":null,"maxBytes":null,"maxPayloadBytes":4194304,"whenFull":"reject","maxClaimed":null},"retention":{"outcomesMs":0,"maxOutcomes":0},"perKey":{"concurrency":1,"whenFailed":"wait"}}', true);
SELECT pg_catalog.setval('millrace_store.inbox_number_seq', 1, false);
ALTER TABLE ONLY millrace_store.bookings
    ADD CONSTRAINT bookings_pkey PRIMARY KEY (name, key);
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
CREATE INDEX bookings_by_expiry ON millrace_store.bookings USING btree (expires_at);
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
