import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { bundled } from '../support/bundled.js'
import { STEADY } from '../support/child.js'

const EXAMPLES = new URL('../../examples/', import.meta.url)
const main = await bundled(new URL('import/main.ts', EXAMPLES))

it('the import prints what its page says, and then saves only the corrected rows', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'millrace-import-'))
  const run = async (path: string) =>
    (await promisify(execFile)(process.execPath, [STEADY, main, path], { cwd })).stdout
  const printed = await run(fileURLToPath(new URL('import/customers.csv', EXAMPLES)))
  expect(readFileSync(new URL('README.md', EXAMPLES), 'utf8')).toContain(`customers.csv\n${printed}\`\`\``)

  const rejected = join(cwd, 'customers.rejected.csv')
  writeFileSync(rejected, readFileSync(rejected, 'utf8').replace('grace.', 'grace@').replace('""', 'Alan Turing'))
  expect(await run(rejected)).toBe('This run has saved 2 rows.\n')

  const database = new Database(join(cwd, 'customers.db'))
  const names = database.prepare('SELECT name FROM customers ORDER BY email').pluck().all()
  database.close()
  expect(names).toEqual([
    'Lovelace, Ada',
    'Alan Turing',
    'Robert "Bob" O’Neil',
    'Grace Hopper',
    'Jürgen Weiß',
    'Šárka Nová',
  ])
})
