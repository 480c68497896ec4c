/**
 * Stores the history of finished messages in the table `millrace_history`. `SqliteQueue` creates one instance per
 * transaction when the history is needed. Every statement is a single index lookup.
 */
import type { StoredFinished } from '../../../contract/driver/driver.ts'
import type { HistoryFilter, HistoryStore, Stamp } from '../../lifecycle/history.ts'
import { type CountedRange, type Measure, MeasuredHistory } from '../../lifecycle/measured-history.ts'
import { NO_BYTES } from '../../lifecycle/message.ts'
import type { Statements } from '../database.ts'
import type { QueueRow } from './queue-row.ts'

const COLUMNS = 'number, endedAt, id, key, details, result, bytes'
const INSERT = `INSERT INTO millrace_history (queue, ${COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?)`
const LAST_NUMBER = 'SELECT coalesce(max(number), 0) FROM millrace_history WHERE queue = ?'
const OLDEST = 'SELECT number, endedAt FROM millrace_history WHERE queue = ? ORDER BY number LIMIT 1'
/** Measures one entry. SQLite's `length()` returns the size of a blob without reading it. */
const MEASURE = `SELECT endedAt, length(CAST(id || coalesce(key, '') || details AS BLOB))
  + coalesce(length(result), 0) + coalesce(length(bytes), 0) AS bytes FROM millrace_history WHERE queue = ? AND number = ?`
const DELETE = 'DELETE FROM millrace_history WHERE queue = ? AND number = ?'

type Bytes = Uint8Array | null
type Row = [
  number: number,
  endedAt: number,
  id: string,
  key: string | null,
  details: string,
  result: Bytes,
  bytes: Bytes,
]

/**
 * Builds the query for the newest matching entry. It reads one row at a time, because payloads can be large, and only
 * the caller knows when its page is full.
 */
function newestBy(column?: 'id' | 'key'): string {
  const filter = column ? `INDEXED BY millrace_history_by_${column} WHERE ${column} = ? AND` : 'WHERE'
  return `SELECT ${COLUMNS} FROM millrace_history ${filter} queue = ? AND number <= ? ORDER BY number DESC LIMIT 1`
}

export class SqliteHistory extends MeasuredHistory implements HistoryStore {
  readonly statements: Statements
  readonly row: QueueRow
  readonly queue: number
  lastNumber: number
  oldest: Stamp | undefined

  constructor(statements: Statements, row: QueueRow) {
    super()
    this.statements = statements
    this.row = row
    this.queue = row.id
    this.lastNumber = statements.row(LAST_NUMBER, row.id)?.[0] as number
    this.#readOldest()
  }

  protected get counted(): CountedRange | undefined {
    return this.row.counted === null ? undefined : JSON.parse(this.row.counted)
  }

  protected set counted(range: CountedRange | undefined) {
    this.row.counted = range ? JSON.stringify(range) : null
  }

  add({ endedAt, id, key, result, bytes, ...details }: Omit<StoredFinished, 'number'>): void {
    const number = ++this.lastNumber
    this.statements
      .of(INSERT)
      .run(this.queue, number, endedAt, id, key ?? null, JSON.stringify(details), result ?? null, bytes)
    this.oldest ??= { number, endedAt }
  }

  *list(filter: HistoryFilter, from = this.lastNumber): Generator<StoredFinished> {
    const column = (['id', 'key'] as const).find((name) => filter[name] !== undefined)
    const [sql, values] = [newestBy(column), column ? [filter[column]] : []]
    const read = (upTo: number) => this.statements.row(sql, ...values, this.queue, upTo) as Row | undefined
    for (let row = read(from); row; row = read(row[0] - 1)) yield finishedOf(row)
  }

  protected measure(number: number): Measure {
    return this.statements.of(MEASURE).get(this.queue, number) as Measure
  }

  protected removeOldest(): void {
    this.statements.of(DELETE).run(this.queue, this.oldest?.number)
    this.#readOldest()
    if (!this.oldest) this.lastNumber = 0
  }

  #readOldest(): void {
    this.oldest = this.statements.of(OLDEST).get(this.queue) as Stamp | undefined
  }
}

function finishedOf([number, endedAt, id, key, details, result, bytes]: Row): StoredFinished {
  const optional = { ...(key !== null && { key }), ...(result && { result }) }
  return { number, id, endedAt, bytes: bytes ?? NO_BYTES, ...JSON.parse(details), ...optional }
}
