/**
 * The SQL that chooses which idle processes to wake, so that one new message does not make all of them claim.
 * `store-quick.ts` uses it, and `../hints.ts` receives the notifications.
 *
 * When a process's claim gets fewer messages than it asked for, the process joins the end of the queue's list of
 * waiters (the column `waiters`, called the "line" in the SQL). Each message that becomes claimable removes one process
 * from the front. All processes get the notification. It names the chosen processes, and one *deputy*, which claims a
 * little later in case they have crashed. A notification without names wakes all processes, and those that are alive
 * form a new list.
 *
 * No notification is sent when a delay ends. One waiter, the *timekeeper*, has a timer for that exact time. It is
 * normally the last in the list, which got the time in the reply to its claim.
 *
 * Retries are an exception. The process whose handler has just failed (the `retrier`) is usually last in the list, but
 * it may be broken, so another process should run the retry. The first waiter is therefore moved directly in front of
 * the retrier, and becomes the timekeeper:
 *
 *   A B C  ->  B A C     C's handler has failed. A gets the exact time, and C is its deputy
 *
 * A claim with `skipKeys` can come back empty although messages with those keys are claimable. Such a claim wakes all
 * processes, because another may accept those keys, and sets `waiters` to `'{}'` instead of null. No more notifications
 * are sent until another key becomes claimable, which sets `waiters` to null and wakes all processes again.
 */
import { ALL_SKIP, dueIn, NEXT_DUE_AT } from './fragments.ts'
import { CLAIMABLE } from './rules.ts'

/**
 * The process that a notification picks to claim may have crashed or frozen. So a second process, the *deputy*, claims
 * this much later. All other processes claim after `OTHERS_MS`.
 */
export const DEPUTY_MS = 100
export const OTHERS_MS = 2_000
/**
 * When a handler fails, another process is picked to run the retry. The process that failed also tries to claim the
 * retry, but this much later. So if the other process is gone, the retry is late by this amount.
 */
export const RETRIER_MS = 20
/**
 * The maximum length of a queue's list of idle processes (`waiters`). It keeps the queue's row in `queue_states` small.
 */
const MAX_WAITERS = 256

/** The process that joined the list of idle processes last, and so is the most likely to be alive. */
const LAST_WAITER = 's.waiters[cardinality(s.waiters)]'

const ALL_BUT_LAST = 's.waiters[:cardinality(s.waiters) - 1]'
const RETRIER_IS_LAST = `${LAST_WAITER} = s.retrier AND cardinality(s.waiters) > 1`
/** The position in `waiters` of the process that claims when a delay ends. */
const TIMEKEEPER = `cardinality(s.waiters) - CASE WHEN ${RETRIER_IS_LAST} THEN 1 ELSE 0 END`
const DEPUTY = `CASE WHEN ${RETRIER_IS_LAST} THEN s.retrier ELSE s.waiters[1] END`

/**
 * An SQL condition: messages are claimable, and no process is listed as idle. An earlier notification has then already
 * woken all processes, so a new message needs no notification.
 */
export const IS_BACKLOG = `${CLAIMABLE} > 0 AND s.waiters IS NULL`

/**
 * The notification for an enqueue that was written to the table `inbox`. It picks the first idle process in `waiters`,
 * but leaves that process in the list, because changing the list needs the queue's lock.
 */
export const NOTICE_OF_ENTRY = `notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(${LAST_WAITER}, s.waiters[1]))`

/**
 * When the idle process `waiter` should next try to claim. The times are staggered, so that not all processes claim at
 * once:
 *
 * - one process, normally the last in `waiters`, gets the exact time at which work is due;
 * - a backup gets a slightly later time. The backup is the first process, or the last one if its handler has just
 *   failed;
 * - all other processes in the list get a much later time.
 */
export const DUE_AT_OF_WAITER = `${NEXT_DUE_AT} + CASE WHEN waiter = s.waiters[${TIMEKEEPER}] THEN 0
      WHEN waiter = s.waiters[1] AND (${RETRIER_IS_LAST}) IS NOT TRUE THEN ${DEPUTY_MS}
      WHEN waiter = ANY (${ALL_BUT_LAST}) THEN ${OTHERS_MS}
      WHEN waiter = s.retrier AND s.waiters <> '{}' THEN ${RETRIER_MS} ELSE 0 END`

export const WAKING_FUNCTIONS = `
-- Builds the JSON of a Notice, as hints.ts defines it. A stored queue name already has JSON escapes, so they must not
-- be doubled.
CREATE OR REPLACE FUNCTION notice_of(name text, writer int, due_ms bigint, chosen int[], deputy int) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN concat('{"queue":', replace(to_json(name)::text, repeat(chr(92), 2), chr(92)), ',"writer":' || writer,
    coalesce(',"dueMs":' || due_ms, ',"isReady":true'), ',"chosen":' || to_json(chosen) || ',"deputy":' || deputy, '}');
END $$;

-- Returns the new list of waiters after a call, and the notification to send, if any. "at_start" is the state before
-- the call. "waiter" is the process that has claimed, and "waits" says that it wants more. If messages are still
-- claimable then, it has skipped their keys.
CREATE OR REPLACE FUNCTION move_line(s queue_states, at_start queue_states, writer int, waiter int, waits boolean, OUT line int[], OUT notice text)
LANGUAGE plpgsql STABLE AS $$
DECLARE
  had bigint := greatest(${CLAIMABLE.replaceAll('s.', 'at_start.')}, 0);
  -- Wake one process for each newly claimable message. A claim that leaves messages behind wakes at least one.
  wanted int := least(${CLAIMABLE}, greatest(${CLAIMABLE} - had, least(s.claims_granted, 1)));
  -- If the chosen process has not claimed in time, others in the list may be gone too, so wake all.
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

-- Called after the process "writer" has scheduled a retry. Makes the first other waiter the timekeeper, which claims
-- it. "notice" is null if no other process waits.
CREATE OR REPLACE FUNCTION pass_retry_on(INOUT s queue_states, writer int, OUT notice text) LANGUAGE plpgsql STABLE AS $$
DECLARE others int[] := array_remove(s.waiters, writer);
BEGIN
  IF others[1] IS NULL THEN RETURN; END IF;
  s.waiters := others[2:] || others[1] || CASE WHEN writer = ANY (s.waiters) THEN ARRAY[writer] END;
  s.retrier := writer;
  notice := notice_of(s.queue, writer, greatest(${NEXT_DUE_AT} - s.written_at, 0), others[:1], ${DEPUTY});
END $$;

-- Returns a notification if a new delay ends before all others, and otherwise null. This delay is not the retrier's
-- retry, so the retrier is chosen too.
CREATE OR REPLACE FUNCTION delay_notice(s queue_states, at_start queue_states, writer int) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN (SELECT CASE WHEN version > at_start.version THEN notice_of(s.queue, writer, due_at - s.written_at, s.waiters[${TIMEKEEPER}:], ${DEPUTY}) END
    ${dueIn('delayed')} LIMIT 1);
END $$;`
