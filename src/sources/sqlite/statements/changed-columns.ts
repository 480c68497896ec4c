import type { Statements } from '../database.ts'

/** Each connection keeps its statements. Past so many sets of columns, a new set writes all columns. */
const MAX_STATEMENTS = 200

/**
 * Updates only the columns of a row that have changed. To bind all values costs more than the write, and SQLite rewrites each index
 * that has a column of the statement.
 */
export class ChangedColumns {
  readonly table: string
  readonly columns: readonly string[]
  readonly where: string
  /** The statement for each set of columns. A set has one bit for each column. */
  readonly #statements = new Map<number, string>()

  constructor(table: string, columns: readonly string[], where: string) {
    this.table = table
    this.columns = columns
    this.where = where
  }

  /** `before` and `after` begin with the values of `columns`. `key` has the values of `where`. Returns whether any has changed. */
  update(statements: Statements, before: readonly unknown[], after: readonly unknown[], ...key: unknown[]): boolean {
    const { length } = this.columns
    const changed: unknown[] = []
    let set = 0
    for (let index = 0, bit = 1; index < length; index += 1, bit *= 2) {
      if (after[index] === before[index]) continue
      changed.push(after[index])
      set += bit
    }
    if (set === 0) return false
    if (this.#statements.size < MAX_STATEMENTS || this.#statements.has(set))
      statements.of(this.#statementOf(set)).run(...changed, ...key)
    else statements.of(this.#statementOf(2 ** length - 1)).run(...after.slice(0, length), ...key)
    return true
  }

  #statementOf(set: number): string {
    if (!this.#statements.has(set)) {
      const names = this.columns.filter((_, index) => Math.floor(set / 2 ** index) % 2 === 1)
      this.#statements.set(set, `UPDATE ${this.table} SET ${names.map((name) => `${name} = ?`)} WHERE ${this.where}`)
    }
    return this.#statements.get(set) as string
  }
}
