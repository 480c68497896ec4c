/**
 * Runs enqueues, acks and cancels on the user's own SQLite connection, inside the user's transaction. This is how
 * `enqueueIn` and `ackIn` commit or roll back together with the application's data. Each SQLite driver offers these
 * operations through its `ownTransaction` property.
 */
import type { NewMessage, OwnTransaction, SettleCommand, SharedSettings } from '../../contract/driver/driver.ts'
import { InvalidOptionError } from '../../contract/errors/errors.ts'
import type { Operation } from '../backend/store-driver.ts'
import { badTarget } from '../backend/store-url.ts'
import { proposeSettings } from '../lifecycle/administration.ts'
import { cancelAsAsked } from '../lifecycle/cancelling.ts'
import { planEnqueue } from '../lifecycle/enqueueing.ts'
import { readPayload } from '../lifecycle/inspection.ts'
import { settle } from '../lifecycle/settling.ts'
import { runWithUpkeep } from '../lifecycle/upkeep.ts'
import type { Connection, Target } from './connection.ts'
import {
  hasTransaction,
  inTransaction,
  isOpenDatabase,
  packageOf,
  pathOf,
  rollBack,
  type SqliteDatabase,
  Statements,
} from './database.ts'
import { asBackendError } from './errors.ts'
import { fileAt } from './file/descriptors.ts'
import { checkNoDeletedIndex, OpenFiles } from './file/open-files.ts'
import { prepareTables } from './schema.ts'
import { Transaction } from './transaction.ts'

const NO_TRANSACTION =
  'must be in an open transaction, so that a rollback can undo the ack. Outside a transaction, call ack()'

type Needs = { readonly needsTransaction?: true }

/** The prepared statements of each connection. */
const prepared = new WeakMap<object, Statements>()
/**
 * The database files that each user connection had open at its first request, to detect when they are deleted or
 * replaced.
 */
const files = new WeakMap<object, OpenFiles>()

/** Creates the synchronous operations that one queue offers inside a user's transaction. */
export function ownTransactionOf(queue: string, backend: Connection): OwnTransaction {
  const { target, secondCopy } = backend
  const checked = new WeakSet<object>()
  const run = <T>(connection: object, operation: Operation<T>, options?: Needs): T =>
    onDatabase(connection, (database) => inSavepoint(database, () => performAlone(database, operation)), options)
  function performAlone<T>(database: SqliteDatabase, operation: Operation<T>): T {
    secondCopy.checkIfDue()
    const value = perform(database, queue, operation)
    // Check for another SQLite library again after the operation. That check inspects our write lock, which the user's
    // transaction may not take until its first write.
    secondCopy.checkLocks('caller')
    return value
  }
  function onDatabase<T>(
    connection: object,
    work: (database: SqliteDatabase) => T,
    { needsTransaction }: Needs = {},
  ): T {
    if (!checked.has(connection)) checkConnection(connection, target)
    checked.add(connection)
    const database = connection as SqliteDatabase
    try {
      if (needsTransaction && !hasTransaction(database)) throw badTarget(NO_TRANSACTION, 'connection')
      return inTransaction(database, () => {
        if (!target.shared) checkFiles(database, backend)
        return work(database)
      })
    } catch (error) {
      throw asBackendError(error, target.path)
    }
  }
  return {
    settings: (connection, proposed: Partial<SharedSettings>) =>
      run(connection, (store) => proposeSettings(store, proposed)),
    enqueue: (connection, batch: readonly NewMessage[]) => run(connection, (store) => planEnqueue(store, batch)()),
    settle: (connection, command: SettleCommand) =>
      run(connection, (store) => settle(store, command), { needsTransaction: true }),
    cancel: (connection, cancel) => run(connection, (store) => cancelAsAsked(store, cancel)),
    read: (connection, ids) =>
      run(connection, (store) => ({ payloads: ids.map((id) => readPayload(store, id)), now: Math.floor(store.now) })),
    together: (connection, work) => onDatabase(connection, (database) => inSavepoint(database, work)),
  }
}

/**
 * Runs `work` in a savepoint. If it throws, only its own changes are rolled back, and the user's transaction continues.
 */
function inSavepoint<T>(database: SqliteDatabase, work: () => T): T {
  database.exec('SAVEPOINT millrace')
  try {
    const value = work()
    database.exec('RELEASE millrace')
    return value
  } catch (error) {
    rollBack(database, 'ROLLBACK TO millrace; RELEASE millrace')
    throw error
  }
}

function perform<T>(database: SqliteDatabase, queue: string, operation: Operation<T>): T {
  // Check the tables each time, because the caller may have rolled back the transaction that created them.
  prepareTables(database)
  const statements = prepared.getOrInsertComputed(database, () => new Statements(database))
  const transaction = new Transaction(statements)
  const value = runWithUpkeep(transaction.queue(queue), operation)
  transaction.save()
  return value
}

/**
 * Throws unless the user's connection points to the backend's file, and uses the same package. A message written to
 * another file would never reach a consumer.
 */
function checkConnection(connection: object, target: Target): void {
  if (connection === target.shared) return
  const file = isOpenDatabase(connection) && fileAt(pathOf(connection))
  if (!file || file !== fileAt(target.path))
    throw new InvalidOptionError('connection', connection, `an open SQLite connection to ${target.path}`)
  // Each package has its own copy of SQLite, and two copies in one process do not see each other's locks.
  if (packageOf(connection) !== target.packageName) {
    const expected = `a connection of ${target.packageName}, which the backend uses (or pass yours to sqliteBackend)`
    throw new InvalidOptionError('connection', connection, expected)
  }
}

/**
 * Throws if the file or the log of the user's connection was deleted or replaced. At the connection's first request
 * there is nothing to compare with, so the backend's own files are checked instead.
 */
function checkFiles(database: SqliteDatabase, backend: Connection): void {
  const known = files.get(database)
  const loss = known?.findLoss()
  if (loss) throw loss
  // The database had no write-ahead log at the last check, and gets one once the backend opens it. So until the log
  // exists, record the connection's files again each time.
  if (known?.hasLog) return
  backend.checkFiles()
  checkNoDeletedIndex(backend.target.path)
  files.set(database, new OpenFiles(database, backend.target.path))
}
