/**
 * The SQL that creates the tables and indexes. `schema.ts` arranges these statements into numbered migrations
 * (*revisions*). A released revision must never change, including its SQL comments. All times are epoch milliseconds by
 * the server's clock.
 *
 * While any transaction holds an old snapshot, PostgreSQL keeps the index entries of deleted rows. A queue deletes from
 * the front, so a scan from the start of an index would have to step over all those entries. So `queue_states` records
 * where the first live entry can be, and frequent searches begin there.
 */

import { WORKFLOW } from '../../../contract/reserved/names.ts'
import { CRASH_REASONS } from '../../../contract/reserved/reasons.ts'

/**
 * The counters of a queue that a client can increment without reading them. They are grouped by which usually change
 * together, so that the SQL can skip a whole group with one check.
 */
export const COUNTER_GROUPS = [
  ['claimed', 'bytes', 'ends', 'acked'],
  ['ready', 'ready_bytes', 'arrivals', 'enqueued'],
  ['delayed', 'forwarded', 'dead', 'deaths', 'missed', 'purged', 'expired', 'cancelled', 'dropped'],
]
export const ADDED_COUNTERS = COUNTER_GROUPS.flat()

/**
 * Makes autovacuum run early. By default it waits until a fifth of a table's rows are dead, which takes long with a
 * large backlog.
 */
const VACUUM_EARLY = `WITH (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 1000, vacuum_truncate = false)`

/**
 * Revision 1, which creates these tables:
 *
 *   queues        the settings of each queue, as JSON
 *   queue_states  the counters and flags of each queue. Each change inserts a row, and the highest version is current.
 *                 An older row stays as proof that its write took effect, until the same process writes again
 *   messages      the messages and dead letters, and the records of finished messages
 *   key_queues    for each key in use: its counts, its round-robin turn, and its first ready message
 *   history       copies of finished messages, for the `history` setting
 *   inbox         enqueues, acks and cancels that were committed without the queue's lock, until a call applies them
 *   flushes       always empty. `flush()` in `states.ts` writes to it, to wait for the disk
 */
export const TABLES = `
CREATE TABLE queues (
  name text COLLATE "C" PRIMARY KEY,
  settings text NOT NULL,
  -- False if the queue has only got messages from other queues so far.
  is_opened boolean NOT NULL
);

-- Each call that changes a queue adds a row, and the row with the highest version counts.
-- An older row stays until its writer calls again, as the receipt for an answer that got lost.
CREATE TABLE queue_states (
  queue text COLLATE "C",
  -- Rises with the time in microseconds, so that no version comes twice after a failover.
  version bigint,
  written_at bigint, receipt text, claims_granted int, missed_reported bigint,
  -- The version at which something last changed that a quick call relies on: settings, a pause, a cooldown.
  terms bigint,
  ${ADDED_COUNTERS.map((name) => `${name} bigint`).join(', ')},
  fence bigint, latest_arrival_at bigint, forgotten bigint, forgotten_before bigint, generation bigint, follow_ups_due_at bigint,
  is_paused boolean, cooldown_until bigint, starts bigint[], turn bigint, held_back bigint,
  -- Until then a process waits for outcomes, so writers send a hint for each message that ends.
  watched_until bigint,
  -- The settings that SQL needs.
  has_keys boolean, key_concurrency bigint, retry_holds_key boolean, has_key_rate boolean, ageing_cap int, ageing_step_ms float8,
  max_claimed bigint, max_length bigint, max_bytes bigint, max_outcomes bigint, outcomes_ms bigint, max_finished bigint, finished_ms bigint,
  -- Where searches begin. No live entry stands before these positions, and null means that there is none.
  fronts bigint[], ready_due_from bigint, delayed_due_from bigint, claimed_due_from bigint, keys_due_from bigint,
  outcomes_deleted bigint, finished bigint, finished_deleted bigint, cleaned_at bigint,
  inbox_snapshot pg_snapshot, inbox_server timestamptz,
  PRIMARY KEY (queue, version)
) ${VACUUM_EARLY};

-- A message, or its outcome.
CREATE TABLE messages (
  version bigint NOT NULL, enqueued_at bigint, arrived_at bigint, arrival bigint, rank bigint, place bigint,
  -- When the delay, the lease or the time to live ends. For the reply to a request, when the reply is deleted.
  due_at bigint,
  fence bigint, claimed_at bigint,
  -- The number among the outcomes, or among the dead letters.
  ended bigint, ended_at bigint,
  priority int, size int, attempt int, deliveries int, can_expire boolean, is_at_most_once boolean,
  queue text COLLATE "C", id text COLLATE "C", state text COLLATE "C" NOT NULL, key text COLLATE "C",
  -- Only while the message is ready, and keys take turns.
  key_queue text COLLATE "C",
  token text, consumer text, details text, payload bytea, result bytea,
  PRIMARY KEY (id, queue)
) ${VACUUM_EARLY};
CREATE INDEX messages_ready ON messages (queue, rank, place, arrival) WHERE state = 'ready';
CREATE INDEX messages_oldest ON messages (queue, arrived_at, arrival) WHERE state = 'ready' AND rank <> 0;
CREATE INDEX messages_of_key ON messages (queue, key_queue, rank, place, arrival) WHERE key_queue IS NOT NULL;
CREATE INDEX messages_due ON messages (queue, state, due_at, arrival) WHERE due_at IS NOT NULL;
CREATE INDEX messages_ended ON messages (queue, ended) WHERE ended IS NOT NULL AND state <> 'dead';
CREATE INDEX messages_dead ON messages (queue, ended) WHERE state = 'dead';

-- One row for each key in use. The lock of the queue keeps the key unique: a unique index would check all its dead versions.
CREATE TABLE key_queues (
  queue text COLLATE "C", key text COLLATE "C", version bigint,
  ready bigint, claimed bigint, waiting bigint, turn bigint,
  is_paused boolean, cooldown_until bigint, starts bigint[], is_open boolean, due_at bigint,
  -- The first ready message.
  first_id text COLLATE "C", rank bigint, place bigint, arrival bigint,
  -- An unused row stays for some seconds. Otherwise the search for a busy key would walk all its deleted rows.
  unused_since bigint,
  PRIMARY KEY (queue, key, version)
) ${VACUUM_EARLY};
CREATE INDEX key_queues_open ON key_queues (queue, rank, turn, place, arrival) WHERE is_open;
CREATE INDEX key_queues_due ON key_queues (queue, due_at, key) WHERE due_at IS NOT NULL;
CREATE INDEX key_queues_unused ON key_queues (queue, unused_since) WHERE unused_since IS NOT NULL;

CREATE TABLE history (
  queue text COLLATE "C", number bigint, id text COLLATE "C", key text COLLATE "C", state text, ended_at bigint,
  details text, payload bytea, result bytea,
  PRIMARY KEY (queue, number)
) ${VACUUM_EARLY};
CREATE INDEX history_of_id ON history (queue, id, number);
CREATE INDEX history_of_key ON history (queue, key, number) WHERE key IS NOT NULL;

-- Enqueues and acks from the transactions of callers, until a call takes them over.
CREATE TABLE inbox (
  queue text COLLATE "C", number bigint GENERATED ALWAYS AS IDENTITY, written_by xid8, written_at bigint,
  -- The claim of an ack.
  id text COLLATE "C", token text COLLATE "C",
  -- The call, and the change that its process has worked out in advance.
  entry text, change jsonb,
  PRIMARY KEY (queue, number)
) ${VACUUM_EARLY};
CREATE INDEX inbox_new ON inbox (queue, written_by);
CREATE UNIQUE INDEX inbox_acks ON inbox (token, queue) WHERE token IS NOT NULL;

-- Always empty: see flush().
CREATE TABLE flushes (pid int) ${VACUUM_EARLY};
ALTER TABLE flushes REPLICA IDENTITY FULL;`

/**
 * The SQL condition for a message key with more than one ready message, like `hasBacklog` in `sources/lifecycle`. It
 * excludes rows that are marked as unused, because those keep their last counts.
 */
export const HAS_BACKLOG = `ready > 1 AND key <> '' AND unused_since IS NULL`

/** Adds the column for `perKey.maxLength`, and the index that finds the keys with the largest backlogs. */
export const KEY_ROOM = `ALTER TABLE queue_states ADD IF NOT EXISTS key_max_length bigint;
CREATE INDEX IF NOT EXISTS key_queues_backlog ON key_queues (queue, ready DESC, key) WHERE ${HAS_BACKLOG};`

/** Adds the list of the processes that wait for a message, with the longest-waiting first: see `waking.ts`. */
export const WAITERS = 'ALTER TABLE queue_states ADD IF NOT EXISTS waiters int[];'

/**
 * Adds the column `retrier`: the id of the last process whose handler failed, and whose retry was given to another
 * process. See `waking.ts`.
 */
export const RETRIER = 'ALTER TABLE queue_states ADD IF NOT EXISTS retrier int;'

/**
 * The SQL version of `waitsForRetry` in the driver contract. It searches the column `details` as text, because that
 * JSON may contain characters that the type `json` rejects.
 *
 * The last pattern excludes a message whose latest error is a crash of its worker. It finds that error by the `"]`
 * after it, because no other list in `details` ends with a string.
 */
export const WAITS_FOR_RETRY = {
  delayed: `state = 'delayed' AND attempt > 1`,
  ready: `state = 'ready' AND attempt > 1
    AND substring(details, '"promotedAttempt":([0-9]+)') IS DISTINCT FROM attempt::text
    AND coalesce(details, '') !~ '[[,]"(${CRASH_REASONS.join('|')})[^"]*"]'`,
}

export const DUE_RETRIES = `CREATE INDEX IF NOT EXISTS messages_due_retries ON messages (queue, arrived_at, arrival)
  WHERE ${WAITS_FOR_RETRY.ready};`

/**
 * The rows in the index of delayed messages by key. It excludes workflow queues, because nothing lists them by key, and
 * every step of a run would pay for the index.
 */
export const IS_DELAYED_WITH_KEY = `state = 'delayed' AND key IS NOT NULL AND NOT starts_with(queue, '${WORKFLOW}')`

export const DELAYS_OF_KEYS = `CREATE INDEX IF NOT EXISTS messages_delayed_of_key ON messages (queue, key, due_at, arrival)
  WHERE ${IS_DELAYED_WITH_KEY};`

/** Adds the counters of failed attempts, ended retries and pauses, and the indexes of retries and paused keys. */
export const RETRIES = `ALTER TABLE queue_states
  ADD IF NOT EXISTS failed bigint, ADD IF NOT EXISTS ended_retries bigint, ADD IF NOT EXISTS pauses bigint;
CREATE INDEX IF NOT EXISTS key_queues_paused ON key_queues (queue) WHERE is_paused;
CREATE INDEX IF NOT EXISTS messages_retries ON messages (queue, due_at, arrival) WHERE ${WAITS_FOR_RETRY.delayed};`

/**
 * Raises `max_outcomes` to the new default for the queues that have no `retention` of their own. The SQL functions read
 * the value from `queue_states`, where it is still the default of an earlier release.
 */
export const MORE_OUTCOMES = `UPDATE queue_states SET max_outcomes = 200000
  WHERE max_outcomes = 10000 AND queue IN (SELECT name FROM queues WHERE settings NOT LIKE '%"retention":%');`
