/** Holds the lock of a file until the test sends a message. */
import Database from 'better-sqlite3'

const [path = ''] = process.argv.slice(2)
const database = new Database(path, { timeout: 5_000 })
database.exec('BEGIN IMMEDIATE')
process.send?.('held')
process.once('message', () => {
  database.exec('COMMIT')
  database.close()
  process.disconnect()
})
