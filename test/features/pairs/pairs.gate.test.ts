/** Plays all rows on memory, in virtual time. `-t` chooses a table or a row. */
import { describe, it } from 'vitest'
import { check } from './kit/index.ts'
import { TABLES } from './tables.ts'

describe.each(Object.entries(TABLES))('%s', (_, rows) => {
  for (const row of rows) it(row.title, () => check(row))
})
