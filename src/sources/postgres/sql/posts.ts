/**
 * Posts. A post is an enqueue that found the lock of its queue busy, and went to the inbox instead of waiting.
 *
 * A post decides by the state of the queue, which the holder of the lock may be changing. So a post shares a second lock, from its read
 * of the state until its commit. The few calls whose change would make that decision wrong take the second lock alone:
 *
 *   new settings, or a removal   no bound may refuse a post that the queue has accepted
 *   the end of a backlog         during a backlog a post wakes no worker
 *   the search for a receipt     the lost call may be a post that still runs
 */
import { NOW } from './fragments.ts'
import { MAX_TAKEN_MESSAGES } from './inbox.ts'
import { IS_BACKLOG, NOTICE_OF_ENTRY } from './waking.ts'

/** Beyond so many entries an enqueue waits for the lock, which slows producers down to the pace of the queue. */
export const MAX_POSTS = 50
/** So one quick call can take all posts over. */
export const MAX_POSTED_MESSAGES = MAX_TAKEN_MESSAGES / MAX_POSTS

const POST_LOCK = 'hashtext(current_schema()), 1024 + lock_number(name)'

export const POST_FUNCTIONS = `
-- Waits for the posts that run, and holds new ones up until the commit. The caller has the lock of the queue.
CREATE OR REPLACE FUNCTION exclude_posts(name text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  PERFORM pg_advisory_xact_lock(${POST_LOCK});
END $$;

-- Has no answer if the call must wait for the lock of the queue. It must not have the lock of the posts then, or it could deadlock.
CREATE OR REPLACE FUNCTION post(sent jsonb, attached bytea, OUT answer text, OUT notices text[]) LANGUAGE plpgsql AS $$
DECLARE c jsonb := sent->'changes'->0; name text := c->>'queue'; posted text := sent->>'entry';
  s queue_states; now_ms bigint; receipt_version bigint;
BEGIN
  IF cardinality(first_entries(state_of(name), ${MAX_POSTS})) = ${MAX_POSTS} THEN RETURN; END IF;
  PERFORM pg_advisory_xact_lock_shared(${POST_LOCK});
  s := state_of(name);
  IF s.terms <> (c->>'terms')::bigint THEN answer := '{"conflict":"stale"}'; RETURN; END IF;
  IF attached IS NOT NULL THEN
    posted := with_base64(posted, attached);
    c := with_base64(c::text, attached);
  END IF;
  now_ms := ${NOW};
  INSERT INTO inbox (queue, written_by, written_at, entry, change)
  VALUES (name, pg_current_xact_id(), now_ms, posted, c || '{"is_post":true}')
  RETURNING -(now_ms * 1000 + number % 1000) INTO receipt_version;
  -- With a negative version, the receipt never counts as the state of the queue.
  INSERT INTO queue_states (queue, version, written_at, receipt) VALUES (name, receipt_version, now_ms, sent->>'receipt');
  DELETE FROM queue_states WHERE (queue, version) = (name, (sent->>'answered_post')::bigint);
  IF NOT (${IS_BACKLOG}) THEN notices := ARRAY[${NOTICE_OF_ENTRY}]; END IF;
  answer := json_build_object('now', now_ms, 'hasNotified', true, 'queues', ARRAY[json_build_object('version', receipt_version)]);
END $$;

-- For a call that ends a backlog: sends the notice that the posts since its takeover have left out.
CREATE OR REPLACE FUNCTION notify_of_posts(s queue_states) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  PERFORM exclude_posts(s.queue);
  IF first_entries(s, 1) <> '{}' THEN PERFORM pg_notify(current_schema(), ${NOTICE_OF_ENTRY}); END IF;
END $$;

-- Whether an exact change would bring new settings before a post. The settings of another entry may: that entry must go first,
-- and the rest of a long inbox may not fit into the same call.
CREATE OR REPLACE FUNCTION overtakes_post(c jsonb) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
  PERFORM exclude_posts(c->>'queue');
  RETURN (SELECT bool_or(is_post AND NOT is_taken) AND NOT bool_or(is_taken AND NOT is_post)
    FROM (SELECT jsonb_exists(change, 'is_post') AS is_post, coalesce(c->'taken', '[]') @> to_jsonb(number) AS is_taken
      FROM inbox WHERE queue = c->>'queue') entries);
END $$;`
