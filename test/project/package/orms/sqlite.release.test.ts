/** The clients that bring their own copy of SQLite, on the file of the queue and with the set-ups of the manual. */
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { beforeAll, describe, expect, it } from 'vitest'
import { ROOT } from '../../../support/package/run.ts'
import type { Project } from '../project.ts'
import { installOrms, prepareSqlite } from './install.real-time.ts'

const page = readFileSync(join(ROOT, 'docs/manual/sqlite.md'), 'utf8')
/** Each client of `sqlite-shop.js`, and its words in the manual's table. */
const CLIENTS = {
  libsql: 'libsql',
  turso: 'Turso',
  prisma: 'Prisma',
  'node:sqlite': '`node:sqlite`',
  'better-sqlite3': '`better-sqlite3`',
}
let project: Project

beforeAll(async () => {
  project = await installOrms()
  await prepareSqlite(project)
})

function stored(file: string, query: string): string[] {
  using db = new DatabaseSync(join(project.folder, file))
  expect(db.prepare('PRAGMA integrity_check').get()).toEqual({ integrity_check: 'ok' })
  const hasTable = db.prepare('SELECT 1 FROM sqlite_schema WHERE name = ?').get(query.split(' ').at(-1))
  return (hasTable ? db.prepare(query).all() : []).map((row) => String(Object.values(row)[0])).toSorted()
}

/** Also checks that the files have exactly what was confirmed. */
async function runShop(client: string, target: string, first: string) {
  for (const file of ['shop.db', 'queues.db'])
    for (const suffix of ['', '-wal', '-shm']) rmSync(join(project.folder, file + suffix), { force: true })
  const result = JSON.parse(await project.run(process.execPath, 'children/sqlite-shop.js', client, target, first))
  const file = target === 'db' ? 'shop.db' : target
  expect(stored(file, 'SELECT id FROM millrace_messages')).toEqual(result.messages.toSorted())
  expect(stored('shop.db', 'SELECT sku FROM orders')).toEqual(result.orders.toSorted())
  return result
}

describe.each(['client', 'queue'])('if the %s opens its file first', (first) => {
  it.each(['libsql', 'turso', 'prisma', 'node:sqlite'])(
    'the path of the file of %s is refused before a loss',
    async (client) => {
      const { refusals } = await runShop(client, 'shop.db', first)
      expect(refusals.length).toBeGreaterThan(190)
      for (const refusal of refusals) expect(refusal).toContain('sqliteBackend(db)')
    },
  )

  it('the path of the file of better-sqlite3 works', async () => {
    expect((await runShop('better-sqlite3', 'shop.db', first)).refusals).toEqual([])
  })

  it.each(Object.entries(CLIENTS))('the set-up of the manual works for %s', async (client, words) => {
    const row = page.split('\n').find((line) => line.startsWith('|') && line.includes(words))
    const [, target] = /`sqliteBackend\('?(.*?)'?\)`/.exec(row)
    expect((await runShop(client, target, first)).refusals).toEqual([])
  })
})
