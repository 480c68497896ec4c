import type { Database } from 'better-sqlite3'
import type { sqliteBackend } from 'millrace/sqlite'
import { expectTypeOf, it } from 'vitest'

it('sqliteBackend takes a database of better-sqlite3', () => {
  expectTypeOf<Database>().toExtend<Parameters<typeof sqliteBackend>[0]>()
})
