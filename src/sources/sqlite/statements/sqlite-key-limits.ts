import type { KeyLimits, KeyLimitsEntry } from '../../../contract/driver/driver.ts'
import type { KeyLimitStore } from '../../lifecycle/key-limits.ts'
import type { Statements } from '../database.ts'
import type { QueueRow } from './queue-row.ts'

const READ = 'SELECT limits FROM millrace_key_limits WHERE queue = ? AND key = ?'
const WRITE = 'INSERT OR REPLACE INTO millrace_key_limits (queue, key, limits) VALUES (?, ?, ?)'
const DELETE = 'DELETE FROM millrace_key_limits WHERE queue = ? AND key = ?'
const LIST = 'SELECT key, limits FROM millrace_key_limits WHERE queue = ? AND key > ? ORDER BY key LIMIT +?'

/**
 * Stores the limits of individual keys in `millrace_key_limits`, for one queue during one transaction. Reads are
 * cached.
 */
export class SqliteKeyLimits implements KeyLimitStore {
  readonly statements: Statements
  readonly queue: QueueRow
  readonly #known = new Map<string, KeyLimits | undefined>()

  constructor(statements: Statements, queue: QueueRow) {
    this.statements = statements
    this.queue = queue
  }

  read(key: string): KeyLimits | undefined {
    if (this.queue.keyLimits === 0) return undefined
    if (!this.#known.has(key)) {
      const row = this.statements.row(READ, this.queue.id, key)
      this.#known.set(key, row && JSON.parse(row[0] as string))
    }
    return this.#known.get(key)
  }

  write(key: string, limits: KeyLimits | null): void {
    const added = Number(limits !== null) - Number(this.read(key) !== undefined)
    if (limits) this.statements.of(WRITE).run(this.queue.id, key, JSON.stringify(limits))
    else this.statements.of(DELETE).run(this.queue.id, key)
    this.queue.keyLimits += added
    this.#known.delete(key)
  }

  list(after: string, limit: number): readonly KeyLimitsEntry[] {
    const rows = this.statements.rows(LIST, this.queue.id, after, limit) as [key: string, json: string][]
    return rows.map(([key, json]) => ({ key, limits: JSON.parse(json) }))
  }
}
