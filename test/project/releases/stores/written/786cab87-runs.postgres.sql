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
    counted_bytes bigint,
    has_key_limits boolean,
    rate_limit integer,
    rate_ms bigint,
    older_starts bigint[],
    retrier integer
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE FUNCTION millrace_store.admit_urgent_keys(s millrace_store.queue_states, written jsonb) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  arrived_at bigint := greatest(s.written_at, s.latest_arrival_at);
  front_place bigint := CASE WHEN s.fronts[1][2] = s.turn THEN s.fronts[1][3] END;
  last_place bigint;
  joined_place bigint;
  joining record;
  moved key_queues;
BEGIN
  IF NOT written @> '[{"state":"ready"}]' THEN
    RETURN s;
  END IF;
  SELECT place INTO last_place
  FROM key_queues
  WHERE queue = s.queue AND is_open AND rank = -1 AND turn = s.turn
    AND place >= greatest(arrived_at, front_place)
  ORDER BY place DESC
  LIMIT 1;
  IF NOT FOUND THEN
    RETURN s;
  END IF;
  FOR joining IN
    SELECT k AS key_queue, arrived_at + floor(r.priority * s.ageing_step_ms + 0.5) AS place
    FROM jsonb_to_recordset(written) r(id text, state text, key text, priority int),
      key_queue_of(s, coalesce(r.key, '')) k
    WHERE r.state = 'ready' AND arrived_at + floor(r.priority * s.ageing_step_ms + 0.5) < last_place
      AND k.is_open AND k.turn > s.turn AND k.rank = -1 AND k.first_id = r.id
      AND k.cooldown_until = 0 AND k.claimed + k.waiting = 0
  LOOP
    moved := joining.key_queue;
    moved.turn := s.turn;
    s := save_key_queue(s, moved);
    joined_place := greatest(joined_place, joining.place);
  END LOOP;
  IF joined_place IS NULL THEN
    RETURN s;
  END IF;
  -- The first less urgent key goes before those that have joined, so that the round ends.
  SELECT * INTO moved
  FROM key_queues
  WHERE queue = s.queue AND is_open AND rank = -1 AND turn = s.turn
    AND place >= greatest(joined_place + 1, front_place)
  ORDER BY place, arrival
  LIMIT 1;
  moved.turn := s.turn - 1;
  RETURN save_key_queue(s, moved);
END $$;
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
  IF s.keys_due_from <= until THEN s.keys_due_from := (SELECT due_at FROM key_queues WHERE queue = s.queue AND due_at >= s.keys_due_from ORDER BY due_at LIMIT 1); END IF;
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
DECLARE s queue_states := jsonb_populate_record(before, c->'state' || '{"older_starts":null}'); fields jsonb;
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
  IF jsonb_exists(c, 'settings') OR s.rate_limit IS NULL AND (s.has_key_rate OR s.starts IS NOT NULL) THEN s := with_rate(s); END IF;
  IF jsonb_exists(c, 'has_new_terms') THEN s.terms := s.version; END IF;
  s := write_rows(s, before, c, s.written_at);
  IF jsonb_exists(c, 'finished_deleted') THEN s := delete_finished(s, (c->>'finished_deleted')::bigint); END IF;
  IF jsonb_exists(c, 'needs_trim') AND s.max_finished_bytes IS NOT NULL THEN s := trim_to_bytes(s, 0); END IF;
  IF jsonb_exists(c, 'key_limits') THEN s := write_key_limits(s, c->'key_limits'); END IF;
  FOR fields IN SELECT jsonb_array_elements(c->'key_queues') LOOP
    s := save_key_queue(s, jsonb_populate_record(key_queue_of(s, fields->>'key'), fields || '{"older_starts":null}'));
  END LOOP;
  IF jsonb_exists(c, 'has_new_order') THEN s := reorder(s, before); END IF;
  IF s.has_keys AND s.fronts[1][1] = -1 AND s.fronts[1][2] <= s.turn AND jsonb_exists_any(c, '{inserts,updates}') THEN
    s := admit_urgent_keys(s, coalesce(c->'inserts', '[]') || coalesce(c->'updates', '[]'));
  END IF;
  s.fronts := advance_fronts(s);
  RETURN advance_due(s);
END $$;
CREATE FUNCTION millrace_store.apply_quick(s millrace_store.queue_states, c jsonb, called_at bigint) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE name text; added bigint; deaths bigint := s.deaths;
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
  IF jsonb_exists(c, 'key_moves') THEN s := move_keys(s, c); END IF;
  IF s.has_keys AND s.fronts[1][1] = -1 AND s.fronts[1][2] <= s.turn AND jsonb_exists_any(c, '{inserts,updates}') THEN
    s := admit_urgent_keys(s, coalesce(c->'inserts', '[]') || coalesce(c->'updates', '[]'));
  END IF;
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
    unused_since bigint,
    stalled bigint,
    outage jsonb,
    older_starts bigint[]
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE FUNCTION millrace_store.change_key_queue(s millrace_store.queue_states, k millrace_store.key_queues, ready_by bigint, claimed_by bigint, waiting_by bigint, pos bigint[]) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  held_until bigint := CASE WHEN k.cooldown_until > s.written_at THEN k.cooldown_until END;
  has_room boolean;
BEGIN
  IF NOT k.is_open THEN
    s.held_back := s.held_back - k.ready;
  END IF;
  -- The new message may be the first of its key.
  IF k.ready = 0 OR pos < ARRAY[k.rank, k.place, k.arrival] THEN
    k.rank := pos[1];
    k.place := pos[2];
    k.arrival := pos[3];
  END IF;
  k.ready := k.ready + ready_by;
  k.claimed := k.claimed + claimed_by;
  k.waiting := k.waiting + waiting_by;
  IF k.ready > 0 AND (ready_by <> 0 OR pos IS NOT NULL) THEN
    SELECT id, rank, place, arrival
    INTO STRICT k.first_id, k.rank, k.place, k.arrival
    FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival
    LIMIT 1;
  END IF;
  -- A key waits for its rate. An empty key stays until its starts do not count any more.
  IF k.starts IS NOT NULL AND held_until IS NULL THEN
    IF k.ready > 0 THEN
      held_until := nth_last(live_starts(k.older_starts, k.starts, s.written_at - s.rate_ms), coalesce(CASE WHEN s.has_key_limits THEN rate_limit_of(s.queue, k.key) END, s.rate_limit)) + s.rate_ms;
    ELSIF k.claimed + k.waiting = 0 AND k.starts[cardinality(k.starts)] + s.rate_ms > s.written_at THEN
      held_until := (k.starts[cardinality(k.starts)] + s.rate_ms + 9999) / 10000 * 10000;
    END IF;
  END IF;
  -- A failing key waits for its next probe, and forgets its outage with its last message.
  IF k.stalled IS NOT NULL OR k.outage IS NOT NULL THEN
    k.stalled := nullif(least(greatest(k.stalled, 0), k.waiting), 0);
    IF k.ready + k.claimed + k.waiting = 0 THEN
      k.outage := NULL;
    END IF;
    IF held_until IS NULL AND k.ready > 0 AND (k.outage->>'closedUntil')::bigint > s.written_at THEN
      held_until := k.outage->>'closedUntil';
    END IF;
  END IF;
  -- Open or close the key queue.
  has_room := k.key = '' OR NOT k.is_paused AND coalesce(CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true);
  IF s.waiters IS NOT DISTINCT FROM '{}' AND NOT k.is_open AND k.ready > 0 AND has_room THEN
    s.waiters := NULL;
  END IF;
  k.is_open := k.ready > 0 AND has_room AND held_until IS NULL;
  k.due_at := CASE WHEN has_room THEN held_until END;
  IF k.ready + k.claimed + k.waiting = 0 AND has_room AND held_until IS NULL THEN
    k.unused_since := s.written_at;
  END IF;
  IF NOT k.is_open THEN
    s.held_back := s.held_back + k.ready;
  END IF;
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
  in_turn record; firsts tid[]; outages jsonb[]; wanted int; got int; got_bytes bigint; got_rows text; last_pos bigint[]; parts text[];
  skip_keys jsonb := request->'skip_keys'; old_fronts bigint[] := s.fronts; front bigint[];
  attach_from int := request->>'attach_from';
  attached_ids text[];
BEGIN
  s.fence := greatest(s.fence, s.written_at * 1000);
  LOOP
    wanted := least(room - s.claims_granted, least(s.ready - s.held_back, s.max_claimed - s.claimed));
    EXIT WHEN wanted <= 0 OR s.fronts = '{}';
    IF s.has_keys THEN
      in_turn := next_in_turn(s, wanted, skip_keys);
      firsts := in_turn.firsts; outages := in_turn.outages;
    ELSE firsts := ARRAY(SELECT ctid FROM messages WHERE queue = s.queue AND state = 'ready'
        AND (rank, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, place, arrival LIMIT wanted);
    END IF;
    WITH claimed AS (
      UPDATE messages m SET state = 'claimed', key_queue = NULL, version = s.version, deliveries = deliveries + 1, due_at = lease_end,
        fence = s.fence + n, token = coalesce(secret, gen_random_uuid()::text) || '.' || s.fence + n,
        consumer = claimer, claimed_at = s.written_at, is_at_most_once = takes
      FROM unnest(firsts) WITH ORDINALITY first(at, n)
      WHERE m.ctid = first.at
      RETURNING id, key, size, '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT ((octet_length(m.payload) >= attach_from) IS NOT TRUE) THEN octet_length(m.payload)::text
        ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), coalesce(coalesce(outages[n]::text, 'null') || ',' || CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, m.key) END, outages[n]::text)) || ']' AS claim, octet_length(m.payload) >= attach_from AS is_attached,
        CASE WHEN n = wanted THEN ARRAY[[rank, place, arrival]] END AS pos)
    SELECT count(*), coalesce(sum(size), 0), string_agg(claim, ','), max(pos),
      keys || array_agg(key) FILTER (WHERE key <> id),
      attached_ids || array_agg(id) FILTER (WHERE is_attached)
    INTO got, got_bytes, got_rows, last_pos, keys, attached_ids
    FROM claimed;
    IF s.has_keys THEN
      s.fronts := in_turn.last_pos || s.fronts[2:];
      s := take_turns(s, in_turn.key_rows, in_turn.last_pos);
    ELSE s.fronts := last_pos || s.fronts[2:];
    END IF;
    IF got > 0 THEN parts := array_append(parts, got_rows); END IF;
    s.claims_granted := s.claims_granted + got; s.fence := s.fence + got;
    s.ready := s.ready - got; s.ready_bytes := s.ready_bytes - got_bytes; s.claimed := s.claimed + got;
    s.claimed_due_from := least(s.claimed_due_from, lease_end);
  END LOOP;
  claims := array_to_string(parts, ',');
  -- A migration cannot add a result to this function, so a setting carries the ids to the procedure "store".
  IF attached_ids IS NOT NULL THEN
    PERFORM set_config('millrace.attached_ids', attached_ids::text, true);
  END IF;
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
  IF least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), s.keys_due_from, s.delayed_due_from) <= s.written_at THEN RETURN; END IF;
  has_chores := waiter IS NOT NULL AND array_position(s.waiters, waiter) IS NULL OR (abs(s.written_at - s.cleaned_at) >= 60000 OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500));
  answer := json_build_object('now', s.written_at, 'queues', '[{"isClaimable":false}]'::json, 'isHeldBack', s.ready > 0,
    'nextDueAt', least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), s.keys_due_from, s.delayed_due_from) + CASE WHEN waiter = s.waiters[cardinality(s.waiters) - CASE WHEN s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1 THEN 1 ELSE 0 END] THEN 0
      WHEN waiter = s.waiters[1] AND (s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1) IS NOT TRUE THEN 100
      WHEN waiter = ANY (s.waiters[:cardinality(s.waiters) - 1]) THEN 2000
      WHEN waiter = s.retrier AND s.waiters <> '{}' THEN 20 ELSE 0 END);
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
CREATE FUNCTION millrace_store.close_until_probe(outage jsonb, now_ms bigint) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  RETURN outage || jsonb_build_object('closedUntil', coalesce(now_ms + 1 + nullif((outage->>'probeMs')::bigint, 0), 0));
END $$;
CREATE FUNCTION millrace_store.concurrency_of(queue_name text, name text) RETURNS bigint
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT concurrency FROM key_limits WHERE (queue, key) = (queue_name, name));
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
CREATE FUNCTION millrace_store.count_new_messages(INOUT s millrace_store.queue_states, moves jsonb, OUT keys jsonb) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  band record;
BEGIN
  FOR band IN
    WITH grown AS (
      SELECT k.key, k.version, k.ready + r.ready AS ready, k.claimed, k.waiting, k.stalled, k.turn,
        k.cooldown_until, k.is_open AS was_open, first.*
      FROM jsonb_to_recordset(moves)
        r(key text, ready int, claimed int, waiting int, stalled int, lowest int, failure jsonb, ready_ids jsonb), key_queue_of(s, r.key) k, LATERAL (
        SELECT m.id, rank, place, arrival
        FROM jsonb_array_elements_text(r.ready_ids) added(id), messages m
        WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, added.id))
        UNION ALL
        SELECT k.first_id, k.rank, k.place, k.arrival
        WHERE k.ready > 0
        ORDER BY rank, place, arrival
        LIMIT 1
      ) first
      WHERE r.ready > 0 AND r.ready = jsonb_array_length(r.ready_ids) AND r.claimed = 0 AND r.lowest = 0
        AND r.waiting = 0 AND coalesce(r.stalled, 0) = 0 AND r.failure IS NULL
        AND (k.is_open OR k.ready = 0)
        AND NOT k.is_paused AND k.starts IS NULL AND k.cooldown_until <= s.written_at
        AND k.outage IS NULL AND k.due_at IS NULL
        AND coalesce(CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true)
    ), deleted AS (
      DELETE FROM key_queues
      WHERE ctid = ANY (ARRAY(
        SELECT (SELECT ctid FROM key_queues WHERE (queue, key) = (s.queue, grown.key) ORDER BY version DESC LIMIT 1)
        FROM grown
        WHERE version IS NOT NULL))
    ), inserted AS (
      INSERT INTO key_queues (queue, key, version, ready, claimed, waiting, stalled, turn,
        is_paused, cooldown_until, is_open, first_id, rank, place, arrival)
      SELECT s.queue, key, greatest(version + 1, s.version), ready, claimed, waiting, stalled, turn,
        false, cooldown_until, true, id, rank, place, arrival
      FROM grown
    )
    SELECT min(ARRAY[rank, turn, place, arrival]) AS front,
      bool_and(was_open) AS was_open,
      jsonb_object_agg(key, true) AS keys
    FROM grown
    GROUP BY band_end(rank)
  LOOP
    s.fronts := lower_front(s.fronts, band.front);
    IF s.waiters IS NOT DISTINCT FROM '{}' AND NOT band.was_open THEN
      s.waiters := NULL;
    END IF;
    keys := coalesce(keys, '{}') || band.keys;
  END LOOP;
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
  RETURN (SELECT CASE WHEN version > at_start.version THEN notice_of(s.queue, writer, due_at - s.written_at, s.waiters[cardinality(s.waiters) - CASE WHEN s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1 THEN 1 ELSE 0 END:], CASE WHEN s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1 THEN s.retrier ELSE s.waiters[1] END) END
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
DECLARE due tid; r record; k key_queues; written jsonb[];
BEGIN
  FOREACH due IN ARRAY ARRAY(SELECT ctid FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND due_at <= s.written_at
        ORDER BY due_at, arrival LIMIT max) LOOP
    UPDATE messages SET state = 'ready', due_at = NULL, version = s.version, key_queue = CASE WHEN s.has_keys THEN coalesce(key, '') END
    WHERE ctid = due RETURNING id, state, key, priority, key_queue, size, deliveries, is_stalled, ARRAY[rank, place, arrival] AS pos INTO r;
    s.delayed := s.delayed - 1; s.ready := s.ready + 1; s.ready_bytes := s.ready_bytes + r.size;
    IF s.has_keys THEN
      k := key_queue_of(s, r.key_queue);
      IF r.is_stalled THEN k.stalled := k.stalled - 1; END IF;
      s := change_key_queue(s, k, 1, 0, -(r.deliveries > 0)::int, r.pos);
      IF s.ageing_cap IS NOT NULL THEN written := array_append(written, to_jsonb(r)); END IF;
    ELSE s.fronts := lower_front(s.fronts, r.pos);
    END IF;
  END LOOP;
  IF written IS NOT NULL AND s.has_keys AND s.fronts[1][1] = -1 AND s.fronts[1][2] <= s.turn THEN s := admit_urgent_keys(s, to_jsonb(written)); END IF;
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
CREATE FUNCTION millrace_store.failing_keys(s millrace_store.queue_states, n integer) RETURNS json
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (WITH failing AS (SELECT key, ready, waiting, outage FROM key_queues WHERE queue = s.queue AND outage IS NOT NULL AND unused_since IS NULL AND ready + claimed + waiting > 0)
    SELECT json_build_object('keys', count(*), 'ready', coalesce(sum(ready), 0), 'waiting', coalesce(sum(waiting), 0),
      'items', ARRAY(SELECT to_json(f) FROM (SELECT * FROM failing ORDER BY (outage->>'since')::bigint, key LIMIT n) f)) FROM failing);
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
      CASE WHEN NOT (true) THEN 'false'
        ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), NULL) || ']', ',' ORDER BY fence) INTO claims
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
CREATE FUNCTION millrace_store.free_places(INOUT s millrace_store.queue_states, moves jsonb, OUT keys jsonb) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  freed record;
  names text[];
  lowered bigint[];
BEGIN
  FOR freed IN
    UPDATE key_queues k
    SET claimed = k.claimed + r.claimed,
      is_open = k.ready > 0,
      version = CASE WHEN was_full THEN greatest(version + 1, s.version) ELSE version END,
      unused_since = CASE WHEN k.ready + k.claimed + k.waiting + r.claimed = 0 THEN s.written_at END
    FROM jsonb_to_recordset(moves)
        r(key text, ready int, claimed int, waiting int, stalled int, lowest int, failure jsonb, ready_ids jsonb), LATERAL (
      SELECT ctid AS at, ready > 0 AND NOT is_open AS was_full
      FROM key_queues WHERE (queue, key) = (s.queue, r.key) ORDER BY version DESC LIMIT 1
    ) stored
    WHERE r.claimed < 0 AND r.ready = 0 AND r.ready_ids = '[]'
      AND r.waiting = 0 AND coalesce(r.stalled, 0) = 0 AND r.failure IS NULL
      AND k.ctid = stored.at
      AND NOT k.is_paused AND k.starts IS NULL AND k.cooldown_until <= s.written_at
        AND k.outage IS NULL AND k.due_at IS NULL
      AND (NOT was_full OR CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > r.claimed)
    RETURNING k.key, k.ready, was_full, ARRAY[rank, turn, place, arrival] AS pos
  LOOP
    names := array_append(names, freed.key);
    CONTINUE WHEN NOT freed.was_full;
    s.held_back := s.held_back - freed.ready;
    CONTINUE WHEN freed.pos[1] = lowered[1] AND freed.pos > lowered;
    lowered := freed.pos;
    s.fronts := lower_front(s.fronts, lowered);
    IF s.waiters IS NOT DISTINCT FROM '{}' THEN
      s.waiters := NULL;
    END IF;
  END LOOP;
  keys := jsonb_object(names, names);
END $$;
CREATE FUNCTION millrace_store.groups_of(topic text) RETURNS jsonb
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN to_jsonb(ARRAY(SELECT name FROM queues WHERE name > topic || '/' AND name < topic || '0' AND is_opened ORDER BY name));
END $$;
CREATE FUNCTION millrace_store.key_queue_of(s millrace_store.queue_states, name text) RETURNS millrace_store.key_queues
    LANGUAGE plpgsql
    AS $$
DECLARE
  k key_queues;
BEGIN
  SELECT * INTO k
  FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1;
  IF FOUND AND k.unused_since IS NULL THEN
    RETURN k;
  END IF;
  k.queue := s.queue;
  k.key := name;
  k.turn := s.turn + 1;
  k.ready := 0;
  k.claimed := 0;
  k.waiting := 0;
  k.stalled := NULL;
  k.outage := NULL;
  k.is_open := false;
  k.is_paused := false;
  k.cooldown_until := 0;
  k.starts := NULL;
  k.older_starts := NULL;
  k.unused_since := NULL;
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
CREATE FUNCTION millrace_store.live_starts(older bigint[], recent bigint[], expired_by bigint) RETURNS bigint[]
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE
  starts bigint[] := coalesce(older || recent, '{}');
BEGIN
  RETURN starts[width_bucket(expired_by, starts) + 1:];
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
CREATE FUNCTION millrace_store.move_keys(s millrace_store.queue_states, c jsonb) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  moves jsonb := c->'key_moves';
  applied record;
  counted jsonb;
  moved jsonb;
  k key_queues;
  pos bigint[];
BEGIN
  -- One statement applies the common moves.
  IF jsonb_exists(c, 'acks') THEN
    applied := free_places(s, moves);
    s := applied.s;
    counted := applied.keys;
  ELSIF jsonb_exists(c, 'inserts') AND moves->1 IS NOT NULL THEN
    applied := count_new_messages(s, moves);
    s := applied.s;
    counted := applied.keys;
  END IF;
  -- Each other move needs the whole rule.
  FOR i IN 0 .. jsonb_array_length(moves) - 1 LOOP
    moved := moves->i;
    CONTINUE WHEN jsonb_exists(counted, moved->>'key');
    k := key_queue_of(s, moved->>'key');
    -- A key that had no message in between has lost its turn, unless its starts have kept the key queue.
    IF k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0
      AND NOT k.is_paused
      AND k.cooldown_until <= s.written_at
    THEN
      k.turn := CASE WHEN k.starts[cardinality(k.starts)] + s.rate_ms > s.written_at THEN k.turn ELSE s.turn + 1 END;
      k.cooldown_until := 0;
    END IF;
    IF k.outage IS NOT NULL OR moved->'stalled' <> '0' OR jsonb_exists(moved, 'failure') THEN
      k.stalled := coalesce(k.stalled, 0) + coalesce((moved->>'stalled')::int, 0);
      k.outage := outage_after(k, moved, s.written_at);
    ELSIF moved @> '{"claimed":0,"ready":0,"waiting":0}' AND moved->'ready_ids' = '[]' THEN
      -- The advance of a healthy key changes nothing.
      CONTINUE;
    END IF;
    pos := NULL;
    IF moved->'ready_ids' <> '[]' THEN
      SELECT min(ARRAY[rank, place, arrival]) INTO pos
      FROM jsonb_array_elements_text(moved->'ready_ids') r(id), messages m
      WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
    END IF;
    s := change_key_queue(s, k, (moved->>'ready')::int, (moved->>'claimed')::int, (moved->>'waiting')::int, pos);
  END LOOP;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.move_line(s millrace_store.queue_states, at_start millrace_store.queue_states, writer integer, waiter integer, waits boolean, OUT line integer[], OUT notice text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE
  had bigint := greatest(least(at_start.ready - at_start.held_back, at_start.max_claimed - at_start.claimed), 0);
  -- A claim that leaves messages behind wakes one more process.
  wanted int := least(least(s.ready - s.held_back, s.max_claimed - s.claimed), greatest(least(s.ready - s.held_back, s.max_claimed - s.claimed) - had, least(s.claims_granted, 1)));
  -- The chosen process has not come, so others in the line may be gone too.
  is_doubtful boolean := s.claims_granted > 0 AND CASE WHEN had > 0 THEN s.written_at - at_start.written_at >= 100
    ELSE waiter = s.retrier AND s.written_at - at_start.delayed_due_from >= 20 END;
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
CREATE FUNCTION millrace_store.next_in_turn(s millrace_store.queue_states, wanted integer, skip_keys jsonb, OUT firsts tid[], OUT key_rows tid[], OUT outages jsonb[], OUT last_pos bigint[]) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  open_rows tid[];
  first_rank bigint;
  last_turn bigint;
BEGIN
  SELECT array_agg(ctid), min(rank)
  INTO open_rows, first_rank
  FROM (
    SELECT ctid, rank
    FROM key_queues WHERE queue = s.queue AND is_open AND jsonb_exists(skip_keys, key) IS NOT TRUE AND rank <= (SELECT rank FROM key_queues WHERE queue = s.queue AND is_open AND jsonb_exists(skip_keys, key) IS NOT TRUE
        AND (rank, turn, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3], s.fronts[1][4]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, turn, place, arrival LIMIT 1)
        AND (rank, turn, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3], s.fronts[1][4]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, turn, place, arrival
    LIMIT wanted
  ) open_keys;
  last_turn := s.turn + 1 + (wanted - 1) / cardinality(open_rows);
  SELECT array_agg(at), array_agg(key_row), array_agg(outage), max(pos)
  INTO firsts, key_rows, outages, last_pos
  FROM (
    SELECT m.ctid AS at, k.ctid AS key_row, k.outage,
      ARRAY[[m.rank, CASE n WHEN 1 THEN k.turn ELSE greatest(k.turn, s.turn) + n - 1 END, m.place, m.arrival]] AS pos
    FROM key_queues k, LATERAL (
      SELECT *, row_number() OVER () AS n
      FROM (
        SELECT ctid, rank, place, arrival
        FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival
        -- An earlier release knows neither "stalled" nor the limits of a key.
        -- So an open key queue may seem to have no room.
        LIMIT greatest(1, least(
          k.ready,
          CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END,
          CASE WHEN s.has_key_rate AND k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits THEN rate_limit_of(s.queue, k.key) END, s.rate_limit) - cardinality(live_starts(k.older_starts, k.starts, s.written_at - s.rate_ms)) END,
          last_turn + 1 - greatest(k.turn, s.turn),
          CASE WHEN k.outage->'probeMs' > '0' THEN 1 END))
      ) of_key
    ) m
    WHERE k.ctid = ANY (open_rows) AND m.rank = first_rank
    ORDER BY pos
    LIMIT wanted
  ) in_turn;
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
CREATE FUNCTION millrace_store.nth_last(items bigint[], n integer) RETURNS bigint
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  RETURN items[cardinality(items) + 1 - n];
END $$;
CREATE FUNCTION millrace_store.oldest_of_key(s millrace_store.queue_states, name text, n integer) RETURNS text[]
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE k key_queues; ids text[];
BEGIN
  SELECT * INTO k FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1;
  WHILE k.ready > 0 AND k.rank IS NOT NULL LOOP
    ids := ids || ARRAY(SELECT id FROM messages WHERE (queue, key_queue, rank) = (k.queue, k.key, k.rank)
      AND (place, arrival) >= (k.place, k.arrival)
      ORDER BY place, arrival
      LIMIT CASE k.rank WHEN -1 THEN greatest(n, 100) ELSE n END);
    SELECT rank, place, arrival INTO k.rank, k.place, k.arrival FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
      AND rank > k.rank ORDER BY rank, place, arrival LIMIT 1;
  END LOOP;
  RETURN ARRAY(SELECT m.id FROM unnest(ids) r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id)) ORDER BY m.arrived_at, m.arrival LIMIT n);
END $$;
CREATE FUNCTION millrace_store.outage_after(k millrace_store.key_queues, moved jsonb, now_ms bigint) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE
    AS $$
DECLARE outage jsonb := k.outage; failure jsonb := moved->'failure'; claimed_by int := moved->>'claimed';
BEGIN
  IF coalesce((moved->>'has_succeeded')::boolean, claimed_by < 0) OR k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0
  THEN outage := NULL; END IF;
  IF failure IS NOT NULL THEN
    outage := close_until_probe(jsonb_build_object('error', failure->'error', 'probeMs', failure->'probeMs',
      'since', coalesce((outage->>'since')::bigint, now_ms - (failure->>'ms')::bigint),
      'failures', coalesce((outage->>'failures')::bigint, 0) + (failure->>'failures')::bigint), now_ms);
  END IF;
  IF claimed_by < coalesce((failure->>'claimed')::int, 0) THEN outage := outage || '{"closedUntil":0}'; END IF;
  RETURN outage;
END $$;
CREATE FUNCTION millrace_store.overtakes_post(c jsonb) RETURNS boolean
    LANGUAGE plpgsql
    AS $$ BEGIN
  PERFORM exclude_posts(c->>'queue');
  RETURN (SELECT bool_or(is_post AND NOT is_taken) AND NOT bool_or(is_taken AND NOT is_post)
    FROM (SELECT jsonb_exists(change, 'is_post') AS is_post, coalesce(c->'taken', '[]') @> to_jsonb(number) AS is_taken
      FROM inbox WHERE queue = c->>'queue') entries);
END $$;
CREATE FUNCTION millrace_store.pass_retry_on(INOUT s millrace_store.queue_states, writer integer, OUT notice text) RETURNS record
    LANGUAGE plpgsql STABLE
    AS $$
DECLARE others int[] := array_remove(s.waiters, writer);
BEGIN
  IF others[1] IS NULL THEN RETURN; END IF;
  s.waiters := others[2:] || others[1] || CASE WHEN writer = ANY (s.waiters) THEN ARRAY[writer] END;
  s.retrier := writer;
  notice := notice_of(s.queue, writer, greatest(least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), s.keys_due_from, s.delayed_due_from) - s.written_at, 0), others[:1], CASE WHEN s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1 THEN s.retrier ELSE s.waiters[1] END);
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
CREATE FUNCTION millrace_store.rate_limit_of(queue_name text, name text) RETURNS integer
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT substring(limits FROM '"rate":[{][^}]*"limit":([0-9.e+]+)')::numeric FROM key_limits WHERE (queue, key) = (queue_name, name));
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
CREATE FUNCTION millrace_store.read_key_limits(s millrace_store.queue_states, keys text[]) RETURNS json
    LANGUAGE plpgsql STABLE
    AS $$ BEGIN
  RETURN (SELECT json_agg(ARRAY[name, limits]) FROM (SELECT DISTINCT unnest(keys)) wanted(name),
    LATERAL (SELECT limits FROM key_limits WHERE (queue, key) = (s.queue, name) LIMIT 1) stored);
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
  payloads int := 0; limits json;
  ask jsonb; n int; listed record; entry_row record; answers json[] := '{}'; k key_queues; key_rows json[] := '{}'; firsts text[];
BEGIN
  FOR ask IN SELECT jsonb_array_elements(wants->'lists') LOOP
    n := ask->>'limit';
    CASE ask->>'list'
    WHEN 'groups' THEN answers := answers || json_build_object('items', groups_of(s.queue));
    WHEN 'ahead' THEN answers := answers || json_build_object('items', ARRAY[count_ahead(s, ask->>'key', (ask->>'position')::bigint[], n)]);
    WHEN 'untried' THEN answers := answers || json_build_object('items', ARRAY[count_untried(s, ask->>'key')]);
    WHEN 'failing' THEN answers := answers || json_build_object('items', ARRAY[failing_keys(s, n)]);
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
      k.starts := k.older_starts || k.starts; k.older_starts := NULL;
      key_rows := key_rows || json_build_array(k, firsts);
    END LOOP;
  END IF;
  IF s.has_key_limits THEN limits := read_key_limits(s, keys || ARRAY(SELECT jsonb_array_elements_text(wants->'key_limits'))); END IF;
  FOREACH next_number IN ARRAY numbers[:1000] LOOP
    SELECT number, written_at, entry, jsonb_exists(change, 'is_post') AS is_post INTO entry_row FROM inbox WHERE queue = s.queue AND number BETWEEN next_number AND next_number ORDER BY number;
    entries := entries || to_json(entry_row);
    bytes := bytes + octet_length(entry_row.entry);
    -- Reads no more messages than one call stores, because renewals wait for this read. Each payload has one such mark.
    payloads := payloads + cardinality(string_to_array(entry_row.entry, '"base64"')) - 1;
    EXIT WHEN bytes > 8388608 OR payloads >= 1000;
  END LOOP;
  s.starts := s.older_starts || s.starts; s.older_starts := NULL;
  RETURN NEXT json_build_object('now', now_ms, 'state', s, 'settings', (SELECT settings FROM queues WHERE name = s.queue),
    'lists', answers, 'keyQueues', key_rows, 'keyLimits', limits, 'takesKeyAgeing', true,
    'inbox', entries, 'hasLongerInbox', cardinality(entries) < cardinality(numbers));
  RETURN QUERY SELECT '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (octet_length(coalesce(m.payload, m.result)) <= 16384 OR jsonb_exists(large, m.id)) THEN 'false'
        ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), NULL) || ']'
    FROM (SELECT DISTINCT unnest(ids)) r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
END $$;
CREATE FUNCTION millrace_store.records_of(s millrace_store.queue_states, keys text[]) RETURNS text
    LANGUAGE plpgsql
    AS $$ BEGIN
  RETURN (SELECT string_agg('[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false'
        ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), NULL) || ']', ',') FROM unnest(keys) run, messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, run)) AND m.ended IS NULL);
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
  IF before.has_key_limits THEN DELETE FROM key_limits WHERE queue = s.queue; END IF;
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
DECLARE
  k key_queues;
  r record;
  keeps_keys boolean := (s.has_keys AND before.has_keys) IS TRUE;
  has_new_ageing boolean := (s.ageing_cap, s.ageing_step_ms)
    IS DISTINCT FROM (before.ageing_cap, before.ageing_step_ms);
BEGIN
  IF has_new_ageing OR NOT keeps_keys THEN
    UPDATE messages m
    SET (rank, place) = (CASE WHEN priority <= s.ageing_cap THEN -1 ELSE priority END,
        arrived_at + CASE WHEN priority <= s.ageing_cap THEN floor(priority * s.ageing_step_ms + 0.5)::bigint ELSE 0 END),
      key_queue = CASE WHEN NOT s.has_keys THEN NULL WHEN m.state = 'ready' THEN coalesce(m.key, '')
          WHEN s.key_max_length IS NOT NULL AND m.state = 'delayed' AND m.deliveries = 0 THEN chr(92) || 'd' || m.key END
    WHERE ctid = ANY (ARRAY(SELECT ctid FROM (SELECT ctid, * FROM messages WHERE queue = s.queue AND state = 'ready'
    UNION ALL SELECT ctid, * FROM messages WHERE queue = s.queue AND state IN ('delayed', 'claimed') AND due_at IS NOT NULL) live WHERE state <> 'claimed'));
  END IF;
  IF keeps_keys THEN
    IF s.key_max_length IS NOT NULL THEN PERFORM mark_untried(s); END IF;
    FOR k IN SELECT * FROM key_queues WHERE queue = s.queue AND unused_since IS NULL LOOP
      IF NOT s.has_key_rate THEN k.starts := NULL; k.older_starts := NULL; END IF;
      s := change_key_queue(s, k, 0, 0, 0, CASE WHEN has_new_ageing THEN '{-1,0,0}'::bigint[] END);
    END LOOP;
    RETURN s;
  END IF;
  DELETE FROM key_queues WHERE queue = s.queue;
  s.fronts := '{}'; s.held_back := 0;
  IF NOT s.has_keys THEN
    s.fronts := ARRAY(SELECT min(ARRAY[rank, place, arrival]) FROM messages WHERE queue = s.queue AND state = 'ready'
      GROUP BY band_end(rank) ORDER BY 1);
    RETURN s;
  END IF;
  FOR r IN SELECT coalesce(key, '') AS key, count(*) FILTER (WHERE state = 'ready') AS ready,
      count(*) FILTER (WHERE state = 'claimed') AS claimed, count(*) FILTER (WHERE state = 'delayed') AS waiting,
      count(*) FILTER (WHERE state = 'delayed' AND is_stalled) AS stalled
    FROM (SELECT ctid, * FROM messages WHERE queue = s.queue AND state = 'ready'
    UNION ALL SELECT ctid, * FROM messages WHERE queue = s.queue AND state IN ('delayed', 'claimed') AND due_at IS NOT NULL) live WHERE state <> 'delayed' OR deliveries > 0 GROUP BY 1
  LOOP
    k := key_queue_of(s, r.key);
    k.stalled := r.stalled;
    s := change_key_queue(s, k, r.ready, r.claimed, r.waiting, '{-1,0,0}'::bigint[]);
  END LOOP;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.save_key_queue(s millrace_store.queue_states, k millrace_store.key_queues) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF k.version IS NOT NULL THEN
    DELETE FROM key_queues
    WHERE (queue, key, version) = (k.queue, k.key, k.version);
  END IF;
  k.version := greatest(k.version + 1, s.version);
  INSERT INTO key_queues VALUES (k.*);
  IF k.is_open THEN
    s.fronts := lower_front(s.fronts, ARRAY[k.rank, k.turn, k.place, k.arrival]);
  END IF;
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
DECLARE stored record; setting text; notices text[]; attached_ids text[];
BEGIN
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    COMMIT;
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  END IF;
  setting := set_config('synchronous_commit', 'off', true);
  IF jsonb_exists(sent, 'now') THEN stored := "millrace_store".store_exact(sent); ELSE stored := "millrace_store".store_quick(sent); END IF;
  answer := stored.answer;
  notices := nullif(current_setting('millrace.notices', true), '');
  attached_ids := nullif(current_setting('millrace.attached_ids', true), '');
  IF attached_ids IS NOT NULL THEN
    answer := "millrace_store".with_payloads(answer, sent->'changes'->0->>'queue', attached_ids);
  END IF;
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
      -- The lifecycle sends no hint when time opens a key, but most processes in the line have no exact timer for that.
      IF s.has_key_rate AND states[i].keys_due_from <= now_ms AND s.waiters IS NOT NULL AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 THEN
        PERFORM pg_notify(current_schema(), notice_of(s.queue, NULL, NULL, NULL, NULL));
      END IF;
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
  rate_room int; allowed int; opens_at bigint; sweep record; passed record; retry_notice text;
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
    -- The waiting processes have timers for the exact time, which may be later than the stored one.
    IF s.held_back > 0 AND s.keys_due_from IS NOT NULL THEN s.keys_due_from := (SELECT due_at FROM key_queues WHERE queue = s.queue AND due_at >= s.keys_due_from ORDER BY due_at LIMIT 1); END IF;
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
    IF least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), CASE WHEN NOT s.has_key_rate THEN s.keys_due_from END) <= now_ms AND NOT is_urgent THEN
      s := advance_due(s, now_ms);
      IF least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), CASE WHEN NOT s.has_key_rate THEN s.keys_due_from END) <= now_ms THEN refusal := '{"conflict":"state"}'; END IF;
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
    IF s.has_key_rate AND s.keys_due_from <= now_ms THEN
      sweep := sweep_key_queues(s, max_moved - moved);
      s := sweep.s;
      moved := moved + sweep.swept;
    END IF;
    was_held := s.ready > 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0;
    IF jsonb_exists(c, 'counters') THEN s := apply_quick(s, c, now_ms); END IF;
    IF i = 0 AND request IS NOT NULL THEN
      room := request->>'max';
      IF s.ready_bytes > 67108864 THEN
        room := least(room, 1 + 67108864 / (request->>'max_payload_bytes')::bigint);
      END IF;
      IF s.rate_limit IS NOT NULL AND NOT s.has_key_rate AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 THEN rate_room := s.rate_limit - cardinality(live_starts(s.older_starts, s.starts, s.written_at - s.rate_ms)); END IF;
      allowed := least(room, rate_room);
      -- The change may have put back a message that has expired. The next call ends that message first.
      IF least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND allowed > 0 AND (s.ready_due_from <= now_ms) IS NOT TRUE THEN
        granted := claim(s, request, allowed);
        s := granted.s;
        claims := granted.claims;
        has_skipped := jsonb_exists(request, 'skip_keys') AND s.claims_granted < allowed AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0;
        IF jsonb_exists(request, 'with_records') AND granted.keys IS NOT NULL THEN records := records_of(s, granted.keys); END IF;
      END IF;
      IF rate_room > 0 AND s.claims_granted > 0 THEN
        s.older_starts := CASE WHEN cardinality(s.starts) >= 100 OR s.starts[1] <= s.written_at - s.rate_ms THEN live_starts(s.older_starts, s.starts, s.written_at - s.rate_ms) ELSE s.older_starts END;
        s.starts := CASE WHEN cardinality(s.starts) >= 100 OR s.starts[1] <= s.written_at - s.rate_ms THEN array_fill(s.written_at + 1, ARRAY[s.claims_granted::int]) ELSE s.starts || array_fill(s.written_at + 1, ARRAY[s.claims_granted::int]) END;
      END IF;
      -- No notice follows when the rate opens, so each process gets the exact time.
      IF rate_room <= s.claims_granted AND least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 THEN opens_at := nth_last(live_starts(s.older_starts, s.starts, s.written_at - s.rate_ms), s.rate_limit) + s.rate_ms; END IF;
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
    retry_notice := NULL;
    IF jsonb_exists(c, 'has_delay') OR s.delayed > 0 AND jsonb_exists(taken, s.queue) THEN
      s := advance_due(s);
      IF (c->>'has_retry')::boolean THEN passed := pass_retry_on(s, writer); s := passed.s; retry_notice := passed.notice; END IF;
      notices := array_remove(notices || coalesce(retry_notice, delay_notice(s, at_start[i], writer)), NULL);
    END IF;
    -- A key opens before all others, and the waiting processes have no timer for that. While no key holds a message back,
    -- they need none. After an exact claim a process waits outside the line.
    IF s.held_back > 0 AND s.keys_due_from IS NOT NULL AND NOT (least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0 AND s.waiters IS NULL)
      AND (at_start[i].held_back > 0 AND at_start[i].keys_due_from <= s.keys_due_from) IS NOT TRUE
    THEN
      notices := notices || notice_of(s.queue, NULL, greatest(s.keys_due_from - now_ms, 0), NULL, NULL);
    END IF;
    IF (abs(s.written_at - s.cleaned_at) >= CASE WHEN is_changed THEN 1000 ELSE 60000 END OR s.ends - s.outcomes_deleted > s.max_outcomes + least(s.max_outcomes, 500)) THEN s := clean_up(s); is_changed := true; END IF;
    IF i = 0 THEN s.receipt := sent->>'receipt'; END IF;
    IF is_changed THEN s.version := save_state(s, before, (c->>'answered')::bigint); END IF;
    must_flush := must_flush OR is_changed OR jsonb_exists(c, 'reads');
    results[i] := json_build_object('version', CASE WHEN is_changed THEN s.version END,
      'wasHeldBack', was_held, 'hasWoken', has_woken, 'hasPassedRetryOn', retry_notice IS NOT NULL,
      'isClaimable', least(s.ready - s.held_back, s.max_claimed - s.claimed) > 0, 'isWatched', s.watched_until > now_ms);
  END LOOP;
  -- A migration cannot add a result to this function, so a setting carries the notices to the procedure.
  IF notices <> '{}' THEN PERFORM set_config('millrace.notices', notices::text, true); END IF;
  answer := concat('{', '"claims":[', claims, '],', '"records":[', records, '],', substr(json_build_object('now', now_ms, 'queues', results, 'taken', taken, 'moved', moved, 'hasNotified', writer IS NOT NULL, 'missed', s.missed_reported,
    'isHeldBack', s.ready > 0 AND least(s.ready - s.held_back, s.max_claimed - s.claimed) <= 0 OR opens_at IS NOT NULL, 'hasSkipped', has_skipped,
    'nextDueAt', CASE WHEN is_cut THEN now_ms ELSE least(opens_at, least(s.ready_due_from, s.claimed_due_from, nullif(s.follow_ups_due_at, 0), s.keys_due_from, s.delayed_due_from) + CASE WHEN waiter = s.waiters[cardinality(s.waiters) - CASE WHEN s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1 THEN 1 ELSE 0 END] THEN 0
      WHEN waiter = s.waiters[1] AND (s.waiters[cardinality(s.waiters)] = s.retrier AND cardinality(s.waiters) > 1) IS NOT TRUE THEN 100
      WHEN waiter = ANY (s.waiters[:cardinality(s.waiters) - 1]) THEN 2000
      WHEN waiter = s.retrier AND s.waiters <> '{}' THEN 20 ELSE 0 END) END)::text, 2));
END $$;
CREATE FUNCTION millrace_store.sweep_key_queues(INOUT s millrace_store.queue_states, max integer, OUT swept integer) RETURNS record
    LANGUAGE plpgsql
    AS $$
DECLARE
  k key_queues;
BEGIN
  swept := 0;
  FOR k IN
    SELECT *
    FROM key_queues
    WHERE queue = s.queue AND due_at BETWEEN s.keys_due_from AND s.written_at
    ORDER BY due_at, key
    LIMIT max
  LOOP
    s := change_key_queue(s, k, 0, 0, 0, NULL);
    swept := swept + 1;
  END LOOP;
  s := advance_due(s, s.written_at);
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
CREATE FUNCTION millrace_store.take_turns(s millrace_store.queue_states, key_rows tid[], last_pos bigint[]) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  moved key_queues;
BEGIN
  FOR moved IN
    UPDATE key_queues k
    SET version = greatest(version + 1, s.version),
      turn = greatest(turn, s.turn) + n,
      cooldown_until = CASE WHEN s.ageing_cap IS NULL THEN cooldown_until ELSE -1 END,
      older_starts = CASE WHEN s.has_key_rate AND k.key <> '' THEN CASE WHEN cardinality(k.starts) >= 100 OR k.starts[1] <= s.written_at - s.rate_ms THEN live_starts(k.older_starts, k.starts, s.written_at - s.rate_ms) ELSE k.older_starts END END,
      starts = CASE WHEN s.has_key_rate AND k.key <> '' THEN CASE WHEN cardinality(k.starts) >= 100 OR k.starts[1] <= s.written_at - s.rate_ms THEN array_fill(s.written_at + 1, ARRAY[n::int]) ELSE k.starts || array_fill(s.written_at + 1, ARRAY[n::int]) END END,
      ready = ready - n,
      claimed = claimed + n,
      is_open = n < least(ready, CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END),
      (first_id, rank, place, arrival) = (
        SELECT id, rank, place, arrival
        FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival
        LIMIT least(k.ready - n, 1))
    FROM (
      SELECT at, count(*) AS n
      FROM unnest(key_rows) at
      GROUP BY at
    ) taken
    WHERE k.ctid = taken.at
    RETURNING k.*
  LOOP
    IF NOT moved.is_open THEN
      s.held_back := s.held_back + moved.ready;
    ELSIF moved.rank <> last_pos[1][1] THEN
      s.fronts := lower_front(s.fronts, ARRAY[moved.rank, moved.turn, moved.place, moved.arrival]);
    END IF;
    CONTINUE WHEN moved.outage IS NULL AND (moved.starts IS NULL OR NOT moved.is_open
      OR nth_last(live_starts(moved.older_starts, moved.starts, s.written_at - s.rate_ms), coalesce(CASE WHEN s.has_key_limits THEN rate_limit_of(s.queue, moved.key) END, s.rate_limit)) + s.rate_ms IS NULL);
    moved.outage := close_until_probe(moved.outage, s.written_at);
    s := change_key_queue(s, moved, 0, 0, 0, NULL);
  END LOOP;
  s.turn := greatest(s.turn, last_pos[1][2]);
  RETURN s;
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
CREATE FUNCTION millrace_store.with_payloads(answer text, name text, ids text[]) RETURNS text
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
DECLARE separator text := chr(30);
BEGIN
  IF getdatabaseencoding() = 'UTF8' AND pg_client_encoding() = 'UTF8' THEN
    BEGIN
      RETURN (SELECT string_agg(part, '') FROM (SELECT answer || separator || 'utf8' || separator
        UNION ALL SELECT convert_from(payload, 'UTF8') FROM (SELECT (SELECT payload FROM messages WHERE (queue, id) = (name, wanted)) FROM unnest(ids) wanted) payloads) parts(part));
    EXCEPTION WHEN character_not_in_repertoire THEN
      NULL;
    END;
  END IF;
  RETURN answer || separator || 'base64' || separator || (SELECT encode(string_agg(payload, ''), 'base64') FROM (SELECT (SELECT payload FROM messages WHERE (queue, id) = (name, wanted)) FROM unnest(ids) wanted) payloads);
END $$;
CREATE FUNCTION millrace_store.with_rate(s millrace_store.queue_states) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  stored text := (SELECT settings FROM queues WHERE name = s.queue);
BEGIN
  s.rate_limit := substring(stored FROM '"rate":[{][^}]*"limit":([0-9.e+]+)')::numeric;
  s.rate_ms := CASE WHEN s.rate_limit > 0 THEN least(ceil(substring(stored FROM '"rate":[{][^}]*"perMs":([0-9.e+]+)')::numeric), 4503599627370496) END;
  RETURN s;
END $$;
CREATE FUNCTION millrace_store.write_key_limits(s millrace_store.queue_states, changed jsonb) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE r record;
BEGIN
  FOR r IN SELECT * FROM jsonb_to_recordset(changed) AS sent(key text, key_utf8 bytea, concurrency bigint, limits text) LOOP
    DELETE FROM key_limits WHERE (queue, key) = (s.queue, r.key);
    IF r.limits IS NOT NULL THEN INSERT INTO key_limits VALUES (s.queue, r.key, r.key_utf8, r.concurrency, r.limits); END IF;
  END LOOP;
  s.has_key_limits := EXISTS (SELECT FROM key_limits WHERE queue = s.queue);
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
  IF jsonb_exists(c, 'acks') AND s.max_outcomes = 0 THEN
    -- The queue keeps no outcomes. So these acks need no row, and leave no work to the clean-up.
    DELETE FROM messages m USING jsonb_to_recordset(c->'acks') r(id text) WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
    IF s.outcomes_deleted = before.ends AND (c->'counters'->>'ends')::int = jsonb_array_length(c->'acks') THEN
      s.outcomes_deleted := before.ends + jsonb_array_length(c->'acks');
    END IF;
  ELSIF jsonb_exists(c, 'acks') THEN
    -- The usual ack. It would fit into "updates", but that statement takes much longer to start.
    UPDATE messages m SET state = 'done', version = s.version, ended = before.ends + r.nth_end, ended_at = s.written_at,
      key = NULL, due_at = NULL, token = NULL, fence = NULL, consumer = NULL, claimed_at = NULL,
      details = NULL, payload = NULL, result = decode(r.result, 'base64')
    FROM jsonb_to_recordset(c->'acks') r(id text, nth_end int, result text) WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
  END IF;
  IF jsonb_exists(c, 'updates') THEN
    FOR written IN
      UPDATE messages m SET (version, state, key, priority, size, attempt, deliveries, can_expire, is_stalled,
        token, fence, consumer, claimed_at, is_at_most_once, details, result,
        key_queue, arrival, arrived_at, rank, place, due_at, ended, ended_at) = (s.version, r.state, r.key, r.priority, r.size, r.attempt, r.deliveries, r.can_expire, r.is_stalled,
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
        can_expire boolean, is_stalled boolean, token text, fence bigint, consumer text, claimed_at bigint, is_at_most_once boolean,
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
      INSERT INTO messages AS m (queue, id, enqueued_at, payload, version, state, key, priority, size, attempt, deliveries, can_expire, is_stalled,
        token, fence, consumer, claimed_at, is_at_most_once, details, result,
        key_queue, arrival, arrived_at, rank, place, due_at, ended, ended_at)
      SELECT s.queue, r.id, coalesce(r.enqueued_at, called_at), decode(r.payload, 'base64'), s.version, r.state, r.key, r.priority, r.size, r.attempt, r.deliveries, r.can_expire, r.is_stalled,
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
        can_expire boolean, is_stalled boolean, token text, fence bigint, consumer text, claimed_at bigint, is_at_most_once boolean,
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
CREATE TABLE millrace_store.key_limits (
    queue text NOT NULL COLLATE pg_catalog."C",
    key text NOT NULL COLLATE pg_catalog."C",
    key_utf8 bytea,
    concurrency bigint,
    limits text NOT NULL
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
    result bytea,
    is_stalled boolean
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
INSERT INTO millrace_store.format VALUES (1, 11);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1799101420904000, 0, 1, 0, 5, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-false', 1799101421136000, 0, 0, 0, 3, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421136, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-collecting', 1799101421371000, 0, 0, 0, 22, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421371, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried', 1799101421371000, 0, 0, 0, 22, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421371, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-catching', 1799101421404000, 0, 0, 0, 23, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421404, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'restarted', 1799101421555000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421586, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'undoing', 1799101421608001, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421612, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'map', 1799101421652000, 0, 0, 0, 39, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421652, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'second-wait', 1799101421665000, 0, 0, 0, 40, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421665, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'branches', 1799101421677000, 0, 0, 0, 41, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421677, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-in-flight', 1799101421703000, 0, 0, 0, 44, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421703, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'message', 1799101421703000, 0, 0, 0, 44, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421703, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1799101421823000, 0, 0, 0, 55, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421823, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1799101421843000, 0, 0, 0, 57, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421843, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'same-values', 1799101421493000, 0, 0, 0, 25, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421493, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'parent', 1799101421591000, 0, 0, 0, 32, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421591, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-parent', 1799101421589000, 0, 0, 0, 32, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421605, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-undo', 1799101421605000, 0, 0, 0, 34, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421612, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-waits', 1799101421649000, 0, 0, 0, 39, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421649, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-lqDy8wu4x4H-yTcX-1-0', 1799101421692000, 0, 0, 0, 43, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421692, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-branches', 1799101421697000, 0, 0, 0, 44, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421705, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1799101421739000, 0, 0, 0, 48, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421744, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1799101421767000, 0, 0, 0, 50, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421767, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1799101421803000, 0, 0, 0, 53, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421803, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1799101421859000, 0, 1, 0, 59, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'wait', 1799101421487000, 0, 0, 0, 25, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421487, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-true', 1799101421487000, 0, 0, 0, 25, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421487, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'race', 1799101421487000, 0, 0, 0, 25, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421487, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-catching', 1799101421512000, 0, 0, 0, 27, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421555, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed', 1799101421512000, 0, 0, 0, 27, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421555, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'in-flight', 1799101421560000, 0, 0, 0, 29, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421560, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'last-attempt', 1799101421560000, 0, 0, 0, 29, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421560, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-collecting', 1799101421568000, 0, 0, 0, 30, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421589, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-CjoWN-AsWQbnHud1-0-0', 1799101421568000, 0, 0, 0, 30, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101421589, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1799101424234000, 0, 0, 0, 10, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101424234, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1799101424680000, 0, 0, 0, 13, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101424680, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1799101424909000, 0, 0, 0, 12, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799101424909, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1799101425041000, 1, 0, 0, 59, false, 0, NULL, true, NULL, 'blocked', 1, 1799101421878, 477, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1799101425051000, 1, 0, 0, 59, false, 0, NULL, true, NULL, 'not-begun', 1, 1799101425051, 511, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1799101425057000, 1, 0, 0, 59, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1799101425057, 512, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1799101425059000, 1, 0, 0, 59, false, 0, NULL, true, NULL, '@run/posted/posts/vote/DlT0JqdfU0HQ-1', 1, 1799101425059, 513, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1799101425062000, 1, 0, 0, 59, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1799101425062, 514, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1799101425064000, 1, 0, 0, 59, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1799101425064, 515, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420227000, 1799101420227, 4164301420228, 2, 1, 4164301420228, 4164301420228, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420227000, 1799101420227, 4952701420228, 3, 1, 4952701420228, 4952701420228, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303231302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432303231307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420243000, 1799101420243, 4952701420244, 6, 1, 4952701420244, 4952701420244, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303233382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432303233373030312c2264656c61794d73223a3938377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420281000, 1799101420281, 1799101420281, 1, 0, 1799101420281, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', '4vG4tqXKRuYu-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420284000, 1799101420284, 4952701420285, 7, 1, 4952701420285, 4952701420285, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303238312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432303238312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432303238312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432303238317d7d2c7b226174223a313739393130313432303238312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432303233373030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420286000, 1799101420286, 1799101420286, 2, 0, 1799101420286, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '4vG4tqXKRuYu-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420296000, 1799101420296, 4164301420297, 2, 1, 4164301420297, 4164301420297, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420296000, 1799101420296, 4952701420297, 3, 1, 4952701420297, 4952701420297, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/KlA37ZGahT_Kmb0S/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303239332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432303239337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420296000, 1799101420296, 1457079449845252, 4, 1, 1457079449845252, 1457079449845252, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420306000, 1799101420306, 4952701420307, 6, 1, 4952701420307, 4952701420307, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/KlA37ZGahT_Kmb0S/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303330312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432303330303030312c2264656c61794d73223a3936337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420308000, 1799101420308, 1799101420308, 3, 0, 1799101420308, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', '4vG4tqXKRuYu-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f4b6c4133375a476168545f4b6d6230532f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420314000, 1799101420314, 2587501420315, 8, 1, 2587501420315, 2587501420315, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432303239322c22746167223a224b6c4133375a476168545f4b6d623053222c22686973746f72794964223a224b6c4133375a476168545f4b6d623053222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373530313432303330382c22656e7472794475654174223a313435373037393434393834353234382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420314000, 1799101420314, 4952701420315, 7, 1, 4952701420315, 4952701420315, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/KlA37ZGahT_Kmb0S/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303330382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432303330382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432303330382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420854000, 1799101420854, 4952701420855, 10, 1, 4952701420855, 4952701420855, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303834322c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393130313432303834337d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420867000, 1799101420867, 4952701420868, 13, 1, 4952701420868, 4952701420868, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432303836322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432303836313030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420879000, 1799101420879, 1799101420879, 4, 0, 1799101420879, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'VBUiRdXyQxjw-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101420904000, 1799101420328, 1799101420328, 9, 1, 1799101420328, 1799101421405, 1799101420904001, 1799101420904, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'Zahut_BWC7qY22Ai.1799101420904001', 'vm:18020', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421105000, 1799101421105, 4164301421106, 2, 1, 4164301421106, 4164301421106, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421105000, 1799101421105, 4952701421106, 3, 1, 4952701421106, 4952701421106, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PYEYHRqz8qwa334e/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313038382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313038387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421105000, 1799101421105, 1457079449743506, 4, 1, 1457079449743506, 1457079449743506, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421272000, 1799101421272, 4952701421273, 50, 1, 4952701421273, 4952701421273, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313236332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313236337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421114000, 1799101421114, 4952701421115, 6, 1, 4952701421115, 4952701421115, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PYEYHRqz8qwa334e/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313131312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313131303030312c2264656c61794d73223a3831347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421127000, 1799101421127, 1799101421127, 5, 0, 1799101421127, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f505945594852717a38717761333334652f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421136000, 1799101421136, 2587501421137, 8, 1, 2587501421137, 2587501421137, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313038372c22746167223a22505945594852717a3871776133333465222c22686973746f72794964223a22505945594852717a3871776133333465222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373530313432313133302c22656e7472794475654174223a313435373037393434393734333438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421136000, 1799101421136, 4952701421137, 7, 1, 4952701421137, 4952701421137, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/PYEYHRqz8qwa334e/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313133302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313133302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313133302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421161000, 1799101421161, 4164301421162, 10, 1, 4164301421162, 4164301421162, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421161000, 1799101421161, 4952701421162, 11, 1, 4952701421162, 4952701421162, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JnWz9324GKXVlFv1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313135332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313135337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421174000, 1799101421174, 4952701421175, 14, 1, 4952701421175, 4952701421175, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JnWz9324GKXVlFv1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313136392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313136383030312c2264656c61794d73223a3931337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421176000, 1799101421176, 1799101421176, 6, 0, 1799101421176, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f4a6e577a39333234474b58566c4676312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421178000, 1799101421178, 4952701421179, 15, 1, 4952701421179, 4952701421179, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JnWz9324GKXVlFv1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313137332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313137332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313137332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421208000, 1799101421208, 4164301421209, 18, 1, 4164301421209, 4164301421209, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421208000, 1799101421208, 4952701421209, 19, 1, 4952701421209, 4952701421209, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313139372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313139377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421208000, 1799101421208, 1457079449729932, 20, 1, 1457079449729932, 1457079449729932, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421213000, 1799101421213, 4952701421214, 22, 1, 4952701421214, 4952701421214, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313231332c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313231323030312c2264656c61794d73223a3931357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421215000, 1799101421215, 1799101421215, 7, 0, 1799101421215, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f4f496b52374a31634d55655a583168702f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421219000, 1799101421219, 4952701421220, 23, 1, 4952701421220, 4952701421220, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313231372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739393130313432313231372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421240000, 1799101421240, 4952701421241, 26, 1, 4952701421241, 4952701421241, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/FUEpcHlmI9BV-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421240000, 1799101421240, 4952701421241, 27, 1, 4952701421241, 4952701421241, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313233352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4655457063486c6d493942562d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313233352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4655457063486c6d493942562d31227d7d2c7b226174223a313739393130313432313233352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313233357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421272000, 1799101421272, 4952701421273, 54, 1, 4952701421273, 4952701421273, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313236332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313236337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421292000, 1799101421292, 1799101421292, 17, 0, 1799101421292, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f63564f51556e706c516c45736232326d2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421247000, 1799101421247, 4952701421248, 29, 1, 4952701421248, 4952701421248, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313234362c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313234353030312c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421248000, 1799101421248, 1799101421248, 8, 0, 1799101421248, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f4f496b52374a31634d55655a583168702f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421249000, 1799101421249, 4952701421250, 30, 1, 4952701421250, 4952701421250, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313234392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739393130313432313234392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421272000, 1799101421272, 4952701421273, 38, 1, 4952701421273, 4952701421273, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313236332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313236337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421272000, 1799101421272, 4952701421273, 42, 1, 4952701421273, 4952701421273, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313236332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313236337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421272000, 1799101421272, 4952701421273, 46, 1, 4952701421273, 4952701421273, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313236332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313236337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421283000, 1799101421283, 4952701421284, 57, 1, 4952701421284, 4952701421284, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313237392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030312c2264656c61794d73223a3936327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421283000, 1799101421283, 4952701421284, 58, 1, 4952701421284, 4952701421284, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313237392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421283000, 1799101421283, 4952701421284, 59, 1, 4952701421284, 4952701421284, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313237392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421283000, 1799101421283, 4952701421284, 60, 1, 4952701421284, 4952701421284, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313237392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421283000, 1799101421283, 4952701421284, 61, 1, 4952701421284, 4952701421284, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313237392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421285000, 1799101421285, 1799101421285, 9, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f704c2d796e41754363496c39783261762f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421285000, 1799101421285, 1799101421285, 10, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f4d614f766f4d36655f497170657577522f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421285000, 1799101421285, 1799101421285, 11, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f524455784b69325171315355625134642f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421285000, 1799101421285, 1799101421285, 12, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f63564f51556e706c516c45736232326d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421285000, 1799101421285, 1799101421285, 13, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6d52313673546b5464654256304251392f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421291000, 1799101421291, 4952701421292, 62, 1, 4952701421292, 4952701421292, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313238382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313238387d7d2c7b226174223a313739393130313432313238382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421291000, 1799101421291, 4952701421292, 63, 1, 4952701421292, 4952701421292, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313238382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313238387d7d2c7b226174223a313739393130313432313238382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421291000, 1799101421291, 4952701421292, 64, 1, 4952701421292, 4952701421292, NULL, NULL, NULL, NULL, 1, 770, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313238382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313238387d7d2c7b226174223a313739393130313432313238382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030332c2264656c61794d73223a3933337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421291000, 1799101421291, 4952701421292, 65, 1, 4952701421292, 4952701421292, NULL, NULL, NULL, NULL, 1, 770, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313238382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313238387d7d2c7b226174223a313739393130313432313238382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030342c2264656c61794d73223a3930317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421291000, 1799101421291, 4952701421292, 66, 1, 4952701421292, 4952701421292, NULL, NULL, NULL, NULL, 1, 770, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313238382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313238382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313238387d7d2c7b226174223a313739393130313432313238382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030352c2264656c61794d73223a3937347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421292000, 1799101421292, 1799101421292, 14, 0, 1799101421292, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f704c2d796e41754363496c39783261762f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421292000, 1799101421292, 1799101421292, 15, 0, 1799101421292, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f4d614f766f4d36655f497170657577522f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421292000, 1799101421292, 1799101421292, 16, 0, 1799101421292, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f524455784b69325171315355625134642f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421292000, 1799101421292, 1799101421292, 18, 0, 1799101421292, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6d52313673546b5464654256304251392f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421294000, 1799101421294, 4952701421295, 67, 1, 4952701421295, 4952701421295, NULL, NULL, NULL, NULL, 1, 750, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313239322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313239327d7d2c7b226174223a313739393130313432313239322c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421296000, 1799101421296, 4952701421297, 69, 1, 4952701421297, 4952701421297, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393130313432313239322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421296000, 1799101421296, 4952701421297, 73, 1, 4952701421297, 4952701421297, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393130313432313239322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421296000, 1799101421296, 4952701421297, 77, 1, 4952701421297, 4952701421297, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393130313432313239322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421296000, 1799101421296, 4952701421297, 81, 1, 4952701421297, 4952701421297, NULL, NULL, NULL, NULL, 1, 578, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313239322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421297000, 1799101421297, 1799101421297, 19, 0, 1799101421297, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f4d614f766f4d36655f497170657577522f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421299000, 1799101421299, 4952701421300, 84, 1, 4952701421300, 4952701421300, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313239372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393130313432313239372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313239377d7d2c7b226174223a313739393130313432313239372c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313237383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421306000, 1799101421306, 4952701421307, 86, 1, 4952701421307, 4952701421307, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313330332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739393130313432313330332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421328000, 1799101421328, 4164301421329, 93, 1, 4164301421329, 4164301421329, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421328000, 1799101421328, 4952701421329, 94, 1, 4952701421329, 4952701421329, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313331382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421328000, 1799101421328, 1457079449721099, 95, 1, 1457079449721099, 1457079449721099, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421332000, 1799101421332, 4164301421333, 97, 1, 4164301421333, 4164301421333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421332000, 1799101421332, 4952701421333, 98, 1, 4952701421333, 4952701421333, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313332312c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421332000, 1799101421332, 1457079449721100, 99, 1, 1457079449721100, 1457079449721100, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421337000, 1799101421337, 4164301421338, 102, 1, 4164301421338, 4164301421338, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421337000, 1799101421337, 4952701421338, 103, 1, 4952701421338, 4952701421338, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313332352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421337000, 1799101421337, 1457079449721101, 104, 1, 1457079449721101, 1457079449721101, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421337000, 1799101421337, 4952701421338, 106, 1, 4952701421338, 4952701421338, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313333312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313333317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421355000, 1799101421355, 1799101421355, 21, 0, 1799101421355, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f704c2d796e41754363496c39783261762f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421364000, 1799101421364, 1799101421364, 22, 0, 1799101421364, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f4d614f766f4d36655f497170657577522f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421369000, 1799101421369, 4952701421370, 125, 1, 4952701421370, 4952701421370, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313336312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313336303030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421371000, 1799101421371, 2587501421372, 127, 1, 2587501421372, 2587501421372, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313236322c22746167223a224d614f766f4d36655f49717065757752222c22686973746f72794964223a224d614f766f4d36655f49717065757752222c226279746573223a333431322c226e65787450617274223a31302c2277616b654174223a323538373530313432313336342c22656e7472794475654174223a313435373037393434393732313038382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421371000, 1799101421371, 4952701421372, 126, 1, 4952701421372, 4952701421372, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313336342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393130313432313336342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313336347d7d2c7b226174223a313739393130313432313336342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739393130313432313336342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313336347d7d2c7b226174223a313739393130313432313336342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739393130313432313336342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421371000, 1799101421371, 2587501421372, 129, 1, 2587501421372, 2587501421372, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313236322c22746167223a22704c2d796e41754363496c3978326176222c22686973746f72794964223a22704c2d796e41754363496c3978326176222c226279746573223a323330362c226e65787450617274223a392c2277616b654174223a323538373530313432313336372c22656e7472794475654174223a313435373037393434393732313038382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421371000, 1799101421371, 4952701421372, 128, 1, 4952701421372, 4952701421372, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313336372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393130313432313336372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421304000, 1799101421304, 1799101421304, 20, 0, 1799101421304, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f4d614f766f4d36655f497170657577522f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421346000, 1799101421346, 4164301421347, 108, 1, 4164301421347, 4164301421347, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421346000, 1799101421346, 4952701421347, 109, 1, 4952701421347, 4952701421347, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313333312c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421346000, 1799101421346, 1457079449721104, 110, 1, 1457079449721104, 1457079449721104, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421350000, 1799101421350, 4952701421351, 112, 1, 4952701421351, 4952701421351, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313333352c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739393130313432313333352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313333357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421353000, 1799101421353, 4952701421354, 114, 1, 4952701421354, 4952701421354, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313334322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313334313030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421356000, 1799101421356, 4952701421357, 116, 1, 4952701421357, 4952701421357, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313333352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421356000, 1799101421356, 4952701421357, 119, 1, 4952701421357, 4952701421357, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313334322c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393130313432313334322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313334327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421360000, 1799101421360, 4952701421361, 121, 1, 4952701421361, 4952701421361, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MaOvoM6e_IqpeuwR/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313335342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313335333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421363000, 1799101421363, 4952701421364, 122, 1, 4952701421364, 4952701421364, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/pL-ynAuCcIl9x2av/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313335362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393130313432313335362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313335367d7d2c7b226174223a313739393130313432313335362c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313334313030322c2264656c61794d73223a3939397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421363000, 1799101421363, 4952701421364, 123, 1, 4952701421364, 4952701421364, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313335342c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393130313432313335342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313335347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421368000, 1799101421368, 1799101421368, 23, 0, 1799101421368, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f704c2d796e41754363496c39783261762e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421373000, 1799101421373, 1799101421373, 24, 0, 1799101421373, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f524455784b69325171315355625134642f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421385000, 1799101421385, 1799101421385, 25, 0, 1799101421385, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f63564f51556e706c516c45736232326d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421388000, 1799101421388, 4952701421389, 134, 1, 4952701421389, 4952701421389, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313338332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313338323030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421382000, 1799101421382, 4952701421383, 130, 1, 4952701421383, 4952701421383, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313336312c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393130313432313336312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313336317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421382000, 1799101421382, 4952701421383, 132, 1, 4952701421383, 4952701421383, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313337302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313336393030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421384000, 1799101421384, 4952701421385, 133, 1, 4952701421385, 4952701421385, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313337322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393130313432313337322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313337327d7d2c7b226174223a313739393130313432313337322c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313336303030322c2264656c61794d73223a3837357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421387000, 1799101421387, 1799101421387, 26, 0, 1799101421387, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f524455784b69325171315355625134642e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421397000, 1799101421397, 1799101421397, 27, 0, 1799101421397, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6d52313673546b5464654256304251392f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421397000, 1799101421397, 1799101421397, 28, 0, 1799101421397, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f63564f51556e706c516c45736232326d2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421424000, 1799101421424, 4952701421425, 141, 1, 4952701421425, 4952701421425, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313432312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393130313432313432312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 199, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 201, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 202, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tRsk_CfWQ5HAN0Rj/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 203, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 205, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 206, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/gv183_2cypKtfLod/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 207, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 209, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 210, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2mJY5d_i9Bl5qaer/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 211, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421388000, 1799101421388, 4952701421389, 135, 1, 4952701421389, 4952701421389, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313338342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393130313432313338342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313338347d7d2c7b226174223a313739393130313432313338342c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313336393030312c2264656c61794d73223a3833357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421404000, 1799101421404, 2587501421405, 137, 1, 2587501421405, 2587501421405, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313236322c22746167223a22524455784b6932517131535562513464222c22686973746f72794964223a22524455784b6932517131535562513464222c226279746573223a323339302c226e65787450617274223a392c2277616b654174223a323538373530313432313339332c22656e7472794475654174223a313435373037393434393732313038382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421404000, 1799101421404, 4952701421405, 136, 1, 4952701421405, 4952701421405, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RDUxKi2Qq1SUbQ4d/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313339332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393130313432313339332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421404000, 1799101421404, 4952701421405, 138, 1, 4952701421405, 4952701421405, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313430302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393130313432313430302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313430307d7d2c7b226174223a313739393130313432313430302c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313338323030312c2264656c61794d73223a3932397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421404000, 1799101421404, 4952701421405, 139, 1, 4952701421405, 4952701421405, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313339392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393130313432313339392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421418000, 1799101421418, 1799101421418, 29, 0, 1799101421418, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6d52313673546b5464654256304251392e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 227, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Cz0p6IHY6C8mIdyX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030322c2264656c61794d73223a3837377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 228, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/w3prmEHJ_WCj5UJI/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030332c2264656c61794d73223a3938397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 229, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 230, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 231, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-_xanEpG1jhN3vTc/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 232, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Vx3D58r5l4leJOhX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030372c2264656c61794d73223a3936357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 233, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1ejQOJ4z3aVBvDAX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030382c2264656c61794d73223a3832347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 234, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UenPNFtHrvUm_SlB/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030392c2264656c61794d73223a3839377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 235, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031302c2264656c61794d73223a3832367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 236, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3-bXwu9HfrgsG5r1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031312c2264656c61794d73223a3836387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 237, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tRsk_CfWQ5HAN0Rj/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031322c2264656c61794d73223a3836377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 238, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/gv183_2cypKtfLod/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031332c2264656c61794d73223a3838307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 239, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2mJY5d_i9Bl5qaer/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031342c2264656c61794d73223a3836387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 240, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QXn4LQvYKTcuJt84/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031352c2264656c61794d73223a3834367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 166, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Cz0p6IHY6C8mIdyX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 169, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/w3prmEHJ_WCj5UJI/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 172, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313434342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 241, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/S2iAbPXmWV_Vq4yJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031362c2264656c61794d73223a3833357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4164301421463, 242, 1, 4164301421463, 4164301421463, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 4952701421463, 243, 1, 4952701421463, 4952701421463, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bwsDiy6WiUdnwbO3/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313435362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313435367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421462000, 1799101421462, 1457079449697415, 244, 1, 1457079449697415, 1457079449697415, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 248, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Cz0p6IHY6C8mIdyX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 249, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/w3prmEHJ_WCj5UJI/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 250, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 175, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 178, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-_xanEpG1jhN3vTc/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 181, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 182, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Vx3D58r5l4leJOhX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 183, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 185, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 186, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1ejQOJ4z3aVBvDAX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 187, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 189, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 190, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UenPNFtHrvUm_SlB/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 191, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 193, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 194, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 195, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 197, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 198, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3-bXwu9HfrgsG5r1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 213, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 214, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QXn4LQvYKTcuJt84/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698312, 215, 1, 1457079449698312, 1457079449698312, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4164301421452, 217, 1, 4164301421452, 4164301421452, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 218, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/S2iAbPXmWV_Vq4yJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323730313432313434342c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313434342c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 1457079449698568, 219, 1, 1457079449698568, 1457079449698568, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421451000, 1799101421451, 4952701421452, 222, 1, 4952701421452, 4952701421452, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CjoWN-AsWQbnHud1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 30, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f437a3070364948593643386d496479582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 31, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f773370726d45484a5f57436a35554a492f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 32, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f4a726f7348375a4351543151494f336c2f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 33, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f6e2d467274596c396c45307a4e6174672f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 34, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f2d5f78616e457047316a684e337654632f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 35, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f56783344353872356c346c654a4f68582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 36, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f31656a514f4a347a33615642764441582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 37, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f55656e504e4674487276556d5f536c422f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 38, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f707262503231487356516352786566632f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 39, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f7452736b5f436657513548414e30526a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 40, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f67763138335f326379704b74664c6f642f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 41, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f326d4a5935645f6939426c35716165722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 42, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f51586e344c5176594b5463754a7438342f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421471000, 1799101421471, 1799101421471, 43, 0, 1799101421471, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f533269416250586d57565f567134794a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421510000, 1799101421510, 1799101421510, 50, 0, 1799101421510, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f6e2d467274596c396c45307a4e6174672f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421512000, 1799101421512, 4952701421513, 292, 1, 4952701421513, 4952701421513, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bwsDiy6WiUdnwbO3/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313439333030332c2264656c61794d73223a3836347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421512000, 1799101421512, 4952701421513, 293, 1, 4952701421513, 4952701421513, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wIa6d_MYWJkSN9a6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313439333030382c2264656c61794d73223a3830327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421512000, 1799101421512, 4952701421513, 295, 1, 4952701421513, 4952701421513, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439347d7d2c7b226174223a313739393130313432313439342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313439333030377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 1799101421522, 2, 0, 1799101421522, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/gv183_2cypKtfLod/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 1799101421522, 3, 0, 1799101421522, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/gv183_2cypKtfLod/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421633000, 1799101421522, 1799101421522, 1, 0, 1799101421522, NULL, NULL, NULL, 1, 1799101421633, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/gv183_2cypKtfLod/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022', NULL);
INSERT INTO millrace_store.messages VALUES (1799101421481000, 1799101421481, 4952701421482, 247, 1, 4952701421482, 4952701421482, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3-bXwu9HfrgsG5r1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313436322c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739393130313432313436322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393130313432313436322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313436327d7d2c7b226174223a313739393130313432313436322c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031312c2264656c61794d73223a3837357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 44, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f437a3070364948593643386d496479582f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 45, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f773370726d45484a5f57436a35554a492f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 46, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f6e2d467274596c396c45307a4e6174672f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 47, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f326d4a5935645f6939426c35716165722f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 48, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f51586e344c5176594b5463754a7438342f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421491000, 1799101421491, 1799101421491, 49, 0, 1799101421491, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f2d5f78616e457047316a684e337654632f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421493000, 1799101421493, 4952701421494, 274, 1, 4952701421494, 4952701421494, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wIa6d_MYWJkSN9a6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313438302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313438307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421493000, 1799101421493, 2587501421494, 278, 1, 2587501421494, 2587501421494, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22332d6258777539486672677347357231222c22686973746f72794964223a22332d6258777539486672677347357231222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373530313432313438322c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421493000, 1799101421493, 4952701421494, 277, 1, 4952701421494, 4952701421494, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3-bXwu9HfrgsG5r1/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313438322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2235303262343566342d666266632d346439612d386138652d6634313933313366346136332c313739393130313432313436322c38336261323137652d666564382d343863322d383765632d6134373432393066633836652c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739393130313432313438322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 4952701421587, 348, 1, 4952701421587, 4952701421587, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CjoWN-AsWQbnHud1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313536392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739393130313432313536392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 3708879263367058, 349, 1, 3708879263367058, 3708879263367058, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 251, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2mJY5d_i9Bl5qaer/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031342c2264656c61794d73223a3938337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 252, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QXn4LQvYKTcuJt84/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 253, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 770, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-_xanEpG1jhN3vTc/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313437357d7d2c7b226174223a313739393130313432313437352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030362c2264656c61794d73223a3936307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 254, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 1799101481488, 255, 1, 1799101481488, 1799101481488, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/prbP21HsVQcRxefc/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f707262503231487356516352786566632f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 256, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22726573746172746564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 258, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/gv183_2cypKtfLod/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 2587501421488, 261, 1, 2587501421488, 2587501421488, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a2256783344353872356c346c654a4f6858222c22686973746f72794964223a2256783344353872356c346c654a4f6858222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373530313432313437352c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 260, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Vx3D58r5l4leJOhX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 2587501421488, 263, 1, 2587501421488, 2587501421488, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a2231656a514f4a347a3361564276444158222c22686973746f72794964223a2231656a514f4a347a3361564276444158222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373530313432313437352c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 262, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1ejQOJ4z3aVBvDAX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 2587501421488, 265, 1, 2587501421488, 2587501421488, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a2255656e504e4674487276556d5f536c42222c22686973746f72794964223a2255656e504e4674487276556d5f536c42222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373530313432313437352c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 264, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UenPNFtHrvUm_SlB/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 4952701421621, 380, 1, 4952701421621, 4952701421621, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/FUEpcHlmI9BV-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 2587501421488, 267, 1, 2587501421488, 2587501421488, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a227452736b5f436657513548414e30526a222c22686973746f72794964223a227452736b5f436657513548414e30526a222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373530313432313437352c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 266, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tRsk_CfWQ5HAN0Rj/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 2587501421488, 269, 1, 2587501421488, 2587501421488, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323730313432313434342c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22533269416250586d57565f567134794a222c22686973746f72794964223a22533269416250586d57565f567134794a222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373530313432313437352c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 268, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/S2iAbPXmWV_Vq4yJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313437352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421487000, 1799101421487, 4952701421488, 270, 1, 4952701421488, 4952701421488, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313437352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 4952701421505, 279, 1, 4952701421505, 4952701421505, NULL, NULL, NULL, NULL, 1, 750, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313439302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439307d7d2c7b226174223a313739393130313432313439302c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 2587501421505, 283, 1, 2587501421505, 2587501421505, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a222d5f78616e457047316a684e33765463222c22686973746f72794964223a222d5f78616e457047316a684e33765463222c226279746573223a313233332c226e65787450617274223a342c2277616b654174223a323538373530313432313439302c22656e7472794475654174223a333730383837393236333337373135322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313439307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 4952701421505, 281, 1, 4952701421505, 4952701421505, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-_xanEpG1jhN3vTc/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393130313432313439302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 3708879263377167, 282, 1, 3708879263377167, 3708879263377167, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 2587501421505, 287, 1, 2587501421505, 2587501421505, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22437a3070364948593643386d49647958222c22686973746f72794964223a22437a3070364948593643386d49647958222c226279746573223a313231382c226e65787450617274223a342c2277616b654174223a323538373530313432313439302c22656e7472794475654174223a333730383837393236333337373135322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313439307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 4952701421505, 285, 1, 4952701421505, 4952701421505, NULL, NULL, NULL, NULL, 1, 578, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Cz0p6IHY6C8mIdyX/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313439302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 3708879263377167, 286, 1, 3708879263377167, 3708879263377167, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 2587501421505, 291, 1, 2587501421505, 2587501421505, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22773370726d45484a5f57436a35554a49222c22686973746f72794964223a22773370726d45484a5f57436a35554a49222c226279746573223a313231382c226e65787450617274223a342c2277616b654174223a323538373530313432313439302c22656e7472794475654174223a333730383837393236333337373135322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313439307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 4952701421505, 289, 1, 4952701421505, 4952701421505, NULL, NULL, NULL, NULL, 1, 578, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/w3prmEHJ_WCj5UJI/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313439302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421504000, 1799101421504, 3708879263377167, 290, 1, 3708879263377167, 3708879263377167, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421524000, 1799101421524, 1799101421524, 51, 0, 1799101421524, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f62777344697936576955646e77624f332f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421524000, 1799101421524, 1799101421524, 52, 0, 1799101421524, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d436a6f574e2d41735751626e487564312d302d302f77496136645f4d59574a6b534e3961362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421524000, 1799101421524, 1799101421524, 53, 0, 1799101421524, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f4a726f7348375a4351543151494f336c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421534000, 1799101421534, 1799101421534, 54, 0, 1799101421534, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f6e2d467274596c396c45307a4e6174672f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421555000, 1799101421555, 4952701421556, 318, 1, 4952701421556, 4952701421556, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JSBV_sVEUd9idHij/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313532392c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313532383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421555000, 1799101421555, 4952701421556, 319, 1, 4952701421556, 4952701421556, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lqDy8wu4x4H-yTcX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313532392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313532383030332c2264656c61794d73223a3831317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421555000, 1799101421555, 4952701421556, 320, 1, 4952701421556, 4952701421556, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313532392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313532383030342c2264656c61794d73223a3931367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 2587501421561, 324, 1, 2587501421561, 2587501421561, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a226e2d467274596c396c45307a4e617467222c22686973746f72794964223a226e2d467274596c396c45307a4e617467222c226279746573223a313939342c226e65787450617274223a362c2277616b654174223a323538373530313432313533342c22656e7472794475654174223a333730383837393236333337313532302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313533347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 4952701421561, 322, 1, 4952701421561, 4952701421561, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313533342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739393130313432313533342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 3708879263371547, 323, 1, 3708879263371547, 3708879263371547, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 2587501421561, 326, 1, 2587501421561, 2587501421561, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031342c2264656c61794d73223a3938337d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22326d4a5935645f6939426c3571616572222c22686973746f72794964223a22326d4a5935645f6939426c3571616572222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373530313432313533392c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 1799101441561, 325, 1, 1799101441561, 1799101441561, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421455014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313435353031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 2587501421561, 328, 1, 2587501421561, 2587501421561, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313434302c22746167223a2251586e344c5176594b5463754a743834222c22686973746f72794964223a2251586e344c5176594b5463754a743834222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373530313432313533392c22656e7472794475654174223a313435373037393434393639383330342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 1799101441561, 327, 1, 1799101441561, 1799101441561, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421455015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313435353031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4164301421523, 297, 1, 4164301421523, 4164301421523, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4952701421523, 298, 1, 4952701421523, 4952701421523, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JSBV_sVEUd9idHij/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313439342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739393130313432313439342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4164301421523, 301, 1, 4164301421523, 4164301421523, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4952701421523, 302, 1, 4952701421523, 4952701421523, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lqDy8wu4x4H-yTcX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 1457079449695517, 303, 1, 1457079449695517, 1457079449695517, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4164301421523, 305, 1, 4164301421523, 4164301421523, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4952701421523, 306, 1, 4952701421523, 4952701421523, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439342c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 1457079449693341, 307, 1, 1457079449693341, 1457079449693341, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421522000, 1799101421522, 4952701421523, 309, 1, 4952701421523, 4952701421523, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/gv183_2cypKtfLod/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421528000, 1799101421528, 4952701421529, 311, 1, 4952701421529, 4952701421529, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313439342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313439347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421528000, 1799101421528, 4952701421529, 313, 1, 4952701421529, 4952701421529, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/n-FrtYl9lE0zNatg/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313530392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393130313432313530392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313530397d7d2c7b226174223a313739393130313432313530392c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313435353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421533000, 1799101421533, 4952701421534, 315, 1, 4952701421534, 4952701421534, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wIa6d_MYWJkSN9a6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313532312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313532312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313532317d7d2c7b226174223a313739393130313432313532312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313439333030387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421533000, 1799101421533, 4952701421534, 316, 1, 4952701421534, 4952701421534, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bwsDiy6WiUdnwbO3/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313532312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313532312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313532312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393130313432313532327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421538000, 1799101421538, 1799101421538, 55, 0, 1799101421538, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d436a6f574e2d41735751626e487564312d302d302f77496136645f4d59574a6b534e3961362f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421561000, 1799101421561, 1799101421561, 56, 0, 1799101421561, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a5342565f735645556439696448696a2f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421561000, 1799101421561, 1799101421561, 57, 0, 1799101421561, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f6c714479387775347834482d795463582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421561000, 1799101421561, 1799101421561, 58, 0, 1799101421561, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f764837576f574c64693463486c64724d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421568000, 1799101421568, 4952701421569, 334, 1, 4952701421569, 4952701421569, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313535362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313535353030312c2264656c61794d73223a3838367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 335, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 336, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bwsDiy6WiUdnwbO3/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313535362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739393130313432313532322c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739393130313432313535362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313535367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 2587501421561, 333, 1, 2587501421561, 2587501421561, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-CjoWN-AsWQbnHud1-0-0', 'delayed', 'run-CjoWN-AsWQbnHud1-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f436a6f574e2d41735751626e487564312f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313435312c22746167223a2277496136645f4d59574a6b534e396136222c22686973746f72794964223a2277496136645f4d59574a6b534e396136222c226279746573223a313231382c226e65787450617274223a342c2277616b654174223a323538373530313432313533392c22656e7472794475654174223a333730383837393236333337303838302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313533397d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 4952701421561, 331, 1, 4952701421561, 4952701421561, NULL, NULL, NULL, NULL, 1, 578, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wIa6d_MYWJkSN9a6/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313533392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313533392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421560000, 1799101421560, 3708879263370902, 332, 1, 3708879263370902, 3708879263370902, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-CjoWN-AsWQbnHud1-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421571000, 1799101421571, 1799101421571, 59, 0, 1799101421571, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f4e44663430617268614e5545644a54342f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421577000, 1799101421577, 1799101421577, 60, 0, 1799101421577, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f764837576f574c64693463486c64724d2f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421577000, 1799101421577, 1799101421577, 61, 0, 1799101421577, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f4a726f7348375a4351543151494f336c2f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421593000, 1799101421593, 1799101421593, 62, 0, 1799101421593, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f62777344697936576955646e77624f332f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 339, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 788, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313535362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313535362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313535367d7d2c7b226174223a313739393130313432313535362c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313535353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 341, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313536312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313536312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313536317d7d2c7b226174223a313739393130313432313536312c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313532383030342c2264656c61794d73223a3930327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 342, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lqDy8wu4x4H-yTcX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313536312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313536312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 4952701421573, 344, 1, 4952701421573, 4952701421573, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JSBV_sVEUd9idHij/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313536312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421572000, 1799101421572, 2582979356539020, 345, 1, 2582979356539020, 2582979356539020, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421605000, 1799101421605, 4164301421606, 367, 1, 4164301421606, 4164301421606, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-lqDy8wu4x4H-yTcX-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421605000, 1799101421605, 4952701421606, 368, 1, 4952701421606, 4952701421606, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/G_NabOzupEr9dKI6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313539372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313539377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421605000, 1799101421605, 1457079449678985, 369, 1, 1457079449678985, 1457079449678985, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-lqDy8wu4x4H-yTcX-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421608000, 1799101421608, 4952701421609, 372, 1, 4952701421609, 4952701421609, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/G_NabOzupEr9dKI6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313630362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313630353030322c2264656c61794d73223a3932387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421612000, 1799101421612, 1799101441613, 373, 1, 1799101441613, 1799101441613, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421608001/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313630383030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421612000, 1799101421612, 4952701421613, 374, 1, 4952701421613, 4952701421613, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JSBV_sVEUd9idHij/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313630392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393130313432313630392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313630397d7d2c7b226174223a313739393130313432313630392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313630383030312c2264656c61794d73223a3931367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421612000, 1799101421612, 2587501421613, 375, 1, 2587501421613, 2587501421613, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313630383030312c2264656c61794d73223a3931367d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313435352c22746167223a224a5342565f735645556439696448696a222c22686973746f72794964223a224a5342565f735645556439696448696a222c226279746573223a313630392c226e65787450617274223a352c2277616b654174223a323538373530313432313630392c22656e7472794475654174223a323538323937393335363533393030382c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 2587501421587, 350, 1, 2587501421587, 2587501421587, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a22436a6f574e2d41735751626e48756431222c22686973746f72794964223a22436a6f574e2d41735751626e48756431222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373530313432313536392c22656e7472794475654174223a333730383837393236333336373034302c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313536397d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 2587501421587, 352, 1, 2587501421587, 2587501421587, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a224e44663430617268614e5545644a5434222c22686973746f72794964223a2270726250323148735651635278656663222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373530313432313537332c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739393130313432313437357d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 4952701421587, 351, 1, 4952701421587, 4952701421587, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/prbP21HsVQcRxefc/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313537332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421586000, 1799101421586, 4952701421587, 354, 1, 4952701421587, 4952701421587, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313537342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421589000, 1799101421589, 4952701421590, 356, 1, 4952701421590, 4952701421590, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/bwsDiy6WiUdnwbO3/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313538302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313537393030312c2264656c61794d73223a3937347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421591000, 1799101421591, 1799101481592, 359, 1, 1799101481592, 1799101481592, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393130313438313538302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393130313432313436322c22746167223a226c714479387775347834482d79546358222c22686973746f72794964223a226c714479387775347834482d79546358222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739393130313438313538302c22656e7472794475654174223a313435373037393434393639353438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421591000, 1799101421591, 4952701421592, 358, 1, 4952701421592, 4952701421592, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lqDy8wu4x4H-yTcX/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313538302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421591000, 1799101421591, 4952701421592, 361, 1, 4952701421592, 4952701421592, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JSBV_sVEUd9idHij/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313538302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313538307d7d2c7b226174223a313739393130313432313538302c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313537393030332c2264656c61794d73223a3934367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421595000, 1799101421595, 1799101421595, 63, 0, 1799101421595, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a5342565f735645556439696448696a2f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421601000, 1799101421601, 4952701421602, 364, 1, 4952701421602, 4952701421602, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JrosH7ZCQT1QIO3l/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313539302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393130313432313539302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421601000, 1799101421601, 3708879263364364, 365, 1, 3708879263364364, 3708879263364364, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421601000, 1799101421601, 2587501421602, 366, 1, 2587501421602, 2587501421602, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313433382c22746167223a224a726f7348375a4351543151494f336c222c22686973746f72794964223a224a726f7348375a4351543151494f336c222c226279746573223a323131372c226e65787450617274223a362c2277616b654174223a323538373530313432313539302c22656e7472794475654174223a333730383837393236333336343335322c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313539307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421610000, 1799101421610, 1799101421610, 64, 0, 1799101421610, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f67763138335f326379704b74664c6f642f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421632000, 1799101421632, 1799101421632, 65, 0, 1799101421632, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d6c714479387775347834482d795463582d312d302f475f4e61624f7a7570457239644b49362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421632000, 1799101421632, 1799101421632, 66, 0, 1799101421632, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a5342565f735645556439696448696a2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421632000, 1799101421632, 1799101421632, 67, 0, 1799101421632, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f764837576f574c64693463486c64724d2f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421632000, 1799101421632, 1799101421632, 68, 0, 1799101421632, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f324736694c556f4e32323178736472442f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421632000, 1799101421632, 1799101421632, 69, 0, 1799101421632, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f456579525830454d7a5f4f7a744e4d4e2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421639000, 1799101421639, 4952701421640, 398, 1, 4952701421640, 4952701421640, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/G_NabOzupEr9dKI6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313633332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313633337d7d2c7b226174223a313739393130313432313633332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313630353030322c2264656c61794d73223a3835357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421639000, 1799101421639, 4952701421640, 399, 1, 4952701421640, 4952701421640, NULL, NULL, NULL, NULL, 1, 774, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313633337d7d2c7b226174223a313739393130313432313633332c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313632303030342c2264656c61794d73223a3937367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421639000, 1799101421639, 4952701421640, 400, 1, 4952701421640, 4952701421640, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313633332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393130313432313633347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421646000, 1799101421646, 4952701421647, 402, 1, 4952701421647, 4952701421647, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313633382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313633373030312c2264656c61794d73223a3835367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421649000, 1799101421649, 2587501421650, 404, 1, 2587501421650, 2587501421650, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313537393030312c2264656c61794d73223a3937347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313434372c22746167223a2262777344697936576955646e77624f33222c22686973746f72794964223a2262777344697936576955646e77624f33222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373530313432313633362c22656e7472794475654174223a313435373037393434393639373430382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421649000, 1799101421649, 1799101441650, 403, 1, 1799101441650, 1799101441650, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421579001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313537393030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 4952701421621, 381, 1, 4952701421621, 4952701421621, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313631372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f4655457063486c6d493942562d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313631372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f4655457063486c6d493942562d32227d7d2c7b226174223a313739393130313432313631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313631377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 4164301421621, 383, 1, 4164301421621, 4164301421621, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 4952701421621, 384, 1, 4952701421621, 4952701421621, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313631377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 1457079449676036, 385, 1, 1457079449676036, 1457079449676036, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421620000, 1799101421620, 4952701421621, 388, 1, 4952701421621, 4952701421621, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313631377d7d2c7b226174223a313739393130313432313631372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421623000, 1799101421623, 4952701421624, 391, 1, 4952701421624, 4952701421624, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vH7WoWLdi4cHldrM/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313632312c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313632303030322c2264656c61794d73223a3839357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421623000, 1799101421623, 4952701421624, 392, 1, 4952701421624, 4952701421624, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313632312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313632303030332c2264656c61794d73223a3939337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421623000, 1799101421623, 4952701421624, 393, 1, 4952701421624, 4952701421624, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313632312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313632303030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421624000, 1799101421624, 4952701421625, 394, 1, 4952701421625, 4952701421625, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/FUEpcHlmI9BV-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421624000, 1799101421624, 4952701421625, 395, 1, 4952701421625, 4952701421625, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cVOQUnplQlEsb22m/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313632312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f4655457063486c6d493942562d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313632312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f4655457063486c6d493942562d33227d7d2c7b226174223a313739393130313432313632312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313632317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421642000, 1799101421642, 1799101421642, 70, 0, 1799101421642, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d6c714479387775347834482d795463582d312d302f475f4e61624f7a7570457239644b49362f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421642000, 1799101421642, 1799101421642, 71, 0, 1799101421642, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f456579525830454d7a5f4f7a744e4d4e2f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421650000, 1799101421650, 1799101421650, 72, 0, 1799101421650, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f63564f51556e706c516c45736232326d2e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421652000, 1799101421652, 4952701421653, 407, 1, 4952701421653, 4952701421653, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/gv183_2cypKtfLod/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421652000, 1799101421652, 1799101481653, 408, 1, 1799101481653, 1799101481653, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393130313438313633382c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393130313432313433382c22746167223a2267763138335f326379704b74664c6f64222c22686973746f72794964223a2267763138335f326379704b74664c6f64222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739393130313438313633382c22656e7472794475654174223a313435373037393434393639383536302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421662000, 1799101421662, 1799101421662, 73, 0, 1799101421662, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f324736694c556f4e32323178736472442f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421665000, 1799101421665, 2587501421666, 414, 1, 2587501421666, 2587501421666, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313631342c22746167223a22324736694c556f4e3232317873647244222c22686973746f72794964223a22324736694c556f4e3232317873647244222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373530313432313636322c22656e7472794475654174223a313435373037393434393637363033322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 4952701421737, 463, 1, 4952701421737, 4952701421737, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 4952701421737, 464, 1, 4952701421737, 4952701421737, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/alP83YfE0rXwezul/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313733342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421649000, 1799101421649, 4952701421650, 405, 1, 4952701421650, 4952701421650, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313634332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421655000, 1799101421655, 4952701421656, 409, 1, 4952701421656, 4952701421656, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421655000, 1799101421655, 4952701421656, 410, 1, 4952701421656, 4952701421656, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313634372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739393130313432313633342c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739393130313432313634372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313634377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421661000, 1799101421661, 4952701421662, 412, 1, 4952701421662, 4952701421662, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313635382c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313635373030312c2264656c61794d73223a3838397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421689000, 1799101421689, 1799101421689, 74, 0, 1799101421689, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f456579525830454d7a5f4f7a744e4d4e2f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421691000, 1799101421691, 4952701421692, 432, 1, 4952701421692, 4952701421692, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uTsxJeDsu8rRZGMM/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313639302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313638393030312c2264656c61794d73223a3830367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421692000, 1799101421692, 2587501421693, 436, 1, 2587501421693, 2587501421693, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313631342c22746167223a22456579525830454d7a5f4f7a744e4d4e222c22686973746f72794964223a22456579525830454d7a5f4f7a744e4d4e222c226279746573223a323234362c226e65787450617274223a372c2277616b654174223a323538373530313432313638392c22656e7472794475654174223a333730383837393236333335313638302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313638397d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421692000, 1799101421692, 4952701421693, 434, 1, 4952701421693, 4952701421693, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313638392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739393130313432313638392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421692000, 1799101421692, 3708879263351684, 435, 1, 3708879263351684, 3708879263351684, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421692000, 1799101421692, 2587501421693, 438, 1, 2587501421693, 2587501421693, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-lqDy8wu4x4H-yTcX-1-0', 'delayed', 'run-lqDy8wu4x4H-yTcX-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f6c714479387775347834482d795463582f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313630353030322c2264656c61794d73223a3835357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313539312c22746167223a22475f4e61624f7a7570457239644b4936222c22686973746f72794964223a22475f4e61624f7a7570457239644b4936222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373530313432313639302c22656e7472794475654174223a313435373037393434393637383937362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421692000, 1799101421692, 1799101441693, 437, 1, 1799101441693, 1799101441693, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421605002/last', 'delayed', 'run-lqDy8wu4x4H-yTcX-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313630353030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421731000, 1799101421731, 1799101421731, 76, 0, 1799101421731, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6d52313673546b5464654256304251392e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 2587501421737, 462, 1, 2587501421737, 2587501421737, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313236322c22746167223a226d52313673546b546465425630425139222c22686973746f72794964223a226d52313673546b546465425630425139222c226279746573223a333634322c226e65787450617274223a31322c2277616b654174223a323538373530313432313733312c22656e7472794475654174223a333730383837393236333334363330342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393130313432313733317d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 4952701421737, 460, 1, 4952701421737, 4952701421737, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313733312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d444a4159343253572e6a733a343838383a323229227d7d7d2c7b226174223a313739393130313432313733312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 3708879263346310, 461, 1, 3708879263346310, 3708879263346310, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421665000, 1799101421665, 4952701421666, 413, 1, 4952701421666, 4952701421666, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2G6iLUoN221xsdrD/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313636322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739393130313432313636322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421677000, 1799101421677, 2587501421678, 417, 1, 2587501421678, 2587501421678, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313632303030322c2264656c61794d73223a3839357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313437392c22746167223a22764837576f574c64693463486c64724d222c22686973746f72794964223a22764837576f574c64693463486c64724d222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373530313432313637312c22656e7472794475654174223a313435373037393434393639333331322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421677000, 1799101421677, 1799101441678, 416, 1, 1799101441678, 1799101441678, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421620002/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313632303030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421680000, 1799101421680, 4952701421681, 419, 1, 4952701421681, 4952701421681, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/FUEpcHlmI9BV-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421680000, 1799101421680, 4952701421681, 420, 1, 4952701421681, 4952701421681, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313637342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f4655457063486c6d493942562d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313637342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f4655457063486c6d493942562d34227d7d2c7b226174223a313739393130313432313637342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313637347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 4952701421688, 423, 1, 4952701421688, 4952701421688, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/EeyRX0EMz_OztNMN/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313638332c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313638323030322c2264656c61794d73223a3932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 4164301421688, 424, 1, 4164301421688, 4164301421688, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 4952701421688, 425, 1, 4952701421688, 4952701421688, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/alP83YfE0rXwezul/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313638332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 1457079449667589, 426, 1, 1457079449667589, 1457079449667589, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 4164301421688, 428, 1, 4164301421688, 4164301421688, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 4952701421688, 429, 1, 4952701421688, 4952701421688, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uTsxJeDsu8rRZGMM/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313638332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313638337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421687000, 1799101421687, 1457079449667589, 430, 1, 1457079449667589, 1457079449667589, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421693000, 1799101421693, 1799101421693, 75, 0, 1799101421693, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f755473784a654473753872525a474d4d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421697000, 1799101421697, 4952701421698, 439, 1, 4952701421698, 4952701421698, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uTsxJeDsu8rRZGMM/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313639332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313639332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421703000, 1799101421703, 1799101421703, 4, 0, 1799101421703, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/uTsxJeDsu8rRZGMM/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421703000, 1799101421703, 2587501421704, 442, 1, 2587501421704, 2587501421704, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393130313432313633373030312c2264656c61794d73223a3835367d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313236322c22746167223a2263564f51556e706c516c45736232326d222c22686973746f72794964223a2263564f51556e706c516c45736232326d222c226279746573223a333036352c226e65787450617274223a31312c2277616b654174223a323538373530313432313639392c22656e7472794475654174223a313435373037393434393732313038382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421703000, 1799101421703, 1799101441704, 441, 1, 1799101441704, 1799101441704, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799101421637001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432313633373030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421703000, 1799101421703, 1799101481704, 444, 1, 1799101481704, 1799101481704, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393130313438313639382c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393130313432313638302c22746167223a22755473784a654473753872525a474d4d222c22686973746f72794964223a22755473784a654473753872525a474d4d222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739393130313438313639382c22656e7472794475654174223a313435373037393434393636373538342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421703000, 1799101421703, 4952701421704, 443, 1, 4952701421704, 4952701421704, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uTsxJeDsu8rRZGMM/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313639382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421723000, 1799101421723, 4952701421724, 448, 1, 4952701421724, 4952701421724, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421723000, 1799101421723, 4952701421724, 449, 1, 4952701421724, 4952701421724, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/alP83YfE0rXwezul/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313731332c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313731332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739393130313432313731332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421723000, 1799101421723, 4952701421724, 451, 1, 4952701421724, 4952701421724, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/FUEpcHlmI9BV-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421723000, 1799101421723, 4952701421724, 452, 1, 4952701421724, 4952701421724, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313731332c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f4655457063486c6d493942562d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313731332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f4655457063486c6d493942562d35227d7d2c7b226174223a313739393130313432313731332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313731337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421729000, 1799101421729, 4952701421730, 455, 1, 4952701421730, 4952701421730, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421729000, 1799101421729, 4952701421730, 456, 1, 4952701421730, 4952701421730, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/alP83YfE0rXwezul/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313732362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421729000, 1799101421729, 4952701421730, 458, 1, 4952701421730, 4952701421730, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mR16sTkTdeBV0BQ9/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313732362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313732353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421760000, 1799101421760, 4952701421761, 467, 1, 4952701421761, 4952701421761, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/FUEpcHlmI9BV-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421760000, 1799101421760, 4952701421761, 468, 1, 4952701421761, 4952701421761, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313735372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4655457063486c6d493942562d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393130313432313735372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4655457063486c6d493942562d36227d7d2c7b226174223a313739393130313432313735372c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739393130313432313735372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313735377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421736000, 1799101421736, 2587501421737, 465, 1, 2587501421737, 2587501421737, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313638302c22746167223a22616c50383359664530725877657a756c222c22686973746f72794964223a22616c50383359664530725877657a756c222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373530313432313733342c22656e7472794475654174223a313435373037393434393636373538342c22756e72656164223a327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421764000, 1799101421764, 1799101421764, 77, 0, 1799101421764, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f4f496b52374a31634d55655a583168702f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421767000, 1799101421767, 2587501421768, 472, 1, 2587501421768, 2587501421768, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313139332c22746167223a224f496b52374a31634d55655a58316870222c22686973746f72794964223a224f496b52374a31634d55655a58316870222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373530313432313736352c22656e7472794475654174223a313435373037393434393732393932302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421767000, 1799101421767, 4952701421768, 471, 1, 4952701421768, 4952701421768, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313736352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739393130313432313736352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421777000, 1799101421777, 4952701421778, 474, 1, 4952701421778, 4952701421778, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421777000, 1799101421777, 4952701421778, 475, 1, 4952701421778, 4952701421778, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JnWz9324GKXVlFv1/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313737352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393130313432313737352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421777000, 1799101421777, 894129496314371, 476, 1, 894129496314371, 894129496314371, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421797000, 1799101421797, 4164301421798, 479, 1, 4164301421798, 4164301421798, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421797000, 1799101421797, 4952701421798, 480, 1, 4952701421798, 4952701421798, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1EHyR6s04_ZyidVa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313739342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313739347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421797000, 1799101421797, 1457079449653508, 481, 1, 1457079449653508, 1457079449653508, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421801000, 1799101421801, 4952701421802, 483, 1, 4952701421802, 4952701421802, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1EHyR6s04_ZyidVa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313739392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313739383030312c2264656c61794d73223a3839307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421801000, 1799101421801, 1799101421801, 78, 0, 1799101421801, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f3145487952367330345f5a79696456612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421803000, 1799101421803, 1799101426804, 485, 1, 1799101426804, 1799101426804, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'delayed', 'sleep', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393130313432363830317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313739302c22746167223a223145487952367330345f5a7969645661222c22686973746f72794964223a223145487952367330345f5a7969645661222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739393130313432363830312c22656e7472794475654174223a313435373037393434393635333530342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421803000, 1799101421803, 4952701421804, 484, 1, 4952701421804, 4952701421804, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1EHyR6s04_ZyidVa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313830312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313830312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313830312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393130313432363830317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421818000, 1799101421818, 1799101421818, 79, 0, 1799101421818, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f394258787a4c4c4a68366c49364c47452f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421820000, 1799101421820, 4952701421821, 492, 1, 4952701421821, 4952701421821, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9BXxzLLJh6lI6LGE/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313831372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313831372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313831372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313831377d7d2c7b226174223a313739393130313432313831372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313831343030312c2264656c61794d73223a3831347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421834000, 1799101421834, 4164301421835, 496, 1, 4164301421835, 4164301421835, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421834000, 1799101421834, 4952701421835, 497, 1, 4952701421835, 4952701421835, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxXqKb52ZNYeQRfc/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313833332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313833337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421834000, 1799101421834, 1457079449648386, 498, 1, 1457079449648386, 1457079449648386, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425041000, 1799101421777, 1799101421878, 477, 1, 1799101421878, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393130313432313837352c2270617573654d73223a3130307d7d2c22737461727465644174223a313739393130313432313134382c22746167223a224a6e577a39333234474b58566c467631222c22686973746f72794964223a224a6e577a39333234474b58566c467631222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739393130313432313837352c22656e7472794475654174223a3839343132393439363331343336382c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421763000, 1799101421763, 4952701421764, 470, 1, 4952701421764, 4952701421764, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OIkR7J1cMUeZX1hp/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313736332c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313736323030312c2264656c61794d73223a3933367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421812000, 1799101421812, 4164301421813, 487, 1, 4164301421813, 4164301421813, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421812000, 1799101421812, 4952701421813, 488, 1, 4952701421813, 4952701421813, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9BXxzLLJh6lI6LGE/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313831312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313831317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421812000, 1799101421812, 1457079449651330, 489, 1, 1457079449651330, 1457079449651330, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421816000, 1799101421816, 4952701421817, 491, 1, 4952701421817, 4952701421817, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9BXxzLLJh6lI6LGE/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313831352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313831343030312c2264656c61794d73223a3830387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421821000, 1799101421821, 1799101421821, 80, 0, 1799101421821, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f394258787a4c4c4a68366c49364c47452f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421823000, 1799101421823, 1799101426824, 494, 1, 1799101426824, 1799101426824, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'delayed', 'between-attempts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432363832312c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313830372c22746167223a22394258787a4c4c4a68366c49364c4745222c22686973746f72794964223a22394258787a4c4c4a68366c49364c4745222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739393130313432363832312c22656e7472794475654174223a313435373037393434393635313332382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421823000, 1799101421823, 4952701421824, 493, 1, 4952701421824, 4952701421824, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9BXxzLLJh6lI6LGE/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313832312c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739393130313432363832317d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421841000, 1799101421841, 1799101421841, 81, 0, 1799101421841, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f717858714b6235325a4e5965515266632f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421843000, 1799101421843, 1799101481833, 502, 1, 1799101481833, 1799101481833, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739393130313432313833302c2274696d65734f75744174223a313739393130313438313833302c22746167223a22717858714b6235325a4e596551526663222c22686973746f72794964223a22717858714b6235325a4e596551526663222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739393130313438313833302c22656e7472794475654174223a313435373037393434393634383338342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421843000, 1799101421843, 4952701421844, 501, 1, 4952701421844, 4952701421844, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxXqKb52ZNYeQRfc/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313834312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313834312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313834312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421865000, 1799101421865, 1799101421865, 84, 0, 1799101421865, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f435139575a6f5a4d55534a7a756a626d2f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421838000, 1799101421838, 4952701421839, 500, 1, 4952701421839, 4952701421839, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qxXqKb52ZNYeQRfc/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313833372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313833363030312c2264656c61794d73223a3837397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421857000, 1799101421857, 3375901421858, 504, 1, 3375901421858, 3375901421858, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421857000, 1799101421857, 4952701421858, 505, 1, 4952701421858, 4952701421858, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CQ9WZoZMUSJzujbm/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313835372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313835377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421857000, 1799101421857, 1457079449645313, 506, 1, 1457079449645313, 1457079449645313, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421859000, 1799101421857, 1799101421857, 507, 1, 1799101421857, 1799101441860, 1799101421859001, 1799101421859, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, '-sTt88_7Y41Jlyob.1799101421859001', 'vm:18034', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313835377d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432313835342c22746167223a22435139575a6f5a4d55534a7a756a626d222c22686973746f72794964223a22435139575a6f5a4d55534a7a756a626d222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739393130313432313835372c22656e7472794475654174223a313435373037393434393634353331322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421861000, 1799101421861, 4952701421862, 508, 1, 4952701421862, 4952701421862, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CQ9WZoZMUSJzujbm/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313836302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313835393030312c2264656c61794d73223a3932397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421862000, 1799101421862, 1799101421862, 82, 0, 1799101421862, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f435139575a6f5a4d55534a7a756a626d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421863000, 1799101421863, 4952701421864, 509, 1, 4952701421864, 4952701421864, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CQ9WZoZMUSJzujbm/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313836322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432313836322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432313836322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313836327d7d2c7b226174223a313739393130313432313836322c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313835393030312c2264656c61794d73223a3938347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421864000, 1799101421864, 1799101421864, 83, 0, 1799101421864, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'cgCFFOc30UYu-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f435139575a6f5a4d55534a7a756a626d2f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101421864000, 1799101421864, 4952701421865, 510, 1, 4952701421865, 4952701421865, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CQ9WZoZMUSJzujbm/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432313836332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739393130313432313836332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432313836337d7d2c7b226174223a313739393130313432313836332c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739393130313432313835393030312c2264656c61794d73223a3832327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422056000, 1799101422056, 4952701422057, 15, 1, 4952701422057, 4952701422057, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323034362c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393130313432323034377d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422089000, 1799101422089, 4952701422090, 18, 1, 4952701422090, 4952701422090, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323037342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432323037333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422097000, 1799101422097, 1799101422097, 85, 0, 1799101422097, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'mIsoPIRHiiiZ-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422117000, 1799101422117, 4164301422118, 2, 1, 4164301422118, 4164301422118, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422117000, 1799101422117, 4952701422118, 3, 1, 4952701422118, 4952701422118, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/LL3g5GfbQLTumP1T/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323131322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432323131327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422139000, 1799101422139, 4952701422140, 6, 1, 4952701422140, 4952701422140, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/LL3g5GfbQLTumP1T/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323132392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432323132383030312c2264656c61794d73223a3839387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422142000, 1799101422142, 1799101422142, 86, 0, 1799101422142, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'mIsoPIRHiiiZ-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f4c4c336735476662514c54756d5031542f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422146000, 1799101422146, 4952701422147, 7, 1, 4952701422147, 4952701422147, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/LL3g5GfbQLTumP1T/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323133342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432323133342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432323133342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422159000, 1799101422159, 4164301422160, 10, 1, 4164301422160, 4164301422160, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422159000, 1799101422159, 4952701422160, 11, 1, 4952701422160, 4952701422160, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/NPre2suq6-Y8zNbY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323135372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393130313432323135377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422162000, 1799101422162, 4952701422163, 14, 1, 4952701422163, 4952701422163, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/NPre2suq6-Y8zNbY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323136322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393130313432323136313030312c2264656c61794d73223a3834357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422163000, 1799101422163, 1799101422163, 87, 0, 1799101422163, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'mIsoPIRHiiiZ-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f4e50726532737571362d59387a4e62592f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422165000, 1799101422165, 4952701422166, 15, 1, 4952701422166, 4952701422166, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/NPre2suq6-Y8zNbY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323136332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393130313432323136332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393130313432323136332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422613000, 1799101422613, 4952701422614, 20, 1, 4952701422614, 4952701422614, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323539392c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393130313432323630307d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422625000, 1799101422625, 4952701422626, 23, 1, 4952701422626, 4952701422626, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432323632302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432323631393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101422639000, 1799101422639, 1799101422639, 88, 0, 1799101422639, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'vv6O9GeEoBF9-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101423144000, 1799101423144, 4952701423145, 25, 1, 4952701423145, 4952701423145, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432333133312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393130313432333133327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101423175000, 1799101423175, 4952701423176, 28, 1, 4952701423176, 4952701423176, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432333136322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432333136313030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101423182000, 1799101423182, 1799101423182, 89, 0, 1799101423182, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'Z5HTfIocl9CD-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101423692000, 1799101423692, 4952701423693, 30, 1, 4952701423693, 4952701423693, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432333638312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393130313432333638327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424234000, 1799101424234, 4952701424235, 19, 1, 4952701424235, 4952701424235, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424234000, 1799101424234, 4952701424235, 20, 1, 4952701424235, 4952701424235, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/LL3g5GfbQLTumP1T/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432343232312c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393130313432343232312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424234000, 1799101424234, 894129496191118, 21, 1, 894129496191118, 894129496191118, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424234000, 1799101424234, 1799101425235, 22, 1, 1799101425235, 1799101425235, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393130313432353232312c2270617573654d73223a313030307d7d2c22737461727465644174223a313739393130313432323131312c22746167223a224c4c336735476662514c54756d503154222c22686973746f72794964223a224c4c336735476662514c54756d503154222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739393130313432353232312c22656e7472794475654174223a3839343132393439363139313130342c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424680000, 1799101424680, 2587501424681, 36, 1, 2587501424681, 2587501424681, NULL, NULL, NULL, NULL, 1, 430, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a362c226c6f7374223a352c2272756e6e696e67223a7b2267726f7570223a313739393130313432343636363030312c2264656c61794d73223a317d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393130313432303230392c22746167223a2244564d58614e4d6e7935597532737931222c22686973746f72794964223a2244564d58614e4d6e7935597532737931222c226279746573223a313836392c226e65787450617274223a31332c2277616b654174223a323538373530313432343636372c22656e7472794475654174223a313435373037393434393835353837322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424680000, 1799101424680, 4952701424681, 34, 1, 4952701424681, 4952701424681, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/DVMXaNMny5Yu2sy1/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432343636372c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393130313432343636363030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424680000, 1799101424680, 1457079449855886, 35, 1, 1457079449855886, 1457079449855886, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424686000, 1799101424686, 1799101424686, 90, 0, 1799101424686, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'g0KeZNOJMRd7-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f44564d58614e4d6e79355975327379312f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424845000, 1799101424845, 1799101425346, 37, 1, 1799101425346, 1799101425346, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/bystander', '@run/attempts/1799101424666001/last', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393130313432343636363030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424909000, 1799101424909, 4952701424910, 23, 1, 4952701424910, 4952701424910, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424909000, 1799101424909, 4952701424910, 24, 1, 4952701424910, 4952701424910, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/NPre2suq6-Y8zNbY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393130313432343839372c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393130313432343839372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424909000, 1799101424909, 894129496185613, 25, 1, 894129496185613, 894129496185613, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101424909000, 1799101424909, 1799101425910, 26, 1, 1799101425910, 1799101425910, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393130313432353839372c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739393130313432323135342c2274696d65734f75744174223a313739393130313438323135342c22746167223a224e50726532737571362d59387a4e6259222c22686973746f72794964223a224e50726532737571362d59387a4e6259222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739393130313432353839372c22656e7472794475654174223a3839343132393439363138353630302c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425051000, 1799101425051, 1799101425051, 511, 1, 1799101425051, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425057000, 1799101425057, 1799101425057, 512, 1, 1799101425057, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425059000, 1799101425059, 1799101425059, 513, 1, 1799101425059, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/DlT0JqdfU0HQ-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425062000, 1799101425062, 1799101425062, 514, 0, 1799101425062, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799101425064000, 1799101425064, 1799101425064, 515, 0, 1799101425064, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101420308000, 1799101420308, 'v4Oi-7g8yJ17ae7i.4', 0, 0, 1799101420262000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101420308, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101420262, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1799101420333000, 1799101420333, 'n6opW-JxIyDv8DnY.8', 1, 0, 1799101420289000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1799101420333001, 1799101420333, 0, 1799097820290, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587501420315, 1799101420834, NULL, 2, 0, 0, 1799101420314, NULL, NULL, '{1844174271}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101420337000, 1799101420337, 'dIm3hLbvrcwVmbqE.7', 0, 0, 1799101420198000, 0, 1198, 2, 0, 0, 0, 9, 9, 7, 2, 0, 0, 0, 0, 0, 0, 0, 1799101420237001, 1799101420337, 0, 1799097820199, 0, 0, false, 0, NULL, 2, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101420838, NULL, NULL, 2, 0, 0, 1799101420337, NULL, NULL, '{1844174271}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101420867000, 1799101420867, 'UTplOnKCviZJHNdV.6', 0, 0, 1799101420198000, 0, 1443, 4, 0, 0, 0, 14, 13, 9, 4, 0, 0, 0, 0, 0, 0, 0, 1799101420861001, 1799101420867, 0, 1799097820199, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101421368, NULL, NULL, 4, 0, 0, 1799101420867, NULL, NULL, '{1844174271,223046230}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 223046230);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101420879000, 1799101420879, 'mya8e6oNp0CltkDT.1', 0, 0, 1799101420262000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101420879, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101420262, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1799101420904000, 1799101420904, 'KtB7krg84pAu_KhC.3', 1, 0, 1799101420289000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1799101420904001, 1799101420904, 0, 1799097820290, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587501420315, 1799101421405, NULL, 2, 0, 0, 1799101420314, NULL, NULL, '{1844174271,223046230}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1799101421633000, 1799101421633, 'qavDedJs8_188d6q.3', 0, 0, 1799101421499000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1799101421599001, 1799101421633, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101421522,1}}', NULL, NULL, 1799101451600, NULL, 0, 0, 0, 1799101421499, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1799101421703000, 1799101421703, NULL, 0, 0, 1799101421499000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1799101421599001, 1799101421703, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101421522,1}}', NULL, NULL, 1799101451600, NULL, 0, 0, 0, 1799101421499, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101421865000, 1799101421865, 'zWxsu-lom6lU4riM.43', 0, 0, 1799101420262000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101421865, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1799101421864000, 1799101421864, '3ujr4RZQhxTZuZeq.170', 0, 0, 1799101421076000, 1, 69596, 148, 14, 0, 0, 510, 465, 316, 120, 0, 0, 0, 0, 0, 14, 0, 1799101421859001, 1799101421864, 0, 1799097821077, 0, 0, false, 0, NULL, 58, 0, 1799101541275, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101421878, 1799101441860, NULL, 148, 0, 0, 1799101421857, NULL, NULL, '{336517881}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101422089000, 1799101422089, 'ocQdM6QXChz2ego-.8', 0, 0, 1799101420198000, 0, 1680, 6, 0, 0, 0, 19, 17, 11, 6, 0, 0, 0, 0, 0, 0, 0, 1799101422073001, 1799101422089, 0, 1799097820199, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101422590, NULL, NULL, 6, 0, 0, 1799101422089, NULL, NULL, '{223046230,1844174271,91918701}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 91918701);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101422163000, 1799101422163, 'quglMessig-eilWA.3', 0, 0, 1799101420262000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101422163, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101421285, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101422176000, 1799101422176, 'vVpSV1FIe3fW43JT.14', 2, 0, 1799101422108000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799101422176002, 1799101422176, 0, 1799097822109, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101482157, 1799101422677, NULL, 4, 0, 0, 1799101422165, NULL, NULL, '{91918701}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101422625000, 1799101422625, '-w_8tL9DS4hGdjwP.6', 0, 0, 1799101420198000, 0, 1916, 8, 0, 0, 0, 24, 21, 13, 8, 0, 0, 0, 0, 0, 0, 0, 1799101422619001, 1799101422625, 0, 1799097820199, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101423126, NULL, NULL, 8, 0, 0, 1799101422625, NULL, NULL, '{1844174271,91918701,223046230,1609565408}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1609565408);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101422639000, 1799101422639, 'MJWHwlbRBHx_1CRP.1', 0, 0, 1799101420262000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101422639, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101422639, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101422683000, 1799101422683, 'FZwUPCuBkMZLC5-k.8', 0, 0, 1799101422108000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799101422683001, 1799101422657, 0, 1799097822109, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101482157, 1799101423184, NULL, 4, 0, 0, 1799101422165, NULL, NULL, '{91918701}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101423175000, 1799101423175, 'nuCBbSpCV0HjyQjO.8', 0, 0, 1799101420198000, 0, 2153, 10, 0, 0, 0, 29, 25, 15, 10, 0, 0, 0, 0, 0, 0, 0, 1799101423161001, 1799101423175, 0, 1799097820199, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101423676, NULL, NULL, 10, 0, 0, 1799101423175, NULL, NULL, '{91918701,223046230,1609565408,1844174271,1833168959}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1833168959);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101423182000, 1799101423182, 'q_ZzWBvCCj06OHOk.1', 0, 0, 1799101420262000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101423182, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101422639, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101423198000, 1799101423198, 'aiocMQlRBacFxzGS.4', 0, 0, 1799101422108000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799101423195002, 1799101423198, 0, 1799097822109, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1799101422172,18}}', NULL, 1799101482157, 1799101423696, NULL, 4, 0, 0, 1799101423190, NULL, NULL, '{1833168959}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101423692000, 1799101423692, 'nwyeDLT422StlryZ.5', 0, 0, 1799101420198000, 0, 2405, 11, 0, 0, 0, 32, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1799101423680001, 1799101423692, 0, 1799097820199, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101424662, NULL, NULL, 11, 0, 0, 1799101423175, NULL, NULL, '{91918701,223046230,1609565408,1844174271,1833168959,1512597210}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1833168959);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101423716000, 1799101423716, '3NTCe8e1zrLaTUvy.4', 0, 0, 1799101422108000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799101423713002, 1799101423716, 0, 1799097822109, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1799101422172,18}}', NULL, 1799101482157, 1799101424214, NULL, 4, 0, 0, 1799101423190, NULL, NULL, '{1512597210}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101423853000, 1799101423853, 'OACmkqVqLKsVhJ5w.2', 0, 0, 1799101420198000, 0, 2405, 11, 0, 0, 0, 32, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1799101423680001, 1799101423853, 0, 1799097820199, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101424662, NULL, NULL, 11, 0, 0, 1799101423175, NULL, NULL, '{91918701,223046230,1609565408,1844174271,1833168959,1512597210,481854824}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1833168959);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101423871000, 1799101423871, 'vxcc72KBusa1gqCy.2', 1, 0, 1799101422108000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799101423871001, 1799101423871, 0, 1799097822109, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101482157, 1799101424214, NULL, 4, 0, 0, 1799101423190, NULL, NULL, '{481854824}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101424013000, 1799101424013, '5QujqkcjnENAsTxL.2', 0, 0, 1799101420198000, 0, 2405, 11, 0, 0, 0, 32, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1799101423680001, 1799101424013, 0, 1799097820199, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101424662, NULL, NULL, 11, 0, 0, 1799101423175, NULL, NULL, '{91918701,223046230,1609565408,1844174271,1833168959,1512597210,481854824,498339500}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1833168959);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101424387000, 1799101424387, 'H2WFWKQx9K3PHilP.13', 1, 0, 1799101422108000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1799101424387001, 1799101424387, 0, 1799097822109, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101425235, 1799101424888, NULL, 5, 0, 0, 1799101424234, NULL, NULL, '{481854824,498339500}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 498339500);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799101424686000, 1799101424686, 'nA84LNiEsk7E5XVf.1', 0, 0, 1799101420262000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799101424686, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799101420281,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799101424686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799101424845000, 1799101424845, 'F86yfvwoj-QHCKti.6', 0, 0, 1799101420198000, 0, 2389, 12, 0, 0, 0, 37, 29, 17, 12, 0, 0, 0, 0, 0, 0, 0, 1799101424666001, 1799101424845, 0, 1799097820199, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101425346, NULL, NULL, 12, 0, 0, 1799101424680, NULL, NULL, '{223046230,1609565408,1844174271,1833168959,1512597210,481854824,498339500,91918701,1510926376}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1510926376);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799101424915000, 1799101424915, 'gdD2Ck36mwhuM4We.11', 0, 0, 1799101422108000, 0, 2953, 6, 0, 0, 0, 26, 22, 16, 6, 0, 0, 0, 0, 0, 0, 0, 1799101424896000, 1799101424915, 0, 1799097822109, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799101425235, NULL, NULL, 6, 0, 0, 1799101424909, NULL, NULL, '{498339500,481854824,1510926376}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1510926376);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1799101425064000, 1799101425064, 'N2uj8bzQRmXY8iOT.6', 0, 0, 1799101421076000, 1, 70477, 148, 14, 6, 1418, 515, 470, 315, 120, 0, 0, 0, 0, 0, 14, 0, 1799101421859001, 1799101425064, 0, 1799097821077, 0, 0, false, 0, NULL, 58, 0, 1799101541275, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,59,1799101425062,514},{1,59,1799101421878,477}}', NULL, 1799101426804, 1799101441860, NULL, 148, 0, 0, 1799101425041, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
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
ALTER TABLE ONLY millrace_store.key_limits
    ADD CONSTRAINT key_limits_pkey PRIMARY KEY (queue, key);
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
CREATE INDEX key_limits_listed ON millrace_store.key_limits USING btree (queue, key_utf8) WHERE (key_utf8 IS NOT NULL);
CREATE INDEX key_queues_backlog ON millrace_store.key_queues USING btree (queue, ready DESC, key) WHERE ((ready > 1) AND (key <> ''::text) AND (unused_since IS NULL));
CREATE INDEX key_queues_due ON millrace_store.key_queues USING btree (queue, due_at, key) WHERE (due_at IS NOT NULL);
CREATE INDEX key_queues_failing ON millrace_store.key_queues USING btree (queue) WHERE (outage IS NOT NULL);
CREATE INDEX key_queues_open ON millrace_store.key_queues USING btree (queue, rank, turn, place, arrival) WHERE is_open;
CREATE INDEX key_queues_unused ON millrace_store.key_queues USING btree (queue, unused_since) WHERE (unused_since IS NOT NULL);
CREATE INDEX messages_dead ON millrace_store.messages USING btree (queue, ended) WHERE (state = 'dead'::text);
CREATE INDEX messages_due ON millrace_store.messages USING btree (queue, state, due_at, arrival) WHERE (due_at IS NOT NULL);
CREATE INDEX messages_ended ON millrace_store.messages USING btree (queue, ended) WHERE ((ended IS NOT NULL) AND (state <> 'dead'::text));
CREATE INDEX messages_escaped ON millrace_store.messages USING btree (replace(id, '\\'::text, '\'::text)) WHERE (strpos((queue || id), '\'::text) > 0);
CREATE INDEX messages_of_key ON millrace_store.messages USING btree (queue, key_queue, rank, place, arrival) WHERE (key_queue IS NOT NULL);
CREATE INDEX messages_oldest ON millrace_store.messages USING btree (queue, arrived_at, arrival) WHERE ((state = 'ready'::text) AND (rank <> 0));
CREATE INDEX messages_ready ON millrace_store.messages USING btree (queue, rank, place, arrival) WHERE (state = 'ready'::text);
