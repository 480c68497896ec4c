import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { type Backend, Queue } from 'millrace'
import { type SqliteDatabase, sqliteBackend } from 'millrace/sqlite'
import { conformance } from 'millrace/testing'
import { afterAll, expect, it } from 'vitest'
import { ALL, type Share, sampled, sharing } from '../support/share.js'

const folder = mkdtempSync(join(tmpdir(), 'millrace-sqlite-'))
afterAll(() => rmSync(folder, { recursive: true }))

type Sqlite = new (path: string, options?: object) => SqliteDatabase
const builtIn = process.getBuiltinModule?.('node:sqlite') as { readonly DatabaseSync: Sqlite } | undefined

// At least one of the two must run. Without `node:sqlite`, the suite fails if the package does not load.
if (!builtIn || loads(Database)) suite('sqlite', Database, ALL)
// Both clients run the same statements.
if (builtIn) suite('sqlite (node:sqlite)', builtIn.DatabaseSync, sampled({ first: 0, every: 15 }))

it.skipIf(!builtIn).each([':memory:', 'options.db'])(
  'the options of a connection to %s change no answer (node:sqlite)',
  async (name) => {
    const options = { readBigInts: true, returnArrays: true, allowBareNamedParameters: false, timeout: 60_000 }
    const { DatabaseSync } = builtIn as NonNullable<typeof builtIn>
    const own = new DatabaseSync(name === ':memory:' ? name : join(folder, name), options)
    own.exec('PRAGMA reverse_unordered_selects = true')
    const queue = new Queue<string>('q', { backend: sqliteBackend(own) })
    await queue.enqueue('a')
    queue.enqueueIn(own, 'b')
    expect((await queue.receive()).ackIn(own)).toBe('settled')
    expect(await queue.receive()).toMatchObject({ payload: 'b', attempt: 1 })
    expect(await queue.stats()).toMatchObject({ claimed: 1, ackedTotal: 1 })
    await queue.close({ graceMs: 0 })
    own.close()
  },
)

function suite(name: string, Sqlite: Sqlite, share: Share): void {
  const paths = new Map<Backend, string>()

  /** Opens a backend that does not wait for the disk. A crash of the process loses nothing even so. */
  function opened(path: string): Backend {
    const database = new Sqlite(path)
    const backend = sqliteBackend(database, { durability: 'normal' })
    database.close()
    paths.set(backend, path)
    return backend
  }

  conformance({
    name,
    backend: () => opened(join(folder, `${name}-${paths.size}.db`)),
    another: (backend) => opened(paths.get(backend) as string),
    leftovers: async (backend, queue) => {
      const database = new Sqlite(paths.get(backend) as string)
      const sql = `SELECT m.id FROM millrace_messages m JOIN millrace_queues q ON q.id = m.queue WHERE q.name = ?`
      const rows = database.prepare(sql).all(queue) as { id: string }[]
      database.close()
      return rows.map(({ id }) => id)
    },
    ...sharing(share),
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
