/**
 * Implements the driver's `listOfKey()`, which lists the ready or delayed messages that have a given key.
 *
 * It works in two steps: a plain SQL query finds the ids, and an ordinary queue operation then reads those messages.
 * The query calls none of Millrace's SQL functions, so it also works in an older schema that lacks the index of delayed
 * messages by key.
 */
import type { KeyPage, Paged, StoredMessage } from '../../contract/driver/driver.ts'
import { cutPage, startOf } from '../lifecycle/listings.ts'
import { storedMessage } from '../lifecycle/message-views.ts'
import type { QueueStore } from '../lifecycle/queue-store.ts'
import type { Database } from './connection/database.ts'
import { IS_DELAYED_WITH_KEY } from './sql/tables.ts'
import { fromText, toText } from './working-set/rows.ts'

export interface Search {
  readonly key: string
  readonly state: 'ready' | 'delayed'
  readonly page: KeyPage
}

interface Found {
  /** The id and the sort position of each message. One row more than the limit means that another page follows. */
  readonly rows: readonly (readonly [id: string, ...position: number[]])[]
  readonly total: number | null
}

const INDEXES = {
  ready: { rows: 'true', key: 'key_queue', position: ['rank', 'place', 'arrival'] },
  delayed: { rows: IS_DELAYED_WITH_KEY, key: 'key', position: ['due_at', 'arrival'] },
}

/**
 * Finds the ids for one page. Resolves to `undefined` for ready messages if the queue does not index them by key (it
 * has neither `perKey` nor a per-key rate).
 */
export async function findOfKey(
  database: Database,
  queue: string,
  { key, state, page }: Search,
): Promise<Found | undefined> {
  const { schema, target } = database
  const { rows, key: column, position } = INDEXES[state]
  const start = startOf(state, page)
  // Match the key with a range instead of `=`. With `=`, the planner could scan the index of the whole state, and
  // filter it.
  const from = (after: readonly string[]): string => `FROM ${schema}.messages
    WHERE queue = $1 AND ${rows} AND (${column}, ${position}) > ($2, ${after}) AND ${column} <= $2 ORDER BY ${column}, ${position}`
  const first = position.map(() => '-2')
  const statement = `SELECT json_build_object(
      'rows', ARRAY(SELECT json_build_array(id, ${position}) ${from(position.map((_, at) => `($3::bigint[])[${at + 1}]`))} LIMIT $4::bigint + 1),
      'total', ${page.withTotal ? `(SELECT count(*) FROM (SELECT ${from(first)}) own)` : 'NULL'})
    WHERE ${state === 'delayed'} OR (SELECT has_keys FROM ${schema}.queue_states WHERE queue = $1 ORDER BY version DESC LIMIT 1)`
  const names = [queue, key].map((name) => target.charset.escape(toText(name)))
  const [found] = await database.readIfPresent(statement, [...names, `{${start ?? first}}`, String(page.limit)])
  return found === undefined ? undefined : JSON.parse(found)
}

/** Reads the messages that `findOfKey` has found. Omits those that have changed their state since then. */
export function readOfKey(queue: QueueStore, { rows }: Found, { key, state, page }: Search): Paged<StoredMessage> {
  const read = rows.slice(0, page.limit).flatMap(([id]) => queue.read(fromText(id)) ?? [])
  const messages = read.filter((message) => message.state === state && message.key === key)
  const last = rows.length > page.limit && rows[page.limit - 1]
  return { ...(last && { next: last.slice(1).join(':') }), ...cutPage(state, messages, page.limit, storedMessage) }
}
