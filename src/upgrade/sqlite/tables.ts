/**
 * Converts a SQLite file from format 1 or 2 to the current format, by copying its rows into new tables. The two old
 * formats differ only by one index. `prepareTables` in the SQLite backend calls it when it opens an old file.
 *
 * The caller's transaction makes the conversion atomic. An old process checks the version in each of its transactions,
 * so it is locked out afterwards. Its claims remain until their leases expire.
 */
import { sortKeyOf } from '../../sources/lifecycle/order.ts'
import { prepare, type SqliteDatabase } from '../../sources/sqlite/database.ts'
import { checkNames, type FoundQueue } from '../old-store.ts'

const INSPECT = `SELECT name, ready + delayed + claimed + dead AS messages, outcomes,
  (SELECT id FROM millrace_messages WHERE queue = q.id AND id GLOB '@request/*' AND state < 4) AS reservedId
  FROM millrace_queues q`

const OLD_INDEXES = ['by_id', 'ready', 'delayed', 'claimed', 'dead', 'ended', 'expiring', 'aged']
const SET_ASIDE = `${OLD_INDEXES.map((name) => `DROP INDEX IF EXISTS millrace_${name};`).join('\n')}
DROP TABLE millrace_meta;
ALTER TABLE millrace_queues RENAME TO millrace_old_queues;
ALTER TABLE millrace_messages RENAME TO millrace_old_messages;`

const SAME_NUMBERS =
  'wakes, cancels, ready, delayed, claimed, dead, bytes, readyBytes, arrivals, deaths, ends, latestArrivalAt'
/** Copies the queues. `nextDueAt` is set to 0, so that the first request checks for due messages. */
const COPY_QUEUES = `INSERT INTO millrace_queues (id, name, settings, isPaused, nextDueAt, fence,
  enqueued, acked, forwarded, purged, expired, cancelled, dropped, ${SAME_NUMBERS})
SELECT id, name,
  json_insert(iif(settings -> 'limits' IS NULL, settings, json_insert(settings, '$.limits.maxClaimed', NULL)), '$.codec', 'json'),
  paused, 0, fences, enqueuedTotal, ackedTotal, forwardedTotal, purgedTotal, expiredTotal, cancelledTotal, droppedTotal,
  ${SAME_NUMBERS}
FROM millrace_old_queues WHERE name NOT GLOB '@topic/*';`

const SAME_COLUMNS = `seq, queue, id, state, rank, place, arrivedAt, arrival, priority, size, enqueuedAt, attempt, deliveryCount,
  fence, consumer, endNumber, endedAt, attempts, reason, errors, progress, result, key, headers, bytes`
/**
 * Copies the messages. The state numbers are unchanged. The old absolute `expiresAt` becomes a `ttlMs` that counts from
 * the arrival.
 */
const COPY_MESSAGES = `INSERT INTO millrace_messages (dueAt, ttlMs, whenExpired, returns, token, claimedAt, isAtMostOnce,
  isCancelRequested, ${SAME_COLUMNS})
SELECT CASE state WHEN 0 THEN iif(deliveryCount = 0, expiresAt, NULL) WHEN 1 THEN arrivedAt WHEN 2 THEN leaseAt END,
  expiresAt - arrivedAt, iif(buryExpired, 'dead-letter', 'drop'), 0, iif(state = 2, size || '.old.' || fence, NULL),
  iif(state = 2, unixepoch() * 1000, NULL), taken, cancelRequested, ${SAME_COLUMNS}
FROM millrace_old_messages WHERE queue IN (SELECT id FROM millrace_queues) AND id NOT GLOB '@request/*';`

/**
 * Selects the ready messages of queues that were in the middle of a re-sort. After a change of `ageing`, the old
 * release updated the sort keys in several transactions.
 */
const HALF_SORTED = `SELECT seq, priority, arrivedAt, ifnull(settings -> 'ageing', 'null') AS ageing
  FROM millrace_old_queues q JOIN millrace_old_messages ON queue = q.id WHERE reranked IS NOT NULL AND state = 0`
const SET_SORT_KEY = 'UPDATE millrace_messages SET rank = ?, place = ? WHERE seq = ?'

interface HalfSorted {
  readonly seq: number
  readonly priority: number
  readonly arrivedAt: number
  readonly ageing: string
}

export function inspectTables(database: SqliteDatabase): FoundQueue[] {
  const rows = prepare(database, INSPECT).all() as FoundQueue[]
  return rows.map(({ name, messages, outcomes, reservedId }) => {
    return { name, messages, outcomes, reservedId: reservedId ?? undefined }
  })
}

/**
 * Replaces the old tables with the current ones, and copies the data. `createTables` is the SQL that creates the
 * current tables.
 */
export function upgradeTables(database: SqliteDatabase, createTables: string): void {
  checkNames(inspectTables(database))
  setAside(database)
  database.exec(createTables + COPY_QUEUES + COPY_MESSAGES)
  const setSortKey = prepare(database, SET_SORT_KEY)
  for (const { seq, priority, arrivedAt, ageing } of prepare(database, HALF_SORTED).all() as HalfSorted[]) {
    const position = sortKeyOf(priority, arrivedAt, JSON.parse(ageing))
    setSortKey.run(position.rank, position.place, seq)
  }
  database.exec('DROP TABLE millrace_old_messages; DROP TABLE millrace_old_queues')
}

/**
 * Renames the old tables. Without `legacy_alter_table`, SQLite would point the application's views at the renamed
 * tables, and the views would break when those are dropped.
 */
function setAside(database: SqliteDatabase): void {
  const [before] = Object.values(prepare(database, 'PRAGMA legacy_alter_table').get() as object)
  try {
    database.exec(`PRAGMA legacy_alter_table = 1; ${SET_ASIDE}`)
  } finally {
    database.exec(`PRAGMA legacy_alter_table = ${before}`)
  }
}
