/**
 * The SQLite backend: queues in a file, for any number of processes on one host.
 *
 *   backend.ts          puts the parts together
 *   group-commit.ts     runs the operations of one tick of the event loop in one transaction
 *   lock-wait.ts        waits for a locked file
 *   transaction.ts      one transaction: its time and its queues
 *   statements/         one queue during a transaction, and its statements. Read sqlite-queue.ts first
 *   schema.ts           the tables
 *   hints.ts            notices what other processes have changed
 *   own-transaction.ts  enqueues and acks inside a transaction of the caller
 *   copying.ts          reads a queue for `millrace copy`
 *   path.ts             reads the caller's path or URL
 *   connection.ts       opens the file
 *   file/               notices a lost file or log or a second copy of SQLite, and keeps the log short
 *   database.ts         hides the differences between better-sqlite3 and `node:sqlite`
 */
import type { Backend } from '../../contract/driver/driver.ts'
import { checkOptions, duration, oneOf } from '../../contract/validation/check-options.ts'
import { warnOfTarget } from '../backend/store-url.ts'
import { SqliteBackend } from './backend.ts'
import { type Durability, targetOf } from './connection.ts'
import type { SqliteDatabase } from './database.ts'
import { readDatabase } from './path.ts'

export type { Durability } from './connection.ts'
export type { SqliteDatabase, SqliteStatement } from './database.ts'

/** Options of {@link sqliteBackend}. */
export interface SqliteBackendOptions {
  /**
   * Decides which changes a power cut can lose. `'full'`, the default: no change that was confirmed. `'normal'`: the changes of the last
   * moments, but the file stays intact (https://sqlite.org/pragma.html#pragma_synchronous). A crash of the process
   * loses nothing with either. On macOS, `'full'` sets `PRAGMA fullfsync`, which is slow. For `enqueueIn` and `ackIn`, the
   * `PRAGMA synchronous` of your connection decides instead.
   */
  readonly durability?: Durability
  /**
   * How long one attempt waits, in milliseconds, while another connection holds the lock of the file. Default 5,000. Then a
   * source emits `reconnecting`, and the request is retried: for up to 10 s, or for a worker's lease. A request that has
   * rejected may still take effect, because its last attempt keeps waiting.
   */
  readonly busyTimeoutMs?: number
}

/**
 * A backend that keeps its queues in a SQLite file. Uses the package `better-sqlite3` if it is installed, and otherwise `node:sqlite`.
 *
 * Many processes on one host may share the file, but not over a network file system. The backend opens the file at
 * first use, and closes it with the last queue. It creates tables named `millrace_*` and touches no others, so the
 * application can keep its own tables in the same file.
 *
 * `database` is one of these:
 * - a path, or a URL that begins with `sqlite:` or `file:` and has no parameters. `sqlite:///jobs.db` is an absolute path.
 *   `':memory:'` is a database that lives as long as the backend.
 * - an open database. The backend opens its own connection to the same file, and neither uses nor closes yours. Only a
 *   database in memory has no second connection. The backend then uses yours, but never during one of your transactions.
 *
 * Throws `InvalidOptionError` for bad options, and `BackendError` if neither package is installed.
 *
 * The file is not opened until the first request. Requests reject with:
 * - `BackendError` if the file is not a database, cannot be written, or has a `millrace_*` table of another program
 * - `BackendError` if the file or its log was deleted or replaced. The next request opens the file that is now at the path, or
 *   creates an empty one. Reopen your own connections too, because requests reject while one holds the old `-shm` file.
 * - `BackendError` while a second copy of SQLite has the file open in this process, such as libsql or an ORM's own better-sqlite3.
 *   A copy that uses no `-shm` file, such as Turso, is only detected on Linux.
 * - `BackendUnavailableError` if the file stays locked
 * - `StoreVersionError` if the file has a later format. The backend upgrades a file of an older release when it opens it.
 *
 * A worker ends on a permanent error, such as a corrupt or read-only file. It survives a locked file, a full disk and an I/O error.
 *
 * Warns with `MILLRACE_SQLITE_VERSION` if this SQLite can lose a commit, with `MILLRACE_SQLITE_FILE_LOST`, and with
 * `MILLRACE_SQLITE_LONG_READER` when a long read lets the log grow past 40 MB.
 *
 * @remarks
 * A waiting consumer watches the file for the commits of other processes, and also checks it every 20 ms.
 *
 * Time is the host's clock, also under the fake timers of a test. When that clock jumps, leases keep their remaining time. A jump
 * forward counts as time that has passed for delays and rates, and a jump back lengthens the delays of stored messages.
 *
 * A database of `node:sqlite` does not show whether it is read-only, so the backend's own connection to its file can write.
 *
 * Do not `terminate()` a worker thread that uses the file, because `better-sqlite3` may then abort the whole process. Let the
 * thread close its queues.
 *
 * @example
 * const backend = sqliteBackend('orders.db')
 * await using orders = new Queue<Order>('orders', { backend })
 */
export function sqliteBackend(
  database: string | URL | SqliteDatabase,
  options: SqliteBackendOptions = {},
): Backend & AsyncDisposable {
  checkOptions(options, 'sqliteBackend', RULES)
  const { durability = 'full', busyTimeoutMs = 5_000 } = options
  const found = readDatabase(database)
  return warnOfTarget(new SqliteBackend(targetOf(found.database), durability, busyTimeoutMs), found.warnings)
}

const RULES = { durability: oneOf('full', 'normal'), busyTimeoutMs: duration(0) }
