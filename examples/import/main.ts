/** Imports a CSV file into `customers.db`. Stop it or kill it, and run it again: it goes on. */
import { appendFileSync, existsSync, statSync } from 'node:fs'
import { parse, resolve } from 'node:path'
import Database from 'better-sqlite3'
import { consume, type Delivery, gracefulShutdown, Queue, run } from 'millrace'
import { sqliteBackend } from 'millrace/sqlite'
import { toLine } from './csv.js'
import { COLUMNS, type Customer, importCustomers, type Upload } from './pipeline.js'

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
let saved = 0
const save = database.transaction((customers: Customer[]) => {
  for (const customer of customers) upsert.run(customer)
  saved += customers.length
})

/** Writes a bad row into a file that a person can correct, and then import like any other. */
function reject({ payload, headers }: Delivery<Customer>): void {
  const rejected = `${parse(payload.path).name}.rejected.csv`
  const reason = headers['millrace-reason']
  // Excel needs the byte order mark to read UTF-8.
  if (!existsSync(rejected)) appendFileSync(rejected, `\uFEFF${toLine([...COLUMNS, 'row', 'reason'])}`)
  appendFileSync(rejected, toLine([...COLUMNS.map((column) => payload[column]), payload.row, reason]))
  console.log(`Row ${payload.row} is in ${rejected}: ${reason}`)
}

const backend = sqliteBackend('imports.db')
await using uploads = new Queue<Upload>('uploads', { backend })
await using badRows = new Queue<Customer>('bad-rows', { backend })

// The queue ignores an id that it knows, so a second run goes on with the first message.
const { id } = await uploads.enqueue({ path, modifiedAt: file.mtimeMs }, { id: `${file.ino}/${file.mtimeMs}` })

await run(importCustomers(uploads.source({ until: 'idle' }), badRows, save), {
  ...gracefulShutdown(),
  onFailure: ({ next, error }) => next === 'retry' && console.error(`The import will try again: ${error}`),
})
await consume(badRows.source({ until: 'idle' }), reject)
console.log(`This run has saved ${saved} rows.`)

const outcome = await uploads.explain(id)
if (outcome.state !== 'done') {
  console.error(outcome.state === 'dead' ? `The import has failed: ${outcome.reason}` : 'Run it again to go on.')
  process.exitCode = 1
}
