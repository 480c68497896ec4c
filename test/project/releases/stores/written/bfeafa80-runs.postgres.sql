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
    has_key_limits boolean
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
  IF jsonb_exists(c, 'key_limits') THEN s := write_key_limits(s, c->'key_limits'); END IF;
  FOR fields IN SELECT jsonb_array_elements(c->'key_queues') LOOP
    s := save_key_queue(s, jsonb_populate_record(key_queue_of(s, fields->>'key'), fields));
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
    outage jsonb
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', vacuum_truncate='false');
CREATE FUNCTION millrace_store.change_key_queue(s millrace_store.queue_states, k millrace_store.key_queues, ready_by bigint, claimed_by bigint, waiting_by bigint, pos bigint[]) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE
  held_until bigint := CASE
    -- Only the lifecycle can judge the starts of a rate, so such a key queue is due at once.
    WHEN k.starts IS NOT NULL THEN s.written_at
    WHEN k.cooldown_until > s.written_at THEN k.cooldown_until
  END;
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
    -- A key that had no message in between has lost its turn.
    IF k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0
      AND NOT k.is_paused
      AND k.cooldown_until <= s.written_at
    THEN
      k.turn := s.turn + 1;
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
      IF NOT s.has_key_rate THEN k.starts := NULL; END IF;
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
    -- A key opens before all others, and the waiting processes have no timer for that.
    IF s.waiters IS NOT NULL AND s.keys_due_from > now_ms AND (at_start[i].keys_due_from <= s.keys_due_from) IS NOT TRUE THEN
      notices := notices || notice_of(s.queue, NULL, s.keys_due_from - now_ms, NULL, NULL);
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
    CONTINUE WHEN moved.outage IS NULL;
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
  -- The usual ack. It would fit into "updates", but that statement takes much longer to start.
  IF jsonb_exists(c, 'acks') THEN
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
INSERT INTO millrace_store.format VALUES (1, 9);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1799034406953000, 0, 1, 0, 5, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-false', 1799034407578000, 0, 0, 0, 4, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034407589, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried', 1799034408178000, 0, 0, 0, 22, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408178, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-collecting', 1799034408185000, 0, 0, 0, 23, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408185, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-catching', 1799034408219000, 0, 0, 0, 24, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408219, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'wait', 1799034408440000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408440, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-true', 1799034408440000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408440, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'race', 1799034408440000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408440, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'same-values', 1799034408440000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408440, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-parent', 1799034408649000, 0, 0, 0, 33, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408697, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-waits', 1799034408715000, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408715, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'undoing', 1799034408697001, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408728, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-undo', 1799034408697000, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408745, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-in-flight', 1799034408910000, 0, 0, 0, 43, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408910, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'message', 1799034408950000, 0, 0, 0, 45, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408950, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1799034409384000, 0, 1, 0, 61, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'in-flight', 1799034408537000, 0, 0, 0, 27, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408537, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'last-attempt', 1799034408537000, 0, 0, 0, 27, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408537, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-collecting', 1799034408579000, 0, 0, 0, 30, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408619, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'parent', 1799034408656000, 0, 0, 0, 33, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408656, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'map', 1799034408764000, 0, 0, 0, 36, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408764, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'branches', 1799034408878000, 0, 0, 0, 41, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408878, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'second-wait', 1799034408878000, 0, 0, 0, 41, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408878, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1799034409119000, 0, 0, 0, 52, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034409119, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-catching', 1799034408537000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408579, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed', 1799034408537000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408579, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'restarted', 1799034408611000, 0, 0, 0, 31, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408611, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-ETIj5kRT3i6Hav-a-0-0', 1799034408599000, 0, 0, 0, 31, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408649, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-ivtTCs8GskjAS6kp-1-0', 1799034408831000, 0, 0, 0, 39, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408831, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-branches', 1799034408969000, 0, 0, 0, 46, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034408978, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1799034409037000, 0, 0, 0, 50, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034409055, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1799034409358000, 0, 0, 0, 59, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034409358, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1799034413808000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034413842, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1799034413934000, 0, 0, 0, 13, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034413934, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1799034414542000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1799034414542, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1799034415147000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'blocked', 1, 1799034409500, 494, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1799034415147000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'sleep', 1, 1799034414246, 488, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1799034415147000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'between-attempts', 1, 1799034414321, 498, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1799034415190000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'not-begun', 1, 1799034415190, 515, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1799034415220000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1799034415220, 516, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1799034415227000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/posted/posts/vote/lhmvzZBcReuj-1', 1, 1799034415227, 517, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1799034415236000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1799034415236, 518, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1799034415244000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1799034415244, 519, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034405785000, 1799034405785, 4164234405786, 2, 1, 4164234405786, 4164234405786, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034405785000, 1799034405785, 4952634405786, 3, 1, 4952634405786, 4952634405786, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430353734352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430353734357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034405805000, 1799034405805, 4952634405806, 6, 1, 4952634405806, 4952634405806, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430353739392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430353739383030312c2264656c61794d73223a3838347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034405890000, 1799034405890, 1799034405890, 1, 0, 1799034405890, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'V10aGKxkoJB1-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406005000, 1799034406005, 4952634406006, 11, 1, 4952634406006, 4952634406006, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430353938302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430353938302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430353938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430353938307d7d2c7b226174223a313739393033343430353938302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430353937393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406017000, 1799034406017, 1799034406017, 2, 0, 1799034406017, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'V10aGKxkoJB1-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406066000, 1799034406066, 4164234406067, 2, 1, 4164234406067, 4164234406067, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406066000, 1799034406066, 4952634406067, 3, 1, 4952634406067, 4952634406067, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/tUQMVj9gywkcGfB1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430363035322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430363035327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406066000, 1799034406066, 1457088027668111, 4, 1, 1457088027668111, 1457088027668111, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406079000, 1799034406079, 4952634406080, 6, 1, 4952634406080, 4952634406080, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/tUQMVj9gywkcGfB1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430363037362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430363037353030312c2264656c61794d73223a3931317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406083000, 1799034406083, 1799034406083, 3, 0, 1799034406083, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'V10aGKxkoJB1-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f7455514d566a396779776b63476642312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406093000, 1799034406093, 2587434406094, 8, 1, 2587434406094, 2587434406094, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430363035312c22746167223a227455514d566a396779776b6347664231222c22686973746f72794964223a227455514d566a396779776b6347664231222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373433343430363038342c22656e7472794475654174223a313435373038383032373636383039362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406093000, 1799034406093, 4952634406094, 7, 1, 4952634406094, 4952634406094, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/tUQMVj9gywkcGfB1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430363038342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430363038342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430363038342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406720000, 1799034406720, 4952634406721, 13, 1, 4952634406721, 4952634406721, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430363639312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343430363639327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406820000, 1799034406820, 4952634406821, 16, 1, 4952634406821, 4952634406821, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430363736332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430363736323030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406858000, 1799034406858, 1799034406858, 4, 0, 1799034406858, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '9FhDIYx1I2IT-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034406953000, 1799034406122, 1799034406122, 9, 1, 1799034406122, 1799034407454, 1799034406953001, 1799034406953, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'YJ45cCFF3ZMmYNPS.1799034406953001', 'vm:11461', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407459000, 1799034407459, 4164234407460, 2, 1, 4164234407460, 4164234407460, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407459000, 1799034407459, 4952634407460, 3, 1, 4952634407460, 4952634407460, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lEl5YNjtxpheEHsN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373430392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373430397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407459000, 1799034407459, 1457088027494451, 4, 1, 1457088027494451, 1457088027494451, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408162000, 1799034408162, 4952634408163, 121, 1, 4952634408163, 4952634408163, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383134352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383134343030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408167000, 1799034408167, 4952634408168, 123, 1, 4952634408168, 4952634408168, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383132372c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407485000, 1799034407485, 4952634407486, 6, 1, 4952634407486, 4952634407486, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lEl5YNjtxpheEHsN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373437382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373437373030312c2264656c61794d73223a3939357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407550000, 1799034407550, 1799034407550, 5, 0, 1799034407550, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f6c456c35594e6a74787068654548734e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407589000, 1799034407589, 4952634407590, 10, 1, 4952634407590, 4952634407590, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lEl5YNjtxpheEHsN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373537392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430373537392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430373537392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407589000, 1799034407589, 2587434407590, 11, 1, 2587434407590, 2587434407590, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373430382c22746167223a226c456c35594e6a74787068654548734e222c22686973746f72794964223a226c456c35594e6a74787068654548734e222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373433343430373537392c22656e7472794475654174223a313435373038383032373439343430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407649000, 1799034407649, 4164234407650, 13, 1, 4164234407650, 4164234407650, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407649000, 1799034407649, 4952634407650, 14, 1, 4952634407650, 4952634407650, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mYVT8MW0d9fNIyyX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373634302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373634307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407669000, 1799034407669, 4952634407670, 17, 1, 4952634407670, 4952634407670, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mYVT8MW0d9fNIyyX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373636332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373636323030312c2264656c61794d73223a3837367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407672000, 1799034407672, 1799034407672, 6, 0, 1799034407672, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f6d595654384d57306439664e497979582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407676000, 1799034407676, 4952634407677, 18, 1, 4952634407677, 4952634407677, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mYVT8MW0d9fNIyyX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373637332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430373637332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430373637332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407722000, 1799034407722, 4164234407723, 21, 1, 4164234407723, 4164234407723, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407722000, 1799034407722, 4952634407723, 22, 1, 4952634407723, 4952634407723, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373730372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373730377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407722000, 1799034407722, 1457088027457552, 23, 1, 1457088027457552, 1457088027457552, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407733000, 1799034407733, 4952634407734, 25, 1, 4952634407734, 4952634407734, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373732372c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373732363030312c2264656c61794d73223a3937317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407738000, 1799034407738, 1799034407738, 7, 0, 1799034407738, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f31343159556a3661594d45706e3844372f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407747000, 1799034407747, 4952634407748, 26, 1, 4952634407748, 4952634407748, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373734302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739393033343430373734302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407785000, 1799034407785, 4952634407786, 29, 1, 4952634407786, 4952634407786, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/cy1b8AcYB6F6-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407785000, 1799034407785, 4952634407786, 30, 1, 4952634407786, 4952634407786, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373737382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6379316238416359423646362d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430373737382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6379316238416359423646362d31227d7d2c7b226174223a313739393033343430373737382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373737387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407799000, 1799034407799, 1799034407799, 8, 0, 1799034407799, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f31343159556a3661594d45706e3844372f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407812000, 1799034407812, 4952634407813, 33, 1, 4952634407813, 4952634407813, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373830342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739393033343430373830342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407796000, 1799034407796, 4952634407797, 32, 1, 4952634407797, 4952634407797, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373739322c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373739313030312c2264656c61794d73223a3939317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407923000, 1799034407923, 1799034407923, 19, 0, 1799034407923, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f6351362d6269336836675172757247612f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407993000, 1799034407993, 1799034407993, 20, 0, 1799034407993, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f6351362d6269336836675172757247612f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408068000, 1799034408068, 4164234408069, 95, 1, 4164234408069, 4164234408069, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408068000, 1799034408068, 4952634408069, 96, 1, 4952634408069, 4952634408069, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383034342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408068000, 1799034408068, 1457088027438361, 97, 1, 1457088027438361, 1457088027438361, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408107000, 1799034408107, 4952634408108, 104, 1, 4952634408108, 4952634408108, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383037352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383037357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408116000, 1799034408116, 4164234408117, 107, 1, 4164234408117, 4164234408117, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408116000, 1799034408116, 4952634408117, 108, 1, 4952634408117, 4952634408117, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383037352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408116000, 1799034408116, 1457088027438378, 109, 1, 1457088027438378, 1457088027438378, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408126000, 1799034408126, 4952634408127, 111, 1, 4952634408127, 4952634408127, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383131332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383131323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408133000, 1799034408133, 1799034408133, 21, 0, 1799034408133, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f695667386642454e364c76386f45396c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408151000, 1799034408151, 1799034408151, 22, 0, 1799034408151, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f695667386642454e364c76386f45396c2e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408155000, 1799034408155, 4952634408156, 119, 1, 4952634408156, 4952634408156, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383132372c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393033343430383132372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383132377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408170000, 1799034408170, 1799034408170, 23, 0, 1799034408170, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f6351362d6269336836675172757247612f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408187000, 1799034408187, 1799034408187, 24, 0, 1799034408187, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f49656c51766b41612d51522d543733552f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408196000, 1799034408196, 4952634408197, 133, 1, 4952634408197, 4952634408197, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383137392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383137383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408202000, 1799034408202, 4952634408203, 134, 1, 4952634408203, 4952634408203, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383138382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393033343430383138382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383138387d7d2c7b226174223a313739393033343430383138382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383136323030312c2264656c61794d73223a3938337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407869000, 1799034407869, 4952634407870, 41, 1, 4952634407870, 4952634407870, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373834372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407869000, 1799034407869, 4952634407870, 45, 1, 4952634407870, 4952634407870, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373834372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407869000, 1799034407869, 4952634407870, 49, 1, 4952634407870, 4952634407870, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373834372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407869000, 1799034407869, 4952634407870, 53, 1, 4952634407870, 4952634407870, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373834372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407869000, 1799034407869, 4952634407870, 57, 1, 4952634407870, 4952634407870, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373834372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407891000, 1799034407891, 4952634407892, 60, 1, 4952634407892, 4952634407892, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373838332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030312c2264656c61794d73223a3937307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407891000, 1799034407891, 4952634407892, 61, 1, 4952634407892, 4952634407892, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373838332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407891000, 1799034407891, 4952634407892, 62, 1, 4952634407892, 4952634407892, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373838332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407891000, 1799034407891, 4952634407892, 63, 1, 4952634407892, 4952634407892, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373838332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407891000, 1799034407891, 4952634407892, 64, 1, 4952634407892, 4952634407892, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373838332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407895000, 1799034407895, 1799034407895, 9, 0, 1799034407895, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f695667386642454e364c76386f45396c2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407895000, 1799034407895, 1799034407895, 10, 0, 1799034407895, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f6351362d6269336836675172757247612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407895000, 1799034407895, 1799034407895, 11, 0, 1799034407895, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f49656c51766b41612d51522d543733552f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407895000, 1799034407895, 1799034407895, 12, 0, 1799034407895, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4941634e784b5466744c52754b506a4a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407895000, 1799034407895, 1799034407895, 13, 0, 1799034407895, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f71574244465958664a57514f487057502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407903000, 1799034407903, 4952634407904, 65, 1, 4952634407904, 4952634407904, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373839342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430373839342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373839347d7d2c7b226174223a313739393033343430373839342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407903000, 1799034407903, 4952634407904, 66, 1, 4952634407904, 4952634407904, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373839342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430373839342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373839347d7d2c7b226174223a313739393033343430373839342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407903000, 1799034407903, 4952634407904, 67, 1, 4952634407904, 4952634407904, NULL, NULL, NULL, NULL, 1, 762, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373839342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430373839342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373839347d7d2c7b226174223a313739393033343430373839342c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030332c2264656c61794d73223a3930387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407903000, 1799034407903, 4952634407904, 68, 1, 4952634407904, 4952634407904, NULL, NULL, NULL, NULL, 1, 762, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373839352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430373839352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373839357d7d2c7b226174223a313739393033343430373839352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030342c2264656c61794d73223a3834357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407903000, 1799034407903, 4952634407904, 69, 1, 4952634407904, 4952634407904, NULL, NULL, NULL, NULL, 1, 762, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373839352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430373839352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373839357d7d2c7b226174223a313739393033343430373839352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030352c2264656c61794d73223a3930377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407907000, 1799034407907, 1799034407907, 14, 0, 1799034407907, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f695667386642454e364c76386f45396c2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407907000, 1799034407907, 1799034407907, 15, 0, 1799034407907, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f6351362d6269336836675172757247612f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407907000, 1799034407907, 1799034407907, 16, 0, 1799034407907, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f49656c51766b41612d51522d543733552f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407907000, 1799034407907, 1799034407907, 17, 0, 1799034407907, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4941634e784b5466744c52754b506a4a2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407907000, 1799034407907, 1799034407907, 18, 0, 1799034407907, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f71574244465958664a57514f487057502f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407915000, 1799034407915, 4952634407916, 70, 1, 4952634407916, 4952634407916, NULL, NULL, NULL, NULL, 1, 742, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430373930362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373930367d7d2c7b226174223a313739393033343430373930362c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407918000, 1799034407918, 4952634407919, 72, 1, 4952634407919, 4952634407919, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393033343430373930362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407918000, 1799034407918, 4952634407919, 76, 1, 4952634407919, 4952634407919, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393033343430373930362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407918000, 1799034407918, 4952634407919, 80, 1, 4952634407919, 4952634407919, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393033343430373930362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407918000, 1799034407918, 4952634407919, 84, 1, 4952634407919, 4952634407919, NULL, NULL, NULL, NULL, 1, 570, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430373930362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034407977000, 1799034407977, 4952634407978, 87, 1, 4952634407978, 4952634407978, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373932342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393033343430373932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430373932347d7d2c7b226174223a313739393033343430373932342c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739393033343430373838323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408003000, 1799034408003, 4952634408004, 89, 1, 4952634408004, 4952634408004, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430373939302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739393033343430373939302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408099000, 1799034408099, 4164234408100, 100, 1, 4164234408100, 4164234408100, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408099000, 1799034408099, 4952634408100, 101, 1, 4952634408100, 4952634408100, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383035362c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408099000, 1799034408099, 1457088027438380, 102, 1, 1457088027438380, 1457088027438380, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408136000, 1799034408136, 4164234408137, 112, 1, 4164234408137, 4164234408137, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408136000, 1799034408136, 4952634408137, 113, 1, 4952634408137, 4952634408137, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383039352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408136000, 1799034408136, 1457088027438378, 114, 1, 1457088027438378, 1457088027438378, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408136000, 1799034408136, 4952634408137, 116, 1, 4952634408137, 4952634408137, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383131332c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739393033343430383131332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383131337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408147000, 1799034408147, 4952634408148, 118, 1, 4952634408148, 4952634408148, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383133322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393033343430383133322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383133327d7d2c7b226174223a313739393033343430383133322c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383131323030322c2264656c61794d73223a3837307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408209000, 1799034408209, 1799034408209, 26, 0, 1799034408209, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f49656c51766b41612d51522d543733552e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408223000, 1799034408223, 1799034408223, 27, 0, 1799034408223, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4941634e784b5466744c52754b506a4a2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408239000, 1799034408239, 1799034408239, 29, 0, 1799034408239, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f71574244465958664a57514f487057502e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408245000, 1799034408245, 4952634408246, 144, 1, 4952634408246, 4952634408246, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383234302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393033343430383234302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 237, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OWmzAa_8MzrDsKj1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030392c2264656c61794d73223a3839337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 238, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031302c2264656c61794d73223a3836357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 239, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/E1ZAgeHmA1IYCoLY/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031312c2264656c61794d73223a3934387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 240, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dixPP9wRoFGdUZlk/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031322c2264656c61794d73223a3934337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 241, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jhDMdMMna_z9i4uv/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031332c2264656c61794d73223a3831307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 242, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/C6JnkLFnXAIdWjo4/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031342c2264656c61794d73223a3835397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 243, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Te19IiAykbCF-GE_/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031352c2264656c61794d73223a3837347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 244, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/kzIiwX84SyOX_VWz/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031362c2264656c61794d73223a3832367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4164234408381, 245, 1, 4164234408381, 4164234408381, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408178000, 1799034408178, 2587434408179, 127, 1, 2587434408179, 2587434408179, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373834362c22746167223a22695667386642454e364c76386f45396c222c22686973746f72794964223a22695667386642454e364c76386f45396c222c226279746573223a323239382c226e65787450617274223a392c2277616b654174223a323538373433343430383135352c22656e7472794475654174223a313435373038383032373433383333362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408178000, 1799034408178, 4952634408179, 126, 1, 4952634408179, 4952634408179, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/iVg8fBEN6Lv8oE9l/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393033343430383135352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408178000, 1799034408178, 4952634408179, 128, 1, 4952634408179, 4952634408179, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383134352c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393033343430383134352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383134357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408178000, 1799034408178, 4952634408179, 130, 1, 4952634408179, 4952634408179, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383136332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383136323030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408185000, 1799034408185, 2587434408186, 132, 1, 2587434408186, 2587434408186, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373834362c22746167223a226351362d626933683667517275724761222c22686973746f72794964223a226351362d626933683667517275724761222c226279746573223a333430342c226e65787450617274223a31302c2277616b654174223a323538373433343430383136392c22656e7472794475654174223a313435373038383032373433383333362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408185000, 1799034408185, 4952634408186, 131, 1, 4952634408186, 4952634408186, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cQ6-bi3h6gQrurGa/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383136392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393033343430383136392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383136397d7d2c7b226174223a313739393033343430383136392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739393033343430383136392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383136397d7d2c7b226174223a313739393033343430383136392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739393033343430383136392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408201000, 1799034408201, 1799034408201, 25, 0, 1799034408201, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4941634e784b5466744c52754b506a4a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408219000, 1799034408219, 4952634408220, 137, 1, 4952634408220, 4952634408220, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383230312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393033343430383230312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383230317d7d2c7b226174223a313739393033343430383230312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383137383030322c2264656c61794d73223a3931387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408219000, 1799034408219, 2587434408220, 139, 1, 2587434408220, 2587434408220, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373834362c22746167223a2249656c51766b41612d51522d54373355222c22686973746f72794964223a2249656c51766b41612d51522d54373355222c226279746573223a323338322c226e65787450617274223a392c2277616b654174223a323538373433343430383230372c22656e7472794475654174223a313435373038383032373433383333362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 246, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9tn9lf6Khr-f-ATq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383335367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 1457088027377049, 247, 1, 1457088027377049, 1457088027377049, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 44, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f32785a733274764857387a3236354d692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 45, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f594e4f6c59736d68335a4b32664864332f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 46, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4370533478776f307463735173334e4a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 47, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f43364a6e6b4c466e58414964576a6f342f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 48, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f54653139496941796b6243462d47455f2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408202000, 1799034408202, 4952634408203, 135, 1, 4952634408203, 4952634408203, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383137392c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739393033343430383137392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383137397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408231000, 1799034408231, 1799034408231, 28, 0, 1799034408231, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f71574244465958664a57514f487057502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408236000, 1799034408236, 4952634408237, 143, 1, 4952634408237, 4952634408237, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383233312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739393033343430383233312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383233317d7d2c7b226174223a313739393033343430383233312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383231323030312c2264656c61794d73223a3934307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408219000, 1799034408219, 4952634408220, 138, 1, 4952634408220, 4952634408220, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IelQvkAa-QR-T73U/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383230372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393033343430383230372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408227000, 1799034408227, 4952634408228, 140, 1, 4952634408228, 4952634408228, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383231332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383231323030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408227000, 1799034408227, 4952634408228, 141, 1, 4952634408228, 4952634408228, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383231392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739393033343430383231392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 30, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f32785a733274764857387a3236354d692f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 31, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f594e4f6c59736d68335a4b32664864332f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 32, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f687356373449505536626c46387138782f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 33, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4370533478776f307463735173334e4a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 34, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4d4f6d315972566346556b4a523865502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 35, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f316c47685f634b6a73624e69777071722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 36, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f4141446e46702d6576544d674e7876682f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 37, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f4f576d7a41615f384d7a7244734b6a312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 38, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f687a724f7159617168767063647a55752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 39, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f64697850503977526f464764555a6c6b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 40, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f6a68444d644d4d6e615f7a39693475762f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 41, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f43364a6e6b4c466e58414964576a6f342f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 42, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f54653139496941796b6243462d47455f2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408405000, 1799034408405, 1799034408405, 43, 0, 1799034408405, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f6b7a49697758383453794f585f56577a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408426000, 1799034408426, 4952634408427, 250, 1, 4952634408427, 4952634408427, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/E1ZAgeHmA1IYCoLY/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383338382c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739393033343430383338382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393033343430383338382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383338387d7d2c7b226174223a313739393033343430383338382c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031312c2264656c61794d73223a3830387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 252, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MCJLK7PPWPk6IcR6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 255, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2xZs2tvHW8z265Mi/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430347d7d2c7b226174223a313739393033343430383430342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 169, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2xZs2tvHW8z265Mi/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 172, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YNOlYsmh3ZK2fHd3/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 175, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383331342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 178, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 181, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MOm1YrVcFUkJR8eP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 184, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 185, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1lGh_cKjsbNiwpqr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 186, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 188, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 189, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AADnFp-evTMgNxvh/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 190, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 192, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 193, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OWmzAa_8MzrDsKj1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 194, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 196, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 197, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 198, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 272, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a224f576d7a41615f384d7a7244734b6a31222c22686973746f72794964223a224f576d7a41615f384d7a7244734b6a31222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373433343430383430342c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 271, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/OWmzAa_8MzrDsKj1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 274, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a2264697850503977526f464764555a6c6b222c22686973746f72794964223a2264697850503977526f464764555a6c6b222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373433343430383430342c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 273, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dixPP9wRoFGdUZlk/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 276, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323633343430383331342c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a226b7a49697758383453794f585f56577a222c22686973746f72794964223a226b7a49697758383453794f585f56577a222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373433343430383430352c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 275, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/kzIiwX84SyOX_VWz/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408878000, 1799034408878, 4952634408879, 421, 1, 4952634408879, 4952634408879, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383836332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739393033343430383836332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408916000, 1799034408916, 1799034408916, 74, 0, 1799034408916, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f7151675561455652494b447558307a562f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408957000, 1799034408957, 1799034408957, 75, 0, 1799034408957, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f513167714f43306a386c7a63654c7a7a2f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 200, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 201, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/E1ZAgeHmA1IYCoLY/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 202, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 204, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 205, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/dixPP9wRoFGdUZlk/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 206, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 208, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 209, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jhDMdMMna_z9i4uv/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 210, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 212, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 213, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/C6JnkLFnXAIdWjo4/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 214, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 216, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 217, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Te19IiAykbCF-GE_/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027380499, 218, 1, 1457088027380499, 1457088027380499, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4164234408333, 220, 1, 4164234408333, 4164234408333, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 221, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/kzIiwX84SyOX_VWz/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323633343430383331342c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383331342c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 1457088027382419, 222, 1, 1457088027382419, 1457088027382419, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408465000, 1799034408465, 1799034408465, 49, 0, 1799034408465, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4d4f6d315972566346556b4a523865502f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 4952634408503, 282, 1, 4952634408503, 4952634408503, NULL, NULL, NULL, NULL, 1, 742, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383436382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383436382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383436387d7d2c7b226174223a313739393033343430383436382c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408332000, 1799034408332, 4952634408333, 225, 1, 4952634408333, 4952634408333, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ETIj5kRT3i6Hav-a/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383331342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 295, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9tn9lf6Khr-f-ATq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383437383030332c2264656c61794d73223a3831377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 296, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MCJLK7PPWPk6IcR6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383437383030352c2264656c61794d73223a3836347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 298, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383437397d7d2c7b226174223a313739393033343430383437392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383437383030387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4164234408526, 300, 1, 4164234408526, 4164234408526, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 301, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/NEfj1kG8A1U3zVLN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383437392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739393033343430383437392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383437397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4164234408526, 304, 1, 4164234408526, 4164234408526, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 305, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ivtTCs8GskjAS6kp/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383437397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 1457088027371439, 306, 1, 1457088027371439, 1457088027371439, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4164234408526, 308, 1, 4164234408526, 4164234408526, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408633000, 1799034408633, 4952634408634, 353, 1, 4952634408634, 4952634408634, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ETIj5kRT3i6Hav-a/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383630302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739393033343430383630302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408633000, 1799034408633, 3708887841027106, 354, 1, 3708887841027106, 3708887841027106, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408633000, 1799034408633, 2587434408634, 355, 1, 2587434408634, 2587434408634, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a224554496a356b52543369364861762d61222c22686973746f72794964223a224554496a356b52543369364861762d61222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373433343430383630302c22656e7472794475654174223a333730383838373834313032373037322c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383630307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408661000, 1799034408661, 1799034408661, 62, 0, 1799034408661, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f39746e396c66364b68722d662d4154712f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408673000, 1799034408673, 1799034408673, 63, 0, 1799034408673, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4e45666a316b4738413155337a564c4e2f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 1799034408950, 4, 0, 1799034408950, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/qQgUaEVRIKDuX0zV/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 4952634408951, 437, 1, 4952634408951, 4952634408951, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383933392c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383933383030322c2264656c61794d73223a3836387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 1799034468951, 439, 1, 1799034468951, 1799034468951, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393033343436383933392c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393033343430383837342c22746167223a227151675561455652494b447558307a56222c22686973746f72794964223a227151675561455652494b447558307a56222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739393033343436383933392c22656e7472794475654174223a313435373038383032373330363735322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 4952634408951, 438, 1, 4952634408951, 4952634408951, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQgUaEVRIKDuX0zV/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383933392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408963000, 1799034408963, 4952634408964, 445, 1, 4952634408964, 4952634408964, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383935342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739393033343430383935342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408963000, 1799034408963, 3708887840981770, 446, 1, 3708887840981770, 3708887840981770, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409000000, 1799034409000, 4952634409001, 451, 1, 4952634409001, 4952634409001, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410814000, 1799034410814, 4952634410815, 24, 1, 4952634410815, 4952634410815, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303737332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343431303737347d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 230, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2xZs2tvHW8z265Mi/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030322c2264656c61794d73223a3933357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 231, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YNOlYsmh3ZK2fHd3/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030332c2264656c61794d73223a3933367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 232, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 233, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 234, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MOm1YrVcFUkJR8eP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 235, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1lGh_cKjsbNiwpqr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030372c2264656c61794d73223a3834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408380000, 1799034408380, 4952634408381, 236, 1, 4952634408381, 4952634408381, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AADnFp-evTMgNxvh/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383335362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030382c2264656c61794d73223a3933347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 256, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YNOlYsmh3ZK2fHd3/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430347d7d2c7b226174223a313739393033343430383430342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 257, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430347d7d2c7b226174223a313739393033343430383430342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 258, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/C6JnkLFnXAIdWjo4/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430347d7d2c7b226174223a313739393033343430383430342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031342c2264656c61794d73223a3831397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 259, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Te19IiAykbCF-GE_/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430357d7d2c7b226174223a313739393033343430383430352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 260, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 762, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MOm1YrVcFUkJR8eP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383430352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383430357d7d2c7b226174223a313739393033343430383430352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030362c2264656c61794d73223a3837337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 261, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 1799034468441, 262, 1, 1799034468441, 1799034468441, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/hzrOqYaqhvpcdzUu/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f687a724f7159617168767063647a55752f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 263, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22726573746172746564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 265, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jhDMdMMna_z9i4uv/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 268, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a22316c47685f634b6a73624e6977707172222c22686973746f72794964223a22316c47685f634b6a73624e6977707172222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373433343430383430342c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 267, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/1lGh_cKjsbNiwpqr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 270, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a224141446e46702d6576544d674e787668222c22686973746f72794964223a224141446e46702d6576544d674e787668222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373433343430383430342c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 269, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/AADnFp-evTMgNxvh/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383430342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383430342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409011000, 1799034409011, 4952634409012, 458, 1, 4952634409012, 4952634409012, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409011000, 1799034409011, 4952634409012, 459, 1, 4952634409012, 4952634409012, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_7OKKXpqe40gGOAv/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393030372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 277, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 512, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383430352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 2587434408441, 281, 1, 2587434408441, 2587434408441, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a2245315a416765486d41314959436f4c59222c22686973746f72794964223a2245315a416765486d41314959436f4c59222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373433343430383432312c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408440000, 1799034408440, 4952634408441, 280, 1, 4952634408441, 4952634408441, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/E1ZAgeHmA1IYCoLY/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383432312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2235353833613333312d623936322d343037322d386237372d6335653566663661666630312c313739393033343430383338382c39313235333039382d336566662d343438362d386436372d6165636564636166383137612c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739393033343430383432312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408521000, 1799034408521, 1799034408521, 50, 0, 1799034408521, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4370533478776f307463735173334e4a2f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408535000, 1799034408535, 1799034408535, 51, 0, 1799034408535, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f39746e396c66364b68722d662d4154712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408535000, 1799034408535, 1799034408535, 52, 0, 1799034408535, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d4554496a356b52543369364861762d612d302d302f4d434a4c4b37505057506b36496352362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408535000, 1799034408535, 1799034408535, 53, 0, 1799034408535, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f687356373449505536626c46387138782f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408553000, 1799034408553, 1799034408553, 54, 0, 1799034408553, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4370533478776f307463735173334e4a2f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408571000, 1799034408571, 1799034408571, 55, 0, 1799034408571, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d4554496a356b52543369364861762d612d302d302f4d434a4c4b37505057506b36496352362f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408587000, 1799034408587, 1799034408587, 56, 0, 1799034408587, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4e45666a316b4738413155337a564c4e2f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408587000, 1799034408587, 1799034408587, 57, 0, 1799034408587, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f6976745443733847736b6a4153366b702f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408587000, 1799034408587, 1799034408587, 58, 0, 1799034408587, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f57524538744b427047795038486139792f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408587000, 1799034408587, 1799034408587, 59, 0, 1799034408587, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f30616f57524d56616a354272716650512f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408601000, 1799034408601, 1799034408601, 60, 0, 1799034408601, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f687356373449505536626c46387138782f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408616000, 1799034408616, 1799034408616, 61, 0, 1799034408616, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f57524538744b427047795038486139792f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409011000, 1799034409011, 4952634409012, 461, 1, 4952634409012, 4952634409012, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393030372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393030363030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409111000, 1799034409111, 1799034409111, 77, 0, 1799034409111, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f31343159556a3661594d45706e3844372f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409119000, 1799034409119, 2587434409120, 475, 1, 2587434409120, 2587434409120, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373639362c22746167223a2231343159556a3661594d45706e384437222c22686973746f72794964223a2231343159556a3661594d45706e384437222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373433343430393131332c22656e7472794475654174223a313435373038383032373435373533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 2587434408503, 286, 1, 2587434408503, 2587434408503, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a224d4f6d315972566346556b4a52386550222c22686973746f72794964223a224d4f6d315972566346556b4a52386550222c226279746573223a313232352c226e65787450617274223a342c2277616b654174223a323538373433343430383436382c22656e7472794475654174223a333730383838373834313034333936382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383436387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 4952634408503, 284, 1, 4952634408503, 4952634408503, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MOm1YrVcFUkJR8eP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383436382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739393033343430383436382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 3708887841044003, 285, 1, 3708887841044003, 3708887841044003, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 2587434408503, 290, 1, 2587434408503, 2587434408503, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a2232785a733274764857387a3236354d69222c22686973746f72794964223a2232785a733274764857387a3236354d69222c226279746573223a313231302c226e65787450617274223a342c2277616b654174223a323538373433343430383436382c22656e7472794475654174223a333730383838373834313034333936382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383436387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 4952634408503, 288, 1, 4952634408503, 4952634408503, NULL, NULL, NULL, NULL, 1, 570, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2xZs2tvHW8z265Mi/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383436382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383436382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 3708887841044003, 289, 1, 3708887841044003, 3708887841044003, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 2587434408503, 294, 1, 2587434408503, 2587434408503, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a22594e4f6c59736d68335a4b3266486433222c22686973746f72794964223a22594e4f6c59736d68335a4b3266486433222c226279746573223a313231302c226e65787450617274223a342c2277616b654174223a323538373433343430383436382c22656e7472794475654174223a333730383838373834313034333936382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383436387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 4952634408503, 292, 1, 4952634408503, 4952634408503, NULL, NULL, NULL, NULL, 1, 570, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YNOlYsmh3ZK2fHd3/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383436382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383436382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408502000, 1799034408502, 3708887841044003, 293, 1, 3708887841044003, 3708887841044003, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408579000, 1799034408579, 4952634408580, 329, 1, 4952634408580, 4952634408580, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/NEfj1kG8A1U3zVLN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383535382c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408579000, 1799034408579, 4952634408580, 330, 1, 4952634408580, 4952634408580, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ivtTCs8GskjAS6kp/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383535382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030332c2264656c61794d73223a3831337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408579000, 1799034408579, 4952634408580, 331, 1, 4952634408580, 4952634408580, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383535382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030342c2264656c61794d73223a3837397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408579000, 1799034408579, 4952634408580, 332, 1, 4952634408580, 4952634408580, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383535382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030352c2264656c61794d73223a3836357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408586000, 1799034408586, 4952634408587, 334, 1, 4952634408587, 4952634408587, NULL, NULL, NULL, NULL, 1, 780, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383535382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383535382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383535387d7d2c7b226174223a313739393033343430383535382c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 4952634408526, 309, 1, 4952634408526, 4952634408526, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383437392c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408525000, 1799034408525, 1457088027370031, 310, 1, 1457088027370031, 1457088027370031, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408537000, 1799034408537, 2587434408538, 313, 1, 2587434408538, 2587434408538, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031342c2264656c61794d73223a3831397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a2243364a6e6b4c466e58414964576a6f34222c22686973746f72794964223a2243364a6e6b4c466e58414964576a6f34222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373433343430383530332c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408537000, 1799034408537, 1799034428538, 312, 1, 1799034428538, 1799034428538, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408355014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383335353031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408537000, 1799034408537, 2587434408538, 315, 1, 2587434408538, 2587434408538, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383239382c22746167223a2254653139496941796b6243462d47455f222c22686973746f72794964223a2254653139496941796b6243462d47455f222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373433343430383530332c22656e7472794475654174223a313435373038383032373338303438302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408537000, 1799034408537, 1799034428538, 314, 1, 1799034428538, 1799034428538, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408355015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383335353031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408547000, 1799034408547, 1799034408547, 2, 0, 1799034408547, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/jhDMdMMna_z9i4uv/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408547000, 1799034408547, 1799034408547, 3, 0, 1799034408547, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/jhDMdMMna_z9i4uv/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408547000, 1799034408547, 4952634408548, 316, 1, 4952634408548, 4952634408548, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jhDMdMMna_z9i4uv/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408547000, 1799034408547, 4952634408548, 318, 1, 4952634408548, 4952634408548, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383437392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383437397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408547000, 1799034408547, 4952634408548, 320, 1, 4952634408548, 4952634408548, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383532312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739393033343430383532312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383532317d7d2c7b226174223a313739393033343430383532312c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383335353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408557000, 1799034408557, 4952634408558, 322, 1, 4952634408558, 4952634408558, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MCJLK7PPWPk6IcR6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383533322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383533322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383533327d7d2c7b226174223a313739393033343430383533322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383437383030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408557000, 1799034408557, 4952634408558, 323, 1, 4952634408558, 4952634408558, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9tn9lf6Khr-f-ATq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383533322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383533322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383533322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393033343430383533337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408706000, 1799034408547, 1799034408547, 1, 0, 1799034408547, NULL, NULL, NULL, 1, 1799034408706, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/jhDMdMMna_z9i4uv/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022', NULL);
INSERT INTO millrace_store.messages VALUES (1799034408566000, 1799034408566, 2587434408567, 328, 1, 2587434408567, 2587434408567, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a224370533478776f307463735173334e4a222c22686973746f72794964223a224370533478776f307463735173334e4a222c226279746573223a313938362c226e65787450617274223a362c2277616b654174223a323538373433343430383534372c22656e7472794475654174223a333730383838373834313033333835362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383534377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408566000, 1799034408566, 4952634408567, 326, 1, 4952634408567, 4952634408567, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CpS4xwo0tcsQs3NJ/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383534372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739393033343430383534372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408566000, 1799034408566, 3708887841033876, 327, 1, 3708887841033876, 3708887841033876, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408649000, 1799034408649, 4952634408650, 357, 1, 4952634408650, 4952634408650, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383631322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408649000, 1799034408649, 4952634408650, 359, 1, 4952634408650, 4952634408650, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9tn9lf6Khr-f-ATq/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383632302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383631393030312c2264656c61794d73223a3933317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408656000, 1799034408656, 1799034468657, 362, 1, 1799034468657, 1799034468657, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393033343436383632302c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393033343430383336392c22746167223a226976745443733847736b6a4153366b70222c22686973746f72794964223a226976745443733847736b6a4153366b70222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739393033343436383632302c22656e7472794475654174223a313435373038383032373337313339322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408656000, 1799034408656, 4952634408657, 361, 1, 4952634408657, 4952634408657, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ivtTCs8GskjAS6kp/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383632302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408683000, 1799034408683, 4952634408684, 367, 1, 4952634408684, 4952634408684, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hsV74IPU6blF8q8x/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383635302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393033343430383635302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408683000, 1799034408683, 3708887841020706, 368, 1, 3708887841020706, 3708887841020706, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408683000, 1799034408683, 2587434408684, 369, 1, 2587434408684, 2587434408684, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a22687356373449505536626c4638713878222c22686973746f72794964223a22687356373449505536626c4638713878222c226279746573223a323130312c226e65787450617274223a362c2277616b654174223a323538373433343430383635302c22656e7472794475654174223a333730383838373834313032303637322c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383635307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408697000, 1799034408697, 4164234408698, 370, 1, 4164234408698, 4164234408698, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-ivtTCs8GskjAS6kp-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408697000, 1799034408697, 4952634408698, 371, 1, 4952634408698, 4952634408698, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VG430-Jrpqe_7H3f/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383637352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383637357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408697000, 1799034408697, 1457088027334679, 372, 1, 1457088027334679, 1457088027334679, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-ivtTCs8GskjAS6kp-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408586000, 1799034408586, 2587434408587, 340, 1, 2587434408587, 2587434408587, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-ETIj5kRT3i6Hav-a-0-0', 'delayed', 'run-ETIj5kRT3i6Hav-a-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f4554496a356b52543369364861762d612f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383333322c22746167223a224d434a4c4b37505057506b3649635236222c22686973746f72794964223a224d434a4c4b37505057506b3649635236222c226279746573223a313231302c226e65787450617274223a342c2277616b654174223a323538373433343430383536372c22656e7472794475654174223a333730383838373834313033313239362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383536377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408586000, 1799034408586, 4952634408587, 338, 1, 4952634408587, 4952634408587, NULL, NULL, NULL, NULL, 1, 570, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MCJLK7PPWPk6IcR6/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383536372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383536372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408586000, 1799034408586, 3708887841031316, 339, 1, 3708887841031316, 3708887841031316, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-ETIj5kRT3i6Hav-a-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408605000, 1799034408605, 4952634408606, 341, 1, 4952634408606, 4952634408606, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408605000, 1799034408605, 4952634408606, 342, 1, 4952634408606, 4952634408606, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9tn9lf6Khr-f-ATq/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383538302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739393033343430383533332c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739393033343430383538302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383538307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 4952634408612, 344, 1, 4952634408612, 4952634408612, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383538347d7d2c7b226174223a313739393033343430383538342c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383535373030342c2264656c61794d73223a3832357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 4952634408612, 345, 1, 4952634408612, 4952634408612, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ivtTCs8GskjAS6kp/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 2587434408612, 348, 1, 2587434408612, 2587434408612, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383238332c22746167223a2230616f57524d56616a35427271665051222c22686973746f72794964223a22687a724f7159617168767063647a5575222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373433343430383538342c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739393033343430383430347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 4952634408612, 347, 1, 4952634408612, 4952634408612, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hzrOqYaqhvpcdzUu/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 4952634408612, 349, 1, 4952634408612, 4952634408612, NULL, NULL, NULL, NULL, 1, 512, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/NEfj1kG8A1U3zVLN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408611000, 1799034408611, 2582987934217372, 350, 1, 2582987934217372, 2582987934217372, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408700000, 1799034408700, 1799034408700, 64, 0, 1799034408700, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f6a68444d644d4d6e615f7a39693475762f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408729000, 1799034408729, 1799034408729, 65, 0, 1799034408729, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d6976745443733847736b6a4153366b702d312d302f56473433302d4a727071655f374833662f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408737000, 1799034408737, 1799034408737, 66, 0, 1799034408737, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4e45666a316b4738413155337a564c4e2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408762000, 1799034408762, 1799034408762, 67, 0, 1799034408762, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d6976745443733847736b6a4153366b702d312d302f56473433302d4a727071655f374833662f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408791000, 1799034408791, 1799034408791, 68, 0, 1799034408791, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f5a5963723675645a3353354b674155702f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408825000, 1799034408825, 1799034408825, 69, 0, 1799034408825, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f57524538744b427047795038486139792f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408825000, 1799034408825, 1799034408825, 70, 0, 1799034408825, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f513167714f43306a386c7a63654c7a7a2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408831000, 1799034408831, 2587434408832, 409, 1, 2587434408832, 2587434408832, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-ivtTCs8GskjAS6kp-1-0', 'delayed', 'run-ivtTCs8GskjAS6kp-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f6976745443733847736b6a4153366b702f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383639373030322c2264656c61794d73223a3935367d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383635362c22746167223a2256473433302d4a727071655f37483366222c22686973746f72794964223a2256473433302d4a727071655f37483366222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373433343430383830332c22656e7472794475654174223a313435373038383032373333343635362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408831000, 1799034408831, 1799034428832, 408, 1, 1799034428832, 1799034428832, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408697002/last', 'delayed', 'run-ivtTCs8GskjAS6kp-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383639373030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408838000, 1799034408838, 4952634408839, 410, 1, 4952634408839, 4952634408839, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408838000, 1799034408838, 4952634408839, 411, 1, 4952634408839, 4952634408839, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383832302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739393033343430383739312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739393033343430383832302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383832307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408838000, 1799034408838, 4952634408839, 413, 1, 4952634408839, 4952634408839, NULL, NULL, NULL, NULL, 1, 766, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383832342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430383832342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383832347d7d2c7b226174223a313739393033343430383832342c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383830333030322c2264656c61794d73223a3937307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408846000, 1799034408846, 4952634408847, 414, 1, 4952634408847, 4952634408847, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383833362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383833353030312c2264656c61794d73223a3831347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408856000, 1799034408856, 4952634408857, 415, 1, 4952634408857, 4952634408857, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383834302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408963000, 1799034408963, 2587434408964, 447, 1, 2587434408964, 2587434408964, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383736342c22746167223a22513167714f43306a386c7a63654c7a7a222c22686973746f72794964223a22513167714f43306a386c7a63654c7a7a222c226279746573223a323233382c226e65787450617274223a372c2277616b654174223a323538373433343430383935342c22656e7472794475654174223a333730383838373834303938313736302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430383935347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408656000, 1799034408656, 4952634408657, 364, 1, 4952634408657, 4952634408657, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/NEfj1kG8A1U3zVLN/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383632302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383632307d7d2c7b226174223a313739393033343430383632302c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383631393030332c2264656c61794d73223a3934387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408757000, 1799034408757, 4164234408758, 383, 1, 4164234408758, 4164234408758, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408757000, 1799034408757, 4952634408758, 384, 1, 4952634408758, 4952634408758, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383731362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383731367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408757000, 1799034408757, 1457088027327146, 385, 1, 1457088027327146, 1457088027327146, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408757000, 1799034408757, 4952634408758, 387, 1, 4952634408758, 4952634408758, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VG430-Jrpqe_7H3f/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383732332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383732332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383732332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383732337d7d2c7b226174223a313739393033343430383732332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383639373030322c2264656c61794d73223a3935367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408764000, 1799034408764, 4952634408765, 390, 1, 4952634408765, 4952634408765, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/jhDMdMMna_z9i4uv/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408764000, 1799034408764, 1799034468765, 391, 1, 1799034468765, 1799034468765, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739393033343436383731362c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739393033343430383238332c22746167223a226a68444d644d4d6e615f7a3969347576222c22686973746f72794964223a226a68444d644d4d6e615f7a3969347576222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739393033343436383731362c22656e7472794475654174223a313435373038383032373338323430302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408787000, 1799034408787, 4952634408788, 392, 1, 4952634408788, 4952634408788, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383737352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383737343030312c2264656c61794d73223a3832387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408789000, 1799034408789, 4952634408790, 393, 1, 4952634408790, 4952634408790, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/cy1b8AcYB6F6-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408789000, 1799034408789, 4952634408790, 394, 1, 4952634408790, 4952634408790, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383737352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f6379316238416359423646362d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430383737352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f6379316238416359423646362d32227d7d2c7b226174223a313739393033343430383737352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383737357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408715000, 1799034408715, 2587434408716, 378, 1, 2587434408716, 2587434408716, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383631393030312c2264656c61794d73223a3933317d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383332352c22746167223a2239746e396c66364b68722d662d415471222c22686973746f72794964223a2239746e396c66364b68722d662d415471222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373433343430383639342c22656e7472794475654174223a313435373038383032373337373032342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408715000, 1799034408715, 1799034428716, 377, 1, 1799034428716, 1799034428716, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408619001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383631393030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408715000, 1799034408715, 4952634408716, 379, 1, 4952634408716, 4952634408716, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VG430-Jrpqe_7H3f/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383639382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383639373030322c2264656c61794d73223a3833327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408728000, 1799034408728, 1799034428729, 380, 1, 1799034428729, 1799034428729, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408697003/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383639373030332c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408728000, 1799034408728, 4952634408729, 381, 1, 4952634408729, 4952634408729, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/NEfj1kG8A1U3zVLN/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383639382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739393033343430383639382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383639387d7d2c7b226174223a313739393033343430383639382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383639373030332c2264656c61794d73223a3930327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408728000, 1799034408728, 2587434408729, 382, 1, 2587434408729, 2587434408729, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383639373030332c2264656c61794d73223a3930327d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383334332c22746167223a224e45666a316b4738413155337a564c4e222c22686973746f72794964223a224e45666a316b4738413155337a564c4e222c226279746573223a313630312c226e65787450617274223a352c2277616b654174223a323538373433343430383639382c22656e7472794475654174223a323538323938373933343231373334342c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408842000, 1799034408842, 1799034408842, 71, 0, 1799034408842, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f513167714f43306a386c7a63654c7a7a2f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408861000, 1799034408861, 1799034408861, 72, 0, 1799034408861, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f4941634e784b5466744c52754b506a4a2e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408870000, 1799034408870, 1799034408870, 73, 0, 1799034408870, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f5a5963723675645a3353354b674155702f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408893000, 1799034408893, 4164234408894, 423, 1, 4164234408894, 4164234408894, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408893000, 1799034408893, 4952634408894, 424, 1, 4952634408894, 4952634408894, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQgUaEVRIKDuX0zV/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383838342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383838347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408893000, 1799034408893, 1457088027306762, 425, 1, 1457088027306762, 1457088027306762, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408910000, 1799034408910, 4952634408911, 428, 1, 4952634408911, 4952634408911, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQgUaEVRIKDuX0zV/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383930302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383839393030312c2264656c61794d73223a3835367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408910000, 1799034408910, 2587434408911, 430, 1, 2587434408911, 2587434408911, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383833353030312c2264656c61794d73223a3831347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373834362c22746167223a224941634e784b5466744c52754b506a4a222c22686973746f72794964223a224941634e784b5466744c52754b506a4a222c226279746573223a333035372c226e65787450617274223a31312c2277616b654174223a323538373433343430383930342c22656e7472794475654174223a313435373038383032373433383333362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408910000, 1799034408910, 1799034428911, 429, 1, 1799034428911, 1799034428911, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408835001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383833353030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408934000, 1799034408934, 4952634408935, 431, 1, 4952634408935, 4952634408935, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQgUaEVRIKDuX0zV/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383931362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383931362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408938000, 1799034408938, 4952634408939, 433, 1, 4952634408939, 4952634408939, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/cy1b8AcYB6F6-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408938000, 1799034408938, 4952634408939, 434, 1, 4952634408939, 4952634408939, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383932312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f6379316238416359423646362d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430383932312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f6379316238416359423646362d34227d7d2c7b226174223a313739393033343430383932312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408789000, 1799034408789, 4952634408790, 397, 1, 4952634408790, 4952634408790, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383737352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383737357d7d2c7b226174223a313739393033343430383737352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408803000, 1799034408803, 4952634408804, 401, 1, 4952634408804, 4952634408804, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383739302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430383739302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430383739302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393033343430383739317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408819000, 1799034408819, 4952634408820, 403, 1, 4952634408820, 4952634408820, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WRE8tKBpGyP8Ha9y/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383830342c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383830333030312c2264656c61794d73223a3936387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408819000, 1799034408819, 4952634408820, 404, 1, 4952634408820, 4952634408820, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Q1gqOC0j8lzceLzz/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383830342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383830333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408823000, 1799034408823, 4952634408824, 405, 1, 4952634408824, 4952634408824, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/cy1b8AcYB6F6-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408823000, 1799034408823, 4952634408824, 406, 1, 4952634408824, 4952634408824, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/IAcNxKTftLRuKPjJ/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383830342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f6379316238416359423646362d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430383830342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f6379316238416359423646362d33227d7d2c7b226174223a313739393033343430383830342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383830347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408866000, 1799034408866, 4952634408867, 417, 1, 4952634408867, 4952634408867, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZYcr6udZ3S5KgAUp/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383834372c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739393033343430383834363030312c2264656c61794d73223a3937377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408878000, 1799034408878, 2587434408879, 420, 1, 2587434408879, 2587434408879, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739393033343430383830333030312c2264656c61794d73223a3936387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383338302c22746167223a2257524538744b42704779503848613979222c22686973746f72794964223a2257524538744b42704779503848613979222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373433343430383836382c22656e7472794475654174223a313435373038383032373336393938342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408878000, 1799034408878, 1799034428879, 419, 1, 1799034428879, 1799034428879, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1799034408803001/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739393033343430383830333030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408878000, 1799034408878, 2587434408879, 422, 1, 2587434408879, 2587434408879, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383731352c22746167223a225a5963723675645a3353354b67415570222c22686973746f72794964223a225a5963723675645a3353354b67415570222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373433343430383836332c22656e7472794475654174223a313435373038383032373332373130342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 4164234408951, 440, 1, 4164234408951, 4164234408951, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 4952634408951, 441, 1, 4952634408951, 4952634408951, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_7OKKXpqe40gGOAv/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383933392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034408950000, 1799034408950, 1457088027298572, 442, 1, 1457088027298572, 1457088027298572, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409353000, 1799034409353, 1799034409353, 81, 0, 1799034409353, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f554a38344159614639543371333734732f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409378000, 1799034409378, 3375834409379, 508, 1, 3375834409379, 3375834409379, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409378000, 1799034409378, 4952634409379, 509, 1, 4952634409379, 4952634409379, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vD9hAMqGna6eaR4M/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393337352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393337357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409378000, 1799034409378, 1457088027243268, 510, 1, 1457088027243268, 1457088027243268, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409384000, 1799034409378, 1799034409378, 511, 1, 1799034409378, 1799034429385, 1799034409384001, 1799034409384, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'pun1EOzRl_owqHlG.1799034409384001', 'vm:11475', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393337357d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430393337302c22746167223a2276443968414d71476e6136656152344d222c22686973746f72794964223a2276443968414d71476e6136656152344d222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739393033343430393337352c22656e7472794475654174223a313435373038383032373234333236342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409392000, 1799034409392, 4952634409393, 512, 1, 4952634409393, 4952634409393, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vD9hAMqGna6eaR4M/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393338352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393338343030312c2264656c61794d73223a3932337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409397000, 1799034409397, 1799034409397, 82, 0, 1799034409397, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f76443968414d71476e6136656152344d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409401000, 1799034409401, 4952634409402, 513, 1, 4952634409402, 4952634409402, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vD9hAMqGna6eaR4M/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393339352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430393339352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430393339352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393339357d7d2c7b226174223a313739393033343430393339352c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393338343030312c2264656c61794d73223a3936367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409403000, 1799034409403, 1799034409403, 83, 0, 1799034409403, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f76443968414d71476e6136656152344d2f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409406000, 1799034409406, 4952634409407, 514, 1, 4952634409407, 4952634409407, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vD9hAMqGna6eaR4M/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393430302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739393033343430393430302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393430307d7d2c7b226174223a313739393033343430393430302c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393338343030312c2264656c61794d73223a3932337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409409000, 1799034409409, 1799034409409, 84, 0, 1799034409409, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f76443968414d71476e6136656152344d2f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409000000, 1799034409000, 4952634409001, 452, 1, 4952634409001, 4952634409001, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_7OKKXpqe40gGOAv/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383939312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430383939312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739393033343430383939312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409000000, 1799034409000, 4952634409001, 454, 1, 4952634409001, 4952634409001, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/cy1b8AcYB6F6-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409000000, 1799034409000, 4952634409001, 455, 1, 4952634409001, 4952634409001, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430383939312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f6379316238416359423646362d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430383939312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f6379316238416359423646362d35227d7d2c7b226174223a313739393033343430383939312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430383939317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409017000, 1799034409017, 1799034409017, 76, 0, 1799034409017, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f71574244465958664a57514f487057502e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 2587434409031, 465, 1, 2587434409031, 2587434409031, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430373834362c22746167223a2271574244465958664a57514f48705750222c22686973746f72794964223a2271574244465958664a57514f48705750222c226279746573223a333632362c226e65787450617274223a31322c2277616b654174223a323538373433343430393031362c22656e7472794475654174223a333730383838373834303937333832342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739393033343430393031367d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 4952634409031, 463, 1, 4952634409031, 4952634409031, NULL, NULL, NULL, NULL, 1, 586, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWBDFYXfJWQOHpWP/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393031362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d564c4c4e464136412e6a733a343839313a323229227d7d7d2c7b226174223a313739393033343430393031362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 3708887840973839, 464, 1, 3708887840973839, 3708887840973839, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 4952634409031, 466, 1, 4952634409031, 4952634409031, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 4952634409031, 467, 1, 4952634409031, 4952634409031, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_7OKKXpqe40gGOAv/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393032322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409030000, 1799034409030, 2587434409031, 468, 1, 2587434409031, 2587434409031, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430383933382c22746167223a225f374f4b4b58707165343067474f4176222c22686973746f72794964223a225f374f4b4b58707165343067474f4176222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373433343430393032322c22656e7472794475654174223a313435373038383032373239383536302c22756e72656164223a327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409098000, 1799034409098, 4952634409099, 470, 1, 4952634409099, 4952634409099, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/cy1b8AcYB6F6-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409098000, 1799034409098, 4952634409099, 471, 1, 4952634409099, 4952634409099, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393038352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6379316238416359423646362d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739393033343430393038352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6379316238416359423646362d36227d7d2c7b226174223a313739393033343430393038352c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739393033343430393038352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393038357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409107000, 1799034409107, 4952634409108, 473, 1, 4952634409108, 4952634409108, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393130322c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393130313030312c2264656c61794d73223a3832357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409164000, 1799034409164, 4952634409165, 477, 1, 4952634409165, 4952634409165, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409164000, 1799034409164, 4952634409165, 478, 1, 4952634409165, 4952634409165, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mYVT8MW0d9fNIyyX/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393135342c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393033343430393135342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409164000, 1799034409164, 894138074044299, 479, 1, 894138074044299, 894138074044299, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409236000, 1799034409236, 4952634409237, 486, 1, 4952634409237, 4952634409237, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MzbAN3hPX35LlEoJ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393232312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393232303030312c2264656c61794d73223a3833347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409299000, 1799034409299, 4952634409300, 495, 1, 4952634409300, 4952634409300, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/m9D7Srtcf-8eyTMA/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393239322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393239313030312c2264656c61794d73223a3839387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409119000, 1799034409119, 4952634409120, 474, 1, 4952634409120, 4952634409120, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/141YUj6aYMEpn8D7/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393131332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739393033343430393131332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409207000, 1799034409207, 4164234409208, 482, 1, 4164234409208, 4164234409208, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409207000, 1799034409207, 4952634409208, 483, 1, 4952634409208, 4952634409208, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MzbAN3hPX35LlEoJ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393230302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393230307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409207000, 1799034409207, 1457088027266184, 484, 1, 1457088027266184, 1457088027266184, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409242000, 1799034409242, 1799034409242, 78, 0, 1799034409242, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f4d7a62414e3368505833354c6c456f4a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409245000, 1799034409245, 4952634409246, 487, 1, 4952634409246, 4952634409246, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MzbAN3hPX35LlEoJ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393233392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430393233392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430393233392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393033343431343233397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409279000, 1799034409279, 4164234409280, 490, 1, 4164234409280, 4164234409280, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409279000, 1799034409279, 4952634409280, 491, 1, 4952634409280, 4952634409280, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/m9D7Srtcf-8eyTMA/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393237312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393237317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409279000, 1799034409279, 1457088027256713, 492, 1, 1457088027256713, 1457088027256713, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409310000, 1799034409310, 1799034409310, 79, 0, 1799034409310, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6d39443753727463662d386579544d412f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409315000, 1799034409315, 4952634409316, 496, 1, 4952634409316, 4952634409316, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/m9D7Srtcf-8eyTMA/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393331322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430393331322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430393331322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393331327d7d2c7b226174223a313739393033343430393331322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393239313030312c2264656c61794d73223a3932327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409317000, 1799034409317, 1799034409317, 80, 0, 1799034409317, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'N87ODyih1aEg-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6d39443753727463662d386579544d412f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409320000, 1799034409320, 4952634409321, 497, 1, 4952634409321, 4952634409321, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/m9D7Srtcf-8eyTMA/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393331372c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739393033343431343331377d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409341000, 1799034409341, 4164234409342, 500, 1, 4164234409342, 4164234409342, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409341000, 1799034409341, 4952634409342, 501, 1, 4952634409342, 4952634409342, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UJ84AYaF9T3q374s/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393333372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343430393333377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409341000, 1799034409341, 1457088027248261, 502, 1, 1457088027248261, 1457088027248261, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409348000, 1799034409348, 4952634409349, 504, 1, 4952634409349, 4952634409349, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UJ84AYaF9T3q374s/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393334352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343430393334343030312c2264656c61794d73223a3833367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415147000, 1799034409245, 1799034414246, 488, 1, 1799034414246, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739393033343431343233397d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430393139312c22746167223a224d7a62414e3368505833354c6c456f4a222c22686973746f72794964223a224d7a62414e3368505833354c6c456f4a222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739393033343431343233392c22656e7472794475654174223a313435373038383032373236363137362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415147000, 1799034409320, 1799034414321, 498, 1, 1799034414321, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343431343331372c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739393033343430393236352c22746167223a226d39443753727463662d386579544d41222c22686973746f72794964223a226d39443753727463662d386579544d41222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739393033343431343331372c22656e7472794475654174223a313435373038383032373235363730342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409358000, 1799034409358, 1799034469336, 506, 1, 1799034469336, 1799034469336, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739393033343430393333312c2274696d65734f75744174223a313739393033343436393333312c22746167223a22554a3834415961463954337133373473222c22686973746f72794964223a22554a3834415961463954337133373473222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739393033343436393333312c22656e7472794475654174223a313435373038383032373234383235362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409358000, 1799034409358, 4952634409359, 505, 1, 4952634409359, 4952634409359, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UJ84AYaF9T3q374s/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393335342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343430393335342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343430393335342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034409976000, 1799034409976, 4952634409977, 18, 1, 4952634409977, 4952634409977, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343430393934312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343430393934327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410093000, 1799034410093, 4952634410094, 21, 1, 4952634410094, 4952634410094, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303033342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343431303033333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410120000, 1799034410120, 1799034410120, 85, 0, 1799034410120, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '3Vr1IJRIYcUu-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410163000, 1799034410163, 4164234410164, 2, 1, 4164234410164, 4164234410164, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410163000, 1799034410163, 4952634410164, 3, 1, 4952634410164, 4952634410164, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/iniUoJZkXzkQEeA0/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303134392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343431303134397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410180000, 1799034410180, 4952634410181, 6, 1, 4952634410181, 4952634410181, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/iniUoJZkXzkQEeA0/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303137322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343431303137313030312c2264656c61794d73223a3935317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410188000, 1799034410188, 1799034410188, 86, 0, 1799034410188, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '3Vr1IJRIYcUu-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f696e69556f4a5a6b587a6b51456541302f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410201000, 1799034410201, 4952634410202, 7, 1, 4952634410202, 4952634410202, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/iniUoJZkXzkQEeA0/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303138392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343431303138392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343431303138392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410264000, 1799034410264, 4164234410265, 10, 1, 4164234410265, 4164234410265, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410264000, 1799034410264, 4952634410265, 11, 1, 4952634410265, 4952634410265, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/DOrm6il339KQnmy6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303235322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739393033343431303235327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410282000, 1799034410282, 4952634410283, 14, 1, 4952634410283, 4952634410283, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/DOrm6il339KQnmy6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303237352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739393033343431303237343030312c2264656c61794d73223a3837327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410286000, 1799034410286, 1799034410286, 87, 0, 1799034410286, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '3Vr1IJRIYcUu-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f444f726d36696c3333394b516e6d79362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410290000, 1799034410290, 4952634410291, 15, 1, 4952634410291, 4952634410291, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/DOrm6il339KQnmy6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303238352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739393033343431303238352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739393033343431303238352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410921000, 1799034410921, 4952634410922, 27, 1, 4952634410922, 4952634410922, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431303836392c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343431303836383030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034410942000, 1799034410942, 1799034410942, 88, 0, 1799034410942, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '0kqeuZb0d90h-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034411462000, 1799034411462, 4952634411463, 29, 1, 4952634411463, 4952634411463, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431313433342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343431313433357d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034411540000, 1799034411540, 4952634411541, 32, 1, 4952634411541, 4952634411541, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431313530352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343431313530343030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034411563000, 1799034411563, 1799034411563, 89, 0, 1799034411563, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '7r0hWkyCEgEV-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f2d374961786765686749474e785651552f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034412094000, 1799034412094, 4952634412095, 34, 1, 4952634412095, 4952634412095, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431323035342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343431323035357d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034412753000, 1799034412753, 4952634412754, 19, 1, 4952634412754, 4952634412754, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034412753000, 1799034412753, 4952634412754, 20, 1, 4952634412754, 4952634412754, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/iniUoJZkXzkQEeA0/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431323636352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393033343431323636352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034412753000, 1799034412753, 894138073722457, 21, 1, 894138073722457, 894138073722457, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413256000, 1799034413256, 4952634413257, 38, 1, 4952634413257, 4952634413257, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431333231322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739393033343431333231313030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413842000, 1799034413842, 4952634413843, 41, 1, 4952634413843, 4952634413843, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/-7IaxgehgIGNxVQU/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431333830392c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739393033343431333831307d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413842000, 1799034413842, 894138074286114, 42, 1, 894138074286114, 894138074286114, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413842000, 1799034413842, 1799034416802, 43, 1, 1799034416802, 1799034416802, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a362c226c6f7374223a362c226475654174223a313739393033343431333831307d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393033343431363736382c2270617573654d73223a323935397d7d2c22737461727465644174223a313739393033343430353734342c22746167223a222d374961786765686749474e78565155222c22686973746f72794964223a222d374961786765686749474e78565155222c226279746573223a313939392c226e65787450617274223a31342c2277616b654174223a313739393033343431363736382c22656e7472794475654174223a3839343133383037343238363038302c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413934000, 1799034413934, 4952634413935, 23, 1, 4952634413935, 4952634413935, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413934000, 1799034413934, 4952634413935, 24, 1, 4952634413935, 4952634413935, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/DOrm6il339KQnmy6/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739393033343431333838372c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739393033343431333838372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413934000, 1799034413934, 894138073710000, 25, 1, 894138073710000, 894138073710000, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034413934000, 1799034413934, 1799034414935, 26, 1, 1799034414935, 1799034414935, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393033343431343838372c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739393033343431303234352c2274696d65734f75744174223a313739393033343437303234352c22746167223a22444f726d36696c3333394b516e6d7936222c22686973746f72794964223a22444f726d36696c3333394b516e6d7936222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739393033343431343838372c22656e7472794475654174223a3839343133383037333730393935322c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034414542000, 1799034414542, 1799034416543, 27, 1, 1799034416543, 1799034416543, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393033343431363532302c2270617573654d73223a323030307d7d2c22737461727465644174223a313739393033343431303134382c22746167223a22696e69556f4a5a6b587a6b5145654130222c22686973746f72794964223a22696e69556f4a5a6b587a6b5145654130222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739393033343431363532302c22656e7472794475654174223a3839343133383037333732323336382c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415147000, 1799034409299, 1799034409500, 494, 1, 1799034409500, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739393033343430393437312c2270617573654d73223a3230307d7d2c22737461727465644174223a313739393033343430373633332c22746167223a226d595654384d57306439664e49797958222c22686973746f72794964223a226d595654384d57306439664e49797958222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739393033343430393437312c22656e7472794475654174223a3839343133383037343034343238382c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415190000, 1799034415190, 1799034415190, 515, 1, 1799034415190, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415220000, 1799034415220, 1799034415220, 516, 1, 1799034415220, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415227000, 1799034415227, 1799034415227, 517, 1, 1799034415227, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/lhmvzZBcReuj-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415236000, 1799034415236, 1799034415236, 518, 0, 1799034415236, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1799034415244000, 1799034415244, 1799034415244, 519, 0, 1799034415244, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034406005000, 1799034406005, 'hWPthaHGGUSwbD2W.9', 0, 0, 1799034405721000, 0, 1198, 3, 0, 0, 0, 12, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1799034405979001, 1799034406005, 0, 1799030805722, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034406506, NULL, NULL, 3, 0, 0, 1799034406005, NULL, NULL, '{1431809536}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034406083000, 1799034406083, 'alvqA2LlEZbEj_HZ.4', 0, 0, 1799034405839000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034406083, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034405839, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1799034406135000, 1799034406135, 'mNOP4js5PubxH3HK.8', 1, 0, 1799034406046000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1799034406135001, 1799034406135, 0, 1799030806047, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587434406094, 1799034406636, NULL, 2, 0, 0, 1799034406093, NULL, NULL, '{1431809536}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034406820000, 1799034406820, 'NQGGzg6lC1YY2nJn.8', 0, 0, 1799034405721000, 0, 1443, 5, 0, 0, 0, 17, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1799034406762001, 1799034406820, 0, 1799030805722, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034407321, NULL, NULL, 5, 0, 0, 1799034406820, NULL, NULL, '{1431809536,515081124}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034406858000, 1799034406858, 'yFA2QVMXAwfI0TpO.1', 0, 0, 1799034405839000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034406858, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034406858, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1799034406953000, 1799034406953, 'pbLgyT09t0KEuBrr.3', 1, 0, 1799034406046000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1799034406953001, 1799034406953, 0, 1799030806047, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587434406094, 1799034407454, NULL, 2, 0, 0, 1799034406093, NULL, NULL, '{1431809536,515081124}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1799034408706000, 1799034408706, 'Zq_eWodjYDnxXBbX.3', 0, 0, 1799034408492000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1799034408698001, 1799034408706, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034408547,1}}', NULL, NULL, 1799034438699, NULL, 0, 0, 0, 1799034408492, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1799034408950000, 1799034408950, NULL, 0, 0, 1799034408492000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1799034408698001, 1799034408950, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034408547,1}}', NULL, NULL, 1799034438699, NULL, 0, 0, 0, 1799034408492, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1799034409406000, 1799034409406, 's7x1AxJciM8z97_O.183', 0, 0, 1799034407381000, 1, 69476, 150, 14, 0, 0, 514, 467, 316, 122, 0, 0, 0, 0, 0, 14, 0, 1799034409384001, 1799034409406, 0, 1799030807382, 0, 0, false, 0, NULL, 60, 0, 1799034527876, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034409500, 1799034429385, NULL, 150, 0, 0, 1799034409378, NULL, NULL, '{1550748773}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034409409000, 1799034409409, 'z0HxqWhMfaEnUXMn.48', 0, 0, 1799034405839000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034409409, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034408916, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034410255000, 1799034410255, 'pR3CaBUEN22ooBWp.9', 0, 0, 1799034405721000, 0, 1680, 7, 0, 0, 0, 23, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1799034410033001, 1799034410255, 0, 1799030805722, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034410756, NULL, NULL, 7, 0, 0, 1799034410093, NULL, NULL, '{1431809536,515081124,5791308}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034410286000, 1799034410286, 'qr3jWmguA85Lmr36.3', 0, 0, 1799034405839000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034410286, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034410120, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034410314000, 1799034410314, 'L48cgS6xZVd98SeD.14', 2, 0, 1799034410140000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799034410314002, 1799034410314, 0, 1799030810141, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034470251, 1799034410815, NULL, 4, 0, 0, 1799034410290, NULL, NULL, '{5791308}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034410921000, 1799034410921, '8eKYSK3zU8amH2N1.7', 0, 0, 1799034405721000, 0, 1916, 9, 0, 0, 0, 28, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1799034410868001, 1799034410921, 0, 1799030805722, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034411422, NULL, NULL, 9, 0, 0, 1799034410921, NULL, NULL, '{1431809536,515081124,5791308,115677413}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034410942000, 1799034410942, 'hfRxC7YHXsG_UZqG.1', 0, 0, 1799034405839000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034410942, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034410120, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034410978000, 1799034410978, 'ijHeOW-m5CLoSCJj.3', 2, 0, 1799034410140000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799034410978002, 1799034410978, 0, 1799030810141, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034470251, 1799034411479, NULL, 4, 0, 0, 1799034410290, NULL, NULL, '{5791308,115677413}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034411540000, 1799034411540, '42BrVohVlaYqgk2S.8', 0, 0, 1799034405721000, 0, 2153, 11, 0, 0, 0, 33, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1799034411504001, 1799034411540, 0, 1799030805722, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034412041, NULL, NULL, 11, 0, 0, 1799034411540, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1799034411563000, 1799034411563, 'KFfeUM39xS7EB6w6.1', 0, 0, 1799034405839000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1799034411563, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1799034405890,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1799034411563, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034411641000, 1799034411641, 'RT37m6RL94zNBZM-.4', 0, 0, 1799034410140000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799034411632002, 1799034411641, 0, 1799030810141, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1799034410306,18}}', NULL, 1799034470251, 1799034412133, NULL, 4, 0, 0, 1799034411583, NULL, NULL, '{115677413,1816128967}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034412094000, 1799034412094, 'wACEicEiVC2GCeyP.4', 0, 0, 1799034405721000, 0, 2405, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1799034412053001, 1799034412094, 0, 1799030805722, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034412891, NULL, NULL, 12, 0, 0, 1799034412094, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967,427021942}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034412164000, 1799034412164, 'Bvwf-znQ3fLWyBMl.4', 0, 0, 1799034410140000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1799034412155002, 1799034412164, 0, 1799030810141, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1799034410306,18}}', NULL, 1799034470251, 1799034412656, NULL, 4, 0, 0, 1799034411583, NULL, NULL, '{1816128967,427021942}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034412613000, 1799034412613, 'GBbVBI_Q7kbavPqA.2', 0, 0, 1799034405721000, 0, 2405, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1799034412053001, 1799034412613, 0, 1799030805722, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034412891, NULL, NULL, 12, 0, 0, 1799034412094, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967,427021942,1570967871}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034412766000, 1799034412766, 'uqLkobV4n45f3TD0.7', 1, 0, 1799034410140000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1799034412766001, 1799034412766, 0, 1799030810141, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034413754, 1799034413267, NULL, 5, 0, 0, 1799034412753, NULL, NULL, '{427021942}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034413256000, 1799034413256, 'amiLjrlX53GGYL5E.5', 0, 0, 1799034405721000, 0, 2389, 13, 0, 0, 0, 40, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1799034413211001, 1799034413256, 0, 1799030805722, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034413757, NULL, NULL, 13, 0, 0, 1799034413256, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967,427021942,1570967871,753972832}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034413298000, 1799034413298, 'acxA6jex-11Db7iA.3', 1, 0, 1799034410140000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1799034413298001, 1799034413298, 0, 1799030810141, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034413754, 1799034413799, NULL, 5, 0, 0, 1799034412753, NULL, NULL, '{427021942,753972832}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034413842000, 1799034413842, 'Qh4py5cTL1BuPUhF.5', 0, 0, 1799034405721000, 0, 2642, 14, 0, 0, 0, 43, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1799034413808001, 1799034413842, 0, 1799030805722, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034416802, NULL, NULL, 14, 0, 0, 1799034413842, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967,427021942,1570967871,753972832,567206007}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034413984000, 1799034413984, '2xwz6R_Yk23PQF-p.8', 0, 0, 1799034410140000, 1, 2953, 6, 0, 0, 0, 26, 22, 15, 6, 0, 0, 0, 0, 0, 0, 0, 1799034413961001, 1799034413984, 0, 1799030810141, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034414935, 1799034414462, NULL, 6, 0, 0, 1799034413934, NULL, NULL, '{753972832,567206007}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1799034414464000, 1799034414464, 'gGBW-9illg9Qh3Yn.2', 0, 0, 1799034405721000, 0, 2642, 14, 0, 0, 0, 43, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1799034413808001, 1799034414464, 0, 1799030805722, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034416802, NULL, NULL, 14, 0, 0, 1799034413842, NULL, NULL, '{1431809536,515081124,5791308,115677413,1816128967,427021942,1570967871,753972832,567206007,164185624}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1799034414542000, 1799034414542, 'Ob1Ugs-YGWJhFQ2_.4', 0, 0, 1799034410140000, 0, 2953, 7, 0, 0, 0, 27, 23, 16, 7, 0, 0, 0, 0, 0, 0, 0, 1799034414519001, 1799034414542, 0, 1799030810141, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1799034414935, NULL, NULL, 7, 0, 0, 1799034414542, NULL, NULL, '{753972832,567206007,164185624}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1799034415244000, 1799034415244, '0b_d3hrUZfqGJ8WE.6', 0, 0, 1799034407381000, 1, 70357, 150, 14, 8, 2193, 519, 472, 313, 122, 0, 0, 0, 0, 0, 14, 0, 1799034409384001, 1799034415244, 0, 1799030807382, 0, 0, false, 0, NULL, 60, 0, 1799034527876, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,61,1799034415236,518},{1,61,1799034409500,494}}', NULL, 1799034428538, 1799034429385, NULL, 150, 0, 0, 1799034415147, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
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
