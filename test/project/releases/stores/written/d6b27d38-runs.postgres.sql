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
      fronts := fronts || (SELECT ARRAY[[rank, turn, place, arrival]] FROM key_queues WHERE queue = s.queue AND is_open AND true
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
  IF s.waiters IS NOT DISTINCT FROM '{}' AND NOT k.is_open AND k.ready > 0 AND has_room THEN s.waiters := NULL; END IF;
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
  skip_keys jsonb := request->'skip_keys'; old_fronts bigint[] := s.fronts; front bigint[];
BEGIN
  s.fence := greatest(s.fence, s.written_at * 1000);
  LOOP
    wanted := least(room - s.claims_granted, least(s.ready - s.held_back, s.max_claimed - s.claimed));
    EXIT WHEN wanted <= 0 OR s.fronts = '{}';
    IF s.has_keys THEN
      SELECT * INTO k FROM key_queues WHERE queue = s.queue AND is_open AND jsonb_exists(skip_keys, key) IS NOT TRUE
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
  -- The fronts have moved past the skipped keys, which the next claim must find.
  IF skip_keys IS NOT NULL AND old_fronts <> '{}' THEN
    FOREACH front SLICE 1 IN ARRAY old_fronts LOOP s.fronts := lower_front(s.fronts, front); END LOOP;
    s.fronts := advance_fronts(s);
  END IF;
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
  IF least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND (waits OR at_start.waiters = '{}') THEN
    IF waits OR s.waiters IS NOT DISTINCT FROM '{}' THEN line := '{}'; END IF;
    IF NOT (s.waiters IS NOT DISTINCT FROM '{}' OR least(at_start.ready - at_start.held_back, at_start.max_claimed - at_start.claimed) > 0 AND at_start.waiters IS NULL) THEN notice := notice_of(s.queue, writer, NULL, NULL, NULL); END IF;
    RETURN;
  END IF;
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
      IF s.has_keys THEN items := items || ARRAY(SELECT key FROM key_queues WHERE queue = s.queue AND is_open AND true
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
      IF had_backlog AND NOT (least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL) THEN PERFORM notify_of_posts(s); END IF;
      IF (abs(s.written_at - s.cleaned_at) >= 1000 OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500)) THEN s := clean_up(s); END IF;
    END IF;
    IF i = 0 THEN s.receipt := sent->>'receipt'; END IF;
    IF i = 0 AND NOT (s.waiters IS NOT DISTINCT FROM '{}') THEN s.waiters := nullif(array_remove(s.waiters, (sent->>'waiter')::int), '{}'); END IF;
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
  moved int; was_held boolean; has_skipped boolean := false; is_changed boolean; results json[];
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
        has_skipped := jsonb_exists(request, 'skip_keys') AND s.claims_granted < room AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0;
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
    IF has_skipped OR writer IS NOT NULL AND NOT (had_backlog[i] AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0) THEN
      woken := move_line(s, at_start[i], writer, waiter, has_skipped OR i = 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0 AND s.claims_granted < room);
      is_changed := is_changed OR woken.line IS DISTINCT FROM s.waiters;
      s.waiters := woken.line;
      has_woken := woken.notice IS NOT NULL;
      IF has_woken THEN notices := notices || woken.notice; END IF;
    END IF;
    IF had_backlog[i] AND NOT (least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL) THEN PERFORM notify_of_posts(s); END IF;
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
    'isHeldBack', s.ready > 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0, 'hasSkipped', has_skipped,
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
INSERT INTO millrace_store.format VALUES (1, 5);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798791369201000, 0, 1, 0, 5, false, 0, NULL, false, NULL, '@run/sent/suspect/go', 1, 1798791368087, 9, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798791373190000, 0, 1, 0, 63, false, 0, NULL, false, NULL, 'checkpoints', 1, 1798791373173, 528, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798791387657000, 0, 0, 0, 17, false, 0, NULL, false, NULL, '@run/attempts/1798791385204001/last', NULL, NULL, NULL, 1798791387657);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798791387849000, 0, 0, 0, 18, false, 0, NULL, false, NULL, 'lethal', NULL, NULL, NULL, 1798791387849);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798791389066000, 0, 0, 0, 19, false, 0, NULL, false, NULL, 'lethal-timed-out', NULL, NULL, NULL, 1798791389066);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798791390007000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'blocked', 1, 1798791373603, 529, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798791390007000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'sleep', 1, 1798791377862, 502, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798791390007000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'between-attempts', 1, 1798791378012, 514, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798791390065000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'not-begun', 1, 1798791390065, 535, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798791390094000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798791390094, 536, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798791390120000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/posted/posts/vote/o2lhY0S4qbwZ-1', 1, 1798791390120, 537, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798791390137000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798791390137, 538, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798791390151000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798791390151, 539, NULL);
INSERT INTO millrace_store.messages VALUES (1798791367769000, 1798791367769, 4163991367770, 2, 1, 4163991367770, 4163991367770, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791367769000, 1798791367769, 4952391367770, 3, 1, 4952391367770, 4952391367770, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336373639352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313336373639357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791367813000, 1798791367813, 4952391367814, 6, 1, 4952391367814, 4952391367814, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336373739312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313336373739303030312c2264656c61794d73223a3933327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791367908000, 1798791367908, 1798791367908, 1, 0, 1798791367908, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'Uqz0w1FgCvDb-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791367960000, 1798791367960, 4952391367961, 11, 1, 4952391367961, 4952391367961, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336373934352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313336373934352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313336373934352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313336373934357d7d2c7b226174223a313739383739313336373934352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313336373934343030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791367970000, 1798791367970, 1798791367970, 2, 0, 1798791367970, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'Uqz0w1FgCvDb-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368002000, 1798791368002, 4163991368003, 2, 1, 4163991368003, 4163991368003, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368002000, 1798791368002, 4952391368003, 3, 1, 4952391368003, 4952391368003, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/h1qgNPrF4yKyIcUL/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336373939352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313336373939357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368002000, 1798791368002, 1457119136539400, 4, 1, 1457119136539400, 1457119136539400, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368026000, 1798791368026, 4952391368027, 6, 1, 4952391368027, 4952391368027, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/h1qgNPrF4yKyIcUL/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336383032322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313336383032313030312c2264656c61794d73223a3937347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368035000, 1798791368035, 1798791368035, 3, 0, 1798791368035, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'Uqz0w1FgCvDb-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f683171674e50724634794b794963554c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368053000, 1798791368053, 2587191368054, 8, 1, 2587191368054, 2587191368054, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313336373939342c22746167223a22683171674e50724634794b794963554c222c22686973746f72794964223a22683171674e50724634794b794963554c222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373139313336383033362c22656e7472794475654174223a313435373131393133363533393339322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368053000, 1798791368053, 4952391368054, 7, 1, 4952391368054, 4952391368054, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/h1qgNPrF4yKyIcUL/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336383033362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313336383033362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313336383033362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791368933000, 1798791368933, 4952391368934, 13, 1, 4952391368934, 4952391368934, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336383839312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313336383839327d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369057000, 1798791369057, 4952391369058, 16, 1, 4952391369058, 4952391369058, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336383938382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313336383938373030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369090000, 1798791369090, 1798791369090, 4, 0, 1798791369090, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'SNMKsOcN4CJ0-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369201000, 1798791368087, 1798791368087, 9, 1, 1798791368087, 1798791369702, 1798791369201001, 1798791369201, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'SFo8MbJTMQEceGu-.1798791369201001', 'vm:10579', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369949000, 1798791369949, 4163991369950, 2, 1, 4163991369950, 4163991369950, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369949000, 1798791369949, 4952391369950, 3, 1, 4952391369950, 4952391369950, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxDpJRRKxSBUZqSH/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336393838372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313336393838377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369949000, 1798791369949, 1457119136297279, 4, 1, 1457119136297279, 1457119136297279, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791369995000, 1798791369995, 4952391369996, 6, 1, 4952391369996, 4952391369996, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxDpJRRKxSBUZqSH/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313336393937342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313336393937333030312c2264656c61794d73223a3933387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370066000, 1798791370066, 1798791370066, 5, 0, 1798791370066, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f717844704a52524b785342555a7153482f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370167000, 1798791370167, 4952391370168, 10, 1, 4952391370168, 4952391370168, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxDpJRRKxSBUZqSH/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303135302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337303135302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337303135302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370167000, 1798791370167, 2587191370168, 11, 1, 2587191370168, 2587191370168, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313336393838362c22746167223a22717844704a52524b785342555a715348222c22686973746f72794964223a22717844704a52524b785342555a715348222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373139313337303135302c22656e7472794475654174223a313435373131393133363239373231362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370226000, 1798791370226, 4163991370227, 13, 1, 4163991370227, 4163991370227, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370226000, 1798791370226, 4952391370227, 14, 1, 4952391370227, 4952391370227, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mOqZkc1im-couzVw/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303231362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303231367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370248000, 1798791370248, 4952391370249, 17, 1, 4952391370249, 4952391370249, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mOqZkc1im-couzVw/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303233352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303233343030312c2264656c61794d73223a3939357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370254000, 1798791370254, 1798791370254, 6, 0, 1798791370254, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f6d4f715a6b6331696d2d636f757a56772f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370260000, 1798791370260, 4952391370261, 18, 1, 4952391370261, 4952391370261, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mOqZkc1im-couzVw/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303235302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337303235302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337303235302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370305000, 1798791370305, 4163991370306, 21, 1, 4163991370306, 4163991370306, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370305000, 1798791370305, 4952391370306, 22, 1, 4952391370306, 4952391370306, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303239352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303239357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370305000, 1798791370305, 1457119136245643, 23, 1, 1457119136245643, 1457119136245643, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370326000, 1798791370326, 4952391370327, 25, 1, 4952391370327, 4952391370327, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303331352c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303331343030312c2264656c61794d73223a3834377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370333000, 1798791370333, 1798791370333, 7, 0, 1798791370333, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f497431334554436c55463375304354552f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370340000, 1798791370340, 4952391370341, 26, 1, 4952391370341, 4952391370341, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303332382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383739313337303332382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370399000, 1798791370399, 4952391370400, 29, 1, 4952391370400, 4952391370400, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/HReROmZRCQtI-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370399000, 1798791370399, 4952391370400, 30, 1, 4952391370400, 4952391370400, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303338322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f485265524f6d5a52435174492d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337303338322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f485265524f6d5a52435174492d31227d7d2c7b226174223a313739383739313337303338322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303338327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370425000, 1798791370425, 1798791370425, 8, 0, 1798791370425, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f497431334554436c55463375304354552f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370441000, 1798791370441, 4952391370442, 33, 1, 4952391370442, 4952391370442, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303432322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383739313337303432322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370412000, 1798791370412, 4952391370413, 32, 1, 4952391370413, 4952391370413, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303430362c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303430353030312c2264656c61794d73223a3932387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370930000, 1798791370930, 1798791370930, 21, 0, 1798791370930, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f55313655336974443261564b6437364c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370937000, 1798791370937, 4163991370938, 118, 1, 4163991370938, 4163991370938, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370937000, 1798791370937, 4952391370938, 119, 1, 4952391370938, 4952391370938, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303835382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370937000, 1798791370937, 1457119136219984, 120, 1, 1457119136219984, 1457119136219984, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370937000, 1798791370937, 4952391370938, 122, 1, 4952391370938, 4952391370938, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303838332c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383739313337303838332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303838337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370962000, 1798791370962, 4952391370963, 124, 1, 4952391370963, 4952391370963, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303932352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383739313337303932352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303932357d7d2c7b226174223a313739383739313337303932352c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303838323030322c2264656c61794d73223a3839347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370976000, 1798791370976, 4952391370977, 125, 1, 4952391370977, 4952391370977, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303931362c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383739313337303931362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303931367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371005000, 1798791371005, 1798791371005, 23, 0, 1798791371005, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5f6f71455a7434556165764c2d736b722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371051000, 1798791371051, 4952391371052, 140, 1, 4952391371052, 4952391371052, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313031382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383739313337313031382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313031387d7d2c7b226174223a313739383739313337313031382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303939323030312c2264656c61794d73223a3937367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 175, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xyCWbDpFEOM2asMU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 178, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7vQuoxw9MjGz_uN9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372021000, 1798791372021, 4952391372022, 397, 1, 4952391372022, 4952391372022, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313939302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313939307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372021000, 1798791372021, 1457119136031392, 398, 1, 1457119136031392, 1457119136031392, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372070000, 1798791372070, 1798791372070, 68, 0, 1798791372070, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f476539674f49326e784d7036436744592f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372151000, 1798791372151, 1798791372151, 69, 0, 1798791372151, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f655165554d6c62715f594d5636366f322f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372151000, 1798791372151, 1798791372151, 70, 0, 1798791372151, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6279612d774b686b796c632d615568572f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372173000, 1798791372173, 4952391372174, 420, 1, 4952391372174, 4952391372174, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370521000, 1798791370521, 4952391370522, 41, 1, 4952391370522, 4952391370522, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303439317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370521000, 1798791370521, 4952391370522, 45, 1, 4952391370522, 4952391370522, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303439317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370521000, 1798791370521, 4952391370522, 49, 1, 4952391370522, 4952391370522, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303439317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370521000, 1798791370521, 4952391370522, 53, 1, 4952391370522, 4952391370522, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303439317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370521000, 1798791370521, 4952391370522, 57, 1, 4952391370522, 4952391370522, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303439312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303439317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370564000, 1798791370564, 4952391370565, 60, 1, 4952391370565, 4952391370565, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303534312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030312c2264656c61794d73223a3835327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370564000, 1798791370564, 4952391370565, 61, 1, 4952391370565, 4952391370565, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303534312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370564000, 1798791370564, 4952391370565, 62, 1, 4952391370565, 4952391370565, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303534312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370564000, 1798791370564, 4952391370565, 63, 1, 4952391370565, 4952391370565, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303534312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370564000, 1798791370564, 4952391370565, 64, 1, 4952391370565, 4952391370565, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303534312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370573000, 1798791370573, 1798791370573, 9, 0, 1798791370573, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f55313655336974443261564b6437364c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370573000, 1798791370573, 1798791370573, 10, 0, 1798791370573, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5f6f71455a7434556165764c2d736b722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370573000, 1798791370573, 1798791370573, 11, 0, 1798791370573, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f4633544c6d47664966567a48674437432f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370573000, 1798791370573, 1798791370573, 12, 0, 1798791370573, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4d586b306e5661526972654e582d59692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370573000, 1798791370573, 1798791370573, 13, 0, 1798791370573, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6268395a7a4a75535364375764376c412f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370589000, 1798791370589, 4952391370590, 65, 1, 4952391370590, 4952391370590, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337303537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303537337d7d2c7b226174223a313739383739313337303537332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370589000, 1798791370589, 4952391370590, 66, 1, 4952391370590, 4952391370590, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337303537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303537337d7d2c7b226174223a313739383739313337303537332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370589000, 1798791370589, 4952391370590, 67, 1, 4952391370590, 4952391370590, NULL, NULL, NULL, NULL, 1, 758, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337303537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303537337d7d2c7b226174223a313739383739313337303537332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030332c2264656c61794d73223a3831357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370589000, 1798791370589, 4952391370590, 68, 1, 4952391370590, 4952391370590, NULL, NULL, NULL, NULL, 1, 758, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337303537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303537337d7d2c7b226174223a313739383739313337303537332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030342c2264656c61794d73223a3938307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370589000, 1798791370589, 4952391370590, 69, 1, 4952391370590, 4952391370590, NULL, NULL, NULL, NULL, 1, 758, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337303537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303537337d7d2c7b226174223a313739383739313337303537332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030352c2264656c61794d73223a3939317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370592000, 1798791370592, 1798791370592, 14, 0, 1798791370592, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f55313655336974443261564b6437364c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370592000, 1798791370592, 1798791370592, 15, 0, 1798791370592, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5f6f71455a7434556165764c2d736b722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370592000, 1798791370592, 1798791370592, 16, 0, 1798791370592, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f4633544c6d47664966567a48674437432f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370592000, 1798791370592, 1798791370592, 17, 0, 1798791370592, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4d586b306e5661526972654e582d59692f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370592000, 1798791370592, 1798791370592, 18, 0, 1798791370592, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6268395a7a4a75535364375764376c412f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370608000, 1798791370608, 4952391370609, 70, 1, 4952391370609, 4952391370609, NULL, NULL, NULL, NULL, 1, 738, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303539312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337303539312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303539317d7d2c7b226174223a313739383739313337303539312c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303534303030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370608000, 1798791370608, 4952391370609, 72, 1, 4952391370609, 4952391370609, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303539312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383739313337303539312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370608000, 1798791370608, 4952391370609, 76, 1, 4952391370609, 4952391370609, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303539312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383739313337303539312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370608000, 1798791370608, 4952391370609, 80, 1, 4952391370609, 4952391370609, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303539312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383739313337303539312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370608000, 1798791370608, 4952391370609, 84, 1, 4952391370609, 4952391370609, NULL, NULL, NULL, NULL, 1, 566, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303539312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337303539312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370647000, 1798791370647, 1798791370647, 19, 0, 1798791370647, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5f6f71455a7434556165764c2d736b722f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370712000, 1798791370712, 4952391370713, 91, 1, 4952391370713, 4952391370713, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303639392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383739313337303639392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303639397d7d2c7b226174223a313739383739313337303639392c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303639383030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370727000, 1798791370727, 1798791370727, 20, 0, 1798791370727, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5f6f71455a7434556165764c2d736b722f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370821000, 1798791370821, 4163991370822, 101, 1, 4163991370822, 4163991370822, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370821000, 1798791370821, 4952391370822, 102, 1, 4952391370822, 4952391370822, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303738322c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370821000, 1798791370821, 1457119136219944, 103, 1, 1457119136219944, 1457119136219944, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370877000, 1798791370877, 4952391370878, 110, 1, 4952391370878, 4952391370878, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303833372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303833377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371022000, 1798791371022, 1798791371022, 24, 0, 1798791371022, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f4633544c6d47664966567a48674437432f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371026000, 1798791371026, 2587191371027, 138, 1, 2587191371027, 2587191371027, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303439302c22746167223a225f6f71455a7434556165764c2d736b72222c22686973746f72794964223a225f6f71455a7434556165764c2d736b72222c226279746573223a333430302c226e65787450617274223a31302c2277616b654174223a323538373139313337313030342c22656e7472794475654174223a313435373131393133363231393930342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370742000, 1798791370742, 4952391370743, 95, 1, 4952391370743, 4952391370743, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303733342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383739313337303733342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370860000, 1798791370860, 4163991370861, 106, 1, 4163991370861, 4163991370861, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370860000, 1798791370860, 4952391370861, 107, 1, 4952391370861, 4952391370861, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303830362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370860000, 1798791370860, 1457119136219959, 108, 1, 1457119136219959, 1457119136219959, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370895000, 1798791370895, 4163991370896, 113, 1, 4163991370896, 4163991370896, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370895000, 1798791370895, 4952391370896, 114, 1, 4952391370896, 4952391370896, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303833372c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370895000, 1798791370895, 1457119136219963, 115, 1, 1457119136219963, 1457119136219963, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370915000, 1798791370915, 4952391370916, 117, 1, 4952391370916, 4952391370916, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303838332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303838323030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370978000, 1798791370978, 1798791370978, 22, 0, 1798791370978, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f55313655336974443261564b6437364c2e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791370992000, 1798791370992, 4952391370993, 127, 1, 4952391370993, 4952391370993, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303935332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303935323030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371003000, 1798791371003, 4952391371004, 129, 1, 4952391371004, 4952391371004, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303931362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371003000, 1798791371003, 2587191371004, 133, 1, 2587191371004, 2587191371004, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303439302c22746167223a2255313655336974443261564b6437364c222c22686973746f72794964223a2255313655336974443261564b6437364c222c226279746573223a323239342c226e65787450617274223a392c2277616b654174223a323538373139313337303937332c22656e7472794475654174223a313435373131393133363231393930342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371003000, 1798791371003, 4952391371004, 132, 1, 4952391371004, 4952391371004, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U16U3itD2aVKd76L/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303937332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383739313337303937332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371003000, 1798791371003, 4952391371004, 134, 1, 4952391371004, 4952391371004, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303935332c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383739313337303935332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337303935337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371003000, 1798791371003, 4952391371004, 136, 1, 4952391371004, 4952391371004, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337303939332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337303939323030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371079000, 1798791371079, 4952391371080, 144, 1, 4952391371080, 4952391371080, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313036352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313036343030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371090000, 1798791371090, 2587191371091, 146, 1, 2587191371091, 2587191371091, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303439302c22746167223a224633544c6d47664966567a4867443743222c22686973746f72794964223a224633544c6d47664966567a4867443743222c226279746573223a323337382c226e65787450617274223a392c2277616b654174223a323538373139313337313036382c22656e7472794475654174223a313435373131393133363231393930342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371090000, 1798791371090, 4952391371091, 145, 1, 4952391371091, 4952391371091, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/F3TLmGfIfVzHgD7C/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313036382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383739313337313036382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371090000, 1798791371090, 4952391371091, 147, 1, 4952391371091, 4952391371091, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313036372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383739313337313036372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371094000, 1798791371094, 4952391371095, 149, 1, 4952391371095, 4952391371095, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313038362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383739313337313038362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313038367d7d2c7b226174223a313739383739313337313038362c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313036343030312c2264656c61794d73223a3839357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371110000, 1798791371110, 4952391371111, 150, 1, 4952391371111, 4952391371111, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313130342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383739313337313130342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371026000, 1798791371026, 4952391371027, 137, 1, 4952391371027, 4952391371027, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_oqEZt4UaevL-skr/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383739313337313030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313030347d7d2c7b226174223a313739383739313337313030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383739313337313030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313030347d7d2c7b226174223a313739383739313337313030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383739313337313030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371040000, 1798791371040, 4952391371041, 139, 1, 4952391371041, 4952391371041, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313030342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313030333030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371053000, 1798791371053, 1798791371053, 25, 0, 1798791371053, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4d586b306e5661526972654e582d59692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371063000, 1798791371063, 1798791371063, 26, 0, 1798791371063, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f4633544c6d47664966567a48674437432e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371077000, 1798791371077, 1798791371077, 27, 0, 1798791371077, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4d586b306e5661526972654e582d59692e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371087000, 1798791371087, 1798791371087, 28, 0, 1798791371087, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6268395a7a4a75535364375764376c412f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371103000, 1798791371103, 1798791371103, 29, 0, 1798791371103, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6268395a7a4a75535364375764376c412e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 30, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f7879435762447046454f4d3261734d552f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 31, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f377651756f7877394d6a477a5f754e392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 32, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f73322d2d414656557a616b2d516a58742f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 33, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f3254615a666d474b57396c4a516c467a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 34, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4f434c4b5879756378446e626b6e55592f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 35, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f764a4f4c4e6f6566344362774b6b56432f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 36, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f65595a3253447968444b78485a63566e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 37, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f6e63327a6d2d6a36397247497761364a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 38, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f316d5542714641334f5f3851626c72562f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 39, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f78715441575467477a5550654f614d6e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 40, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f325a4a5f545a4d39492d785878377a592f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 41, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f4930475a54346637644a374b333873782f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 42, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f357a312d5164335a6f50376c306158772f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371461000, 1798791371461, 1798791371461, 43, 0, 1798791371461, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f5153516c59307338455134615f4e5a762f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371503000, 1798791371503, 4952391371504, 256, 1, 4952391371504, 4952391371504, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ffX-xsgvgR_TdkxP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313431392c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383739313337313431392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383739313337313431392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313431397d7d2c7b226174223a313739383739313337313431392c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031312c2264656c61794d73223a3833337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 258, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MgLz6-iw7WF-01Nq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313436362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313436367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371051000, 1798791371051, 4952391371052, 141, 1, 4952391371052, 4952391371052, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313030342c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383739313337313030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371064000, 1798791371064, 4952391371065, 143, 1, 4952391371065, 4952391371065, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313034332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383739313337313034332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313034337d7d2c7b226174223a313739383739313337313034332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313030333030322c2264656c61794d73223a3939317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 261, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xyCWbDpFEOM2asMU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 262, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7vQuoxw9MjGz_uN9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 4952391372374, 445, 1, 4952391372374, 4952391372374, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/HReROmZRCQtI-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 4952391372374, 446, 1, 4952391372374, 4952391372374, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323335302c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f485265524f6d5a52435174492d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323335302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f485265524f6d5a52435174492d34227d7d2c7b226174223a313739383739313337323335302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323335307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 4952391372374, 448, 1, 4952391372374, 4952391372374, NULL, NULL, NULL, NULL, 1, 364, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yW_Yvua3aHNy8GEg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323335302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337323335302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337323335302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 1798791432374, 449, 1, 1798791432374, 1798791432374, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383739313433323335302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383739313337323133332c22746167223a2279575f597675613361484e7938474567222c22686973746f72794964223a2279575f597675613361484e7938474567222c226279746573223a3630312c226e65787450617274223a332c2277616b654174223a313739383739313433323335302c22656e7472794475654174223a313435373131393133363030393630302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372409000, 1798791372409, 1798791372409, 75, 0, 1798791372409, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6279612d774b686b796c632d615568572f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372420000, 1798791372420, 2587191372421, 454, 1, 2587191372421, 2587191372421, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337323030372c22746167223a226279612d774b686b796c632d61556857222c22686973746f72794964223a226279612d774b686b796c632d61556857222c226279746573223a323233342c226e65787450617274223a372c2277616b654174223a323538373139313337323431322c22656e7472794475654174223a333730383931383934393635393133362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337323431327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372420000, 1798791372420, 4952391372421, 452, 1, 4952391372421, 4952391372421, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323431322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383739313337323431322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372420000, 1798791372420, 3708918949659145, 453, 1, 3708918949659145, 3708918949659145, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372497000, 1798791372497, 4952391372498, 461, 1, 4952391372498, 4952391372498, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/HReROmZRCQtI-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372497000, 1798791372497, 4952391372498, 462, 1, 4952391372498, 4952391372498, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323438382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f485265524f6d5a52435174492d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323438382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f485265524f6d5a52435174492d35227d7d2c7b226174223a313739383739313337323438382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323438387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 181, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313234362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 184, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 187, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OCLKXyucxDnbknUY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 190, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 191, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vJOLNoef4CbwKkVC/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 192, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 194, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 195, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eYZ2SDyhDKxHZcVn/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 196, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 198, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 199, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nc2zm-j69rGIwa6J/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 200, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 202, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 203, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 204, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 277, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nc2zm-j69rGIwa6J/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 280, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a2278715441575467477a5550654f614d6e222c22686973746f72794964223a2278715441575467477a5550654f614d6e222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373139313337313435352c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 279, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xqTAWTgGzUPeOaMn/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 282, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323339313337313234362c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a225153516c59307338455134615f4e5a76222c22686973746f72794964223a225153516c59307338455134615f4e5a76222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373139313337313435352c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 281, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QSQlY0s8EQ4a_NZv/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372511000, 1798791372511, 4952391372512, 466, 1, 4952391372512, 4952391372512, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323530362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323530353030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372511000, 1798791372511, 4952391372512, 467, 1, 4952391372512, 4952391372512, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 206, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 207, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ffX-xsgvgR_TdkxP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 208, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 210, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 211, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xqTAWTgGzUPeOaMn/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 212, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 214, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 215, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2ZJ_TZM9I-xXx7zY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 216, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 218, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 219, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I0GZT4f7dJ7K38sx/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 220, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 222, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 223, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5z1-Qd3ZoP7l0aXw/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136125742, 224, 1, 1457119136125742, 1457119136125742, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4163991371292, 226, 1, 4163991371292, 4163991371292, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 227, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QSQlY0s8EQ4a_NZv/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323339313337313234362c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313234362c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 1457119136126894, 228, 1, 1457119136126894, 1457119136126894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 3708918949771965, 295, 1, 3708918949771965, 3708918949771965, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 2587191371592, 300, 1, 2587191371592, 2587191371592, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a22377651756f7877394d6a477a5f754e39222c22686973746f72794964223a22377651756f7877394d6a477a5f754e39222c226279746573223a313230362c226e65787450617274223a342c2277616b654174223a323538373139313337313533312c22656e7472794475654174223a333730383931383934393737313930342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313533317d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 4952391371592, 298, 1, 4952391371592, 4952391371592, NULL, NULL, NULL, NULL, 1, 566, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7vQuoxw9MjGz_uN9/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313533312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313533312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 3708918949771965, 299, 1, 3708918949771965, 3708918949771965, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371668000, 1798791371668, 1798791371668, 51, 0, 1798791371668, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f386c515875624c4331433655627556642f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371668000, 1798791371668, 1798791371668, 52, 0, 1798791371668, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d547a46646f315a6f4d663378357477362d302d302f4d674c7a362d69773757462d30314e712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371668000, 1798791371668, 1798791371668, 53, 0, 1798791371668, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f73322d2d414656557a616b2d516a58742f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371741000, 1798791371741, 4952391371742, 334, 1, 4952391371742, 4952391371742, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313638372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313638363030312c2264656c61794d73223a3833357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371741000, 1798791371741, 4952391371742, 335, 1, 4952391371742, 4952391371742, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313638372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313638363030322c2264656c61794d73223a3930367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371291000, 1798791371291, 4952391371292, 231, 1, 4952391371292, 4952391371292, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/TzFdo1ZoMf3x5tw6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313234362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 1798791371640, 2, 0, 1798791371640, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/2ZJ_TZM9I-xXx7zY/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 1798791371640, 3, 0, 1798791371640, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/2ZJ_TZM9I-xXx7zY/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 301, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lQXubLC1C6UbuVd/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313536313030332c2264656c61794d73223a3838327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 302, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MgLz6-iw7WF-01Nq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313536313030352c2264656c61794d73223a3836317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 304, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313536327d7d2c7b226174223a313739383739313337313536322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313536313030387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4163991371641, 306, 1, 4163991371641, 4163991371641, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371828000, 1798791371640, 1798791371640, 1, 0, 1798791371640, NULL, NULL, NULL, 1, 1798791371828, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/2ZJ_TZM9I-xXx7zY/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022');
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 236, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xyCWbDpFEOM2asMU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030322c2264656c61794d73223a3832367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 237, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7vQuoxw9MjGz_uN9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030332c2264656c61794d73223a3836397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 238, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 239, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 240, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OCLKXyucxDnbknUY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 241, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vJOLNoef4CbwKkVC/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030372c2264656c61794d73223a313030307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 242, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eYZ2SDyhDKxHZcVn/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030382c2264656c61794d73223a3837367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 243, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nc2zm-j69rGIwa6J/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030392c2264656c61794d73223a3835367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 244, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031302c2264656c61794d73223a3837317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 245, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ffX-xsgvgR_TdkxP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031312c2264656c61794d73223a3831387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 246, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xqTAWTgGzUPeOaMn/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031322c2264656c61794d73223a3937327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 247, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2ZJ_TZM9I-xXx7zY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031332c2264656c61794d73223a3939347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 248, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I0GZT4f7dJ7K38sx/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031342c2264656c61794d73223a3930307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 249, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5z1-Qd3ZoP7l0aXw/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031352c2264656c61794d73223a3838387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 250, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QSQlY0s8EQ4a_NZv/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031362c2264656c61794d73223a3839357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371741000, 1798791371741, 4952391371742, 336, 1, 4952391371742, 4952391371742, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313638372c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313638363030337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 4952391371754, 337, 1, 4952391371754, 4952391371754, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nhmGQV2v85DhVW1c/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313639362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313639362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373202000, 1798791373202, 4952391373203, 530, 1, 4952391373203, 4952391373203, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jpIktuJx9c6BXw6e/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333139312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337333139303030312c2264656c61794d73223a3932397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4163991371416, 251, 1, 4163991371416, 4163991371416, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 4952391371416, 252, 1, 4952391371416, 4952391371416, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lQXubLC1C6UbuVd/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313334362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313334367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371415000, 1798791371415, 1457119136119238, 253, 1, 1457119136119238, 1457119136119238, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 44, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f7879435762447046454f4d3261734d552f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 45, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f377651756f7877394d6a477a5f754e392f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 46, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f3254615a666d474b57396c4a516c467a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 47, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f4930475a54346637644a374b333873782f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 48, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f357a312d5164335a6f50376c306158772f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371549000, 1798791371549, 1798791371549, 49, 0, 1798791371549, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4f434c4b5879756378446e626b6e55592f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 4952391371592, 288, 1, 4952391371592, 4952391371592, NULL, NULL, NULL, NULL, 1, 738, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313533312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313533312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313533317d7d2c7b226174223a313739383739313337313533312c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 2587191371592, 292, 1, 2587191371592, 2587191371592, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a224f434c4b5879756378446e626b6e5559222c22686973746f72794964223a224f434c4b5879756378446e626b6e5559222c226279746573223a313232312c226e65787450617274223a342c2277616b654174223a323538373139313337313533312c22656e7472794475654174223a333730383931383934393737313930342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313533317d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 4952391371592, 290, 1, 4952391371592, 4952391371592, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OCLKXyucxDnbknUY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313533312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383739313337313533312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 3708918949771965, 291, 1, 3708918949771965, 3708918949771965, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 2587191371592, 296, 1, 2587191371592, 2587191371592, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a227879435762447046454f4d3261734d55222c22686973746f72794964223a227879435762447046454f4d3261734d55222c226279746573223a313230362c226e65787450617274223a342c2277616b654174223a323538373139313337313533312c22656e7472794475654174223a333730383931383934393737313930342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313533317d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371591000, 1798791371591, 4952391371592, 294, 1, 4952391371592, 4952391371592, NULL, NULL, NULL, NULL, 1, 566, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xyCWbDpFEOM2asMU/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313533312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313533312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 263, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 264, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/I0GZT4f7dJ7K38sx/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031342c2264656c61794d73223a3932337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 265, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5z1-Qd3ZoP7l0aXw/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 266, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 758, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OCLKXyucxDnbknUY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313435357d7d2c7b226174223a313739383739313337313435352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353030362c2264656c61794d73223a3830377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 267, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 1798791431519, 268, 1, 1798791431519, 1798791431519, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/1mUBqFA3O_8QblrV/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f316d5542714641334f5f3851626c72562f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 269, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22726573746172746564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 271, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2ZJ_TZM9I-xXx7zY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 274, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a22764a4f4c4e6f6566344362774b6b5643222c22686973746f72794964223a22764a4f4c4e6f6566344362774b6b5643222c226279746573223a3630332c226e65787450617274223a332c2277616b654174223a323538373139313337313435352c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 273, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vJOLNoef4CbwKkVC/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 276, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a2265595a3253447968444b78485a63566e222c22686973746f72794964223a2265595a3253447968444b78485a63566e222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373139313337313435352c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 275, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eYZ2SDyhDKxHZcVn/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313435352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313435352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 278, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a226e63327a6d2d6a36397247497761364a222c22686973746f72794964223a226e63327a6d2d6a36397247497761364a222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373139313337313435352c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371919000, 1798791371919, 4952391371920, 386, 1, 4952391371920, 4952391371920, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7owLL8r9XXd4j1d5/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313930302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313839393030312c2264656c61794d73223a3932337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371928000, 1798791371928, 4952391371929, 388, 1, 4952391371929, 4952391371929, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-xlkGxE-w0FE-N8V/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313930302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383739313337313930302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313930307d7d2c7b226174223a313739383739313337313930302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313839393030322c2264656c61794d73223a3833387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373233000, 1798791373233, 1798791393234, 532, 1, 1798791393234, 1798791393234, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791372133001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337323133333030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 283, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 508, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313435352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 2587191371519, 287, 1, 2587191371519, 2587191371519, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a226666582d7873677667525f54646b7850222c22686973746f72794964223a226666582d7873677667525f54646b7850222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373139313337313438362c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371518000, 1798791371518, 4952391371519, 286, 1, 4952391371519, 4952391371519, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ffX-xsgvgR_TdkxP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313438362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2238353339316234622d303262642d343863392d386336392d6461326136376561313139392c313739383739313337313431392c37666162363666302d303233392d346134642d383165612d3866333337376232383432642c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383739313337313438362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371613000, 1798791371613, 1798791371613, 50, 0, 1798791371613, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f3254615a666d474b57396c4a516c467a2f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371673000, 1798791371673, 4952391371674, 324, 1, 4952391371674, 4952391371674, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313536327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371686000, 1798791371686, 4952391371687, 326, 1, 4952391371687, 4952391371687, NULL, NULL, NULL, NULL, 1, 311, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313631332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383739313337313631332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313631337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371686000, 1798791371686, 4952391371687, 328, 1, 4952391371687, 4952391371687, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-xlkGxE-w0FE-N8V/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313634312c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313634303030347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371686000, 1798791371686, 4952391371687, 329, 1, 4952391371687, 4952391371687, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nhmGQV2v85DhVW1c/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313634312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313634303030352c2264656c61794d73223a3931307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371701000, 1798791371701, 4952391371702, 331, 1, 4952391371702, 4952391371702, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MgLz6-iw7WF-01Nq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313636362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313636362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313636367d7d2c7b226174223a313739383739313337313636362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313536313030357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 307, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-xlkGxE-w0FE-N8V/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313536322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383739313337313536322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313536327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4163991371641, 310, 1, 4163991371641, 4163991371641, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 311, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nhmGQV2v85DhVW1c/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313536327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 1457119136106447, 312, 1, 1457119136106447, 1457119136106447, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4163991371641, 314, 1, 4163991371641, 4163991371641, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 315, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313536322c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 1457119136101583, 316, 1, 1457119136101583, 1457119136101583, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 2587191371641, 319, 1, 2587191371641, 2587191371641, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031342c2264656c61794d73223a3932337d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a224930475a54346637644a374b33387378222c22686973746f72794964223a224930475a54346637644a374b33387378222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373139313337313536342c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 2587191371641, 321, 1, 2587191371641, 2587191371641, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337313334353031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313232362c22746167223a22357a312d5164335a6f50376c30615877222c22686973746f72794964223a22357a312d5164335a6f50376c30615877222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373139313337313536342c22656e7472794475654174223a313435373131393133363132353639362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371640000, 1798791371640, 4952391371641, 322, 1, 4952391371641, 4952391371641, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2ZJ_TZM9I-xXx7zY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313536322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371705000, 1798791371705, 1798791371705, 54, 0, 1798791371705, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f2d786c6b4778452d773046452d4e38562f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371705000, 1798791371705, 1798791371705, 55, 0, 1798791371705, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f6e686d475156327638354468565731632f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371717000, 1798791371717, 1798791371717, 56, 0, 1798791371717, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d547a46646f315a6f4d663378357477362d302d302f4d674c7a362d69773757462d30314e712f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371752000, 1798791371752, 1798791371752, 57, 0, 1798791371752, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f655165554d6c62715f594d5636366f322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371752000, 1798791371752, 1798791371752, 58, 0, 1798791371752, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f7a4169524c31324965366856616c576c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371752000, 1798791371752, 1798791371752, 59, 0, 1798791371752, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f3254615a666d474b57396c4a516c467a2f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371825000, 1798791371825, 4952391371826, 367, 1, 4952391371826, 4952391371826, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/TzFdo1ZoMf3x5tw6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313737352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383739313337313737352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371825000, 1798791371825, 3708918949740723, 368, 1, 3708918949740723, 3708918949740723, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371701000, 1798791371701, 4952391371702, 332, 1, 4952391371702, 4952391371702, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lQXubLC1C6UbuVd/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313636362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313636362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313636362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383739313337313636377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371796000, 1798791371796, 1798791371796, 60, 0, 1798791371796, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f655165554d6c62715f594d5636366f322f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371796000, 1798791371796, 1798791371796, 61, 0, 1798791371796, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f73322d2d414656557a616b2d516a58742f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371809000, 1798791371809, 1798791371809, 62, 0, 1798791371809, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f325a4a5f545a4d39492d785878377a592f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371872000, 1798791371872, 1798791371872, 64, 0, 1798791371872, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f386c515875624c4331433655627556642f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371930000, 1798791371930, 1798791371930, 65, 0, 1798791371930, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d6e686d475156327638354468565731632d312d302f376f774c4c387239585864346a3164352f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371937000, 1798791371937, 1798791371937, 66, 0, 1798791371937, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f2d786c6b4778452d773046452d4e38562f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371964000, 1798791371964, 1798791371964, 67, 0, 1798791371964, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d6e686d475156327638354468565731632d312d302f376f774c4c387239585864346a3164352f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372046000, 1798791372046, 2587191372047, 401, 1, 2587191372047, 2587191372047, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-nhmGQV2v85DhVW1c-1-0', 'delayed', 'run-nhmGQV2v85DhVW1c-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f6e686d475156327638354468565731632f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337313839393030312c2264656c61794d73223a3835397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313830302c22746167223a22376f774c4c387239585864346a316435222c22686973746f72794964223a22376f774c4c387239585864346a316435222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373139313337323030382c22656e7472794475654174223a313435373131393133363035323232342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372060000, 1798791372060, 4952391372061, 403, 1, 4952391372061, 4952391372061, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323033322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323033313030332c2264656c61794d73223a3935387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372069000, 1798791372069, 4952391372070, 404, 1, 4952391372070, 4952391372070, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/HReROmZRCQtI-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372069000, 1798791372069, 4952391372070, 405, 1, 4952391372070, 4952391372070, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323033322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f485265524f6d5a52435174492d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323033322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f485265524f6d5a52435174492d32227d7d2c7b226174223a313739383739313337323033322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323033327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 4952391371754, 339, 1, 4952391371754, 4952391371754, NULL, NULL, NULL, NULL, 1, 508, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-xlkGxE-w0FE-N8V/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313639362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 2583019042956346, 340, 1, 2583019042956346, 2583019042956346, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 2587191371754, 346, 1, 2587191371754, 2587191371754, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-TzFdo1ZoMf3x5tw6-0-0', 'delayed', 'run-TzFdo1ZoMf3x5tw6-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f547a46646f315a6f4d663378357477362f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313239312c22746167223a224d674c7a362d69773757462d30314e71222c22686973746f72794964223a224d674c7a362d69773757462d30314e71222c226279746573223a313230362c226e65787450617274223a342c2277616b654174223a323538373139313337313730392c22656e7472794475654174223a333730383931383934393734393132302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313730397d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 4952391371754, 344, 1, 4952391371754, 4952391371754, NULL, NULL, NULL, NULL, 1, 566, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MgLz6-iw7WF-01Nq/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313730392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313730392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371753000, 1798791371753, 3708918949749165, 345, 1, 3708918949749165, 3708918949749165, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-TzFdo1ZoMf3x5tw6-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 347, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 348, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lQXubLC1C6UbuVd/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313734322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383739313337313636372c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383739313337313734322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313734327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 351, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 776, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313734322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337313734322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313734327d7d2c7b226174223a313739383739313337313734322c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313734313030317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 353, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313734372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313734372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313734377d7d2c7b226174223a313739383739313337313734372c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313638363030312c2264656c61794d73223a3935347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 2587191371790, 355, 1, 2587191371790, 2587191371790, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a227a4169524c31324965366856616c576c222c22686973746f72794964223a22316d5542714641334f5f3851626c7256222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373139313337313734372c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383739313337313435357d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 354, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1mUBqFA3O_8QblrV/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313734372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313734372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313734372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 2587191371790, 359, 1, 2587191371790, 2587191371790, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a223254615a666d474b57396c4a516c467a222c22686973746f72794964223a223254615a666d474b57396c4a516c467a222c226279746573223a313938322c226e65787450617274223a372c2277616b654174223a323538373139313337313734372c22656e7472794475654174223a333730383931383934393734343235362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313734377d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 4952391371790, 357, 1, 4952391371790, 4952391371790, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2TaZfmGKW9lJQlFz/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313734372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383739313337313734372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371789000, 1798791371789, 3708918949744299, 358, 1, 3708918949744299, 3708918949744299, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371800000, 1798791371800, 1798791431801, 362, 1, 1798791431801, 1798791431801, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383739313433313737352c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383739313337313337372c22746167223a226e686d47515632763835446856573163222c22686973746f72794964223a226e686d47515632763835446856573163222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383739313433313737352c22656e7472794475654174223a313435373131393133363130363336382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371800000, 1798791371800, 4952391371801, 361, 1, 4952391371801, 4952391371801, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nhmGQV2v85DhVW1c/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313737352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371800000, 1798791371800, 4952391371801, 364, 1, 4952391371801, 4952391371801, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-xlkGxE-w0FE-N8V/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313737352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313737357d7d2c7b226174223a313739383739313337313737352c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313737343030322c2264656c61794d73223a3831387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371817000, 1798791371817, 1798791371817, 63, 0, 1798791371817, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f2d786c6b4778452d773046452d4e38562f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372021000, 1798791372021, 4163991372022, 396, 1, 4163991372022, 4163991372022, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371825000, 1798791371825, 2587191371826, 369, 1, 2587191371826, 2587191371826, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a22547a46646f315a6f4d66337835747736222c22686973746f72794964223a22547a46646f315a6f4d66337835747736222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373139313337313737352c22656e7472794475654174223a333730383931383934393734303637322c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313737357d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371840000, 1798791371840, 4952391371841, 372, 1, 4952391371841, 4952391371841, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313738372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371859000, 1798791371859, 4952391371860, 374, 1, 4952391371860, 4952391371860, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8lQXubLC1C6UbuVd/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313830312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313830303030312c2264656c61794d73223a3933337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371870000, 1798791371870, 4163991371871, 375, 1, 4163991371871, 4163991371871, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-nhmGQV2v85DhVW1c-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371870000, 1798791371870, 4952391371871, 376, 1, 4952391371871, 4952391371871, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7owLL8r9XXd4j1d5/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313830312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313830317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371870000, 1798791371870, 1457119136052294, 377, 1, 1457119136052294, 1457119136052294, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-nhmGQV2v85DhVW1c-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371905000, 1798791371905, 4952391371906, 381, 1, 4952391371906, 4952391371906, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/s2--AFVUzak-QjXt/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313836302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383739313337313836302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371905000, 1798791371905, 3708918949729838, 382, 1, 3708918949729838, 3708918949729838, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371905000, 1798791371905, 2587191371906, 383, 1, 2587191371906, 2587191371906, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313231372c22746167223a2273322d2d414656557a616b2d516a5874222c22686973746f72794964223a2273322d2d414656557a616b2d516a5874222c226279746573223a323039332c226e65787450617274223a362c2277616b654174223a323538373139313337313836302c22656e7472794475654174223a333730383931383934393732393739322c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337313836307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371919000, 1798791371919, 4952391371920, 384, 1, 4952391371920, 4952391371920, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/2ZJ_TZM9I-xXx7zY/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371919000, 1798791371919, 1798791431920, 385, 1, 1798791431920, 1798791431920, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383739313433313836302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383739313337313231372c22746167223a22325a4a5f545a4d39492d785878377a59222c22686973746f72794964223a22325a4a5f545a4d39492d785878377a59222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383739313433313836302c22656e7472794475654174223a313435373131393133363132363834382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371928000, 1798791371928, 2587191371929, 389, 1, 2587191371929, 2587191371929, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337313839393030322c2264656c61794d73223a3833387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313332302c22746167223a222d786c6b4778452d773046452d4e3856222c22686973746f72794964223a222d786c6b4778452d773046452d4e3856222c226279746573223a313539372c226e65787450617274223a352c2277616b654174223a323538373139313337313930302c22656e7472794475654174223a323538333031393034323935363238382c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371928000, 1798791371928, 2587191371929, 391, 1, 2587191371929, 2587191371929, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337313830303030312c2264656c61794d73223a3933337d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313237372c22746167223a22386c515875624c433143365562755664222c22686973746f72794964223a22386c515875624c433143365562755664222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373139313337313930302c22656e7472794475654174223a313435373131393133363131393136382c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791371954000, 1798791371954, 4952391371955, 392, 1, 4952391371955, 4952391371955, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/7owLL8r9XXd4j1d5/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337313933312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337313933312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337313933312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337313933317d7d2c7b226174223a313739383739313337313933312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337313839393030312c2264656c61794d73223a3835397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372273000, 1798791372273, 1798791372273, 73, 0, 1798791372273, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f476539674f49326e784d7036436744592f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372273000, 1798791372273, 1798791372273, 74, 0, 1798791372273, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f79575f597675613361484e79384745672f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372406000, 1798791372406, 4952391372407, 450, 1, 4952391372407, 4952391372407, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323339302c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323338393030312c2264656c61794d73223a3933317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372449000, 1798791372449, 4163991372450, 456, 1, 4163991372450, 4163991372450, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372449000, 1798791372449, 4952391372450, 457, 1, 4952391372450, 4952391372450, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5ZnMVM8H1aes6NBm/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323433362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372449000, 1798791372449, 1457119135972878, 458, 1, 1457119135972878, 1457119135972878, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372531000, 1798791372531, 1798791372531, 76, 0, 1798791372531, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6268395a7a4a75535364375764376c412e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372549000, 1798791372549, 2587191372550, 477, 1, 2587191372550, 2587191372550, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303439302c22746167223a226268395a7a4a75535364375764376c41222c22686973746f72794964223a226268395a7a4a75535364375764376c41222c226279746573223a333631382c226e65787450617274223a31322c2277616b654174223a323538373139313337323533362c22656e7472794475654174223a333730383931383934393634333236342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383739313337323533367d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372069000, 1798791372069, 4952391372070, 408, 1, 4952391372070, 4952391372070, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323033322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323033327d7d2c7b226174223a313739383739313337323033322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372090000, 1798791372090, 4952391372091, 411, 1, 4952391372091, 4952391372091, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/HReROmZRCQtI-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372090000, 1798791372090, 4952391372091, 412, 1, 4952391372091, 4952391372091, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323036312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f485265524f6d5a52435174492d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323036312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f485265524f6d5a52435174492d33227d7d2c7b226174223a313739383739313337323036312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323036317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372090000, 1798791372090, 4952391372091, 414, 1, 4952391372091, 4952391372091, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323036362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337323036362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337323036362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383739313337323036377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372133000, 1798791372133, 4952391372134, 417, 1, 4952391372134, 4952391372134, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/eQeUMlbq_YMV66o2/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323038362c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323038353030312c2264656c61794d73223a3830357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372133000, 1798791372133, 4952391372134, 418, 1, 4952391372134, 4952391372134, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323038362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323038353030327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372157000, 1798791372157, 4952391372158, 419, 1, 4952391372158, 4952391372158, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MXk0nVaRireNX-Yi/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323133342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323133333030312c2264656c61794d73223a3931377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372166000, 1798791372166, 1798791372166, 71, 0, 1798791372166, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4d586b306e5661526972654e582d59692e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372191000, 1798791372191, 4952391372192, 427, 1, 4952391372192, 4952391372192, NULL, NULL, NULL, NULL, 1, 762, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323135372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337323135372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323135377d7d2c7b226174223a313739383739313337323135372c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323038353030322c2264656c61794d73223a3939387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372217000, 1798791372217, 2587191372218, 429, 1, 2587191372218, 2587191372218, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337323038353030312c2264656c61794d73223a3830357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313431352c22746167223a22655165554d6c62715f594d5636366f32222c22686973746f72794964223a22655165554d6c62715f594d5636366f32222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373139313337323139362c22656e7472794475654174223a313435373131393133363130313530342c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 1798791372373, 4, 0, 1798791372373, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/yW_Yvua3aHNy8GEg/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 4952391372374, 443, 1, 4952391372374, 4952391372374, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323335302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383739313337323335302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372373000, 1798791372373, 2587191372374, 444, 1, 2587191372374, 2587191372374, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337313936332c22746167223a22476539674f49326e784d703643674459222c22686973746f72794964223a22476539674f49326e784d703643674459222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373139313337323335302c22656e7472794475654174223a313435373131393133363033313336302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372173000, 1798791372173, 4952391372174, 421, 1, 4952391372174, 4952391372174, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323133342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383739313337323036372c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383739313337323133342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323133347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372173000, 1798791372173, 4163991372174, 423, 1, 4163991372174, 4163991372174, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372173000, 1798791372173, 4952391372174, 424, 1, 4952391372174, 4952391372174, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yW_Yvua3aHNy8GEg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323133342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323133347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372173000, 1798791372173, 1457119136009640, 425, 1, 1457119136009640, 1457119136009640, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372219000, 1798791372219, 1798791372219, 72, 0, 1798791372219, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f6279612d774b686b796c632d615568572f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372250000, 1798791372250, 4952391372251, 430, 1, 4952391372251, 4952391372251, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Ge9gOI2nxMp6CgDY/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323139322c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323139313030312c2264656c61794d73223a3938317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372250000, 1798791372250, 4952391372251, 431, 1, 4952391372251, 4952391372251, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yW_Yvua3aHNy8GEg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323139322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323139313030322c2264656c61794d73223a313030307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372250000, 1798791372250, 2587191372251, 433, 1, 2587191372251, 2587191372251, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383739313337323133333030312c2264656c61794d73223a3931377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303439302c22746167223a224d586b306e5661526972654e582d5969222c22686973746f72794964223a224d586b306e5661526972654e582d5969222c226279746573223a333035332c226e65787450617274223a31312c2277616b654174223a323538373139313337323231322c22656e7472794475654174223a313435373131393133363231393930342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372250000, 1798791372250, 4952391372251, 434, 1, 4952391372251, 4952391372251, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bya-wKhkylc-aUhW/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323232332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373217000, 1798791373217, 1798791373217, 82, 0, 1798791373217, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6a70496b74754a7839633642587736652f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373248000, 1798791373248, 1798791373248, 83, 0, 1798791373248, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6a70496b74754a7839633642587736652f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373257000, 1798791373257, 4952391373258, 534, 1, 4952391373258, 4952391373258, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jpIktuJx9c6BXw6e/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333235302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383739313337333235302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337333235307d7d2c7b226174223a313739383739313337333235302c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383739313337333139303030312c2264656c61794d73223a3938357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373260000, 1798791373260, 1798791373260, 84, 0, 1798791373260, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6a70496b74754a7839633642587736652f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372511000, 1798791372511, 4952391372512, 468, 1, 4952391372512, 4952391372512, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5ZnMVM8H1aes6NBm/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323530362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323530362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383739313337323530362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372529000, 1798791372529, 4952391372530, 471, 1, 4952391372530, 4952391372530, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372529000, 1798791372529, 4952391372530, 472, 1, 4952391372530, 4952391372530, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5ZnMVM8H1aes6NBm/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323532372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372590000, 1798791372590, 1798791392591, 481, 1, 1798791392591, 1798791392591, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791371345014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337313334353031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372590000, 1798791372590, 1798791392591, 482, 1, 1798791392591, 1798791392591, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791371345015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337313334353031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372647000, 1798791372647, 4952391372648, 484, 1, 4952391372648, 4952391372648, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/HReROmZRCQtI-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372647000, 1798791372647, 4952391372648, 485, 1, 4952391372648, 4952391372648, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323632372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f485265524f6d5a52435174492d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383739313337323632372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f485265524f6d5a52435174492d36227d7d2c7b226174223a313739383739313337323632372c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383739313337323632372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323632377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372664000, 1798791372664, 1798791372664, 77, 0, 1798791372664, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f497431334554436c55463375304354552f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372679000, 1798791372679, 2587191372680, 489, 1, 2587191372680, 2587191372680, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337303238392c22746167223a22497431334554436c5546337530435455222c22686973746f72794964223a22497431334554436c5546337530435455222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373139313337323637302c22656e7472794475654174223a313435373131393133363234353633322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372679000, 1798791372679, 4952391372680, 488, 1, 4952391372680, 4952391372680, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323637302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383739313337323637302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372769000, 1798791372769, 4952391372770, 491, 1, 4952391372770, 4952391372770, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372769000, 1798791372769, 4952391372770, 492, 1, 4952391372770, 4952391372770, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mOqZkc1im-couzVw/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323733302c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383739313337323733302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372769000, 1798791372769, 894169182835496, 493, 1, 894169182835496, 894169182835496, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372841000, 1798791372841, 4952391372842, 500, 1, 4952391372842, 4952391372842, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DmSat2q0L7qjcz0h/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323832372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323832363030312c2264656c61794d73223a3935317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372861000, 1798791372861, 4952391372862, 501, 1, 4952391372862, 4952391372862, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DmSat2q0L7qjcz0h/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323834392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337323834392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337323834392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383739313337373834397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372966000, 1798791372966, 4952391372967, 511, 1, 4952391372967, 4952391372967, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VIqYGTlQovCyEKtJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323935302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323934393030312c2264656c61794d73223a3938327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372991000, 1798791372991, 1798791372991, 80, 0, 1798791372991, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f5649715947546c516f764379454b744a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373011000, 1798791373011, 4952391373012, 513, 1, 4952391373012, 4952391373012, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VIqYGTlQovCyEKtJ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323939372c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383739313337373939377d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373093000, 1798791373093, 4952391373094, 521, 1, 4952391373094, 4952391373094, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3MGpX7rWzxG66jzu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333037372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337333037363030312c2264656c61794d73223a3834327d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373215000, 1798791373215, 1798791393216, 531, 1, 1798791393216, 1798791393216, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791372085001/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337323038353030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372549000, 1798791372549, 4952391372550, 475, 1, 4952391372550, 4952391372550, NULL, NULL, NULL, NULL, 1, 582, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bh9ZzJuSSd7Wd7lA/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323533362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d48563249484536482e6a733a343731383a323229227d7d7d2c7b226174223a313739383739313337323533362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372549000, 1798791372549, 3708918949643278, 476, 1, 3708918949643278, 3708918949643278, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372561000, 1798791372561, 4952391372562, 478, 1, 4952391372562, 4952391372562, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372561000, 1798791372561, 4952391372562, 479, 1, 4952391372562, 4952391372562, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5ZnMVM8H1aes6NBm/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323534322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372561000, 1798791372561, 2587191372562, 480, 1, 2587191372562, 2587191372562, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337323432302c22746167223a22355a6e4d564d384831616573364e426d222c22686973746f72794964223a22355a6e4d564d384831616573364e426d222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373139313337323534322c22656e7472794475654174223a313435373131393133353937323836342c22756e72656164223a327d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372662000, 1798791372662, 4952391372663, 487, 1, 4952391372663, 4952391372663, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It13ETClUF3u0CTU/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323635362c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323635353030312c2264656c61794d73223a3932357d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372823000, 1798791372823, 4163991372824, 496, 1, 4163991372824, 4163991372824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372823000, 1798791372823, 4952391372824, 497, 1, 4952391372824, 4952391372824, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/DmSat2q0L7qjcz0h/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323831362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323831367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372823000, 1798791372823, 1457119135923720, 498, 1, 1457119135923720, 1457119135923720, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372851000, 1798791372851, 1798791372851, 78, 0, 1798791372851, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f446d5361743271304c37716a637a30682f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372921000, 1798791372921, 1798791392922, 504, 1, 1798791392922, 1798791392922, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791371899002/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337313839393030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372932000, 1798791372932, 1798791392933, 506, 1, 1798791392933, 1798791392933, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791371800001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337313830303030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372932000, 1798791372932, 4163991372933, 507, 1, 4163991372933, 4163991372933, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372932000, 1798791372932, 4952391372933, 508, 1, 4952391372933, 4952391372933, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VIqYGTlQovCyEKtJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323930392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323930397d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372932000, 1798791372932, 1457119135911320, 509, 1, 1457119135911320, 1457119135911320, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372969000, 1798791372969, 1798791372969, 79, 0, 1798791372969, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f5649715947546c516f764379454b744a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791372977000, 1798791372977, 4952391372978, 512, 1, 4952391372978, 4952391372978, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VIqYGTlQovCyEKtJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337323937322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337323937322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337323937322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337323937327d7d2c7b226174223a313739383739313337323937322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383739313337323934393030312c2264656c61794d73223a3835387d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373017000, 1798791373017, 1798791393018, 515, 1, 1798791393018, 1798791393018, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798791371899001/last', 'delayed', 'run-nhmGQV2v85DhVW1c-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383739313337313839393030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373066000, 1798791373066, 4163991373067, 517, 1, 4163991373067, 4163991373067, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373066000, 1798791373066, 4952391373067, 518, 1, 4952391373067, 4952391373067, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3MGpX7rWzxG66jzu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333035362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337333035367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373066000, 1798791373066, 1457119135894027, 519, 1, 1457119135894027, 1457119135894027, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373100000, 1798791373100, 1798791373100, 81, 0, 1798791373100, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '0C9Xs2HBI04W-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f334d4770583772577a784736366a7a752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373102000, 1798791373102, 1798791433043, 523, 1, 1798791433043, 1798791433043, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383739313337333033362c2274696d65734f75744174223a313739383739313433333033362c22746167223a22334d4770583772577a784736366a7a75222c22686973746f72794964223a22334d4770583772577a784736366a7a75222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383739313433333033362c22656e7472794475654174223a313435373131393133353839343031362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373102000, 1798791373102, 4952391373103, 522, 1, 4952391373103, 4952391373103, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3MGpX7rWzxG66jzu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333039362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337333039362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337333039362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373165000, 1798791373165, 3375591373166, 525, 1, 3375591373166, 3375591373166, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373173000, 1798791373173, 4952391373174, 526, 1, 4952391373174, 4952391373174, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jpIktuJx9c6BXw6e/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333135332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337333135337d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373173000, 1798791373173, 1457119135882261, 527, 1, 1457119135882261, 1457119135882261, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373190000, 1798791373173, 1798791373173, 528, 1, 1798791373173, 1798791393191, 1798791373190001, 1798791373190, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'dcLDNeHJFAS1CRmk.1798791373190001', 'vm:10607', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337333135337d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337333132382c22746167223a226a70496b74754a783963364258773665222c22686973746f72794964223a226a70496b74754a783963364258773665222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383739313337333135332c22656e7472794475654174223a313435373131393133353838323234302c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390007000, 1798791373202, 1798791373603, 529, 1, 1798791373603, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383739313337333535332c2270617573654d73223a3430307d7d2c22737461727465644174223a313739383739313337303230322c22746167223a226d4f715a6b6331696d2d636f757a5677222c22686973746f72794964223a226d4f715a6b6331696d2d636f757a5677222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739383739313337333535332c22656e7472794475654174223a3839343136393138323833353435362c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791373233000, 1798791373233, 4952391373234, 533, 1, 4952391373234, 4952391373234, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jpIktuJx9c6BXw6e/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337333232352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337333232352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337333232352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337333232357d7d2c7b226174223a313739383739313337333232352c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383739313337333139303030312c2264656c61794d73223a3930317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374104000, 1798791374104, 4952391374105, 19, 1, 4952391374105, 4952391374105, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343037302c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313337343037317d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374286000, 1798791374286, 4952391374287, 22, 1, 4952391374287, 4952391374287, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343138312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337343138303030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374323000, 1798791374323, 1798791374323, 85, 0, 1798791374323, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'bumXSPy3zsyX-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374465000, 1798791374465, 4163991374466, 2, 1, 4163991374466, 4163991374466, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374465000, 1798791374465, 4952391374466, 3, 1, 4952391374466, 4952391374466, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SGMHQqQfNMClbICa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343433342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337343433347d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374499000, 1798791374499, 4952391374500, 6, 1, 4952391374500, 4952391374500, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SGMHQqQfNMClbICa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343438342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337343438333030312c2264656c61794d73223a3930377d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374507000, 1798791374507, 1798791374507, 86, 0, 1798791374507, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'bumXSPy3zsyX-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f53474d48517151664e4d436c624943612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374537000, 1798791374537, 4952391374538, 7, 1, 4952391374538, 4952391374538, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SGMHQqQfNMClbICa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343530372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337343530372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337343530372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374598000, 1798791374598, 4163991374599, 10, 1, 4163991374599, 4163991374599, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374598000, 1798791374598, 4952391374599, 11, 1, 4952391374599, 4952391374599, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/xW73nKmZT4EegmnL/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343538362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337343538367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374613000, 1798791374613, 4952391374614, 14, 1, 4952391374614, 4952391374614, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/xW73nKmZT4EegmnL/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343630332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383739313337343630323030312c2264656c61794d73223a3839367d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374652000, 1798791374652, 1798791374652, 87, 0, 1798791374652, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'bumXSPy3zsyX-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f785737336e4b6d5a54344565676d6e4c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791374748000, 1798791374748, 4952391374749, 18, 1, 4952391374749, 4952391374749, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/xW73nKmZT4EegmnL/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337343732332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383739313337343732332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383739313337343732332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791375717000, 1798791375717, 4952391375718, 27, 1, 4952391375718, 4952391375718, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337353636392c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313337353637307d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791375878000, 1798791375878, 4952391375879, 30, 1, 4952391375879, 4952391375879, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337353738322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337353738313030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791375925000, 1798791375925, 1798791375925, 88, 0, 1798791375925, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'j6q4KyCnTdBH-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791376994000, 1798791376994, 4952391376995, 33, 1, 4952391376995, 4952391376995, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337363934382c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313337363934397d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791377111000, 1798791377111, 4952391377112, 36, 1, 4952391377112, 4952391377112, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337373035312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337373035303030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791377140000, 1798791377140, 1798791377140, 89, 0, 1798791377140, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'aLSIs9Pyxg6D-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791377936000, 1798791377936, 4952391377937, 38, 1, 4952391377937, 4952391377937, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337373837342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313337373837357d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791378853000, 1798791378853, 4952391378854, 22, 1, 4952391378854, 4952391378854, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791378853000, 1798791378853, 4952391378854, 23, 1, 4952391378854, 4952391378854, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SGMHQqQfNMClbICa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337383738322c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383739313337383738322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791378853000, 1798791378853, 894169182293960, 24, 1, 894169182293960, 894169182293960, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791379912000, 1798791379912, 4952391379913, 42, 1, 4952391379913, 4952391379913, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313337393831342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313337393831333030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791380061000, 1798791380061, 1798791380061, 90, 0, 1798791380061, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'XCP3WDO349lC-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791381545000, 1798791381545, 4952391381546, 46, 1, 4952391381546, 4952391381546, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313338313434312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313338313434327d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791381845000, 1798791381845, 4952391381846, 26, 1, 4952391381846, 4952391381846, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791381845000, 1798791381845, 4952391381846, 27, 1, 4952391381846, 4952391381846, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/xW73nKmZT4EegmnL/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313338313637382c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383739313338313637382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791381845000, 1798791381845, 894169182275624, 28, 1, 894169182275624, 894169182275624, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791385375000, 1798791385375, 4952391385376, 50, 1, 4952391385376, 4952391385376, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/14', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313338353230352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383739313338353230343030312c2264656c61794d73223a317d7d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791385583000, 1798791385583, 1798791385583, 91, 0, 1798791385583, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '8w8E0cVQCIk0-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5647726d755a39724b515045567a5f392f68616e672f30222c22617474656d7074223a372c22776f726b6572223a226f6c64227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791387657000, 1798791387657, 4952391387658, 56, 1, 4952391387658, 4952391387658, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/VGrmuZ9rKQPEVz_9/15', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383739313338373532382c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a372c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383739313338373532397d5d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791387657000, 1798791387657, 894169183156610, 57, 1, 894169183156610, 894169183156610, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL);
INSERT INTO millrace_store.messages VALUES (1798791387657000, 1798791387657, 1798791392355, 58, 1, 1798791392355, 1798791392355, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a372c226c6f7374223a372c226475654174223a313739383739313338373532397d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383739313339323232352c2270617573654d73223a343639377d7d2c22737461727465644174223a313739383739313336373639342c22746167223a225647726d755a39724b515045567a5f39222c22686973746f72794964223a225647726d755a39724b515045567a5f39222c226279746573223a323233312c226e65787450617274223a31362c2277616b654174223a313739383739313339323232352c22656e7472794475654174223a3839343136393138333135363438302c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791387849000, 1798791387849, 1798791391850, 32, 1, 1798791391850, 1798791391850, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383739313339313831352c2270617573654d73223a343030307d7d2c22737461727465644174223a313739383739313337343433332c22746167223a2253474d48517151664e4d436c62494361222c22686973746f72794964223a2253474d48517151664e4d436c62494361222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383739313339313831352c22656e7472794475654174223a3839343136393138323239333838382c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791389066000, 1798791389066, 1798791393067, 33, 1, 1798791393067, 1798791393067, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383739313339333031312c2270617573654d73223a343030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383739313337343537372c2274696d65734f75744174223a313739383739313433343537372c22746167223a22785737336e4b6d5a54344565676d6e4c222c22686973746f72794964223a22785737336e4b6d5a54344565676d6e4c222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383739313339333031312c22656e7472794475654174223a3839343136393138323237353435362c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390007000, 1798791372861, 1798791377862, 502, 1, 1798791377862, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383739313337373834397d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337323830342c22746167223a22446d5361743271304c37716a637a3068222c22686973746f72794964223a22446d5361743271304c37716a637a3068222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383739313337373834392c22656e7472794475654174223a313435373131393133353932333731322c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390007000, 1798791373011, 1798791378012, 514, 1, 1798791378012, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383739313337373939372c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383739313337323930312c22746167223a225649715947546c516f764379454b744a222c22686973746f72794964223a225649715947546c516f764379454b744a222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383739313337373939372c22656e7472794475654174223a313435373131393133353931313239362c22756e72656164223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390065000, 1798791390065, 1798791390065, 535, 1, 1798791390065, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390094000, 1798791390094, 1798791390094, 536, 1, 1798791390094, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390120000, 1798791390120, 1798791390120, 537, 1, 1798791390120, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/o2lhY0S4qbwZ-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390137000, 1798791390137, 1798791390137, 538, 0, 1798791390137, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL);
INSERT INTO millrace_store.messages VALUES (1798791390151000, 1798791390151, 1798791390151, 539, 0, 1798791390151, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791367960000, 1798791367960, 'GJIJg3Ij_9alyew0.9', 0, 0, 1798791367657000, 0, 1198, 3, 0, 0, 0, 12, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798791367944001, 1798791367960, 0, 1798787767658, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791368461, NULL, NULL, 3, 0, 0, 1798791367960, NULL, NULL, '{387696043}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791368035000, 1798791368035, 'ZCJzSvDJ3ABvCQ14.4', 0, 0, 1798791367842000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791368035, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791367842, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798791368098000, 1798791368098, 'H_ynF_WpGYEKX3Zf.8', 1, 0, 1798791367986000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798791368098001, 1798791368098, 0, 1798787767987, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587191368054, 1798791368599, NULL, 2, 0, 0, 1798791368053, NULL, NULL, '{387696043}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791369090000, 1798791369090, 'llUb8uO7CH2489fJ.1', 0, 0, 1798791367842000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791369090, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791369090, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798791369201000, 1798791369201, '8ntJhOmCK4cds3uP.3', 1, 0, 1798791367986000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798791369201001, 1798791369201, 0, 1798787767987, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587191368054, 1798791369702, NULL, 2, 0, 0, 1798791369159, NULL, NULL, '{387696043,1170332058}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791369215000, 1798791369215, 'S9cNu_WriGPt0tFx.9', 0, 0, 1798791367657000, 0, 1443, 5, 0, 0, 0, 18, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798791368987001, 1798791369215, 0, 1798787767658, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791369716, NULL, NULL, 5, 0, 0, 1798791369057, NULL, NULL, '{387696043,1170332058}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798791371828000, 1798791371828, 'OPDkDEsFud5IiyVS.3', 0, 0, 1798791371578000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798791371805001, 1798791371828, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791371640,1}}', NULL, NULL, 1798791401806, NULL, 0, 0, 0, 1798791371578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798791372373000, 1798791372373, NULL, 0, 0, 1798791371578000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798791371805001, 1798791372373, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791371640,1}}', NULL, NULL, 1798791401806, NULL, 0, 0, 0, 1798791371578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798791373257000, 1798791373257, 'PDRtLu5wIFatfJYb.193', 0, 0, 1798791369861000, 1, 69418, 155, 14, 0, 0, 534, 472, 316, 127, 0, 0, 0, 0, 0, 14, 0, 1798791373190001, 1798791373257, 0, 1798787769862, 0, 0, false, 0, NULL, 62, 0, 1798791490527, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791373603, 1798791393191, NULL, 155, 0, 0, 1798791373202, NULL, NULL, '{925114751}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791373260000, 1798791373260, 'Bt9Ep2WRtgcDjCyi.46', 0, 0, 1798791367842000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791373260, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791372531, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791374652000, 1798791374652, 'SLpn_didH-sKDUjs.3', 0, 0, 1798791367842000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791374652, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791374323, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791374786000, 1798791374786, 'KEqZR-zMH7wqksc-.12', 0, 0, 1798791367657000, 0, 1680, 7, 0, 0, 0, 26, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798791374180001, 1798791374786, 0, 1798787767658, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791375287, NULL, NULL, 7, 0, 0, 1798791374286, NULL, NULL, '{387696043,1170332058,989244640}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791374821000, 1798791374821, 'HOJq9rp84nuyLs_y.17', 2, 0, 1798791374393000, 2, 2159, 5, 0, 0, 0, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798791374821002, 1798791374821, 0, 1798787774394, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791434603, 1798791375322, NULL, 5, 0, 0, 1798791374748, NULL, NULL, '{989244640}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791375925000, 1798791375925, 'jFH0mNFYdAPpLPkF.1', 0, 0, 1798791367842000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791375925, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791375925, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791376039000, 1798791376039, 'zhFrV9vBZtH8krBn.9', 0, 0, 1798791367657000, 0, 1916, 9, 0, 0, 0, 32, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798791375781001, 1798791376039, 0, 1798787767658, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791376540, NULL, NULL, 9, 0, 0, 1798791375878, NULL, NULL, '{387696043,1170332058,989244640,1944851656}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791376068000, 1798791376068, 'n_HKXaWo6GxZYGdZ.3', 2, 0, 1798791374393000, 2, 2159, 5, 0, 0, 0, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798791376068002, 1798791376068, 0, 1798787774394, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791434603, 1798791376569, NULL, 5, 0, 0, 1798791375968, NULL, NULL, '{1944851656}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791377111000, 1798791377111, 'f1ZSpCIM5T_0cLKX.8', 0, 0, 1798791367657000, 0, 2153, 11, 0, 0, 0, 37, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798791377050001, 1798791377111, 0, 1798787767658, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791377612, NULL, NULL, 11, 0, 0, 1798791377111, NULL, NULL, '{387696043,1170332058,989244640,1944851656,925468280}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791377140000, 1798791377140, 'GROcYF_OQpHEHV4W.1', 0, 0, 1798791367842000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791377140, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791377140, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791377196000, 1798791377196, 'TrhHRPrlPlJ_ZLpm.4', 0, 0, 1798791374393000, 1, 2159, 5, 0, 1, 64, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798791377188002, 1798791377196, 0, 1798787774394, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798791374808,21}}', NULL, 1798791434603, 1798791377689, NULL, 5, 0, 0, 1798791377162, NULL, NULL, '{925468280}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791377936000, 1798791377936, 'DQEjuXvGr11A0b5J.5', 0, 0, 1798791367657000, 0, 2406, 12, 0, 0, 0, 40, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798791377873001, 1798791377936, 0, 1798787767658, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791379119, NULL, NULL, 12, 0, 0, 1798791377936, NULL, NULL, '{387696043,1170332058,989244640,1944851656,925468280,1419647102}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791378043000, 1798791378043, 'ZWq9N5RzI7xH2RR0.4', 0, 0, 1798791374393000, 1, 2159, 5, 0, 1, 64, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798791378026002, 1798791378043, 0, 1798787774394, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,10,1798791374808,21}}', NULL, 1798791434603, 1798791378527, NULL, 5, 0, 0, 1798791377162, NULL, NULL, '{1419647102}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791378707000, 1798791378707, 'e3VDPAbPKJ9Tt1a8.2', 0, 0, 1798791367657000, 0, 2406, 12, 0, 0, 0, 40, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798791377873001, 1798791378707, 0, 1798787767658, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791379119, NULL, NULL, 12, 0, 0, 1798791377936, NULL, NULL, '{387696043,1170332058,989244640,1944851656,925468280,1419647102,698027213}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791378873000, 1798791378873, 'CwArGTByHN5GhsX3.7', 1, 0, 1798791374393000, 1, 2541, 6, 0, 0, 0, 25, 21, 14, 6, 0, 0, 0, 0, 0, 0, 0, 1798791378873001, 1798791378873, 0, 1798787774394, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791379854, 1798791379374, NULL, 6, 0, 0, 1798791378853, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791380061000, 1798791380061, 'DN5UABxsM6ireAdk.1', 0, 0, 1798791367842000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791380061, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791380061, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791380088000, 1798791380088, '0lkoUFVyVFNx-YGx.6', 0, 0, 1798791367657000, 0, 2389, 13, 0, 0, 0, 45, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798791379813001, 1798791380088, 0, 1798787767658, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791380589, NULL, NULL, 13, 0, 0, 1798791379912, NULL, NULL, '{387696043,1170332058,989244640,1944851656,925468280,1419647102,698027213,354106736}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791380188000, 1798791380188, '7oRIbhjYwFNxUj7D.5', 0, 0, 1798791374393000, 1, 2541, 6, 0, 1, 494, 25, 21, 13, 6, 0, 0, 0, 0, 0, 0, 0, 1798791380017002, 1798791380188, 0, 1798787774394, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,13,1798791379854,25}}', NULL, 1798791434603, 1798791380518, NULL, 6, 0, 0, 1798791379992, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791381545000, 1798791381545, 'YGs7fBLWiXnqlFr9.5', 0, 0, 1798791367657000, 0, 2642, 14, 0, 0, 0, 48, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798791381440001, 1798791381545, 0, 1798787767658, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791383943, NULL, NULL, 14, 0, 0, 1798791381545, NULL, NULL, '{1526990708}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791381919000, 1798791381919, 'MdIWF2WjZ4IuvHH3.8', 0, 0, 1798791374393000, 1, 2953, 7, 0, 0, 0, 29, 23, 15, 7, 0, 0, 0, 0, 0, 0, 0, 1798791381891001, 1798791381919, 0, 1798787774394, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791382846, 1798791382392, NULL, 7, 0, 0, 1798791381845, NULL, NULL, '{1526990708}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791383117000, 1798791383117, 'lfEfu7rN6EqsVHdR.2', 0, 0, 1798791367657000, 0, 2642, 14, 0, 0, 0, 48, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798791381440001, 1798791383117, 0, 1798787767658, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791383943, NULL, NULL, 14, 0, 0, 1798791383117, NULL, NULL, '{1526990708,1020029004}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791383439000, 1798791383439, 'F1QbBRbLrlSTBnpR.4', 0, 0, 1798791374393000, 1, 2953, 8, 0, 0, 0, 30, 24, 15, 8, 0, 0, 0, 0, 0, 0, 0, 1798791383344002, 1798791383439, 0, 1798787774394, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791385440, 1798791383845, NULL, 8, 0, 0, 1798791383439, NULL, NULL, '{1526990708,1020029004}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798791385583000, 1798791385583, '18MlocSiBl2PJo-L.1', 0, 0, 1798791367842000, 0, 10251, 0, 0, 91, 10251, 91, 91, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798791385583, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798791367908,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798791385583, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791385770000, 1798791385770, 'YOFLgEw2fFukIody.4', 0, 0, 1798791374393000, 1, 2953, 9, 0, 0, 0, 31, 25, 15, 9, 0, 0, 0, 0, 0, 0, 0, 1798791385726002, 1798791385770, 0, 1798787774394, 0, 0, false, 0, NULL, 16, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791387771, 1798791386227, NULL, 9, 0, 0, 1798791385770, NULL, NULL, '{611738789}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791385833000, 1798791385833, 'g16haobbNoKZE86o.9', 0, 0, 1798791367657000, 0, 2625, 15, 0, 0, 0, 55, 34, 19, 15, 0, 0, 0, 0, 0, 0, 0, 1798791385204001, 1798791385833, 0, 1798787767658, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791386334, NULL, NULL, 15, 0, 0, 1798791385375, NULL, NULL, '{611738789}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791387657000, 1798791387657, '-7DDtqvTLzERmf79.5', 0, 0, 1798791367657000, 0, 2878, 16, 0, 0, 0, 58, 35, 19, 16, 0, 0, 0, 0, 0, 0, 0, 1798791387527001, 1798791387657, 0, 1798787767658, 0, 0, false, 0, NULL, 16, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791392355, NULL, NULL, 16, 0, 0, 1798791387657, NULL, NULL, '{1480728285}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791387849000, 1798791387849, '4X-eHPbc3KyD2WTB.4', 0, 0, 1798791374393000, 1, 2953, 10, 0, 0, 0, 32, 26, 15, 10, 0, 0, 0, 0, 0, 0, 0, 1798791387814002, 1798791387849, 0, 1798787774394, 0, 0, false, 0, NULL, 17, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791391850, 1798791388315, NULL, 10, 0, 0, 1798791387849, NULL, NULL, '{611738789,1480728285}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798791388880000, 1798791388880, 'XL2IXW4l853e4Lbl.2', 0, 0, 1798791367657000, 0, 2878, 16, 0, 0, 0, 58, 35, 19, 16, 0, 0, 0, 0, 0, 0, 0, 1798791387527001, 1798791388880, 0, 1798787767658, 0, 0, false, 0, NULL, 16, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791392355, NULL, NULL, 16, 0, 0, 1798791388880, NULL, NULL, '{1480728285,1712479322}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798791389066000, 1798791389066, 'xy1N-aY61ckBC2uO.4', 0, 0, 1798791374393000, 0, 2953, 11, 0, 0, 0, 33, 27, 16, 11, 0, 0, 0, 0, 0, 0, 0, 1798791389010001, 1798791389066, 0, 1798787774394, 0, 0, false, 0, NULL, 18, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798791391850, NULL, NULL, 11, 0, 0, 1798791389066, NULL, NULL, '{611738789,1480728285,1712479322}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798791390151000, 1798791390151, 'KxECfbKaG14lPw6d.6', 0, 0, 1798791369861000, 1, 70299, 155, 14, 8, 2193, 539, 477, 313, 127, 0, 0, 0, 0, 0, 14, 0, 1798791373190001, 1798791390151, 0, 1798787769862, 0, 0, false, 0, NULL, 62, 0, 1798791490527, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,63,1798791390137,538},{1,63,1798791373603,529}}', NULL, 1798791392591, 1798791393191, NULL, 155, 0, 0, 1798791390007, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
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
