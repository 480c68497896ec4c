/** The application's own table, with one row for each job. */
import type { Database } from 'better-sqlite3'

export class Rows {
  readonly database: Database

  constructor(database: Database) {
    this.database = database
    database.exec('CREATE TABLE IF NOT EXISTS work (id INTEGER PRIMARY KEY, has_begun INTEGER, error TEXT)')
  }

  add(): number {
    return Number(this.database.prepare('INSERT INTO work DEFAULT VALUES').run().lastInsertRowid)
  }

  /** Returns true only for the first caller. */
  begin(row: number): boolean {
    return (
      this.database.prepare('UPDATE work SET has_begun = 1 WHERE id = ? AND has_begun IS NULL').run(row).changes > 0
    )
  }

  markFailed(row: number, error: unknown): void {
    this.database.prepare('UPDATE work SET error = ? WHERE id = ?').run(String(error), row)
  }

  failed(): unknown[] {
    return this.database.prepare('SELECT id AS row, error FROM work WHERE error IS NOT NULL').all()
  }
}
