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
  has_room := k.key = '' OR NOT k.is_paused AND coalesce(CASE WHEN k.key <> '' THEN s.key_concurrency - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true);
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
      coalesce(m.due_at, 0), coalesce(m.fence, m.ended), coalesce(m.claimed_at, m.ended_at), outages[n]) || ']' AS claim,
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
CREATE FUNCTION millrace_store.count_ended_claims(s millrace_store.queue_states, moves jsonb, OUT keys jsonb) RETURNS jsonb
    LANGUAGE plpgsql
    AS $$ BEGIN
  WITH counted AS (
    UPDATE key_queues k SET claimed = k.claimed + r.claimed,
      unused_since = CASE WHEN k.ready + k.claimed + k.waiting + r.claimed = 0 THEN s.written_at END
    FROM jsonb_to_recordset(moves) r(key text, ready int, claimed int, waiting int, stalled int, lowest int, failure jsonb, ready_ids jsonb)
    WHERE r.claimed < 0 AND r.ready = 0 AND r.ready_ids = '[]' AND r.waiting = 0 AND coalesce(r.stalled, 0) = 0 AND r.failure IS NULL
      AND k.ctid = (SELECT ctid FROM key_queues WHERE (queue, key) = (s.queue, r.key) ORDER BY version DESC LIMIT 1) AND (k.is_open OR k.ready = 0) AND NOT k.is_paused AND k.starts IS NULL AND k.cooldown_until <= s.written_at
        AND k.outage IS NULL AND k.due_at IS NULL RETURNING k.key)
  SELECT jsonb_object_agg(key, true) INTO keys FROM counted;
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
        AND k.outage IS NULL AND k.due_at IS NULL AND coalesce(CASE WHEN k.key <> '' THEN s.key_concurrency - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END > 0, true)),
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
DECLARE moves jsonb := c->'key_moves'; added record; counted jsonb; moved jsonb; k key_queues; pos bigint[];
BEGIN
  IF jsonb_exists(c, 'acks') THEN counted := count_ended_claims(s, moves);
  ELSIF jsonb_exists(c, 'inserts') AND moves->1 IS NOT NULL THEN added := count_new_messages(s, moves); s := added.s; counted := added.keys;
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
      -- Before the migration, a row had no "stalled". So an open key queue may seem to have no room.
      LIMIT greatest(1, least(k.ready, CASE WHEN k.key <> '' THEN s.key_concurrency - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END, last_turn + 1 - greatest(k.turn, s.turn), CASE WHEN k.outage->'probeMs' > '0' THEN 1 END))) of_key) m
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
  payloads int := 0;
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
  FOREACH next_number IN ARRAY numbers[:1000] LOOP
    SELECT number, written_at, entry, jsonb_exists(change, 'is_post') AS is_post INTO entry_row FROM inbox WHERE queue = s.queue AND number BETWEEN next_number AND next_number ORDER BY number;
    entries := entries || to_json(entry_row);
    bytes := bytes + octet_length(entry_row.entry);
    -- Reads no more messages than one call stores, because renewals wait for this read. Each payload has one such mark.
    payloads := payloads + cardinality(string_to_array(entry_row.entry, '"base64"')) - 1;
    EXIT WHEN bytes > 8388608 OR payloads >= 1000;
  END LOOP;
  RETURN NEXT json_build_object('now', now_ms, 'state', s, 'settings', (SELECT settings FROM queues WHERE name = s.queue),
    'lists', answers, 'keyQueues', key_rows, 'inbox', entries, 'hasLongerInbox', cardinality(entries) < cardinality(numbers));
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
      ready = ready - n, claimed = claimed + n, is_open = n < least(ready, CASE WHEN k.key <> '' THEN s.key_concurrency - k.claimed - greatest(k.waiting - coalesce(k.stalled * (s.key_concurrency > 1)::int, 0), 0) * s.retry_holds_key::int END),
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
INSERT INTO millrace_store.format VALUES (1, 6);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/suspect', 'suspect', 1798857837605000, 0, 1, 0, 5, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-false', 1798857838307000, 0, 0, 0, 4, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857838332, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried', 1798857838784000, 0, 0, 0, 18, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857838855, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-collecting', 1798857838872000, 0, 0, 0, 22, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857838872, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-catching', 1798857838929000, 0, 0, 0, 24, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857838929, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'in-flight', 1798857839188000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839188, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'last-attempt', 1798857839188000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839188, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-catching', 1798857839177000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839295, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed', 1798857839177000, 0, 0, 0, 28, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839295, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'restarted', 1798857839208000, 0, 0, 0, 29, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839336, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'branches', 1798857839606000, 0, 0, 0, 42, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839606, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'retried-in-flight', 1798857839636000, 0, 0, 0, 43, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839636, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-branches', 1798857839717000, 0, 0, 0, 47, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839728, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'checkpoints', 1798857840144000, 0, 1, 0, 62, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'wait', 1798857839103000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839103, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-true', 1798857839103000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839103, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'race', 1798857839103000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839103, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'same-values', 1798857839133000, 0, 0, 0, 26, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839133, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'parent', 1798857839349000, 0, 0, 0, 31, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839349, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-collecting', 1798857839322000, 0, 0, 0, 31, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839382, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-uGMg73MlaktUm6JK-0-0', 1798857839322001, 0, 0, 0, 31, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839382, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-parent', 1798857839382000, 0, 0, 0, 33, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839417, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'undoing', 1798857839400000, 0, 0, 0, 34, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839429, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'map', 1798857839441000, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839441, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-waits', 1798857839449000, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839449, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-undo', 1798857839424000, 0, 0, 0, 35, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839468, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'run-xwD_Fo0cOmNmjHpQ-1-0', 1798857839534000, 0, 0, 0, 38, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839534, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'second-wait', 1798857839646000, 0, 0, 0, 43, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839646, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'message', 1798857839672000, 0, 0, 0, 44, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839672, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'failed-again', 1798857839786000, 0, 0, 0, 51, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839799, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'changed-in-loop', 1798857839853000, 0, 0, 0, 53, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857839853, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'timed-out', 1798857840112000, 0, 0, 0, 60, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857840112, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal-timed-out', 1798857845133000, 0, 0, 0, 13, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857845133, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/bystander', 'bystander', 1798857845617000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857845657, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/lethal', 'lethal', 1798857845717000, 0, 0, 0, 15, false, 0, NULL, false, NULL, NULL, NULL, NULL, NULL, 1798857845717, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'blocked', 1798857846390000, 1, 0, 0, 62, false, 0, NULL, true, NULL, 'blocked', 1, 1798857840235, 495, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'sleep', 1798857846390000, 1, 0, 0, 62, false, 0, NULL, true, NULL, 'sleep', 1, 1798857844972, 488, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'between-attempts', 1798857846390000, 1, 0, 0, 62, false, 0, NULL, true, NULL, 'between-attempts', 1, 1798857845051, 498, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'not-begun', 1798857846423000, 1, 0, 0, 62, false, 0, NULL, true, NULL, 'not-begun', 1, 1798857846423, 515, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-value', 1798857846441000, 1, 0, 0, 62, false, 0, NULL, true, NULL, '@run/sent/pending-value/go', 1, 1798857846441, 516, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'posts', 1798857846450000, 1, 0, 0, 62, false, 0, NULL, true, NULL, '@run/posted/posts/vote/oLMYT5IIwSbL-1', 1, 1798857846450, 517, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-cancel', 1798857846458000, 1, 0, 0, 62, false, 0, NULL, true, NULL, '@run/cancel/pending-cancel', 0, 1798857846458, 518, NULL, NULL, NULL);
INSERT INTO millrace_store.key_queues VALUES ('@workflow/accounts', 'pending-retry', 1798857846466000, 1, 0, 0, 62, false, 0, NULL, true, NULL, '@run/retry/pending-retry', 0, 1798857846466, 519, NULL, NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836675000, 1798857836675, 4164057836676, 2, 1, 4164057836676, 4164057836676, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/open/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836675000, 1798857836675, 4952457836676, 3, 1, 4952457836676, 4952457836676, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363632382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833363632387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836705000, 1798857836705, 4952457836706, 6, 1, 4952457836706, 4952457836706, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363639312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833363639303030312c2264656c61794d73223a3936317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836788000, 1798857836788, 1798857836788, 1, 0, 1798857836788, NULL, NULL, NULL, NULL, NULL, 0, 103, 1, 0, NULL, NULL, 'ledger', 'o55GbVEhe6Yn-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f61222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836843000, 1798857836843, 4952457836844, 11, 1, 4952457836844, 4952457836844, NULL, NULL, NULL, NULL, 1, 474, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363832302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833363832302c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833363832302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833363832307d7d2c7b226174223a313739383835373833363832302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833363831393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836854000, 1798857836854, 1798857836854, 2, 0, 1798857836854, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'o55GbVEhe6Yn-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836882000, 1798857836882, 4164057836883, 2, 1, 4164057836883, 4164057836883, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/open/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836882000, 1798857836882, 4952457836883, 3, 1, 4952457836883, 4952457836883, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/7vqYvPHqW7UMnU0b/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363837312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833363837317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836882000, 1798857836882, 1457110628523276, 4, 1, 1457110628523276, 1457110628523276, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/suspect', '@run/index/suspect', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836894000, 1798857836894, 4952457836895, 6, 1, 4952457836895, 4952457836895, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/7vqYvPHqW7UMnU0b/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363839302c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833363838393030312c2264656c61794d73223a3837357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836898000, 1798857836898, 1798857836898, 3, 0, 1798857836898, NULL, NULL, NULL, NULL, NULL, 0, 97, 1, 0, NULL, NULL, 'ledger', 'o55GbVEhe6Yn-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22737573706563742f61222c226964223a2240737465702f737573706563742f737573706563742f37767159765048715737554d6e5530622f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836910000, 1798857836910, 2587257836911, 8, 1, 2587257836911, 2587257836911, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/suspect', 'suspect', 'delayed', 'suspect', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833363837302c22746167223a2237767159765048715737554d6e553062222c22686973746f72794964223a2237767159765048715737554d6e553062222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373235373833363839382c22656e7472794475654174223a313435373131303632383532333236342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857836910000, 1798857836910, 4952457836911, 7, 1, 4952457836911, 4952457836911, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/suspect', '@run/history/7vqYvPHqW7UMnU0b/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833363839382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833363839382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833363839382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857837440000, 1798857837440, 4952457837441, 13, 1, 4952457837441, 4952457837441, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833373430322c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a312c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373833373430337d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857837529000, 1798857837529, 4952457837530, 16, 1, 4952457837530, 4952457837530, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833373438352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833373438343030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857837553000, 1798857837553, 1798857837553, 4, 0, 1798857837553, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'WbU714Fdl0rk-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a322c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857837605000, 1798857836937, 1798857836937, 9, 1, 1798857836937, 1798857838106, 1798857837605001, 1798857837605, NULL, NULL, 1, 64, 2, 2, NULL, false, '@workflow/suspect', '@run/sent/suspect/go', 'claimed', 'suspect', NULL, 'xy4iC1oVSwLh8pPy.1798857837605001', 'vm:10145', '{"errors":["the lease ended on attempt 1 of 1000"]}', '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838166000, 1798857838166, 4164057838167, 2, 1, 4164057838167, 4164057838167, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838166000, 1798857838166, 4952457838167, 3, 1, 4952457838167, 4952457838167, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4c4cfxfTQ2Puw3BF/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383131352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383131357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838166000, 1798857838166, 1457110628364084, 4, 1, 1457110628364084, 1457110628364084, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-false', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252056, 218, 1, 1457110628252056, 1457110628252056, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 220, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838195000, 1798857838195, 4952457838196, 6, 1, 4952457838196, 4952457838196, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4c4cfxfTQ2Puw3BF/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383138332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383138323030312c2264656c61794d73223a3939307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838246000, 1798857838246, 1798857838246, 5, 0, 1798857838246, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d66616c73652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d66616c73652f346334636678665451325075773342462f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838332000, 1798857838332, 4952457838333, 10, 1, 4952457838333, 4952457838333, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/4c4cfxfTQ2Puw3BF/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383330382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833383330382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833383330382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838332000, 1798857838332, 2587257838333, 11, 1, 2587257838333, 2587257838333, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-false', 'delayed', 'changed-false', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383131342c22746167223a2234633463667866545132507577334246222c22686973746f72794964223a2234633463667866545132507577334246222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373235373833383330382c22656e7472794475654174223a313435373131303632383336343033322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838386000, 1798857838386, 4164057838387, 13, 1, 4164057838387, 4164057838387, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838386000, 1798857838386, 4952457838387, 14, 1, 4952457838387, 4952457838387, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yIfKQQGRo7tpJArP/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383337362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383337367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838404000, 1798857838404, 4952457838405, 17, 1, 4952457838405, 4952457838405, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yIfKQQGRo7tpJArP/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383339352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383339343030312c2264656c61794d73223a3931387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838409000, 1798857838409, 1798857838409, 6, 0, 1798857838409, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22626c6f636b65642f61222c226964223a2240737465702f6163636f756e74732f626c6f636b65642f7949664b515147526f3774704a4172502f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838414000, 1798857838414, 4952457838415, 18, 1, 4952457838415, 4952457838415, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yIfKQQGRo7tpJArP/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383430392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833383430392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833383430392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838448000, 1798857838448, 4164057838449, 21, 1, 4164057838449, 4164057838449, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838448000, 1798857838448, 4952457838449, 22, 1, 4952457838449, 4952457838449, NULL, NULL, NULL, NULL, 1, 144, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383433392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383433397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838448000, 1798857838448, 1457110628323466, 23, 1, 1457110628323466, 1457110628323466, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-in-loop', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838461000, 1798857838461, 4952457838462, 25, 1, 4952457838462, 4952457838462, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383435342c2274797065223a22617474656d70746564222c226e616d65223a2266726565222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383435333030312c2264656c61794d73223a3834307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838466000, 1798857838466, 1798857838466, 7, 0, 1798857838466, NULL, NULL, NULL, NULL, NULL, 0, 121, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656530222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f566e656c47684a48667931612d7877772f667265652f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838473000, 1798857838473, 4952457838474, 26, 1, 4952457838474, 4952457838474, NULL, NULL, NULL, NULL, 1, 323, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383436372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2266726565222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656530227d7d7d2c7b226174223a313739383835373833383436372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838510000, 1798857838510, 4952457838511, 29, 1, 4952457838511, 4952457838511, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/KpzmHj1t3sS2-1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838510000, 1798857838510, 4952457838511, 30, 1, 4952457838511, 4952457838511, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383439392c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4b707a6d486a3174337353322d31222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833383439392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4b707a6d486a3174337353322d31227d7d2c7b226174223a313739383835373833383439392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383439397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838529000, 1798857838529, 1798857838529, 8, 0, 1798857838529, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-4', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656531222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f566e656c47684a48667931612d7877772f6672656523322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838601000, 1798857838601, 4952457838602, 57, 1, 4952457838602, 4952457838602, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383537367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838651000, 1798857838651, 1798857838651, 17, 0, 1798857838651, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-13', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f36704665324e72786e44396e6244646f2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838525000, 1798857838525, 4952457838526, 32, 1, 4952457838526, 4952457838526, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383532302c2274797065223a22617474656d70746564222c226e616d65223a22667265652332222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383531393030312c2264656c61794d73223a3934377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838537000, 1798857838537, 4952457838538, 33, 1, 4952457838538, 4952457838538, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383532382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652332222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656531227d7d7d2c7b226174223a313739383835373833383532382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838601000, 1798857838601, 4952457838602, 41, 1, 4952457838602, 4952457838602, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383537367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838601000, 1798857838601, 4952457838602, 45, 1, 4952457838602, 4952457838602, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383537367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838601000, 1798857838601, 4952457838602, 49, 1, 4952457838602, 4952457838602, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383537367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838601000, 1798857838601, 4952457838602, 53, 1, 4952457838602, 4952457838602, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383537362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383537367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838628000, 1798857838628, 4952457838629, 60, 1, 4952457838629, 4952457838629, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383631362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030312c2264656c61794d73223a3936357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838628000, 1798857838628, 4952457838629, 61, 1, 4952457838629, 4952457838629, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383631362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838628000, 1798857838628, 4952457838629, 62, 1, 4952457838629, 4952457838629, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383631362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838628000, 1798857838628, 4952457838629, 63, 1, 4952457838629, 4952457838629, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383631362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838628000, 1798857838628, 4952457838629, 64, 1, 4952457838629, 4952457838629, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383631362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838634000, 1798857838634, 1798857838634, 9, 0, 1798857838634, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-5', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f61222c226964223a2240737465702f6163636f756e74732f726574726965642f4a756d6c4366365449593173443859652f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838634000, 1798857838634, 1798857838634, 10, 0, 1798857838634, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-6', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5830683276686671514a6855533871582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838634000, 1798857838634, 1798857838634, 11, 0, 1798857838634, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-7', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f6f41626c45494f5353584669764338622f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838634000, 1798857838634, 1798857838634, 12, 0, 1798857838634, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-8', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f36704665324e72786e44396e6244646f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838634000, 1798857838634, 1798857838634, 13, 0, 1798857838634, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-9', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6f78353241795f6c5162724a7057792d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838645000, 1798857838645, 4952457838646, 65, 1, 4952457838646, 4952457838646, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833383633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383633337d7d2c7b226174223a313739383835373833383633332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838645000, 1798857838645, 4952457838646, 66, 1, 4952457838646, 4952457838646, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833383633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383633337d7d2c7b226174223a313739383835373833383633332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838645000, 1798857838645, 4952457838646, 67, 1, 4952457838646, 4952457838646, NULL, NULL, NULL, NULL, 1, 761, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833383633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383633337d7d2c7b226174223a313739383835373833383633332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030332c2264656c61794d73223a3933307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838645000, 1798857838645, 4952457838646, 68, 1, 4952457838646, 4952457838646, NULL, NULL, NULL, NULL, 1, 761, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833383633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383633337d7d2c7b226174223a313739383835373833383633332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030342c2264656c61794d73223a3939347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838645000, 1798857838645, 4952457838646, 69, 1, 4952457838646, 4952457838646, NULL, NULL, NULL, NULL, 1, 761, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383633332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833383633332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383633337d7d2c7b226174223a313739383835373833383633332c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030352c2264656c61794d73223a3833317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838651000, 1798857838651, 1798857838651, 14, 0, 1798857838651, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-10', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f4a756d6c4366365449593173443859652f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838651000, 1798857838651, 1798857838651, 15, 0, 1798857838651, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-11', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5830683276686671514a6855533871582f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838651000, 1798857838651, 1798857838651, 16, 0, 1798857838651, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-12', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f6f41626c45494f5353584669764338622f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 237, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RLA1ArdLkGHjlvgX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030392c2264656c61794d73223a3830357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838651000, 1798857838651, 1798857838651, 18, 0, 1798857838651, NULL, NULL, NULL, NULL, NULL, 0, 117, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-14', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6f78353241795f6c5162724a7057792d2f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838659000, 1798857838659, 4952457838660, 70, 1, 4952457838660, 4952457838660, NULL, NULL, NULL, NULL, 1, 741, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383634382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833383634382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383634387d7d2c7b226174223a313739383835373833383634382c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838664000, 1798857838664, 4952457838665, 72, 1, 4952457838665, 4952457838665, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383634382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383835373833383634382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838664000, 1798857838664, 4952457838665, 76, 1, 4952457838665, 4952457838665, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383634382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383835373833383634382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838664000, 1798857838664, 4952457838665, 80, 1, 4952457838665, 4952457838665, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383634382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383835373833383634382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838664000, 1798857838664, 4952457838665, 84, 1, 4952457838665, 4952457838665, NULL, NULL, NULL, NULL, 1, 569, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383634382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833383634382c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838665000, 1798857838665, 1798857838665, 19, 0, 1798857838665, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-15', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5830683276686671514a6855533871582f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838672000, 1798857838672, 4952457838673, 87, 1, 4952457838673, 4952457838673, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383636312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383835373833383636312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383636317d7d2c7b226174223a313739383835373833383636312c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383631353030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838685000, 1798857838685, 4952457838686, 89, 1, 4952457838686, 4952457838686, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383637362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383835373833383637362c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838766000, 1798857838766, 4952457838767, 100, 1, 4952457838767, 4952457838767, NULL, NULL, NULL, NULL, 1, 165, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383734342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383734347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838810000, 1798857838810, 1798857838810, 21, 0, 1798857838810, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-17', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642f4a756d6c4366365449593173443859652f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838832000, 1798857838832, 1798857838832, 22, 0, 1798857838832, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-18', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642f62222c226964223a2240737465702f6163636f756e74732f726574726965642f4a756d6c4366365449593173443859652e312f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838850000, 1798857838850, 1798857838850, 23, 0, 1798857838850, NULL, NULL, NULL, NULL, NULL, 0, 128, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-19', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5830683276686671514a6855533871582f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838855000, 1798857838855, 2587257838856, 121, 1, 2587257838856, 2587257838856, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried', 'delayed', 'retried', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383537352c22746167223a224a756d6c436636544959317344385965222c22686973746f72794964223a224a756d6c436636544959317344385965222c226279746573223a323239372c226e65787450617274223a392c2277616b654174223a323538373235373833383833302c22656e7472794475654174223a313435373131303632383330353032342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838855000, 1798857838855, 4952457838856, 120, 1, 4952457838856, 4952457838856, NULL, NULL, NULL, NULL, 1, 333, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383833302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383835373833383833302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838855000, 1798857838855, 4952457838856, 123, 1, 4952457838856, 4952457838856, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383830352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838855000, 1798857838855, 4952457838856, 126, 1, 4952457838856, 4952457838856, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383832352c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383835373833383832352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383832357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838896000, 1798857838896, 1798857838896, 24, 0, 1798857838896, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-20', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f6f41626c45494f5353584669764338622f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838905000, 1798857838905, 1798857838905, 25, 0, 1798857838905, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-21', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f666c616b79222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f36704665324e72786e44396e6244646f2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838912000, 1798857838912, 1798857838912, 26, 0, 1798857838912, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-22', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d6361746368696e672f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d6361746368696e672f6f41626c45494f5353584669764338622e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838912000, 1798857838912, 1798857838912, 27, 0, 1798857838912, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-23', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6f78353241795f6c5162724a7057792d2f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838917000, 1798857838917, 4952457838918, 138, 1, 4952457838918, 4952457838918, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383930362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383835373833383930362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383930367d7d2c7b226174223a313739383835373833383930362c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383839303030312c2264656c61794d73223a3830387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838680000, 1798857838680, 1798857838680, 20, 0, 1798857838680, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-16', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f726574726965642d636f6c6c656374696e672f5830683276686671514a6855533871582f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838731000, 1798857838731, 4164057838732, 94, 1, 4164057838732, 4164057838732, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838731000, 1798857838731, 4952457838732, 95, 1, 4952457838732, 4952457838732, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383731382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838731000, 1798857838731, 1457110628305038, 96, 1, 1457110628305038, 1457110628305038, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838777000, 1798857838777, 4164057838778, 102, 1, 4164057838778, 4164057838778, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838777000, 1798857838777, 4952457838778, 103, 1, 4952457838778, 4952457838778, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383734342c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838777000, 1798857838777, 1457110628305058, 104, 1, 1457110628305058, 1457110628305058, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838804000, 1798857838804, 4952457838805, 107, 1, 4952457838805, 4952457838805, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383738352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383738343030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838809000, 1798857838809, 4164057838810, 108, 1, 4164057838810, 4164057838810, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838809000, 1798857838809, 4952457838810, 109, 1, 4952457838810, 4952457838810, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383735382c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838809000, 1798857838809, 1457110628305076, 110, 1, 1457110628305076, 1457110628305076, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838819000, 1798857838819, 4952457838820, 112, 1, 4952457838820, 4952457838820, NULL, NULL, NULL, NULL, 1, 221, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383738352c2274797065223a2264726f70706564222c226e616d6573223a5b2262222c2263225d7d2c7b226174223a313739383835373833383738352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383738357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838828000, 1798857838828, 4952457838829, 114, 1, 4952457838829, 4952457838829, NULL, NULL, NULL, NULL, 1, 453, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/JumlCf6TIY1sD8Ye/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383830372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383835373833383830372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383830377d7d2c7b226174223a313739383835373833383830372c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383738343030322c2264656c61794d73223a3830367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838835000, 1798857838835, 4164057838836, 115, 1, 4164057838836, 4164057838836, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838835000, 1798857838835, 4952457838836, 116, 1, 4952457838836, 4952457838836, NULL, NULL, NULL, NULL, 1, 57, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383738352c2274797065223a2272657472696564222c226e616d6573223a5b22666c616b79225d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838835000, 1798857838835, 1457110628305075, 117, 1, 1457110628305075, 1457110628305075, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/retried-in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838845000, 1798857838845, 4952457838846, 119, 1, 4952457838846, 4952457838846, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383832352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383832343030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838872000, 1798857838872, 2587257838873, 129, 1, 2587257838873, 2587257838873, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-collecting', 'delayed', 'retried-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383537352c22746167223a225830683276686671514a685553387158222c22686973746f72794964223a225830683276686671514a685553387158222c226279746573223a333430332c226e65787450617274223a31302c2277616b654174223a323538373235373833383835302c22656e7472794475654174223a313435373131303632383330353032342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838872000, 1798857838872, 4952457838873, 128, 1, 4952457838873, 4952457838873, NULL, NULL, NULL, NULL, 1, 1061, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/X0h2vhfqQJhUS8qX/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383835302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383835373833383835302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c2266697273744e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383835307d7d2c7b226174223a313739383835373833383835302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d2c2266697273744e616d65223a2262222c2269734b657074223a747275657d7d2c7b226174223a313739383835373833383835302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c2266697273744e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383835307d7d2c7b226174223a313739383835373833383835302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d2c2266697273744e616d65223a2263222c2269734b657074223a747275657d7d2c7b226174223a313739383835373833383835302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a342c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838882000, 1798857838882, 4952457838883, 130, 1, 4952457838883, 4952457838883, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383834362c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383835373833383834362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383834367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838890000, 1798857838890, 4952457838891, 132, 1, 4952457838891, 4952457838891, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383836382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383836373030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838899000, 1798857838899, 4952457838900, 133, 1, 4952457838900, 4952457838900, NULL, NULL, NULL, NULL, 1, 220, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383836382c2274797065223a2264726f70706564222c226e616d6573223a5b226d61696c225d7d2c7b226174223a313739383835373833383836382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383836387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838899000, 1798857838899, 4952457838900, 135, 1, 4952457838900, 4952457838900, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383839312c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383839303030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838908000, 1798857838908, 4952457838909, 136, 1, 4952457838909, 4952457838909, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383839362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383835373833383839362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383839367d7d2c7b226174223a313739383835373833383839362c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383836373030322c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838908000, 1798857838908, 4952457838909, 137, 1, 4952457838909, 4952457838909, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383930302c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383839393030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 238, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031302c2264656c61794d73223a3935377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 239, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lPdTii7UuFXmV8zt/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2273747265616d222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031312c2264656c61794d73223a3934307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 240, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U-xZO_bi7LUAotxN/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031322c2264656c61794d73223a3835317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 241, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It7HRbmoO6labmtp/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031332c2264656c61794d73223a3839337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 242, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/syloJAAwxbnB5a1A/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031342c2264656c61794d73223a3937367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 243, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SJXmgP2TJXd3-GsX/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031352c2264656c61794d73223a3930377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838929000, 1798857838929, 4952457838930, 139, 1, 4952457838930, 4952457838930, NULL, NULL, NULL, NULL, 1, 459, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383931372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c2266697273744e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a666c616b79227d7d7d2c7b226174223a313739383835373833383931372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383931377d7d2c7b226174223a313739383835373833383931372c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833383839393030312c2264656c61794d73223a3837307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838929000, 1798857838929, 2587257838930, 141, 1, 2587257838930, 2587257838930, NULL, NULL, NULL, NULL, 1, 450, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-catching', 'delayed', 'retried-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383537352c22746167223a226f41626c45494f535358466976433862222c22686973746f72794964223a226f41626c45494f535358466976433862222c226279746573223a323338312c226e65787450617274223a392c2277616b654174223a323538373235373833383931382c22656e7472794475654174223a313435373131303632383330353032342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838929000, 1798857838929, 4952457838930, 140, 1, 4952457838930, 4952457838930, NULL, NULL, NULL, NULL, 1, 342, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/oAblEIOSSXFivC8b/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383931382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383835373833383931382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c2272657472696573223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838927000, 1798857838927, 1798857838927, 28, 0, 1798857838927, NULL, NULL, NULL, NULL, NULL, 0, 129, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-24', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f72656365697074222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f36704665324e72786e44396e6244646f2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838941000, 1798857838941, 1798857838941, 29, 0, 1798857838941, NULL, NULL, NULL, NULL, NULL, 0, 119, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-25', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f72656365697074222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6f78353241795f6c5162724a7057792d2e312f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838943000, 1798857838943, 4952457838944, 142, 1, 4952457838944, 4952457838944, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383933372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383835373833383933372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857838952000, 1798857838952, 4952457838953, 144, 1, 4952457838953, 4952457838953, NULL, NULL, NULL, NULL, 1, 349, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383934312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a322c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656365697074227d7d7d2c7b226174223a313739383835373833383934312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 30, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-26', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f61222c226964223a2240737465702f6163636f756e74732f6661696c65642f696f434f6e3138384f4e32316b7630652f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 31, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-27', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f6c666363687a714e514b41644b3649722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 32, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-28', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f626164222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f75394765495875774770636b396b4d612f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 33, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-29', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f61222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f665a34394546785a33467736447976532f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 34, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-30', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f5a5a32436256527265433443394736622f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 35, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-31', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22776169742f61222c226964223a2240737465702f6163636f756e74732f776169742f59344f767961687945674234585545472f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 36, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-32', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d76616c75652f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d76616c75652f714f5a566c626f74366c36366336465a2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 37, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-33', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d63616e63656c2f61222c226964223a2240737465702f6163636f756e74732f70656e64696e672d63616e63656c2f524c41314172644c6b47486a6c7667582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 38, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-34', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f6669727374222c226964223a2240737465702f6163636f756e74732f7265737461727465642f7755313063614676547155484e38444b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 39, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-35', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d747275652f61222c226964223a2240737465702f6163636f756e74732f6368616e6765642d747275652f552d785a4f5f6269374c55416f74784e2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 40, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 90, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-36', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f61222c226964223a2240737465702f6163636f756e74732f6d61702f4974374852626d6f4f366c61626d74702f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 41, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-37', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f61222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f73796c6f4a41417778626e42356131412f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 42, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-38', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f61222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f534a586d675032544a5864332d4773582f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839087000, 1798857839087, 1798857839087, 43, 0, 1798857839087, NULL, NULL, NULL, NULL, NULL, 0, 92, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-39', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726163652f61222c226964223a2240737465702f6163636f756e74732f726163652f4433434e65776d31466e4d32585a7a4f2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 1457110628243616, 306, 1, 1457110628243616, 1457110628243616, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 169, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ioCOn188ON21kv0e/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 172, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lfcchzqNQKAdK6Ir/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 175, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 256, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833383939372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22666c616b79227d2c7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 178, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 181, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 145, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZZ2CbVRreC4C9G6b/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 184, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 185, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y4OvyahyEgB4XUEG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 186, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 188, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 189, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qOZVlbot6l66c6FZ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 190, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-value', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 217, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SJXmgP2TJXd3-GsX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 192, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 193, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RLA1ArdLkGHjlvgX/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 194, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-cancel', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 196, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 197, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 198, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/restarted', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 200, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 201, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lPdTii7UuFXmV8zt/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 202, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/same-values', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 204, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 205, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 223, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U-xZO_bi7LUAotxN/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a302c22697342696e64696e67223a747275657d2c7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 206, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/changed-true', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 208, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 209, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It7HRbmoO6labmtp/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 210, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/map', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 212, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 213, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/syloJAAwxbnB5a1A/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 214, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/in-flight', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4164057839021, 216, 1, 4164057839021, 4164057839021, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/last-attempt', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 221, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/D3CNewm1FnM2XZzO/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323435373833383939372c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833383939372c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 1457110628252824, 222, 1, 1457110628252824, 1457110628252824, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/race', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839020000, 1798857839020, 4952457839021, 225, 1, 4952457839021, 4952457839021, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uGMg73MlaktUm6JK/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833383939372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839097000, 1798857839097, 4952457839098, 250, 1, 4952457839098, 4952457839098, NULL, NULL, NULL, NULL, 1, 499, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lPdTii7UuFXmV8zt/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393037342c2274797065223a22656d6974746564222c226e616d65223a2273747265616d222c22617474656d7074223a312c2276616c7565223a7b22726573756c74223a22776f7264227d7d2c7b226174223a313739383835373833393037342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2273747265616d222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383835373833393037342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393037347d7d2c7b226174223a313739383835373833393037342c2274797065223a22617474656d70746564222c226e616d65223a226b656570222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031312c2264656c61794d73223a3935307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 251, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ioCOn188ON21kv0e/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038337d7d2c7b226174223a313739383835373833393038332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 252, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lfcchzqNQKAdK6Ir/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038337d7d2c7b226174223a313739383835373833393038332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 253, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038337d7d2c7b226174223a313739383835373833393038332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 254, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/syloJAAwxbnB5a1A/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038337d7d2c7b226174223a313739383835373833393038332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031342c2264656c61794d73223a3931337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 255, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/SJXmgP2TJXd3-GsX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038337d7d2c7b226174223a313739383835373833393038332c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 256, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 761, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZZ2CbVRreC4C9G6b/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393038342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038347d7d2c7b226174223a313739383835373833393038342c2274797065223a22617474656d70746564222c226e616d65223a226d61696c222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030362c2264656c61794d73223a3931337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 230, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ioCOn188ON21kv0e/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030322c2264656c61794d73223a3838317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 231, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lfcchzqNQKAdK6Ir/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030332c2264656c61794d73223a3936357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 232, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 233, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 89, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 234, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZZ2CbVRreC4C9G6b/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 235, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y4OvyahyEgB4XUEG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030372c2264656c61794d73223a3934367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 236, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qOZVlbot6l66c6FZ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030382c2264656c61794d73223a3939387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 244, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/D3CNewm1FnM2XZzO/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031362c2264656c61794d73223a3836317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4164057839073, 245, 1, 4164057839073, 4164057839073, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 4952457839073, 246, 1, 4952457839073, 4952457839073, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Jt2-KzTOPPf57DYu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393034332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393034337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839072000, 1798857839072, 1457110628249246, 247, 1, 1457110628249246, 1457110628249246, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-waits', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 44, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-40', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642f696f434f6e3138384f4e32316b7630652f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 45, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-41', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2270656e64696e672d72657472792f666c616b79222c226964223a2240737465702f6163636f756e74732f70656e64696e672d72657472792f6c666363687a714e514b41644b3649722f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 46, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-42', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f665a34394546785a33467736447976532f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 47, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-43', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f696e2d666c696768742f73796c6f4a41417778626e42356131412f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 48, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-44', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c6173742d617474656d70742f68616e67222c226964223a2240737465702f6163636f756e74732f6c6173742d617474656d70742f534a586d675032544a5864332d4773582f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839111000, 1798857839111, 1798857839111, 49, 0, 1798857839111, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-45', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6361746368696e672f61706f6c6f6779222c226964223a2240737465702f6163636f756e74732f6661696c65642d6361746368696e672f5a5a32436256527265433443394736622f6d61696c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 4952457839154, 282, 1, 4952457839154, 4952457839154, NULL, NULL, NULL, NULL, 1, 741, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393131312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393131312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393131317d7d2c7b226174223a313739383835373833393131312c2274797065223a22617474656d70746564222c226e616d65223a2262222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 2587257839154, 286, 1, 2587257839154, 2587257839154, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-catching', 'delayed', 'failed-catching', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a225a5a3243625652726543344339473662222c22686973746f72794964223a225a5a3243625652726543344339473662222c226279746573223a313232342c226e65787450617274223a342c2277616b654174223a323538373235373833393131312c22656e7472794475654174223a333730383931303434313932313636342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393131317d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 4952457839154, 284, 1, 4952457839154, 4952457839154, NULL, NULL, NULL, NULL, 1, 236, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ZZ2CbVRreC4C9G6b/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393131312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226d61696c222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61706f6c6f6779227d7d7d2c7b226174223a313739383835373833393131312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 3708910441921707, 285, 1, 3708910441921707, 3708910441921707, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-catching', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 257, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 175, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6669727374227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 1798857899104, 258, 1, 1798857899104, 1798857899104, NULL, NULL, NULL, NULL, 1, 84, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sweep/wU10caFvTqUHN8DK/0', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b22696473223a5b5d2c22736572696573223a5b7b22707265666978223a224072756e2f686973746f72792f7755313063614676547155484e38444b2f222c2266726f6d223a302c22636f756e74223a337d5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 259, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 41, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22726573746172746564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 261, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It7HRbmoO6labmtp/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 2587257839104, 264, 1, 2587257839104, 2587257839104, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'wait', 'delayed', 'wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a2259344f76796168794567423458554547222c22686973746f72794964223a2259344f76796168794567423458554547222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373235373833393038332c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 263, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Y4OvyahyEgB4XUEG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 2587257839104, 266, 1, 2587257839104, 2587257839104, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-value', 'delayed', 'pending-value', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a22714f5a566c626f74366c36366336465a222c22686973746f72794964223a22714f5a566c626f74366c36366336465a222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373235373833393038332c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 265, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/qOZVlbot6l66c6FZ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 2587257839104, 268, 1, 2587257839104, 2587257839104, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-cancel', 'delayed', 'pending-cancel', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a22524c41314172644c6b47486a6c766758222c22686973746f72794964223a22524c41314172644c6b47486a6c766758222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a323538373235373833393038332c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 267, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RLA1ArdLkGHjlvgX/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 2587257839104, 270, 1, 2587257839104, 2587257839104, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-true', 'delayed', 'changed-true', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a22552d785a4f5f6269374c55416f74784e222c22686973746f72794964223a22552d785a4f5f6269374c55416f74784e222c226279746573223a3638332c226e65787450617274223a332c2277616b654174223a323538373235373833393038332c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 269, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/U-xZO_bi7LUAotxN/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 2587257839104, 272, 1, 2587257839104, 2587257839104, NULL, NULL, NULL, NULL, 1, 598, 1, 0, NULL, NULL, '@workflow/accounts', 'race', 'delayed', 'race', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a343935323435373833383939372c226973416c6f6e6773696465223a747275657d2c7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a224433434e65776d31466e4d32585a7a4f222c22686973746f72794964223a224433434e65776d31466e4d32585a7a4f222c226279746573223a3839312c226e65787450617274223a332c2277616b654174223a323538373235373833393038332c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 271, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 328, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/D3CNewm1FnM2XZzO/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393038332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 273, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 511, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839103000, 1798857839103, 4952457839104, 277, 1, 4952457839104, 4952457839104, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tULLfnrOxtqF61OQ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393038382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393038387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839162000, 1798857839162, 1798857839162, 50, 0, 1798857839162, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-46', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f62222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f665a34394546785a33467736447976532f622f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839133000, 1798857839133, 2587257839134, 281, 1, 2587257839134, 2587257839134, NULL, NULL, NULL, NULL, 1, 394, 1, 0, NULL, NULL, '@workflow/accounts', 'same-values', 'delayed', 'same-values', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a226c506454696937557546586d56387a74222c22686973746f72794964223a226c506454696937557546586d56387a74222c226279746573223a313733362c226e65787450617274223a342c2277616b654174223a323538373235373833393039322c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a302c22656d69747465644279746573223a31377d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839133000, 1798857839133, 4952457839134, 280, 1, 4952457839134, 4952457839134, NULL, NULL, NULL, NULL, 1, 995, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lPdTii7UuFXmV8zt/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393039322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226b656570222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a2261333636633131652d356530642d343861342d383036642d6635363033363238666539632c313739383835373833393037342c66356438366665312d353561332d343736392d386538382d3438636164643335656333362c787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878227d7d7d2c7b226174223a313739383835373833393039322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a322c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 1798857839208, 2, 0, 1798857839208, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/It7HRbmoO6labmtp/map/1', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3122', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 1798857839208, 3, 0, 1798857839208, NULL, NULL, NULL, NULL, NULL, 0, 23, 1, 0, NULL, NULL, 'transfers', '@step/accounts/map/It7HRbmoO6labmtp/map/2', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"map"}}', '\x226d61702f6d3222', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 4952457839209, 318, 1, 4952457839209, 4952457839209, NULL, NULL, NULL, NULL, 1, 155, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/It7HRbmoO6labmtp/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 4952457839209, 320, 1, 4952457839209, 4952457839209, NULL, NULL, NULL, NULL, 1, 399, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393137332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2262222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a62227d7d7d2c7b226174223a313739383835373833393137332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393137337d7d2c7b226174223a313739383835373833393137332c2274797065223a22617474656d70746564222c226e616d65223a2263222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323030357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 4952457839209, 321, 1, 4952457839209, 4952457839209, NULL, NULL, NULL, NULL, 1, 91, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RdzeIEqd8KIIaGVR/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393137382c2274797065223a22617474656d70746564222c226e616d65223a22626164222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393137373030347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839208000, 1798857839208, 4952457839209, 322, 1, 4952457839209, 4952457839209, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xwD_Fo0cOmNmjHpQ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393137382c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393137373030352c2264656c61794d73223a3834337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839277000, 1798857839277, 1798857839277, 57, 0, 1798857839277, NULL, NULL, NULL, NULL, NULL, 0, 135, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-53', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f666c616b79222c226964223a2240737465702f6163636f756e74732f72756e2d75474d6737334d6c616b74556d364a4b2d302d302f74554c4c666e724f7874714636314f512f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 4952457839308, 329, 1, 4952457839308, 4952457839308, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xwD_Fo0cOmNmjHpQ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393233322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393233322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 2587257839308, 334, 1, 2587257839308, 2587257839308, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-collecting', 'delayed', 'failed-collecting', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a22665a34394546785a3346773644797653222c22686973746f72794964223a22665a34394546785a3346773644797653222c226279746573223a313938352c226e65787450617274223a362c2277616b654174223a323538373235373833393233352c22656e7472794475654174223a333730383931303434313930353739322c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393233357d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 4952457839308, 332, 1, 4952457839308, 4952457839308, NULL, NULL, NULL, NULL, 1, 227, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/fZ49EFxZ3Fw6DyvS/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393233352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2263222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a63227d7d7d2c7b226174223a313739383835373833393233352c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 3708910441905865, 333, 1, 3708910441905865, 3708910441905865, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-collecting', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839385000, 1798857839208, 1798857839208, 1, 0, 1798857839208, NULL, NULL, NULL, 1, 1798857839385, 0, 23, 1, 1, NULL, false, 'transfers', '@step/accounts/map/It7HRbmoO6labmtp/map/0', 'done', NULL, NULL, NULL, NULL, NULL, NULL, '\x226f6c643a6d3022', NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 2587257839154, 290, 1, 2587257839154, 2587257839154, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed', 'delayed', 'failed', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a22696f434f6e3138384f4e32316b763065222c22686973746f72794964223a22696f434f6e3138384f4e32316b763065222c226279746573223a313230392c226e65787450617274223a342c2277616b654174223a323538373235373833393131312c22656e7472794475654174223a333730383931303434313932313636342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393131317d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 4952457839154, 288, 1, 4952457839154, 4952457839154, NULL, NULL, NULL, NULL, 1, 569, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ioCOn188ON21kv0e/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393131312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393131312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 3708910441921707, 289, 1, 3708910441921707, 3708910441921707, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 2587257839154, 294, 1, 2587257839154, 2587257839154, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'pending-retry', 'delayed', 'pending-retry', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a226c666363687a714e514b41644b364972222c22686973746f72794964223a226c666363687a714e514b41644b364972222c226279746573223a313230392c226e65787450617274223a342c2277616b654174223a323538373235373833393131312c22656e7472794475654174223a333730383931303434313932313636342c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393131317d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 4952457839154, 292, 1, 4952457839154, 4952457839154, NULL, NULL, NULL, NULL, 1, 569, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/lfcchzqNQKAdK6Ir/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393131312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393131312c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839153000, 1798857839153, 3708910441921707, 293, 1, 3708910441921707, 3708910441921707, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/pending-retry', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 295, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Jt2-KzTOPPf57DYu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393134353030332c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 296, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tULLfnrOxtqF61OQ/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393134353030382c2264656c61794d73223a3938317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 298, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 251, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393134367d7d2c7b226174223a313739383835373833393134362c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393134353030377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4164057839178, 300, 1, 4164057839178, 4164057839178, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 301, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 312, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RdzeIEqd8KIIaGVR/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393134362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a2268616e67227d2c7b226174223a313739383835373833393134362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d63227d2c7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393134367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4164057839178, 304, 1, 4164057839178, 4164057839178, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 305, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xwD_Fo0cOmNmjHpQ/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393134367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4164057839178, 308, 1, 4164057839178, 4164057839178, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 4952457839178, 309, 1, 4952457839178, 4952457839178, NULL, NULL, NULL, NULL, 1, 462, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d2c7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393134362c226973416c6f6e6773696465223a747275657d7d2c7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839177000, 1798857839177, 1457110628241440, 310, 1, 1457110628241440, 1457110628241440, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839188000, 1798857839188, 2587257839189, 313, 1, 2587257839189, 2587257839189, NULL, NULL, NULL, NULL, 1, 421, 1, 0, NULL, NULL, '@workflow/accounts', 'in-flight', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031342c2264656c61794d73223a3931337d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a2273796c6f4a41417778626e4235613141222c22686973746f72794964223a2273796c6f4a41417778626e4235613141222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373235373833393136312c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839188000, 1798857839188, 1798857859189, 312, 1, 1798857859189, 1798857859189, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839042014/last', 'delayed', 'in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393034323031342c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839188000, 1798857839188, 2587257839189, 315, 1, 2587257839189, 2587257839189, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', 'last-attempt', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393034323031357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938392c22746167223a22534a586d675032544a5864332d477358222c22686973746f72794964223a22534a586d675032544a5864332d477358222c226279746573223a3639372c226e65787450617274223a332c2277616b654174223a323538373235373833393136312c22656e7472794475654174223a313435373131303632383235323033322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839188000, 1798857839188, 1798857859189, 314, 1, 1798857859189, 1798857859189, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839042015/last', 'delayed', 'last-attempt', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393034323031352c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839196000, 1798857839196, 4952457839197, 316, 1, 4952457839197, 4952457839197, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393134362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393134367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839193000, 1798857839193, 1798857839193, 51, 0, 1798857839193, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-47', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f4a74322d4b7a544f50506635374459752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839193000, 1798857839193, 1798857839193, 52, 0, 1798857839193, NULL, NULL, NULL, NULL, NULL, 0, 127, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-48', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d75474d6737334d6c616b74556d364a4b2d302d302f74554c4c666e724f7874714636314f512f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839193000, 1798857839193, 1798857839193, 53, 0, 1798857839193, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-49', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f75394765495875774770636b396b4d612f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839239000, 1798857839239, 1798857839239, 54, 0, 1798857839239, NULL, NULL, NULL, NULL, NULL, 0, 118, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-50', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d636f6c6c656374696e672f63222c226964223a2240737465702f6163636f756e74732f6661696c65642d636f6c6c656374696e672f665a34394546785a33467736447976532f632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839252000, 1798857839252, 4952457839253, 324, 1, 4952457839253, 4952457839253, NULL, NULL, NULL, NULL, 1, 407, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tULLfnrOxtqF61OQ/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393230352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393230352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393230357d7d2c7b226174223a313739383835373833393230352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393134353030387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839409000, 1798857839409, 4952457839410, 373, 1, 4952457839410, 4952457839410, NULL, NULL, NULL, NULL, 1, 229, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393338332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383835373833393338332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839409000, 1798857839409, 3708910441886875, 374, 1, 3708910441886875, 3708910441886875, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-undo', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839239000, 1798857839239, 1798857839239, 55, 0, 1798857839239, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-51', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f626164222c226964223a2240737465702f6163636f756e74732f756e646f696e672f52647a6549457164384b4949614756522f6261642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839239000, 1798857839239, 1798857839239, 56, 0, 1798857839239, NULL, NULL, NULL, NULL, NULL, 0, 96, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-52', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f61222c226964223a2240737465702f6163636f756e74732f706172656e742f7877445f466f30634f6d4e6d6a4870512f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839295000, 1798857839295, 4952457839296, 327, 1, 4952457839296, 4952457839296, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393230392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393230383030312c2264656c61794d73223a3830377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839295000, 1798857839295, 4952457839296, 328, 1, 4952457839296, 4952457839296, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393230392c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393230383030322c2264656c61794d73223a3832307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839375000, 1798857839375, 1798857839375, 63, 0, 1798857839375, NULL, NULL, NULL, NULL, NULL, 0, 93, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-59', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d61702f6d30222c226964223a2240737465702f6163636f756e74732f6d61702f4974374852626d6f4f366c61626d74702f6d61702f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839599000, 1798857839599, 4952457839600, 413, 1, 4952457839600, 4952457839600, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/second-wait/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839599000, 1798857839599, 4952457839600, 414, 1, 4952457839600, 4952457839600, NULL, NULL, NULL, NULL, 1, 379, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393537372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383835373833393532372c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383835373833393537372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393537377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839606000, 1798857839606, 2587257839607, 417, 1, 2587257839607, 2587257839607, NULL, NULL, NULL, NULL, 1, 521, 1, 0, NULL, NULL, '@workflow/accounts', 'branches', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a302c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d2c7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393530333030312c2264656c61794d73223a3933357d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393037322c22746167223a226379485f4b65626d5957765452547a47222c22686973746f72794964223a226379485f4b65626d5957765452547a47222c226279746573223a313832392c226e65787450617274223a362c2277616b654174223a323538373235373833393537362c22656e7472794475654174223a313435373131303632383234313430382c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839606000, 1798857839606, 1798857859607, 416, 1, 1798857859607, 1798857859607, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839503001/last', 'delayed', 'branches', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393530333030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839606000, 1798857839606, 4164057839607, 418, 1, 4164057839607, 4164057839607, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839606000, 1798857839606, 4952457839607, 419, 1, 4952457839607, 4952457839607, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/g0cEsAVkY3P2EIpk/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393539332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393539337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839606000, 1798857839606, 1457110628176270, 420, 1, 1457110628176270, 1457110628176270, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/message', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839252000, 1798857839252, 4952457839253, 325, 1, 4952457839253, 4952457839253, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Jt2-KzTOPPf57DYu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393230352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393230352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393230352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383835373833393230367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 1798857839307, 58, 0, 1798857839307, NULL, NULL, NULL, NULL, NULL, 0, 100, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-54', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f61222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6379485f4b65626d5957765452547a472f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 1798857839307, 59, 0, 1798857839307, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-55', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227265737461727465642f61222c226964223a2240737465702f6163636f756e74732f7265737461727465642f45346f4f366a73627a734e36537970522f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839347000, 1798857839347, 1798857839347, 60, 0, 1798857839347, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-56', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f6d6964646c65222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6379485f4b65626d5957765452547a472f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839347000, 1798857839347, 1798857839347, 61, 0, 1798857839347, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-57', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d756e646f2f756e646f2d61222c226964223a2240737465702f6163636f756e74732f6661696c65642d756e646f2f75394765495875774770636b396b4d612f756e646f2d612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839361000, 1798857839361, 1798857839361, 62, 0, 1798857839361, NULL, NULL, NULL, NULL, NULL, 0, 108, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-58', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f756e646f2d63222c226964223a2240737465702f6163636f756e74732f756e646f696e672f52647a6549457164384b4949614756522f756e646f2d632f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839391000, 1798857839391, 1798857839391, 64, 0, 1798857839391, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-60', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d77616974732f68616e67222c226964223a2240737465702f6163636f756e74732f6265747765656e2d77616974732f4a74322d4b7a544f50506635374459752f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839437000, 1798857839437, 1798857839437, 65, 0, 1798857839437, NULL, NULL, NULL, NULL, NULL, 0, 120, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-61', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f61222c226964223a2240737465702f6163636f756e74732f72756e2d7877445f466f30634f6d4e6d6a4870512d312d302f35496f645734516431656c6361385f462f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839437000, 1798857839437, 1798857839437, 66, 0, 1798857839437, NULL, NULL, NULL, NULL, NULL, 0, 104, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-62', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22756e646f696e672f68616e67222c226964223a2240737465702f6163636f756e74732f756e646f696e672f52647a6549457164384b4949614756522f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839463000, 1798857839463, 1798857839463, 67, 0, 1798857839463, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-63', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22706172656e742f6368696c642f68616e67222c226964223a2240737465702f6163636f756e74732f72756e2d7877445f466f30634f6d4e6d6a4870512d312d302f35496f645734516431656c6361385f462f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839525000, 1798857839525, 4952457839526, 397, 1, 4952457839526, 4952457839526, NULL, NULL, NULL, NULL, 1, 309, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393438392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393438397d7d2c7b226174223a313739383835373833393438392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a302c226973416c6f6e6773696465223a747275657d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839542000, 1798857839542, 1798857839542, 68, 0, 1798857839542, NULL, NULL, NULL, NULL, NULL, 0, 110, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-64', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226272616e636865732f68616e67222c226964223a2240737465702f6163636f756e74732f6272616e636865732f6379485f4b65626d5957765452547a472f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839542000, 1798857839542, 1798857839542, 69, 0, 1798857839542, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-65', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f61222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f54324f78644378346e6670622d5975322f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839560000, 1798857839560, 1798857839560, 70, 0, 1798857839560, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-66', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f666c616b79222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f306132596164374e35446b5271694a642f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839585000, 1798857839585, 1798857839585, 71, 0, 1798857839585, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-67', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22726574726965642d696e2d666c696768742f68616e67222c226964223a2240737465702f6163636f756e74732f726574726965642d696e2d666c696768742f36704665324e72786e44396e6244646f2e312f68616e672f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839632000, 1798857839632, 1798857839632, 73, 0, 1798857839632, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-69', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a227365636f6e642d776169742f72656d696e64222c226964223a2240737465702f6163636f756e74732f7365636f6e642d776169742f54324f78644378346e6670622d5975322f72656d696e642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839632000, 1798857839632, 1798857839632, 74, 0, 1798857839632, NULL, NULL, NULL, NULL, NULL, 0, 98, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-70', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226d6573736167652f61222c226964223a2240737465702f6163636f756e74732f6d6573736167652f673063457341566b593350324549706b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839646000, 1798857839646, 4952457839647, 428, 1, 4952457839647, 4952457839647, NULL, NULL, NULL, NULL, 1, 228, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/g0cEsAVkY3P2EIpk/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393633322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393633322c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839646000, 1798857839646, 2587257839647, 431, 1, 2587257839647, 2587257839647, NULL, NULL, NULL, NULL, 1, 378, 1, 0, NULL, NULL, '@workflow/accounts', 'second-wait', 'delayed', 'second-wait', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393435362c22746167223a2254324f78644378346e6670622d597532222c22686973746f72794964223a2254324f78644378346e6670622d597532222c226279746573223a313432342c226e65787450617274223a362c2277616b654174223a323538373235373833393633322c22656e7472794475654174223a313435373131303632383139323235362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839646000, 1798857839646, 4952457839647, 430, 1, 4952457839647, 4952457839647, NULL, NULL, NULL, NULL, 1, 321, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393633322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2272656d696e64222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a72656d696e64227d7d7d2c7b226174223a313739383835373833393633322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f2332222c22696e646578223a332c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839672000, 1798857839672, 1798857839672, 4, 0, 1798857839672, NULL, NULL, NULL, NULL, NULL, 0, 36, 1, 0, NULL, NULL, 'transfers', '@step/accounts/message/g0cEsAVkY3P2EIpk/message/0', 'ready', NULL, NULL, NULL, NULL, '{"headers":{"millrace-run":"message"}}', '\x226d6573736167652f6d65737361676522', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839941000, 1798857839941, 4952457839942, 483, 1, 4952457839942, 4952457839942, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3xZI8Y-WLFF2aLW6/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393933322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393933327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839941000, 1798857839941, 1457110628132490, 484, 1, 1457110628132490, 1457110628132490, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839966000, 1798857839966, 1798857839966, 78, 0, 1798857839966, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-74', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22736c6565702f61222c226964223a2240737465702f6163636f756e74732f736c6565702f33785a4938592d574c464632614c57362f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840645000, 1798857840645, 4952457840646, 18, 1, 4952457840646, 4952457840646, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303631312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a322c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373834303631327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 4952457839308, 335, 1, 4952457839308, 4952457839308, NULL, NULL, NULL, NULL, 1, 511, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RdzeIEqd8KIIaGVR/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393233322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22626164222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839307000, 1798857839307, 2583010535089228, 336, 1, 2583010535089228, 2583010535089228, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/undoing', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839322000, 1798857839322, 2587257839323, 342, 1, 2587257839323, 2587257839323, NULL, NULL, NULL, NULL, 1, 594, 1, 0, NULL, NULL, '@workflow/accounts', 'run-uGMg73MlaktUm6JK-0-0', 'delayed', 'run-uGMg73MlaktUm6JK-0-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f6661696c65642d706172656e742f75474d6737334d6c616b74556d364a4b2f6368696c642f30222c227374617465223a226661696c6564222c22696e707574223a7b226e616d65223a226661696c6564222c2270617468223a226661696c65642d706172656e742f6368696c64227d2c22646967657374223a2248594b6e347246344978556d6a666d344565695562454f6141697042615754304f76482d39795430716777222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393032302c22746167223a2274554c4c666e724f7874714636314f51222c22686973746f72794964223a2274554c4c666e724f7874714636314f51222c226279746573223a313230392c226e65787450617274223a342c2277616b654174223a323538373235373833393237392c22656e7472794475654174223a333730383931303434313930303136302c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393237397d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839322000, 1798857839322, 4952457839323, 340, 1, 4952457839323, 4952457839323, NULL, NULL, NULL, NULL, 1, 569, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/tULLfnrOxtqF61OQ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393237392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393237392c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839322000, 1798857839322, 3708910441900204, 341, 1, 3708910441900204, 3708910441900204, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-uGMg73MlaktUm6JK-0-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 4952457839337, 343, 1, 4952457839337, 4952457839337, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/between-waits/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 4952457839337, 344, 1, 4952457839337, 4952457839337, NULL, NULL, NULL, NULL, 1, 377, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Jt2-KzTOPPf57DYu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393239362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a312c22756e74696c223a313739383835373833393230362c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a226e6f2076616c7565207761732073656e74206265666f7265206974732074696d656f7574227d7d7d2c7b226174223a313739383835373833393239362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393239367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839361000, 1798857839361, 2587257839362, 361, 1, 2587257839362, 2587257839362, NULL, NULL, NULL, NULL, 1, 520, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-parent', 'delayed', 'failed-parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a2275474d6737334d6c616b74556d364a4b222c22686973746f72794964223a2275474d6737334d6c616b74556d364a4b222c226279746573223a3437332c226e65787450617274223a322c2277616b654174223a323538373235373833393332332c22656e7472794475654174223a333730383931303434313839343532382c22756e72656164223a302c226661696c656453746570223a226368696c64222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226368696c645c22206661696c65643a20537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393332337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839371000, 1798857839371, 4952457839372, 363, 1, 4952457839372, 4952457839372, NULL, NULL, NULL, NULL, 1, 181, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393332382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d6964646c65227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839382000, 1798857839382, 4952457839383, 365, 1, 4952457839383, 4952457839383, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/Jt2-KzTOPPf57DYu/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393335302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393334393030312c2264656c61794d73223a3938387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839390000, 1798857839390, 4164057839391, 367, 1, 4164057839391, 4164057839391, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/run-xwD_Fo0cOmNmjHpQ-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 4952457839337, 347, 1, 4952457839337, 4952457839337, NULL, NULL, NULL, NULL, 1, 779, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/u9GeIXuwGpck9kMa/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393239362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393239362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d61222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393239367d7d2c7b226174223a313739383835373833393239362c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d61222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393239353030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 4952457839337, 349, 1, 4952457839337, 4952457839337, NULL, NULL, NULL, NULL, 1, 442, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393238362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393238362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393238367d7d2c7b226174223a313739383835373833393238362c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393230383030312c2264656c61794d73223a3934357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 2587257839337, 351, 1, 2587257839337, 2587257839337, NULL, NULL, NULL, NULL, 1, 451, 1, 0, NULL, NULL, '@workflow/accounts', 'restarted', 'delayed', 'restarted', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a7b226669727374223a226f6c643a6669727374227d2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a2245346f4f366a73627a734e3653797052222c22686973746f72794964223a227755313063614676547155484e38444b222c226279746573223a3634312c226e65787450617274223a372c2277616b654174223a323538373235373833393238362c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a302c22666972737450617274223a332c22656d69747465644279746573223a302c227265737461727465644174223a313739383835373833393038337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839336000, 1798857839336, 4952457839337, 350, 1, 4952457839337, 4952457839337, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/wU10caFvTqUHN8DK/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393238362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393238362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393238362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839349000, 1798857839349, 1798857899350, 354, 1, 1798857899350, 1798857899350, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', 'parent', 'delayed', 'parent', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383835373839393332332c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383835373833393035352c22746167223a227877445f466f30634f6d4e6d6a487051222c22686973746f72794964223a227877445f466f30634f6d4e6d6a487051222c226279746573223a3631302c226e65787450617274223a342c2277616b654174223a313739383835373839393332332c22656e7472794475654174223a313435373131303632383234333538342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839349000, 1798857839349, 4952457839350, 353, 1, 4952457839350, 4952457839350, NULL, NULL, NULL, NULL, 1, 147, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/xwD_Fo0cOmNmjHpQ/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393332332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a312c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839349000, 1798857839349, 4952457839350, 356, 1, 4952457839350, 4952457839350, NULL, NULL, NULL, NULL, 1, 267, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RdzeIEqd8KIIaGVR/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393332332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393332337d7d2c7b226174223a313739383835373833393332332c2274797065223a22617474656d70746564222c226e616d65223a22756e646f2d63222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393332323030332c2264656c61794d73223a3935387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839361000, 1798857839361, 4952457839362, 359, 1, 4952457839362, 4952457839362, NULL, NULL, NULL, NULL, 1, 331, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/uGMg73MlaktUm6JK/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393332332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a226368696c64222c22696e646578223a302c226b696e64223a22776f726b666c6f77222c227175657565223a2240776f726b666c6f772f6163636f756e7473222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d7d7d2c7b226174223a313739383835373833393332332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839361000, 1798857839361, 3708910441894567, 360, 1, 3708910441894567, 3708910441894567, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-parent', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839390000, 1798857839390, 4952457839391, 368, 1, 4952457839391, 4952457839391, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5IodW4Qd1elca8_F/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393335302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393335307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839390000, 1798857839390, 1457110628205993, 369, 1, 1457110628205993, 1457110628205993, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/run-xwD_Fo0cOmNmjHpQ-1-0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839409000, 1798857839409, 2587257839410, 375, 1, 2587257839410, 2587257839410, NULL, NULL, NULL, NULL, 1, 530, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-undo', 'delayed', 'failed-undo', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383938332c22746167223a2275394765495875774770636b396b4d61222c22686973746f72794964223a2275394765495875774770636b396b4d61222c226279746573223a323039392c226e65787450617274223a362c2277616b654174223a323538373235373833393338332c22656e7472794475654174223a333730383931303434313838363834382c22756e72656164223a302c226661696c656453746570223a22626164222c22756e646f4661696c6564223a5b22666c616b79225d2c22756e646f526561736f6e73223a7b22666c616b79223a224572726f723a2062726f6b656e227d2c22686173556e646f6e65223a747275652c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393338337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839429000, 1798857839429, 4952457839430, 376, 1, 4952457839430, 4952457839430, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5IodW4Qd1elca8_F/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393430312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393430303030322c2264656c61794d73223a3838387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839429000, 1798857839429, 1798857859430, 377, 1, 1798857859430, 1798857859430, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839400003/last', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393430303030332c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839429000, 1798857839429, 4952457839430, 378, 1, 4952457839430, 4952457839430, NULL, NULL, NULL, NULL, 1, 435, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/RdzeIEqd8KIIaGVR/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393430312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22756e646f2d63222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65227d7d7d2c7b226174223a313739383835373833393430312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393430317d7d2c7b226174223a313739383835373833393430312c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393430303030332c2264656c61794d73223a3939377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839429000, 1798857839429, 2587257839430, 379, 1, 2587257839430, 2587257839430, NULL, NULL, NULL, NULL, 1, 634, 1, 0, NULL, NULL, '@workflow/accounts', 'undoing', 'delayed', 'undoing', NULL, NULL, NULL, NULL, '\x7b227374617465223a22756e646f696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c226973556e646f223a747275652c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393430303030332c2264656c61794d73223a3939377d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393033322c22746167223a2252647a6549457164384b494961475652222c22686973746f72794964223a2252647a6549457164384b494961475652222c226279746573223a313630302c226e65787450617274223a352c2277616b654174223a323538373235373833393430312c22656e7472794475654174223a323538333031303533353038393135322c22756e72656164223a302c226661696c656453746570223a22626164222c22656e64696e67223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c226261645c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22686173556e646f6e65223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839441000, 1798857839441, 4952457839442, 380, 1, 4952457839442, 4952457839442, NULL, NULL, NULL, NULL, 1, 51, 1, 0, NULL, NULL, '@workflow/accounts', '@step/accounts/map/It7HRbmoO6labmtp/map/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6d30222c226973436f756e746564223a747275657d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839441000, 1798857839441, 1798857899442, 381, 1, 1798857899442, 1798857899442, NULL, NULL, NULL, NULL, 1, 469, 1, 0, NULL, NULL, '@workflow/accounts', 'map', 'delayed', 'map', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d6170222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a332c2273746f707341744661696c757265223a747275652c2273656e74223a332c22656e646564223a312c226279746573223a33342c22636865636b6564223a312c226168656164223a31367d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383835373839393430312c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383835373833383938332c22746167223a224974374852626d6f4f366c61626d7470222c22686973746f72794964223a224974374852626d6f4f366c61626d7470222c226279746573223a3636392c226e65787450617274223a342c2277616b654174223a313739383835373839393430312c22656e7472794475654174223a313435373131303632383235323830302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839449000, 1798857839449, 2587257839450, 383, 1, 2587257839450, 2587257839450, NULL, NULL, NULL, NULL, 1, 422, 1, 0, NULL, NULL, '@workflow/accounts', 'between-waits', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393334393030312c2264656c61794d73223a3938387d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393031312c22746167223a224a74322d4b7a544f5050663537445975222c22686973746f72794964223a224a74322d4b7a544f5050663537445975222c226279746573223a313130322c226e65787450617274223a352c2277616b654174223a323538373235373833393432382c22656e7472794475654174223a313435373131303632383234393231362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839449000, 1798857839449, 1798857859450, 382, 1, 1798857859450, 1798857859450, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839349001/last', 'delayed', 'between-waits', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393334393030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839456000, 1798857839456, 4952457839457, 385, 1, 4952457839457, 4952457839457, NULL, NULL, NULL, NULL, 1, 476, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/5IodW4Qd1elca8_F/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393433352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393433352c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393433352c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393433357d7d2c7b226174223a313739383835373833393433352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393430303030322c2264656c61794d73223a3937327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839493000, 1798857839493, 4952457839494, 388, 1, 4952457839494, 4952457839494, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/branches/vote/KpzmHj1t3sS2-2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839493000, 1798857839493, 4952457839494, 389, 1, 4952457839494, 4952457839494, NULL, NULL, NULL, NULL, 1, 483, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393437362c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6272616e636865732f766f74652f4b707a6d486a3174337353322d32222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393437362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a322c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6272616e636865732f766f74652f4b707a6d486a3174337353322d32227d7d2c7b226174223a313739383835373833393437362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393437367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839617000, 1798857839617, 4952457839618, 422, 1, 4952457839618, 4952457839618, NULL, NULL, NULL, NULL, 1, 179, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393539322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6c656674227d7d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839626000, 1798857839626, 4952457839627, 424, 1, 4952457839627, 4952457839627, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393630372c2274797065223a22617474656d70746564222c226e616d65223a2272656d696e64222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393630363030312c2264656c61794d73223a3932317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839626000, 1798857839626, 4952457839627, 425, 1, 4952457839627, 4952457839627, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/g0cEsAVkY3P2EIpk/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393630372c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393630363030322c2264656c61794d73223a3938337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839636000, 1798857839636, 2587257839637, 427, 1, 2587257839637, 2587257839637, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', 'retried-in-flight', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393535343030312c2264656c61794d73223a3832397d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383537352c22746167223a2236704665324e72786e44396e6244646f222c22686973746f72794964223a2236704665324e72786e44396e6244646f222c226279746573223a333035362c226e65787450617274223a31312c2277616b654174223a323538373235373833393632382c22656e7472794475654174223a313435373131303632383330353032342c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839636000, 1798857839636, 1798857859637, 426, 1, 1798857859637, 1798857859637, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839554001/last', 'delayed', 'retried-in-flight', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393535343030312c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839707000, 1798857839707, 1798857839707, 75, 0, 1798857839707, NULL, NULL, NULL, NULL, NULL, 0, 125, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-71', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f7269676874222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f306132596164374e35446b5271694a642f7265636f726423322f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839493000, 1798857839493, 4164057839494, 391, 1, 4164057839494, 4164057839494, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839493000, 1798857839493, 4952457839494, 392, 1, 4952457839494, 4952457839494, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393437362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393437367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839493000, 1798857839493, 1457110628192274, 393, 1, 1457110628192274, 1457110628192274, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/second-wait', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839534000, 1798857839534, 2587257839535, 401, 1, 2587257839535, 2587257839535, NULL, NULL, NULL, NULL, 1, 517, 1, 0, NULL, NULL, '@workflow/accounts', 'run-xwD_Fo0cOmNmjHpQ-1-0', 'delayed', 'run-xwD_Fo0cOmNmjHpQ-1-0', NULL, NULL, NULL, NULL, '\x7b22706172656e74223a2240737465702f6163636f756e74732f706172656e742f7877445f466f30634f6d4e6d6a4870512f6368696c642f30222c227374617465223a2272756e6e696e67222c22696e707574223a7b226e616d65223a22696e2d666c69676874222c2270617468223a22706172656e742f6368696c64227d2c22646967657374223a224452566b686a527a467244736957727468516f62644d7976754a69394c6d575578504d5355486d57514a67222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a302c22617474656d7074223a312c2272756e6e696e67223a7b2267726f7570223a313739383835373833393430303030322c2264656c61794d73223a3937327d7d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393334392c22746167223a2235496f645734516431656c6361385f46222c22686973746f72794964223a2235496f645734516431656c6361385f46222c226279746573223a3731312c226e65787450617274223a332c2277616b654174223a323538373235373833393530342c22656e7472794475654174223a313435373131303632383230353935322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839534000, 1798857839534, 1798857859535, 400, 1, 1798857859535, 1798857859535, NULL, NULL, NULL, NULL, 1, 53, 1, 0, NULL, NULL, '@workflow/accounts', '@run/attempts/1798857839400002/last', 'delayed', 'run-xwD_Fo0cOmNmjHpQ-1-0', NULL, NULL, NULL, NULL, '\x7b2267726f7570223a313739383835373833393430303030322c2269734c617374223a747275652c2275706461746573223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839534000, 1798857839534, 4952457839535, 402, 1, 4952457839535, 4952457839535, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cyH_KebmYWvTRTzG/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393530342c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393530333030312c2264656c61794d73223a3933357d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839534000, 1798857839534, 4952457839535, 403, 1, 4952457839535, 4952457839535, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393530342c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393530333030322c2264656c61794d73223a3937317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839542000, 1798857839542, 4952457839543, 404, 1, 4952457839543, 4952457839543, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/retried-in-flight/vote/KpzmHj1t3sS2-3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839542000, 1798857839542, 4952457839543, 405, 1, 4952457839543, 4952457839543, NULL, NULL, NULL, NULL, 1, 502, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393530342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f4b707a6d486a3174337353322d33222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393530342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f726574726965642d696e2d666c696768742f766f74652f4b707a6d486a3174337353322d33227d7d2c7b226174223a313739383835373833393530342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2268616e67222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393530347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839554000, 1798857839554, 4952457839555, 407, 1, 4952457839555, 4952457839555, NULL, NULL, NULL, NULL, 1, 93, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393533352c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393533343030317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839559000, 1798857839559, 4952457839560, 408, 1, 4952457839560, 4952457839560, NULL, NULL, NULL, NULL, 1, 388, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/T2OxdCx4nfpb-Yu2/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393532362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393532362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393532362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383835373833393532377d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839576000, 1798857839576, 4952457839577, 410, 1, 4952457839577, 4952457839577, NULL, NULL, NULL, NULL, 1, 106, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/6pFe2NrxnD9nbDdo/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393535352c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393535343030312c2264656c61794d73223a3832397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839581000, 1798857839581, 4952457839582, 411, 1, 4952457839582, 4952457839582, NULL, NULL, NULL, NULL, 1, 765, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393535362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393535362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f7264222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393535367d7d2c7b226174223a313739383835373833393535362c2274797065223a22617474656d70746564222c226e616d65223a227265636f7264222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393533343030312c2264656c61794d73223a3832317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839592000, 1798857839592, 1798857839592, 72, 0, 1798857839592, NULL, NULL, NULL, NULL, NULL, 0, 122, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-68', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d6272616e636865732f6c656674222c226964223a2240737465702f6163636f756e74732f6661696c65642d6272616e636865732f306132596164374e35446b5271694a642f7265636f72642f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839772000, 1798857839772, 1798857839772, 76, 0, 1798857839772, NULL, NULL, NULL, NULL, NULL, 0, 126, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-72', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226661696c65642d616761696e2f666c616b792d746f6f222c226964223a2240737465702f6163636f756e74732f6661696c65642d616761696e2f6f78353241795f6c5162724a7057792d2e312f666c616b792d746f6f2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839835000, 1798857839835, 4952457839836, 470, 1, 4952457839836, 4952457839836, NULL, NULL, NULL, NULL, 1, 59, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/changed-in-loop/vote/KpzmHj1t3sS2-6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a6e756c6c2c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839835000, 1798857839835, 4952457839836, 471, 1, 4952457839836, 4952457839836, NULL, NULL, NULL, NULL, 1, 558, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393832342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4b707a6d486a3174337353322d36222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393832342c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f74652332222c22696e646578223a332c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6368616e6765642d696e2d6c6f6f702f766f74652f4b707a6d486a3174337353322d36227d7d2c7b226174223a313739383835373833393832342c2274797065223a226368616e676564222c226e616d65223a2266656573222c22706f736974696f6e223a393030373139393235343734303939317d2c7b226174223a313739383835373833393832342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393832347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839849000, 1798857839849, 1798857839849, 77, 0, 1798857839849, NULL, NULL, NULL, NULL, NULL, 0, 123, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-73', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226368616e6765642d696e2d6c6f6f702f6672656532222c226964223a2240737465702f6163636f756e74732f6368616e6765642d696e2d6c6f6f702f566e656c47684a48667931612d7877772f6672656523332f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839899000, 1798857839899, 4952457839900, 477, 1, 4952457839900, 4952457839900, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/blocked/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839899000, 1798857839899, 4952457839900, 478, 1, 4952457839900, 4952457839900, NULL, NULL, NULL, NULL, 1, 265, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/yIfKQQGRo7tpJArP/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393838372c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f626c6f636b65642f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383835373833393838372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f626c6f636b65642f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839899000, 1798857839899, 894160674910477, 479, 1, 894160674910477, 894160674910477, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/blocked', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839672000, 1798857839672, 1798857899673, 434, 1, 1798857899673, 1798857899673, NULL, NULL, NULL, NULL, 1, 417, 1, 0, NULL, NULL, '@workflow/accounts', 'message', 'delayed', 'message', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a312c22656e646564223a307d5d2c2274696d657273223a7b22636865636b223a7b226174223a313739383835373839393635372c2270617573654d73223a36303030307d7d2c22737461727465644174223a313739383835373833393538312c22746167223a22673063457341566b593350324549706b222c22686973746f72794964223a22673063457341566b593350324549706b222c226279746573223a3630302c226e65787450617274223a342c2277616b654174223a313739383835373839393635372c22656e7472794475654174223a313435373131303632383137363235362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839672000, 1798857839672, 4952457839673, 433, 1, 4952457839673, 4952457839673, NULL, NULL, NULL, NULL, 1, 137, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/g0cEsAVkY3P2EIpk/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393635372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226d657373616765222c22696e646578223a312c226b696e64223a227175657565222c227175657565223a227472616e7366657273222c22746f74616c223a312c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839686000, 1798857839686, 4952457839687, 435, 1, 4952457839687, 4952457839687, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-branches/vote/KpzmHj1t3sS2-4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839686000, 1798857839686, 4952457839687, 436, 1, 4952457839687, 4952457839687, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/4', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393638302c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f4b707a6d486a3174337353322d34222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393638302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c226973416c6f6e6773696465223a747275652c2276616c75654964223a224072756e2f706f737465642f6661696c65642d6272616e636865732f766f74652f4b707a6d486a3174337353322d34227d7d2c7b226174223a313739383835373833393638302c2274797065223a22626567616e222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393638307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839702000, 1798857839702, 4952457839703, 439, 1, 4952457839703, 4952457839703, NULL, NULL, NULL, NULL, 1, 110, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393639322c2274797065223a22617474656d70746564222c226e616d65223a227265636f72642332222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393639313030312c2264656c61794d73223a3835307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839702000, 1798857839702, 4164057839703, 440, 1, 4164057839703, 4164057839703, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839702000, 1798857839702, 4952457839703, 441, 1, 4952457839703, 4952457839703, NULL, NULL, NULL, NULL, 1, 146, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3XVY319_LPN3Zw9n/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393639322c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839702000, 1798857839702, 1457110628162187, 442, 1, 1457110628162187, 1457110628162187, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/posts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 2587257839781, 465, 1, 2587257839781, 2587257839781, NULL, NULL, NULL, NULL, 1, 525, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-again', 'delayed', 'failed-again', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383537352c22746167223a226f78353241795f6c5162724a7057792d222c22686973746f72794964223a226f78353241795f6c5162724a7057792d222c226279746573223a333632342c226e65787450617274223a31322c2277616b654174223a323538373235373833393737322c22656e7472794475654174223a333730383931303434313833373035362c22756e72656164223a302c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c2272657472696573223a312c22656d69747465644279746573223a302c226661696c656453746570223a22666c616b792d746f6f222c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b792d746f6f5c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393737327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 4952457839781, 463, 1, 4952457839781, 4952457839781, NULL, NULL, NULL, NULL, 1, 585, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393737322c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d2c22737461636b223a22617420616374202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f62616e6b2e6a733a3137363a3930295c6e61742070726f636573732e70726f636573735469636b73416e6452656a656374696f6e7320286e6f64653a696e7465726e616c2f70726f636573732f7461736b5f7175657565733a39353a35295c6e6174206173796e63202372756e202866696c653a2f2f2f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f5f2f6368756e6b2d4b4737574a43434a2e6a733a343537333a323229227d7d7d2c7b226174223a313739383835373833393737322c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 3708910441837065, 464, 1, 3708910441837065, 3708910441837065, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-again', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 4952457839781, 466, 1, 4952457839781, 4952457839781, NULL, NULL, NULL, NULL, 1, 67, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread too', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e7265616420746f6f222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 4952457839781, 467, 1, 4952457839781, 4952457839781, NULL, NULL, NULL, NULL, 1, 112, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3XVY319_LPN3Zw9n/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393737342c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e7265616420746f6f222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839780000, 1798857839780, 2587257839781, 468, 1, 2587257839781, 2587257839781, NULL, NULL, NULL, NULL, 1, 375, 1, 0, NULL, NULL, '@workflow/accounts', 'posts', 'delayed', 'posts', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393639312c22746167223a22335856593331395f4c504e335a77396e222c22686973746f72794964223a22335856593331395f4c504e335a77396e222c226279746573223a3937392c226e65787450617274223a342c2277616b654174223a323538373235373833393737342c22656e7472794475654174223a313435373131303632383136323137362c22756e72656164223a327d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839845000, 1798857839845, 4952457839846, 473, 1, 4952457839846, 4952457839846, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393834302c2274797065223a22617474656d70746564222c226e616d65223a22667265652333222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393833393030312c2264656c61794d73223a3936347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839853000, 1798857839853, 2587257839854, 475, 1, 2587257839854, 2587257839854, NULL, NULL, NULL, NULL, 1, 385, 1, 0, NULL, NULL, '@workflow/accounts', 'changed-in-loop', 'delayed', 'changed-in-loop', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833383433312c22746167223a22566e656c47684a48667931612d787777222c22686973746f72794964223a22566e656c47684a48667931612d787777222c226279746573223a323536392c226e65787450617274223a392c2277616b654174223a323538373235373833393834382c22656e7472794475654174223a313435373131303632383332333435362c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839853000, 1798857839853, 4952457839854, 474, 1, 4952457839854, 4952457839854, NULL, NULL, NULL, NULL, 1, 327, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/VnelGhJHfy1a-xww/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393834382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22667265652333222c22696e646578223a342c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a6672656532227d7d7d2c7b226174223a313739383835373833393834382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22766f74652333222c22696e646578223a352c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839941000, 1798857839941, 4164057839942, 482, 1, 4164057839942, 4164057839942, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/sleep', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839710000, 1798857839710, 2587257839711, 447, 1, 2587257839711, 2587257839711, NULL, NULL, NULL, NULL, 1, 487, 1, 0, NULL, NULL, '@workflow/accounts', 'failed-branches', 'delayed', 'failed-branches', NULL, NULL, NULL, NULL, '\x7b227374617465223a226661696c6564222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393438312c22746167223a22306132596164374e35446b5271694a64222c22686973746f72794964223a22306132596164374e35446b5271694a64222c226279746573223a323233372c226e65787450617274223a372c2277616b654174223a323538373235373833393730332c22656e7472794475654174223a333730383931303434313834353838382c22756e72656164223a302c226661696c656453746570223a22666c616b79222c22756e646f4661696c6564223a5b5d2c22756e646f526561736f6e73223a7b7d2c22656e64223a7b227374617465223a226661696c6564222c22726561736f6e223a22537465704572726f723a2073746570205c22666c616b795c22206661696c65643a204572726f723a2062726f6b656e222c226361757365223a7b226e616d65223a224572726f72222c226d657373616765223a2262726f6b656e227d7d2c22656e6465644174223a313739383835373833393730337d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839710000, 1798857839710, 4952457839711, 445, 1, 4952457839711, 4952457839711, NULL, NULL, NULL, NULL, 1, 238, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/0a2Yad7N5DkRqiJd/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393730332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a227265636f72642332222c22696e646578223a332c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a7269676874227d7d7d2c7b226174223a313739383835373833393730332c2274797065223a2266696e6973686564222c227374617465223a226661696c6564227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839710000, 1798857839710, 3708910441845896, 446, 1, 3708910441845896, 3708910441845896, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/failed-branches', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839753000, 1798857839753, 4952457839754, 451, 1, 4952457839754, 4952457839754, NULL, NULL, NULL, NULL, 1, 62, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/taken', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2274616b656e222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839753000, 1798857839753, 4952457839754, 452, 1, 4952457839754, 4952457839754, NULL, NULL, NULL, NULL, 1, 431, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3XVY319_LPN3Zw9n/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393734312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393734312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a302c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f706f7374732f766f74652f74616b656e227d7d2c7b226174223a313739383835373833393734312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839753000, 1798857839753, 4952457839754, 454, 1, 4952457839754, 4952457839754, NULL, NULL, NULL, NULL, 1, 66, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/failed-again/vote/KpzmHj1t3sS2-5', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839753000, 1798857839753, 4952457839754, 455, 1, 4952457839754, 4952457839754, NULL, NULL, NULL, NULL, 1, 497, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393734312c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f4b707a6d486a3174337353322d35222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d2c7b226174223a313739383835373833393734312c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22766f7465222c22696e646578223a332c2272657472696573223a312c226b696e64223a2272656365697665222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22766f7465222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f706f737465642f6661696c65642d616761696e2f766f74652f4b707a6d486a3174337353322d35227d7d2c7b226174223a313739383835373833393734312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b792d746f6f222c22696e646578223a342c2272657472696573223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393734317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839765000, 1798857839765, 4952457839766, 458, 1, 4952457839766, 4952457839766, NULL, NULL, NULL, NULL, 1, 63, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/unread', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a22756e72656164222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839765000, 1798857839765, 4952457839766, 459, 1, 4952457839766, 4952457839766, NULL, NULL, NULL, NULL, 1, 108, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3XVY319_LPN3Zw9n/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393736322c2274797065223a227265636569766564222c226964223a224072756e2f706f737465642f706f7374732f766f74652f756e72656164222c226e616d65223a22766f7465222c226b696e64223a2272656365697665227d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839765000, 1798857839765, 4952457839766, 461, 1, 4952457839766, 4952457839766, NULL, NULL, NULL, NULL, 1, 97, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/ox52Ay_lQbrJpWy-/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393736322c2274797065223a22617474656d70746564222c226e616d65223a22666c616b792d746f6f222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393736313030327d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840040000, 1798857840040, 1798857840040, 80, 0, 1798857840040, NULL, NULL, NULL, NULL, NULL, 0, 124, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-76', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f666c616b79222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6344366e51552d4c314841574b5466552f666c616b792f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840105000, 1798857840105, 4952457840106, 504, 1, 4952457840106, 4952457840106, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3OqcdNmCEEehG1mr/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303039362c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303039353030312c2264656c61794d73223a3835307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840138000, 1798857840138, 3375657840139, 508, 1, 3375657840139, 3375657840139, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840138000, 1798857840138, 4952457840139, 509, 1, 4952457840139, 4952457840139, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/glUurHabgdBOWimu/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303133342c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303133347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840138000, 1798857840138, 1457110628106245, 510, 1, 1457110628106245, 1457110628106245, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/checkpoints', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840144000, 1798857840138, 1798857840138, 511, 1, 1798857840138, 1798857860145, 1798857840144001, 1798857840144, NULL, NULL, 1, 402, 1, 1, NULL, false, '@workflow/accounts', 'checkpoints', 'claimed', 'checkpoints', NULL, 'yOKZ0hmjB0_F9uNZ.1798857840144001', 'vm:10159', NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303133347d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373834303132382c22746167223a22676c5575724861626764424f57696d75222c22686973746f72794964223a22676c5575724861626764424f57696d75222c226279746573223a3133392c22616c6c6f7773436865636b706f696e7473223a747275652c226e65787450617274223a312c2277616b654174223a313739383835373834303133342c22656e7472794475654174223a313435373131303632383130363234302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839961000, 1798857839961, 4952457839962, 486, 1, 4952457839962, 4952457839962, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3xZI8Y-WLFF2aLW6/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393935322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373833393935313030312c2264656c61794d73223a3936317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840000000, 1798857840000, 4164057840001, 490, 1, 4164057840001, 4164057840001, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840000000, 1798857840000, 4952457840001, 491, 1, 4952457840001, 4952457840001, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cD6nQU-L1HAWKTfU/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393939332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373833393939337d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840000000, 1798857840000, 1457110628124552, 492, 1, 1457110628124552, 1457110628124552, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/between-attempts', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840026000, 1798857840026, 1798857840026, 79, 0, 1798857840026, NULL, NULL, NULL, NULL, NULL, 0, 116, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-75', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226265747765656e2d617474656d7074732f61222c226964223a2240737465702f6163636f756e74732f6265747765656e2d617474656d7074732f6344366e51552d4c314841574b5466552f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840034000, 1798857840034, 4952457840035, 496, 1, 4952457840035, 4952457840035, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cD6nQU-L1HAWKTfU/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303032382c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373834303032382c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373834303032382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303032387d7d2c7b226174223a313739383835373834303032382c2274797065223a22617474656d70746564222c226e616d65223a22666c616b79222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303031323030322c2264656c61794d73223a3834317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846390000, 1798857840034, 1798857840235, 495, 1, 1798857840235, NULL, NULL, NULL, NULL, NULL, 1, 537, 1, 0, NULL, NULL, '@workflow/accounts', 'blocked', 'ready', 'blocked', 'blocked', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383835373834303231332c2270617573654d73223a3230307d7d2c22737461727465644174223a313739383835373833383336362c22746167223a227949664b515147526f3774704a417250222c22686973746f72794964223a227949664b515147526f3774704a417250222c226279746573223a3932382c226e65787450617274223a342c2277616b654174223a313739383835373834303231332c22656e7472794475654174223a3839343136303637343931303436342c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c22626c6f636b65645c222068617320626567756e2073746570205c22615c222c20776869636820746869732076657273696f6e206f662074686520776f726b666c6f7720646f6573206e6f7420726561636820696e207468652073616d65207761792e205468652072756e20776169747320666f7220697473206f6c6420636f64652c206f7220666f7220612063616e63656c2e2072756e2e6368616e6765642829206c657473206f6e652066756e6374696f6e20736572766520626f7468227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857839971000, 1798857839971, 4952457839972, 487, 1, 4952457839972, 4952457839972, NULL, NULL, NULL, NULL, 1, 373, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3xZI8Y-WLFF2aLW6/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373833393936362c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373833393936362c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373833393936362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383835373834343936367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840021000, 1798857840021, 4952457840022, 494, 1, 4952457840022, 4952457840022, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cD6nQU-L1HAWKTfU/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303031332c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303031323030322c2264656c61794d73223a3835307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840050000, 1798857840050, 4952457840051, 497, 1, 4952457840051, 4952457840051, NULL, NULL, NULL, NULL, 1, 129, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/cD6nQU-L1HAWKTfU/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303034332c2274797065223a227265717565756564222c226e616d65223a22666c616b79222c22617474656d7074223a312c22686f77223a226661696c6564222c22726561736f6e223a224572726f723a2062726f6b656e222c226475654174223a313739383835373834353034337d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840086000, 1798857840086, 4164057840087, 500, 1, 4164057840087, 4164057840087, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/open/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840086000, 1798857840086, 4952457840087, 501, 1, 4952457840087, 4952457840087, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3OqcdNmCEEehG1mr/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303038312c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303038317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840086000, 1798857840086, 1457110628113158, 502, 1, 1457110628113158, 1457110628113158, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/accounts', '@run/index/timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840109000, 1798857840109, 1798857840109, 81, 0, 1798857840109, NULL, NULL, NULL, NULL, NULL, 0, 102, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-77', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2274696d65642d6f75742f61222c226964223a2240737465702f6163636f756e74732f74696d65642d6f75742f334f7163644e6d434545656847316d722f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840112000, 1798857840112, 1798857900080, 506, 1, 1798857900080, 1798857900080, NULL, NULL, NULL, NULL, 1, 420, 1, 0, NULL, NULL, '@workflow/accounts', 'timed-out', 'delayed', 'timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d5d2c2274696d657273223a7b7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383835373834303037342c2274696d65734f75744174223a313739383835373930303037342c22746167223a22334f7163644e6d434545656847316d72222c22686973746f72794964223a22334f7163644e6d434545656847316d72222c226279746573223a3630322c226e65787450617274223a332c2277616b654174223a313739383835373930303037342c22656e7472794475654174223a313435373131303632383131333135322c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840112000, 1798857840112, 4952457840113, 505, 1, 4952457840113, 4952457840113, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/3OqcdNmCEEehG1mr/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303130372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373834303130372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373834303130372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840150000, 1798857840150, 4952457840151, 512, 1, 4952457840151, 4952457840151, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/glUurHabgdBOWimu/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303134352c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303134343030312c2264656c61794d73223a3930317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840153000, 1798857840153, 1798857840153, 82, 0, 1798857840153, NULL, NULL, NULL, NULL, NULL, 0, 106, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-78', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f61222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f676c5575724861626764424f57696d752f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840157000, 1798857840157, 4952457840158, 513, 1, 4952457840158, 4952457840158, NULL, NULL, NULL, NULL, 1, 478, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/glUurHabgdBOWimu/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303135332c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373834303135332c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373834303135332c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303135337d7d2c7b226174223a313739383835373834303135332c2274797065223a22617474656d70746564222c226e616d65223a22717569636b222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303134343030312c2264656c61794d73223a3939347d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840160000, 1798857840160, 1798857840160, 83, 0, 1798857840160, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-79', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f717569636b222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f676c5575724861626764424f57696d752f717569636b2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840162000, 1798857840162, 4952457840163, 514, 1, 4952457840163, 4952457840163, NULL, NULL, NULL, NULL, 1, 427, 1, 0, NULL, NULL, '@workflow/accounts', '@run/history/glUurHabgdBOWimu/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303135392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22717569636b222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a717569636b227d7d7d2c7b226174223a313739383835373834303135392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a226b696c6c222c22696e646578223a322c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303135397d7d2c7b226174223a313739383835373834303135392c2274797065223a22617474656d70746564222c226e616d65223a226b696c6c222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303134343030312c2264656c61794d73223a3936367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840166000, 1798857840166, 1798857840166, 84, 0, 1798857840166, NULL, NULL, NULL, NULL, NULL, 0, 112, 1, 0, NULL, NULL, 'ledger', 'x0F0mkP904s6-80', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a22636865636b706f696e74732f6b696c6c222c226964223a2240737465702f6163636f756e74732f636865636b706f696e74732f676c5575724861626764424f57696d752f6b696c6c2f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846390000, 1798857840050, 1798857845051, 498, 1, 1798857845051, NULL, NULL, NULL, NULL, NULL, 1, 393, 1, 0, NULL, NULL, '@workflow/accounts', 'between-attempts', 'ready', 'between-attempts', 'between-attempts', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a22666c616b79222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834353034332c22617474656d7074223a317d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393938352c22746167223a226344366e51552d4c314841574b546655222c22686973746f72794964223a226344366e51552d4c314841574b546655222c226279746573223a3834302c226e65787450617274223a342c2277616b654174223a313739383835373834353034332c22656e7472794475654174223a313435373131303632383132343534342c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840752000, 1798857840752, 4952457840753, 21, 1, 4952457840753, 4952457840753, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/6', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303639302c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303638393030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840782000, 1798857840782, 1798857840782, 85, 0, 1798857840782, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'QNKUiS3h0xz7-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a332c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840852000, 1798857840852, 4164057840853, 2, 1, 4164057840853, 4164057840853, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840852000, 1798857840852, 4952457840853, 3, 1, 4952457840853, 4952457840853, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/sJ48a582MNVZ6DBk/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303833362c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303833367d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840866000, 1798857840866, 4952457840867, 6, 1, 4952457840867, 4952457840867, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/sJ48a582MNVZ6DBk/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303836312c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303836303030312c2264656c61794d73223a3934387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840870000, 1798857840870, 1798857840870, 86, 0, 1798857840870, NULL, NULL, NULL, NULL, NULL, 0, 94, 1, 0, NULL, NULL, 'ledger', 'QNKUiS3h0xz7-2', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2f61222c226964223a2240737465702f6c657468616c2f6c657468616c2f734a3438613538324d4e565a3644426b2f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840878000, 1798857840878, 4952457840879, 7, 1, 4952457840879, 4952457840879, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/sJ48a582MNVZ6DBk/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303836392c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373834303836392c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373834303836392c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840915000, 1798857840915, 4164057840916, 10, 1, 4164057840916, 4164057840916, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/open/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840915000, 1798857840915, 4952457840916, 11, 1, 4952457840916, 4952457840916, NULL, NULL, NULL, NULL, 1, 141, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/Q3Sgb2VyminhvlZ4/0', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303930382c2274797065223a22626567616e222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c226475654174223a313739383835373834303930387d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840931000, 1798857840931, 4952457840932, 14, 1, 4952457840932, 4952457840932, NULL, NULL, NULL, NULL, 1, 103, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/Q3Sgb2VyminhvlZ4/1', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303932322c2274797065223a22617474656d70746564222c226e616d65223a2261222c2272756e6e696e67223a7b2267726f7570223a313739383835373834303932313030312c2264656c61794d73223a3830397d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840935000, 1798857840935, 1798857840935, 87, 0, 1798857840935, NULL, NULL, NULL, NULL, NULL, 0, 114, 1, 0, NULL, NULL, 'ledger', 'QNKUiS3h0xz7-3', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a226c657468616c2d74696d65642d6f75742f61222c226964223a2240737465702f6c657468616c2f6c657468616c2d74696d65642d6f75742f51335367623256796d696e68766c5a342f612f30222c22617474656d7074223a312c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857840942000, 1798857840942, 4952457840943, 15, 1, 4952457840943, 4952457840943, NULL, NULL, NULL, NULL, 1, 366, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/Q3Sgb2VyminhvlZ4/2', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834303933372c2274797065223a22656e646564222c2273746570223a7b226e616d65223a2261222c22696e646578223a302c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a312c22656e646564223a312c22617474656d7074223a312c22656e64223a7b227374617465223a22646f6e65222c22726573756c74223a226f6c643a61227d7d7d2c7b226174223a313739383835373834303933372c2274797065223a22756e646f2d6e616d6564222c226e616d65223a22756e646f2d61227d2c7b226174223a313739383835373834303933372c2274797065223a22626567616e222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a302c22656e646564223a307d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857841524000, 1798857841524, 4952457841525, 24, 1, 4952457841525, 4952457841525, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/7', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834313437372c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a332c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373834313437387d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857841646000, 1798857841646, 4952457841647, 27, 1, 4952457841647, 4952457841647, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/8', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834313538322c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373834313538313030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857841678000, 1798857841678, 1798857841678, 88, 0, 1798857841678, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'O0cytLM1HqnR-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a342c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857842413000, 1798857842413, 4952457842414, 29, 1, 4952457842414, 4952457842414, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/9', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834323337352c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a342c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373834323337367d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857842529000, 1798857842529, 4952457842530, 32, 1, 4952457842530, 4952457842530, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/10', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834323436342c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373834323436333030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857842561000, 1798857842561, 1798857842561, 89, 0, 1798857842561, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'Ql7Spvc4gJkC-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a352c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857843300000, 1798857843300, 4952457843301, 34, 1, 4952457843301, 4952457843301, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/11', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834333235312c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a352c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373834333235327d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857843936000, 1798857843936, 4952457843937, 19, 1, 4952457843937, 4952457843937, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857843936000, 1798857843936, 4952457843937, 20, 1, 4952457843937, 4952457843937, NULL, NULL, NULL, NULL, 1, 263, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/sJ48a582MNVZ6DBk/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834333836352c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383835373834333836352c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857843936000, 1798857843936, 894160674594504, 21, 1, 894160674594504, 894160674594504, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845008000, 1798857845008, 4952457845009, 38, 1, 4952457845009, 4952457845009, NULL, NULL, NULL, NULL, 1, 104, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/12', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834343935382c2274797065223a22617474656d70746564222c226e616d65223a2268616e67222c2272756e6e696e67223a7b2267726f7570223a313739383835373834343935373030312c2264656c61794d73223a317d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845072000, 1798857845072, 1798857845072, 90, 0, 1798857845072, NULL, NULL, NULL, NULL, NULL, 0, 109, 1, 0, NULL, NULL, 'ledger', 'AsW00LLt0n9b-1', 'ready', NULL, NULL, NULL, NULL, NULL, '\x7b2270617468223a2262797374616e6465722f68616e67222c226964223a2240737465702f62797374616e6465722f62797374616e6465722f6a6d4e4533323763556264686256422d2f68616e672f30222c22617474656d7074223a362c22776f726b6572223a226f6c64227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845133000, 1798857845133, 4952457845134, 23, 1, 4952457845134, 4952457845134, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/lethal', '@run/sent/lethal-timed-out/go', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845133000, 1798857845133, 4952457845134, 24, 1, 4952457845134, 4952457845134, NULL, NULL, NULL, NULL, 1, 283, 1, 0, NULL, NULL, '@workflow/lethal', '@run/history/Q3Sgb2VyminhvlZ4/3', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834353037302c2274797065223a227265636569766564222c226964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f222c226e616d65223a22676f222c226b696e64223a2277616974227d2c7b226174223a313739383835373834353037302c2274797065223a22656e646564222c2273746570223a7b226e616d65223a22676f222c22696e646578223a312c226b696e64223a2277616974222c227175657565223a22222c22746f74616c223a312c2276616c75654e616d65223a22676f222c2273656e74223a312c22656e646564223a312c2276616c75654964223a224072756e2f73656e742f6c657468616c2d74696d65642d6f75742f676f227d7d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845133000, 1798857845133, 894160674586048, 25, 1, 894160674586048, 894160674586048, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/lethal', '@run/index/lethal-timed-out', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845133000, 1798857845133, 1798857846134, 26, 1, 1798857846134, 1798857846134, NULL, NULL, NULL, NULL, 1, 549, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal-timed-out', 'delayed', 'lethal-timed-out', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383835373834363037302c2270617573654d73223a313030307d7d2c2274696d656f75744d73223a36303030302c22737461727465644174223a313739383835373834303930312c2274696d65734f75744174223a313739383835373930303930312c22746167223a2251335367623256796d696e68766c5a34222c22686973746f72794964223a2251335367623256796d696e68766c5a34222c226279746573223a3934362c226e65787450617274223a342c2277616b654174223a313739383835373834363037302c22656e7472794475654174223a3839343136303637343538353938342c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c2d74696d65642d6f75745c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845657000, 1798857845657, 4952457845658, 41, 1, 4952457845658, 4952457845658, NULL, NULL, NULL, NULL, 1, 132, 1, 0, NULL, NULL, '@workflow/bystander', '@run/history/jmNE327cUbdhbVB-/13', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x5b7b226174223a313739383835373834353631382c2274797065223a227265717565756564222c226e616d65223a2268616e67222c22617474656d7074223a362c22686f77223a226c6f7374222c22726561736f6e223a2269747320776f726b657220776173206c6f7374222c226475654174223a313739383835373834353631397d5d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845657000, 1798857845657, 894160675133096, 42, 1, 894160675133096, 894160675133096, NULL, NULL, NULL, NULL, 1, 4, 1, 0, NULL, NULL, '@workflow/bystander', '@run/index/bystander', 'delayed', NULL, NULL, NULL, NULL, NULL, '\x6e756c6c', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845657000, 1798857845657, 1798857846681, 43, 1, 1798857846681, 1798857846681, NULL, NULL, NULL, NULL, 1, 604, 1, 0, NULL, NULL, '@workflow/bystander', 'bystander', 'delayed', 'bystander', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a2268616e67222c22696e646578223a312c226b696e64223a22646f222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22617474656d7074223a362c226c6f7374223a362c226475654174223a313739383835373834353631397d5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383835373834363634312c2270617573654d73223a313032337d7d2c22737461727465644174223a313739383835373833363632372c22746167223a226a6d4e4533323763556264686256422d222c22686973746f72794964223a226a6d4e4533323763556264686256422d222c226279746573223a313939392c226e65787450617274223a31342c2277616b654174223a313739383835373834363634312c22656e7472794475654174223a3839343136303637353133333035362c22756e72656164223a302c226572726f72223a224572726f723a2072756e205c2262797374616e6465725c22206b65657073206c6f73696e672069747320776f726b657220696e2073746570205c2268616e675c222c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857845717000, 1798857845717, 1798857847718, 27, 1, 1798857847718, 1798857847718, NULL, NULL, NULL, NULL, 1, 494, 1, 0, NULL, NULL, '@workflow/lethal', 'lethal', 'delayed', 'lethal', NULL, NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b5d2c2274696d657273223a7b227265706c6179223a7b226174223a313739383835373834373730392c2270617573654d73223a323030307d7d2c22737461727465644174223a313739383835373834303833352c22746167223a22734a3438613538324d4e565a3644426b222c22686973746f72794964223a22734a3438613538324d4e565a3644426b222c226279746573223a3932362c226e65787450617274223a342c2277616b654174223a313739383835373834373730392c22656e7472794475654174223a3839343136303637343539343433322c22756e72656164223a302c2269734c657468616c223a747275652c226572726f72223a224572726f723a2072756e205c226c657468616c5c22206b65657073206c6f73696e672069747320776f726b657220696e206974732066756e6374696f6e2c207768696368206d6179206b696c6c206f7220667265657a65207468652070726f636573732e205468652072756e207061757365732c20616e64207468656e20676f6573206f6e20627920697473656c66227d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846390000, 1798857839971, 1798857844972, 488, 1, 1798857844972, NULL, NULL, NULL, NULL, NULL, 1, 382, 1, 0, NULL, NULL, '@workflow/accounts', 'sleep', 'ready', 'sleep', 'sleep', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a6e756c6c2c22646967657374223a2248595f477a72483554474d6d3174564950535750797934586e7068704d6c736b5852426349686d5f616630222c227374657073223a5b7b226e616d65223a226e6170222c22696e646578223a312c226b696e64223a22736c656570222c227175657565223a22222c22746f74616c223a312c2273656e74223a302c22656e646564223a302c22756e74696c223a313739383835373834343936367d5d2c2274696d657273223a7b7d2c22737461727465644174223a313739383835373833393932332c22746167223a2233785a4938592d574c464632614c5736222c22686973746f72794964223a2233785a4938592d574c464632614c5736222c226279746573223a3630392c226e65787450617274223a332c2277616b654174223a313739383835373834343936362c22656e7472794475654174223a313435373131303632383133323438302c22756e72656164223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846423000, 1798857846423, 1798857846423, 515, 1, 1798857846423, NULL, NULL, NULL, NULL, NULL, 1, 732, 1, 0, NULL, NULL, '@workflow/accounts', 'not-begun', 'ready', 'not-begun', 'not-begun', NULL, NULL, NULL, '\x7b227374617465223a2272756e6e696e67222c22696e707574223a22787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22646967657374223a22675f496262497548425a7765645149764d77676a3679664a4f357a4263666c723277717438546734783773222c227374657073223a5b5d2c2274696d657273223a7b7d2c226a6f75726e616c223a5b5d2c22756e646f73223a5b5d7d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846441000, 1798857846441, 1798857846441, 516, 1, 1798857846441, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/sent/pending-value/go', 'ready', 'pending-value', 'pending-value', NULL, NULL, NULL, '\x7b226e616d65223a22676f222c227374617465223a22646f6e65222c22726573756c74223a226f6c642076616c7565222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846450000, 1798857846450, 1798857846450, 517, 1, 1798857846450, NULL, NULL, NULL, NULL, NULL, 1, 64, 1, 0, NULL, NULL, '@workflow/accounts', '@run/posted/posts/vote/oLMYT5IIwSbL-1', 'ready', 'posts', 'posts', NULL, NULL, NULL, '\x7b226e616d65223a22766f7465222c227374617465223a22646f6e65222c22726573756c74223a2270656e64696e67222c2267656e65726174696f6e223a307d', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846458000, 1798857846458, 1798857846458, 518, 0, 1798857846458, NULL, NULL, NULL, NULL, NULL, 0, 8, 1, 0, NULL, NULL, '@workflow/accounts', '@run/cancel/pending-cancel', 'ready', 'pending-cancel', 'pending-cancel', NULL, NULL, NULL, '\x22706572736f6e22', NULL, NULL);
INSERT INTO millrace_store.messages VALUES (1798857846466000, 1798857846466, 1798857846466, 519, 0, 1798857846466, NULL, NULL, NULL, NULL, NULL, 0, 13, 1, 0, NULL, NULL, '@workflow/accounts', '@run/retry/pending-retry', 'ready', 'pending-retry', 'pending-retry', NULL, NULL, NULL, '\x7b2272657472696573223a307d', NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857836843000, 1798857836843, 'ZJFl5XKzKcU9TTXt.9', 0, 0, 1798857836598000, 0, 1198, 3, 0, 0, 0, 12, 10, 7, 3, 0, 0, 0, 0, 0, 0, 0, 1798857836819001, 1798857836843, 0, 1798854236599, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857837344, NULL, NULL, 3, 0, 0, 1798857836843, NULL, NULL, '{1139010142}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857836898000, 1798857836898, 'DSM2euL-Cu_MIMgN.4', 0, 0, 1798857836727000, 0, 309, 0, 0, 3, 309, 3, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857836898, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857836727, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798857836943000, 1798857836943, '5iVnKA7vryMR1uJw.8', 1, 0, 1798857836863000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798857836943001, 1798857836943, 0, 1798854236864, 0, 0, false, 0, NULL, 3, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587257836911, 1798857837444, NULL, 2, 0, 0, 1798857836910, NULL, NULL, '{1139010142}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857837529000, 1798857837529, '38UYUrXBlYHeKT4T.8', 0, 0, 1798857836598000, 0, 1443, 5, 0, 0, 0, 17, 14, 9, 5, 0, 0, 0, 0, 0, 0, 0, 1798857837484001, 1798857837529, 0, 1798854236599, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857838030, NULL, NULL, 5, 0, 0, 1798857837529, NULL, NULL, '{1139010142,898916821}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857837553000, 1798857837553, 'CFRLZmxNrRtbGtk0.1', 0, 0, 1798857836727000, 0, 418, 0, 0, 4, 418, 4, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857837553, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857836727, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/suspect', 1798857837605000, 1798857837605, '6ettZwDVj4vXA_xL.3', 1, 0, 1798857836863000, 1, 1057, 2, 0, 0, 0, 9, 9, 6, 2, 0, 0, 0, 0, 0, 0, 0, 1798857837605001, 1798857837605, 0, 1798854236864, 0, 0, false, 0, NULL, 4, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 2587257836911, 1798857838106, NULL, 2, 0, 0, 1798857836910, NULL, NULL, '{1139010142,898916821}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798857839385000, 1798857839385, 'CVKz4-nUiFXkIqO1.3', 0, 0, 1798857839154000, 0, 46, 1, 0, 2, 46, 3, 3, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798857839371001, 1798857839385, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857839208,1}}', NULL, NULL, 1798857869372, NULL, 0, 0, 0, 1798857839154, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('transfers', 1798857839672000, 1798857839672, NULL, 0, 0, 1798857839154000, 0, 82, 1, 0, 3, 82, 4, 4, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1798857839371001, 1798857839672, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857839208,1}}', NULL, NULL, 1798857869372, NULL, 0, 0, 0, 1798857839154, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798857840162000, 1798857840162, '0dqpkEI83VggxQl3.185', 0, 0, 1798857838081000, 1, 69461, 150, 14, 0, 0, 514, 467, 316, 122, 0, 0, 0, 0, 0, 14, 0, 1798857840144001, 1798857840162, 0, 1798854238082, 0, 0, false, 0, NULL, 61, 0, 1798857958609, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857840235, 1798857860145, NULL, 150, 0, 0, 1798857840138, NULL, NULL, '{866164223}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857840166000, 1798857840166, 'AyvbFXbL9HEkMteH.44', 0, 0, 1798857836727000, 0, 9498, 0, 0, 84, 9498, 84, 84, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857840166, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857839277, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857840909000, 1798857840909, '39abWbrQbmVffghV.9', 0, 0, 1798857836598000, 0, 1680, 7, 0, 0, 0, 23, 18, 11, 7, 0, 0, 0, 0, 0, 0, 0, 1798857840689001, 1798857840909, 0, 1798854236599, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857841410, NULL, NULL, 7, 0, 0, 1798857840752, NULL, NULL, '{1139010142,898916821,793267937}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857840935000, 1798857840935, 'f_41D3hgunoETQOQ.3', 0, 0, 1798857836727000, 0, 9815, 0, 0, 87, 9815, 87, 87, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857840935, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857840782, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857840970000, 1798857840970, 'ReJ14edz7fvvYsY3.14', 2, 0, 1798857840823000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798857840970002, 1798857840970, 0, 1798854240824, 0, 0, false, 0, NULL, 5, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857900907, 1798857841471, NULL, 4, 0, 0, 1798857840942, NULL, NULL, '{793267937}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857841646000, 1798857841646, 'ls0jOj4R5r7Pp6GR.8', 0, 0, 1798857836598000, 0, 1916, 9, 0, 0, 0, 28, 22, 13, 9, 0, 0, 0, 0, 0, 0, 0, 1798857841581001, 1798857841646, 0, 1798854236599, 0, 0, false, 0, NULL, 9, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857842147, NULL, NULL, 9, 0, 0, 1798857841646, NULL, NULL, '{1139010142,898916821,793267937,872565567}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857841678000, 1798857841678, 'b68XiOj1gkUqMCaV.1', 0, 0, 1798857836727000, 0, 9924, 0, 0, 88, 9924, 88, 88, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857841678, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857840782, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857841750000, 1798857841750, 'npa9__7v5fPaDf_M.3', 2, 0, 1798857840823000, 2, 2159, 4, 0, 0, 0, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798857841750002, 1798857841750, 0, 1798854240824, 0, 0, false, 0, NULL, 6, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857900907, 1798857842251, NULL, 4, 0, 0, 1798857840942, NULL, NULL, '{793267937,872565567}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857842529000, 1798857842529, 'SnAMLP6u_PU-ksbh.8', 0, 0, 1798857836598000, 0, 2153, 11, 0, 0, 0, 33, 26, 15, 11, 0, 0, 0, 0, 0, 0, 0, 1798857842463001, 1798857842529, 0, 1798854236599, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857843030, NULL, NULL, 11, 0, 0, 1798857842529, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857842561000, 1798857842561, 'ueV8OseL2cXPzbPM.1', 0, 0, 1798857836727000, 0, 10033, 0, 0, 89, 10033, 89, 89, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857842561, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857842561, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857842654000, 1798857842654, 'dcVdeQU5Z_UcslOJ.4', 0, 0, 1798857840823000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798857842637002, 1798857842654, 0, 1798854240824, 0, 0, false, 0, NULL, 7, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,8,1798857840960,18}}', NULL, 1798857900907, 1798857843138, NULL, 4, 0, 0, 1798857842614, NULL, NULL, '{872565567,740510662}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857843300000, 1798857843300, 'SBguoT-oRM8XLRKC.5', 0, 0, 1798857836598000, 0, 2406, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798857843250001, 1798857843300, 0, 1798854236599, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857844623, NULL, NULL, 12, 0, 0, 1798857843300, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662,436357365}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857843369000, 1798857843369, 'Gsc6ob6o94IB2BI-.4', 0, 0, 1798857840823000, 1, 2159, 4, 0, 1, 64, 18, 18, 12, 4, 0, 0, 0, 0, 0, 0, 0, 1798857843357002, 1798857843369, 0, 1798854240824, 0, 0, false, 0, NULL, 8, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{1,9,1798857840960,18}}', NULL, 1798857900907, 1798857843858, NULL, 4, 0, 0, 1798857842614, NULL, NULL, '{740510662,436357365}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857843826000, 1798857843826, '-l2JiVbQ9sXk01gq.2', 0, 0, 1798857836598000, 0, 2406, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798857843250001, 1798857843826, 0, 1798854236599, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857844623, NULL, NULL, 12, 0, 0, 1798857843300, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662,436357365,710488040}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857843968000, 1798857843968, '_kKaODbXF0Su-dpl.6', 1, 0, 1798857840823000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798857843968001, 1798857843968, 0, 1798854240824, 0, 0, false, 0, NULL, 10, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857844937, 1798857844469, NULL, 5, 0, 0, 1798857843936, NULL, NULL, '{436357365}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857844373000, 1798857844373, 'r5rgFRwqdeTedPMa.2', 0, 0, 1798857836598000, 0, 2406, 12, 0, 0, 0, 36, 27, 15, 12, 0, 0, 0, 0, 0, 0, 0, 1798857843250001, 1798857844373, 0, 1798854236599, 0, 0, false, 0, NULL, 12, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857844623, NULL, NULL, 12, 0, 0, 1798857844373, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662,436357365,710488040,1392961580}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857844499000, 1798857844499, 'aa9jAKbFKWxwvaHC.6', 1, 0, 1798857840823000, 1, 2541, 5, 0, 0, 0, 22, 20, 14, 5, 0, 0, 0, 0, 0, 0, 0, 1798857844499001, 1798857844499, 0, 1798854240824, 0, 0, false, 0, NULL, 11, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857844937, 1798857845000, NULL, 5, 0, 0, 1798857843936, NULL, NULL, '{436357365,1392961580}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857845008000, 1798857845008, 'hxphl_HvRrNRTTla.5', 0, 0, 1798857836598000, 0, 2389, 13, 0, 0, 0, 40, 30, 17, 13, 0, 0, 0, 0, 0, 0, 0, 1798857844957001, 1798857845008, 0, 1798854236599, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857845509, NULL, NULL, 13, 0, 0, 1798857845008, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662,436357365,710488040,1392961580,193534700}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857845148000, 1798857845148, 'L306FWnUQMFiMoeY.8', 0, 0, 1798857840823000, 1, 2953, 6, 0, 0, 0, 26, 22, 15, 6, 0, 0, 0, 0, 0, 0, 0, 1798857845140001, 1798857845148, 0, 1798854240824, 0, 0, false, 0, NULL, 13, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857846134, 1798857845641, NULL, 6, 0, 0, 1798857845133, NULL, NULL, '{1392961580,193534700}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('ledger', 1798857845072000, 1798857845072, 'iO2_5YoNFzTgBF5R.1', 0, 0, 1798857836727000, 0, 10142, 0, 0, 90, 10142, 90, 90, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1798857845072, 0, 0, 0, 0, false, 0, NULL, 0, 0, 0, false, NULL, false, false, NULL, NULL, NULL, NULL, NULL, 10000, 3600000, 0, 0, '{{0,1798857836788,1}}', NULL, NULL, NULL, NULL, 0, 0, 0, 1798857845072, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/bystander', 1798857845657000, 1798857845657, 'NpIwu7JcgmkZfBbn.5', 0, 0, 1798857836598000, 0, 2642, 14, 0, 0, 0, 43, 31, 17, 14, 0, 0, 0, 0, 0, 0, 0, 1798857845617001, 1798857845657, 0, 1798854236599, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857846681, NULL, NULL, 14, 0, 0, 1798857845657, NULL, NULL, '{1139010142,898916821,793267937,872565567,740510662,436357365,710488040,1392961580,193534700,1741419758}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/lethal', 1798857845717000, 1798857845717, 'l7w6tG1VXhfePYtn.4', 0, 0, 1798857840823000, 0, 2953, 7, 0, 0, 0, 27, 23, 16, 7, 0, 0, 0, 0, 0, 0, 0, 1798857845708001, 1798857845717, 0, 1798854240824, 0, 0, false, 0, NULL, 14, 0, 0, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{}', NULL, 1798857846134, NULL, NULL, 7, 0, 0, 1798857845717, NULL, NULL, '{1392961580,193534700,1741419758}', NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO millrace_store.queue_states VALUES ('@workflow/accounts', 1798857846466000, 1798857846466, 'X4DpKD1JdXBnX1eL.6', 0, 0, 1798857838081000, 1, 70342, 150, 14, 8, 2193, 519, 472, 313, 122, 0, 0, 0, 0, 0, 14, 0, 1798857840144001, 1798857846466, 0, 1798854238082, 0, 0, false, 0, NULL, 61, 0, 1798857958609, true, 1, true, false, NULL, NULL, NULL, NULL, NULL, 0, 0, 0, 0, '{{0,62,1798857846458,518},{1,62,1798857840235,495}}', NULL, 1798857859189, 1798857860145, NULL, 150, 0, 0, 1798857846390, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL);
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
