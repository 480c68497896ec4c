/**
 * Chooses the processes that a call wakes.
 *
 * A process whose claim was short joins the end of the queue's line, `waiters`. Each message that becomes claimable takes one process
 * from the front. All listeners get the notice, which names the chosen processes and a deputy. A notice without names wakes all
 * processes, and the living ones then form a new line.
 *
 * A process that skips keys waits although messages are claimable. Its claim wakes all processes, because any may have room, and sets
 * the line to `'{}'` instead of null. No notice follows until another key opens. That sets the line to null, and wakes all again.
 */
import { ALL_SKIP, dueIn, NEXT_DUE_AT } from './fragments.js'
import { CLAIMABLE } from './rules.js'

/** A chosen process may be dead, frozen or stopping. So the deputy claims so much later, and after the deputy all others do. */
export const DEPUTY_MS = 100
export const OTHERS_MS = 2_000
/** Keeps the row of the state small. */
const MAX_WAITERS = 256

/** The process that has called last, and so is most likely alive. */
const LAST_WAITER = 's.waiters[cardinality(s.waiters)]'

/** While a backlog lasts and the line is empty, an earlier notice has woken all processes. */
export const IS_BACKLOG = `${CLAIMABLE} > 0 AND s.waiters IS NULL`

/** The notice of a new entry in the inbox. Its writer lacks the lock, so the chosen process stays in the line. */
export const NOTICE_OF_ENTRY = `notice_of(s.queue, NULL, NULL, s.waiters[:1], nullif(${LAST_WAITER}, s.waiters[1]))`

/** The end of a delay is for the last process of the line, whose claim has told it that time. The first process is its deputy. */
export const DUE_AT_OF_WAITER = `${NEXT_DUE_AT} + CASE WHEN waiter = ${LAST_WAITER} THEN 0
      WHEN waiter = s.waiters[1] THEN ${DEPUTY_MS} WHEN waiter = ANY (s.waiters) THEN ${OTHERS_MS} ELSE 0 END`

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
  is_doubtful boolean := had > 0 AND s.claims_granted > 0 AND s.written_at - at_start.written_at >= ${DEPUTY_MS};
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

-- Only a new delay that ends before all others needs a notice.
CREATE OR REPLACE FUNCTION delay_notice(s queue_states, at_start queue_states, writer int) RETURNS text LANGUAGE plpgsql STABLE AS $$ BEGIN
  RETURN (SELECT CASE WHEN version > at_start.version THEN notice_of(s.queue, writer, due_at - s.written_at, ARRAY[${LAST_WAITER}], s.waiters[1]) END
    ${dueIn('delayed')} LIMIT 1);
END $$;`
