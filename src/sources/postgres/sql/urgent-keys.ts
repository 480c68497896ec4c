/**
 * The SQL version of `sources/lifecycle/urgent-keys.ts`, which explains the rule in full. A queue serves its message
 * keys round-robin, so a key with a new message normally waits for the next round. In a queue with `ageing`, this SQL
 * lets the key join the current round if its message has a more urgent priority.
 */
import { AGEING_RANK } from '../../lifecycle/order.ts'

/** Whether the queue has `ageing`, and some keys may still be waiting for their turn in the current round. */
export const IS_IN_ROUND = `s.has_keys AND s.fronts[1][1] = ${AGEING_RANK} AND s.fronts[1][2] <= s.turn`

/**
 * Calls `admit_urgent_keys` for the messages that the client's change `c` has inserted or updated. Skipped unless some
 * keys are still waiting in the current round of the round-robin.
 */
export const ADMIT_URGENT_KEYS = `IF ${IS_IN_ROUND} AND jsonb_exists_any(c, '{inserts,updates}') THEN
    s := admit_urgent_keys(s, coalesce(c->'inserts', '[]') || coalesce(c->'updates', '[]'));
  END IF;`

export const URGENT_KEY_FUNCTIONS = `
-- Moves the keys with a new urgent message into the current round. "written" has the id, state, key and priority of
-- each changed message.
CREATE OR REPLACE FUNCTION admit_urgent_keys(s queue_states, written jsonb)
RETURNS queue_states LANGUAGE plpgsql AS $$
DECLARE
  arrived_at bigint := greatest(s.written_at, s.latest_arrival_at);
  front_place bigint := CASE WHEN s.fronts[1][2] = s.turn THEN s.fronts[1][3] END;
  last_place bigint;
  joined_place bigint;
  joining record;
  moved key_queues;
BEGIN
  IF NOT written @> '[{"state":"ready"}]' THEN
    RETURN s;
  END IF;
  SELECT place INTO last_place
  FROM key_queues
  WHERE queue = s.queue AND is_open AND rank = ${AGEING_RANK} AND turn = s.turn
    AND place >= greatest(arrived_at, front_place)
  ORDER BY place DESC
  LIMIT 1;
  IF NOT FOUND THEN
    RETURN s;
  END IF;

  FOR joining IN
    SELECT k AS key_queue, arrived_at + floor(r.priority * s.ageing_step_ms + 0.5) AS place
    FROM jsonb_to_recordset(written) r(id text, state text, key text, priority int),
      key_queue_of(s, coalesce(r.key, '')) k
    WHERE r.state = 'ready' AND arrived_at + floor(r.priority * s.ageing_step_ms + 0.5) < last_place
      AND k.is_open AND k.turn > s.turn AND k.rank = ${AGEING_RANK} AND k.first_id = r.id
      AND k.cooldown_until = 0 AND k.claimed + k.waiting = 0
  LOOP
    moved := joining.key_queue;
    moved.turn := s.turn;
    s := save_key_queue(s, moved);
    joined_place := greatest(joined_place, joining.place);
  END LOOP;
  IF joined_place IS NULL THEN
    RETURN s;
  END IF;

  -- Move the first less urgent key ahead of the keys that have joined. Otherwise new keys could keep the round from
  -- ever ending.
  SELECT * INTO moved
  FROM key_queues
  WHERE queue = s.queue AND is_open AND rank = ${AGEING_RANK} AND turn = s.turn
    AND place >= greatest(joined_place + 1, front_place)
  ORDER BY place, arrival
  LIMIT 1;
  moved.turn := s.turn - 1;
  RETURN save_key_queue(s, moved);
END $$;`
