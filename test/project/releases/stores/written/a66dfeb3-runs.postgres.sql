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
        k.is_open AS was_open, first.*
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
        false, 0, true, id, rank, place, arrival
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
DECLARE due tid; r record; k key_queues;
BEGIN
  FOREACH due IN ARRAY ARRAY(SELECT ctid FROM messages WHERE (queue, state) = (s.queue, 'delayed') AND due_at >= s.delayed_due_from AND due_at <= s.written_at
        ORDER BY due_at, arrival LIMIT max) LOOP
    UPDATE messages SET state = 'ready', due_at = NULL, version = s.version, key_queue = CASE WHEN s.has_keys THEN coalesce(key, '') END
    WHERE ctid = due RETURNING key_queue, size, deliveries, is_stalled, ARRAY[rank, place, arrival] AS pos INTO r;
    s.delayed := s.delayed - 1; s.ready := s.ready + 1; s.ready_bytes := s.ready_bytes + r.size;
    IF s.has_keys THEN
      k := key_queue_of(s, r.key_queue);
      IF r.is_stalled THEN k.stalled := k.stalled - 1; END IF;
      s := change_key_queue(s, k, 1, 0, -(r.deliveries > 0)::int, r.pos);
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
CREATE FUNCTION millrace_store.payloads_of(name text, ids text[]) RETURNS bytea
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
BEGIN
  RETURN (
    SELECT string_agg((SELECT payload FROM messages WHERE (queue, id) = (name, wanted)), '')
    FROM unnest(ids) wanted);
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
DECLARE stored record; setting text; notices text[]; attached_ids text[]; payloads bytea;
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
    payloads := "millrace_store".payloads_of(sent->'changes'->0->>'queue', attached_ids);
  END IF;
  COMMIT;
  IF notices IS NOT NULL THEN
    PERFORM pg_notify('millrace_store', unnest(notices)), set_config('synchronous_commit', 'off', true);
    COMMIT;
  END IF;
  IF stored.must_flush THEN PERFORM "millrace_store".flush(); END IF;
  IF attached_ids IS NOT NULL THEN
    answer := "millrace_store".with_attachments(answer, payloads);
  END IF;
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
CREATE FUNCTION millrace_store.with_attachments(answer text, payloads bytea) RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE separator text := chr(30);
BEGIN
  IF getdatabaseencoding() = 'UTF8' AND pg_client_encoding() = 'UTF8' THEN
    BEGIN
      RETURN answer || separator || 'utf8' || separator || convert_from(payloads, 'UTF8');
    EXCEPTION WHEN character_not_in_repertoire THEN
      NULL;
    END;
  END IF;
  RETURN answer || separator || 'base64' || separator || encode(payloads, 'base64');
END $$;
CREATE FUNCTION millrace_store.with_bounds(s millrace_store.queue_states, settings text) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql IMMUTABLE
    AS $$ BEGIN
  s.max_dead := substring(settings FROM '"retention":[{][^}]*"maxDead":([0-9]+)');
  s.dead_ms := substring(settings FROM '"retention":[{][^}]*"deadMs":([0-9]+)');
  s.max_finished_bytes := substring(settings FROM '"history":[{][^}]*"maxBytes":([0-9]+)');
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
INSERT INTO millrace_store.format VALUES (1, 8);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798965618910000, 0, 1, 0, 5, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1798965622913001, 0, 0, 0, 50, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965622947, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1798965623111000, 0, 0, 0, 53, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965623111, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1798965623579000, 0, 0, 0, 61, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965623579, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798965623667000, 0, 1, 0, 63, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798965630332000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965630426, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798965631395000, 0, 0, 0, 14, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965631395, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798965632197000, 0, 0, 0, 16, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798965632197, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798965632887000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'blocked', 1, 1798965623995, 518, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798965632887000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'sleep', 1, 1798965628342, 499, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798965632887000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'between-attempts', 1, 1798965628470, 508, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798965632933000, 1, 0, 0, 63, false, 0, NULL, true, NULL, 'not-begun', 1, 1798965632933, 528, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798965632959000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798965632959, 529, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798965632972000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/posted/posts/vote/9seFamq21jLX-1', 1, 1798965632972, 530, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798965632983000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798965632983, 531, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798965632995000, 1, 0, 0, 63, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798965632995, 532, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617390000, 1798965617390, 4164165617391, 2, 1, 4164165617391, 4164165617391, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617390000, 1798965617390, 4952565617391, 3, 1, 4952565617391, 4952565617391, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373239322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353631373239327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617446000, 1798965617446, 4952565617447, 6, 1, 4952565617447, 4952565617447, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373431362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353631373431353030312c2264656c61794d73223a3936367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617543000, 1798965617543, 1798965617543, 1, 0, 1798965617543, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'o5Y0OO8Ro40h-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617671000, 1798965617671, 4952565617672, 11, 1, 4952565617672, 4952565617672, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373635332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353631373635332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353631373635332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353631373635337d7d2c7b226174223a313739383936353631373635332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353631373635323030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617687000, 1798965617687, 1798965617687, 2, 0, 1798965617687, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'o5Y0OO8Ro40h-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617772000, 1798965617772, 4164165617773, 2, 1, 4164165617773, 4164165617773, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617772000, 1798965617772, 4952565617773, 3, 1, 4952565617773, 4952565617773, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/mKi_uGRxvgT7UJ7y/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373732312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353631373732317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617772000, 1798965617772, 1457096832574516, 4, 1, 1457096832574516, 1457096832574516, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617795000, 1798965617795, 4952565617796, 6, 1, 4952565617796, 4952565617796, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/mKi_uGRxvgT7UJ7y/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373738392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353631373738383030312c2264656c61794d73223a3939367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617800000, 1798965617800, 1798965617800, 3, 0, 1798965617800, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'o5Y0OO8Ro40h-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f6d4b695f7547527876675437554a37792f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617824000, 1798965617824, 2587365617825, 8, 1, 2587365617825, 2587365617825, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353631373732302c22746167223a226d4b695f7547527876675437554a3779222c22686973746f72794964223a226d4b695f7547527876675437554a3779222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373336353631373830332c22656e7472794475654174223a313435373039363833323537343436342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965617824000, 1798965617824, 4952565617825, 7, 1, 4952565617825, 4952565617825, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/mKi_uGRxvgT7UJ7y/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631373830332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353631373830332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353631373830332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965618639000, 1798965618639, 4952565618640, 14, 1, 4952565618640, 4952565618640, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631383538352c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353631383538367d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965618830000, 1798965618830, 4952565618831, 17, 1, 4952565618831, 4952565618831, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631383732342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353631383732333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965618870000, 1798965618870, 1798965618870, 4, 0, 1798965618870, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'WZ5ZFYE2alBI-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965618910000, 1798965617862, 1798965617862, 9, 1, 1798965617862, 1798965619411, 1798965618910001, 1798965618910, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, '9dV0iMfhc0x31ITk.1798965618910001', 'vm:14127', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965619790000, 1798965619790, 4164165619791, 2, 1, 4164165619791, 4164165619791, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965619790000, 1798965619790, 4952565619791, 3, 1, 4952565619791, 4952565619791, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CM0LSfM3OlppoWn2/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631393732352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353631393732357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965619790000, 1798965619790, 1457096832318018, 4, 1, 1457096832318018, 1457096832318018, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 210, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 212, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965619831000, 1798965619831, 4952565619832, 6, 1, 4952565619832, 4952565619832, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CM0LSfM3OlppoWn2/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631393831352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353631393831343030312c2264656c61794d73223a3838397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965619919000, 1798965619919, 1798965619919, 5, 0, 1798965619919, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f434d304c53664d334f6c70706f576e322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620036000, 1798965620036, 4952565620037, 10, 1, 4952565620037, 4952565620037, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CM0LSfM3OlppoWn2/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353631393939302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353631393939302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353631393939302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620036000, 1798965620036, 2587365620037, 11, 1, 2587365620037, 2587365620037, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353631393732342c22746167223a22434d304c53664d334f6c70706f576e32222c22686973746f72794964223a22434d304c53664d334f6c70706f576e32222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373336353631393939302c22656e7472794475654174223a313435373039363833323331373935322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620177000, 1798965620177, 4164165620178, 13, 1, 4164165620178, 4164165620178, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620177000, 1798965620177, 4952565620178, 14, 1, 4952565620178, 4952565620178, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YxTSyk_MlRQA5Y86/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303135382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303135387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620206000, 1798965620206, 4952565620207, 17, 1, 4952565620207, 4952565620207, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YxTSyk_MlRQA5Y86/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303138382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303138373030312c2264656c61794d73223a313030307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620211000, 1798965620211, 1798965620211, 6, 0, 1798965620211, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f59785453796b5f4d6c525141355938362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620224000, 1798965620224, 4952565620225, 18, 1, 4952565620225, 4952565620225, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YxTSyk_MlRQA5Y86/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632303231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632303231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620273000, 1798965620273, 4164165620274, 21, 1, 4164165620274, 4164165620274, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620273000, 1798965620273, 4952565620274, 22, 1, 4952565620274, 4952565620274, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303236322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303236327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620273000, 1798965620273, 1457096832251020, 23, 1, 1457096832251020, 1457096832251020, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620304000, 1798965620304, 4952565620305, 25, 1, 4952565620305, 4952565620305, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303239302c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303238393030312c2264656c61794d73223a3832317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620308000, 1798965620308, 1798965620308, 7, 0, 1798965620308, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f56684430626c4a33572d50364f7a61732f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620314000, 1798965620314, 4952565620315, 26, 1, 4952565620315, 4952565620315, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303330372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383936353632303330372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620373000, 1798965620373, 4952565620374, 29, 1, 4952565620374, 4952565620374, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/jA0BZQdBFNsS-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620373000, 1798965620373, 4952565620374, 30, 1, 4952565620374, 4952565620374, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303335342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6a4130425a516442464e73532d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632303335342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6a4130425a516442464e73532d31227d7d2c7b226174223a313739383936353632303335342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303335347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620403000, 1798965620403, 1798965620403, 8, 0, 1798965620403, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f56684430626c4a33572d50364f7a61732f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620537000, 1798965620537, 4952565620538, 57, 1, 4952565620538, 4952565620538, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303439332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303439337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620621000, 1798965620621, 1798965620621, 17, 0, 1798965620621, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684749752d676a4a67656a6c485942672f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620398000, 1798965620398, 4952565620399, 32, 1, 4952565620399, 4952565620399, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303338382c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303338373030312c2264656c61794d73223a3837337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620420000, 1798965620420, 4952565620421, 33, 1, 4952565620421, 4952565620421, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303430332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383936353632303430332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620537000, 1798965620537, 4952565620538, 41, 1, 4952565620538, 4952565620538, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303439332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303439337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620537000, 1798965620537, 4952565620538, 45, 1, 4952565620538, 4952565620538, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303439332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303439337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620537000, 1798965620537, 4952565620538, 49, 1, 4952565620538, 4952565620538, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303439332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303439337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620537000, 1798965620537, 4952565620538, 53, 1, 4952565620538, 4952565620538, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303439332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303439337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620583000, 1798965620583, 4952565620584, 60, 1, 4952565620584, 4952565620584, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303536342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030312c2264656c61794d73223a3932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620583000, 1798965620583, 4952565620584, 61, 1, 4952565620584, 4952565620584, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303536342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620583000, 1798965620583, 4952565620584, 62, 1, 4952565620584, 4952565620584, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303536342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620583000, 1798965620583, 4952565620584, 63, 1, 4952565620584, 4952565620584, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303536342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620583000, 1798965620583, 4952565620584, 64, 1, 4952565620584, 4952565620584, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303536342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620593000, 1798965620593, 1798965620593, 9, 0, 1798965620593, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f577463696875354550566a63624867562f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620593000, 1798965620593, 1798965620593, 10, 0, 1798965620593, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f434d61476c6f6867564d45354e4232692f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620593000, 1798965620593, 1798965620593, 11, 0, 1798965620593, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f715139674c637a34664831634d4e71482f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620593000, 1798965620593, 1798965620593, 12, 0, 1798965620593, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684749752d676a4a67656a6c485942672f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620593000, 1798965620593, 1798965620593, 13, 0, 1798965620593, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f3242513649666866366377377959646f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620611000, 1798965620611, 4952565620612, 65, 1, 4952565620612, 4952565620612, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303538392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632303538392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303538397d7d2c7b226174223a313739383936353632303538392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620611000, 1798965620611, 4952565620612, 66, 1, 4952565620612, 4952565620612, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303538392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632303538392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303538397d7d2c7b226174223a313739383936353632303538392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620611000, 1798965620611, 4952565620612, 67, 1, 4952565620612, 4952565620612, NULL, NULL, NULL, NULL, 1, 756, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303538392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632303538392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303538397d7d2c7b226174223a313739383936353632303538392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030332c2264656c61794d73223a3930317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620611000, 1798965620611, 4952565620612, 68, 1, 4952565620612, 4952565620612, NULL, NULL, NULL, NULL, 1, 756, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303538392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632303538392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303538397d7d2c7b226174223a313739383936353632303538392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030342c2264656c61794d73223a3939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620611000, 1798965620611, 4952565620612, 69, 1, 4952565620612, 4952565620612, NULL, NULL, NULL, NULL, 1, 756, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303538392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632303538392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303538397d7d2c7b226174223a313739383936353632303538392c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030352c2264656c61794d73223a3937387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620621000, 1798965620621, 1798965620621, 14, 0, 1798965620621, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f577463696875354550566a63624867562f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620621000, 1798965620621, 1798965620621, 15, 0, 1798965620621, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f434d61476c6f6867564d45354e4232692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620621000, 1798965620621, 1798965620621, 16, 0, 1798965620621, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f715139674c637a34664831634d4e71482f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 202, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620621000, 1798965620621, 1798965620621, 18, 0, 1798965620621, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f3242513649666866366377377959646f2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620637000, 1798965620637, 4952565620638, 70, 1, 4952565620638, 4952565620638, NULL, NULL, NULL, NULL, 1, 736, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632303631342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303631347d7d2c7b226174223a313739383936353632303631342c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620646000, 1798965620646, 4952565620647, 72, 1, 4952565620647, 4952565620647, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383936353632303631342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620646000, 1798965620646, 4952565620647, 76, 1, 4952565620647, 4952565620647, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383936353632303631342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620646000, 1798965620646, 4952565620647, 80, 1, 4952565620647, 4952565620647, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383936353632303631342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620646000, 1798965620646, 4952565620647, 84, 1, 4952565620647, 4952565620647, NULL, NULL, NULL, NULL, 1, 564, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303631342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632303631342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 204, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 205, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BPhw2FYpff3-uzUy/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 206, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 208, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 39, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f42506877324659706666332d757a55792f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 40, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f565a573271354864336354684245694e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 41, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f6a5f613372575355654547713752506e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 42, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f6f625842387a724162625a7963722d4b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 43, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f4853666e673372654f4a3058524b48712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 47, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f6a5f613372575355654547713752506e2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 48, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f6f625842387a724162625a7963722d4b2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 49, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4d42595f3668466852426377364a44632f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621816000, 1798965621816, 1798965621816, 50, 0, 1798965621816, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4a6d61674b6f654d714764514e6f54362f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621830000, 1798965621830, 2587365621831, 296, 1, 2587365621831, 2587365621831, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031342c2264656c61794d73223a3834327d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a226a5f613372575355654547713752506e222c22686973746f72794964223a226a5f613372575355654547713752506e222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373336353632313731332c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 1798965621861, 2, 0, 1798965621861, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/VZW2q5Hd3cThBEiN/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622109000, 1798965621861, 1798965621861, 1, 0, 1798965621861, NULL, NULL, NULL, 1, 1798965622109, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/VZW2q5Hd3cThBEiN/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022', NULL);
INSERT INTO millrace_store.messages VALUES (1798965620644000, 1798965620644, 1798965620644, 19, 0, 1798965620644, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f434d61476c6f6867564d45354e4232692f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620659000, 1798965620659, 4952565620660, 87, 1, 4952565620660, 4952565620660, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303633392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383936353632303633392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303633397d7d2c7b226174223a313739383936353632303633392c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303536333030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621139000, 1798965621139, 1798965621139, 24, 0, 1798965621139, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f715139674c637a34664831634d4e71482f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621171000, 1798965621171, 4952565621172, 135, 1, 4952565621172, 4952565621172, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313132312c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383936353632313132312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313132317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621209000, 1798965621209, 1798965621209, 27, 0, 1798965621209, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684749752d676a4a67656a6c485942672e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621233000, 1798965621233, 4952565621234, 141, 1, 4952565621234, 4952565621234, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313230342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383936353632313230342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621233000, 1798965621233, 4952565621234, 143, 1, 4952565621234, 4952565621234, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313231312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383936353632313231312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313231317d7d2c7b226174223a313739383936353632313231312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313139333030312c2264656c61794d73223a3833367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 30, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f76556e754d32386a4f534b4f535641622f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 31, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f62356357314162587a5a754c61637a2d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 32, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716c42464c764d694578327a517570642f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 33, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4a6d61674b6f654d714764514e6f54362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 34, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f4d42595f3668466852426377364a44632f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 35, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f2d6c654d4251514c473264716d56417a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 36, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f784f48556a7251432d5954575f6878392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 37, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f62364b35517a3032356d514165736f582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621603000, 1798965621603, 1798965621603, 38, 0, 1798965621603, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f5655766d336a715446342d4f51596e682f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620681000, 1798965620681, 1798965620681, 20, 0, 1798965620681, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f434d61476c6f6867564d45354e4232692f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620709000, 1798965620709, 4952565620710, 89, 1, 4952565620710, 4952565620710, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303639302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383936353632303639302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620881000, 1798965620881, 4164165620882, 95, 1, 4164165620882, 4164165620882, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620881000, 1798965620881, 4952565620882, 96, 1, 4952565620882, 4952565620882, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303831342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620881000, 1798965620881, 1457096832219716, 97, 1, 1457096832219716, 1457096832219716, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620939000, 1798965620939, 4164165620940, 100, 1, 4164165620940, 4164165620940, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620939000, 1798965620939, 4952565620940, 101, 1, 4952565620940, 4952565620940, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303835352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620939000, 1798965620939, 1457096832219733, 102, 1, 1457096832219733, 1457096832219733, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620961000, 1798965620961, 4952565620962, 104, 1, 4952565620962, 4952565620962, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303930342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303930347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620982000, 1798965620982, 4164165620983, 107, 1, 4164165620983, 4164165620983, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620982000, 1798965620982, 4952565620983, 108, 1, 4952565620983, 4952565620983, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303930342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965620982000, 1798965620982, 1457096832219727, 109, 1, 1457096832219727, 1457096832219727, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621013000, 1798965621013, 4952565621014, 111, 1, 4952565621014, 4952565621014, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303937302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303936393030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621025000, 1798965621025, 1798965621025, 21, 0, 1798965621025, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f577463696875354550566a63624867562f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621029000, 1798965621029, 4164165621030, 112, 1, 4164165621030, 4164165621030, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621029000, 1798965621029, 4952565621030, 113, 1, 4952565621030, 4952565621030, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303933342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621029000, 1798965621029, 1457096832219744, 114, 1, 1457096832219744, 1457096832219744, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621065000, 1798965621065, 4952565621066, 118, 1, 4952565621066, 4952565621066, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313032342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383936353632313032342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313032347d7d2c7b226174223a313739383936353632313032342c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383936353632303936393030322c2264656c61794d73223a3938367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621078000, 1798965621078, 4952565621079, 119, 1, 4952565621079, 4952565621079, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313031342c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383936353632313031342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313031347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621109000, 1798965621109, 1798965621109, 23, 0, 1798965621109, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f434d61476c6f6867564d45354e4232692f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621120000, 1798965621120, 4952565621121, 123, 1, 4952565621121, 4952565621121, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313031342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621029000, 1798965621029, 4952565621030, 116, 1, 4952565621030, 4952565621030, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632303937302c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383936353632303937302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632303937307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621075000, 1798965621075, 1798965621075, 22, 0, 1798965621075, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f577463696875354550566a63624867562e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621096000, 1798965621096, 4952565621097, 121, 1, 4952565621097, 4952565621097, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313034372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313034363030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621136000, 1798965621136, 2587365621137, 132, 1, 2587365621137, 2587365621137, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303439322c22746167223a22434d61476c6f6867564d45354e423269222c22686973746f72794964223a22434d61476c6f6867564d45354e423269222c226279746573223a333339382c226e65787450617274223a31302c2277616b654174223a323538373336353632313130352c22656e7472794475654174223a313435373039363833323231393634382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621136000, 1798965621136, 4952565621137, 131, 1, 4952565621137, 4952565621137, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CMaGlohgVME5NB2i/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313130352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383936353632313130352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313130357d7d2c7b226174223a313739383936353632313130352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383936353632313130352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313130357d7d2c7b226174223a313739383936353632313130352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383936353632313130352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621157000, 1798965621157, 4952565621158, 133, 1, 4952565621158, 4952565621158, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313132312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313132303030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621157000, 1798965621157, 4952565621158, 134, 1, 4952565621158, 4952565621158, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313133382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383936353632313133382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313133387d7d2c7b226174223a313739383936353632313133382c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313039363030312c2264656c61794d73223a3834357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621165000, 1798965621165, 1798965621165, 25, 0, 1798965621165, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684749752d676a4a67656a6c485942672f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621165000, 1798965621165, 1798965621165, 26, 0, 1798965621165, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f715139674c637a34664831634d4e71482e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621193000, 1798965621193, 4952565621194, 137, 1, 4952565621194, 4952565621194, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313136362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383936353632313136362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313136367d7d2c7b226174223a313739383936353632313136362c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313132303030322c2264656c61794d73223a3839367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621193000, 1798965621193, 2587365621194, 139, 1, 2587365621194, 2587365621194, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303439322c22746167223a22715139674c637a34664831634d4e7148222c22686973746f72794964223a22715139674c637a34664831634d4e7148222c226279746573223a323337362c226e65787450617274223a392c2277616b654174223a323538373336353632313136392c22656e7472794475654174223a313435373039363833323231393634382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621120000, 1798965621120, 2587365621121, 127, 1, 2587365621121, 2587365621121, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303439322c22746167223a22577463696875354550566a6362486756222c22686973746f72794964223a22577463696875354550566a6362486756222c226279746573223a323239322c226e65787450617274223a392c2277616b654174223a323538373336353632313037362c22656e7472794475654174223a313435373039363833323231393634382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621120000, 1798965621120, 4952565621121, 126, 1, 4952565621121, 4952565621121, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Wtcihu5EPVjcbHgV/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313037362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383936353632313037362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621120000, 1798965621120, 4952565621121, 128, 1, 4952565621121, 4952565621121, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313034372c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383936353632313034372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313034377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621120000, 1798965621120, 4952565621121, 130, 1, 4952565621121, 4952565621121, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313039372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313039363030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621213000, 1798965621213, 4952565621214, 140, 1, 4952565621214, 4952565621214, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313139342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313139333030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621221000, 1798965621221, 1798965621221, 28, 0, 1798965621221, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f3242513649666866366377377959646f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621256000, 1798965621256, 4952565621257, 144, 1, 4952565621257, 4952565621257, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313233382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383936353632313233382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 244, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HSfng3reOJ0XRKHq/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031362c2264656c61794d73223a3833307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4164165621566, 245, 1, 4164165621566, 4164165621566, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 246, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfojzUcpAoplBpV2/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313439307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 1457096832100940, 247, 1, 1457096832100940, 1457096832100940, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 44, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f76556e754d32386a4f534b4f535641622f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 45, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f62356357314162587a5a754c61637a2d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621193000, 1798965621193, 4952565621194, 138, 1, 4952565621194, 4952565621194, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qQ9gLcz4fH1cMNqH/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313136392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383936353632313136392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621243000, 1798965621243, 1798965621243, 29, 0, 1798965621243, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f3242513649666866366377377959646f2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 169, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vUnuM28jOSKOSVAb/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 172, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b5cW1AbXzZuLacz-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 175, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313339302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 209, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VZW2q5Hd3cThBEiN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 178, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 181, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MBY_6hFhRBcw6JDc/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 184, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 185, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-leMBQQLG2dqmVAz/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 186, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 188, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 189, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xOHUjrQC-YTW_hx9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 190, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 192, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 193, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b6K5Qz025mQAesoX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 194, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 196, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 197, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 198, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 200, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 201, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWTH8y_pqvroEr__/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 213, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/j_a3rWSUeEGq7RPn/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 214, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 216, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 217, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/obXB8zrAbbZycr-K/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832109491, 218, 1, 1457096832109491, 1457096832109491, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4164165621441, 220, 1, 4164165621441, 4164165621441, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 221, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HSfng3reOJ0XRKHq/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323536353632313339302c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313339302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 1457096832111539, 222, 1, 1457096832111539, 1457096832111539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621440000, 1798965621440, 4952565621441, 225, 1, 4952565621441, 4952565621441, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/478TK0jYZxMrpusw/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313339302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621645000, 1798965621645, 4952565621646, 250, 1, 4952565621646, 4952565621646, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWTH8y_pqvroEr__/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313535382c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383936353632313535382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383936353632313535382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313535387d7d2c7b226174223a313739383936353632313535382c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031312c2264656c61794d73223a3935367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 251, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vUnuM28jOSKOSVAb/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538347d7d2c7b226174223a313739383936353632313538342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 252, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b5cW1AbXzZuLacz-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538347d7d2c7b226174223a313739383936353632313538342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 253, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538347d7d2c7b226174223a313739383936353632313538342c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 270, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a2242506877324659706666332d757a5579222c22686973746f72794964223a2242506877324659706666332d757a5579222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373336353632313538342c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 230, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vUnuM28jOSKOSVAb/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030322c2264656c61794d73223a3936357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 231, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b5cW1AbXzZuLacz-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030332c2264656c61794d73223a3837347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 232, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 233, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 234, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MBY_6hFhRBcw6JDc/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 235, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-leMBQQLG2dqmVAz/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030372c2264656c61794d73223a3931357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 236, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xOHUjrQC-YTW_hx9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030382c2264656c61794d73223a3834397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 237, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b6K5Qz025mQAesoX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030392c2264656c61794d73223a3838307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 238, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031302c2264656c61794d73223a3934357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 239, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWTH8y_pqvroEr__/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031312c2264656c61794d73223a3837397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 240, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BPhw2FYpff3-uzUy/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031322c2264656c61794d73223a3933347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 241, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VZW2q5Hd3cThBEiN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031332c2264656c61794d73223a3831387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 242, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/j_a3rWSUeEGq7RPn/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031342c2264656c61794d73223a3938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621565000, 1798965621565, 4952565621566, 243, 1, 4952565621566, 4952565621566, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/obXB8zrAbbZycr-K/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313439302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031352c2264656c61794d73223a3832397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 1798965621861, 3, 0, 1798965621861, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/VZW2q5Hd3cThBEiN/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 299, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfojzUcpAoplBpV2/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313734353030332c2264656c61794d73223a3833337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 300, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LeUkP9OZQFhsrVdc/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313734353030382c2264656c61794d73223a3931357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 302, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313734367d7d2c7b226174223a313739383936353632313734362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313734353030377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4164165621862, 304, 1, 4164165621862, 4164165621862, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 254, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/j_a3rWSUeEGq7RPn/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538347d7d2c7b226174223a313739383936353632313538342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031342c2264656c61794d73223a3834327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 255, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/obXB8zrAbbZycr-K/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538347d7d2c7b226174223a313739383936353632313538342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 256, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 756, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MBY_6hFhRBcw6JDc/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313538352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313538357d7d2c7b226174223a313739383936353632313538352c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030362c2264656c61794d73223a3839397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 257, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 1798965681667, 258, 1, 1798965681667, 1798965681667, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/VUvm3jqTF4-OQYnh/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f5655766d336a715446342d4f51596e682f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 259, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22726573746172746564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 261, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VZW2q5Hd3cThBEiN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 264, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a222d6c654d4251514c473264716d56417a222c22686973746f72794964223a222d6c654d4251514c473264716d56417a222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373336353632313538342c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 263, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-leMBQQLG2dqmVAz/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 266, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a22784f48556a7251432d5954575f687839222c22686973746f72794964223a22784f48556a7251432d5954575f687839222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373336353632313538342c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 265, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xOHUjrQC-YTW_hx9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 268, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a2262364b35517a3032356d514165736f58222c22686973746f72794964223a2262364b35517a3032356d514165736f58222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373336353632313538342c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 267, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b6K5Qz025mQAesoX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621700000, 1798965621700, 1798965621700, 46, 0, 1798965621700, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4a6d61674b6f654d714764514e6f54362f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 269, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BPhw2FYpff3-uzUy/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 272, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323536353632313339302c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a224853666e673372654f4a3058524b4871222c22686973746f72794964223a224853666e673372654f4a3058524b4871222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373336353632313538342c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 271, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/HSfng3reOJ0XRKHq/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313538342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 273, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 506, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313538352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 277, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LeUkP9OZQFhsrVdc/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313631322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313631327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 2587365621667, 281, 1, 2587365621667, 2587365621667, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a227157544838795f707176726f45725f5f222c22686973746f72794964223a227157544838795f707176726f45725f5f222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373336353632313631392c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621666000, 1798965621666, 4952565621667, 280, 1, 4952565621667, 4952565621667, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qWTH8y_pqvroEr__/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313631392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2261656232623666652d346263392d343435302d386439312d3838333133363637303732342c313739383936353632313535382c34623338336134612d663166302d346665302d386433372d3537366330313163653536642c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383936353632313631392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 4952565621778, 282, 1, 4952565621778, 4952565621778, NULL, NULL, NULL, NULL, 1, 736, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313639362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313639362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313639367d7d2c7b226174223a313739383936353632313639362c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 2587365621778, 286, 1, 2587365621778, 2587365621778, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a224d42595f3668466852426377364a4463222c22686973746f72794964223a224d42595f3668466852426377364a4463222c226279746573223a313231392c226e65787450617274223a342c2277616b654174223a323538373336353632313639352c22656e7472794475654174223a333730383839363634353735303931322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632313639357d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 4952565621778, 284, 1, 4952565621778, 4952565621778, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/MBY_6hFhRBcw6JDc/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313639352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383936353632313639352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 3708896645750995, 285, 1, 3708896645750995, 3708896645750995, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 2587365621778, 290, 1, 2587365621778, 2587365621778, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a2276556e754d32386a4f534b4f53564162222c22686973746f72794964223a2276556e754d32386a4f534b4f53564162222c226279746573223a313230342c226e65787450617274223a342c2277616b654174223a323538373336353632313639362c22656e7472794475654174223a333730383839363634353735303738342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632313639367d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 4952565621778, 288, 1, 4952565621778, 4952565621778, NULL, NULL, NULL, NULL, 1, 564, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vUnuM28jOSKOSVAb/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313639362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313639362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 3708896645750866, 289, 1, 3708896645750866, 3708896645750866, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 2587365621778, 294, 1, 2587365621778, 2587365621778, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a2262356357314162587a5a754c61637a2d222c22686973746f72794964223a2262356357314162587a5a754c61637a2d222c226279746573223a313230342c226e65787450617274223a342c2277616b654174223a323538373336353632313639362c22656e7472794475654174223a333730383839363634353735303738342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632313639367d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 4952565621778, 292, 1, 4952565621778, 4952565621778, NULL, NULL, NULL, NULL, 1, 564, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/b5cW1AbXzZuLacz-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313639362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313639362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621777000, 1798965621777, 3708896645750866, 293, 1, 3708896645750866, 3708896645750866, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621830000, 1798965621830, 2587365621831, 298, 1, 2587365621831, 2587365621831, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632313438393031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313335332c22746167223a226f625842387a724162625a7963722d4b222c22686973746f72794964223a226f625842387a724162625a7963722d4b222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373336353632313731342c22656e7472794475654174223a313435373039363833323130393434302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621900000, 1798965621900, 4952565621901, 318, 1, 4952565621901, 4952565621901, NULL, NULL, NULL, NULL, 1, 311, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313739372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383936353632313739372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313739377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621914000, 1798965621914, 4952565621915, 320, 1, 4952565621915, 4952565621915, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313734367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621914000, 1798965621914, 4952565621915, 322, 1, 4952565621915, 4952565621915, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ap0KEQF-46qZZh6k/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313836322c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313836313030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621914000, 1798965621914, 4952565621915, 323, 1, 4952565621915, 4952565621915, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KtvoPst-mnG1b3Jr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313836322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313836313030352c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621936000, 1798965621936, 4952565621937, 325, 1, 4952565621937, 4952565621937, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LeUkP9OZQFhsrVdc/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313838382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313838382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313838387d7d2c7b226174223a313739383936353632313838382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313734353030387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621936000, 1798965621936, 4952565621937, 326, 1, 4952565621937, 4952565621937, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfojzUcpAoplBpV2/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313838382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313838382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313838382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383936353632313838397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621987000, 1798965621987, 4952565621988, 328, 1, 4952565621988, 4952565621988, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313931352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313931343030312c2264656c61794d73223a3937397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621987000, 1798965621987, 4952565621988, 329, 1, 4952565621988, 4952565621988, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313931352c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313931343030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621987000, 1798965621987, 4952565621988, 330, 1, 4952565621988, 4952565621988, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313931352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313931343030332c2264656c61794d73223a3936347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 305, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ap0KEQF-46qZZh6k/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313734362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383936353632313734362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313734367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4164165621862, 308, 1, 4164165621862, 4164165621862, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 309, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KtvoPst-mnG1b3Jr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313734367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 1457096832086644, 310, 1, 1457096832086644, 1457096832086644, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4164165621862, 312, 1, 4164165621862, 4164165621862, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 313, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313734362c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 1457096832082420, 314, 1, 1457096832082420, 1457096832082420, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621861000, 1798965621861, 4952565621862, 316, 1, 4952565621862, 4952565621862, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VZW2q5Hd3cThBEiN/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621956000, 1798965621956, 1798965621956, 56, 0, 1798965621956, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d343738544b306a595a784d72707573772d302d302f4c65556b50394f5a51466873725664632f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622007000, 1798965622007, 1798965622007, 57, 0, 1798965622007, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6e4f30784e3679477a3042307133576a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622007000, 1798965622007, 1798965622007, 58, 0, 1798965622007, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f4a6d61674b6f654d714764514e6f54362f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622007000, 1798965622007, 1798965622007, 59, 0, 1798965622007, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f6c6b5a736d366758383533635a6845762f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622053000, 1798965622053, 1798965622053, 60, 0, 1798965622053, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6e4f30784e3679477a3042307133576a2f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622053000, 1798965622053, 1798965622053, 61, 0, 1798965622053, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716c42464c764d694578327a517570642f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622064000, 1798965622064, 1798965682065, 356, 1, 1798965682065, 1798965682065, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383936353638323032342c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383936353632313533322c22746167223a224b74766f5073742d6d6e473162334a72222c22686973746f72794964223a224b74766f5073742d6d6e473162334a72222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383936353638323032342c22656e7472794475654174223a313435373039363833323038363532382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621889000, 1798965621889, 1798965621889, 51, 0, 1798965621889, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f4b666f6a7a556370416f706c427056322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621889000, 1798965621889, 1798965621889, 52, 0, 1798965621889, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d343738544b306a595a784d72707573772d302d302f4c65556b50394f5a51466873725664632f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621889000, 1798965621889, 1798965621889, 53, 0, 1798965621889, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f716c42464c764d694578327a517570642f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621936000, 1798965621936, 1798965621936, 54, 0, 1798965621936, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f6170304b4551462d3436715a5a68366b2f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965621936000, 1798965621936, 1798965621936, 55, 0, 1798965621936, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f4b74766f5073742d6d6e473162334a722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622096000, 1798965622096, 4952565622097, 361, 1, 4952565622097, 4952565622097, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/478TK0jYZxMrpusw/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323032342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383936353632323032342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622096000, 1798965622096, 3708896645708873, 362, 1, 3708896645708873, 3708896645708873, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622096000, 1798965622096, 2587365622097, 363, 1, 2587365622097, 2587365622097, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a22343738544b306a595a784d7270757377222c22686973746f72794964223a22343738544b306a595a784d7270757377222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373336353632323032342c22656e7472794475654174223a333730383839363634353730383830302c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632323032347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622115000, 1798965622115, 4952565622116, 366, 1, 4952565622116, 4952565622116, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323034332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622137000, 1798965622137, 4952565622138, 368, 1, 4952565622138, 4952565622138, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfojzUcpAoplBpV2/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323036352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323036343030312c2264656c61794d73223a3836397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622156000, 1798965622156, 4164165622157, 369, 1, 4164165622157, 4164165622157, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-KtvoPst-mnG1b3Jr-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622156000, 1798965622156, 4952565622157, 370, 1, 4952565622157, 4952565622157, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fPIUc7qEpSh8Eju8/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323036352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323036357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622156000, 1798965622156, 1457096832018524, 371, 1, 1457096832018524, 1457096832018524, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-KtvoPst-mnG1b3Jr-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622200000, 1798965622200, 4952565622201, 375, 1, 4952565622201, 4952565622201, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323133382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383936353632323133382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622200000, 1798965622200, 3708896645694271, 376, 1, 3708896645694271, 3708896645694271, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622200000, 1798965622200, 2587365622201, 377, 1, 2587365622201, 2587365622201, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a22716c42464c764d694578327a51757064222c22686973746f72794964223a22716c42464c764d694578327a51757064222c226279746573223a323038392c226e65787450617274223a362c2277616b654174223a323538373336353632323133382c22656e7472794475654174223a333730383839363634353639343230382c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632323133387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622217000, 1798965622217, 4952565622218, 378, 1, 4952565622218, 4952565622218, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/VZW2q5Hd3cThBEiN/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622425000, 1798965622425, 4952565622426, 408, 1, 4952565622426, 4952565622426, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323430322c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323430313030322c2264656c61794d73223a3839327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622425000, 1798965622425, 4952565622426, 409, 1, 4952565622426, 4952565622426, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323430322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323430313030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622436000, 1798965622436, 4952565622437, 410, 1, 4952565622437, 4952565622437, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/jA0BZQdBFNsS-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622436000, 1798965622436, 4952565622437, 411, 1, 4952565622437, 4952565622437, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323430322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f6a4130425a516442464e73532d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632323430322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f6a4130425a516442464e73532d33227d7d2c7b226174223a313739383936353632323430322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323430327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622531000, 1798965622531, 4952565622532, 419, 1, 4952565622532, 4952565622532, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/hGIu-gjJgejlHYBg/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323438322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323438313030312c2264656c61794d73223a3934387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622801000, 1798965622801, 4952565622802, 452, 1, 4952565622802, 4952565622802, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9rzgoUGm7uFb6DWa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323738322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622801000, 1798965622801, 1457096831929876, 453, 1, 1457096831929876, 1457096831929876, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 4952565622007, 331, 1, 4952565622007, 4952565622007, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KtvoPst-mnG1b3Jr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313931372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313931372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 4952565622007, 333, 1, 4952565622007, 4952565622007, NULL, NULL, NULL, NULL, 1, 506, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ap0KEQF-46qZZh6k/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313931372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 2582996738937050, 334, 1, 2582996738937050, 2582996738937050, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 2587365622007, 340, 1, 2587365622007, 2587365622007, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-478TK0jYZxMrpusw-0-0', 'delayed', 'run-478TK0jYZxMrpusw-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f343738544b306a595a784d72707573772f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313434302c22746167223a224c65556b50394f5a5146687372566463222c22686973746f72794964223a224c65556b50394f5a5146687372566463222c226279746573223a313230342c226e65787450617274223a342c2277616b654174223a323538373336353632313936302c22656e7472794475654174223a333730383839363634353731363939322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632313936307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 4952565622007, 338, 1, 4952565622007, 4952565622007, NULL, NULL, NULL, NULL, 1, 564, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LeUkP9OZQFhsrVdc/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313936302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313936302c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622006000, 1798965622006, 3708896645717039, 339, 1, 3708896645717039, 3708896645717039, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-478TK0jYZxMrpusw-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 341, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 342, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KfojzUcpAoplBpV2/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313938382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383936353632313838392c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383936353632313938382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313938387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 345, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 774, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qlBFLvMiEx2zQupd/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313938382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632313938382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313938387d7d2c7b226174223a313739383936353632313938382c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313938373030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 347, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313939322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313939322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632313939327d7d2c7b226174223a313739383936353632313939322c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383936353632313931343030312c2264656c61794d73223a3833327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 2587365622045, 349, 1, 2587365622045, 2587365622045, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a226c6b5a736d366758383533635a684576222c22686973746f72794964223a225655766d336a715446342d4f51596e68222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373336353632313939322c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383936353632313538347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 348, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VUvm3jqTF4-OQYnh/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313939322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632313939322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632313939322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 2587365622045, 353, 1, 2587365622045, 2587365622045, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313333372c22746167223a224a6d61674b6f654d714764514e6f5436222c22686973746f72794964223a224a6d61674b6f654d714764514e6f5436222c226279746573223a313938302c226e65787450617274223a372c2277616b654174223a323538373336353632313939322c22656e7472794475654174223a333730383839363634353731323839362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632313939327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 4952565622045, 351, 1, 4952565622045, 4952565622045, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JmagKoeMqGdQNoT6/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632313939322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383936353632313939322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622044000, 1798965622044, 3708896645712949, 352, 1, 3708896645712949, 3708896645712949, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622076000, 1798965622076, 1798965622076, 62, 0, 1798965622076, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f565a573271354864336354684245694e2f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622159000, 1798965622159, 1798965622159, 64, 0, 1798965622159, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f4b666f6a7a556370416f706c427056322f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622234000, 1798965622234, 1798965622234, 65, 0, 1798965622234, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d4b74766f5073742d6d6e473162334a722d312d302f665049556337714570536838456a75382f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622238000, 1798965622238, 1798965622238, 66, 0, 1798965622238, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f6170304b4551462d3436715a5a68366b2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622264000, 1798965622264, 1798965622264, 67, 0, 1798965622264, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d4b74766f5073742d6d6e473162334a722d312d302f665049556337714570536838456a75382f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622518000, 1798965622518, 4952565622519, 416, 1, 4952565622519, 4952565622519, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323435312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632323435312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323435317d7d2c7b226174223a313739383936353632323435312c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323430313030332c2264656c61794d73223a3936367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622531000, 1798965622531, 2587365622532, 418, 1, 2587365622532, 2587365622532, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632323430313030322c2264656c61794d73223a3839327d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313536352c22746167223a226e4f30784e3679477a3042307133576a222c22686973746f72794964223a226e4f30784e3679477a3042307133576a222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373336353632323437382c22656e7472794475654174223a313435373039363833323038323330342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622064000, 1798965622064, 4952565622065, 355, 1, 4952565622065, 4952565622065, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KtvoPst-mnG1b3Jr/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323032342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622064000, 1798965622064, 4952565622065, 358, 1, 4952565622065, 4952565622065, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ap0KEQF-46qZZh6k/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323032342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323032347d7d2c7b226174223a313739383936353632323032342c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323032333030322c2264656c61794d73223a3834377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622096000, 1798965622096, 1798965622096, 63, 0, 1798965622096, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f6170304b4551462d3436715a5a68366b2f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622217000, 1798965622217, 1798965682218, 379, 1, 1798965682218, 1798965682218, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383936353638323133382c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383936353632313333372c22746167223a22565a573271354864336354684245694e222c22686973746f72794964223a22565a573271354864336354684245694e222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383936353638323133382c22656e7472794475654174223a313435373039363833323131313438382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622217000, 1798965622217, 4952565622218, 380, 1, 4952565622218, 4952565622218, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fPIUc7qEpSh8Eju8/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323139322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323139313030312c2264656c61794d73223a3831397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622229000, 1798965622229, 4952565622230, 382, 1, 4952565622230, 4952565622230, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ap0KEQF-46qZZh6k/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323139322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383936353632323139322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323139327d7d2c7b226174223a313739383936353632323139322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323139313030322c2264656c61794d73223a3835367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622229000, 1798965622229, 2587365622230, 383, 1, 2587365622230, 2587365622230, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632323139313030322c2264656c61794d73223a3835367d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313437312c22746167223a226170304b4551462d3436715a5a68366b222c22686973746f72794964223a226170304b4551462d3436715a5a68366b222c226279746573223a313539352c226e65787450617274223a352c2277616b654174223a323538373336353632323139322c22656e7472794475654174223a323538323939363733383933363936302c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622229000, 1798965622229, 2587365622230, 385, 1, 2587365622230, 2587365622230, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632323036343030312c2264656c61794d73223a3836397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632313432302c22746167223a224b666f6a7a556370416f706c42705632222c22686973746f72794964223a224b666f6a7a556370416f706c42705632222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373336353632323137362c22656e7472794475654174223a313435373039363833323130303836342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622260000, 1798965622260, 4952565622261, 387, 1, 4952565622261, 4952565622261, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fPIUc7qEpSh8Eju8/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323233312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632323233312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632323233312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323233317d7d2c7b226174223a313739383936353632323233312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323139313030312c2264656c61794d73223a3934387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622273000, 1798965622273, 4164165622274, 388, 1, 4164165622274, 4164165622274, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622273000, 1798965622273, 4952565622274, 389, 1, 4952565622274, 4952565622274, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323234392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323234397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622273000, 1798965622273, 1457096831995929, 390, 1, 1457096831995929, 1457096831995929, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622291000, 1798965622291, 4952565622292, 394, 1, 4952565622292, 4952565622292, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323237342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323237333030312c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622309000, 1798965622309, 1798965622309, 68, 0, 1798965622309, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f4766634461776d33625448374e5077612f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622356000, 1798965622356, 2587365622357, 397, 1, 2587365622357, 2587365622357, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-KtvoPst-mnG1b3Jr-1-0', 'delayed', 'run-KtvoPst-mnG1b3Jr-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f4b74766f5073742d6d6e473162334a722f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632323139313030312c2264656c61794d73223a3934387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632323036342c22746167223a22665049556337714570536838456a7538222c22686973746f72794964223a22665049556337714570536838456a7538222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373336353632323330372c22656e7472794475654174223a313435373039363833323031383433322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622356000, 1798965622356, 4952565622357, 398, 1, 4952565622357, 4952565622357, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/jA0BZQdBFNsS-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622356000, 1798965622356, 4952565622357, 399, 1, 4952565622357, 4952565622357, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/nO0xN6yGz0B0q3Wj/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323330362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f6a4130425a516442464e73532d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632323330362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f6a4130425a516442464e73532d32227d7d2c7b226174223a313739383936353632323330362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323330367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622356000, 1798965622356, 4952565622357, 402, 1, 4952565622357, 4952565622357, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323330362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323330367d7d2c7b226174223a313739383936353632323330362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622443000, 1798965622443, 1798965622443, 69, 0, 1798965622443, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6e4f30784e3679477a3042307133576a2f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622443000, 1798965622443, 1798965622443, 70, 0, 1798965622443, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f2d483241734b4b4559723658366a4d682f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622548000, 1798965622548, 1798965622548, 72, 0, 1798965622548, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f684749752d676a4a67656a6c485942672e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622602000, 1798965622602, 4952565622603, 424, 1, 4952565622603, 4952565622603, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622602000, 1798965622602, 4952565622603, 425, 1, 4952565622603, 4952565622603, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323533322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383936353632323432372c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383936353632323533322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323533327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622602000, 1798965622602, 4952565622603, 427, 1, 4952565622603, 4952565622603, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323533332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622645000, 1798965622645, 1798965622645, 73, 0, 1798965622645, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f51667651534730624f625675505363752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622663000, 1798965622663, 1798965622663, 74, 0, 1798965622663, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f4766634461776d33625448374e5077612f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622675000, 1798965622675, 2587365622676, 437, 1, 2587365622676, 2587365622676, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632323234302c22746167223a224766634461776d33625448374e507761222c22686973746f72794964223a224766634461776d33625448374e507761222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373336353632323634392c22656e7472794475654174223a313435373039363833313939353930342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622675000, 1798965622675, 4952565622676, 436, 1, 4952565622676, 4952565622676, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323634392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383936353632323634392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622716000, 1798965622716, 1798965622716, 4, 0, 1798965622716, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/QfvQSG0bObVuPScu/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622716000, 1798965622716, 1798965682717, 439, 1, 1798965682717, 1798965682717, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383936353638323639342c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383936353632323435372c22746167223a2251667651534730624f62567550536375222c22686973746f72794964223a2251667651534730624f62567550536375222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739383936353638323639342c22656e7472794475654174223a313435373039363833313936383132382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622716000, 1798965622716, 4952565622717, 438, 1, 4952565622717, 4952565622717, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QfvQSG0bObVuPScu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323639342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622716000, 1798965622716, 4952565622717, 440, 1, 4952565622717, 4952565622717, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/jA0BZQdBFNsS-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622716000, 1798965622716, 4952565622717, 441, 1, 4952565622717, 4952565622717, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323639342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f6a4130425a516442464e73532d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632323639342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f6a4130425a516442464e73532d34227d7d2c7b226174223a313739383936353632323639342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323639347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622750000, 1798965622750, 1798965622750, 75, 0, 1798965622750, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f2d483241734b4b4559723658366a4d682f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622801000, 1798965622801, 4164165622802, 451, 1, 4164165622802, 4164165622802, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622481000, 1798965622481, 4952565622482, 414, 1, 4952565622482, 4952565622482, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323432362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632323432362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632323432362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383936353632323432377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622526000, 1798965622526, 1798965622526, 71, 0, 1798965622526, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f2d483241734b4b4559723658366a4d682f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622546000, 1798965622546, 4164165622547, 420, 1, 4164165622547, 4164165622547, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622546000, 1798965622546, 4952565622547, 421, 1, 4952565622547, 4952565622547, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QfvQSG0bObVuPScu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323438322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323438327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622546000, 1798965622546, 1457096831968193, 422, 1, 1457096831968193, 1457096831968193, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622625000, 1798965622625, 2587365622626, 430, 1, 2587365622626, 2587365622626, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383936353632323438313030312c2264656c61794d73223a3934387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303439322c22746167223a22684749752d676a4a67656a6c48594267222c22686973746f72794964223a22684749752d676a4a67656a6c48594267222c226279746573223a333035312c226e65787450617274223a31312c2277616b654174223a323538373336353632323537362c22656e7472794475654174223a313435373039363833323231393634382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622625000, 1798965622625, 4952565622626, 431, 1, 4952565622626, 4952565622626, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QfvQSG0bObVuPScu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323537352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323537343030312c2264656c61794d73223a3834397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622651000, 1798965622651, 4952565622652, 432, 1, 4952565622652, 4952565622652, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GfcDawm3bTH7NPwa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323632362c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323632353030312c2264656c61794d73223a3937327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622665000, 1798965622665, 4952565622666, 433, 1, 4952565622666, 4952565622666, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QfvQSG0bObVuPScu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323632382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632323632382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622743000, 1798965622743, 4952565622744, 443, 1, 4952565622744, 4952565622744, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323733322c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323733313030312c2264656c61794d73223a3835397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622756000, 1798965622756, 1798965642757, 444, 1, 1798965642757, 1798965642757, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965621489014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632313438393031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622756000, 1798965622756, 1798965642757, 446, 1, 1798965642757, 1798965642757, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965621489015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632313438393031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622766000, 1798965622766, 2587365622767, 450, 1, 2587365622767, 2587365622767, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632323238322c22746167223a222d483241734b4b4559723658366a4d68222c22686973746f72794964223a222d483241734b4b4559723658366a4d68222c226279746573223a323233322c226e65787450617274223a372c2277616b654174223a323538373336353632323735342c22656e7472794475654174223a333730383839363634353631353336302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632323735347d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622766000, 1798965622766, 4952565622767, 448, 1, 4952565622767, 4952565622767, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/-H2AsKKEYr6X6jMh/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323735342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383936353632323735342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622766000, 1798965622766, 3708896645615373, 449, 1, 3708896645615373, 3708896645615373, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622862000, 1798965622862, 4952565622863, 456, 1, 4952565622863, 4952565622863, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/jA0BZQdBFNsS-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622862000, 1798965622862, 4952565622863, 457, 1, 4952565622863, 4952565622863, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323834382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f6a4130425a516442464e73532d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632323834382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f6a4130425a516442464e73532d35227d7d2c7b226174223a313739383936353632323834382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632323834387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622889000, 1798965622889, 4952565622890, 461, 1, 4952565622890, 4952565622890, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323837382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383936353632323837373030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622897000, 1798965622897, 4952565622898, 462, 1, 4952565622898, 4952565622898, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622897000, 1798965622897, 4952565622898, 463, 1, 4952565622898, 4952565622898, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9rzgoUGm7uFb6DWa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323837382c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632323837382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383936353632323837382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623067000, 1798965623067, 4952565623068, 477, 1, 4952565623068, 4952565623068, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/jA0BZQdBFNsS-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623067000, 1798965623067, 4952565623068, 478, 1, 4952565623068, 4952565623068, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333034372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6a4130425a516442464e73532d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383936353632333034372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f6a4130425a516442464e73532d36227d7d2c7b226174223a313739383936353632333034372c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383936353632333034372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333034377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623099000, 1798965623099, 1798965623099, 77, 0, 1798965623099, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f56684430626c4a33572d50364f7a61732f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623175000, 1798965623175, 4952565623176, 484, 1, 4952565623176, 4952565623176, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623175000, 1798965623175, 4952565623176, 485, 1, 4952565623176, 4952565623176, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/YxTSyk_MlRQA5Y86/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333135352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383936353632333135352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623175000, 1798965623175, 894146878843029, 486, 1, 894146878843029, 894146878843029, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623311000, 1798965623311, 1798965623311, 78, 0, 1798965623311, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f354b784f5a4b6157336c4e6732536a312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623324000, 1798965623324, 1798965643325, 496, 1, 1798965643325, 1798965643325, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965622191001/last', 'delayed', 'run-KtvoPst-mnG1b3Jr-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632323139313030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623341000, 1798965623341, 4952565623342, 498, 1, 4952565623342, 4952565623342, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5KxOZKaW3lNg2Sj1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333331392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632333331392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632333331392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383936353632383331397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623439000, 1798965623439, 4952565623440, 505, 1, 4952565623440, 4952565623440, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9z4xzCqrSdBr4J8M/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333432312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333432303030312c2264656c61794d73223a3937377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623459000, 1798965623459, 1798965623459, 80, 0, 1798965623459, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f397a34787a43717253644272344a384d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623493000, 1798965623493, 1798965643494, 509, 1, 1798965643494, 1798965643494, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965622401002/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632323430313030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623532000, 1798965623532, 4164165623533, 511, 1, 4164165623533, 4164165623533, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623532000, 1798965623532, 4952565623533, 512, 1, 4952565623533, 4952565623533, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XevvIN2PtTKiybQd/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333532332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333532337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623532000, 1798965623532, 1457096831833354, 513, 1, 1457096831833354, 1457096831833354, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623570000, 1798965623570, 1798965623570, 81, 0, 1798965623570, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f58657676494e325074544b69796251642f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623612000, 1798965623612, 1798965643613, 519, 1, 1798965643613, 1798965643613, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965622481001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632323438313030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623679000, 1798965623679, 4952565623680, 525, 1, 4952565623680, 4952565623680, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LR4rgSL7-G-hR5VP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333636382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333636373030312c2264656c61794d73223a3836347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623682000, 1798965623682, 1798965623682, 82, 0, 1798965623682, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f4c52347267534c372d472d68523556502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622898000, 1798965622898, 1798965622898, 76, 0, 1798965622898, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f3242513649666866366377377959646f2e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622913000, 1798965622913, 2587365622914, 468, 1, 2587365622914, 2587365622914, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303439322c22746167223a223242513649666866366377377959646f222c22686973746f72794964223a223242513649666866366377377959646f222c226279746573223a333631342c226e65787450617274223a31322c2277616b654174223a323538373336353632323839332c22656e7472794475654174223a333730383839363634353539373536382c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383936353632323839337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622913000, 1798965622913, 4952565622914, 466, 1, 4952565622914, 4952565622914, NULL, NULL, NULL, NULL, 1, 580, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2BQ6Ifhf6cw7yYdo/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323839332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d32344d49494b4f522e6a733a343839313a323229227d7d7d2c7b226174223a313739383936353632323839332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622913000, 1798965622913, 3708896645597589, 467, 1, 3708896645597589, 3708896645597589, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622933000, 1798965622933, 4952565622934, 470, 1, 4952565622934, 4952565622934, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622933000, 1798965622933, 4952565622934, 471, 1, 4952565622934, 4952565622934, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9rzgoUGm7uFb6DWa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323931342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622973000, 1798965622973, 4952565622974, 473, 1, 4952565622974, 4952565622974, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622973000, 1798965622973, 4952565622974, 474, 1, 4952565622974, 4952565622974, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9rzgoUGm7uFb6DWa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632323935372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965622973000, 1798965622973, 2587365622974, 475, 1, 2587365622974, 2587365622974, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632323735362c22746167223a2239727a676f55476d3775466236445761222c22686973746f72794964223a2239727a676f55476d3775466236445761222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373336353632323935372c22656e7472794475654174223a313435373039363833313932393835362c22756e72656164223a327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623092000, 1798965623092, 4952565623093, 480, 1, 4952565623093, 4952565623093, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333038332c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333038323030312c2264656c61794d73223a3935387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623111000, 1798965623111, 2587365623112, 482, 1, 2587365623112, 2587365623112, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632303234372c22746167223a2256684430626c4a33572d50364f7a6173222c22686973746f72794964223a2256684430626c4a33572d50364f7a6173222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373336353632333130352c22656e7472794475654174223a313435373039363833323235313030382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623111000, 1798965623111, 4952565623112, 481, 1, 4952565623112, 4952565623112, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VhD0blJ3W-P6Ozas/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333130352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383936353632333130352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623202000, 1798965623202, 1798965643203, 488, 1, 1798965643203, 1798965643203, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965622191002/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632323139313030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623213000, 1798965623213, 1798965643214, 489, 1, 1798965643214, 1798965643214, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798965622064001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383936353632323036343030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623251000, 1798965623251, 4164165623252, 491, 1, 4164165623252, 4164165623252, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623251000, 1798965623251, 4952565623252, 492, 1, 4952565623252, 4952565623252, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5KxOZKaW3lNg2Sj1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333234302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333234307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623251000, 1798965623251, 1457096831870220, 493, 1, 1457096831870220, 1457096831870220, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623288000, 1798965623288, 4952565623289, 495, 1, 4952565623289, 4952565623289, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5KxOZKaW3lNg2Sj1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333237342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333237333030312c2264656c61794d73223a3936327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623407000, 1798965623407, 4164165623408, 501, 1, 4164165623408, 4164165623408, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623407000, 1798965623407, 4952565623408, 502, 1, 4952565623408, 4952565623408, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9z4xzCqrSdBr4J8M/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333339332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333339337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623407000, 1798965623407, 1457096831851151, 503, 1, 1457096831851151, 1457096831851151, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623444000, 1798965623444, 1798965623444, 79, 0, 1798965623444, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f397a34787a43717253644272344a384d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623449000, 1798965623449, 4952565623450, 506, 1, 4952565623450, 4952565623450, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9z4xzCqrSdBr4J8M/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333433382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632333433382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632333433382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333433387d7d2c7b226174223a313739383936353632333433382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333432303030312c2264656c61794d73223a3836397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623469000, 1798965623469, 4952565623470, 507, 1, 4952565623470, 4952565623470, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/9z4xzCqrSdBr4J8M/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333435372c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383936353632383435377d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623566000, 1798965623566, 4952565623567, 515, 1, 4952565623567, 4952565623567, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XevvIN2PtTKiybQd/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333534332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333534323030312c2264656c61794d73223a3832317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623579000, 1798965623579, 1798965683526, 517, 1, 1798965683526, 1798965683526, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383936353632333531302c2274696d65734f75744174223a313739383936353638333531302c22746167223a2258657676494e325074544b6979625164222c22686973746f72794964223a2258657676494e325074544b6979625164222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383936353638333531302c22656e7472794475654174223a313435373039363833313833333334342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623579000, 1798965623579, 4952565623580, 516, 1, 4952565623580, 4952565623580, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XevvIN2PtTKiybQd/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333536342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632333536342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632333536342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623653000, 1798965623653, 3375765623654, 521, 1, 3375765623654, 3375765623654, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623653000, 1798965623653, 4952565623654, 522, 1, 4952565623654, 4952565623654, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LR4rgSL7-G-hR5VP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333634332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333634337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623653000, 1798965623653, 1457096831817867, 523, 1, 1457096831817867, 1457096831817867, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623667000, 1798965623653, 1798965623653, 524, 1, 1798965623653, 1798965643668, 1798965623667001, 1798965623667, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'LeQwq-HzaQhUb-YD.1798965623667001', 'vm:14156', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333634337d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632333633312c22746167223a224c52347267534c372d472d6852355650222c22686973746f72794964223a224c52347267534c372d472d6852355650222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383936353632333634332c22656e7472794475654174223a313435373039363833313831373835362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632887000, 1798965623469, 1798965628470, 508, 1, 1798965628470, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632383435372c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632333337312c22746167223a22397a34787a43717253644272344a384d222c22686973746f72794964223a22397a34787a43717253644272344a384d222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383936353632383435372c22656e7472794475654174223a313435373039363833313835313133362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623687000, 1798965623687, 4952565623688, 526, 1, 4952565623688, 4952565623688, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LR4rgSL7-G-hR5VP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333637382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632333637382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632333637382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333637387d7d2c7b226174223a313739383936353632333637382c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333636373030312c2264656c61794d73223a3939347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623690000, 1798965623690, 1798965623690, 83, 0, 1798965623690, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f4c52347267534c372d472d68523556502f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623694000, 1798965623694, 4952565623695, 527, 1, 4952565623695, 4952565623695, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LR4rgSL7-G-hR5VP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632333638362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383936353632333638362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632333638367d7d2c7b226174223a313739383936353632333638362c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383936353632333636373030312c2264656c61794d73223a3830317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965623697000, 1798965623697, 1798965623697, 84, 0, 1798965623697, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'yhi0qAzTrvVH-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f4c52347267534c372d472d68523556502f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624633000, 1798965624633, 4952565624634, 19, 1, 4952565624634, 4952565624634, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632343536342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353632343536357d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624824000, 1798965624824, 4952565624825, 22, 1, 4952565624825, 4952565624825, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632343731342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632343731333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624881000, 1798965624881, 1798965624881, 85, 0, 1798965624881, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'E5Skn3X7PWLY-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624951000, 1798965624951, 4164165624952, 2, 1, 4164165624952, 4164165624952, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624951000, 1798965624951, 4952565624952, 3, 1, 4952565624952, 4952565624952, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SXxjNOtDr83F92J4/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632343932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632343932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965624977000, 1798965624977, 4952565624978, 6, 1, 4952565624978, 4952565624978, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SXxjNOtDr83F92J4/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632343936362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632343936353030312c2264656c61794d73223a3937307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625034000, 1798965625034, 1798965625034, 86, 0, 1798965625034, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'E5Skn3X7PWLY-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f5358786a4e4f74447238334639324a342f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625229000, 1798965625229, 4952565625230, 10, 1, 4952565625230, 4952565625230, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SXxjNOtDr83F92J4/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632353136392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632353136392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632353136392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625289000, 1798965625289, 4164165625290, 13, 1, 4164165625290, 4164165625290, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625289000, 1798965625289, 4952565625290, 14, 1, 4952565625290, 4952565625290, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/_uUeiQgUEEtlU37C/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632353237382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383936353632353237387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625307000, 1798965625307, 4952565625308, 17, 1, 4952565625308, 4952565625308, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/_uUeiQgUEEtlU37C/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632353239352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383936353632353239343030312c2264656c61794d73223a3930367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625312000, 1798965625312, 1798965625312, 87, 0, 1798965625312, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'E5Skn3X7PWLY-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f5f755565695167554545746c553337432f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965625324000, 1798965625324, 4952565625325, 18, 1, 4952565625325, 4952565625325, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/_uUeiQgUEEtlU37C/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632353331332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383936353632353331332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383936353632353331332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965626221000, 1798965626221, 4952565626222, 27, 1, 4952565626222, 4952565626222, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632363135312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353632363135327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965626397000, 1798965626397, 4952565626398, 30, 1, 4952565626398, 4952565626398, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632363239362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632363239353030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965626457000, 1798965626457, 1798965626457, 88, 0, 1798965626457, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'tmj5TfsDORyU-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965627369000, 1798965627369, 4952565627370, 32, 1, 4952565627370, 4952565627370, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632373332312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353632373332327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965627560000, 1798965627560, 4952565627561, 35, 1, 4952565627561, 4952565627561, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632373434302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632373433393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965627597000, 1798965627597, 1798965627597, 89, 0, 1798965627597, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'wuBwo2msx60r-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965628311000, 1798965628311, 4952565628312, 37, 1, 4952565628312, 4952565628312, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632383237302c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353632383237317d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965629294000, 1798965629294, 4952565629295, 41, 1, 4952565629295, 4952565629295, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632393139342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383936353632393139333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965629304000, 1798965629304, 4952565629305, 22, 1, 4952565629305, 4952565629305, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965629304000, 1798965629304, 4952565629305, 23, 1, 4952565629305, 4952565629305, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/SXxjNOtDr83F92J4/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353632393139362c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383936353632393139362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965629304000, 1798965629304, 894146878231277, 24, 1, 894146878231277, 894146878231277, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965629319000, 1798965629319, 1798965629319, 90, 0, 1798965629319, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'npcG0qmfHqpj-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f557975573174734b456a4249734668722f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965630426000, 1798965630426, 4952565630427, 44, 1, 4952565630427, 4952565630427, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UyuW1tsKEjBIsFhr/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353633303333332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383936353633303333347d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965630426000, 1798965630426, 894146879208158, 45, 1, 894146879208158, 894146879208158, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965630426000, 1798965630426, 1798965632709, 46, 1, 1798965632709, 1798965632709, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a362c226c6f7374223a362c226475654174223a313739383936353633303333347d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383936353633323631352c2270617573654d73223a323238327d7d2c22737461727465644174223a313739383936353631373239312c22746167223a22557975573174734b456a424973466872222c22686973746f72794964223a22557975573174734b456a424973466872222c226279746573223a313939392c226e65787450617274223a31342c2277616b654174223a313739383936353633323631352c22656e7472794475654174223a3839343134363837393230383036342c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965631395000, 1798965631395, 4952565631396, 26, 1, 4952565631396, 4952565631396, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965631395000, 1798965631395, 4952565631396, 27, 1, 4952565631396, 4952565631396, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/_uUeiQgUEEtlU37C/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383936353633313331352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383936353633313331352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965631395000, 1798965631395, 894146878188241, 28, 1, 894146878188241, 894146878188241, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965631395000, 1798965631395, 1798965632396, 29, 1, 1798965632396, 1798965632396, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383936353633323331352c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383936353632353235392c2274696d65734f75744174223a313739383936353638353235392c22746167223a225f755565695167554545746c55333743222c22686973746f72794964223a225f755565695167554545746c55333743222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383936353633323331352c22656e7472794475654174223a3839343134363837383138383136302c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632197000, 1798965632197, 1798965634198, 30, 1, 1798965634198, 1798965634198, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383936353633343136312c2270617573654d73223a323030307d7d2c22737461727465644174223a313739383936353632343932332c22746167223a225358786a4e4f74447238334639324a34222c22686973746f72794964223a225358786a4e4f74447238334639324a34222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383936353633343136312c22656e7472794475654174223a3839343134363837383233313136382c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632887000, 1798965623594, 1798965623995, 518, 1, 1798965623995, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383936353632333934332c2270617573654d73223a3430307d7d2c22737461727465644174223a313739383936353632303134332c22746167223a2259785453796b5f4d6c52514135593836222c22686973746f72794964223a2259785453796b5f4d6c52514135593836222c226279746573223a3932392c226e65787450617274223a342c2277616b654174223a313739383936353632333934332c22656e7472794475654174223a3839343134363837383834333030382c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632887000, 1798965623341, 1798965628342, 499, 1, 1798965628342, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383936353632383331397d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383936353632333232322c22746167223a22354b784f5a4b6157336c4e6732536a31222c22686973746f72794964223a22354b784f5a4b6157336c4e6732536a31222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383936353632383331392c22656e7472794475654174223a313435373039363833313837303230382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632933000, 1798965632933, 1798965632933, 528, 1, 1798965632933, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632959000, 1798965632959, 1798965632959, 529, 1, 1798965632959, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632972000, 1798965632972, 1798965632972, 530, 1, 1798965632972, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/9seFamq21jLX-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632983000, 1798965632983, 1798965632983, 531, 0, 1798965632983, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798965632995000, 1798965632995, 1798965632995, 532, 0, 1798965632995, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965617800000, 1798965617800, 'rDelXT59p2MdK8Sn.4', 0, 0, 1798965617479000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965617800, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965617479, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965617837000, 1798965617837, 'NExLrapOqJmqL9Zr.10', 0, 0, 1798965617237000, 0, 1198, 3, 0, 0, 0, 13, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798965617652001, 1798965617837, 0, 1798962017238, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965618338, NULL, NULL, 3, 0, 0, 1798965617671, NULL, NULL, '{2051186116}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798965617874000, 1798965617874, 'kVgDirBEsIFPogqq.8', 1, 0, 1798965617707000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798965617874001, 1798965617874, 0, 1798962017708, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587365617825, 1798965618375, NULL, 2, 0, 0, 1798965617824, NULL, NULL, '{2051186116}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965618830000, 1798965618830, 'yOKFpVOdsl8iD8uI.8', 0, 0, 1798965617237000, 0, 1443, 5, 0, 0, 0, 18, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798965618723001, 1798965618830, 0, 1798962017238, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965619331, NULL, NULL, 5, 0, 0, 1798965618830, NULL, NULL, '{2051186116,1131720998}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965618870000, 1798965618870, 'mojYhv5P3kPXmYxf.1', 0, 0, 1798965617479000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965618870, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965618870, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798965618910000, 1798965618910, '7CcswagnwcFLlYoZ.3', 1, 0, 1798965617707000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798965618910001, 1798965618910, 0, 1798962017708, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587365617825, 1798965619411, NULL, 2, 0, 0, 1798965618892, NULL, NULL, '{2051186116,1131720998}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798965622109000, 1798965622109, 'wgm9Wei0pp2qQEtz.3', 0, 0, 1798965621786000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798965622069001, 1798965622109, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965621861,1}}', NULL, NULL, 1798965652070, NULL, 0, 0, 0, 1798965621786, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798965622716000, 1798965622716, NULL, 0, 0, 1798965621786000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798965622069001, 1798965622716, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965621861,1}}', NULL, NULL, 1798965652070, NULL, 0, 0, 0, 1798965621786, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798965623694000, 1798965623694, 'W5O-2SoOYbpDwuSs.191', 0, 0, 1798965619681000, 1, 69388, 153, 14, 0, 0, 527, 471, 317, 125, 0, 0, 0, 0, 0, 14, 0, 1798965623667001, 1798965623694, 0, 1798962019682, 0, 0, false, 0, NULL, 62, 0, 1798965740551, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965623995, 1798965643668, NULL, 153, 0, 0, 1798965623653, NULL, NULL, '{1416886938}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965623697000, 1798965623697, '9F9kHLTcPuQqZEzr.46', 0, 0, 1798965617479000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965623697, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965623099, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965625312000, 1798965625312, 'BDW7B1coWeKMRUru.3', 0, 0, 1798965617479000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965625312, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965624881, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965625326000, 1798965625326, '53WcgEH2pfk5oGvY.12', 0, 0, 1798965617237000, 0, 1680, 7, 0, 0, 0, 26, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798965624713001, 1798965625326, 0, 1798962017238, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965625827, NULL, NULL, 7, 0, 0, 1798965624824, NULL, NULL, '{2051186116,1131720998,542711037}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965625383000, 1798965625383, '84zFi284T88Y1k44.17', 2, 0, 1798965624907000, 2, 2159, 5, 0, 0, 0, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798965625383002, 1798965625383, 0, 1798962024908, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965685271, 1798965625884, NULL, 5, 0, 0, 1798965625324, NULL, NULL, '{542711037}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965626397000, 1798965626397, 'ojRTm4Ghhz4xEWTU.8', 0, 0, 1798965617237000, 0, 1916, 9, 0, 0, 0, 31, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798965626295001, 1798965626397, 0, 1798962017238, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965626898, NULL, NULL, 9, 0, 0, 1798965626397, NULL, NULL, '{2051186116,1131720998,542711037,811853859}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965626457000, 1798965626457, 'ynYtHe633CVco_6Q.1', 0, 0, 1798965617479000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965626457, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965626457, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965626527000, 1798965626527, 'MTMxP6jvSmSX_tLY.3', 2, 0, 1798965624907000, 2, 2159, 5, 0, 0, 0, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798965626527002, 1798965626527, 0, 1798962024908, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965685271, 1798965627028, NULL, 5, 0, 0, 1798965626492, NULL, NULL, '{542711037,811853859}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965627560000, 1798965627560, '0G1nhvVDbq6GK4u_.8', 0, 0, 1798965617237000, 0, 2153, 11, 0, 0, 0, 36, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798965627439001, 1798965627560, 0, 1798962017238, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965628061, NULL, NULL, 11, 0, 0, 1798965627560, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965627597000, 1798965627597, 'EeaFtVK27MlUyMoU.1', 0, 0, 1798965617479000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965627597, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965627597, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965627703000, 1798965627703, 'xxAHq8I39EgICea6.4', 0, 0, 1798965624907000, 1, 2159, 5, 0, 1, 64, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798965627675002, 1798965627703, 0, 1798962024908, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798965625365,21}}', NULL, 1798965685271, 1798965628176, NULL, 5, 0, 0, 1798965627637, NULL, NULL, '{811853859,1443644376}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965628311000, 1798965628311, '58af_f-pPxdSrwtE.5', 0, 0, 1798965617237000, 0, 2405, 12, 0, 0, 0, 39, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798965628269001, 1798965628311, 0, 1798962017238, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965629123, NULL, NULL, 12, 0, 0, 1798965628311, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376,330659608}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965628393000, 1798965628393, 'mWFjrKk8YxzVqTng.4', 0, 0, 1798965624907000, 1, 2159, 5, 0, 1, 64, 21, 19, 12, 5, 0, 0, 0, 0, 0, 0, 0, 1798965628381002, 1798965628393, 0, 1798962024908, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,10,1798965625365,21}}', NULL, 1798965685271, 1798965628882, NULL, 5, 0, 0, 1798965627637, NULL, NULL, '{1443644376,330659608}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965629294000, 1798965629294, '1fFZ3VDOgS2G-s89.5', 0, 0, 1798965617237000, 0, 2389, 13, 0, 0, 0, 43, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798965629193001, 1798965629294, 0, 1798962017238, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965629795, NULL, NULL, 13, 0, 0, 1798965629294, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376,330659608,1888256249}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798965629319000, 1798965629319, 'cRw0J73NRVB9VsdL.1', 0, 0, 1798965617479000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798965629319, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798965617543,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798965629319, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965629343000, 1798965629343, 'PyW5HQnaHSsJzfmy.7', 1, 0, 1798965624907000, 1, 2541, 6, 0, 0, 0, 25, 21, 14, 6, 0, 0, 0, 0, 0, 0, 0, 1798965629343001, 1798965629343, 0, 1798962024908, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965630305, 1798965629844, NULL, 6, 0, 0, 1798965629304, NULL, NULL, '{330659608}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965630426000, 1798965630426, 'vN5Cd6bYaNki51Ho.5', 0, 0, 1798965617237000, 0, 2642, 14, 0, 0, 0, 46, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798965630332001, 1798965630426, 0, 1798962017238, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965632709, NULL, NULL, 14, 0, 0, 1798965630426, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376,330659608,1888256249,920710303}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965630527000, 1798965630527, 'Ya1cMH1Pqgw8nEnP.4', 0, 0, 1798965624907000, 1, 2541, 6, 0, 1, 494, 25, 21, 13, 6, 0, 0, 0, 0, 0, 0, 0, 1798965630511002, 1798965630527, 0, 1798962024908, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,13,1798965630305,25}}', NULL, 1798965685271, 1798965631012, NULL, 6, 0, 0, 1798965630494, NULL, NULL, '{920710303}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965631193000, 1798965631193, 'CbUq-ChcBHsL920e.2', 0, 0, 1798965617237000, 0, 2642, 14, 0, 0, 0, 46, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798965630332001, 1798965631193, 0, 1798962017238, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965632709, NULL, NULL, 14, 0, 0, 1798965630426, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376,330659608,1888256249,920710303,593644306}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965631434000, 1798965631434, 'GL8II1XgOQcWlziv.8', 0, 0, 1798965624907000, 1, 2953, 7, 0, 0, 0, 29, 23, 15, 7, 0, 0, 0, 0, 0, 0, 0, 1798965631418001, 1798965631434, 0, 1798962024908, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965632396, 1798965631919, NULL, 7, 0, 0, 1798965631395, NULL, NULL, '{593644306}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798965632063000, 1798965632063, 'U6Yq2xrz6-dsBLWc.2', 0, 0, 1798965617237000, 0, 2642, 14, 0, 0, 0, 46, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798965630332001, 1798965632063, 0, 1798962017238, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965632709, NULL, NULL, 14, 0, 0, 1798965632063, NULL, NULL, '{2051186116,1131720998,542711037,811853859,1443644376,330659608,1888256249,920710303,593644306,1582373115}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798965632197000, 1798965632197, 'ExJNrGYaiWdOCgZi.4', 0, 0, 1798965624907000, 0, 2953, 8, 0, 0, 0, 30, 24, 16, 8, 0, 0, 0, 0, 0, 0, 0, 1798965632160001, 1798965632197, 0, 1798962024908, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798965632396, NULL, NULL, 8, 0, 0, 1798965632197, NULL, NULL, '{593644306,1582373115}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798965632995000, 1798965632995, '4Ulg9app1emlf9MR.6', 0, 0, 1798965619681000, 1, 70269, 153, 14, 8, 2193, 532, 476, 314, 125, 0, 0, 0, 0, 0, 14, 0, 1798965623667001, 1798965632995, 0, 1798962019682, 0, 0, false, 0, NULL, 62, 0, 1798965740551, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,63,1798965632983,531},{1,63,1798965623995,518}}', NULL, 1798965642757, 1798965643668, NULL, 153, 0, 0, 1798965632887, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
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
