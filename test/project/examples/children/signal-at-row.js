/** Makes the import signal itself in the middle of a transaction. A signal from a slow parent could come after the last row. */
import Database from 'better-sqlite3'

const { SIGNAL, ROW } = process.env
const statement = Object.getPrototypeOf(new Database(':memory:').prepare('SELECT 1'))
const { run } = statement
let isDue = Boolean(SIGNAL)

statement.run = function (...values) {
  if (isDue && Number.parseInt(values[0]?.email, 10) >= Number(ROW)) {
    isDue = false
    process.kill(process.pid, SIGNAL)
  }
  return run.apply(this, values)
}
