/**
 * Chooses the processes that a call wakes.
 *
 * A process whose claim was short joins the end of the queue's line, `waiters`. Each message that becomes claimable takes one process
 * from the front. All listeners get the notice, which names the chosen processes and a deputy. A notice without names wakes all
 * processes, and the living ones then form a new line.
 *
 * The end of a delay is for the last process of the line, whose claim has told it that time. But a process that has just failed a message
 * may be broken, and is usually the last. So a retry moves it to the end as the `retrier`, and moves the first process in front of it:
 *
 *   A B C  ->  B A C     C has failed a message. A gets the exact time, and C is its deputy
 *
 * A process that skips keys waits although messages are claimable. Its claim wakes all processes, because any may have room, and sets
 * the line to `'{}'` instead of null. No notice follows until another key opens. That sets the line to null, and wakes all again.
 */
import { ALL_SKIP, dueIn, NEXT_DUE_AT } from './fragments.ts'
import { CLAIMABLE } from './rules.ts'

/** A chosen process may be dead, frozen or stopping. So the deputy claims so much later, and after the deputy all others do. */
export const DEPUTY_MS = 100
export const OTHERS_MS = 2_000
/** The retrier claims so much later than the process in front of it. If that process is gone, a delay ends so late. */
export const RETRIER_MS = 20
/** Keeps the row of the state small. */
const MAX_WAITERS = 256

/** The process that has called last, and so is most likely alive. */
const LAST_WAITER = 's.waiters[cardinality(s.waiters)]'

const ALL_BUT_LAST = 's.waiters[:cardinality(s.waiters) - 1]'
const RETRIER_IS_LAST = `${LAST_WAITER} = s.retrier AND cardinality(s.waiters) > 1`
/** The position of the process that claims when a delay ends. */
const TIMEKEEPER = `cardinality(s.waiters) - CASE WHEN ${RETRIER_IS_LAST} THEN 1 ELSE 0 END`
const DEPUTY = `CASE WHEN ${RETRIER_IS_LAST} THEN s.retrier ELSE s.waiters[1] END`

/** While a backlog lasts and the line is empty, an earlier notice has woken all processes. */
export const IS_BACKLOG = `${CLAIMABLE} > 0 AND s.waiters IS NULL`

/** The notice of a new entry in the inbox. Its writer lacks the lock, so the chosen process stays in the line. */
export const NOTICE_OF_ENTRY = `notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(${LAST_WAITER}, s.waiters[1]))`

/** The deputy of the timekeeper is the retrier if that is last, and otherwise the first process. */
export const DUE_AT_OF_WAITER = `${NEXT_DUE_AT} + CASE WHEN waiter = s.waiters[${TIMEKEEPER}] THEN 0
      WHEN waiter = s.waiters[1] AND (${RETRIER_IS_LAST}) IS NOT TRUE THEN ${DEPUTY_MS}
      WHEN waiter = ANY (${ALL_BUT_LAST}) THEN ${OTHERS_MS}
      WHEN waiter = s.retrier AND s.waiters <> '{}' THEN ${RETRIER_MS} ELSE 0 END`

export const WAKING_FUNCTIONS = `
-- The text of a Notice of hints.ts. A stored name has the escapes of JSON already.
CREATE OR REPLACE FUNCTION notice_of(name text, writer int, due_ms bigint, chosen int[], deputy int) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN concat('{"queue":', replace(to_json(name)::text, repeat(chr(92), 2), chr(92)), ',"writer":' || writer,
    coalesce(',"dueMs":' || due_ms, ',"isReady":true'), ',"chosen":' || to_json(chosen) || ',"deputy":' || deputy, '}');
END $$;

-- "at_start" is the state before the call. "waiter" has claimed, and "waits" for more. If messages are claimable, it has skipped them.
CREATE OR REPLACE FUNCTION move_line(s queue_states, at_start queue_states, writer int, waiter int, waits boolean, OUT line int[], OUT notice text)
LANGUAGE plpgsql STABLE AS $$
DECLARE
  had bigint := greatest(${CLAIMABLE.replaceAll('s.', 'at_start.')}, 0);
  -- A claim that leaves messages behind wakes one more process.
  wanted int := least(${CLAIMABLE}, greatest(${CLAIMABLE} - had, least(s.claims_granted, 1)));
  -- The chosen process has not come, so others in the line may be gone too.
  is_doubtful boolean := s.claims_granted > 0 AND CASE WHEN had > 0 THEN s.written_at - at_start.written_at >= ${DEPUTY_MS}
    ELSE waiter = s.retrier AND s.written_at - at_start.delayed_due_from >= ${RETRIER_MS} END;
BEGIN
  IF ${CLAIMABLE} > 0 AND (waits OR at_start.waiters = '{}') THEN
    IF waits OR ${ALL_SKIP} THEN line := '{}'; END IF;
    IF NOT (${ALL_SKIP} OR ${IS_BACKLOG.replaceAll('s.', 'at_start.')}) THEN notice := notice_of(s.queue, writer, NULL, NULL, NULL); END IF;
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
  IF waits AND waiter IS NOT NULL AND waiter <> ALL (line) THEN line := line[cardinality(line) - ${MAX_WAITERS - 2}:] || waiter; END IF;
  line := nullif(line, '{}');
END $$;

-- Makes the first other process the timekeeper, after "writer" has scheduled a retry. The notice is null if no other process waits.
CREATE OR REPLACE FUNCTION pass_retry_on(INOUT s queue_states, writer int, OUT notice text) LANGUAGE plpgsql STABLE AS $$
DECLARE others int[] := array_remove(s.waiters, writer);
BEGIN
  IF others[1] IS NULL THEN RETURN; END IF;
  s.waiters := others[2:] || others[1] || CASE WHEN writer = ANY (s.waiters) THEN ARRAY[writer] END;
  s.retrier := writer;
  notice := notice_of(s.queue, writer, greatest(${NEXT_DUE_AT} - s.written_at, 0), others[:1], ${DEPUTY});
END $$;

-- Only a new delay that ends before all others needs a notice. It is no retry of the retrier, so that process need not be late.
CREATE OR REPLACE FUNCTION delay_notice(s queue_states, at_start queue_states, writer int) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN (SELECT CASE WHEN version > at_start.version THEN notice_of(s.queue, writer, due_at - s.written_at, s.waiters[${TIMEKEEPER}:], ${DEPUTY}) END
    ${dueIn('delayed')} LIMIT 1);
END $$;`
