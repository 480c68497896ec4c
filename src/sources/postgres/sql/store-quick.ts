/**
 * The SQL function `store_quick`, which handles most enqueues, acks and claims. The client has computed its changes
 * from cached rows, without reading first (a *quick call*). The function checks that those rows are still current,
 * stores the changes, and then claims messages if the client asks for any.
 *
 * Each constant below is one section of the function's body, and the end of the file concatenates them. The sections
 * are not separate SQL functions, because each function call would copy the queue's state. Each section declares the
 * variables that only it uses.
 */
import { isCleanUpDue } from './clean-up.ts'
import { dueIn, ENTRY_POINT, FIRST_KEY_DUE_AT, hasId, NEXT_DUE_AT, NOW, replyWith, UPKEEP_AT } from './fragments.ts'
import { MAX_QUICK_ENTRIES } from './inbox.ts'
import { HAS_QUEUE_RATE, rateOpensAt, rateRoom, withNewStarts } from './rates.ts'
import { CLAIMABLE } from './rules.ts'
import { DUE_AT_OF_WAITER, IS_BACKLOG } from './waking.ts'

/** The approximate maximum size of the messages in one claim. It is limited because the reply is a single string. */
const MAX_CLAIM_BYTES = 64 * 1024 * 1024

const NEEDS_EXACT_CALL = `'{"conflict":"state"}'`
const STARTED = withNewStarts('s', 's.claims_granted')

/**
 * The SQL for the requests that can finish without the queue's lock:
 *
 * - a request that only claims, and finds no work;
 * - an enqueue that finds the lock busy, and writes to the table `inbox` instead;
 * - a request with `never_waits` that finds the lock busy.
 */
const ANSWER_WITHOUT_LOCK = `
  IF request IS NOT NULL AND changes->1 IS NULL AND NOT jsonb_exists_any(changes->0, '{counters,reads}') THEN
    DECLARE
      idle record := claim_nothing(changes->0, waiter);
    BEGIN
      answer := idle.answer;
      IF answer IS NOT NULL AND NOT (idle.has_chores AND try_lock(changes->0->>'queue')) THEN RETURN; END IF;
    END;
  ELSIF jsonb_exists_any(sent, '{entry,never_waits}') AND NOT try_lock(changes->0->>'queue') THEN
    answer := '{"conflict":"busy"}';
    IF jsonb_exists(sent, 'entry') THEN SELECT * INTO answer, notices FROM post(sent, attached); END IF;
    must_flush := pg_current_xact_id_if_assigned() IS NOT NULL;
    IF answer IS NOT NULL THEN RETURN; END IF;
  END IF;`

const READ_STATE = `
    s := state_of(c->>'queue');
    -- Use the exact due time, which the waiting processes have timers for. The stored value may be earlier.
    IF s.held_back > 0 AND s.keys_due_from IS NOT NULL THEN s.keys_due_from := ${FIRST_KEY_DUE_AT}; END IF;
    at_start[i] := s;
    had_backlog[i] := ${IS_BACKLOG};`

/**
 * The check for an urgent request, such as a lease renewal, which does not wait for the table `inbox` to be applied. If
 * the request ends a claim for which that table holds an ack, it is rejected with a conflict.
 */
const CHECK_ACKS_IN_INBOX = `
        PERFORM FROM jsonb_to_recordset(c->'ending_claims') r(id text), messages m
        WHERE ${hasId('r.id')} AND (SELECT bool_or(queue = s.queue) FROM inbox WHERE token = m.token);
        IF FOUND THEN refusal := ${NEEDS_EXACT_CALL}; END IF;`

const TAKE_INBOX_OVER = `
        DECLARE
          entries bigint[] := first_entries(s, ${MAX_QUICK_ENTRIES + 1});
          takeover record;
        BEGIN
          IF cardinality(entries) > ${MAX_QUICK_ENTRIES} THEN
            refusal := ${NEEDS_EXACT_CALL};
          ELSIF entries <> '{}' THEN
            takeover := take_over(s, entries, now_ms);
            s := takeover.s;
            IF s.version <> at_start[i].version THEN taken := taken || jsonb_build_object(s.queue, takeover.acked); END IF;
            refusal := CASE WHEN takeover.is_complete THEN coalesce(refusal, conflict_of(s, c, now_ms)) ELSE ${NEEDS_EXACT_CALL} END;
          END IF;
        END;`

/**
 * Rejects the request with a conflict if a lease or a time to live has expired. SQL cannot handle those, so the client
 * must load a snapshot and handle them in TypeScript.
 */
const CHECK_UPKEEP = `
        IF ${UPKEEP_AT} <= now_ms THEN
          s := advance_due(s, now_ms);
          IF ${UPKEEP_AT} <= now_ms THEN refusal := ${NEEDS_EXACT_CALL}; END IF;
        END IF;`

/**
 * Rejects the request with a conflict if a delayed message with a time to live is about to become ready. Only the
 * TypeScript code can compute its expiry, so the client must load a snapshot.
 */
const CHECK_DELAYS = `
      IF s.delayed_due_from <= now_ms THEN
        PERFORM FROM (SELECT can_expire ${dueIn('delayed', 'due_at <= now_ms')} LIMIT max_moved) due WHERE can_expire;
        IF FOUND THEN refusal := ${NEEDS_EXACT_CALL}; END IF;
      END IF;`

/**
 * Checks the changes to one queue for conflicts. `conflict_of` must run before the table `inbox` is read. It locks the
 * rows of the claims that the request ends, so that no user's transaction can add an ack for them after that read.
 */
const CHECK_CHANGE = `
    DECLARE
      refusal jsonb := conflict_of(s, c, now_ms);
    BEGIN
      IF jsonb_exists(sent, 'is_urgent') THEN ${CHECK_ACKS_IN_INBOX}
      ELSE ${TAKE_INBOX_OVER} ${CHECK_UPKEEP}
      END IF;
      ${CHECK_DELAYS}
      IF refusal IS NOT NULL THEN
        answer := refusal || jsonb_build_object('taken', taken);
        RETURN;
      END IF;
    END;`

const END_DELAYS = `
    IF s.delayed_due_from <= now_ms THEN s := end_delays(s, max_moved); END IF;
    moved := before.delayed - s.delayed;
    IF s.has_key_rate AND s.keys_due_from <= now_ms THEN
      DECLARE
        sweep record := sweep_key_queues(s, max_moved - moved);
      BEGIN
        s := sweep.s;
        moved := moved + sweep.swept;
      END;
    END IF;`

const APPLY_CHANGE = `
    was_held_back := s.ready > 0 AND ${CLAIMABLE} <= 0;
    IF jsonb_exists(c, 'counters') THEN s := apply_quick(s, c, now_ms, attached); END IF;`

const GRANT_CLAIM = `
      DECLARE
        rate_room int;
        allowed int;
        granted record;
      BEGIN
        room := request->>'max';
        IF s.ready_bytes > ${MAX_CLAIM_BYTES} THEN
          room := least(room, 1 + ${MAX_CLAIM_BYTES} / (request->>'max_payload_bytes')::bigint);
        END IF;
        IF ${HAS_QUEUE_RATE} AND ${CLAIMABLE} > 0 THEN rate_room := ${rateRoom('s', 's.rate_limit')}; END IF;
        allowed := least(room, rate_room);
        -- Claim nothing if the change has put back a message that has already expired. The next call ends that message
        -- first.
        IF ${CLAIMABLE} > 0 AND allowed > 0 AND (s.ready_due_from <= now_ms) IS NOT TRUE THEN
          granted := claim(s, request, allowed);
          s := granted.s;
          claims := granted.claims;
          has_skipped := jsonb_exists(request, 'skip_keys') AND s.claims_granted < allowed AND ${CLAIMABLE} > 0;
          IF jsonb_exists(request, 'with_records') AND granted.keys IS NOT NULL THEN records := records_of(s, granted.keys); END IF;
        END IF;
        IF rate_room > 0 AND s.claims_granted > 0 THEN
          s.older_starts := ${STARTED.olderStarts};
          s.starts := ${STARTED.starts};
        END IF;
        -- No notification is sent when the rate allows claims again, so tell each process the exact time.
        IF rate_room <= s.claims_granted AND ${CLAIMABLE} > 0 THEN rate_opens_at := ${rateOpensAt('s', 's.rate_limit')}; END IF;
        -- The claim got too few messages, so its consumer will wait, and needs the exact time of the next upkeep.
        IF s.claims_granted < greatest((request->>'max')::int, 1) THEN
          s := advance_due(s);
          is_cut_short := room > 0 AND s.claims_granted = room;
        END IF;
        IF jsonb_exists(request, 'takes_losses') THEN
          s.missed_reported := s.missed;
          s.missed := 0;
        END IF;
      END;`

const CHOOSE_WAITERS = `
    IF has_skipped OR NOT (had_backlog[i] AND ${CLAIMABLE} > 0) THEN
      DECLARE
        woken record := move_line(s, at_start[i], writer, waiter, has_skipped OR i = 0 AND ${CLAIMABLE} <= 0 AND s.claims_granted < room);
      BEGIN
        is_changed := is_changed OR woken.line IS DISTINCT FROM s.waiters;
        s.waiters := woken.line;
        has_woken := woken.notice IS NOT NULL;
        IF has_woken THEN notices := notices || woken.notice; END IF;
      END;
    END IF;
    IF had_backlog[i] AND NOT (${IS_BACKLOG}) THEN PERFORM notify_of_posts(s); END IF;`

const NOTIFY_OF_DELAY = `
    IF jsonb_exists(c, 'has_delay') OR s.delayed > 0 AND jsonb_exists(taken, s.queue) THEN
      DECLARE
        passed record;
      BEGIN
        s := advance_due(s);
        IF (c->>'has_retry')::boolean THEN
          passed := pass_retry_on(s, writer);
          s := passed.s;
          retry_notice := passed.notice;
        END IF;
        notices := array_remove(notices || coalesce(retry_notice, delay_notice(s, at_start[i], writer)), NULL);
      END;
    END IF;`

/**
 * A message key can be blocked until a known time, for example by a per-key rate. This SQL notifies all processes if
 * that time is earlier than the one that they have a timer for, or if they have no timer because no message was blocked
 * before. It sends nothing while messages are claimable and no process is idle (`IS_BACKLOG`).
 *
 * It notifies all processes, and not only those in the list of waiters, because a process that last claimed from a
 * snapshot is not in that list.
 */
const NOTIFY_OF_KEY = `
    IF s.held_back > 0 AND s.keys_due_from IS NOT NULL THEN
      IF NOT (${IS_BACKLOG}) AND (at_start[i].held_back > 0 AND at_start[i].keys_due_from <= s.keys_due_from) IS NOT TRUE THEN
        notices := notices || notice_of(s.queue, NULL, greatest(s.keys_due_from - now_ms, 0), NULL, NULL);
      END IF;
    END IF;`

const SAVE_STATE = `
    IF ${isCleanUpDue('CASE WHEN is_changed THEN 1000 ELSE 60000 END')} THEN
      s := clean_up(s);
      is_changed := true;
    END IF;
    IF i = 0 THEN s.receipt := sent->>'receipt'; END IF;
    IF is_changed THEN s.version := save_state(s, before, (c->>'answered')::bigint); END IF;
    must_flush := must_flush OR is_changed OR jsonb_exists(c, 'reads');`

/** The result for one queue, which is a `StoredQueue` in `operations/calls.ts`. */
const RESULT = `json_build_object('version', CASE WHEN is_changed THEN s.version END,
      'wasHeldBack', was_held_back, 'hasWoken', has_woken, 'hasPassedRetryOn', retry_notice IS NOT NULL,
      'isClaimable', ${CLAIMABLE} > 0, 'isWatched', s.watched_until > now_ms)`

const STORE_CHANGE = `
  DECLARE
    before queue_states := checked[i];
    was_held_back boolean;
    is_changed boolean;
    has_woken boolean := false;
    retry_notice text;
  BEGIN
    s := next_state(before, now_ms);
    ${END_DELAYS}
    ${APPLY_CHANGE}
    IF i = 0 AND request IS NOT NULL THEN ${GRANT_CLAIM}
    END IF;
    is_changed := jsonb_exists(c, 'counters') OR moved + s.claims_granted + s.missed_reported > 0 OR i = 0 AND must_flush;
    ${CHOOSE_WAITERS}
    ${NOTIFY_OF_DELAY}
    ${NOTIFY_OF_KEY}
    ${SAVE_STATE}
    results[i] := ${RESULT};
  END;`

/** The common fields of the reply, which is a `Stored` in `operations/calls.ts`. */
const REPLY_FIELDS = `'now', now_ms, 'queues', results, 'taken', taken, 'hasNotified', true`
const REPLY_TO_CLAIM = replyWith(
  { claims: 'claims', records: 'records' },
  `${REPLY_FIELDS}, 'moved', moved, 'missed', s.missed_reported,
    'isHeldBack', s.ready > 0 AND ${CLAIMABLE} <= 0 OR rate_opens_at IS NOT NULL, 'hasSkipped', has_skipped,
    'nextDueAt', CASE WHEN is_cut_short THEN now_ms ELSE least(rate_opens_at, ${DUE_AT_OF_WAITER}) END`,
)

export const QUICK_FUNCTIONS = `
-- Answers a claim that finds no work, without taking the lock. "answer" is null if there may be work. "has_chores" says
-- that the claim should take the lock if it is free, to join the list of waiters or to clean up.
CREATE OR REPLACE FUNCTION claim_nothing(c jsonb, waiter int, OUT answer text, OUT has_chores boolean) LANGUAGE plpgsql STABLE AS $$
DECLARE s queue_states := state_of(c->>'queue');
BEGIN
  IF ${CLAIMABLE} > 0 OR s.terms <> (c->>'terms')::bigint OR s.missed > 0 OR first_entries(s, 1) <> '{}' THEN RETURN; END IF;
  s := advance_due(s);
  s.written_at := ${NOW};
  IF ${NEXT_DUE_AT} <= s.written_at THEN RETURN; END IF;
  has_chores := waiter IS NOT NULL AND array_position(s.waiters, waiter) IS NULL OR ${isCleanUpDue('60000')};
  answer := json_build_object('now', s.written_at, 'queues', '[{"isClaimable":false}]'::json, 'isHeldBack', s.ready > 0,
    'nextDueAt', ${DUE_AT_OF_WAITER});
END $$;

CREATE OR REPLACE FUNCTION store_quick(sent jsonb, attached bytea, OUT answer text, OUT must_flush boolean, OUT notices text[])
LANGUAGE plpgsql ${ENTRY_POINT} AS $$
DECLARE
  -- The arguments of the call.
  changes jsonb := sent->'changes';
  request jsonb := sent->'claim';
  max_moved int := sent->>'max_moved';
  writer int := sent->>'writer';
  waiter int := sent->>'waiter';
  now_ms bigint;
  -- The current change, and the state of its queue.
  c jsonb;
  s queue_states;
  -- For each change: its queue's state before applying the inbox ("at_start") and afterwards ("checked").
  at_start queue_states[];
  had_backlog boolean[];
  checked queue_states[];
  -- The state of the claim.
  room int;
  claims text;
  records text;
  has_skipped boolean := false;
  is_cut_short boolean;
  rate_opens_at bigint;
  -- The other parts of the reply.
  taken jsonb := '{}';
  moved int;
  results json[];
BEGIN
  ${ANSWER_WITHOUT_LOCK}
  -- For a single queue, try the lock first, which is cheaper than lock_queues if the lock is free.
  IF changes->1 IS NOT NULL OR NOT try_lock(changes->0->>'queue') THEN PERFORM lock_queues(changes); END IF;
  now_ms := ${NOW};
  FOR i IN 0 .. jsonb_array_length(changes) - 1 LOOP
    c := changes->i;
    ${READ_STATE}
    ${CHECK_CHANGE}
    checked[i] := s;
  END LOOP;
  -- Go backwards, so that the caller's own queue is last, and "s" holds its state for the reply.
  FOR i IN REVERSE jsonb_array_length(changes) - 1 .. 0 LOOP
    c := changes->i;
    ${STORE_CHANGE}
  END LOOP;
  IF request IS NULL THEN
    answer := json_build_object(${REPLY_FIELDS});
  ELSE
    answer := ${REPLY_TO_CLAIM};
  END IF;
END $$;`
