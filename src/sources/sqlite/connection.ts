/**
 * Opens the database of a backend at first use, with the settings that keep messages through a crash.
 */
import { statSync } from 'node:fs'
import { BackendError } from '../../contract/errors.js'
import {
  installedSqlite,
  packageOf,
  pathOf,
  type SqliteConstructor,
  type SqliteDatabase,
  Statements,
} from './database.js'
import { asBackendError } from './errors.js'
import { checkVersion, namesIn, prepareTables, usableVersionOf } from './schema.js'

/**
 * When the log has this many pages, SQLite copies them into the file. A busy queue writes the same few pages again and
 * again, so a longer log means fewer copies. Four times the default made consuming a quarter faster when it was
 * measured, and the log stays under 20 MB.
 */
const CHECKPOINT_PAGES = 4_000
const CACHE_KIB = 16_384

/** Whether a commit survives a power cut (`'full'`), or only a crash of the process (`'normal'`). */
export type Durability = 'full' | 'normal'

export interface Target {
  readonly path: string
  /** The package with which the backend opens the file. */
  readonly packageName: string
  readonly open: () => SqliteDatabase
  /** The caller's own database in memory, which no other connection can reach. */
  readonly shared?: SqliteDatabase
}

/** The target of a path, or of a database that the caller has opened. */
export function targetOf(database: string | SqliteDatabase): Target {
  const path = typeof database === 'string' ? database : pathOf(database)
  const Sqlite = typeof database === 'string' ? installedSqlite() : (database.constructor as SqliteConstructor)
  const readonly = (database as { readonly readonly?: boolean }).readonly === true
  // No timeout: SQLite would wait for locks on this thread, and block everything else in the process.
  const target = {
    path,
    packageName: packageOf(Sqlite.prototype),
    open: () => new Sqlite(path, { timeout: 0, readonly }),
  }
  return typeof database === 'object' && isInMemory(target) ? { ...target, shared: database } : target
}

/** Whether the messages are lost when the connection closes. */
export function isInMemory({ path }: Pick<Target, 'path'>): boolean {
  return path === ':memory:'
}

export class Connection {
  #statements: Statements | undefined
  #file: string | undefined

  constructor(
    readonly target: Target,
    readonly durability: Durability,
  ) {}

  /** Opens the database if need be. If that fails, throws the error of SQLite and leaves nothing open. */
  open(): Statements {
    this.#statements ??= new Statements(this.#open())
    return this.#statements
  }

  /** The names of all queues. Refuses an old file, so that a tool which only looks at it does not lock its processes out. */
  queueNames(): string[] {
    const names = this.read((database) => {
      const version = usableVersionOf(database)
      if (version === undefined) return []
      checkVersion(database, version)
      return namesIn(database)
    })
    return names ?? []
  }

  /** Reads the database without creating or upgrading it. `undefined` if there is no file. */
  read<T>(work: (database: SqliteDatabase) => T): T | undefined {
    const { target } = this
    const own = this.#statements?.database ?? target.shared
    if (!own && !fileAt(target)) return undefined
    try {
      const database = own ?? target.open()
      try {
        return work(database)
      } finally {
        if (!own) database.close()
      }
    } catch (error) {
      throw asBackendError(error, target.path)
    }
  }

  close(): void {
    if (!this.target.shared) this.#statements?.database.close()
    this.#statements = undefined
  }

  /** Throws if the file was deleted or replaced. SQLite would go on writing to the old file, which has no name. */
  checkFile(): void {
    if (!this.#statements || this.#file === fileAt(this.target)) return
    this.close()
    throw fileIsGone(this.target)
  }

  #open(): SqliteDatabase {
    const { target, durability } = this
    if (target.shared) {
      // Throws during a transaction of the caller. Its rollback would take our tables along.
      target.shared.exec('BEGIN; COMMIT')
      prepareTables(target.shared)
      return target.shared
    }
    const database = target.open()
    try {
      // Check the tables first, because the next statement changes the file.
      usableVersionOf(database)
      database.exec(`PRAGMA journal_mode = WAL; PRAGMA synchronous = ${durability};
        PRAGMA wal_autocheckpoint = ${CHECKPOINT_PAGES}; PRAGMA cache_size = -${CACHE_KIB}`)
      prepareTables(database)
      this.#file = fileAt(target)
      return database
    } catch (error) {
      database.close()
      throw error
    }
  }
}

export function fileIsGone({ path }: Target): BackendError {
  return new BackendError(`${path} was deleted or replaced while it was open`)
}

/** Identifies the file that is at a path now. */
export function fileAt(target: Pick<Target, 'path'>): string | undefined {
  const file = isInMemory(target) ? undefined : statSync(target.path, { throwIfNoEntry: false })
  return file && `${file.dev}:${file.ino}`
}
