/**
 * The public entry point of the SQLite backend, which keeps queues in a file that any number of processes on one host
 * can share.
 *
 *   backend.ts          the backend class, which ties the other files together
 *   group-commit.ts     runs the operations of one tick of the event loop in one transaction
 *   lock-wait.ts        waits for a locked file
 *   transaction.ts      the state of one transaction: its timestamp and its queues
 *   statements/         the SQL that reads and writes a queue. Start with sqlite-queue.ts
 *   schema.ts           creates and migrates the tables
 *   hints.ts            wakes consumers when this or another process changes a queue
 *   own-transaction.ts  enqueues and acks inside a user's own transaction
 *   copying.ts          exports a queue for `millrace copy`
 *   path.ts             parses the path or URL of the database
 *   connection.ts       opens the file
 *   file/               guards against deleted files, a second SQLite library, a full disk and a huge log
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
   * What a power failure can lose:
   *
   * - `'full'` (the default): nothing that was confirmed. On macOS this sets `PRAGMA fullfsync`, which is slow.
   * - `'normal'`: the most recent changes, but the file stays intact
   *   (https://sqlite.org/pragma.html#pragma_synchronous).
   *
   * With either value, a crash of the process loses nothing. `enqueueIn` and `ackIn` use your own connection, so its
   * `PRAGMA synchronous` applies to them instead.
   */
  readonly durability?: Durability
  /**
   * How long a request waits while another connection has locked the file, in milliseconds. Default: 5,000.
   *
   * After this timeout, a source emits `reconnecting`, and Millrace retries the request for up to 10 s, or for the
   * length of a worker's lease. A request whose promise has rejected may still take effect, because its last retry
   * keeps waiting for the lock.
   */
  readonly busyTimeoutMs?: number
}

/**
 * Creates a backend that keeps its queues in a SQLite file. It uses the package `better-sqlite3` if that is installed,
 * and otherwise `node:sqlite`.
 *
 * Many processes on one host may share the file, but not over a network file system. The backend opens the file at the
 * first request, and closes it when the last queue closes. It only touches tables named `millrace_*`, so your
 * application can keep its own tables in the same file.
 *
 * `database` is one of these:
 * - A path, or a `sqlite:` or `file:` URL without parameters. `sqlite:///jobs.db` is an absolute path. `':memory:'`
 *   creates an in-memory database that lasts until the backend is closed.
 * - An open database. The backend opens its own connection to the same file, and does not use or close yours. The
 *   exception is an in-memory database, which cannot have a second connection. The backend then uses your connection,
 *   but never during one of your transactions.
 *
 * Throws `InvalidOptionError` for an invalid `database` or option. Problems with the file appear later, when a request
 * rejects with:
 * - `BackendError` if the file is not a database, is not writable, or has a `millrace_*` table that another program
 *   created.
 * - `BackendError` if the file or its write-ahead log was deleted or replaced. The next request opens the file that is
 *   now at the path, or creates an empty one. Reopen your own connections too, because requests keep failing while one
 *   of them holds the old `-shm` file.
 * - `BackendError` while a second copy of the SQLite library has the file open in this process, such as libsql or an
 *   ORM's own better-sqlite3. A copy that uses no `-shm` file, such as Turso, is only detected on Linux.
 * - `BackendUnavailableError` if the file stays locked.
 * - `StoreVersionError` if the file has a newer format than this release supports. A file from an older release is
 *   upgraded when the backend opens it.
 *
 * A worker stops on a permanent error, such as a corrupt or read-only file. It waits out a locked file, a full disk and
 * an I/O error.
 *
 * The backend can emit these warnings:
 * - `MILLRACE_SQLITE_VERSION` if the installed SQLite version has a bug that can lose a commit.
 * - `MILLRACE_SQLITE_FILE_LOST` if the file or its log was deleted or replaced.
 * - `MILLRACE_SQLITE_LONG_READER` if a long read transaction makes the log grow past 40 MB.
 *
 * @remarks
 * A waiting consumer watches the file for commits of other processes, and also polls it every 20 ms.
 *
 * The backend uses the host's clock, even under a test's fake timers. When that clock jumps, leases keep their
 * remaining time. A forward jump counts as elapsed time for delays and rate limits. A backward jump lengthens the
 * delays of stored messages.
 *
 * If you pass a read-only `node:sqlite` database, the backend's own connection can still write to the file, because
 * that package does not expose the read-only flag.
 *
 * Do not `terminate()` a worker thread that uses the file, because `better-sqlite3` may then abort the whole process.
 * Let the thread close its queues instead.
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
