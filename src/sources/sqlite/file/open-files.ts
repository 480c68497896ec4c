/**
 * Notices when the files of a connection are no longer those at their paths: the database, its log (`-wal`) and the index
 * of the log (`-shm`). SQLite would go on committing to a file that no other process can find.
 *
 * The log can vanish without any `rm`. A process that closes any descriptor of a file, as a copy with `fs` does, loses all its
 * POSIX locks on it. The next process that closes the database then takes itself for the last one, and deletes the log.
 */

import { lstatSync, rmSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { BackendError } from '../../../contract/errors/errors.ts'
import { pathOf, prepare, rollBack, type SqliteDatabase } from '../database.ts'
import { passing } from '../errors.ts'
import { descriptorsOf, fileAt, identityOf, MAY_MISS } from './descriptors.ts'
import { FolderStamp } from './folder-stamp.ts'

const BACKUP_ADVICE =
  'A second copy of SQLite in this process can cause this, such as libsql: give the queues a file of their own. ' +
  'So can copying the open files with fs: make backups with VACUUM INTO'

/** The deleted index of each database that has lost one, for as long as this process may have it open. */
const deletedIndexes = new Map<string, string>()

export class OpenFiles {
  readonly database: SqliteDatabase
  readonly path: string
  /** The size of the log at the last check of the files. */
  logBytes = 0
  readonly logPath: string
  readonly #indexPath: string
  readonly #file: string | undefined
  readonly #log: string | undefined
  readonly #index: string | undefined
  /** Only while all three files are in one folder. */
  #folder: FolderStamp | undefined

  /** Throws if the connection has lost its log already. */
  constructor(database: SqliteDatabase, path: string) {
    this.database = database
    this.path = path
    // A connection opens the log at its first read.
    database.exec('SELECT count(*) FROM sqlite_schema')
    // The log lies beside the target of a symbolic link.
    const realPath = pathOf(database)
    this.logPath = `${realPath}-wal`
    this.#indexPath = `${realPath}-shm`
    this.#file = fileAt(path)
    if (pragma(database, 'journal_mode') !== 'wal') return
    this.#log = fileAt(this.logPath)
    this.#index = fileAt(this.#indexPath)
    const needsIndex = pragma(database, 'locking_mode') === 'normal'
    if (!this.#log || (needsIndex && !this.#index)) throw staleConnection(path)
    if (lstatSync(path, MAY_MISS)?.isFile()) this.#folder = new FolderStamp(dirname(path))
  }

  get hasLog(): boolean {
    return this.#log !== undefined
  }

  /** The error for a file that was deleted, replaced or renamed. `undefined` while all are in place. */
  findLoss(): BackendError | undefined {
    const loss = this.#folder?.isUnchanged() ? undefined : this.#checkEachFile()
    if (loss) this.#folder = undefined
    return loss
  }

  #checkEachFile(): BackendError | undefined {
    const { path } = this
    if (fileAt(path) !== this.#file)
      return passing(new BackendError(`${path} was deleted or replaced while it was open`))
    if (!this.hasLog) return undefined
    const log = statSync(this.logPath, MAY_MISS)
    this.logBytes = log?.size ?? 0
    const index = fileAt(this.#indexPath)
    if (identityOf(log) === this.#log && index === this.#index) return undefined
    if (this.#index && index !== this.#index) deletedIndexes.set(`${this.#file}`, this.#index)
    return passing(new BackendError(`the log of ${path} was deleted or replaced while it was open. ${BACKUP_ADVICE}`))
  }

  /** Closes the connection after a loss. Saves its commits, and harms no file that has taken the place of a lost one. */
  abandon(openReader: () => SqliteDatabase): void {
    const log = fileAt(this.logPath)
    const isSameFile = fileAt(this.path) === this.#file
    if (isSameFile && log && log !== this.#log) return this.#closeBehindReader(openReader)
    try {
      rollBack(this.database)
      this.database.exec('PRAGMA wal_checkpoint')
    } finally {
      this.database.close()
      // SQLite would apply the old log to the new database, and damage it.
      if (!isSameFile) this.#removeLog()
    }
  }

  /**
   * Other processes have gone on with a new log. The last connection that closes would copy our old log over their work, and
   * delete theirs. So a connection that cannot write is the last.
   */
  #closeBehindReader(openReader: () => SqliteDatabase): void {
    const reader = openReader()
    try {
      reader.exec('PRAGMA schema_version')
    } finally {
      this.database.close()
      reader.close()
    }
  }

  #removeLog(): void {
    if (this.#log && fileAt(this.logPath) === this.#log) rmSync(this.logPath, { force: true })
    if (this.#index && fileAt(this.#indexPath) === this.#index) rmSync(this.#indexPath, { force: true })
  }
}

/** Throws while this process has the deleted index of a database open. SQLite would share it with each new connection. */
export function checkNoDeletedIndex(path: string): void {
  const file = `${deletedIndexes.size > 0 && fileAt(path)}`
  const index = deletedIndexes.get(file)
  if (index && descriptorsOf(index, { isDeleted: true }).length > 0) throw staleConnection(path)
  deletedIndexes.delete(file)
}

function pragma(database: SqliteDatabase, name: string): unknown {
  return Object.values(prepare(database, `PRAGMA ${name}`).get() as object)[0]
}

function staleConnection(path: string): BackendError {
  const remedy = 'close all connections of this process to it, or restart the process'
  return passing(new BackendError(`the log of ${path} was deleted while it was open: ${remedy}. ${BACKUP_ADVICE}`))
}
