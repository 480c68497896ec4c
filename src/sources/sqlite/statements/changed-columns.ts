import type { Statements } from '../database.ts'

/**
 * The maximum number of distinct `UPDATE` statements to generate, because each connection caches them all. Once it is
 * reached, an update with a new combination of changed columns writes the whole row instead.
 */
const MAX_STATEMENTS = 200

/**
 * Builds and runs an `UPDATE` of only those columns of a row that have changed. Binding every value would cost more
 * than the write itself, and SQLite updates each index that contains an assigned column.
 */
export class ChangedColumns {
  readonly table: string
  readonly columns: readonly string[]
  readonly where: string
  /** The SQL for each combination of changed columns, keyed by a bit mask. */
  readonly #statements = new Map<number, string>()

  constructor(table: string, columns: readonly string[], where: string) {
    this.table = table
    this.columns = columns
    this.where = where
  }

  /**
   * Writes the columns in which `after` differs from `before`, and returns whether there were any. Both arrays start
   * with the values of `columns`, in order. `key` has the parameters of the `where` clause.
   */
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
