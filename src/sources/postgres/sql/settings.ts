/**
 * The SQL function `with_settings`, which copies some numeric settings, such as `retention.maxDead`, from a queue's
 * settings JSON into columns of `queue_states`. The other SQL functions then need not parse the JSON. It runs whenever
 * a queue's settings change.
 *
 * The remaining settings that SQL needs are converted to columns by the client: see `settingsColumns` in
 * `working-set/state.ts`.
 */
import { NOW, numberIn, parsed } from './fragments.ts'

/** The cap on a rate's `perMs`. It keeps a claim's timestamp plus `perMs` within JavaScript's safe integers. */
const MAX_WINDOW_MS = 2 ** 52

const READ_SETTINGS = `stored := (SELECT settings FROM queues WHERE name = s.queue);
  s.max_dead := ${numberIn('stored', 'retention', 'maxDead')};
  s.dead_ms := ${numberIn('stored', 'retention', 'deadMs')};
  s.max_finished_bytes := ${numberIn('stored', 'history', 'maxBytes')};
  s.key_max_length := ${numberIn('stored', 'perKey', 'maxLength')};
  s.rate_limit := ${numberIn('stored', 'rate', 'limit')};
  s.rate_ms := CASE WHEN s.rate_limit > 0 THEN least(ceil(${numberIn('stored', 'rate', 'perMs')}), ${MAX_WINDOW_MS}) END;`

export const SETTING_FUNCTIONS = `
CREATE OR REPLACE FUNCTION with_settings(s queue_states) RETURNS queue_states LANGUAGE plpgsql AS $$
DECLARE stored text;
BEGIN
  ${READ_SETTINGS}
  RETURN s;
END $$;`

/**
 * A migration that recomputes the settings columns of `queue_states`. Before revision 13, the SQL could wrongly read
 * them from the `overrides` field of a queue's settings.
 *
 * It locks each affected queue, because a running operation would otherwise store the wrong numbers again. Running
 * operations hold that lock while they wait for tables, so this migration must come before any statement that locks a
 * table.
 */
export const REPAIR_SETTINGS = `DO $repair$
DECLARE overridden text; stored text; before queue_states; s queue_states;
BEGIN
  FOR overridden IN SELECT name FROM queues WHERE jsonb_exists(${parsed('settings')}, 'overrides') ORDER BY hashtext(name) & 1023 LOOP
    PERFORM lock_queues(jsonb_build_array(jsonb_build_object('queue', overridden)));
    before := state_of(overridden);
    s := before;
    ${READ_SETTINGS}
    CONTINUE WHEN s::text = before::text;
    s := next_state(s, ${NOW});
    IF s.rate_limit IS NULL OR s.has_key_rate THEN s.starts := NULL; s.older_starts := NULL; END IF;
    IF s.has_keys THEN s := reorder(s, before); END IF;
    PERFORM save_state(s, before, NULL);
  END LOOP;
END $repair$;`
