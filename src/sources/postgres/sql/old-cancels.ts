/**
 * Lets a process of 0.17.0 apply a cancel of the inbox. It knows only enqueues and settlements, and would fail at any other entry.
 *
 * So its snapshot gets two such entries instead: one releases the claim, and one replaces the message by one that has expired.
 * The message then never runs again, but its outcome is `expired`, and the ack of a running handler is stale.
 */
import { FOLLOW_UP } from '../../../contract/reserved/names.ts'

const EXPIRED =
  '"bytes":{"base64":["bnVsbA=="]},"priority":0,"delayMs":0,"ttlMs":0,"whenExpired":"drop","ifExists":"replace"'
const NOTHING = `'{"messages":[]}'`

export const OLD_CANCEL_FUNCTIONS = `
-- As cancelAsAsked of the lifecycle. It decides by the stored message, so no other entry may come before it in the snapshot.
CREATE OR REPLACE FUNCTION as_old_entries(s queue_states, number bigint, written_at bigint, cancel jsonb) RETURNS json[] LANGUAGE plpgsql STABLE AS $$
DECLARE m messages; is_hit boolean; target text; release text;
BEGIN
  SELECT * INTO m FROM messages WHERE (queue, id) = (s.queue, cancel->>'id') AND state IN ('ready', 'delayed', 'claimed');
  -- An ack that waits in the inbox counts, as it does after any cancel.
  is_hit := FOUND AND NOT EXISTS (SELECT FROM inbox WHERE (token, queue) = (m.token, s.queue))
    AND coalesce(cancel->>'state' = replace(m.state, 'ready', 'delayed'), true)
    AND (cancel->>'at' IS NULL OR (cancel->>'at')::numeric = CASE m.state WHEN 'claimed' THEN m.claimed_at WHEN 'delayed' THEN m.due_at END);
  IF is_hit THEN
    target := cancel->>'json';
    release := '{"ack":{"kind":"release","id":' || target || ',"token":' || to_json(m.token) || '}}';
  ELSIF cancel->>'at' IS NULL AND coalesce(cancel->>'state', 'delayed') = 'delayed'
    AND EXISTS (SELECT FROM messages WHERE (queue, id) = (s.queue, '${FOLLOW_UP}' || m.id) AND state = 'delayed')
  THEN
    target := '"${FOLLOW_UP}' || substr(cancel->>'json', 2);
  END IF;
  -- No bound of the queue applies to a post. Only the second entry has the number, so a call that ends between the two loses nothing.
  RETURN ARRAY[
    json_build_object('number', -number, 'written_at', written_at, 'is_post', true, 'entry', coalesce(release, ${NOTHING})),
    json_build_object('number', number, 'written_at', written_at, 'is_post', true,
      'entry', coalesce('{"messages":[{"id":' || target || ',${EXPIRED}}]}', ${NOTHING}))];
END $$;`
