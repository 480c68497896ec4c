/**
 * The SQL functions for *posts*. A post is an enqueue that finds its queue's lock busy. Instead of waiting, it writes
 * its messages to the table `inbox`, and a later call moves them into the queue.
 *
 * A post reads the queue's state without the queue's lock, so another call could change that state at the same time. To
 * prevent this, each post holds a second lock in shared mode until it commits. Four kinds of call take that lock
 * exclusively, and so wait for all running posts:
 *
 * - A call that changes the settings, or deletes the queue. A new limit must not reject a post that was already
 *   accepted.
 * - A call that ends a backlog. During a backlog, posts notify no worker, so this call must notify for them.
 * - A call that checks whether a write with a lost reply took effect. That write may be a post that is still running.
 * - A call that locks the queue before reading it (`lock_and_load`), unless it sets `admits_posts`.
 */
import { NOW } from './fragments.ts'
import { MAX_TAKEN_MESSAGES } from './inbox.ts'
import { IS_BACKLOG, NOTICE_OF_ENTRY } from './waking.ts'

/**
 * Once the table `inbox` has this many rows for a queue, enqueues stop bypassing the queue's lock, and wait for it.
 * That gives producers backpressure.
 */
export const MAX_POSTS = 50
/**
 * The maximum number of messages in one enqueue that bypasses the queue's lock (a *post*). Even with `MAX_POSTS` such
 * enqueues pending, one database call can then apply them all.
 */
export const MAX_POSTED_MESSAGES = MAX_TAKEN_MESSAGES / MAX_POSTS

const POST_LOCK = 'hashtext(current_schema()), 1024 + lock_number(name)'

export const POST_FUNCTIONS = `
-- Waits for the running posts, and blocks new ones until the commit. The caller must hold the queue's lock.
CREATE OR REPLACE FUNCTION exclude_posts(name text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  PERFORM pg_advisory_xact_lock(${POST_LOCK});
END $$;

-- Writes a post to the inbox. "answer" is null if the inbox is too long, and the call must wait for the queue's lock.
-- That is checked before taking the post lock, because waiting while holding it could deadlock.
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
  -- Store the receipt under a negative version, so that this row is never taken for the queue's state.
  INSERT INTO queue_states (queue, version, written_at, receipt) VALUES (name, receipt_version, now_ms, sent->>'receipt');
  DELETE FROM queue_states WHERE (queue, version) = (name, (sent->>'answered_post')::bigint);
  IF NOT (${IS_BACKLOG}) THEN notices := ARRAY[${NOTICE_OF_ENTRY}]; END IF;
  answer := json_build_object('now', now_ms, 'hasNotified', true, 'queues', ARRAY[json_build_object('version', receipt_version)]);
END $$;

-- Called when a call ends a backlog. Sends the notification that any posts since its start have skipped because of that
-- backlog.
CREATE OR REPLACE FUNCTION notify_of_posts(s queue_states) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
  PERFORM exclude_posts(s.queue);
  IF first_entries(s, 1) <> '{}' THEN PERFORM pg_notify(current_schema(), ${NOTICE_OF_ENTRY}); END IF;
END $$;

-- Whether an exact change would store new settings while an earlier post is still in the inbox. That is allowed if the
-- change also applies an entry that is not a post: its settings must come first, and the rest of a long inbox may not
-- fit into the same call.
CREATE OR REPLACE FUNCTION overtakes_post(c jsonb) RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
  PERFORM exclude_posts(c->>'queue');
  RETURN (SELECT bool_or(is_post AND NOT is_taken) AND NOT bool_or(is_taken AND NOT is_post)
    FROM (SELECT jsonb_exists(change, 'is_post') AS is_post, coalesce(c->'taken', '[]') @> to_jsonb(number) AS is_taken
      FROM inbox WHERE queue = c->>'queue') entries);
END $$;`
