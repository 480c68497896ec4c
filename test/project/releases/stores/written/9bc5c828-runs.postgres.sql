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
  IF k.stalled IS NOT NULL OR k.outage IS NOT NULL THEN
    k.stalled := nullif(least(greatest(k.stalled, 0), k.waiting), 0);
    IF k.ready + k.claimed + k.waiting = 0 THEN k.outage := NULL; END IF;
    IF held_until IS NULL AND k.ready > 0 AND (k.outage->>'closedUntil')::bigint > s.written_at THEN held_until := k.outage->>'closedUntil'; END IF;
  END IF;
  has_room := k.key = '' OR NOT k.is_paused AND coalesce(CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true);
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
  in_turn record; firsts tid[]; outages jsonb[]; wanted int; got int; got_bytes bigint; got_rows text; last_pos bigint[]; parts text[];
  skip_keys jsonb := request->'skip_keys'; old_fronts bigint[] := s.fronts; front bigint[];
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
      WHERE m.ctid = first.at RETURNING id, key, size, '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), coalesce(coalesce(outages[n]::text, 'null') || ',' || CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, m.key) END, outages[n]::text)) || ']' AS claim,
        CASE WHEN n = wanted THEN ARRAY[[rank, place, arrival]] END AS pos)
    SELECT count(*), coalesce(sum(size), 0), string_agg(claim, ','), max(pos), keys || array_agg(key) FILTER (WHERE key <> id)
    INTO got, got_bytes, got_rows, last_pos, keys FROM claimed;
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
DECLARE band record;
BEGIN
  FOR band IN
    WITH grown AS (
      SELECT k.key, k.version, k.ready + r.ready AS ready, k.claimed, k.waiting, k.stalled, k.turn, k.is_open AS was_open, first.*
      FROM jsonb_to_recordset(moves) r(key text, ready int, claimed int, waiting int, stalled int, lowest int, failure jsonb, ready_ids jsonb), key_queue_of(s, r.key) k,
        LATERAL (SELECT m.id, rank, place, arrival FROM jsonb_array_elements_text(r.ready_ids) added(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, added.id))
          UNION ALL SELECT k.first_id, k.rank, k.place, k.arrival WHERE k.ready > 0 ORDER BY rank, place, arrival LIMIT 1) first
      WHERE r.ready > 0 AND r.ready = jsonb_array_length(r.ready_ids) AND r.claimed = 0 AND r.lowest = 0 AND r.waiting = 0 AND coalesce(r.stalled, 0) = 0 AND r.failure IS NULL
        AND (k.is_open OR k.ready = 0) AND NOT k.is_paused AND k.starts IS NULL AND k.cooldown_until <= s.written_at
        AND k.outage IS NULL AND k.due_at IS NULL AND coalesce(CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true)),
    deleted AS (
      DELETE FROM key_queues WHERE ctid = ANY (ARRAY(SELECT (SELECT ctid FROM key_queues WHERE (queue, key) = (s.queue, grown.key) ORDER BY version DESC LIMIT 1) FROM grown WHERE version IS NOT NULL))),
    inserted AS (
      INSERT INTO key_queues (queue, key, version, ready, claimed, waiting, stalled, turn, is_paused, cooldown_until, is_open, first_id, rank, place, arrival)
      SELECT s.queue, key, greatest(version + 1, s.version), ready, claimed, waiting, stalled, turn, false, 0, true, id, rank, place, arrival FROM grown)
    SELECT min(ARRAY[rank, turn, place, arrival]) AS front, bool_and(was_open) AS was_open, jsonb_object_agg(key, true) AS keys
    FROM grown GROUP BY band_end(rank)
  LOOP
    s.fronts := lower_front(s.fronts, band.front);
    IF s.waiters IS NOT DISTINCT FROM '{}' AND NOT band.was_open THEN s.waiters := NULL; END IF;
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
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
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
DECLARE freed record; names text[]; lowered bigint[];
BEGIN
  FOR freed IN
    UPDATE key_queues k SET claimed = k.claimed + r.claimed, is_open = k.ready > 0,
      version = CASE WHEN was_full THEN greatest(version + 1, s.version) ELSE version END,
      unused_since = CASE WHEN k.ready + k.claimed + k.waiting + r.claimed = 0 THEN s.written_at END
    FROM jsonb_to_recordset(moves) r(key text, ready int, claimed int, waiting int, stalled int, lowest int, failure jsonb, ready_ids jsonb), LATERAL (SELECT ctid AS at, ready > 0 AND NOT is_open AS was_full FROM key_queues WHERE (queue, key) = (s.queue, r.key) ORDER BY version DESC LIMIT 1) stored
    WHERE r.claimed < 0 AND r.ready = 0 AND r.ready_ids = '[]' AND r.waiting = 0 AND coalesce(r.stalled, 0) = 0 AND r.failure IS NULL
      AND k.ctid = stored.at AND NOT k.is_paused AND k.starts IS NULL AND k.cooldown_until <= s.written_at
        AND k.outage IS NULL AND k.due_at IS NULL AND (NOT was_full OR CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > r.claimed)
    RETURNING k.key, k.ready, was_full, ARRAY[rank, turn, place, arrival] AS pos
  LOOP
    names := array_append(names, freed.key);
    CONTINUE WHEN NOT freed.was_full;
    s.held_back := s.held_back - freed.ready;
    CONTINUE WHEN freed.pos[1] = lowered[1] AND freed.pos > lowered;
    lowered := freed.pos;
    s.fronts := lower_front(s.fronts, lowered);
    IF s.waiters IS NOT DISTINCT FROM '{}' THEN s.waiters := NULL; END IF;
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
DECLARE k key_queues;
BEGIN
  SELECT * INTO k FROM key_queues WHERE (queue, key) = (s.queue, name) ORDER BY version DESC LIMIT 1;
  IF FOUND AND k.unused_since IS NULL THEN RETURN k; END IF;
  k.queue := s.queue; k.key := name; k.turn := s.turn + 1;
  k.ready := 0; k.claimed := 0; k.waiting := 0; k.stalled := NULL; k.outage := NULL;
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
CREATE FUNCTION millrace_store.move_keys(s millrace_store.queue_states, c jsonb) RETURNS millrace_store.queue_states
    LANGUAGE plpgsql
    AS $$
DECLARE moves jsonb := c->'key_moves'; applied record; counted jsonb; moved jsonb; k key_queues; pos bigint[];
BEGIN
  IF jsonb_exists(c, 'acks') THEN applied := free_places(s, moves); s := applied.s; counted := applied.keys;
  ELSIF jsonb_exists(c, 'inserts') AND moves->1 IS NOT NULL THEN
    applied := count_new_messages(s, moves); s := applied.s; counted := applied.keys;
  END IF;
  FOR i IN 0 .. jsonb_array_length(moves) - 1 LOOP
    moved := moves->i;
    CONTINUE WHEN jsonb_exists(counted, moved->>'key');
    k := key_queue_of(s, moved->>'key');
    -- A key that had no message in between has lost its turn.
    IF k.ready + k.claimed + k.waiting + (moved->>'lowest')::int = 0 AND NOT k.is_paused AND k.cooldown_until <= s.written_at THEN
      k.turn := s.turn + 1;
    END IF;
    IF k.outage IS NOT NULL OR moved->'stalled' <> '0' OR jsonb_exists(moved, 'failure') THEN
      k.stalled := coalesce(k.stalled, 0) + coalesce((moved->>'stalled')::int, 0);
      k.outage := outage_after(k, moved, s.written_at);
    -- The advance of a healthy key changes nothing.
    ELSIF moved @> '{"claimed":0,"ready":0,"waiting":0}' AND moved->'ready_ids' = '[]' THEN CONTINUE;
    END IF;
    pos := NULL;
    IF moved->'ready_ids' <> '[]' THEN
      SELECT min(ARRAY[rank, place, arrival]) INTO pos FROM jsonb_array_elements_text(moved->'ready_ids') r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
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
DECLARE open_rows tid[]; first_rank bigint; last_turn bigint;
BEGIN
  SELECT array_agg(ctid), min(rank) INTO open_rows, first_rank
  FROM (SELECT ctid, rank FROM key_queues WHERE queue = s.queue AND is_open AND jsonb_exists(skip_keys, key) IS NOT TRUE AND rank <= (SELECT rank FROM key_queues WHERE queue = s.queue AND is_open AND jsonb_exists(skip_keys, key) IS NOT TRUE
        AND (rank, turn, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3], s.fronts[1][4]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, turn, place, arrival LIMIT 1)
        AND (rank, turn, place, arrival) >= (s.fronts[1][1], s.fronts[1][2], s.fronts[1][3], s.fronts[1][4]) AND rank < band_end(s.fronts[1][1])
        ORDER BY rank, turn, place, arrival LIMIT wanted) open_keys;
  last_turn := s.turn + 1 + (wanted - 1) / cardinality(open_rows);
  SELECT array_agg(at), array_agg(key_row), array_agg(outage), max(pos) INTO firsts, key_rows, outages, last_pos FROM (
    SELECT m.ctid AS at, k.ctid AS key_row, k.outage,
      ARRAY[[m.rank, CASE n WHEN 1 THEN k.turn ELSE greatest(k.turn, s.turn) + n - 1 END, m.place, m.arrival]] AS pos
    FROM key_queues k, LATERAL (SELECT *, row_number() OVER () AS n FROM (SELECT ctid, rank, place, arrival FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival
      -- An earlier release knows neither "stalled" nor the limits of a key. So an open key queue may seem to have no room.
      LIMIT greatest(1, least(k.ready, CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END, last_turn + 1 - greatest(k.turn, s.turn), CASE WHEN k.outage->'probeMs' > '0' THEN 1 END))) of_key) m
    WHERE k.ctid = ANY (open_rows) AND m.rank = first_rank ORDER BY pos LIMIT wanted) in_turn;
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
    'lists', answers, 'keyQueues', key_rows, 'keyLimits', limits,
    'inbox', entries, 'hasLongerInbox', cardinality(entries) < cardinality(numbers));
  RETURN QUERY SELECT '[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (octet_length(coalesce(m.payload, m.result)) <= 16384 OR jsonb_exists(large, m.id)) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
      m.version, m.priority, m.size, m.attempt, m.deliveries, m.enqueued_at, m.arrived_at, m.arrival, m.rank, m.place,
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), NULL) || ']'
    FROM (SELECT DISTINCT unnest(ids)) r(id), messages m WHERE m.ctid = (SELECT ctid FROM messages x WHERE (x.queue, x.id) = (s.queue, r.id));
END $$;
CREATE FUNCTION millrace_store.records_of(s millrace_store.queue_states, keys text[]) RETURNS text
    LANGUAGE plpgsql
    AS $$ BEGIN
  RETURN (SELECT string_agg('[' || concat_ws(',', to_json(m.id), '"' || m.state || '"', coalesce(to_json(m.key), 'null'), coalesce(m.details, 'null'),
      coalesce(to_json(m.token), 'null'), coalesce(to_json(m.consumer), 'null'), (m.is_at_most_once IS TRUE)::text,
      CASE WHEN NOT (true) THEN 'false' ELSE coalesce('"' || encode(coalesce(m.payload, m.result), 'hex') || '"', 'null') END,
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
      count(*) FILTER (WHERE state = 'claimed') AS claimed, count(*) FILTER (WHERE state = 'delayed') AS waiting,
      count(*) FILTER (WHERE state = 'delayed' AND is_stalled) AS stalled
    FROM (SELECT ctid, * FROM messages WHERE queue = s.queue AND state = 'ready'
    UNION ALL SELECT ctid, * FROM messages WHERE queue = s.queue AND state IN ('delayed', 'claimed') AND due_at IS NOT NULL) live WHERE state <> 'delayed' OR deliveries > 0 GROUP BY 1
  LOOP
    k := key_queue_of(s, r.key);
    k.stalled := r.stalled;
    s := change_key_queue(s, k, r.ready, r.claimed, r.waiting, '{0,0,0}');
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
DECLARE moved key_queues;
BEGIN
  FOR moved IN
    UPDATE key_queues k SET version = greatest(version + 1, s.version), turn = greatest(turn, s.turn) + n,
      ready = ready - n, claimed = claimed + n, is_open = n < least(ready, CASE WHEN k.key <> '' THEN coalesce(CASE WHEN s.has_key_limits AND s.key_concurrency > 0 THEN concurrency_of(s.queue, k.key) END, s.key_concurrency)
        - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END),
      (first_id, rank, place, arrival) = (SELECT id, rank, place, arrival FROM messages WHERE (queue, key_queue) = (k.queue, k.key)
        AND (rank, place, arrival) >= (k.rank, k.place, k.arrival) ORDER BY rank, place, arrival LIMIT least(k.ready - n, 1))
    FROM (SELECT at, count(*) AS n FROM unnest(key_rows) at GROUP BY at) taken
    WHERE k.ctid = taken.at RETURNING k.*
  LOOP
    IF NOT moved.is_open THEN s.held_back := s.held_back + moved.ready;
    ELSIF moved.rank <> last_pos[1][1] THEN s.fronts := lower_front(s.fronts, ARRAY[moved.rank, moved.turn, moved.place, moved.arrival]);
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
INSERT INTO millrace_store.format VALUES (1, 7);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798895893983000, 0, 1, 0, 5, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798895899547000, 0, 1, 0, 61, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798895913316000, 0, 0, 0, 17, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798895913387, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798895913519000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798895913519, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798895914434000, 0, 0, 0, 16, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798895914434, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798895915293000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'blocked', 1, 1798895899854, 521, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798895915293000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'sleep', 1, 1798895904154, 501, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798895915293000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'between-attempts', 1, 1798895904359, 513, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798895915347000, 1, 0, 0, 61, false, 0, NULL, true, NULL, 'not-begun', 1, 1798895915347, 533, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798895915376000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798895915376, 534, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798895915386000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/posted/posts/vote/fOlxht4JjULE-1', 1, 1798895915386, 535, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798895915396000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798895915396, 536, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798895915407000, 1, 0, 0, 61, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798895915407, 537, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895891989000, 1798895891989, 4164095891990, 2, 1, 4164095891990, 4164095891990, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895891989000, 1798895891989, 4952495891990, 3, 1, 4952495891990, 4952495891990, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839313932372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839313932377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892026000, 1798895892026, 4952495892027, 6, 1, 4952495892027, 4952495892027, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839323031302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839323030393030312c2264656c61794d73223a3830397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892153000, 1798895892153, 1798895892153, 1, 0, 1798895892153, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'vlYeuxWhoIzN-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892216000, 1798895892216, 4952495892217, 11, 1, 4952495892217, 4952495892217, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839323230302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839323230302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839323230302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839323230307d7d2c7b226174223a313739383839353839323230302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839323139393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892227000, 1798895892227, 1798895892227, 2, 0, 1798895892227, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'vlYeuxWhoIzN-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892305000, 1798895892305, 4164095892306, 2, 1, 4164095892306, 4164095892306, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892305000, 1798895892305, 4952495892306, 3, 1, 4952495892306, 4952495892306, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/4tnp_lTxWgOHvfXk/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839323236392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839323236397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892305000, 1798895892305, 1457105757432357, 4, 1, 1457105757432357, 1457105757432357, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892324000, 1798895892324, 4952495892325, 6, 1, 4952495892325, 4952495892325, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/4tnp_lTxWgOHvfXk/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839323331372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839323331363030312c2264656c61794d73223a3933337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892329000, 1798895892329, 1798895892329, 3, 0, 1798895892329, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'vlYeuxWhoIzN-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f34746e705f6c547857674f487666586b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892347000, 1798895892347, 2587295892348, 8, 1, 2587295892348, 2587295892348, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839323236382c22746167223a2234746e705f6c547857674f487666586b222c22686973746f72794964223a2234746e705f6c547857674f487666586b222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373239353839323332392c22656e7472794475654174223a313435373130353735373433323332302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895892347000, 1798895892347, 4952495892348, 7, 1, 4952495892348, 4952495892348, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/4tnp_lTxWgOHvfXk/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839323332392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839323332392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839323332392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895893493000, 1798895893493, 4952495893494, 14, 1, 4952495893494, 4952495893494, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839333430372c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353839333430387d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895893723000, 1798895893723, 4952495893724, 17, 1, 4952495893724, 4952495893724, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839333538322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839333538313030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895893789000, 1798895893789, 1798895893789, 4, 0, 1798895893789, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'IxR6815gl3d8-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895893983000, 1798895892402, 1798895892402, 9, 1, 1798895892402, 1798895894484, 1798895893983001, 1798895893983, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, '-UFnJjSGQBjqi4Cw.1798895893983001', 'vm:2257', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895126000, 1798895895126, 4164095895127, 2, 1, 4164095895127, 4164095895127, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895126000, 1798895895126, 4952495895127, 3, 1, 4952495895127, 4952495895127, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/FuayMUB7M8u8SG5q/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839343936342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839343936347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895126000, 1798895895126, 1457105757087523, 4, 1, 1457105757087523, 1457105757087523, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896170000, 1798895896170, 1798895896170, 20, 0, 1798895896170, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f574352626f6758492d387939514748502f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896389000, 1798895896389, 4164095896390, 100, 1, 4164095896390, 4164095896390, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896389000, 1798895896389, 4952495896390, 101, 1, 4952495896390, 4952495896390, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363238312c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895209000, 1798895895209, 4952495895210, 6, 1, 4952495895210, 4952495895210, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/FuayMUB7M8u8SG5q/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353138322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839353138313030312c2264656c61794d73223a3835327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895355000, 1798895895355, 1798895895355, 5, 0, 1798895895355, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f467561794d5542374d387538534735712f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895478000, 1798895895478, 4952495895479, 10, 1, 4952495895479, 4952495895479, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/FuayMUB7M8u8SG5q/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353434342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839353434342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839353434342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895478000, 1798895895478, 2587295895479, 11, 1, 2587295895479, 2587295895479, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839343936332c22746167223a22467561794d5542374d38753853473571222c22686973746f72794964223a22467561794d5542374d38753853473571222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373239353839353434342c22656e7472794475654174223a313435373130353735373038373336302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895553000, 1798895895553, 4164095895554, 13, 1, 4164095895554, 4164095895554, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895553000, 1798895895553, 4952495895554, 14, 1, 4952495895554, 4952495895554, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/a072bz_rG0ormbIu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353533392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353533397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895568000, 1798895895568, 4952495895569, 17, 1, 4952495895569, 4952495895569, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/a072bz_rG0ormbIu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353535392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839353535383030312c2264656c61794d73223a3939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895583000, 1798895895583, 1798895895583, 6, 0, 1798895895583, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f61303732627a5f7247306f726d6249752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895594000, 1798895895594, 4952495895595, 18, 1, 4952495895595, 4952495895595, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/a072bz_rG0ormbIu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353538372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839353538372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839353538372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895667000, 1798895895667, 4164095895668, 21, 1, 4164095895668, 4164095895668, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895667000, 1798895895667, 4952495895668, 22, 1, 4952495895668, 4952495895668, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353635312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353635317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895667000, 1798895895667, 1457105757001873, 23, 1, 1457105757001873, 1457105757001873, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895707000, 1798895895707, 4952495895708, 25, 1, 4952495895708, 4952495895708, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353638362c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383839353839353638353030312c2264656c61794d73223a3833347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895713000, 1798895895713, 1798895895713, 7, 0, 1798895895713, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f5935534a324247426751315a586648612f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895726000, 1798895895726, 4952495895727, 26, 1, 4952495895727, 4952495895727, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353731302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383839353839353731302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895810000, 1798895895810, 4952495895811, 29, 1, 4952495895811, 4952495895811, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/iTkVD1KEKI6p-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895810000, 1798895895810, 4952495895811, 30, 1, 4952495895811, 4952495895811, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353737392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f69546b5644314b454b4936702d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839353737392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f69546b5644314b454b4936702d31227d7d2c7b226174223a313739383839353839353737392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353737397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895857000, 1798895895857, 1798895895857, 8, 0, 1798895895857, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f5935534a324247426751315a586648612f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895878000, 1798895895878, 4952495895879, 33, 1, 4952495895879, 4952495895879, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353836332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383839353839353836332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895849000, 1798895895849, 4952495895850, 32, 1, 4952495895850, 4952495895850, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353832332c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383839353839353832323030312c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896135000, 1798895896135, 1798895896135, 19, 0, 1798895896135, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f574352626f6758492d387939514748502f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896153000, 1798895896153, 4952495896154, 87, 1, 4952495896154, 4952495896154, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363131382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383839353839363131382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363131387d7d2c7b226174223a313739383839353839363131382c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896185000, 1798895896185, 4952495896186, 89, 1, 4952495896186, 4952495896186, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363135332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383839353839363135332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896314000, 1798895896314, 4164095896315, 95, 1, 4164095896315, 4164095896315, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896314000, 1798895896314, 4952495896315, 96, 1, 4952495896315, 4952495896315, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363235332c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896314000, 1798895896314, 1457105756964542, 97, 1, 1457105756964542, 1457105756964542, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895974000, 1798895895974, 4952495895975, 41, 1, 4952495895975, 4952495895975, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895974000, 1798895895974, 4952495895975, 45, 1, 4952495895975, 4952495895975, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895974000, 1798895895974, 4952495895975, 49, 1, 4952495895975, 4952495895975, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895974000, 1798895895974, 4952495895975, 53, 1, 4952495895975, 4952495895975, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895895974000, 1798895895974, 4952495895975, 57, 1, 4952495895975, 4952495895975, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839353932342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839353932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896052000, 1798895896052, 4952495896053, 60, 1, 4952495896053, 4952495896053, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363030382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030312c2264656c61794d73223a3835397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896052000, 1798895896052, 4952495896053, 61, 1, 4952495896053, 4952495896053, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363030382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896052000, 1798895896052, 4952495896053, 62, 1, 4952495896053, 4952495896053, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363030382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896052000, 1798895896052, 4952495896053, 63, 1, 4952495896053, 4952495896053, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363030382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896052000, 1798895896052, 4952495896053, 64, 1, 4952495896053, 4952495896053, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363030382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896060000, 1798895896060, 1798895896060, 9, 0, 1798895896060, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f4b4a736b4a4e722d34537130594e48322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896060000, 1798895896060, 1798895896060, 10, 0, 1798895896060, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f574352626f6758492d387939514748502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896060000, 1798895896060, 1798895896060, 11, 0, 1798895896060, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f615a4c5936654a6e5a7a4d304b6334512f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896060000, 1798895896060, 1798895896060, 12, 0, 1798895896060, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f79627a34376a347a69714666584959722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896060000, 1798895896060, 1798895896060, 13, 0, 1798895896060, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f7a664d6f5a473765426f4938426758612f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896091000, 1798895896091, 4952495896092, 65, 1, 4952495896092, 4952495896092, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363036302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839363036302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363036307d7d2c7b226174223a313739383839353839363036302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896091000, 1798895896091, 4952495896092, 66, 1, 4952495896092, 4952495896092, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363036302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839363036302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363036307d7d2c7b226174223a313739383839353839363036302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896091000, 1798895896091, 4952495896092, 67, 1, 4952495896092, 4952495896092, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363036302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839363036302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363036307d7d2c7b226174223a313739383839353839363036302c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030332c2264656c61794d73223a3836307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896091000, 1798895896091, 4952495896092, 68, 1, 4952495896092, 4952495896092, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363036312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839363036312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363036317d7d2c7b226174223a313739383839353839363036312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030342c2264656c61794d73223a3931337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896091000, 1798895896091, 4952495896092, 69, 1, 4952495896092, 4952495896092, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363036312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839363036312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363036317d7d2c7b226174223a313739383839353839363036312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030352c2264656c61794d73223a3837317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896109000, 1798895896109, 1798895896109, 14, 0, 1798895896109, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f4b4a736b4a4e722d34537130594e48322f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896109000, 1798895896109, 1798895896109, 15, 0, 1798895896109, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f574352626f6758492d387939514748502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896109000, 1798895896109, 1798895896109, 16, 0, 1798895896109, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f615a4c5936654a6e5a7a4d304b6334512f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896109000, 1798895896109, 1798895896109, 17, 0, 1798895896109, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f79627a34376a347a69714666584959722f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896109000, 1798895896109, 1798895896109, 18, 0, 1798895896109, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f7a664d6f5a473765426f4938426758612f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896125000, 1798895896125, 4952495896126, 70, 1, 4952495896126, 4952495896126, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363039342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839363039342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363039347d7d2c7b226174223a313739383839353839363039342c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363030373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896133000, 1798895896133, 4952495896134, 72, 1, 4952495896134, 4952495896134, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363039342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383839353839363039342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896133000, 1798895896133, 4952495896134, 76, 1, 4952495896134, 4952495896134, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363039342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383839353839363039342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896133000, 1798895896133, 4952495896134, 80, 1, 4952495896134, 4952495896134, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363039342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383839353839363039342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896133000, 1798895896133, 4952495896134, 84, 1, 4952495896134, 4952495896134, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363039342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839363039342c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896417000, 1798895896417, 4952495896418, 104, 1, 4952495896418, 4952495896418, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363333312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363333317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896438000, 1798895896438, 4164095896439, 107, 1, 4164095896439, 4164095896439, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896438000, 1798895896438, 4952495896439, 108, 1, 4952495896439, 4952495896439, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363333312c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896438000, 1798895896438, 1457105756964588, 109, 1, 1457105756964588, 1457105756964588, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896463000, 1798895896463, 4952495896464, 111, 1, 4952495896464, 4952495896464, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363433302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363432393030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896528000, 1798895896528, 4952495896529, 118, 1, 4952495896529, 4952495896529, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363438302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383839353839363438302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363438307d7d2c7b226174223a313739383839353839363438302c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363432393030322c2264656c61794d73223a3931347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896566000, 1798895896566, 4952495896567, 121, 1, 4952495896567, 4952495896567, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363530392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363530383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896578000, 1798895896578, 4952495896579, 123, 1, 4952495896579, 4952495896579, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363436342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896865000, 1798895896865, 4952495896866, 148, 1, 4952495896866, 4952495896866, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363832302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383839353839363832302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896865000, 1798895896865, 4952495896866, 150, 1, 4952495896866, 4952495896866, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363833312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383839353839363833312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896865000, 1798895896865, 2587295896866, 151, 1, 2587295896866, 2587295896866, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353932332c22746167223a22615a4c5936654a6e5a7a4d304b633451222c22686973746f72794964223a22615a4c5936654a6e5a7a4d304b633451222c226279746573223a323338302c226e65787450617274223a392c2277616b654174223a323538373239353839363833312c22656e7472794475654174223a313435373130353735363936343438302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 36, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f766a515a70662d5f567a654d7a4e4a362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 37, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f3852796b3646505f5454665a424e4b312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 38, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f6c44426a7236766f736e437a5a4838622f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 39, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f4c4349766856626e72594f676c46394e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 40, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f5849324b4d75594a6d43416f5a6265492f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 41, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f5f45384e304231663854416e4831416d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 42, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f6d4c46777a654679373872354e6d4a312f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 43, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f324f6d4d576c316a5f302d57383673582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 49, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f42586876555a59576b3237775469364b2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897862000, 1798895897862, 1798895897862, 63, 0, 1798895897862, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f384a6c6331627161447047574e6d4a742f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897887000, 1798895897887, 1798895897887, 64, 0, 1798895897887, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a32584934446d714f307479755f33492f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897998000, 1798895897998, 1798895897998, 66, 0, 1798895897998, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d796a4a53774436784f52336330446f552d312d302f536e4335544b78424664334d4e446f7a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898040000, 1798895898040, 1798895898040, 67, 0, 1798895898040, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d796a4a53774436784f52336330446f552d312d302f536e4335544b78424664334d4e446f7a2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896389000, 1798895896389, 1457105756964589, 102, 1, 1457105756964589, 1457105756964589, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896475000, 1798895896475, 1798895896475, 21, 0, 1798895896475, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f4b4a736b4a4e722d34537130594e48322f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896488000, 1798895896488, 4164095896489, 112, 1, 4164095896489, 4164095896489, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896488000, 1798895896488, 4952495896489, 113, 1, 4952495896489, 4952495896489, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363337342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896488000, 1798895896488, 1457105756964595, 114, 1, 1457105756964595, 1457105756964595, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896488000, 1798895896488, 4952495896489, 116, 1, 4952495896489, 4952495896489, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363433302c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383839353839363433302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363433307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896536000, 1798895896536, 1798895896536, 22, 0, 1798895896536, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f4b4a736b4a4e722d34537130594e48322e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896547000, 1798895896547, 4952495896548, 119, 1, 4952495896548, 4952495896548, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363436342c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383839353839363436342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363436347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896579000, 1798895896579, 1798895896579, 23, 0, 1798895896579, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f574352626f6758492d387939514748502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896615000, 1798895896615, 2587295896616, 132, 1, 2587295896616, 2587295896616, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353932332c22746167223a22574352626f6758492d38793951474850222c22686973746f72794964223a22574352626f6758492d38793951474850222c226279746573223a333430322c226e65787450617274223a31302c2277616b654174223a323538373239353839363537332c22656e7472794475654174223a313435373130353735363936343438302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896615000, 1798895896615, 4952495896616, 131, 1, 4952495896616, 4952495896616, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/WCRbogXI-8y9QGHP/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383839353839363537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363537337d7d2c7b226174223a313739383839353839363537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383839353839363537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363537337d7d2c7b226174223a313739383839353839363537332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383839353839363537332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896652000, 1798895896652, 4952495896653, 133, 1, 4952495896653, 4952495896653, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363537392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363537383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896666000, 1798895896666, 4952495896667, 134, 1, 4952495896667, 4952495896667, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363537392c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383839353839363537392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363537397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 226, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 227, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2OmMWl1j_0-W86sX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323439353839363938302c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 228, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 267, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XI2KMuYJmCAoZbeI/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 2587295897317, 270, 1, 2587295897317, 2587295897317, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a225f6176415a7839597734704f43435648222c22686973746f72794964223a225f6176415a7839597734704f43435648222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373239353839373231382c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 269, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_avAZx9Yw4pOCCVH/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897571000, 1798895897571, 1798895897571, 53, 0, 1798895897571, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f435a38345035695f69595a376b43764e2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 4952495897820, 358, 1, 4952495897820, 4952495897820, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373734362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373734362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373734362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896578000, 1798895896578, 2587295896579, 127, 1, 2587295896579, 2587295896579, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353932332c22746167223a224b4a736b4a4e722d34537130594e4832222c22686973746f72794964223a224b4a736b4a4e722d34537130594e4832222c226279746573223a323239362c226e65787450617274223a392c2277616b654174223a323538373239353839363533372c22656e7472794475654174223a313435373130353735363936343438302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896578000, 1798895896578, 4952495896579, 126, 1, 4952495896579, 4952495896579, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/KJskJNr-4Sq0YNH2/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363533372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383839353839363533372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896578000, 1798895896578, 4952495896579, 128, 1, 4952495896579, 4952495896579, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363530392c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383839353839363530392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363530397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896578000, 1798895896578, 4952495896579, 130, 1, 4952495896579, 4952495896579, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363536372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363536363030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896633000, 1798895896633, 1798895896633, 24, 0, 1798895896633, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f615a4c5936654a6e5a7a4d304b6334512f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896674000, 1798895896674, 1798895896674, 25, 0, 1798895896674, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f79627a34376a347a69714666584959722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896716000, 1798895896716, 1798895896716, 26, 0, 1798895896716, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f79627a34376a347a69714666584959722e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896736000, 1798895896736, 1798895896736, 27, 0, 1798895896736, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f7a664d6f5a473765426f4938426758612f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896736000, 1798895896736, 1798895896736, 28, 0, 1798895896736, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f615a4c5936654a6e5a7a4d304b6334512e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896761000, 1798895896761, 4952495896762, 144, 1, 4952495896762, 4952495896762, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363730372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383839353839363730372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896761000, 1798895896761, 4952495896762, 147, 1, 4952495896762, 4952495896762, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363733312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383839353839363733312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363733317d7d2c7b226174223a313739383839353839363733312c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363730313030312c2264656c61794d73223a3838357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 175, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/spkakxklyp_4HD1P/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 30, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f73706b616b786b6c79705f34484431502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 31, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f7073584c4846455a50455a58385a35382f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 32, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f435a38345035695f69595a376b43764e2f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 33, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f785f56527839567139426a3135674c4b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896701000, 1798895896701, 4952495896702, 138, 1, 4952495896702, 4952495896702, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363636302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383839353839363636302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363636307d7d2c7b226174223a313739383839353839363636302c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363537383030322c2264656c61794d73223a3931327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896720000, 1798895896720, 4952495896721, 140, 1, 4952495896721, 4952495896721, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363730322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363730313030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896720000, 1798895896720, 4952495896721, 142, 1, 4952495896721, 4952495896721, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/aZLY6eJnZzM0Kc4Q/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363730322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383839353839363730322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363730327d7d2c7b226174223a313739383839353839363730322c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839363730313030322c2264656c61794d73223a3937397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895896809000, 1798895896809, 1798895896809, 29, 0, 1798895896809, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f7a664d6f5a473765426f4938426758612e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 178, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/psXLHFEZPEZX8Z58/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 181, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839363938302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 184, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 187, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BXhvUZYWk27wTi6K/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 190, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 191, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_avAZx9Yw4pOCCVH/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 192, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 194, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 195, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vjQZpf-_VzeMzNJ6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 196, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 198, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 199, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Ryk6FP_TTfZBNK1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 200, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 202, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 203, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 204, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 206, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 207, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GD189gfoYmpE0O7f/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 208, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 210, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 211, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LCIvhVbnrYOglF9N/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 212, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 214, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 215, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XI2KMuYJmCAoZbeI/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 216, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 218, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 219, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E8N0B1f8TAnH1Am/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756833598, 220, 1, 1457105756833598, 1457105756833598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4164095897042, 222, 1, 4164095897042, 4164095897042, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 223, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mLFwzeFy78r5NmJ1/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839363938307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 1457105756831806, 224, 1, 1457105756831806, 1457105756831806, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897041000, 1798895897041, 4952495897042, 231, 1, 4952495897042, 4952495897042, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/51tP3gSu4e_nG_9f/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839363938302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897288000, 1798895897288, 4952495897289, 256, 1, 4952495897289, 4952495897289, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GD189gfoYmpE0O7f/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373139362c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383839353839373139362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383839353839373139362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373139367d7d2c7b226174223a313739383839353839373139362c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031312c2264656c61794d73223a3837387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 257, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/spkakxklyp_4HD1P/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373231387d7d2c7b226174223a313739383839353839373231382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 258, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/psXLHFEZPEZX8Z58/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373231387d7d2c7b226174223a313739383839353839373231382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 259, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373231387d7d2c7b226174223a313739383839353839373231382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 260, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E8N0B1f8TAnH1Am/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373231387d7d2c7b226174223a313739383839353839373231382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031342c2264656c61794d73223a3933347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 261, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mLFwzeFy78r5NmJ1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373232302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373232302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373232302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373232307d7d2c7b226174223a313739383839353839373232302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 262, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 760, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BXhvUZYWk27wTi6K/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373232322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373232322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373232327d7d2c7b226174223a313739383839353839373232322c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030362c2264656c61794d73223a3931307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 263, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 1798895957317, 264, 1, 1798895957317, 1798895957317, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/lDBjr6vosnCzZH8b/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f6c44426a7236766f736e437a5a4838622f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 265, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22726573746172746564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 34, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f42586876555a59576b3237775469364b2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897238000, 1798895897238, 1798895897238, 35, 0, 1798895897238, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f5f6176415a7839597734704f434356482f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 236, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/spkakxklyp_4HD1P/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030322c2264656c61794d73223a3932337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 237, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/psXLHFEZPEZX8Z58/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030332c2264656c61794d73223a3930377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 238, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 239, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 240, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BXhvUZYWk27wTi6K/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 241, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_avAZx9Yw4pOCCVH/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030372c2264656c61794d73223a3839337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 242, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vjQZpf-_VzeMzNJ6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030382c2264656c61794d73223a3939307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 243, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Ryk6FP_TTfZBNK1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030392c2264656c61794d73223a3839317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 244, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031302c2264656c61794d73223a3932397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 245, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GD189gfoYmpE0O7f/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031312c2264656c61794d73223a3835337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 246, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LCIvhVbnrYOglF9N/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031322c2264656c61794d73223a3937367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 247, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XI2KMuYJmCAoZbeI/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031332c2264656c61794d73223a3832367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 248, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/_E8N0B1f8TAnH1Am/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031342c2264656c61794d73223a3832387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 249, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/mLFwzeFy78r5NmJ1/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031352c2264656c61794d73223a3937367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 250, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2OmMWl1j_0-W86sX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031362c2264656c61794d73223a3831347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4164095897206, 251, 1, 4164095897206, 4164095897206, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 4952495897206, 252, 1, 4952495897206, 4952495897206, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Jlc1bqaDpGWNmJt/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373039392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373039397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897205000, 1798895897205, 1457105756824811, 253, 1, 1457105756824811, 1457105756824811, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 44, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f73706b616b786b6c79705f34484431502f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 45, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f7073584c4846455a50455a58385a35382f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 46, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f785f56527839567139426a3135674c4b2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 47, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f5f45384e304231663854416e4831416d2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897347000, 1798895897347, 1798895897347, 48, 0, 1798895897347, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f6d4c46777a654679373872354e6d4a312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 2587295897317, 272, 1, 2587295897317, 2587295897317, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22766a515a70662d5f567a654d7a4e4a36222c22686973746f72794964223a22766a515a70662d5f567a654d7a4e4a36222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373239353839373231382c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 271, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/vjQZpf-_VzeMzNJ6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 2587295897317, 274, 1, 2587295897317, 2587295897317, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a223852796b3646505f5454665a424e4b31222c22686973746f72794964223a223852796b3646505f5454665a424e4b31222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373239353839373231382c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 273, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Ryk6FP_TTfZBNK1/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 2587295897317, 276, 1, 2587295897317, 2587295897317, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a224c4349766856626e72594f676c46394e222c22686973746f72794964223a224c4349766856626e72594f676c46394e222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373239353839373231382c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 275, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/LCIvhVbnrYOglF9N/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373231382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373231382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373231382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 2587295897317, 278, 1, 2587295897317, 2587295897317, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323439353839363938302c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22324f6d4d576c316a5f302d5738367358222c22686973746f72794964223a22324f6d4d576c316a5f302d5738367358222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373239353839373232302c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 277, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/2OmMWl1j_0-W86sX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373232302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373232302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 279, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373232322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897316000, 1798895897316, 4952495897317, 283, 1, 4952495897317, 4952495897317, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/epttOfa1PznN3OnG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373234332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373234337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897524000, 1798895897524, 1798895897524, 50, 0, 1798895897524, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f785f56527839567139426a3135674c4b2f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 1798895897545, 2, 0, 1798895897545, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/XI2KMuYJmCAoZbeI/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 1798895897545, 3, 0, 1798895897545, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/XI2KMuYJmCAoZbeI/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 305, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Jlc1bqaDpGWNmJt/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373431303030332c2264656c61794d73223a3838397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 306, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/epttOfa1PznN3OnG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373431303030382c2264656c61794d73223a3932307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897595000, 1798895897595, 4952495897596, 326, 1, 4952495897596, 4952495897596, NULL, NULL, NULL, NULL, 1, 311, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373530302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383839353839373530302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373530307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897878000, 1798895897545, 1798895897545, 1, 0, 1798895897545, NULL, NULL, NULL, 1, 1798895897878, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/XI2KMuYJmCAoZbeI/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022', NULL);
INSERT INTO millrace_store.messages VALUES (1798895897384000, 1798895897384, 2587295897385, 287, 1, 2587295897385, 2587295897385, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22474431383967666f596d7045304f3766222c22686973746f72794964223a22474431383967666f596d7045304f3766222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373239353839373236382c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897384000, 1798895897384, 4952495897385, 286, 1, 4952495897385, 4952495897385, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/GD189gfoYmpE0O7f/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373236382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2232393363613561312d313663302d343936362d383464662d3864636666383265323333632c313739383839353839373139362c63653833623639652d323038612d343233362d383239652d6264323039623836626135332c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383839353839373236382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897595000, 1798895897595, 4952495897596, 324, 1, 4952495897596, 4952495897596, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373431317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897621000, 1798895897621, 1798895897621, 54, 0, 1798895897621, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d353174503367537534655f6e475f39662d302d302f657074744f666131507a6e4e334f6e472f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897734000, 1798895897734, 1798895897734, 55, 0, 1798895897734, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a32584934446d714f307479755f33492f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897734000, 1798895897734, 1798895897734, 56, 0, 1798895897734, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f796a4a53774436784f52336330446f552f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897734000, 1798895897734, 1798895897734, 57, 0, 1798895897734, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f555a676d31514a45624e666963524a522f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897790000, 1798895897790, 1798895897790, 58, 0, 1798895897790, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f55796f7045376449324465667149447a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897790000, 1798895897790, 1798895897790, 59, 0, 1798895897790, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f785f56527839567139426a3135674c4b2f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898399000, 1798895898399, 1798895898399, 4, 0, 1798895898399, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/jBSBcG51b8wiXz9T/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898399000, 1798895898399, 1798895958400, 442, 1, 1798895958400, 1798895958400, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383839353935383336322c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383839353839383231312c22746167223a226a4253426347353162387769587a3954222c22686973746f72794964223a226a4253426347353162387769587a3954222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739383839353935383336322c22656e7472794475654174223a313435373130353735363637313631362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898399000, 1798895898399, 4952495898400, 441, 1, 4952495898400, 4952495898400, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jBSBcG51b8wiXz9T/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383336322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898468000, 1798895898468, 1798895898468, 75, 0, 1798895898468, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f7866315155616d6e6a36746b386c33712f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898513000, 1798895898513, 4164095898514, 454, 1, 4164095898514, 4164095898514, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898513000, 1798895898513, 4952495898514, 455, 1, 4952495898514, 4952495898514, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QPkYoFpqjupjmEt0/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383438372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898513000, 1798895898513, 1457105756638491, 456, 1, 1457105756638491, 1457105756638491, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898624000, 1798895898624, 4952495898625, 464, 1, 4952495898625, 4952495898625, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383631322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383631313030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898631000, 1798895898631, 4952495898632, 465, 1, 4952495898632, 4952495898632, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898631000, 1798895898631, 4952495898632, 466, 1, 4952495898632, 4952495898632, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QPkYoFpqjupjmEt0/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383631322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383631322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383839353839383631322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899229000, 1798895899229, 4952495899230, 505, 1, 4952495899230, 4952495899230, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ofRs8jxTHHEaX8J9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393230382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393230387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899229000, 1798895899229, 1457105756546198, 506, 1, 1457105756546198, 1457105756546198, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899254000, 1798895899254, 1798895919255, 508, 1, 1798895919255, 1798895919255, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895898106002/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839383130363030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899293000, 1798895899293, 4952495899294, 509, 1, 4952495899294, 4952495899294, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ofRs8jxTHHEaX8J9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393237342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393237333030312c2264656c61794d73223a3834347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899321000, 1798895899321, 1798895919322, 510, 1, 1798895919322, 1798895919322, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895898211002/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839383231313030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 4952495897489, 288, 1, 4952495897489, 4952495897489, NULL, NULL, NULL, NULL, 1, 740, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373334372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373334372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373334377d7d2c7b226174223a313739383839353839373334372c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 2587295897489, 292, 1, 2587295897489, 2587295897489, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a2242586876555a59576b3237775469364b222c22686973746f72794964223a2242586876555a59576b3237775469364b222c226279746573223a313232332c226e65787450617274223a342c2277616b654174223a323538373239353839373333382c22656e7472794475654174223a333730383930353537303436383630382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373333387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 4952495897489, 290, 1, 4952495897489, 4952495897489, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/BXhvUZYWk27wTi6K/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373333382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383839353839373333382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 3708905570468759, 291, 1, 3708905570468759, 3708905570468759, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 2587295897489, 296, 1, 2587295897489, 2587295897489, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a2273706b616b786b6c79705f3448443150222c22686973746f72794964223a2273706b616b786b6c79705f3448443150222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373239353839373334372c22656e7472794475654174223a333730383930353537303436373435362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373334377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 4952495897489, 294, 1, 4952495897489, 4952495897489, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/spkakxklyp_4HD1P/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373334372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373334372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 3708905570467598, 295, 1, 3708905570467598, 3708905570467598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 2587295897489, 300, 1, 2587295897489, 2587295897489, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a227073584c4846455a50455a58385a3538222c22686973746f72794964223a227073584c4846455a50455a58385a3538222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373239353839373334372c22656e7472794475654174223a333730383930353537303436373435362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373334377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 4952495897489, 298, 1, 4952495897489, 4952495897489, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/psXLHFEZPEZX8Z58/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373334372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373334372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 3708905570467598, 299, 1, 3708905570467598, 3708905570467598, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 2587295897489, 302, 1, 2587295897489, 2587295897489, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031342c2264656c61794d73223a3933347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a225f45384e304231663854416e4831416d222c22686973746f72794964223a225f45384e304231663854416e4831416d222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373239353839373336322c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897488000, 1798895897488, 2587295897489, 304, 1, 2587295897489, 2587295897489, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839373039383031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363936302c22746167223a226d4c46777a654679373872354e6d4a31222c22686973746f72794964223a226d4c46777a654679373872354e6d4a31222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373239353839373336302c22656e7472794475654174223a313435373130353735363833313734342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897571000, 1798895897571, 1798895897571, 51, 0, 1798895897571, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f384a6c6331627161447047574e6d4a742f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897571000, 1798895897571, 1798895897571, 52, 0, 1798895897571, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d353174503367537534655f6e475f39662d302d302f657074744f666131507a6e4e334f6e472f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 308, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373431317d7d2c7b226174223a313739383839353839373431312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373431303030377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4164095897546, 310, 1, 4164095897546, 4164095897546, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 311, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/J2XI4DmqO0tyu_3I/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373431312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383839353839373431312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373431317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4164095897546, 314, 1, 4164095897546, 4164095897546, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 315, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yjJSwD6xOR3c0DoU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373431317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 1457105756808455, 316, 1, 1457105756808455, 1457105756808455, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4164095897546, 318, 1, 4164095897546, 4164095897546, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 319, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373431312c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 1457105756800519, 320, 1, 1457105756800519, 1457105756800519, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897545000, 1798895897545, 4952495897546, 322, 1, 4952495897546, 4952495897546, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/XI2KMuYJmCAoZbeI/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373431312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897747000, 1798895897747, 2587295897748, 339, 1, 2587295897748, 2587295897748, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-51tP3gSu4e_nG_9f-0-0', 'delayed', 'run-51tP3gSu4e_nG_9f-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f353174503367537534655f6e475f39662f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373034312c22746167223a22657074744f666131507a6e4e334f6e47222c22686973746f72794964223a22657074744f666131507a6e4e334f6e47222c226279746573223a313230382c226e65787450617274223a342c2277616b654174223a323538373239353839373631352c22656e7472794475654174223a333730383930353537303433333135322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373631357d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 2587295897820, 363, 1, 2587295897820, 2587295897820, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22785f56527839567139426a3135674c4b222c22686973746f72794964223a22785f56527839567139426a3135674c4b222c226279746573223a313938342c226e65787450617274223a372c2277616b654174223a323538373239353839373734362c22656e7472794475654174223a333730383930353537303431363338342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373734367d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 4952495897820, 361, 1, 4952495897820, 4952495897820, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373734362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383839353839373734362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 3708905570416458, 362, 1, 3708905570416458, 3708905570416458, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897844000, 1798895897844, 4952495897845, 364, 1, 4952495897845, 4952495897845, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Jlc1bqaDpGWNmJt/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373830312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373830303030312c2264656c61794d73223a3830317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897867000, 1798895897867, 1798895957868, 367, 1, 1798895957868, 1798895957868, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383839353935373830312c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383839353839373134332c22746167223a22796a4a53774436784f52336330446f55222c22686973746f72794964223a22796a4a53774436784f52336330446f55222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383839353935373830312c22656e7472794475654174223a313435373130353735363830383332302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899337000, 1798895899337, 1798895899337, 80, 0, 1798895899337, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6f665273386a78544848456158384a392f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897609000, 1798895897609, 4952495897610, 329, 1, 4952495897610, 4952495897610, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/epttOfa1PznN3OnG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373536372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373536372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373536377d7d2c7b226174223a313739383839353839373536372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373431303030387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897609000, 1798895897609, 4952495897610, 330, 1, 4952495897610, 4952495897610, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Jlc1bqaDpGWNmJt/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373536372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373536372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839373536372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383839353839373536387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897671000, 1798895897671, 4952495897672, 332, 1, 4952495897672, 4952495897672, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/J2XI4DmqO0tyu_3I/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373537312c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373537303030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897671000, 1798895897671, 4952495897672, 333, 1, 4952495897672, 4952495897672, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yjJSwD6xOR3c0DoU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373537312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373537303030352c2264656c61794d73223a3930327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897671000, 1798895897671, 4952495897672, 334, 1, 4952495897672, 4952495897672, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373537312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373537303030362c2264656c61794d73223a3832377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897799000, 1798895897799, 1798895897799, 60, 0, 1798895897799, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f555a676d31514a45624e666963524a522f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897799000, 1798895897799, 1798895897799, 61, 0, 1798895897799, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f435a38345035695f69595a376b43764e2f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 4952495897820, 355, 1, 4952495897820, 4952495897820, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/51tP3gSu4e_nG_9f/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373737332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383839353839373737332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 3708905570412975, 356, 1, 3708905570412975, 3708905570412975, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 2587295897820, 357, 1, 2587295897820, 2587295897820, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22353174503367537534655f6e475f3966222c22686973746f72794964223a22353174503367537534655f6e475f3966222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373239353839373737332c22656e7472794475654174223a333730383930353537303431323932382c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373737337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897819000, 1798895897819, 2587295897820, 359, 1, 2587295897820, 2587295897820, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a2255796f7045376449324465667149447a222c22686973746f72794964223a226c44426a7236766f736e437a5a483862222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373239353839373734362c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383839353839373231387d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897747000, 1798895897747, 4952495897748, 337, 1, 4952495897748, 4952495897748, NULL, NULL, NULL, NULL, 1, 568, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/epttOfa1PznN3OnG/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373631352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373631352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897747000, 1798895897747, 3708905570433285, 338, 1, 3708905570433285, 3708905570433285, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-51tP3gSu4e_nG_9f-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897772000, 1798895897772, 4952495897773, 340, 1, 4952495897773, 4952495897773, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lDBjr6vosnCzZH8b/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373637322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373637313030312c2264656c61794d73223a3933367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897772000, 1798895897772, 4952495897773, 341, 1, 4952495897773, 4952495897773, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/x_VRx9Vq9Bj15gLK/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373637322c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373637313030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 342, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 343, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/8Jlc1bqaDpGWNmJt/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373637322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383839353839373536382c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383839353839373637322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373637327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 346, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 778, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373637322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839373637322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373637327d7d2c7b226174223a313739383839353839373637322c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373637313030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 348, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373732312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373732312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373732317d7d2c7b226174223a313739383839353839373732312c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373537303030362c2264656c61794d73223a3831347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 349, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yjJSwD6xOR3c0DoU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373732312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839373732312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 4952495897784, 351, 1, 4952495897784, 4952495897784, NULL, NULL, NULL, NULL, 1, 510, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/J2XI4DmqO0tyu_3I/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373732312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897783000, 1798895897783, 2583005663660223, 352, 1, 2583005663660223, 2583005663660223, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897856000, 1798895897856, 1798895897856, 62, 0, 1798895897856, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f5849324b4d75594a6d43416f5a6265492f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898085000, 1798895898085, 4952495898086, 401, 1, 4952495898086, 4952495898086, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383034362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383034353030312c2264656c61794d73223a3930317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898085000, 1798895898085, 4952495898086, 402, 1, 4952495898086, 4952495898086, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/iTkVD1KEKI6p-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899409000, 1798895899409, 1798895919410, 515, 1, 1798895919410, 1798895919410, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895897098014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839373039383031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899409000, 1798895899409, 1798895919410, 516, 1, 1798895919410, 1798895919410, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895897098015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839373039383031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899429000, 1798895899429, 4164095899430, 517, 1, 4164095899430, 4164095899430, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899429000, 1798895899429, 4952495899430, 518, 1, 4952495899430, 4952495899430, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zK8uvNHAO55A6HN9/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393430322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393430327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899429000, 1798895899429, 1457105756520348, 519, 1, 1457105756520348, 1457105756520348, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899561000, 1798895899561, 4952495899562, 530, 1, 4952495899562, 4952495899562, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oBsTAXOp60K-QsRo/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393534382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393534373030312c2264656c61794d73223a3830317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899567000, 1798895899567, 1798895899567, 82, 0, 1798895899567, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6f42735441584f7036304b2d5173526f2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899576000, 1798895899576, 4952495899577, 531, 1, 4952495899577, 4952495899577, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oBsTAXOp60K-QsRo/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393536362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839393536362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839393536362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393536367d7d2c7b226174223a313739383839353839393536362c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393534373030312c2264656c61794d73223a3934317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897867000, 1798895897867, 4952495897868, 366, 1, 4952495897868, 4952495897868, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yjJSwD6xOR3c0DoU/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373830312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897867000, 1798895897867, 4952495897868, 369, 1, 4952495897868, 4952495897868, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/J2XI4DmqO0tyu_3I/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373830312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373830317d7d2c7b226174223a313739383839353839373830312c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373830303030332c2264656c61794d73223a3932347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897867000, 1798895897867, 4952495897868, 372, 1, 4952495897868, 4952495897868, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373739392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 4952495897956, 377, 1, 4952495897956, 4952495897956, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/CZ84P5i_iYZ7kCvN/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373839322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383839353839373839322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 3708905570397760, 378, 1, 3708905570397760, 3708905570397760, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 2587295897956, 379, 1, 2587295897956, 2587295897956, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839363934362c22746167223a22435a38345035695f69595a376b43764e222c22686973746f72794964223a22435a38345035695f69595a376b43764e222c226279746573223a323039372c226e65787450617274223a362c2277616b654174223a323538373239353839373839322c22656e7472794475654174223a333730383930353537303339373639362c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839373839327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 4164095897956, 380, 1, 4164095897956, 4164095897956, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-yjJSwD6xOR3c0DoU-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 4952495897956, 381, 1, 4952495897956, 4952495897956, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SnC5TKxBFd3MNDoz/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373839322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373839327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897955000, 1798895897955, 1457105756715712, 382, 1, 1457105756715712, 1457105756715712, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-yjJSwD6xOR3c0DoU-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897966000, 1798895897966, 2587295897967, 385, 1, 2587295897967, 2587295897967, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839373830303030312c2264656c61794d73223a3830317d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373031352c22746167223a22384a6c6331627161447047574e6d4a74222c22686973746f72794964223a22384a6c6331627161447047574e6d4a74222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373239353839373930302c22656e7472794475654174223a313435373130353735363832343730342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897966000, 1798895897966, 4952495897967, 386, 1, 4952495897967, 4952495897967, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/XI2KMuYJmCAoZbeI/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898865000, 1798895898865, 4952495898866, 480, 1, 4952495898866, 4952495898866, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/iTkVD1KEKI6p-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898865000, 1798895898865, 4952495898866, 481, 1, 4952495898866, 4952495898866, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383833342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f69546b5644314b454b4936702d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383833342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f69546b5644314b454b4936702d36227d7d2c7b226174223a313739383839353839383833342c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383839353839383833342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383833347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898900000, 1798895898900, 1798895898900, 77, 0, 1798895898900, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f5935534a324247426751315a586648612f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898919000, 1798895898919, 2587295898920, 485, 1, 2587295898920, 2587295898920, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353633312c22746167223a225935534a324247426751315a58664861222c22686973746f72794964223a225935534a324247426751315a58664861222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373239353839383930362c22656e7472794475654174223a313435373130353735373030313835362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898919000, 1798895898919, 4952495898920, 484, 1, 4952495898920, 4952495898920, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383839353839383930362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898919000, 1798895898919, 1798895918920, 486, 1, 1798895918920, 1798895918920, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895897800001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839373830303030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899091000, 1798895899091, 4164095899092, 494, 1, 4164095899092, 4164095899092, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899091000, 1798895899091, 4952495899092, 495, 1, 4952495899092, 4952495899092, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lKcoe8q6kJcPy6kQ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393037372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393037377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899091000, 1798895899091, 1457105756561807, 496, 1, 1457105756561807, 1457105756561807, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899137000, 1798895899137, 1798895899137, 78, 0, 1798895899137, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f6c4b636f653871366b4a635079366b512f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897966000, 1798895897966, 1798895957967, 387, 1, 1798895957967, 1798895957967, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383839353935373839322c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383839353839363934362c22746167223a225849324b4d75594a6d43416f5a626549222c22686973746f72794964223a225849324b4d75594a6d43416f5a626549222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383839353935373839322c22656e7472794475654174223a313435373130353735363833333533362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897975000, 1798895897975, 4952495897976, 389, 1, 4952495897976, 4952495897976, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/J2XI4DmqO0tyu_3I/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373934382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383839353839373934382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373934387d7d2c7b226174223a313739383839353839373934382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373934373030312c2264656c61794d73223a3830377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897975000, 1798895897975, 2587295897976, 390, 1, 2587295897976, 2587295897976, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839373934373030312c2264656c61794d73223a3830377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373037312c22746167223a224a32584934446d714f307479755f3349222c22686973746f72794964223a224a32584934446d714f307479755f3349222c226279746573223a313539392c226e65787450617274223a352c2277616b654174223a323538373239353839373934382c22656e7472794475654174223a323538333030353636333636303136302c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897980000, 1798895897980, 1798895897980, 65, 0, 1798895897980, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f4a32584934446d714f307479755f33492f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895897987000, 1798895897987, 4952495897988, 392, 1, 4952495897988, 4952495897988, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SnC5TKxBFd3MNDoz/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373936372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373936363030322c2264656c61794d73223a3839377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898024000, 1798895898024, 4164095898025, 393, 1, 4164095898025, 4164095898025, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898024000, 1798895898024, 4952495898025, 394, 1, 4952495898025, 4952495898025, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839373938382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839373938387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898024000, 1798895898024, 1457105756700325, 395, 1, 1457105756700325, 1457105756700325, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898024000, 1798895898024, 4952495898025, 399, 1, 4952495898025, 4952495898025, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SnC5TKxBFd3MNDoz/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839383030342c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839383030342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383030347d7d2c7b226174223a313739383839353839383030342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839373936363030322c2264656c61794d73223a3833387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898104000, 1798895898104, 1798895898104, 68, 0, 1798895898104, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f527477377769567458576858564b302d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898159000, 1798895898159, 4952495898160, 411, 1, 4952495898160, 4952495898160, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383039392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839383039392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839383039392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383839353839383130307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898159000, 1798895898159, 4952495898160, 413, 1, 4952495898160, 4952495898160, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383130372c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383130363030322c2264656c61794d73223a3837397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898159000, 1798895898159, 4952495898160, 414, 1, 4952495898160, 4952495898160, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383130372c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383130363030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898181000, 1798895898181, 1798895898181, 69, 0, 1798895898181, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f555a676d31514a45624e666963524a522f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898181000, 1798895898181, 1798895898181, 70, 0, 1798895898181, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f7866315155616d6e6a36746b386c33712f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898238000, 1798895898238, 1798895898238, 71, 0, 1798895898238, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f7866315155616d6e6a36746b386c33712f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898259000, 1798895898259, 1798895898259, 72, 0, 1798895898259, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f79627a34376a347a69714666584959722e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898291000, 1798895898291, 4952495898292, 432, 1, 4952495898292, 4952495898292, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383237322c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383237313030312c2264656c61794d73223a3836377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898291000, 1798895898291, 4952495898292, 433, 1, 4952495898292, 4952495898292, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jBSBcG51b8wiXz9T/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383237322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383237313030322c2264656c61794d73223a3939367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898310000, 1798895898310, 2587295898311, 435, 1, 2587295898311, 2587295898311, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839383231313030322c2264656c61794d73223a3833347d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353932332c22746167223a2279627a34376a347a6971466658495972222c22686973746f72794964223a2279627a34376a347a6971466658495972222c226279746573223a333035352c226e65787450617274223a31312c2277616b654174223a323538373239353839383239312c22656e7472794475654174223a313435373130353735363936343438302c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898085000, 1798895898085, 4952495898086, 403, 1, 4952495898086, 4952495898086, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/UZgm1QJEbNficRJR/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383034362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f69546b5644314b454b4936702d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383034362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f69546b5644314b454b4936702d32227d7d2c7b226174223a313739383839353839383034362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383034367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898085000, 1798895898085, 4952495898086, 406, 1, 4952495898086, 4952495898086, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383034362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383034367d7d2c7b226174223a313739383839353839383034362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898141000, 1798895898141, 2587295898142, 410, 1, 2587295898142, 2587295898142, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-yjJSwD6xOR3c0DoU-1-0', 'delayed', 'run-yjJSwD6xOR3c0DoU-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f796a4a53774436784f52336330446f552f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839373936363030322c2264656c61794d73223a3833387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373836372c22746167223a22536e4335544b78424664334d4e446f7a222c22686973746f72794964223a22536e4335544b78424664334d4e446f7a222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373239353839383038342c22656e7472794475654174223a313435373130353735363731353634382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898169000, 1798895898169, 4952495898170, 415, 1, 4952495898170, 4952495898170, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/iTkVD1KEKI6p-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898169000, 1798895898169, 4952495898170, 416, 1, 4952495898170, 4952495898170, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383130372c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f69546b5644314b454b4936702d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383130372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f69546b5644314b454b4936702d33227d7d2c7b226174223a313739383839353839383130372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383130377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898231000, 1798895898231, 4952495898232, 419, 1, 4952495898232, 4952495898232, NULL, NULL, NULL, NULL, 1, 764, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383137332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839383137332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383137337d7d2c7b226174223a313739383839353839383137332c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383130363030332c2264656c61794d73223a3937377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898246000, 1798895898246, 4952495898247, 420, 1, 4952495898247, 4952495898247, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ybz47j4ziqFfXIYr/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383231322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383231313030322c2264656c61794d73223a3833347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 4952495898251, 421, 1, 4952495898251, 4952495898251, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 4952495898251, 422, 1, 4952495898251, 4952495898251, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383231322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383839353839383130302c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383839353839383231322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383231327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 4164095898251, 424, 1, 4164095898251, 4164095898251, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 4952495898251, 425, 1, 4952495898251, 4952495898251, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jBSBcG51b8wiXz9T/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383231322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383231327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 1457105756671655, 426, 1, 1457105756671655, 1457105756671655, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899317000, 1798895899317, 1798895899317, 79, 0, 1798895899317, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6f665273386a78544848456158384a392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899327000, 1798895899327, 4952495899328, 511, 1, 4952495899328, 4952495899328, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ofRs8jxTHHEaX8J9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393332302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839393332302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839393332302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393332307d7d2c7b226174223a313739383839353839393332302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393237333030312c2264656c61794d73223a3839377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899358000, 1798895899358, 4952495899359, 512, 1, 4952495899359, 4952495899359, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ofRs8jxTHHEaX8J9/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393333392c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383839353930343333397d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899463000, 1798895899463, 4952495899464, 522, 1, 4952495899464, 4952495899464, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zK8uvNHAO55A6HN9/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393434352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393434343030312c2264656c61794d73223a3831367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899470000, 1798895899470, 1798895899470, 81, 0, 1798895899470, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f7a4b3875764e48414f35354136484e392f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915293000, 1798895899453, 1798895899854, 521, 1, 1798895899854, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383839353839393830322c2270617573654d73223a3430307d7d2c22737461727465644174223a313739383839353839353532342c22746167223a2261303732627a5f7247306f726d624975222c22686973746f72794964223a2261303732627a5f7247306f726d624975222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739383839353839393830322c22656e7472794475654174223a3839343135353830333539343234302c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 2587295898251, 429, 1, 2587295898251, 2587295898251, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383839353839383130363030322c2264656c61794d73223a3837397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373230352c22746167223a22555a676d31514a45624e666963524a52222c22686973746f72794964223a22555a676d31514a45624e666963524a52222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373239353839383231352c22656e7472794475654174223a313435373130353735363830303338342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898250000, 1798895898250, 4952495898251, 430, 1, 4952495898251, 4952495898251, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383232352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898304000, 1798895898304, 1798895898304, 73, 0, 1798895898304, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f527477377769567458576858564b302d2f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898304000, 1798895898304, 1798895898304, 74, 0, 1798895898304, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f6a4253426347353162387769587a39542f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898327000, 1798895898327, 4952495898328, 436, 1, 4952495898328, 4952495898328, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/jBSBcG51b8wiXz9T/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383330372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839383330372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898327000, 1798895898327, 2587295898328, 439, 1, 2587295898328, 2587295898328, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839373938372c22746167223a22527477377769567458576858564b302d222c22686973746f72794964223a22527477377769567458576858564b302d222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373239353839383330372c22656e7472794475654174223a313435373130353735363730303238382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898327000, 1798895898327, 4952495898328, 438, 1, 4952495898328, 4952495898328, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Rtw7wiVtXWhXVK0-/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383330372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383839353839383330372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898409000, 1798895898409, 4952495898410, 443, 1, 4952495898410, 4952495898410, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/iTkVD1KEKI6p-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898409000, 1798895898409, 4952495898410, 444, 1, 4952495898410, 4952495898410, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383336322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f69546b5644314b454b4936702d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383336322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f69546b5644314b454b4936702d34227d7d2c7b226174223a313739383839353839383336322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383336327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898445000, 1798895898445, 4952495898446, 448, 1, 4952495898446, 4952495898446, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383432352c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383432343030312c2264656c61794d73223a3838367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898493000, 1798895898493, 2587295898494, 453, 1, 2587295898494, 2587295898494, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839383032342c22746167223a227866315155616d6e6a36746b386c3371222c22686973746f72794964223a227866315155616d6e6a36746b386c3371222c226279746573223a323233362c226e65787450617274223a372c2277616b654174223a323538373239353839383436372c22656e7472794475654174223a333730383930353537303332343039362c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839383436377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898493000, 1798895898493, 4952495898494, 451, 1, 4952495898494, 4952495898494, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xf1QUamnj6tk8l3q/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383436372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383839353839383436372c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898493000, 1798895898493, 3708905570324123, 452, 1, 3708905570324123, 3708905570324123, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898592000, 1798895898592, 4952495898593, 460, 1, 4952495898593, 4952495898593, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/iTkVD1KEKI6p-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898592000, 1798895898592, 4952495898593, 461, 1, 4952495898593, 4952495898593, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383536392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f69546b5644314b454b4936702d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383839353839383536392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f69546b5644314b454b4936702d35227d7d2c7b226174223a313739383839353839383536392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839383536397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898636000, 1798895898636, 1798895898636, 76, 0, 1798895898636, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f7a664d6f5a473765426f4938426758612e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898655000, 1798895898655, 2587295898656, 471, 1, 2587295898656, 2587295898656, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839353932332c22746167223a227a664d6f5a473765426f493842675861222c22686973746f72794964223a227a664d6f5a473765426f493842675861222c226279746573223a333632322c226e65787450617274223a31322c2277616b654174223a323538373239353839383633352c22656e7472794475654174223a333730383930353537303330323539322c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383839353839383633357d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898655000, 1798895898655, 4952495898656, 469, 1, 4952495898656, 4952495898656, NULL, NULL, NULL, NULL, 1, 584, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zfMoZG7eBoI8BgXa/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383633352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d59434e583655324e2e6a733a343832363a323229227d7d7d2c7b226174223a313739383839353839383633352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898655000, 1798895898655, 3708905570302613, 470, 1, 3708905570302613, 3708905570302613, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898673000, 1798895898673, 4952495898674, 473, 1, 4952495898674, 4952495898674, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898673000, 1798895898673, 4952495898674, 474, 1, 4952495898674, 4952495898674, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QPkYoFpqjupjmEt0/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383635362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898738000, 1798895898738, 4952495898739, 476, 1, 4952495898739, 4952495898739, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898738000, 1798895898738, 4952495898739, 477, 1, 4952495898739, 4952495898739, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/QPkYoFpqjupjmEt0/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383731352c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898738000, 1798895898738, 2587295898739, 478, 1, 2587295898739, 2587295898739, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839383437302c22746167223a2251506b596f4670716a75706a6d457430222c22686973746f72794964223a2251506b596f4670716a75706a6d457430222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373239353839383731352c22656e7472794475654174223a313435373130353735363633383436342c22756e72656164223a327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898891000, 1798895898891, 4952495898892, 483, 1, 4952495898892, 4952495898892, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y5SJ2BGBgQ1ZXfHa/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839383837372c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383839353839383837363030312c2264656c61794d73223a3839337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895898963000, 1798895898963, 1798895918964, 487, 1, 1798895918964, 1798895918964, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895897947001/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839373934373030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899028000, 1798895899028, 4952495899029, 489, 1, 4952495899029, 4952495899029, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899028000, 1798895899028, 4952495899029, 490, 1, 4952495899029, 4952495899029, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/a072bz_rG0ormbIu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393030342c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383839353839393030342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899028000, 1798895899028, 894155803594265, 491, 1, 894155803594265, 894155803594265, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899103000, 1798895899103, 1798895919104, 498, 1, 1798895919104, 1798895919104, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798895897966002/last', 'delayed', 'run-yjJSwD6xOR3c0DoU-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383839353839373936363030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899129000, 1798895899129, 4952495899130, 499, 1, 4952495899130, 4952495899130, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lKcoe8q6kJcPy6kQ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393131352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393131343030312c2264656c61794d73223a3933357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899153000, 1798895899153, 4952495899154, 500, 1, 4952495899154, 4952495899154, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lKcoe8q6kJcPy6kQ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393134312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839393134312c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839393134312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383839353930343134317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899229000, 1798895899229, 4164095899230, 504, 1, 4164095899230, 4164095899230, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915293000, 1798895899153, 1798895904154, 501, 1, 1798895904154, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383839353930343134317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839393036392c22746167223a226c4b636f653871366b4a635079366b51222c22686973746f72794964223a226c4b636f653871366b4a635079366b51222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383839353930343134312c22656e7472794475654174223a313435373130353735363536313739322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899477000, 1798895899477, 1798895959406, 524, 1, 1798895959406, 1798895959406, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383839353839393339332c2274696d65734f75744174223a313739383839353935393339332c22746167223a227a4b3875764e48414f35354136484e39222c22686973746f72794964223a227a4b3875764e48414f35354136484e39222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383839353935393339332c22656e7472794475654174223a313435373130353735363532303332302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899477000, 1798895899477, 4952495899478, 523, 1, 4952495899478, 4952495899478, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/zK8uvNHAO55A6HN9/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393436352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353839393436352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353839393436352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899538000, 1798895899538, 3375695899539, 526, 1, 3375695899539, 3375695899539, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899538000, 1798895899538, 4952495899539, 527, 1, 4952495899539, 4952495899539, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oBsTAXOp60K-QsRo/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393532332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393532337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899538000, 1798895899538, 1457105756505360, 528, 1, 1457105756505360, 1457105756505360, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899547000, 1798895899538, 1798895899538, 529, 1, 1798895899538, 1798895919548, 1798895899547001, 1798895899547, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'CgByZBsh_NScPZgA.1798895899547001', 'vm:2379', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393532337d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839393531302c22746167223a226f42735441584f7036304b2d5173526f222c22686973746f72794964223a226f42735441584f7036304b2d5173526f222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383839353839393532332c22656e7472794475654174223a313435373130353735363530353334342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899583000, 1798895899583, 1798895899583, 83, 0, 1798895899583, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6f42735441584f7036304b2d5173526f2f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899590000, 1798895899590, 4952495899591, 532, 1, 4952495899591, 4952495899591, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oBsTAXOp60K-QsRo/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353839393538332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383839353839393538332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353839393538337d7d2c7b226174223a313739383839353839393538332c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383839353839393534373030312c2264656c61794d73223a3836367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895899596000, 1798895899596, 1798895899596, 84, 0, 1798895899596, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', '3N2m6tL0yyrA-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f6f42735441584f7036304b2d5173526f2f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901124000, 1798895901124, 4952495901125, 20, 1, 4952495901125, 4952495901125, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313037312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353930313037327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901343000, 1798895901343, 4952495901344, 23, 1, 4952495901344, 4952495901344, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313139362c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353930313139353030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901422000, 1798895901422, 1798895901422, 85, 0, 1798895901422, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', '7TCkvpq5es5s-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901577000, 1798895901577, 4164095901578, 2, 1, 4164095901578, 4164095901578, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901577000, 1798895901577, 4952495901578, 3, 1, 4952495901578, 4952495901578, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/TI2jHhAx-eg_clwP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313532302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353930313532307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901617000, 1798895901617, 4952495901618, 6, 1, 4952495901618, 4952495901618, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/TI2jHhAx-eg_clwP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313539352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353930313539343030312c2264656c61794d73223a3933357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901630000, 1798895901630, 1798895901630, 86, 0, 1798895901630, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', '7TCkvpq5es5s-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f5449326a486841782d65675f636c77502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901664000, 1798895901664, 4952495901665, 7, 1, 4952495901665, 4952495901665, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/TI2jHhAx-eg_clwP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353930313633332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353930313633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901766000, 1798895901766, 4164095901767, 10, 1, 4164095901767, 4164095901767, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901766000, 1798895901766, 4952495901767, 11, 1, 4952495901767, 4952495901767, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/p77C_mqoq6C86m_J/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313734372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353930313734377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901800000, 1798895901800, 4952495901801, 14, 1, 4952495901801, 4952495901801, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/p77C_mqoq6C86m_J/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313738312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383839353930313738303030312c2264656c61794d73223a3839317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901810000, 1798895901810, 1798895901810, 87, 0, 1798895901810, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', '7TCkvpq5es5s-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f703737435f6d716f71364338366d5f4a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895901819000, 1798895901819, 4952495901820, 15, 1, 4952495901820, 4952495901820, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/p77C_mqoq6C86m_J/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930313830362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383839353930313830362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383839353930313830362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895903454000, 1798895903454, 4952495903455, 28, 1, 4952495903455, 4952495903455, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930333336342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353930333336357d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895903687000, 1798895903687, 4952495903688, 31, 1, 4952495903688, 4952495903688, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930333535352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353930333535343030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895903746000, 1798895903746, 1798895903746, 88, 0, 1798895903746, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'Niy0TcecWU1r-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895905246000, 1798895905246, 4952495905247, 35, 1, 4952495905247, 4952495905247, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930353134342c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353930353134357d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895905574000, 1798895905574, 4952495905575, 38, 1, 4952495905575, 4952495905575, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930353337332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353930353337323030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895905669000, 1798895905669, 1798895905669, 89, 0, 1798895905669, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'P86tYzlQREEu-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895907341000, 1798895907341, 4952495907342, 42, 1, 4952495907342, 4952495907342, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930373233362c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353930373233377d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895908650000, 1798895908650, 4952495908651, 46, 1, 4952495908651, 4952495908651, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930383536352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353930383536343030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895908816000, 1798895908816, 1798895908816, 90, 0, 1798895908816, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'z0URINiiKzfg-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895909080000, 1798895909080, 4952495909081, 19, 1, 4952495909081, 4952495909081, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895909080000, 1798895909080, 4952495909081, 20, 1, 4952495909081, 4952495909081, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/TI2jHhAx-eg_clwP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353930383830302c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383839353930383830302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895909080000, 1798895909080, 894155802827161, 21, 1, 894155802827161, 894155802827161, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895910410000, 1798895910410, 4952495910411, 51, 1, 4952495910411, 4952495910411, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353931303235332c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353931303235347d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895912071000, 1798895912071, 4952495912072, 55, 1, 4952495912072, 4952495912072, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/14', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353931313937312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383839353931313937303030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895912205000, 1798895912205, 1798895912205, 91, 0, 1798895912205, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'fdiEAlNH6zv4-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f5569734f696b636879596767717863782f68616e672f30222c22617474656d7074223a372c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895912350000, 1798895912350, 4952495912351, 23, 1, 4952495912351, 4952495912351, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895912350000, 1798895912350, 4952495912351, 24, 1, 4952495912351, 4952495912351, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/p77C_mqoq6C86m_J/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353931323237392c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383839353931323237392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895912350000, 1798895912350, 894155802800968, 25, 1, 894155802800968, 894155802800968, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895913387000, 1798895913387, 4952495913388, 60, 1, 4952495913388, 4952495913388, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/UisOikchyYggqxcx/15', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383839353931333331372c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a372c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383839353931333331387d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895913387000, 1798895913387, 894155804054855, 61, 1, 894155804054855, 894155804054855, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895913387000, 1798895913387, 1798895917815, 62, 1, 1798895917815, 1798895917815, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a372c226c6f7374223a372c226475654174223a313739383839353931333331387d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383839353931373734342c2270617573654d73223a343432377d7d2c22737461727465644174223a313739383839353839313932362c22746167223a225569734f696b63687959676771786378222c22686973746f72794964223a225569734f696b63687959676771786378222c226279746573223a323233312c226e65787450617274223a31362c2277616b654174223a313739383839353931373734342c22656e7472794475654174223a3839343135353830343035343738342c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895913519000, 1798895913519, 1798895915520, 27, 1, 1798895915520, 1798895915520, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383839353931353438302c2270617573654d73223a323030307d7d2c22737461727465644174223a313739383839353930313531392c22746167223a225449326a486841782d65675f636c7750222c22686973746f72794964223a225449326a486841782d65675f636c7750222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383839353931353438302c22656e7472794475654174223a3839343135353830323832363838302c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895914434000, 1798895914434, 1798895916435, 28, 1, 1798895916435, 1798895916435, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383839353931363430312c2270617573654d73223a323030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383839353930313732322c2274696d65734f75744174223a313739383839353936313732322c22746167223a22703737435f6d716f71364338366d5f4a222c22686973746f72794964223a22703737435f6d716f71364338366d5f4a222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383839353931363430312c22656e7472794475654174223a3839343135353830323830303839362c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915293000, 1798895899358, 1798895904359, 513, 1, 1798895904359, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383839353930343333392c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383839353839393139312c22746167223a226f665273386a78544848456158384a39222c22686973746f72794964223a226f665273386a78544848456158384a39222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383839353930343333392c22656e7472794475654174223a313435373130353735363534363137362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915347000, 1798895915347, 1798895915347, 533, 1, 1798895915347, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915376000, 1798895915376, 1798895915376, 534, 1, 1798895915376, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915386000, 1798895915386, 1798895915386, 535, 1, 1798895915386, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/fOlxht4JjULE-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915396000, 1798895915396, 1798895915396, 536, 0, 1798895915396, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798895915407000, 1798895915407, 1798895915407, 537, 0, 1798895915407, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895892329000, 1798895892329, 'k1XszASI6LeE72PR.4', 0, 0, 1798895892057000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895892329, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895892057, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895892386000, 1798895892386, 'EDsO85SPdfHrcPCU.10', 0, 0, 1798895891892000, 0, 1198, 3, 0, 0, 0, 13, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798895892199001, 1798895892386, 0, 1798892291893, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895892887, NULL, NULL, 3, 0, 0, 1798895892216, NULL, NULL, '{913619991}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798895892414000, 1798895892414, 'LfKhMSN6eTXSAFA2.8', 1, 0, 1798895892260000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798895892414001, 1798895892414, 0, 1798892292261, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587295892348, 1798895892915, NULL, 2, 0, 0, 1798895892347, NULL, NULL, '{913619991}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895893789000, 1798895893789, '0Qvo3eXT-bAojIzj.1', 0, 0, 1798895892057000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895893789, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895893789, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895893889000, 1798895893889, 'VhnX62af33J1Aa3Z.9', 0, 0, 1798895891892000, 0, 1443, 5, 0, 0, 0, 19, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798895893581001, 1798895893889, 0, 1798892291893, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895894390, NULL, NULL, 5, 0, 0, 1798895893723, NULL, NULL, '{1859992200}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798895893983000, 1798895893983, 'p_FG3NA6r84LFd3R.3', 1, 0, 1798895892260000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798895893983001, 1798895893983, 0, 1798892292261, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587295892348, 1798895894484, NULL, 2, 0, 0, 1798895893883, NULL, NULL, '{1859992200}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798895897878000, 1798895897878, '9oy8_d1DNuHGRm2U.3', 0, 0, 1798895897439000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798895897846001, 1798895897878, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895897545,1}}', NULL, NULL, 1798895927847, NULL, 0, 0, 0, 1798895897439, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798895898399000, 1798895898399, NULL, 0, 0, 1798895897439000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798895897846001, 1798895898399, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895897545,1}}', NULL, NULL, 1798895927847, NULL, 0, 0, 0, 1798895897439, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798895899590000, 1798895899590, 'nn8ngZrIaz2iRkjT.190', 0, 0, 1798895894875000, 1, 69447, 154, 14, 0, 0, 532, 472, 317, 126, 0, 0, 0, 0, 0, 14, 0, 1798895899547001, 1798895899590, 0, 1798892294876, 0, 0, false, 0, NULL, 60, 0, 1798896015993, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895899854, 1798895919548, NULL, 154, 0, 0, 1798895899538, NULL, NULL, '{1692303601}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895899596000, 1798895899596, 'of2sbxIvg3fj-y5r.45', 0, 0, 1798895892057000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895899596, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895898636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895901810000, 1798895901810, '6Kqa_Kaids4XRKPW.3', 0, 0, 1798895892057000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895901810, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895901422, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895901913000, 1798895901913, 'nDSETDeqZ3FqtlCA.14', 2, 0, 1798895901476000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798895901913002, 1798895901913, 0, 1798892301477, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895961736, 1798895902414, NULL, 4, 0, 0, 1798895901819, NULL, NULL, '{1858635703}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895901839000, 1798895901839, 'ZcNWYdTDpO3HQNfN.12', 0, 0, 1798895891892000, 0, 1680, 7, 0, 0, 0, 27, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798895901195001, 1798895901839, 0, 1798892291893, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895902340, NULL, NULL, 7, 0, 0, 1798895901343, NULL, NULL, '{1859992200,1858635703}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895903746000, 1798895903746, 't48brCgWu6cRSY2x.1', 0, 0, 1798895892057000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895903746, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895903746, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895904055000, 1798895904055, 'CnVFGlaxUuIjqO-6.3', 2, 0, 1798895901476000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798895904055002, 1798895904055, 0, 1798892301477, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895961736, 1798895904556, NULL, 4, 0, 0, 1798895903918, NULL, NULL, '{2144435687}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895904079000, 1798895904079, 'a2nvmu1P9CLHCviz.10', 0, 0, 1798895891892000, 0, 1916, 9, 0, 0, 0, 34, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798895903554001, 1798895904079, 0, 1798892291893, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895904580, NULL, NULL, 9, 0, 0, 1798895903687, NULL, NULL, '{2144435687}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895905669000, 1798895905669, '_t7ygAI3QeZgBkco.1', 0, 0, 1798895892057000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895905669, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895905669, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895905885000, 1798895905885, 'MrFHbdaDJRJflQlH.11', 0, 0, 1798895891892000, 0, 2153, 11, 0, 0, 0, 41, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798895905372001, 1798895905885, 0, 1798892291893, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895906386, NULL, NULL, 11, 0, 0, 1798895905574, NULL, NULL, '{598748213}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895905957000, 1798895905957, '_PuGJ6yBkPzyZUiO.4', 0, 0, 1798895901476000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798895905916002, 1798895905957, 0, 1798892301477, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1798895901879,18}}', NULL, 1798895961736, 1798895906417, NULL, 4, 0, 0, 1798895905840, NULL, NULL, '{598748213}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895907341000, 1798895907341, 'nk8cKmrMwh7XSK0G.5', 0, 0, 1798895891892000, 0, 2405, 12, 0, 0, 0, 44, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798895907235001, 1798895907341, 0, 1798892291893, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895908292, NULL, NULL, 12, 0, 0, 1798895907341, NULL, NULL, '{2018783872}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895907461000, 1798895907461, 'ThGUxlHgo_z0j1mp.4', 0, 0, 1798895901476000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798895907440002, 1798895907461, 0, 1798892301477, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798895901879,18}}', NULL, 1798895961736, 1798895907941, NULL, 4, 0, 0, 1798895907419, NULL, NULL, '{2018783872}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895908816000, 1798895908816, 'MESqJi0P3fIFELGW.1', 0, 0, 1798895892057000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895908816, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895908816, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895909013000, 1798895909013, 'HSfYodcJ9sNhBGr6.7', 0, 0, 1798895891892000, 0, 2389, 13, 0, 0, 0, 50, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798895908564001, 1798895909013, 0, 1798892291893, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895909514, NULL, NULL, 13, 0, 0, 1798895908650, NULL, NULL, '{2018783872,1049573478}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895909128000, 1798895909128, '0Yz3Yu9BEoFnlQHK.9', 1, 0, 1798895901476000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798895909128001, 1798895909128, 0, 1798892301477, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895910081, 1798895909629, NULL, 5, 0, 0, 1798895909080, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895910410000, 1798895910410, 'krq0SLVKgloDF60F.5', 0, 0, 1798895891892000, 0, 2642, 14, 0, 0, 0, 53, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798895910252001, 1798895910410, 0, 1798892291893, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895911810, NULL, NULL, 14, 0, 0, 1798895910410, NULL, NULL, '{116664492}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895910613000, 1798895910613, '9Iqr7ds9XJiA_8Vd.4', 0, 0, 1798895901476000, 1, 2541, 5, 0, 1, 494, 22, 20, 13, 5, 0, 0, 0, 0, 0, 0, 0, 1798895910582002, 1798895910613, 0, 1798892301477, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,12,1798895910081,22}}', NULL, 1798895961736, 1798895911083, NULL, 5, 0, 0, 1798895910547, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798895912205000, 1798895912205, 'eiWZM65DtBqV4IB8.1', 0, 0, 1798895892057000, 0, 10251, 0, 0, 91, 10251, 91, 91, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798895912205, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798895892153,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798895912205, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895912382000, 1798895912382, '06fKscRpObwgh_te.8', 0, 0, 1798895891892000, 0, 2625, 15, 0, 0, 0, 59, 34, 19, 15, 0, 0, 0, 0, 0, 0, 0, 1798895911970001, 1798895912382, 0, 1798892291893, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895912883, NULL, NULL, 15, 0, 0, 1798895912071, NULL, NULL, '{246913153}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895912381000, 1798895912381, '5fv6B8_XxIki8WPw.8', 0, 0, 1798895901476000, 1, 2953, 6, 0, 0, 0, 26, 22, 15, 6, 0, 0, 0, 0, 0, 0, 0, 1798895912361001, 1798895912381, 0, 1798892301477, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895913351, 1798895912862, NULL, 6, 0, 0, 1798895912350, NULL, NULL, '{246913153}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895913387000, 1798895913387, 's4g7MxpBWVfRWyFk.5', 0, 0, 1798895891892000, 0, 2878, 16, 0, 0, 0, 62, 35, 19, 16, 0, 0, 0, 0, 0, 0, 0, 1798895913316001, 1798895913387, 0, 1798892291893, 0, 0, false, 0, NULL, 16, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895917815, NULL, NULL, 16, 0, 0, 1798895913387, NULL, NULL, '{246913153,1717910617}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895913519000, 1798895913519, 'YObZ1oQNNSkUNaD-.4', 0, 0, 1798895901476000, 1, 2953, 7, 0, 0, 0, 27, 23, 15, 7, 0, 0, 0, 0, 0, 0, 0, 1798895913479002, 1798895913519, 0, 1798892301477, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895915520, 1798895913980, NULL, 7, 0, 0, 1798895913519, NULL, NULL, '{246913153,1717910617}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798895914307000, 1798895914307, 'JzkdSxZ0utwiKKSG.2', 0, 0, 1798895891892000, 0, 2878, 16, 0, 0, 0, 62, 35, 19, 16, 0, 0, 0, 0, 0, 0, 0, 1798895913316001, 1798895914307, 0, 1798892291893, 0, 0, false, 0, NULL, 16, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895917815, NULL, NULL, 16, 0, 0, 1798895913387, NULL, NULL, '{246913153,1717910617,1485421869}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798895914434000, 1798895914434, '6HsF6uwDPNCzqiQT.4', 0, 0, 1798895901476000, 0, 2953, 8, 0, 0, 0, 28, 24, 16, 8, 0, 0, 0, 0, 0, 0, 0, 1798895914400001, 1798895914434, 0, 1798892301477, 0, 0, false, 0, NULL, 15, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798895915520, NULL, NULL, 8, 0, 0, 1798895914434, NULL, NULL, '{246913153,1717910617,1485421869}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798895915407000, 1798895915407, 'WAyjWhDNpQ75613Q.6', 0, 0, 1798895894875000, 1, 70328, 154, 14, 8, 2193, 537, 477, 314, 126, 0, 0, 0, 0, 0, 14, 0, 1798895899547001, 1798895915407, 0, 1798892294876, 0, 0, false, 0, NULL, 60, 0, 1798896015993, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,61,1798895915396,536},{1,61,1798895899854,521}}', NULL, 1798895918920, 1798895919548, NULL, 154, 0, 0, 1798895915293, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL);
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
