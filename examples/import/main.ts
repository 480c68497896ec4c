/** Imports a CSV file into `customers.db`. Stop it or kill it, and run it again: it goes on. */
import { statSync, writeFileSync } from 'node:fs'
import { parse, resolve } from 'node:path'
import Database from 'better-sqlite3'
import { Queue, runWorker } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { toLine } from './csv.ts'
import { COLUMNS, type Customer, importCustomers, type Result, resultOf, type Upload } from './pipeline.ts'

const path = resolve(process.argv[2] ?? '')
const file = statSync(path, { throwIfNoEntry: false })
if (!file?.isFile()) {
  console.error(`${path} is not a file. Pass the path of a CSV file.`)
  process.exit(2)
}

const database = new Database('customers.db').exec(`
  PRAGMA journal_mode = WAL;
  CREATE TABLE IF NOT EXISTS customers (email TEXT PRIMARY KEY, name TEXT, city TEXT)`)
const upsert = database.prepare('INSERT OR REPLACE INTO customers VALUES (:email, :name, :city)')
const save = database.transaction((customers: Customer[]) => {
  for (const customer of customers) upsert.run(customer)
})

/** Writes the bad rows into a file that a person can correct, and then import like any other. */
function tell({ saved, rejected, rejectedRows }: Result): void {
  console.log(`${saved} saved, ${rejected} rejected`)
  if (rejectedRows.length === 0) return
  const name = `${parse(path).name}.rejected.csv`
  const columns = [...COLUMNS, 'row', 'reason'] as const
  const lines = [columns, ...rejectedRows.map((row) => columns.map((column) => row[column]))].map(toLine)
  // Excel needs the byte order mark to read UTF-8.
  writeFileSync(name, `\uFEFF${lines.join('')}`)
  for (const { row, reason } of rejectedRows) console.log(`Row ${row} is in ${name}: ${reason}`)
}

const backend = sqliteBackend('imports.db')
await using uploads = new Queue<Upload>('uploads', { backend })
// No worker takes the bad rows, so they expire after 30 days.
await using badRows = new Queue<Customer>('bad-rows', { backend, ttlMs: 30 * 86_400_000 })

// The queue ignores an id that it knows, so a second run goes on with the first message.
const { id } = await uploads.enqueue({ path, modifiedAt: file.mtimeMs }, { id: `${file.ino}/${file.mtimeMs}` })
if ((await uploads.explain(id)).state === 'done') console.log('This file was imported before.')

await runWorker(importCustomers(uploads.source({ until: 'idle' }), badRows, save, tell), {
  onFailure: ({ next, error }) => next === 'retry' && console.error(`The import will try again: ${error}`),
}).catch((error) => {
  // After Ctrl-C, the lines below say how far the import has come.
  if (error.name !== 'AbortError') throw error
})

const end = await uploads.explain(id)
if (end.state !== 'done') {
  if ('parts' in end && end.parts) tell(await resultOf(end.parts, badRows))
  console.error(end.state === 'dead' ? `The import has failed: ${end.reason}` : 'Run it again to go on.')
  process.exitCode = 1
}
