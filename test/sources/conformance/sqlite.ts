import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import Database from 'better-sqlite3'
import type { Backend } from 'millrace'
import { type SqliteDatabase, sqliteBackend } from 'millrace/sqlite'

import { afterAll } from 'vitest'
import { type Filter, runConformance } from './runner.ts'

type Sqlite = new (path: string, options?: object) => SqliteDatabase

export function onBetterSqlite(filter: Filter): void {
  if (loads(Database)) suite('sqlite', Database, filter)
}

export function onNodeSqlite(filter: Filter): void {
  suite('sqlite (node:sqlite)', DatabaseSync as Sqlite, filter)
}

function suite(name: string, Sqlite: Sqlite, filter: Filter): void {
  const folder = mkdtempSync(join(tmpdir(), 'millrace-sqlite-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const paths = new Map<Backend, string>()

  /** Opens a backend that does not wait for the disk. A crash of the process loses nothing even so. */
  function opened(path: string): Backend {
    const database = new Sqlite(path)
    const backend = sqliteBackend(database, { durability: 'normal' })
    database.close()
    paths.set(backend, path)
    return backend
  }

  runConformance({
    name,
    filter,
    backend: () => opened(join(folder, `${name}-${paths.size}.db`)),
    another: (backend) => opened(paths.get(backend) as string),
    leftovers: async (backend, queue) => {
      const database = new Sqlite(paths.get(backend) as string)
      const sql = `SELECT m.id FROM millrace_messages m JOIN millrace_queues q ON q.id = m.queue WHERE q.name = ?`
      const rows = database.prepare(sql).all(queue) as { id: string }[]
      database.close()
      return rows.map(({ id }) => id)
    },
  })
}

function loads(Sqlite: Sqlite): boolean {
  try {
    new Sqlite(':memory:').close()
    return true
  } catch {
    return false
  }
}
