/** The vectors and the marks, in SQLite. Both writes are safe to repeat, because a document may come again after a stop or a crash. */
import Database from 'better-sqlite3'

export interface Chunk {
  readonly document: string
  readonly position: number
  readonly text: string
}

export class SearchIndex {
  readonly database: Database.Database

  constructor(path: string) {
    this.database = new Database(path).exec(`
      PRAGMA journal_mode = WAL;
      CREATE TABLE IF NOT EXISTS chunks (document TEXT, position INT, text TEXT, vector TEXT, PRIMARY KEY (document, position));
      CREATE TABLE IF NOT EXISTS marks (document TEXT PRIMARY KEY)`)
  }

  save(rows: readonly (Chunk & { readonly vector: number[] })[]): void {
    const upsert = this.database.prepare('INSERT OR REPLACE INTO chunks VALUES (:document, :position, :text, :vector)')
    this.database.transaction(() => {
      for (const row of rows) upsert.run({ ...row, vector: JSON.stringify(row.vector) })
    })()
  }

  /** Says that the document is complete, so that a search may show it. */
  mark(document: string): void {
    this.database.prepare('INSERT OR IGNORE INTO marks VALUES (?)').run(document)
  }

  count(table: 'chunks' | 'marks'): number {
    return this.database.prepare(`SELECT count(*) FROM ${table}`).pluck().get() as number
  }
}
